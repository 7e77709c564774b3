<script lang="ts">
    import type { Net } from './backpropagation';
    import { contour, short, surface } from './network';

    let { net }: { net: Net } = $props();
    const size = 200;
    const reach = 1.7;
    const grid = 33;
    const plane = $derived(net.sizes[0] === 2 && net.sizes[net.sizes.length - 1] === 1);
    const answers = $derived(plane ? surface(net.sizes, net.activation, net.weights, grid, reach) : []);
    const place = (v: number): number => ((v / reach + 1) / 2) * size;

    /* All points of a class as one path: a small ring each. */
    function dots(label: number): string {
        let path = '';
        net.labels.forEach((l, i) => {
            if (l !== label) return;
            const [cx, cy] = [place(net.points[2 * i] ?? 0), size - place(net.points[2 * i + 1] ?? 0)];
            path += `M${(cx - 2).toFixed(1)} ${cy.toFixed(1)}a2 2 0 1 0 4 0a2 2 0 1 0-4 0`;
        });
        return path;
    }
    const here = $derived(net.index >= 0 && plane ? [place(net.points[2 * net.index] ?? 0), size - place(net.points[2 * net.index + 1] ?? 0)] : undefined);

    const wide = 200;
    const high = 52;
    const top = $derived(Math.max(0.7, ...net.curve.slice(-200).map(p => p.batch)));
    const begin = $derived(net.curve[0]?.step ?? 0);
    const end = $derived(Math.max(begin + 1, net.curve[net.curve.length - 1]?.step ?? 0));
    const across = (step: number): number => ((step - begin) / (end - begin)) * wide;
    const down = (loss: number): number => high - Math.min(1, loss / top) * high;
    const path = (points: [number, number][]): string => points.map(([px, py], i) => `${i ? 'L' : 'M'}${px.toFixed(1)} ${py.toFixed(1)}`).join('');
    const batches = $derived(path(net.curve.map(p => [across(p.step), down(p.batch)])));
    const sets = $derived(net.curve.filter(p => !Number.isNaN(p.set)));

    const decades = [-8, -6, -4, -2, 0];
    const along = (v: number): number => Math.max(0, Math.min(1, (Math.log10(Math.max(v, 1e-9)) + 8) / 9));
</script>

<div class="learning">
    {#if plane}
        <figure>
            <h2>Decision boundary</h2>
            <svg viewBox={`0 0 ${size} ${size}`} role="img" aria-label="The data points and the decision boundary">
                <rect class="frame" width={size} height={size} />
                <path class="faint" d={contour(answers, grid, 0.1, size)} /><path class="faint" d={contour(answers, grid, 0.9, size)} />
                <path class="ring" d={dots(0)} /><path class="disc" d={dots(1)} />
                <path class="edge" d={contour(answers, grid, 0.5, size)} />
                {#if here}<circle class="here" cx={here[0]} cy={here[1]} r="5.5" />{/if}
            </svg>
        </figure>
    {/if}
    <figure>
        <h2>Loss <span class="qq">{sets.length > 0 ? `on all data: ${short(net.setLoss)}` : ''}</span></h2>
        <svg viewBox={`0 -4 ${wide + 34} ${high + 18}`} role="img" aria-label={`Loss during training. The loss on all data is ${short(net.setLoss)}`}>
            <path class="axis" d={`M0 ${high}H${wide}`} />
            <path class="batch" d={batches} /><path class="set" d={path(sets.map(p => [across(p.step), down(p.set)]))} />
            <text x={wide + 4} y="4">{short(top)}</text><text x={wide + 4} y={high + 3}>0</text>
            <text x="0" y={high + 12}>step {begin}</text><text x={wide} y={high + 12} text-anchor="end">{end}</text>
        </svg>
    </figure>
    {#if net.health.length > 0}<figure>
        <h2>Gradient by layer <span class="qq">root mean square</span></h2>
        <svg viewBox={`0 0 ${wide + 34} ${20 + net.health.length * 15}`} role="img" aria-label={`Gradient by layer: ${net.health.map(h => short(h.gradient)).join(', ')}`}>
            {#each decades as d (d)}<path class="axis" d={`M${34 + along(10 ** d) * 150} 2V${net.health.length * 15 + 4}`} /><text x={34 + along(10 ** d) * 150} y={net.health.length * 15 + 15} text-anchor="middle">{short(10 ** d)}</text>{/each}
            {#each net.health as h, i (i)}
                <text x="0" y={i * 15 + 13}>{i + 1 < net.health.length ? `layer ${i + 1}` : 'output'}</text>
                {#if h.gradient > 0}<path class="bar" d={`M34 ${i * 15 + 9}H${34 + along(h.gradient) * 150}`} /><circle class="dot" cx={34 + along(h.gradient) * 150} cy={i * 15 + 9} r="3.2" />
                {:else}<text class="none" x="38" y={i * 15 + 13}>0 (not learning)</text>{/if}
                {#if h.saturated > 0.005}<text x={wide + 34} y={i * 15 + 13} text-anchor="end">{Math.round(100 * h.saturated)}% saturated</text>{/if}
            {/each}
        </svg>
    </figure>{/if}
</div>

<style>
    .learning { border-left: 1px solid var(--line); padding: 6px 12px 4px; display: flex; flex-direction: column; gap: 6px; min-height: 0; overflow: hidden auto; }
    h2 { font: 500 13px/20px var(--sans); color: var(--ink-2); }
    h2 .qq { font-weight: 400; font-size: 12px; }
    svg { width: 100%; display: block; overflow: visible; }
    figure:first-child svg { max-height: 172px; }
    path { fill: none; }
    .frame { fill: none; stroke: var(--line); }
    .ring { stroke: var(--ink-2); stroke-width: 1; }
    .disc { fill: var(--ink); }
    .edge { stroke: var(--brass-g); stroke-width: 2; }
    .faint { stroke: var(--edge); stroke-width: 0.8; stroke-dasharray: 2 3; }
    .here { fill: none; stroke: var(--brass-g); stroke-width: 1.8; }
    .axis { stroke: var(--line-2); stroke-width: 1; }
    .batch { stroke: var(--ink-3); stroke-width: 0.8; opacity: 0.7; }
    .set { stroke: var(--ink); stroke-width: 1.8; }
    .bar { stroke: var(--brass-g); stroke-width: 1.2; }
    .dot { fill: var(--brass-g); }
    text { font: 400 11px/1 var(--cond); fill: var(--ink-3); }
    .none { fill: var(--fault); }
    @media (max-width: 700px) { .learning { border-left: 0; border-top: 1px solid var(--line); padding: 8px 16px; } figure:first-child svg { max-height: 320px; } }
</style>
