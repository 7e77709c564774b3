<!-- Draws the nodes that a record passes through, and the faults of the links between them. -->
<script lang="ts">
    import { processLabel, type ClusterState } from '../../shared/cluster';
    import { connection } from '../sandbox';
    import type { Rect } from './shapes';
    import Wire from './Wire.svelte';

    interface Props {
        stops: readonly { node: number; lines: readonly string[] }[]; // The first line is the title.
        cluster: ClusterState | undefined;
        box: Rect;
        gap: number;
        small: boolean;
    }

    let { stops, cluster, box, gap, small }: Props = $props();
    const pitch = $derived((box.width + gap) / stops.length);
    const y = $derived(box.y + box.height / 2);
</script>

<g font-size={small ? 12 : 15} text-anchor="middle">
    {#each stops as { node, lines }, i (i)}
        {@const x = box.x + i * pitch}
        <rect
            class:down={processLabel(cluster?.processes[node])}
            data-anchor={node}
            {...box}
            {x}
            width={pitch - gap}
            rx="8"
        />
        {#each lines as line, k (k)}
            <text
                class:name={k === 0}
                x={x + (pitch - gap) / 2}
                y={y + 4 + (k - (lines.length - 1) / 2) * (small ? 15 : 19)}>{line}</text
            >
        {/each}
        {#if i > 0}
            {@const { broken, label, color } = connection(cluster, stops[i - 1]?.node ?? 0, node)}
            <Wire
                points={[
                    { x: x - gap, y },
                    { x: x - 2, y },
                ]}
                lost={broken}
                progress={broken ? 0.5 : 1}
                {color}
                {label}
                labelAt={{ x: x - gap / 2, y: gap < 80 ? box.y + box.height + 9 : y - 16 }}
                fontSize={12}
            />
        {/if}
    {/each}
</g>

<style>
    rect {
        fill: var(--bg-2);
        stroke: var(--ink-2);
        stroke-width: 1.6;
    }
    .down {
        fill: var(--fault-bg);
        stroke: var(--fault);
    }
    text.name {
        fill: var(--ink);
        font-weight: 500;
    }
</style>
