<!-- Draws a row for each replica that shows its counter at the end of the network partition, and after each merge since
     then. -->
<script lang="ts">
    import { isNarrow } from '../../shared/geometry';
    import type { Eventual } from '../eventual';
    import Columns from './Columns.svelte';
    import { countsPerReplica, keys } from './labels';

    interface Props {
        state: Eventual;
        width: number;
        height: number;
        font: number;
        repeat: boolean; // Also draw merges that changed nothing.
        nameOf: (node: number) => string;
    }

    interface Step {
        label: string;
        counts: number[];
    }

    let { state: s, width, height, font, repeat, nameOf }: Props = $props();

    const key = keys.counter;

    function mergeSteps(node: number): Step[] {
        const merges = s.merges.filter((m) => m.node === node && m.key === key);
        // Reconstruct the counter as it was when the partition ended. Use the replica's own current count, and its
        // peers' counts from before the partition.
        const now = countsPerReplica(s, s.states[node]?.[key]?.entries);
        const alone = countsPerReplica(s, s.before[node]?.[key]?.entries).map((n, i) =>
            s.members[i] === node ? (now[i] ?? n) : n,
        );
        const last = s.deliveries[node]?.flight;
        const isRepeat = repeat && last && merges.every((m) => m.flight?.id !== last.id);
        return [
            { label: `replica ${nameOf(node)}`, counts: alone },
            ...merges.map((m) => ({ label: `merges ${nameOf(m.from)}`, counts: countsPerReplica(s, m.entries) })),
            ...(isRepeat ? [{ label: `merges ${nameOf(last.from)}`, counts: now }] : []),
        ].slice(0, 4);
    }

    const span = $derived(Math.min(width - 16, font * 44));
    const gap = $derived(span * 0.06);
    const cells = $derived((span - 3 * gap) / 4);
    const top = $derived(font * 5);
    const pitch = $derived((height - top) / 3);
    const tall = $derived(Math.min(font * 2.8, pitch - font * 3.4));
</script>

<g text-anchor="middle">
    <text class="strong" x={width / 2} y={font * 1.4}>Merge order does not matter (commutative, associative)</text>
    {#if repeat}
        <text class="strong" x={width / 2} y={font * 3}>Merging known counts changes nothing (idempotent)</text>
    {/if}
    {#each s.members.slice(0, 3) as node, row (node)}
        {#each mergeSteps(node) as { label, counts }, i (i)}
            {@const x = (width - span) / 2 + i * (cells + gap)}
            {@const y = top + row * pitch + font * 1.5}
            {@const sum = counts.reduce((total, n) => total + n, 0)}
            {#if i > 0}<path class="step" d={`M${x - gap + 4} ${y + tall / 2}H${x - 4}m-6 -5l6 5l-6 5`} />{/if}
            <text class:strong={i === 0} x={x + cells / 2} y={y - font * 0.45}>{label}</text>
            <Columns
                box={{ x, y, width: cells, height: tall }}
                {font}
                {counts}
                {...isNarrow(width) ? {} : { names: s.members.map(nameOf) }}
            />
            <text
                data-subject={sum === s.confirmed[key] ? 'orders' : undefined}
                class:good={sum === s.confirmed[key]}
                x={x + cells / 2}
                y={y + tall + font * 1.15}>{sum} likes</text
            >
        {/each}
    {/each}
</g>
