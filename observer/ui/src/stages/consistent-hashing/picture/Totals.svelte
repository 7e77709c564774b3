<!-- A bar chart of how many keys each placement scheme moves when a server joins. -->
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

    // If the rows are too close together for a label above each bar, leave room for the labels on the left.
    const inset = $derived(pitch < font * 2.6 ? font * 10 : 0);
</script>

<text class="strong" x={box.x} y={box.y} font-size={font}>number of keys moved</text>
{#each rows as { label, keys, kind }, i (label)}
    {@const y = box.y + font * 1.6 + i * pitch}
    {@const top = inset > 0 ? y - font * 0.9 : y + font * 0.5}
    {@const length = ((box.w - inset - font) * keys) / Math.max(1, total)}
    <text x={box.x} {y} font-size={font}>{label}</text>
    <rect class={kind} x={box.x + inset} y={top} width={length} height={font * 1.2} rx="2" />
    <text class="strong" x={box.x + inset + length + 6} y={top + font * 0.95} font-size={font}>{keys}</text>
{/each}
