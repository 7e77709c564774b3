<!-- Some text as tokens, and the rows of the table that two of their numbers pick. -->
<script lang="ts">
    import { isNarrow } from '../shared/geometry';
    import type { Bead } from '../../walk/picture';
    import Beads from './Beads.svelte';
    import Cells from './Cells.svelte';
    import { flow, gridOf, shown, type Spot } from './layout';
    import type { Tokenization } from './tokenization';

    let { state: s, width, height, read, lit = '', beads = [], onbead = () => undefined }: {
        state: Tokenization; width: number; height: number; lit?: string; beads?: readonly Bead[]; onbead?: (n: number) => void;
        read: number; // sentences that are told: with the second and the third a token travels to its row
    } = $props();
    const small = $derived(isNarrow(width) || height < 420);
    const [left = 0, letter = 0, first = 0, chip = 0] = $derived(small ? [12, 13, 28, 38] : [26, 21, 90, 64]);
    const grid = $derived(gridOf(width, small, letter * (small ? 7 : 8.4)));
    const row = $derived(s.rows[0]);
    const chips = $derived(flow(row?.numbers.length ? row.pieces : row?.top.map(b => row.text.slice(b.from, b.to)) ?? [], letter * 0.62, small ? 6 : 12, width - 2 * left, chip + 6));
    const words = $derived(Object.entries(s.vectors).slice(-2));
    const picked = $derived(new Set(words.map(([, v]) => v.number)));
    const top = $derived(first + (chips.at(-1)?.y ?? 0) + chip + (small ? 36 : 100));
    const band = $derived(Math.max(30, Math.min(small ? 38 : 64, (height - top - 8) / 4)));
    const y = (i: number): number => top + (0.3 + i * 1.3) * band;
    const places = $derived<Record<string, Spot>>({
        ...Object.fromEntries(words.map(([word], i) => [word, { x: grid.x - letter, y: y(i) + band / 2 }])),
        chips: { x: left + letter * 17, y: first - letter * 1.1 },
    });
</script>

{#if chips.length > 0}<text class="head" x={left} y={first - letter * 0.75} font-size={letter}>GPT-4's tokens, and their numbers</text>{/if}
{#each chips as c, i (i)}
    {@const number = row?.numbers[i] ?? -1}
    <rect class="chip" class:on={picked.has(number)} x={left + c.x} y={first + c.y} width={c.width} height={chip} rx="2" />
    <text class="mono" class:on={picked.has(number)} x={left + c.x + c.width / 2} y={first + c.y + chip * 0.42} text-anchor="middle" font-size={letter}>{shown(c.piece)}</text>
    <text class="mono" class:on={picked.has(number)} x={left + c.x + c.width / 2} y={first + c.y + chip * 0.84} text-anchor="middle" font-size={Math.max(11, letter * 0.8)}>{number < 0 ? '' : number}</text>
{/each}
{#if words.length > 0}
    <text class="head" x={left} y={top - 8} font-size={letter}>Our own table: a row of {words[0]?.[1].first.length} numbers for each token</text>
    <path d={`M${left} ${top}H${width - left}`} />
{/if}
{#each words as [word, v], i (word)}
    {@const from = chips[row?.numbers.indexOf(v.number) ?? -1]}
    {@const far = from ? 1 - Math.min(1, Math.max(0, (read - 2 - i) * (i === 0 ? 3 : 1))) : 0}
    <g transform={`translate(${left + far * (from?.x ?? 0)} ${y(i) + far * (first + (from?.y ?? 0) - y(i))})`}>
        <rect class="chip on" width={letter * 4.9} height={band} rx="2" />
        <text class="mono on" x={letter * 2.45} y={band * 0.42} text-anchor="middle" font-size={letter}>␣{word}</text>
        <text class="mono on" x={letter * 2.45} y={band * 0.84} text-anchor="middle" font-size={Math.max(11, letter * 0.8)}>{v.number}</text>
    </g>
    {#if far === 0}<Cells values={v.first} {grid} y={y(i)} high={band} lit={lit === 'embedding'} />{/if}
{/each}
<Beads {beads} {places} {width} {height} {onbead} />

<style>
    text { fill: var(--ink); }
    .mono { font-family: var(--mono); }
    .head { font-weight: 500; }
    .chip { fill: var(--cell); }
    .chip.on { fill: var(--ink); }
    text.on { fill: var(--bg-0); }
    path { stroke: var(--line-2); }
</style>
