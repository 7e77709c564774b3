<!-- Draws the path of an order from the producer to the consumer of the bills, and counts the records at each stop. -->
<script lang="ts">
    import { isDead } from '../../../model/processes';
    import type { Bead } from '../../../walk/picture';
    import Canvas from '../../kafka/diagram/Canvas.svelte';
    import Wire from '../../kafka/diagram/Wire.svelte';
    import type { Frame } from '../../kafka/partition/frame';
    import { logRecords, topicPartitions } from '../../kafka/topics';
    import { findNodes, type Pipeline } from '../pipeline';

    interface Props {
        state: Pipeline;
        frame: Frame;
        fromNs: number;
        beads: readonly Bead[];
        onbead: (n: number) => void;
    }

    let { state: s, frame, fromNs, beads, onbead }: Props = $props();
    const { small, width, height } = $derived(frame);
    const stored = (topic: string): number =>
        topicPartitions(s, topic)
            .flatMap(logRecords)
            .filter((record) => record.at >= fromNs).length;
    const stops = $derived([
        {
            title: 'Producer',
            node: findNodes(s, 'producer')[0],
            note: `${s.produced.filter((one) => one.ns >= fromNs).length} sent`,
        },
        { title: 'orders log', note: `${stored('orders')} stored` },
        {
            title: 'Worker',
            node: findNodes(s, 'worker')[0],
            note: `${s.steps.filter((one) => one.step === 'read' && one.ns >= fromNs).length} read`,
        },
        { title: 'bills log', note: `${stored('bills')} stored` },
        {
            title: 'Consumer',
            node: findNodes(s, 'consumer')[0],
            note: `${s.consumed.filter((one) => one.to >= fromNs).length} received`,
        },
    ]);
    const gap = $derived(small ? 12 : 50);
    const pitch = $derived((width + gap) / stops.length);
    const y = $derived(height / 2);
</script>

<Canvas {frame} spots={{ committed: { x: width - 14, y: 8 } }} {beads} {onbead}>
    {#each stops as { title, node, note }, i (title)}
        {@const x = i * pitch}
        <rect
            class="box"
            class:strong={node}
            class:down={isDead(s.members[node ?? 0]?.life)}
            data-anchor={node}
            {x}
            y="8"
            width={pitch - gap}
            height={height - 16}
            rx={node ? 12 : 0}
        />
        <text class:title={!small} x={x + (pitch - gap) / 2} y={y - 4} text-anchor="middle">{title}</text>
        <text class="accent-text" x={x + (pitch - gap) / 2} y={y + 16} text-anchor="middle">{note}</text>
        {#if i > 0}<Wire
                points={[
                    { x: x - gap, y },
                    { x: x - 2, y },
                ]}
            />{/if}
    {/each}
</Canvas>
