<!-- Some words of the text: how often it has each, and what the joins so far have made of it. -->
<script lang="ts">
    import { isNarrow } from '../shared/geometry';
    import { grouped } from '../../model/format';
    import type { Bead } from '../../walk/picture';
    import Beads from './Beads.svelte';
    import { flow, shown, type Spot } from './layout';
    import type { Tokenization } from './tokenization';

    let { state: s, width, height, lit = '', beads = [], onbead = () => undefined }: {
        state: Tokenization; width: number; height: number; lit?: string; beads?: readonly Bead[]; onbead?: (n: number) => void;
    } = $props();
    const small = $derived(isNarrow(width) || height < 420);
    const [left = 0, top = 0, font = 0] = $derived(small ? [12, 32, 14] : [26, 100, 22]);
    const band = $derived(Math.max(44, Math.min(small ? 92 : 170, (height - top) / Math.max(1, s.words.length))));
    const size = $derived(Math.max(11, Math.min(small ? 26 : 56, (band - font * 2) / 1.6)));
    const most = $derived(Math.max(1, ...s.words.map(w => w.times)));
    const words = $derived(s.words.map((w, i) => {
        const chips = flow(w.pieces, size * 0.62, size * 0.16, Infinity, 0);
        return { ...w, chips, y: top + i * band, end: left + (chips.at(-1)?.x ?? 0) + (chips.at(-1)?.width ?? 0), bar: (w.times / most) * (width - 2 * left - font * 11.5) };
    }));
    const places = $derived<Record<string, Spot>>({
        line: { x: left + font * 19, y: top - font * 1.35 },
        ...Object.fromEntries(words.map(w => [w.word, { x: w.end + font * 6.2, y: w.y + size * 0.75 }])),
    });
</script>

<text class="head" class:on={lit === 'list'} x={left} y={top - font} font-size={font}>Cut by our own list, after {s.made} joins</text>
{#each words as w (w.word)}
    {@const one = w.pieces.length === 1}
    {#each w.chips as c, i (i)}
        <rect class:one class:lit={lit === 'token'} x={left + c.x} y={w.y} width={c.width} height={size * 1.5} rx="2" />
        <text class="mono" class:one x={left + c.x + c.width / 2} y={w.y + size * 1.06} text-anchor="middle" font-size={size}>{shown(c.piece)}</text>
    {/each}
    <text class="head" class:on={one} x={w.end + font * 0.7} y={w.y + size * 0.75 + font * 0.35} font-size={font}>{one ? 'one token' : `${w.pieces.length} tokens`}</text>
    <rect class="times" x={left} y={w.y + size * 1.5 + font * 0.5} width={w.bar} height={font * 0.7} />
    <text x={left + w.bar + font * 0.5} y={w.y + size * 1.5 + font * 1.2} font-size={font}>{grouped(w.times)} times in the book</text>
{/each}
<Beads {beads} {places} {width} {height} {onbead} />

<style>
    rect { fill: var(--cell); }
    rect.one { fill: var(--brass-g); }
    rect.lit { stroke: var(--brass-g); stroke-width: 2; }
    rect.times { fill: var(--edge); }
    text { fill: var(--ink); }
    .head { font-weight: 500; }
    .on { fill: var(--brass); }
    .mono { font-family: var(--mono); }
    text.one { fill: var(--on-brass); }
</style>
