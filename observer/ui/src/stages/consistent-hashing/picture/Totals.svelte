<!-- How many keys each scheme moves when a server joins, next to the new server's fair share. -->
<script lang="ts">
    import type { Box } from '../../shared/scale';

    interface Props {
        rows: readonly { label: string; keys: number; kind: string }[];
        total: number;
        box: Box;
        font: number;
        pitch: number;
    }
    let { rows, total, box, font, pitch }: Props = $props();

    // A wide box has room for the labels beside the bars.
    const inset = $derived(pitch < font * 2.6 ? font * 10 : 0);
</script>

<text class="strong" x={box.x} y={box.y} font-size={font}>keys moved</text>
{#each rows as { label, keys, kind }, i (label)}
    {@const y = box.y + font * 1.6 + i * pitch}
    {@const top = inset > 0 ? y - font * 0.9 : y + font * 0.5}
    {@const length = ((box.w - inset - font) * keys) / Math.max(1, total)}
    <text x={box.x} {y} font-size={font}>{label}</text>
    <rect class={kind} x={box.x + inset} y={top} width={length} height={font * 1.2} rx="2" />
    <text class="strong" x={box.x + inset + length + 6} y={top + font * 0.95} font-size={font}>{keys}</text>
{/each}
