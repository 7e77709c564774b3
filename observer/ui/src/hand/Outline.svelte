<!-- Encloses the rows of a grid that belong together, such as a quorum. Adjacent rows share one outline. The grid
     chooses the column with --column, and how far the outline reaches beyond it with --reach. -->
<script lang="ts">
    interface Props {
        rows: readonly number[];
        label: string;
        hue: string;
        side?: 'left' | 'right'; // Where the label is. Two outlines can overlap if their sides differ.
    }
    let { rows, label, hue, side = 'left' }: Props = $props();

    const endOf = (row: number): number => (rows.includes(row) ? endOf(row + 1) : row);
</script>

{#each rows.filter((row) => !rows.includes(row - 1)) as first (first)}
    <div data-side={side} style:grid-row="{first} / {endOf(first)}" style:--hue={hue}><b>{label}</b></div>
{/each}

<style>
    div {
        position: relative;
        grid-column: var(--column);
        margin: -10px -4px -4px calc(-1 * var(--reach));
        border: 2px solid var(--hue);
        border-radius: 10px;
        background: color-mix(in srgb, var(--hue) 12%, transparent);
        pointer-events: none;
    }
    b {
        position: absolute;
        inset: -10px auto auto 8px;
        z-index: 1;
        padding: 0 6px;
        border-radius: 4px;
        background: var(--hue);
        color: var(--bg-2);
        font: 500 14px/17px var(--cond);
        white-space: nowrap;
    }
    [data-side='right'] {
        margin: -4px calc(-1 * var(--reach)) -10px -4px;
    }
    [data-side='right'] b {
        inset: auto 8px -10px auto;
    }
</style>
