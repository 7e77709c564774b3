<!-- A small table whose cells are marked as good or bad. -->
<script lang="ts">
    import type { Box } from '../layout';
    import type { Comparison } from './tables';

    let {
        table,
        box,
        scale: k,
        large = false,
    }: { table: Comparison; box: Box; scale: number; large?: boolean } = $props();
    const step = $derived((box.width - 8) / (table.columns.length + 1));
    const head = $derived((large ? 34 : 22) * k);
    const pitch = $derived((box.height - head) / table.rows.length);
</script>

<g transform={`translate(${box.x + 4} ${box.y})`} text-anchor="middle" font-size={(large ? 14 : 13) * k}>
    {#each table.columns as column, i (i)}
        <text class="heading" x={step * (i + 1.5)} y={head - 9 * k}>{column}</text>
    {/each}
    {#each table.rows as { title, cells }, row (row)}
        {@const middle = head + pitch * (row + 0.5)}
        {#each title as line, i (i)}
            <text class="heading" x={step / 2} y={middle + (4 + 16 * (i - (title.length - 1) / 2)) * k}>{line}</text>
        {/each}
        {#each cells as cell, i (i)}
            {@const size = (large && cell.good !== undefined ? 30 : 14) * k}
            <g class="cell" class:good={cell.good} class:fact={cell.good === undefined}>
                <rect
                    x={step * (i + 1) + 3}
                    y={middle - pitch / 2 + 3}
                    width={step - 6}
                    height={pitch - 6}
                    rx={6 * k}
                />
                <text x={step * (i + 1.5)} y={middle + size * 0.35} font-size={size}>{cell.text}</text>
            </g>
        {/each}
    {/each}
</g>

<style>
    g .heading {
        fill: var(--ink);
    }
    .cell {
        color: var(--fault);
    }
    .cell.good {
        color: var(--ok);
    }
    .cell.fact {
        color: var(--ink-2);
    }
    .cell rect {
        fill: color-mix(in srgb, currentColor 10%, var(--bg-1));
        stroke: currentColor;
    }
    g .cell text {
        fill: currentColor;
        font-weight: 500;
    }
</style>
