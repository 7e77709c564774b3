<!-- The first numbers of two rows as bars, and as arrows how far a word near both has pushed each. -->
<script lang="ts">
    import { isNarrow } from '../shared/geometry';
    import type { Bead } from '../../walk/picture';
    import Beads from './Beads.svelte';
    import { gridOf, type Spot } from './layout';
    import type { Tokenization } from './tokenization';

    let { state: s, width, height, lit = '', beads = [], onbead = () => undefined }: {
        state: Tokenization; width: number; height: number; lit?: string; beads?: readonly Bead[]; onbead?: (n: number) => void;
    } = $props();
    const small = $derived(isNarrow(width) || height < 420);
    const [left = 0, font = 0, top = 0, tip = 0] = $derived(small ? [12, 13, 22, 4] : [26, 21, 70, 8]);
    const grid = $derived(gridOf(width, small, font * (small ? 7 : 8.4)));
    const words = $derived(Object.entries(s.vectors).slice(-2));
    const first = $derived(words[0]?.[1]);
    const band = $derived(Math.max(40, Math.min(240, (height - top) / 2.6)));
    const unit = $derived(band / 1.25); // px of a 1: a row begins within ±0.5
    const zero = (row: number): number => top + (row === 0 ? 0.36 * band : (row + 0.14) * band);
    const column = (k: number): number => grid.x + k * grid.wide;
    const places = $derived<Record<string, Spot>>({
        push: { x: grid.x - font, y: zero(0) - font * 0.6 },
        ...Object.fromEntries(words.map(([word], i) => [word, { x: grid.x - font, y: zero(i + 1) - font * 0.9 }])),
    });
</script>

{#snippet arrow(k: number, row: number, from: number, to: number)}
    {@const [x, y, head] = [column(k) + grid.wide * 0.72, zero(row) - to * unit, Math.sign(to - from) * Math.min(tip * 1.3, Math.abs(to - from) * unit)]}
    <path class="shaft" d={`M${x} ${zero(row) - from * unit}V${y + head}`} stroke-width={tip * (lit === 'push' ? 1.1 : 0.7)} />
    <path class="push" d={`M${x} ${y}l${-tip} ${head}h${2 * tip}z`} />
{/snippet}

<text x={left} y={top - font * 0.5} font-size={font}>In the book: “{s.rows[0]?.text.trim()}”</text>
{#if first && first.times > 0}
    <text class="push head" x={left} y={zero(0) - font * 0.2} font-size={font}>Push of<tspan x={left} dy={font * 1.2}>“{first.company[0]}”</tspan></text>
    <path class="zero" d={`M${grid.x} ${zero(0)}H${column(grid.n)}`} />
    {#each first.towards.slice(0, grid.n) as value, k (k)}{@render arrow(k, 0, 0, value)}{/each}
{/if}
{#each words as [word, v], i (word)}{#if i === 0 || v.times > 0}
    {@const y = zero(i + 1)}
    <text class="head" x={left} y={y - font * 1.4} font-size={font}>Row of<tspan x={left} dy={font * 1.2}>“{word}”</tspan></text>
    {#if v.times > 0}<text class="push" x={left} y={y + font * 1.2} font-size={font}>met {v.times === 1 ? 'once' : `${v.times} times`}</text>{/if}
    <path class="zero" d={`M${grid.x} ${y}H${column(grid.n)}`} />
    {#each v.values.slice(0, grid.n) as value, k (k)}
        {@const was = v.first[k] ?? 0}
        <rect class:minus={value < 0} x={column(k) + grid.wide * 0.14} y={y - Math.max(0, value) * unit} width={grid.wide * 0.42} height={Math.abs(value) * unit} />
        {#if v.times > 0}
            <path class="was" d={`M${column(k) + grid.wide * 0.14} ${y - was * unit}h${grid.wide * 0.66}`} />
            {@render arrow(k, i + 1, was, value)}
        {/if}
    {/each}
{/if}{/each}
<Beads {beads} {places} {width} {height} {onbead} />

<style>
    text { fill: var(--ink); }
    .head { font-weight: 500; }
    rect { fill: var(--k-vote); fill-opacity: 0.5; }
    rect.minus { fill: var(--k-request); }
    .zero { stroke: var(--line-2); }
    .was { stroke: var(--ink-2); stroke-dasharray: 3 2; }
    .shaft { stroke: var(--brass-g); }
    path.push { fill: var(--brass-g); }
    text.push { fill: var(--brass); }
</style>
