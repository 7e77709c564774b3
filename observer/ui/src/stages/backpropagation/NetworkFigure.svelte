<script lang="ts">
    import EventLink from '../../shell/EventLink.svelte';
    import { phases, type Net } from './backpropagation';
    import { edgesOf, short, type Edge } from './network';

    let { net, onjump }: { net: Net; onjump: (ordinal: number) => void } = $props();
    let room = $state(560); // marks keep their size: a narrow place makes a narrow network
    const width = $derived(Math.max(280, Math.min(620, room - 20)));
    const height = 330;
    const side = 40;
    const top = 26;
    const shownMax = 16; // units of a layer that are drawn; the rest is said
    const last = $derived(net.sizes.length - 1);
    const shown = $derived(net.sizes.map(n => Math.min(n, shownMax)));
    const picture = $derived(net.sizes[0] === 64); // digits: the inputs are a picture
    const gap = $derived((width - 2 * side) / Math.max(1, last));
    const tallest = $derived(Math.max(...shown.map((n, l) => (l === 0 && picture ? 2 : n))));
    const pitch = $derived(Math.min(74, (height - 2 * top) / Math.max(4, tallest)));
    // Room is left below a unit for its gradient, where that can be read at all.
    const r = $derived(Math.max(4, Math.min(19, gap / 3, pitch > 40 ? (pitch - 15) / 2 : pitch / 2 - 1.5)));
    const legible = $derived(r > 13);

    const x = (layer: number): number => side + layer * gap;
    function y(layer: number, unit: number): number {
        const n = shown[layer] ?? 1;
        return height / 2 + (unit - (n - 1) / 2) * Math.min(74, (height - 2 * top) / Math.max(4, n));
    }
    const edges = $derived(edgesOf(net.sizes).filter(e => e.to < shownMax && e.from < shownMax && !(e.layer === 1 && picture)));
    const steepest = $derived(Math.max(1e-12, ...net.gradient.map(Math.abs)));
    // Where the gradient has been told so far: of the layers from here up.
    const going = $derived(net.phase === 2 || net.phase === 3 || net.phase === 4);

    function line(e: Edge, shift: number): string {
        const [x1, y1, x2, y2] = [x(e.layer - 1) + r, y(e.layer - 1, e.from), x(e.layer) - r, y(e.layer, e.to)];
        const length = Math.hypot(x2 - x1, y2 - y1);
        const [dx, dy] = [(-(y2 - y1) / length) * shift, ((x2 - x1) / length) * shift];
        return `M${(x1 + dx).toFixed(1)} ${(y1 + dy).toFixed(1)}L${(x2 + dx).toFixed(1)} ${(y2 + dy).toFixed(1)}`;
    }
    const weightWidth = (v: number): number => 0.5 + Math.min(5.5, Math.abs(v) * 2);
    const gradientWidth = (v: number): number => (Math.abs(v) / steepest) * 4;
    const now = (e: Edge): boolean => net.product?.layer === e.layer && net.product.to === e.to && net.product.from === e.from;
    function isFlowing(e: Edge): boolean {
        return net.values.length > 0 && net.phase === 0 && e.layer === net.layer;
    }
    const inside = (v: number): string => (Math.abs(v) < 10 ? v.toFixed(2).replace('-', '−') : short(v));
    const value = (layer: number, unit: number): number | undefined => net.values[layer]?.[unit];
    const blame = (layer: number, unit: number): number | undefined => net.blame[layer]?.[unit];
    const names = $derived(net.sizes.map((_, l) => (l === 0 ? (picture ? '8 × 8 pixels' : 'inputs') : l === last ? 'output' : `layer ${l}`)));
    const pixels = $derived(picture ? (net.values[0] ?? []) : []);

    function equation(): string {
        const p = net.product;
        if (!p) return '';
        const what = p.phase === 0 ? 'weight × input' : p.phase === 2 ? 'gradient × input' : 'weight × gradient';
        const into = p.phase === 0 ? 'the sum is now' : p.phase === 2 ? 'the gradient is now' : 'the gradient passed back is now';
        return `${what}: ${short(p.a)} × ${short(p.b)} = ${short(p.product)}; ${into} ${short(p.sum)}`;
    }
    const doing = $derived.by(() => {
        if (net.broken) return 'Training diverged: a number overflowed. Restart the network.';
        if (net.values.length === 0) return 'The weights and gradients of the latest training step';
        const words = { forward: `Forward pass, layer ${net.layer}`, loss: `The loss is ${short(net.loss)}, and the correct class is ${net.label}`, gradient: `Computing the gradients of layer ${net.layer}`, back: `Backward pass to layer ${Math.max(1, net.layer - 1)}`, update: 'Updating the weights' };
        return words[phases[net.phase] ?? 'forward'];
    });
</script>

<figure class="net" bind:clientWidth={room}>
    <svg viewBox={`0 0 ${width} ${height}`} role="img" aria-label={`Network ${net.sizes.join(' ')}: ${doing}`}>
        {#each names as name, l (l)}<text class="name" x={x(l)} y="12" text-anchor="middle">{name}</text>{/each}
        {#if net.cut > 0 && net.cut < last + 1}
            <path class="cutline" d={`M${x(net.cut) + gap / 2} 22V${height - 8}`} /><text class="cutname" x={x(net.cut) + gap / 2 + 5} y={height - 10}>gradient blocked</text>
        {/if}
        <g class:dim={going}>
            {#each edges as e (e.at)}<path class="w" class:neg={(net.weights[e.at] ?? 0) < 0} class:on={isFlowing(e)} d={line(e, 0)} stroke-width={weightWidth(net.weights[e.at] ?? 0)} />{/each}
        </g>
        {#if going || net.values.length === 0}
            {#each edges as e (e.at)}{#if gradientWidth(net.gradient[e.at] ?? 0) > 0.15}<path class="g" d={line(e, 3)} stroke-width={gradientWidth(net.gradient[e.at] ?? 0)} />{/if}{/each}
        {/if}
        {#each edges as e (e.at)}{#if now(e)}<path class={net.phase === 0 ? 'now' : 'now back'} d={line(e, 0)} />{/if}{/each}
        {#if picture}
            <g transform={`translate(${x(0) - 40} ${height / 2 - 40})`}>
                <rect class="paper" width="80" height="80" />
                {#each pixels as ink, i (i)}<rect class="px" x={(i % 8) * 10} y={Math.floor(i / 8) * 10} width="10" height="10" fill-opacity={ink} />{/each}
            </g>
        {/if}
        {#each shown as units, l (l)}
            {#if !(l === 0 && picture)}
                {#each { length: units } as _, u (u)}
                    {@const v = value(l, u)}
                    {@const b = blame(l, u)}
                    <g class="unit" class:told={v !== undefined}>
                        <circle cx={x(l)} cy={y(l, u)} {r} />
                        {#if v !== undefined && legible}<text x={x(l)} y={y(l, u) + 4} text-anchor="middle">{inside(v)}</text>
                        {:else if v !== undefined}<circle class="fill" cx={x(l)} cy={y(l, u)} r={r * Math.min(1, Math.abs(v))} />
                        {:else if legible && l === 0}<text x={x(l)} y={y(l, u) + 4} text-anchor="middle">{u === 0 ? 'x' : 'y'}</text>{/if}
                        {#if b !== undefined && legible}<text class="blame" x={x(l)} y={y(l, u) + r + 11} text-anchor="middle">{short(b)}</text>{/if}
                        {#if l === last && picture}<text class="name" x={x(l) + r + 6} y={y(l, u) + 4}>{u}</text>{/if}
                    </g>
                {/each}
                {#if (net.sizes[l] ?? 0) > units}<text class="name" x={x(l)} y={height - 2} text-anchor="middle">and {(net.sizes[l] ?? 0) - units} more</text>{/if}
            {/if}
        {/each}
    </svg>
    <figcaption>
        <span class="doing">{doing}</span>
        {#if net.product && net.phase !== 4}<span class="eq">{equation()}</span> <EventLink id={net.product.event} text="Show event" {onjump} />{/if}
        {#if net.push && !net.product}<span class="eq">finite differences {short(net.push.slope)}, backpropagation {short(net.push.gradient)}</span> <EventLink id={net.push.event} text="Show event" {onjump} />{/if}
    </figcaption>
</figure>

<style>
    .net { display: flex; flex-direction: column; min-width: 0; min-height: 0; padding: 8px 8px 0 12px; }
    svg { width: 100%; flex: 1 1 auto; min-height: 200px; }
    path { fill: none; }
    .w { stroke: var(--ink-2); opacity: 0.8; }
    .w.on { stroke: var(--ink); opacity: 1; }
    .dim .w { opacity: 0.6; }
    .neg { stroke-dasharray: 5 3; }
    .g { stroke: var(--brass-g); }
    .now { stroke: var(--ink); stroke-width: 5; }
    .now.back { stroke: var(--brass-g); }
    .cutline { stroke: var(--fault); stroke-width: 2; }
    .cutname { fill: var(--fault); font: 400 12px/1 var(--cond); }
    .unit circle { fill: var(--bg-1); stroke: var(--edge); stroke-width: 1.4; }
    .unit.told circle { stroke: var(--ink); }
    .unit .fill { fill: var(--ink); stroke: none; }
    text { font: 400 12px/1 var(--mono); fill: var(--ink); letter-spacing: -0.03em; }
    .blame { fill: var(--brass); }
    .name { font: 400 12px/1 var(--cond); fill: var(--ink-3); letter-spacing: 0; }
    .paper { fill: none; stroke: var(--line-2); }
    .px { fill: var(--ink); }
    figcaption { display: flex; flex-wrap: wrap; gap: 2px 12px; align-items: baseline; min-height: 42px; padding: 2px 4px 6px; }
    .doing { font: italic 400 15px/1.3 var(--serif); color: var(--ink); }
    .eq { font: 400 12px/1.3 var(--mono); color: var(--ink-2); }
</style>
