<!-- Draws a producer, its partitioner's latest calculation, and its routes to the partitions. -->
<script lang="ts">
    import { Chose_How as How } from '../../../wire/gen/producer_pb';
    import { offsetX } from '../../kafka/partition/layout';
    import type { ProducedRecord } from '../../kafka/topics';
    import type { Connection } from '../../kafka/sandbox';
    import type { Box, TopicLayout } from '../layout';

    interface Props {
        node: number;
        box: Box;
        topic: TopicLayout;
        link: Connection;
        name: string;
        partitioner: string; // The partitioner is hidden if this is empty.
        choice: ProducedRecord | undefined;
        namesHash: boolean; // Shows the function's name, such as "murmur2", instead of "hash".
        small: boolean;
        isSubject: boolean; // Whether a caption about the producer means this one.
        shared: boolean; // True if there are other producers. Only the chosen route is then drawn, to avoid clutter.
    }

    let { node, box, topic, link, name, partitioner, choice, namesHash, small, shared, isSubject }: Props = $props();
    const hashes = $derived(partitioner === 'murmur2' || partitioner === 'crc32');
    const hash = $derived(
        !namesHash
            ? 'hash'
            : choice?.how === How.BY_CRC32 || (!choice && partitioner === 'crc32')
              ? 'CRC32'
              : 'murmur2',
    );
    const rule = $derived.by(() => {
        if (!hashes) return partitioner;
        if (!choice?.hash) return `${hash}(key) mod ${topic.rows.length}`;
        return `${hash}("${choice.key.slice(0, 8)}") mod ${choice.partitions} = ${choice.partition}`;
    });
    const size = $derived(Math.max(12, Math.min(16, (box.width - 8) / (rule.length * 0.44))));
    const middle = $derived({ x: box.x + box.width / 2, y: box.y + box.height / 2 });

    function routePath(y: number): string {
        const to = topic.box.x + 2;
        if (small) return `M${box.x + 3} ${box.y + box.height}v4H7V${y}H${to}`;
        const from = box.x + box.width;
        return `M${from} ${middle.y}C${from + 26} ${middle.y} ${to - 32} ${y} ${to - 6} ${y}`;
    }
    // The routes from the producer to the partitions. The chosen route is sorted last so that it is drawn on top.
    const routes = $derived(
        topic.rows
            .map(({ lane, row }) => ({
                partition: lane.partition,
                y: row.y + row.height / 2,
                chosen: !link.broken && lane.partition === choice?.partition,
            }))
            .filter((one) => one.chosen || !shared)
            .sort((a, b) => Number(a.chosen) - Number(b.chosen)),
    );
</script>

<g class="producer" data-rule={rule}>
    {#if topic.alone}
        {#each topic.rows as { lane, row } (lane.partition)}
            {@const [x, y] = [offsetX(row, lane.position + lane.lag) + 2, row.y + row.height / 2]}
            <g class="route chosen">
                <path d="M{middle.x} {box.y + box.height}v12H{row.right - 6}V{y}H{x + 8}" />
                <path class="head" d="M{x} {y}l11 -6v12z" />
            </g>
        {/each}
    {/if}
    {#each topic.alone ? [] : routes as { partition, y, chosen } (partition)}
        <g class="route" class:chosen>
            <path d={routePath(y)} style:stroke={link.color} stroke-dasharray={link.broken ? '3 5' : undefined} />
            {#if chosen}<path class="head" d="M{topic.box.x + 4} {y}l-9 -5v10z" />{/if}
        </g>
    {/each}
    <rect {...box} data-subject={isSubject ? 'producer' : undefined} data-anchor={node} rx="8" />
    <text x={middle.x} y={middle.y + (!rule ? 5 : small ? -4 : -8)} font-size={!small ? 18 : rule ? 13 : 15}
        >{name}</text
    >
    {#if link.label}<text
            x={small ? box.x + 8 : middle.x}
            style:text-anchor={small ? 'start' : undefined}
            y={box.y + (small ? 14 : -15)}
            font-size="13"
            style:fill={link.color}>{link.label}</text
        >{/if}
    {#if rule}<text
            class="rule"
            x={middle.x}
            y={middle.y + (small ? 13 : 20)}
            font-size={small ? Math.min(14, size) : size}>{rule}</text
        >{/if}
</g>

<style>
    rect {
        fill: var(--bg-2);
        stroke: var(--ink-2);
        stroke-width: 1.6;
    }
    .producer text {
        fill: var(--ink);
        font-weight: 500;
        text-anchor: middle;
    }
    .producer .rule {
        fill: var(--brass);
        font-family: var(--cond);
    }
    .route path {
        fill: none;
        stroke: var(--line-2);
        stroke-width: 1.5;
    }
    .chosen path {
        stroke: var(--brass-g);
        stroke-width: 2.2;
    }
    .chosen .head {
        fill: var(--brass-g);
        stroke: none;
    }
</style>
