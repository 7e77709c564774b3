<!-- A grid of the final reads, with a row for each node and a column for each value. -->
<script lang="ts">
    import type { LostValue } from '../wire/gen/incident_pb';

    let { lost, nameOf }: { lost: LostValue; nameOf: (node: number) => string } = $props();

    const [left, right] = [36, 76];
    let width = $state(800);
    const row = $derived(Math.min(14, 100 / lost.reads.length));
    const pitch = $derived(Math.min(16, (width - left - right) / lost.values.length));
    const height = $derived(row * lost.reads.length);
    const xOf = (value: number): number => left + pitch * lost.values.indexOf(value);

    /** Returns one path for a row's cells. `inset` makes a missing value differ in shape as well as in color. */
    const cells = (values: readonly number[], i: number, inset: number): string =>
        values
            .map(
                (value) =>
                    `M${xOf(value)} ${row * (i + inset) + 2}h${pitch * 0.82}v${row * (0.88 - 2 * inset)}h${-pitch * 0.82}z`,
            )
            .join('');
</script>

<div bind:clientWidth={width}>
    <svg {width} height={height + 18} role="img" aria-label="Final reads" font-size="12" fill="var(--ink-3)">
        {#each lost.reads as { node, missing, returned }, i (i)}
            <path
                d={cells(
                    lost.values.filter((value) => !missing.includes(value)),
                    i,
                    0,
                )}
                fill="var(--k-data)"
                opacity="0.25"
            />
            <path d={cells(missing, i, 0.2)} fill="var(--fault)" />
            {#if row >= 12}
                <text y={row * i + 12}>{nameOf(node).slice(0, 5)}</text>
                <text x={left + pitch * lost.values.length + 10} y={row * i + 12}>{returned} of {lost.total}</text>
            {/if}
        {/each}
        <rect
            x={xOf(lost.value) - 1.5}
            y="0.5"
            width={pitch * 0.82 + 3}
            height={height + 2}
            rx="2"
            fill="none"
            stroke="var(--ink)"
        />
        <text x={xOf(lost.value) + pitch / 2} y={height + 16} text-anchor="middle" fill="var(--ink)">{lost.value}</text>
    </svg>
</div>

<style>
    div {
        contain: inline-size;
    }
    svg {
        display: block;
    }
</style>
