<!-- Calculates what each replica would hold if it merged the counters from the network partition in a different order. -->
<script lang="ts">
    import { isNarrow } from '../../shared/geometry';
    import type { Eventual } from '../eventual';
    import Columns from './Columns.svelte';
    import { countsPerReplica, keyOf } from './labels';

    interface Props {
        state: Eventual;
        width: number;
        height: number;
        font: number;
        repeat: boolean; // Also merge the first peer a second time.
        nameOf: (node: number) => string;
    }

    interface Step {
        label: string;
        counts: number[];
    }

    let { state: s, width, height, font, repeat, nameOf }: Props = $props();

    const key = $derived(keyOf(s, 'counter'));

    const ownCounts = (node: number): number[] => countsPerReplica(s, s.afterOwnWrite[node]?.[key]?.entries);

    function mergeSteps(node: number): Step[] {
        const index = s.members.indexOf(node);
        const peers = [...s.members.slice(index + 1), ...s.members.slice(0, index)];
        let counts = ownCounts(node);
        const steps = [{ label: `replica ${nameOf(node)}`, counts }];
        for (const peer of repeat ? [...peers, ...peers.slice(0, 1)] : peers) {
            const incoming = ownCounts(peer);
            counts = counts.map((count, i) => Math.max(count, incoming[i] ?? 0));
            steps.push({
                label: steps.length > peers.length ? `${nameOf(peer)} again` : `merges ${nameOf(peer)}`,
                counts,
            });
        }
        return steps.slice(0, 4);
    }

    const span = $derived(Math.min(width - 16, font * 44));
    const gap = $derived(span * 0.06);
    const cells = $derived((span - 3 * gap) / 4);
    const top = $derived(font * 5);
    const pitch = $derived((height - top) / 3);
    const tall = $derived(Math.min(font * 2.8, pitch - font * 3.4));
</script>

<g text-anchor="middle">
    <text class="strong" x={width / 2} y={font * 1.4}>Three calculated orders agree (commutative, associative)</text>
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
