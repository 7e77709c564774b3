<!-- Draws a whole Kafka cluster as a grid, with a column for each broker and a row for each partition. Producers are on
     the left and consumers are on the right. -->
<script module lang="ts">
    import type { LiveView } from '../../../walk/picture';
    import { isNarrow } from '../../shared/geometry';
    import { describeRole } from '../roles';
    import type { Role, Topics } from '../topics';

    const nodesWithRole = (s: Topics, ...roles: Role[]): number[] =>
        Object.entries(s.members).flatMap(([node, member]) => (roles.includes(member.role) ? [Number(node)] : []));
    /** The space for clients on each side of the brokers. A phone has only a narrow margin. */
    const sideMargin = (width: number): number => (isNarrow(width) ? 28 : width * 0.2);

    export const parts = [];
    export const liveView: LiveView<Topics> = {
        parts: (s, width) =>
            s.partitions.length <= 6 && nodesWithRole(s, 'broker').length * 64 <= width - 2 * sideMargin(width)
                ? []
                : undefined,
        describe: describeRole,
        isReady: (s) => s.partitions.some(({ leader }) => leader > 0),
        minHeight: (s) => 69 + 44 * Math.max(3, s.partitions.length),
        labelsProcesses: true,
    };
</script>

<script lang="ts">
    import { isDead } from '../../../model/processes';
    import Disc from '../../../walk/Disc.svelte';
    import type { PictureProps } from '../../../walk/picture';
    import { linkState, processLabel } from '../../shared/cluster';
    import { lineBetweenDiscs } from '../../shared/geometry';
    import { fitText } from '../../shared/labels';
    import Message from '../../shared/Message.svelte';
    import Replica from './Replica.svelte';

    let { state: s, at, width, height, nameOf, cluster }: PictureProps<Topics> = $props();
    const header = 52;
    const radius = 31;
    const recentNs = 1e9; // How long a client's arrow stays visible.
    const margin = $derived(sideMargin(width));
    const narrow = $derived(isNarrow(width));
    const brokers = $derived(nodesWithRole(s, 'broker'));
    const column = $derived((width - margin - (narrow ? 0 : margin)) / Math.max(1, brokers.length));
    const gap = $derived(narrow ? 4 : 12);
    const pitch = $derived(Math.min(110, (height - header - 17) / Math.max(1, s.partitions.length)));
    const severalTopics = $derived(new Set(s.partitions.map(({ topic }) => topic)).size > 1);
    // The clients' arrows run along a channel above each row, so that they can pass the other brokers' replicas.
    const channel = $derived(narrow ? 2 : Math.min(22, pitch * 0.26));
    const rowTop = (row: number): number => header + row * pitch + channel;
    const rowY = (row: number): number => rowTop(row) + (pitch - channel) / 2;

    /** Describes what a client is doing. It reports the client's unacknowledged records if there are any, or else the
     * last record that the client sent or read. */
    function clientActivity(node: number): { text: string; partition?: number; broker?: number; ns: number } {
        const own = s.produced.filter((record) => record.node === node && record.ns >= (s.members[node]?.since ?? 0));
        const waiting = own.filter((record) => !record.ackedAt && !record.failedAt && record.acks !== 0);
        const sent = waiting[0] ?? own.at(-1);
        if (sent && waiting.length > 0) return { ...sent, ns: at, text: `${waiting.length} unacknowledged` };
        if (sent) return { ...sent, text: sent.failedAt ? 'gave up' : sent.acks === 0 ? 'sent' : 'acknowledged' };
        const read = s.consumed.findLast((reading) => reading.node === node);
        return read
            ? { partition: read.partition, ns: read.to, text: `read P${read.partition}, offset ${read.offset}` }
            : { ns: 0, text: '' };
    }
</script>

{#snippet clients(all: number[], producing: boolean)}
    {@const nodes = all.slice(0, Math.floor(height / 88))}
    {#each nodes as node, i (node)}
        {@const member = s.members[node]}
        {@const middle = ((i + 0.5) * height) / nodes.length}
        <!-- If there are two clients, put the upper client's label above it, out of the way of its arrow. -->
        {@const above = middle < height / 2 && nodes.length === 2}
        {@const center = { x: producing ? 76 : width - 76, y: middle + (above ? 10 : -10) }}
        {@const fault = processLabel(member)}
        {@const activity = clientActivity(node)}
        {@const row = s.partitions.findIndex((p) => p.topic === member?.topic && p.index === activity.partition)}
        {@const broker = (producing ? activity.broker : s.partitions[row]?.leader) ?? 0}
        {@const cut = cluster !== undefined && linkState(cluster, node, broker).cut}
        {@const lost = cut || isDead(s.members[broker]?.life)}
        {@const shown = !lost || (producing && activity.ns === at)}
        {#if row >= 0 && brokers.includes(broker) && shown && !fault && at - activity.ns < recentNs}
            {@const color = `var(--k-${producing ? 'request' : 'data'})`}
            {@const entry = { x: producing ? margin - 32 : width - margin, y: rowTop(row) - channel * 0.65 }}
            {@const client = lineBetweenDiscs(center, radius + 3, entry, 0).from}
            {@const x = margin + brokers.indexOf(broker) * column + (column - gap) * (producing ? 0.2 : 0.8)}
            {@const replica = { x, y: rowTop(row) }}
            {#if cut}
                <Message from={client} to={entry} progress={0.6} lost {color} />
            {:else}
                <path class="route" stroke={color} d="M{client.x} {client.y}L{entry.x} {entry.y}H{x}V{replica.y}" />
                <Message
                    from={producing ? { x, y: entry.y } : entry}
                    to={producing ? replica : client}
                    progress={1}
                    {lost}
                    {color}
                />
            {/if}
        {/if}
        <Disc {...center} r={radius} {node} name={nameOf(node)} life={member?.life} under={fault ? '' : member?.role} />
        <text class="halo" class:fault x={center.x} y={center.y + (above ? -radius - 16 : radius + 24)} font-size="13"
            >{fault || activity.text}</text
        >
    {/each}
{/snippet}

<svg class="picture" {width} {height} text-anchor="middle" aria-hidden="true">
    {#each brokers as node, i (node)}
        {@const fault = processLabel(s.members[node])}
        {@const [x, w] = [margin + i * column, column - gap]}
        <rect
            class="broker"
            class:down={isDead(s.members[node]?.life)}
            class:stopped={fault}
            data-anchor={node}
            {x}
            y="7"
            width={w}
            height={height - 18}
            rx="8"
        />
        <text class="name" x={x + w / 2} y="28">{nameOf(node)}</text>
        <text class:fault x={x + w / 2} y="44" font-size="13"
            >{fault ||
                (node === s.controller.node ? fitText(w, 13, 'broker, controller', 'controller') : 'broker')}</text
        >
        {#each s.partitions as partition, row (row)}
            {#if partition.replicas[node] ?? partition.assigned?.includes(node)}
                <Replica
                    {partition}
                    {node}
                    stopped={fault !== ''}
                    box={{ x: x + gap / 2, y: rowTop(row), w: w - gap, h: pitch - channel }}
                />
            {/if}
        {/each}
    {/each}
    {#each s.partitions as { topic, index, leader }, row (row)}
        <text class:fault={!leader} x={margin - 16} y={rowY(row) + 4}>P{index}</text>
        {#if !narrow && (severalTopics || !leader)}<text
                class="halo"
                class:fault={!leader}
                x={margin - 6}
                y={rowY(row) + 19}
                font-size="12"
                text-anchor="end">{leader ? fitText(70, 12, topic) : 'no leader'}</text
            >{/if}
    {/each}
    {#if !narrow}
        {#if !severalTopics}<text x={margin - 10} y="28" text-anchor="end"
                >{s.partitions[0] ? fitText(120, 14, `Topic: ${s.partitions[0].topic}`) : 'No topics yet'}</text
            >{/if}
        {@render clients(nodesWithRole(s, 'producer'), true)}
        {@render clients(nodesWithRole(s, 'consumer', 'worker'), false)}
    {/if}
</svg>

<style>
    .broker {
        fill: var(--bg-2);
        stroke: var(--edge);
        stroke-width: 1.5;
    }
    .route {
        fill: none;
        stroke-width: 2.2;
    }
    .stopped {
        stroke-dasharray: 4 3;
    }
    .down {
        fill: var(--fault-bg);
        stroke: var(--fault);
    }
    .picture .name {
        fill: var(--ink);
        font-size: 17px;
        font-weight: 500;
    }
    .picture .fault {
        fill: var(--fault);
        font-weight: 500;
    }
</style>
