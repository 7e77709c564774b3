<!-- Lists each key's records in the order in which the consumers finished them. -->
<script lang="ts">
    import type { Box } from '../layout';
    import type { KeyOrder } from '../scene';

    interface Props {
        orders: readonly KeyOrder[];
        box: Box;
        slots: number;
        colorForKey: (key: string) => string;
        small: boolean;
    }

    let { orders, box, slots, colorForKey, small }: Props = $props();
    const left = $derived(box.x + (small ? 36 : 60));
    const pitch = $derived((box.x + box.width - left - (small ? 0 : 96)) / slots);
    const line = $derived((box.height - 44) / Math.max(1, orders.length));
</script>

<g font-size={small ? 12 : 14}>
    <text class="title" x={box.x + 28} y={box.y + 15}>Processing order for each key</text>
    {#each orders as { key, records, overtaken }, row (key)}
        {@const y = box.y + 26 + row * line}
        {@const reordered = overtaken.length > 0 || records.some((record) => record.late)}
        {@const boxes = [...records, ...overtaken.map((number) => ({ number, late: true }))].slice(-slots)}
        <text x={box.x} y={y + line / 2 + 2} style:fill={colorForKey(key)}>{key.slice(0, 6)}</text>
        {#each boxes as { number, late }, i (i)}
            <rect
                class:late
                class:waiting={overtaken.includes(number)}
                x={left + i * pitch}
                {y}
                width={pitch - 2}
                height={line - 5}
                rx="3"
                style:color={colorForKey(key)}
            />
            <text class:late x={left + (i + 0.5) * pitch - 1} y={y + line / 2 + 2} text-anchor="middle">{number}</text>
        {/each}
        {#if !small && records.length > 0}
            <text class:late={reordered} x={left + boxes.length * pitch + 8} y={y + line / 2 + 2}
                >{new Set(records.map(({ number }) => number)).size < records.length
                    ? 'repeated'
                    : reordered
                      ? 'out of order'
                      : 'in order'}</text
            >
        {/if}
    {/each}
    <text x={box.x} y={box.y + box.height - 5} font-size="12"
        >Each key’s records are numbered in the order they were sent.{!small &&
        orders.some(({ overtaken }) => overtaken.length > 0)
            ? ' A record with a gray outline has not been processed yet.'
            : ''}</text
    >
</g>

<style>
    text.title {
        fill: var(--ink);
        font-weight: 500;
    }
    rect {
        fill: color-mix(in srgb, currentColor 16%, var(--bg-1));
        stroke: currentColor;
    }
    rect.late {
        fill: var(--fault-bg);
        stroke: var(--fault);
        stroke-width: 2;
        stroke-dasharray: 4 2;
    }
    rect.waiting {
        fill: none;
        stroke: var(--edge);
        stroke-width: 1;
    }
    text.late {
        fill: var(--fault);
        font-weight: 500;
    }
</style>
