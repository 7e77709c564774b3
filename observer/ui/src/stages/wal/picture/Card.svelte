<!-- Draws a database page or a log record as a card. The card slides when its position changes, so the user can watch a
     record move from memory to disk. -->
<script lang="ts">
    import { textWidth } from '../../shared/geometry';
    import { fitText } from '../../shared/labels';
    import type { Entry } from '../table';
    import type { Box } from './layout';

    interface Props {
        box: Box;
        font: number;
        entry: Entry | undefined;
        label?: string | undefined; // Replaces the entry's text.
        tone: 'clean' | 'dirty' | 'safe' | 'lost' | 'discarded' | 'corrupt';
        page?: boolean; // Adds lines that stand for the rest of a page.
        note?: string;
        noteTone?: string;
    }

    let { box, font, entry, label, tone, page = false, note = '', noteTone = tone }: Props = $props();

    const text = $derived(label ?? (entry ? `${entry.key} = ${entry.value}` : ''));
    const size = $derived(Math.max(12, Math.min(font * 1.7, box.height * 0.6, (box.width * 1.85) / text.length)));
    const fitted = $derived(textWidth(text, size) > 1.05 * box.width ? fitText(box.width - 8, size, text) : text);
</script>

<g class={`card ${tone}`} style:transform={`translate(${box.x}px, ${box.y}px)`}>
    <rect width={box.width} height={box.height} rx="5" />
    {#if page && box.height > 2 * size}
        {#each [0.1, 0.2, 0.8, 0.9] as share (share)}<path
                class="rows"
                d="M8 {share * box.height}H{box.width - 8}"
            />{/each}
    {/if}
    <text class="strong" x={box.width / 2} y={box.height / 2 + size * 0.35} font-size={size} text-anchor="middle">
        {fitted}
    </text>
    <text class={noteTone} x={box.width / 2} y={box.height + font * 1.2} font-size={font} text-anchor="middle">
        {note}
    </text>
</g>
