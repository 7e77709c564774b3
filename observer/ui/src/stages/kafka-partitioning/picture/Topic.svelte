<!-- Draws a topic's partitions, with a line from each consumer to its position in the partition that it reads. -->
<script lang="ts">
    import { offsetX } from '../../kafka/partition/layout';
    import PartitionRow from '../../kafka/partition/PartitionRow.svelte';
    import type { Connection } from '../../kafka/sandbox';
    import type { TopicLayout } from '../layout';

    interface Props {
        layout: TopicLayout;
        title: string;
        small: boolean;
        showLag: boolean;
        showPace: boolean; // Labels the consumers that are slow or paused.
        showFast: boolean; // Adds the label "fast" to consumers that are neither slow nor paused.
        showGroup: boolean;
        consumers: readonly number[]; // The node that reads each partition.
        links: readonly Connection[]; // Each consumer's connection to the broker.
        broker: number; // The broker's node in a sandbox, or 0.
        brokerFault: string;
        subjectPartition: number | undefined; // The partition that the current caption is about.
    }

    let {
        layout,
        title,
        small,
        showLag,
        showPace,
        showFast,
        showGroup,
        consumers,
        links,
        broker,
        brokerFault,
        subjectPartition,
    }: Props = $props();
    const OVERLOADED = 4; // A consumer with this much lag is highlighted.
    const box = $derived(layout.box);
</script>

{#if showGroup && layout.rows[0]}
    {@const { x, width } = layout.rows[0].consumer}
    <rect class="group" data-subject="group" x={x - 3} y={box.y} width={width + 7} height={box.height} rx="6" />
    <text class="title" x={x + width / 2} y={box.y + 17} font-size={small ? 12 : 13} text-anchor="middle"
        >consumers</text
    >
{/if}
{#if title}
    <rect class="topic" data-subject="topic broker" class:down={brokerFault} data-anchor={broker} {...box} rx="6" />
    <!-- An incident's marker stands on the broker's corner. -->
    <text class="title" x={box.x + (broker ? 22 : 6)} y={box.y + 17} font-size={small ? 13 : 15}>{title}</text>
{/if}
{#each layout.rows as { lane, row, consumer, wire } (lane.partition)}
    {@const isSubject = lane.partition === subjectPartition}
    <PartitionRow {row} subject={isSubject ? 'unread' : undefined} />
    {#if layout.alone}
        <text x={row.left} y={row.y - 14} font-size={small ? 13 : 16}>partition {lane.partition}</text>
        {#if offsetX(row, lane.position + lane.lag) + 70 < row.right && lane.entries.length > 0}
            <text x={offsetX(row, lane.position + lane.lag) + 4} y={row.y + row.height + 17} font-size={row.fontSize}
                >← offset</text
            >
        {/if}
    {/if}
    {#if lane.consumer !== 'none'}
        {@const x = offsetX(row, lane.position - (lane.earlierLag ?? 0))}
        {@const lag = lane.lag + (lane.earlierLag ?? 0)}
        {@const middle = consumer.x + consumer.width / 2}
        {@const hindered = showPace && lane.consumer !== 'ready'}
        {@const crowded = consumer.height < 32 && small}
        {@const pace = hindered ? lane.consumer : showFast ? 'fast' : ''}
        {@const notes = [pace, showLag ? `lag ${lag}` : ''].filter(Boolean)}
        {@const name = layout.alone ? 'consumer' : `consumer ${lane.partition + 1}`}
        {@const lines =
            notes.length === 0
                ? [name]
                : crowded || consumer.height < 27
                  ? [notes.join(', ')]
                  : [name, notes.join(', ')]}
        {@const size = layout.alone ? (small ? 15 : 20) : small || consumer.height < 38 ? 12 : 16}
        {@const link = links[lane.partition]}
        <g class="consumer" class:hindered class:trouble={showLag && lag >= OVERLOADED} data-lag={lane.lag}>
            <!-- A phone has no room between the rows, so only the line's color shows the link's faults. -->
            {#if link?.label && !small}<text
                    class="halo"
                    x={consumer.x - 24}
                    y={row.y - 5}
                    font-size="13"
                    style:fill={link.color}
                    style:text-anchor="end">{link.label}</text
                >{/if}
            {#if !crowded}<path
                    style:color={link?.color}
                    stroke-dasharray={link?.broken ? '3 5' : undefined}
                    d="M{x} {row.y + row.height}V{wire}H{layout.alone ? middle : consumer.x + 12}V{consumer.y +
                        consumer.height}"
                />{/if}
            <path class="head" d="M{x} {row.y + row.height - 2}l-5 8h10z" />
            <rect
                {...consumer}
                data-subject={isSubject ? 'consumer lag' : undefined}
                data-anchor={consumers[lane.partition]}
                rx="8"
            />
            {#each lines as line, i (i)}
                <text
                    class:note={line !== name}
                    x={middle}
                    y={consumer.y + consumer.height / 2 + (i - (lines.length - 1) / 2) * (size + 1.5) + size * 0.35}
                    font-size={size}>{line}</text
                >
            {/each}
        </g>
    {/if}
{/each}

<style>
    .topic {
        fill: var(--bg-2);
        stroke: var(--line-2);
    }
    .topic.down {
        fill: var(--fault-bg);
        stroke: var(--fault);
    }
    .group {
        fill: none;
        stroke: var(--edge);
        stroke-dasharray: 4 3;
    }
    text.title {
        fill: var(--ink);
        font-weight: 500;
    }
    .consumer {
        color: var(--ink-2);
    }
    .hindered {
        color: var(--brass);
    }
    .trouble {
        color: var(--fault);
    }
    .consumer path {
        fill: none;
        stroke: currentColor;
        stroke-width: 1.4;
    }
    .consumer .head {
        fill: currentColor;
        stroke: none;
    }
    .consumer rect {
        fill: var(--bg-2);
        stroke: currentColor;
        stroke-width: 1.6;
    }
    .trouble rect {
        fill: var(--fault-bg);
    }
    .consumer text {
        fill: var(--ink);
        font-family: var(--cond);
        font-weight: 500;
        text-anchor: middle;
    }
    .consumer .note {
        fill: currentColor;
    }
</style>
