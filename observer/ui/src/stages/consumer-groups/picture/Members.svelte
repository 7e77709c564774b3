<!-- Draws the partitions on the left, the consumers that own them on the right, and the group coordinator at the
     top. -->
<script lang="ts">
    import { isDead } from '../../../model/processes';
    import Disc from '../../../walk/Disc.svelte';
    import type { Bead } from '../../../walk/picture';
    import { Group_State as State, Member_What as What } from '../../../wire/gen/kafka_pb';
    import Canvas from '../../kafka/diagram/Canvas.svelte';
    import { polylinePath, type MarkerPositions } from '../../kafka/diagram/shapes';
    import Wire from '../../kafka/diagram/Wire.svelte';
    import { isActiveMember, type GroupMember } from '../../kafka/groups';
    import type { Frame } from '../../kafka/partition/frame';
    import { offsetX, layoutRow } from '../../kafka/partition/layout';
    import PartitionRow from '../../kafka/partition/PartitionRow.svelte';
    import RecordBox from '../../kafka/partition/RecordBox.svelte';
    import { connection } from '../../kafka/sandbox';
    import { isIsolated, processLabel, type ClusterState } from '../../shared/cluster';
    import { clamp } from '../../shared/geometry';
    import { findConsumerNode, type Ownership, ownershipHistory } from '../ownership';
    import { buildProgressRow } from './rows';

    interface Props {
        state: Ownership;
        last: Ownership;
        at: number;
        names: readonly string[]; // The consumer groups to draw. For a second group, only its offsets are drawn.
        cluster?: ClusterState | undefined; // If given, the faults of the broker and the links are drawn.
        frame: Frame;
        show: ReadonlySet<string>;
        rewound?: boolean; // Shows the state before the rebalance that followed a crash.
        plannedSize?: number; // A group size that the reader has chosen but not applied.
        nameOf: (node: number) => string;
        beads: readonly Bead[];
        onbead: (n: number) => void;
    }

    let {
        state: s,
        last,
        at,
        names,
        cluster,
        frame,
        show,
        rewound = false,
        plannedSize = 0,
        nameOf,
        beads,
        onbead,
    }: Props = $props();
    const PULSE_NS = 110e6;
    // A consumer is shown as silent after this fraction of the session timeout without a heartbeat.
    const LONG_SILENCE = 0.3;
    const LEGEND = [
        { text: 'processed record', record: { state: 'faded' } },
        { text: 'unread record', record: { color: 'var(--k-request)' } },
    ] as const;
    const { small, width, height } = $derived(frame);
    const findGroup = (state: Ownership, name: string | undefined) => state.groups.all.find((g) => g.name === name);
    const group = $derived(findGroup(s, names[0]));
    const broker = $derived(group?.coordinator ?? 0);
    const brokerFault = $derived(processLabel(cluster?.processes[broker]));
    const consumerLabel = (one: { client: string }): string =>
        findConsumerNode(s, one.client) ? nameOf(findConsumerNode(s, one.client)) : one.client.slice(0, 4);

    const coordinator = $derived({ x: 4, y: 4, width: width - 8, height: small ? 62 : 80 });
    const top = $derived(coordinator.height + (small ? 14 : 22));
    const pitch = $derived((height - top) / Math.max(1, s.partitions.length));
    const column = $derived(width - (small ? 60 : 120));
    const rowEnd = $derived(column - (small ? 50 : 116));
    const labelWidth = $derived(small ? 22 : 82);
    // A running cluster soon has two-digit offsets, and a flag's pole must fit between them.
    const slots = $derived(clamp(4, Math.floor((rowEnd - labelWidth - 4) / (cluster ? 23 : 19)), 16));
    const view = $derived({ group: names[0] ?? '', other: names[1], slots, show, rewound, consumerLabel });
    const alignedStart = $derived(Math.min(...s.partitions.map((p) => buildProgressRow(s, p, view).start)));
    const rows = $derived(
        s.partitions.map((p, i) => {
            const { records, ...marks } = buildProgressRow(s, p, { ...view, alignedStart });
            const cell = clamp(12, pitch - 74, 56);
            return layoutRow(records, {
                ...marks,
                x: 4,
                y: top + i * pitch + (pitch - cell - 68) / 2 + 25,
                width: rowEnd - 4,
                height: cell,
                label: `${small ? 'P' : 'Partition '}${p.index}`,
                labelWidth,
                end: marks.start + slots,
                minPitch: 10,
            });
        }),
    );

    const isDrawn = (member: GroupMember): boolean => !show.has('hide-left') || member.leaveReason !== What.LEFT;
    // Reserve a position for every consumer that will join during the replay, so that the layout does not shift.
    const memberSlots = $derived(
        (findGroup(last, names[0])?.members ?? [])
            .filter(isDrawn)
            .map(({ client }) => ({ client, node: findConsumerNode(s, client) }))
            .sort((a, b) => (a.node || 1e6) - (b.node || 1e6)),
    );
    const memberPitch = $derived((height - top - 22) / Math.max(3, memberSlots.length, plannedSize));
    const radius = $derived(clamp(13, memberPitch * 0.25, small ? 20 : 32));
    function slotY(i: number): number {
        const row = Math.max(memberSlots.length, plannedSize) <= rows.length ? rows[i] : undefined;
        return row ? row.y + row.height / 2 : top + 14 + (i + 0.45) * memberPitch;
    }
    const consumers = $derived(
        memberSlots.flatMap((slot, i) => {
            const reader = group?.members.find((r) => r.client === slot.client);
            if (!reader || !isDrawn(reader)) return [];
            const y = slotY(i);
            const owns = s.partitions.flatMap((p, k) =>
                ownershipHistory(s, names[0] ?? '', p.index).some(
                    (t, n, all) =>
                        t.client === slot.client &&
                        (t.to === 0 ||
                            (t.stalled &&
                                !t.released &&
                                n === all.length - 1 &&
                                reader.assignment.some((one) => one.partition === p.index))),
                )
                    ? [k]
                    : [],
            );
            return [
                {
                    ...slot,
                    reader,
                    y,
                    owns: (isActiveMember(reader) || cluster) && !rewound ? owns : [],
                    life: s.members[slot.node]?.life ?? 'running',
                },
            ];
        }),
    );
    type Consumer = (typeof consumers)[number];
    const outline = $derived.by(() => {
        const ys = consumers.filter((c) => isActiveMember(c.reader)).map((c) => c.y);
        if (ys.length === 0) return undefined;
        const labeled = !small && consumers.some((c) => connection(cluster, c.node, broker).label);
        const half = labeled ? 48 : radius + 9;
        const [x, y] = [column - half, Math.min(...ys) - radius - (small ? 5 : 8)];
        return { x, y, width: 2 * half, height: Math.max(...ys) + radius + (small ? 20 : 25) - y };
    });

    function consumerStatus({ reader, life, owns }: Consumer): string {
        if (isDead(life)) return 'crashed';
        if (life === 'paused') return 'paused';
        if (!isActiveMember(reader)) return reader.leaveReason === What.LEFT ? 'left' : 'removed';
        if (owns.length > 0) return '';
        return reader.generation >= 0 && reader.assignment.length === 0 && group?.state === State.STABLE
            ? 'idle'
            : 'waiting';
    }

    const rebalancing = $derived(rewound || group?.state === State.PREPARING || group?.state === State.COMPLETING);
    function memberStatusAtCoordinator(reader: GroupMember, silence: number): string {
        if (!isActiveMember(reader)) return reader.leaveReason === What.LEFT ? 'left' : 'removed';
        if (show.has('heartbeats') && silence > LONG_SILENCE)
            return `silent for ${((silence * timeoutMs) / 1000).toFixed(1)} s`;
        if (rewound) return 'joining';
        if (rebalancing && (reader.joinedAt >= (group?.since ?? 0) || group?.state === State.COMPLETING))
            return 'joining';
        return reader.assignment.map((one) => `P${one.partition}`).join(', ') || 'none';
    }
    const entryWidth = $derived((coordinator.width - 16) / Math.max(3, consumers.length));
    const timeoutMs = $derived(s.members[consumers[0]?.node ?? 0]?.sessionMs || 1);
    const sessionTimeoutFraction = ({ reader }: Consumer): number =>
        isActiveMember(reader)
            ? (at - Math.max(reader.heartbeatAt, reader.joinedAt)) / (timeoutMs * 1e6)
            : reader.leaveReason === What.EXPIRED
              ? 1
              : 0;
    const heading = $derived.by(() => {
        if (brokerFault) return `broker ${brokerFault}`;
        if (show.has('heartbeats'))
            return `session timeout: ${timeoutMs / 1000} s (${width < 860 ? 'Kafka' : 'Kafka’s default'}: 45 s)`;
        return rebalancing ? 'rebalancing' : 'partition assignment';
    });

    const spots = $derived.by((): MarkerPositions => {
        const [first, final] = [rows[0], rows.at(-1)];
        const flag = final?.pointers.find((pointer) => pointer.shape === 'flag')?.caption;
        const failed = consumers.find((c) => isDead(c.life) || !isActiveMember(c.reader)) ?? consumers.at(-1);
        const idle = consumers.find((c) => c.owns.length === 0);
        return {
            ...Object.fromEntries(consumers.map((c) => [c.node, { x: column - radius, y: c.y - radius }])),
            coordinator: { x: (small ? 144 : 180) + (cluster ? 11 : 0), y: small ? 18 : 23 },
            removal: { x: width - 26, y: small ? 39 : 52 },
            lag: first && { x: 12, y: first.y + first.height + 14 },
            group: outline && { x: outline.x + outline.width, y: (consumers[0]?.y ?? 0) + memberPitch / 2 },
            idle: idle && { x: column + radius + 22, y: idle.y },
            second: final && { x: 14, y: final.y + final.height + 32 },
            assignment: rows[1] && { x: (rowEnd + column - radius) / 2 - 4, y: rows[1].y + rows[1].height + 8 },
            commit: flag && { x: flag.x + (flag.x < rowEnd - 70 ? 1 : -1) * (small ? 68 : 82), y: flag.y - 4 },
            repeats: final && { x: offsetX(final, final.spans[0]?.to ?? 0) + 40, y: final.y - 18 },
            crashed: failed && { x: column - radius - 14, y: failed.y + radius },
        };
    });
</script>

<Canvas {frame} {spots} {beads} {onbead}>
    {#if show.has('coordinator')}
        <rect
            class="box"
            class:rebalancing={rebalancing && !brokerFault}
            class:down={brokerFault}
            data-anchor={cluster && broker}
            data-subject="coordinator"
            {...coordinator}
            rx="6"
        />
        <text class="title" x={cluster ? 24 : 13} y={small ? 22 : 29}>Group coordinator</text>
        <text class:accent-text={rebalancing} x={width - 14} y={small ? 22 : 28} text-anchor="end">{heading}</text>
        {#if show.has('heartbeats') && width >= 780}
            <text class="beat" x="210" y="28"
                >{cluster && width >= 920 ? 'This is the broker. ' : ''}Bars show the time since the last heartbeat.</text
            >
        {/if}
        {#each consumers as consumer, i (consumer.client)}
            {@const [x, y] = [13 + i * entryWidth, small ? 44 : 57]}
            {@const silence = Math.max(0, sessionTimeoutFraction(consumer))}
            <text
                data-subject={isActiveMember(consumer.reader) ? undefined : 'removal'}
                class:fault-text={!isActiveMember(consumer.reader)}
                {x}
                {y}
                font-size={small ? 13 : 16}
                >{consumerLabel(consumer)}: {memberStatusAtCoordinator(consumer.reader, silence)}</text
            >
            {#if show.has('heartbeats')}
                <rect class="timer" {x} y={y + 8} width={entryWidth - 16} height="7" />
                <rect
                    class="silence"
                    class:long={silence > LONG_SILENCE}
                    {x}
                    y={y + 8}
                    width={Math.min(1, silence) * (entryWidth - 16)}
                    height="7"
                />
            {/if}
        {/each}
    {:else}
        {#each LEGEND as { text, record }, i (text)}
            {@const x = 12 + i * (small ? 130 : 170)}
            <RecordBox {record} {x} y={20} width={14} height={22} />
            <text x={x + 14} y="25">{text}</text>
        {/each}
        <text x="5" y={small ? 51 : 56}
            >{small ? 'P = partition, ' : ''}C = consumer. A record's number is its offset.</text
        >
    {/if}

    <g data-subject="lag"
        >{#each rows as row, i (i)}<PartitionRow {row} />{/each}</g
    >
    {#if outline && (show.has('group') || show.has('coordinator'))}
        <rect class="outline" data-subject="group assignment" {...outline} rx="10" />
        <!-- The status of a former member above the outline takes the place of the label. -->
        {#if !cluster || !consumers.some((c) => c.y < outline.y)}
            <text
                class="accent-text halo"
                data-subject="group assignment"
                x={column}
                y={outline.y - (small ? 5 : 7)}
                text-anchor="middle">{names.length > 1 ? names[0] : small ? 'group' : 'consumer group'}</text
            >
        {/if}
    {/if}
    {#each { length: plannedSize }, i (i)}
        {#if i >= memberSlots.length}<Disc
                x={column}
                y={slotY(i)}
                r={radius}
                name={nameOf(i + 1)}
                life="starting"
            />{/if}
    {/each}
    {#each consumers as consumer (consumer.client)}
        {@const { y, life, reader } = consumer}
        {@const note = consumerStatus(consumer)}
        {@const link = connection(cluster, consumer.node, broker)}
        {@const isolated = cluster && isIsolated(cluster, consumer.node)}
        {@const notes = [note, ...(isolated ? [] : link.label.split(', '))].filter(Boolean).slice(0, small ? 1 : 2)}
        {#each consumer.owns.flatMap((i) => rows[i] ?? []) as row, i (i)}
            <Wire
                color={link.color}
                lost={link.broken}
                progress={link.broken ? 0.3 : 1}
                points={[
                    { x: row.right + 2, y: row.y + row.height / 2 },
                    { x: column - radius - 2, y: y + clamp(-9, (row.y + row.height / 2 - y) / 10, 9) },
                ]}
            />
        {/each}
        {#if show.has('heartbeats') && isActiveMember(reader) && !isDead(life) && !link.broken}
            {@const x = column + radius + (small ? 18 : 62)}
            {@const points = [
                { x: column + radius, y },
                { x, y },
                { x, y: coordinator.height + 5 },
            ]}
            <path class="heartbeat" d={polylinePath(points)} />
            <g opacity={at - reader.heartbeatAt < PULSE_NS ? 1 : 0.25}><Wire {points} color="var(--k-control)" /></g>
        {/if}
        <Disc node={consumer.node} x={column} {y} r={radius} name={consumerLabel(consumer)} {life} subject={note} />
        <text
            class="halo"
            data-subject={note}
            class:fault-text={isDead(life) || !isActiveMember(reader)}
            style:fill={note ? undefined : link.color}
            x={column}
            y={y + radius + (small ? 14 : 17) + (isolated ? 12 : 0)}
            text-anchor="middle"
            >{#each notes as line, i (i)}<tspan x={column} dy={i * 15}>{line}</tspan>{/each}</text
        >
    {/each}
    {#if show.has('heartbeats') && consumers[0] && consumers.some((c) => isActiveMember(c.reader) && !connection(cluster, c.node, broker).broken)}
        {@const [x, y] = [column + radius + (small ? 33 : 50), consumers[0].y + pitch / 2]}
        <text class="beat halo" {x} {y} text-anchor="middle" transform="rotate(-90 {x} {y})">heartbeats</text>
    {/if}
</Canvas>

<style>
    rect.box.rebalancing {
        fill: var(--brass-bg);
        stroke: var(--brass-g);
    }
    .timer {
        fill: var(--bg-0);
        stroke: var(--line-2);
    }
    .silence,
    text.beat {
        fill: var(--k-control);
    }
    .long {
        fill: var(--fault);
    }
    .heartbeat {
        fill: none;
        stroke: var(--k-control);
        stroke-dasharray: 2 4;
    }
</style>
