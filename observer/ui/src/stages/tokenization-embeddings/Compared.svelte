<!-- Two whole rows, one above the other: as they began, and after their company has added to them. -->
<script lang="ts">
    import { isNarrow } from '../shared/geometry';
    import type { Bead } from '../../walk/picture';
    import Bars from './Bars.svelte';
    import Beads from './Beads.svelte';
    import { figure, flow, largest, type Spot } from './layout';
    import type { Tokenization } from './tokenization';

    let { state: s, width, height, lit = '', beads = [], onbead = () => undefined }: {
        state: Tokenization; width: number; height: number; lit?: string; beads?: readonly Bead[]; onbead?: (n: number) => void;
    } = $props();
    const small = $derived(isNarrow(width) || height < 420);
    const [left = 0, font = 0, first = 0] = $derived(small ? [12, 13, 2] : [26, 21, 36]);
    const x = $derived(left + font * 3.4);
    const words = $derived(Object.entries(s.vectors).slice(-2));
    const newest = $derived(words.map(([, v]) => v).sort((a, b) => b.event - a.event)[0]);
    const company = $derived(flow(['Near both:', ...(words[0]?.[1].company ?? [])], font * 0.52, font * 0.45, width - 2 * left - font * 2, font * 1.65));
    const top = $derived(first + font * (small ? 3.4 : 2.2));
    const scale = $derived(height - font * 1.9);
    const unit = $derived(Math.max(8, (scale - top - font * 6.2) / 5.4)); // high as a row at first; later its numbers are larger
    const full = $derived(largest(words.map(([, v]) => v.values), 1.4));
    const blocks = $derived([
        { say: `At first: ${newest?.first.length} random numbers`, y: top, high: unit * 0.8, full: (full * 0.8) / 1.9, rows: words.map(([, v]) => v.first) },
        { say: 'Now', y: top + font * 2.4 + unit * 1.6, high: unit * 1.9, full, rows: words.map(([, v]) => v.values) },
    ]);
    const xOf = (alike: number): number => left + ((1 + alike) / 2) * (width - 2 * left);
    const places = $derived<Record<string, Spot>>({
        company: { x: width - left - font * 0.6, y: first + font * 0.7 },
        alike: { x: xOf(newest?.alike ?? 0) - font * 3.6, y: scale - font * 1.15 },
    });
</script>

{#if newest}
    {#each company as c, i (i)}
        {#if i > 0}<rect x={left + c.x} y={first + c.y} width={c.width} height={font * 1.45} rx="2" />{/if}
        <text class:shared={i > 0} x={left + c.x + (i > 0 ? c.width / 2 : 0)} y={first + c.y + font * 1.05} text-anchor={i > 0 ? 'middle' : 'start'} font-size={font}>{c.piece}</text>
    {/each}
    {#each blocks as b (b.say)}
        <text class="head" x={left} y={b.y + font * 1.1} font-size={font}>{b.say}</text>
        {#each b.rows as values, i (i)}
            {@const y = b.y + font * 1.4 + i * b.high}
            <text class="qq" x={left} y={y + b.high / 2 + font * 0.35} font-size={font}>{words[i]?.[0]}</text>
            <Bars {values} {x} {y} width={width - left - x} high={b.high} full={b.full} />
        {/each}
    {/each}
    <path class:lit={lit === 'alike'} d={`M${xOf(-1)} ${scale}H${xOf(1)}${[-1, 0, 1].map(at => `M${xOf(at)} ${scale - 4}v8`).join('')}`} />
    <g font-size={Math.max(11, font * 0.85)} transform={`translate(0 ${scale + font * 1.3})`}>
        <text class="qq" x={xOf(-1)}>−1: opposite</text>
        <text class="qq" x={xOf(0)} text-anchor="middle">0: nothing in common</text>
        <text class="qq" x={xOf(1)} text-anchor="end">1: the same shape</text>
    </g>
    <path class="gone" d={`M${xOf(newest.alikeFirst)} ${scale}H${xOf(newest.alike)}`} />
    <circle cx={xOf(newest.alike)} cy={scale} r={font * 0.4} />
    <text class="much" x={xOf(newest.alike)} y={scale - font * 0.8} text-anchor="middle" font-size={font}>alike: {figure(newest.alike)}</text>
{/if}
<Beads {beads} {places} {width} {height} {onbead} />

<style>
    text, rect { fill: var(--ink); }
    .shared { fill: var(--bg-0); }
    path { stroke: var(--edge); stroke-width: 1.5; }
    .gone, .lit { stroke: var(--brass-g); stroke-width: 4; }
    circle { fill: var(--brass-g); }
    .head { font-weight: 500; }
    .qq { fill: var(--ink-2); }
    .much { fill: var(--brass); font-weight: 500; }
</style>
