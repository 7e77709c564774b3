// Extends the Kafka state with the owners of each partition and their progress. Times are in nanoseconds.
import type { Reducer } from '../../model/fold';
import type { Happening } from '../../model/happening';
import { isDead } from '../../model/processes';
import type { Began, GaveBack, Read } from '../../wire/gen/consumer_pb';
import {
    Group_State as State,
    Member_What as What,
    type Bookmark,
    type Group as Transition,
    type Member,
} from '../../wire/gen/kafka_pb';
import { isActiveMember, type Group } from '../kafka/groups';
import { connection } from '../kafka/sandbox';
import { topics, type Topics } from '../kafka/topics';
import { clusterReducer, linkFault, type ClusterState } from '../shared/cluster';

/** A period during which one consumer owned one partition. */
export interface Tenure {
    node: number; // The consumer's node ID, or 0 for an external Kafka client.
    client: string;
    group: string;
    partition: number;
    from: number;
    to: number; // When the consumer lost the partition, or 0 if it still owns the partition.
    start: number; // The offset at which the consumer started.
    position: number; // The next offset to process.
    committed?: number; // The latest offset that the coordinator stored during this period.
    crashed: boolean;
    stalled?: boolean; // A fault or a removal from the group ended the period, although the consumer had not crashed.
    released?: boolean; // The consumer has given up the partition.
}

export interface Ownership extends Topics {
    tenures: readonly Tenure[]; // Oldest first.
    rounds: readonly { group: string; ns: number }[]; // When each round of a rebalance began.
    network: ClusterState;
}

const HISTORY_LIMIT = 256;

function updateCurrentOwners(
    s: Ownership,
    node: number,
    partition: number | undefined,
    to: Partial<Tenure>,
): Ownership {
    const matches = (t: Tenure) => t.node === node && t.to === 0 && (partition ?? t.partition) === t.partition;
    return s.tenures.some(matches) ? { ...s, tenures: s.tenures.map((t) => (matches(t) ? { ...t, ...to } : t)) } : s;
}

function onPartitionAssigned(s: Ownership, h: Happening, { partition, offset }: Began): Ownership {
    const { name = '', group = '' } = s.members[h.node] ?? {};
    const [start, position] = [Number(offset), Number(offset)];
    const tenure = { node: h.node, client: name, group, partition, from: h.ns, to: 0, start, position, crashed: false };
    return {
        ...s,
        tenures: [...updateCurrentOwners(s, h.node, partition, { to: h.ns }).tenures, tenure].slice(-HISTORY_LIMIT),
    };
}

function onSettings(s: Ownership, { node, event: { body } }: Happening): Ownership {
    const timeout = body.case === 'setting' && body.value.settings.find(({ key }) => key === 'session_timeout_ms');
    const member = s.members[node];
    return timeout && member
        ? { ...s, members: { ...s.members, [node]: { ...member, sessionMs: Number(timeout.value) } } }
        : s;
}

const canFetch = (s: Ownership, { node, partition }: Tenure): boolean =>
    !connection(s.network, node, s.partitions.find((p) => p.index === partition)?.leader ?? 0).broken;

/** Ends the periods of the consumers that a fault or a removal has stopped. */
function stallOwners(s: Ownership, ns: number, stopped: (tenure: Tenure) => boolean): Ownership {
    return { ...s, tenures: s.tenures.map((t) => (t.to === 0 && stopped(t) ? { ...t, to: ns, stalled: true } : t)) };
}

/** A stalled consumer starts a new period when it reads again, even if the group has reassigned the partition. */
function onRead(s: Ownership, h: Happening, { partition, offset }: Read): Ownership {
    const position = Number(offset) + 1;
    const last = s.tenures.findLast((t) => t.node === h.node && t.partition === partition);
    if (!last?.stalled || last.released) return updateCurrentOwners(s, h.node, partition, { position });
    if (!canFetch(s, last)) return { ...s, tenures: s.tenures.map((t) => (t === last ? { ...t, position } : t)) };
    const resumed = { ...last, from: h.ns, to: 0, start: position - 1, position, stalled: false };
    return { ...s, tenures: [...s.tenures, resumed].slice(-HISTORY_LIMIT) };
}

function onPartitionRevoked(s: Ownership, h: Happening, { partition }: GaveBack): Ownership {
    const last = s.tenures.findLast((t) => t.node === h.node && t.partition === partition);
    if (!last || last.released || last.crashed) return s;
    const member = s.groups.all.find((g) => g.name === last.group)?.members.find((r) => r.client === last.client);
    const stalled = !!last.stalled || member?.leaveReason === What.EXPIRED;
    const ended = { ...last, to: last.to || h.ns, stalled, released: true };
    return { ...s, tenures: s.tenures.map((t) => (t === last ? ended : t)) };
}

function onOffsetCommitted(s: Ownership, { group, partition, offset }: Bookmark): Ownership {
    const owner = s.tenures.findLast((t) => t.group === group && t.partition === partition);
    return { ...s, tenures: s.tenures.map((t) => (t === owner ? { ...t, committed: Number(offset) } : t)) };
}

function onClusterChange(before: Ownership, h: Happening): Ownership {
    const { body } = h.event;
    let s = { ...before, network: clusterReducer.apply(before.network, h) };
    if (body.case === 'exit') s = updateCurrentOwners(s, body.value.node, undefined, { to: h.ns, crashed: true });
    return stallOwners(s, h.ns, (t) => !canFetch(s, t) && !isDead(s.members[t.node]?.life));
}

function apply(before: Ownership, h: Happening): Ownership {
    const after = topics.apply(before, h);
    const s = after === before ? before : { ...before, ...after };
    if (clusterReducer.kinds.includes(h.body)) return onClusterChange(s, h);
    if (h.type === 'kafka.Member') {
        const { client, what } = h.message as Member;
        return what === What.EXPIRED ? stallOwners(s, h.ns, (t) => t.client === client) : s;
    }
    if (h.body === 'setting') return onSettings(s, h);
    if (h.type === 'kafka.Group') {
        const { group, state } = h.message as Transition;
        return state === State.PREPARING
            ? { ...s, rounds: [...s.rounds, { group, ns: h.ns }].slice(-HISTORY_LIMIT) }
            : s;
    }
    if (h.type === 'kafka.Bookmark') return onOffsetCommitted(s, h.message as Bookmark);
    if (h.type === 'consumer.Began') return onPartitionAssigned(s, h, h.message as Began);
    if (h.type === 'consumer.GaveBack') return onPartitionRevoked(s, h, h.message as GaveBack);
    return h.type === 'consumer.Read' ? onRead(s, h, h.message as Read) : s;
}

const unused = /^producer\.|\.(Watermark|Confirmed|InSync|Refused)$/;

export const ownership: Reducer<Ownership> = {
    kinds: [...topics.kinds.filter((kind) => !unused.test(kind)), 'consumer.Began', 'consumer.GaveBack', 'setting'],
    initial: { ...topics.initial, tenures: [], rounds: [], network: clusterReducer.initial },
    apply,
};

export const findConsumerNode = (s: Topics, client: string): number =>
    Number(Object.entries(s.members).find(([, m]) => m.role === 'consumer' && m.name === client)?.[0] ?? 0);

/** Returns the names of all consumer groups, including those that a node is configured for but has not joined yet. */
export const groupNames = (s: Topics): string[] => [
    ...new Set([...Object.values(s.members).map((m) => m.group), ...s.groups.all.map((g) => g.name)].filter(Boolean)),
];

/** Returns the delay that was injected between the broker and the groups' consumers, or 0 if their links differ. */
export function consumerDelay(s: Ownership, names: readonly string[]): number {
    const delays = Object.entries(s.members)
        .filter(([, member]) => names.includes(member.group))
        .map(([node]) => linkFault(s.network, 'delayNs', Number(node), s.partitions[0]?.leader ?? 0));
    return new Set(delays).size === 1 ? (delays[0] ?? 0) : 0;
}

/** Returns the latest ownership period if it belongs to an external Kafka client. External clients emit no
 * events, so this uses the assignment and fetch offset that the broker reports. */
function inferExternalOwnership(s: Ownership, group: Group, partition: number): Tenure | undefined {
    const owner = group.members.find(
        (r) => isActiveMember(r) && r.assignment.some((one) => one.partition === partition),
    );
    const progress = group.partitions.find((one) => one.partition === partition);
    // An external client can share its ID with an idle node. A node would have reported the partition before fetching.
    const silentReader = group.members.find(
        ({ client }) => client === progress?.periods.at(-1)?.client && !s.tenures.some((t) => t.client === client),
    );
    const member = owner && findConsumerNode(s, owner.client) === 0 ? owner : silentReader;
    if (!member) return undefined;
    const position = Math.max(0, progress?.fetchOffset ?? 0);
    const times = { from: member.joinedAt, to: member === owner ? 0 : (progress?.fetchedAt ?? 0), crashed: false };
    return { node: 0, client: member.client, group: group.name, partition, start: position, position, ...times };
}

export function ownershipHistory(s: Ownership, name: string, partition: number): Tenure[] {
    const own = s.tenures.filter((t) => t.group === name && t.partition === partition);
    const group = s.groups.all.find((g) => g.name === name);
    const outsider = group && inferExternalOwnership(s, group, partition);
    return outsider ? [...own, outsider] : own;
}

/**
 * Returns the offsets that were processed twice: by a consumer that crashed, and again by the partition's new owner.
 */
export function reprocessedRange(tenures: readonly Tenure[]): { from: number; to: number } | undefined {
    const [previous, current] = [tenures.at(-2), tenures.at(-1)];
    if (!previous?.crashed || !current) return undefined;
    const to = Math.min(previous.position, current.position);
    return to > current.start ? { from: current.start, to } : undefined;
}

/** Returns the offsets that a crashed consumer had committed but not processed, which the new owner skipped. */
export function skippedRange(tenures: readonly Tenure[]): { from: number; to: number } | undefined {
    const [previous, current] = [tenures.at(-2), tenures.at(-1)];
    if (!previous?.crashed || !current?.node || current.start <= previous.position) return undefined;
    return { from: previous.position, to: current.start };
}
