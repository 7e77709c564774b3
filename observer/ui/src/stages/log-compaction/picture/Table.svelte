<!-- Draws the values that the consumers have read, with one column for each key and one row for each consumer. -->
<script lang="ts">
    import { shorten } from '../../shared/labels';
    import type { TableLayout } from '../layout';
    import { laneColor, type TableRow } from '../scene';

    let {
        layout,
        keys,
        rows,
        small,
    }: { layout: TableLayout; keys: readonly string[]; rows: readonly TableRow[]; small: boolean } = $props();
    const { x, y, left, cellWidth, rowHeight } = $derived(layout);
    const labelMax = 9;
</script>

<g class="table" data-subject="table offset-map" font-size={small ? 13 : 16}>
    {#each keys as key, i (key)}
        <text class="value" x={x + cellWidth * (i + 0.5)} y={y - 7} style:fill={laneColor(i)}
            >{shorten(key, labelMax)}</text
        >
    {/each}
    {#each rows as row, r (r)}
        {@const top = y + r * rowHeight}
        {@const middle = top + rowHeight / 2}
        <g class:faint={row.faint} data-table={row.name}>
            <text class="name" x={left} y={middle + (row.note ? -2 : 5)}>{row.name}</text>
            <text x={left} y={middle + (small ? 11 : 14)} font-size={small ? 12 : 13}>{row.note}</text>
            {#each row.cells as cell, i (i)}
                <g data-subject={cell.wrong ? 'mistakes' : undefined} class:wrong={cell.wrong} class:empty={cell.empty}>
                    <rect x={x + cellWidth * i + 1} y={top + 1} width={cellWidth - 2} height={rowHeight - 2} />
                    <text
                        class="value"
                        x={x + cellWidth * (i + 0.5)}
                        y={middle + (small ? 5 : 6)}
                        font-size={!small ? 19 : cell.text.length * 7 > cellWidth ? 12 : 15}
                        >{shorten(cell.text, labelMax)}</text
                    >
                </g>
            {/each}
        </g>
    {/each}
</g>

<style>
    rect {
        fill: var(--bg-2);
        stroke: var(--edge);
    }
    .table .name,
    .table .value {
        fill: var(--ink);
        font-weight: 500;
    }
    .value {
        text-anchor: middle;
    }
    .wrong rect {
        fill: var(--fault-bg);
        stroke: var(--fault);
        stroke-width: 2;
    }
    .table .wrong .value {
        fill: var(--fault);
    }
    .table .empty .value {
        fill: var(--ink-3);
        font-weight: 400;
        font-style: italic;
    }
    .faint rect {
        stroke-dasharray: 4 3;
    }
    .faint .value {
        opacity: 0.75;
    }
</style>
