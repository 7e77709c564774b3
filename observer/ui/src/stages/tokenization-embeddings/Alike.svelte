<!-- Some words while the text is read: the company of each, or what a search finds; and their rows one above the other. -->
<script lang="ts">
    import { isNarrow } from '../shared/geometry';
    import { grouped } from '../../model/format';
    import type { Bead } from '../../walk/picture';
    import Bars from './Bars.svelte';
    import Beads from './Beads.svelte';
    import { figure, flow, largest, type Spot } from './layout';
    import type { Noted, Tokenization } from './tokenization';

    let { state: s, width, height, live, searched, lit = '', beads = [], onbead = () => undefined }: {
        state: Tokenization; width: number; height: number; lit?: string; beads?: readonly Bead[]; onbead?: (n: number) => void;
        live: boolean; // the rows stay as they began: seen twice, they would seem to forget
        searched: boolean;
    } = $props();
    const companyMost = 5;
    const small = $derived(isNarrow(width) || height < 420);
    const [left = 0, font = 0, first = 0] = $derived(small ? [12, 13, 15] : [26, 21, 60]);
    const x = $derived(left + font * 5.8);
    const rows = $derived((live ? s.near?.unread : s.near?.rows) ?? []);
    const read = $derived(s.near?.read ?? 0);
    const line = $derived(font * (small ? 1.5 : 1.75));
    const top = $derived(first + (rows.length + (small ? 1.1 : 1.6)) * line);
    const band = $derived(Math.max(30, Math.min(150, (height - top - font * 0.6) / Math.max(1, rows.length))));
    const full = $derived(largest(rows.map(r => r.values), 0.7));
    const companies = $derived(rows.map(r => s.company[r.word]?.filter(word => rows.every(other => other.word !== word)).slice(0, companyMost) ?? []));
    /* What they share is marked only once the book is read: until then it is for the viewer to find. */
    const isShared = (word: string, i: number): boolean => read > 0 && companies.some((other, k) => k !== i && other.includes(word));
    const found = (page: Noted | undefined): string[] => page?.words.map(([word]) => word) ?? [];
    const lists = $derived(searched
        ? [{ name: 'at first', words: found(s.near?.notebook[0]) }, { name: 'now', words: found(s.near?.notebook.at(-1)) }]
        : rows.map((r, i) => ({ name: r.word, words: companies[i] ?? [] })));
    const baseOf = (i: number): number => first + (i + 1) * line * (searched ? 1.2 : 1);
    const middle = (i: number): number => top + font * 0.4 + (i + 0.5) * band;
    const places = $derived<Record<string, Spot>>({
        ...Object.fromEntries(rows.map((r, i) => [r.word, { x: x - font * 1.1, y: middle(i) - font * 0.6 }])),
        nearest: { x: x - font * 1.1, y: baseOf(1) - font * 0.35 },
    });
</script>

{#if rows.length > 0}
    <text class="head" x={left} y={first} font-size={font}>{searched ? `A search: whose rows are most like “${rows[0]?.word}”?` : `Their company in the book${read > 0 ? ' (filled: shared)' : ''}`}</text>
    <text class="head" x={left} y={top} font-size={font}>{read === 0 ? `Their rows, still random, compared with “${rows[0]?.word}”` : live ? 'The book is being read …' : `Their rows after ${grouped(read)} tokens, compared with “${rows[0]?.word}”`}</text>
{/if}
{#each lists as list, i (i)}
    {@const base = baseOf(i)}
    <text x={left} y={base} font-size={font}>{list.name}</text>
    {#each flow(list.words, font * 0.56, font * 0.5, Infinity, 0) as c, k (k)}
        {@const [shared, hit] = searched ? [false, i > 0] : [isShared(c.piece, i), false]}
        <rect class:shared class:hit x={x + c.x} y={base - font} width={c.width} height={font * 1.32} rx="2" />
        <text class:shared class:hit x={x + c.x + c.width / 2} y={base} text-anchor="middle" font-size={font}>{c.piece}</text>
    {/each}
{/each}
{#each rows as r, i (i)}
    <text x={left} y={middle(i) + font * (i > 0 ? -0.2 : 0.35)} font-size={font}>{r.word}</text>
    {#if i > 0}<text class="qq" class:close={r.alike >= 0.5 || lit === 'alike'} x={left} y={middle(i) + font * 1.1} font-size={small ? 12 : font}>alike: {figure(r.alike)}</text>{/if}
    <Bars values={r.values} {x} y={middle(i) - band / 2} width={width - left - x} high={band} {full} />
{/each}
<Beads {beads} {places} {width} {height} {onbead} />

<style>
    text { fill: var(--ink); }
    rect { fill: none; stroke: var(--line-2); }
    rect.shared { fill: var(--ink); stroke: none; }
    text.shared { fill: var(--bg-0); }
    rect.hit { fill: var(--brass-g); stroke: none; }
    text.hit { fill: var(--on-brass); font-weight: 500; }
    .head { font-weight: 500; }
    .qq { fill: var(--ink-2); }
    .close { fill: var(--brass); font-weight: 500; }
</style>
