// The reducer that all Kafka stages build on. It reconstructs every replica's log, and the records that clients have
// produced and consumed, from the cluster's events. Times are nanoseconds of cluster time.
import type {
    Appended,
    Cleaned,
    Confirmed,
    Cut,
    Fetched,
    InSync,
    Kept,
    Led,
    NodeView,
    Noted,
    Record as RecordEvent,
    Refused,
    Replaced,
    Rolled,
    Topic,
    Watermark,
} from '../../wire/gen/kafka_pb';
import {
    noGroups,
    onCoordinatorStart,
    onOffsetCommit,
    onDelivery,
    onGroupState,
    onHeartbeat,
    onMembershipChange,
    onAssignment,
    type Groups,
} from './groups';
import { trafficKinds, noTraffic, updateTraffic, type ClientTraffic } from './client-traffic';
import {
    recordVisit,
    afterCrash,
    removeRecords,
    onRecordCopied,
    onKeyScanned,
    onSegmentsReplaced,
    onSegmentRolled,
    initialCleanerState,
    type CleanerState,
} from './log-cleaner';
import {
    Chose_How as How,
    type Chose,
    type Confirmed as Acknowledged,
    type GaveUp,
    type Sent,
} from '../../wire/gen/producer_pb';
import type { Read } from '../../wire/gen/consumer_pb';
import type { Elected, NodeView as RaftView } from '../../wire/gen/raft_pb';
import type { BodyOf } from '../shared/events';
import { doneBy } from '../../model/commands';
import type { Reducer } from '../../model/fold';
import type { Happening } from '../../model/happening';
import { updateProcesses, processKinds, newProcess, type Process } from '../../model/processes';

/** A record in a partition's log. */
export interface LogRecord {
    offset: number;
    key: string; // Empty if the record has no key.
    value: string;
    tombstone: boolean;
    murmur2: number; // The key's hash in Java clients. Clients based on librdkafka use `crc32` instead.
    crc32: number;
    client: string; // The producer's client ID.
    at: number; // When this replica appended the record.
    event: number; // The event that reported the append.
}

/** One broker's replica of a partition. */
export interface Replica {
    end: number; // The log end offset, which is one past the last record.
    entries: readonly LogRecord[]; // Only the newest records are kept.
    event: number; // The event that last changed `end`.
}

/** A Fetch response to a follower, or an acknowledgment to a producer. */
export interface LeaderResponse {
    to: number; // The follower's node number, or 0 for a producer.
    offset: number; // The offset of the first record.
    end: number;
    ns: number;
}

export interface Partition {
    topic: string;
    index: number;
    leader: number; // The broker that leads the partition, or 0 if there is no leader.
    elected: number; // The event that reported the current leader.
    epoch: number;
    assigned?: readonly number[]; // The brokers that are known to have a replica, even an empty one.
    inSync: readonly number[];
    watermark: number; // The high watermark. Consumers can read only the offsets below it.
    replicas: Readonly<Record<number, Replica>>; // Keyed by broker.
    responses: readonly LeaderResponse[]; // Oldest first.
    truncated: readonly (LogRecord & { node: number })[]; // The records that followers have truncated from their logs.
    cleaner: CleanerState;
    nextUnread: number; // The first offset that no consumer has read.
    event: number; // The first event that mentioned the partition.
}

export type Role = 'broker' | 'producer' | 'consumer' | 'worker';

export interface KafkaNode extends Process {
    role: Role;
    name: string; // The client ID.
    topic: string; // The topic that a client reads or writes.
    results: string; // The topic to which a stream processor writes its results.
    group: string; // Empty if the node is not in a consumer group.
    sessionMs: number; // The consumer's session timeout.
    maxPollMs?: number; // The consumer's max.poll.interval.ms.
}

/** A record as its producer sees it, from the choice of a partition to the acknowledgment. */
export interface ProducedRecord {
    node: number; // The producer's node number, or 0 for an external client.
    client: string;
    key: string;
    value: string;
    how: How;
    hash: number;
    partitions: number; // The number of partitions when the record was produced.
    partition: number;
    ns: number;
    event: number;
    number: number; // The record's serial number at its producer, or 0 for an external client.
    acks: number; // The acks setting: 0, 1, or -1 for acks=all.
    attempts: number;
    earlierSends?: readonly number[]; // The times of the attempts before `sentAt`.
    sentAt: number;
    broker?: number; // The recipient of the latest attempt.
    ackedAt: number; // When the record was acknowledged, or 0 if it has not been.
    failedAt: number;
    offset: number; // The offset in the acknowledgment, or -1.
}

/** A record that a consumer has processed. `from` and `to` are the times at which processing started and ended. */
export interface ConsumedRecord {
    node: number;
    topic: string;
    partition: number;
    offset: number;
    key: string;
    value: string;
    from: number;
    to: number;
    event: number;
}

/** The latest value that a consumer has read for a key. */
export interface TableEntry {
    key: string;
    value: string; // Empty if the latest record was a tombstone.
    offset: number;
    event: number;
}

export interface RejectedRequest {
    node: number;
    name: string; // The name of the Kafka error code.
    topic: string;
    partition: number;
    ns: number;
    event: number;
}

export interface Topics {
    members: Readonly<Record<number, KafkaNode>>;
    partitions: readonly Partition[]; // Sorted by topic and index.
    produced: readonly ProducedRecord[]; // Oldest first.
    consumed: readonly ConsumedRecord[];
    rejections: readonly RejectedRequest[];
    latestByKey: Readonly<Record<string, ProducedRecord>>;
    // The latest value of each key, indexed by consumer node. Consumers outside the cluster share index 0.
    tables: Readonly<Record<number, readonly TableEntry[]>>;
    paused: Readonly<Record<number, boolean>>; // The value that the user last gave to each consumer's `paused` setting.
    groups: Groups;
    traffic: ClientTraffic;
    controller: { node: number; term: number }; // The latest leader of the brokers' Raft group.
}

const entriesMax = 512;
const producedMax = 128;
const consumedMax = 512;
const rejectionsMax = 32;
const responsesMax = 3 * producedMax; // Each record has an acknowledgment and usually two Fetch responses.
const attemptsMax = 16;
const defaultSessionMs = 2000;
const defaultMaxPollMs = 10_000;
const defaultTopic = 'lamps';
const initial: Topics = {
    members: {},
    partitions: [],
    produced: [],
    consumed: [],
    rejections: [],
    latestByKey: {},
    tables: {},
    paused: {},
    groups: noGroups,
    traffic: noTraffic,
    controller: { node: 0, term: 0 },
};

const utf8 = new TextDecoder();
const decodeText = (bytes: Uint8Array): string => utf8.decode(bytes);
const appendBounded = <T>(all: readonly T[], one: T, limit: number): T[] => [
    ...all.slice(Math.max(0, all.length + 1 - limit)),
    one,
];

export const topicPartitions = (s: Topics, topic: string): readonly Partition[] =>
    s.partitions.filter((p) => p.topic === topic);
/* Returns the leader's replica, or the longest replica if there is no leader. */
const authoritativeReplica = (p: Partition): Replica | undefined =>
    p.replicas[p.leader] ?? Object.values(p.replicas).sort((a, b) => b.end - a.end)[0];
export const logEndOffset = (p: Partition): number => authoritativeReplica(p)?.end ?? 0;
export const logRecords = (p: Partition): readonly LogRecord[] => authoritativeReplica(p)?.entries ?? [];

/** Returns the first record at or after an offset. */
function firstRecordFrom(s: Topics, topic: string, index: number, offset: number): LogRecord | undefined {
    const p = s.partitions.find((one) => one.index === index && one.topic === topic);
    return p && logRecords(p).find((e) => e.offset >= offset);
}

/** Clears the sign bit of a murmur2 hash, as Kafka's Java producer does before it chooses a partition. */
const clearSignBit = (murmur2: number): number => murmur2 & 0x7fffffff;

function updatePartition(
    s: Topics,
    topic: string,
    index: number,
    h: Happening,
    change: (p: Partition) => Partial<Partition>,
): Topics {
    const at = s.partitions.findIndex((p) => p.topic === topic && p.index === index);
    const old = s.partitions[at];
    if (old) return { ...s, partitions: s.partitions.with(at, { ...old, ...change(old) }) };
    const fresh: Partition = {
        topic,
        index,
        leader: 0,
        elected: h.ordinal,
        epoch: -1,
        inSync: [],
        watermark: 0,
        replicas: {},
        responses: [],
        truncated: [],
        cleaner: initialCleanerState,
        nextUnread: 0,
        event: h.ordinal,
    };
    const partitions = [...s.partitions, { ...fresh, ...change(fresh) }].sort((a, b) =>
        a.topic === b.topic ? a.index - b.index : a.topic < b.topic ? -1 : 1,
    );
    return { ...s, partitions };
}

/* --- Broker events --- */

const recordsBelow = (c: Replica | undefined, offset: number): readonly LogRecord[] =>
    (c?.entries.at(-1)?.offset ?? -1) < offset
        ? (c?.entries ?? [])
        : (c?.entries ?? []).filter((e) => e.offset < offset);

/* Advances a replica's log after an append. A follower's event does not include the records, so they are copied from
 * the leader's log. */
function onAppended(s: Topics, h: Happening, m: Appended): Topics {
    const [offset, end] = [Number(m.offset), Number(m.offset) + m.count];
    return updatePartition(s, m.topic, m.partition, h, (p) => {
        const replicated = m.follower
            ? logRecords(p)
                  .filter((e) => e.offset >= offset && e.offset < end)
                  .map((e) => ({ ...e, at: h.ns, event: h.ordinal }))
            : [];
        const entries = [...recordsBelow(p.replicas[h.node], offset), ...replicated].slice(-entriesMax);
        return {
            replicas: { ...p.replicas, [h.node]: { end, entries, event: h.ordinal } },
            ...(m.follower || m.leaderEpoch < p.epoch ? {} : { leader: h.node }), // Ignore a stale leader.
        };
    });
}

function onRecord(s: Topics, h: Happening, m: RecordEvent): Topics {
    const offset = Number(m.offset);
    const entry: LogRecord = {
        offset,
        key: decodeText(m.key),
        value: decodeText(m.value),
        tombstone: m.tombstone,
        murmur2: m.murmur2,
        crc32: m.crc32,
        client: m.client,
        at: h.ns,
        event: h.ordinal,
    };
    const next = updatePartition(s, m.topic, m.partition, h, (p) => {
        const replica = p.replicas[h.node];
        return replica && (replica.entries.at(-1)?.offset ?? -1) < offset
            ? {
                  replicas: {
                      ...p.replicas,
                      [h.node]: { ...replica, entries: appendBounded(replica.entries, entry, entriesMax) },
                  },
              }
            : {};
    });
    if (!m.client || Object.values(s.members).some((o) => o.role !== 'broker' && o.name === m.client)) return next;
    return addProduced(next, inferExternalProduce(next, h, m, entry));
}

/* Builds a ProducedRecord for a producer outside the cluster, which emits no events. It guesses the partitioner by
 * testing which hash of the key gives the record's partition. */
function inferExternalProduce(s: Topics, h: Happening, m: RecordEvent, e: LogRecord): ProducedRecord {
    const partitions = topicPartitions(s, m.topic).length;
    const fits = (hash: number): boolean => !m.noKey && hash % partitions === m.partition;
    const how = fits(e.crc32) ? How.BY_CRC32 : fits(clearSignBit(e.murmur2)) ? How.BY_MURMUR2 : How.BY_HAND;
    const hash = how === How.BY_CRC32 ? e.crc32 : clearSignBit(e.murmur2);
    return {
        node: 0,
        client: m.client,
        key: e.key,
        value: e.value,
        how,
        hash,
        partitions,
        partition: m.partition,
        ns: h.ns,
        event: h.ordinal,
        number: 0,
        acks: 1,
        attempts: 1,
        sentAt: h.ns,
        ackedAt: 0,
        failedAt: 0,
        offset: e.offset,
    };
}

/* Whether to accept a broker's report about a partition. A report with a newer epoch is always accepted. In the current
 * epoch, followers may be out of date, so the report must come from the leader or say that there is no leader. */
const isCurrentMetadata = (p: Partition, h: Happening, reported: { leader: number; epoch: number }): boolean =>
    reported.epoch > p.epoch || (reported.epoch === p.epoch && (reported.leader === h.node || reported.leader === 0));

function onLeaderChange(s: Topics, h: Happening, m: Led): Topics {
    return updatePartition(s, m.topic, m.partition, h, (p) =>
        !isCurrentMetadata(p, h, m)
            ? {}
            : {
                  leader: m.leader,
                  epoch: m.epoch,
                  inSync: m.inSync,
                  assigned: [...new Set([...(p.assigned ?? []), ...m.inSync, h.node])],
                  elected: m.epoch > p.epoch || m.leader === h.node ? h.ordinal : p.elected,
              },
    );
}

function onTopic(s: Topics, h: Happening, m: Topic): Topics {
    if (m.gone) return { ...s, partitions: s.partitions.filter((p) => p.topic !== m.name) };
    let next = s;
    for (let i = topicPartitions(s, m.name).length; i < m.partitions; i++)
        next = updatePartition(next, m.name, i, h, () => ({}));
    return next;
}

function onTruncated(s: Topics, h: Happening, m: Cut): Topics {
    const end = Number(m.from);
    return updatePartition(s, m.topic, m.partition, h, (p) => ({
        replicas: {
            ...p.replicas,
            [h.node]: { end, entries: recordsBelow(p.replicas[h.node], end), event: h.ordinal },
        },
        truncated: [
            ...p.truncated,
            ...(p.replicas[h.node]?.entries ?? []).filter((e) => e.offset >= end).map((e) => ({ ...e, node: h.node })),
        ].slice(-producedMax),
    }));
}

/* Applies `change` to a partition's log cleaner state. Events from followers are ignored, because the pictures show
 * only the leader's cleaner. */
const updateCleaner = (
    s: Topics,
    h: Happening,
    m: { topic: string; partition: number; offset?: bigint },
    change: (c: CleanerState) => CleanerState,
): Topics =>
    updatePartition(s, m.topic, m.partition, h, (p) =>
        p.leader === h.node
            ? {
                  cleaner:
                      m.offset === undefined ? change(p.cleaner) : recordVisit(change(p.cleaner), h.ordinal, m.offset),
              }
            : {},
    );

function onRecordsRemoved(s: Topics, h: Happening, m: Cleaned): Topics {
    return updatePartition(s, m.topic, m.partition, h, (p) => {
        const replica = p.replicas[h.node];
        if (!replica) return {};
        const { cleaner, entries } = removeRecords(p.cleaner, replica.entries, h.ns, m);
        return {
            replicas: { ...p.replicas, [h.node]: { ...replica, entries } },
            ...(p.leader === h.node ? { cleaner: recordVisit(cleaner, h.ordinal, m.offset) } : {}),
        };
    });
}

/* Whether a message is about an internal topic, such as __consumer_offsets. The UI hides these topics. */
const isInternalTopic = (message: unknown): boolean => {
    const { topic, name } = message as { topic?: string; name?: string };
    return (topic ?? name ?? '').startsWith('__');
};

function onSnapshot(s: Topics, h: Happening, v: NodeView): Topics {
    let next = s;
    for (const reported of v.partitions.filter((one) => !isInternalTopic(one))) {
        next = updatePartition(next, reported.topic, reported.partition, h, (p) => ({
            ...(p.replicas[h.node]?.end === Number(reported.end)
                ? {}
                : {
                      replicas: {
                          ...p.replicas,
                          [h.node]: {
                              end: Number(reported.end),
                              entries: recordsBelow(p.replicas[h.node], Number(reported.end)),
                              event: h.ordinal,
                          },
                      },
                  }),
            ...(isCurrentMetadata(p, h, reported)
                ? { leader: reported.leader, epoch: reported.epoch, inSync: reported.inSync }
                : {}),
            // A broker that was cut off may still report itself as the leader of an earlier epoch.
            ...(reported.leader === h.node && reported.epoch >= p.epoch
                ? { watermark: Number(reported.watermark) }
                : {}),
        }));
    }
    return next;
}

/* --- Client events --- */

const addProduced = (s: Topics, c: ProducedRecord): Topics => ({
    ...s,
    produced: appendBounded(s.produced, c, producedMax),
    latestByKey: c.key ? { ...s.latestByKey, [c.key]: c } : s.latestByKey,
});

function onPartitionChosen(s: Topics, h: Happening, m: Chose): Topics {
    const client = s.members[h.node]?.name ?? '';
    return addProduced(s, {
        node: h.node,
        client,
        key: decodeText(m.key),
        value: decodeText(m.value),
        how: m.how,
        hash: m.hash,
        partitions: m.partitions,
        partition: m.partition,
        ns: h.ns,
        event: h.ordinal,
        number: m.number,
        acks: 1,
        attempts: 0,
        sentAt: 0,
        ackedAt: 0,
        failedAt: 0,
        offset: -1,
    });
}

/* Updates the records of one producer that have the given record numbers. */
function updateProduced(
    s: Topics,
    node: number,
    numbers: readonly number[],
    change: (c: ProducedRecord, i: number) => Partial<ProducedRecord>,
): Topics {
    const produced = s.produced.map((c) =>
        c.node === node && numbers.includes(c.number) ? { ...c, ...change(c, numbers.indexOf(c.number)) } : c,
    );
    return { ...s, produced };
}

const recordLeaderResponse = (s: Topics, h: Happening, m: Fetched | Confirmed, to: number): Topics =>
    updatePartition(s, m.topic, m.partition, h, (p) => ({
        responses: appendBounded(
            p.responses,
            { to, offset: Number(m.offset), end: Number(m.offset) + m.count, ns: h.ns },
            responsesMax,
        ),
    }));

/* Records a broker's response to a Produce request. Producers outside the cluster emit no events, so their records are
 * marked as acknowledged here. */
function onProduceResponse(before: Topics, h: Happening, m: Confirmed): Topics {
    const s = recordLeaderResponse(before, h, m, 0);
    const [from, end] = [Number(m.offset), Number(m.offset) + m.count];
    const isAcknowledged = (c: ProducedRecord): boolean =>
        c.node === 0 && c.partition === m.partition && c.offset >= from && c.offset < end && c.ackedAt === 0;
    return s.produced.some(isAcknowledged)
        ? { ...s, produced: s.produced.map((c) => (isAcknowledged(c) ? { ...c, acks: m.acks, ackedAt: h.ns } : c)) }
        : s;
}

function updateConsumerTable(
    s: Topics,
    consumer: number,
    { key, value, tombstone, offset, event }: Pick<LogRecord, 'key' | 'value' | 'tombstone' | 'offset' | 'event'>,
): Topics {
    if (!key) return s;
    const old = s.tables[consumer] ?? [];
    const one = { key, value: tombstone ? '' : value, offset, event };
    const list = old.some((l) => l.key === key) ? old.map((l) => (l.key === key ? one : l)) : [...old, one];
    return { ...s, tables: { ...s.tables, [consumer]: list } };
}

/* Records a broker's response to a Fetch request. Consumers outside the cluster emit no events, so their key-value
 * table is updated here from the delivered records. */
function onFetched(before: Topics, h: Happening, m: Fetched): Topics {
    if (m.replica) return recordLeaderResponse(before, h, m, m.broker);
    const groups = onDelivery(
        before.groups,
        h,
        m.who,
        m,
        (next) => firstRecordFrom(before, m.topic, m.partition, next)?.at ?? 0,
    );
    const s = groups === before.groups ? before : { ...before, groups };
    if (m.broker !== 0 || Object.values(s.members).some((o) => o.role !== 'broker' && o.name === m.who)) return s;
    const p = s.partitions.find((one) => one.topic === m.topic && one.index === m.partition);
    const delivered = p
        ? logRecords(p).filter((e) => e.offset >= Number(m.offset) && e.offset < Number(m.offset) + m.count)
        : [];
    return delivered.reduce((next, e) => updateConsumerTable(next, 0, { ...e, event: h.ordinal }), s);
}

function onRead(s: Topics, h: Happening, m: Read): Topics {
    const topic = s.members[h.node]?.topic ?? '';
    const offset = Number(m.offset);
    const one: ConsumedRecord = {
        node: h.node,
        topic,
        partition: m.partition,
        offset,
        key: decodeText(m.key),
        value: decodeText(m.value),
        from: h.ns - Number(m.tookNs),
        to: h.ns,
        event: h.ordinal,
    };
    const next = updatePartition(s, topic, m.partition, h, (p) => ({ nextUnread: Math.max(p.nextUnread, offset + 1) }));
    return updateConsumerTable({ ...next, consumed: appendBounded(s.consumed, one, consumedMax) }, h.node, {
        ...one,
        tombstone: m.tombstone,
    });
}

/* --- Process events and commands --- */

const roles: Record<string, Role> = { kafka: 'broker', producer: 'producer', consumer: 'consumer', worker: 'worker' };

function onStart(s: Topics, h: Happening, start: BodyOf<'start'>): Topics {
    const instance = start.instances.find((i) => roles[i.protocol]);
    if (!instance) return s;
    // After a restart, the changed settings follow the original ones.
    const getSetting = (key: string): string => instance.settings.findLast((kv) => kv.key === key)?.value ?? '';
    const member = {
        ...newProcess,
        ...s.members[h.node],
        role: roles[instance.protocol] ?? 'broker',
        name: getSetting('client_id') || `n${h.node}`,
        topic: getSetting('topic') || defaultTopic,
        results: getSetting('results'),
        group: getSetting('group_id'),
        sessionMs: Number(getSetting('session_timeout_ms') || defaultSessionMs),
        maxPollMs: Number(getSetting('max_poll_interval_ms') || defaultMaxPollMs),
    };
    return { ...s, members: { ...s.members, [h.node]: member }, groups: onCoordinatorStart(s.groups, h) };
}

/* Tracks which consumers the user has paused. */
function updatePausedConsumers(s: Topics, command: BodyOf<'operator'>): Topics {
    const { nodes, settings } = doneBy(command);
    const setting = settings.find(({ key }) => key === 'paused');
    if (!setting) return s;
    const changed = Object.fromEntries(nodes.map((node) => [node, setting.value === 'true']));
    return { ...s, paused: { ...s.paused, ...changed } };
}

const isClusterConsumer = (s: Topics, { client }: { client: string }): boolean =>
    Object.values(s.members).some((o) => o.role === 'consumer' && o.name === client);

/* Records which broker is the controller. A claim from an older term is ignored, because an isolated controller may not
 * know that it has been replaced. */
const setController = (s: Topics, node: number, term: bigint): Topics =>
    Number(term) >= s.controller.term ? { ...s, controller: { node, term: Number(term) } } : s;

const removeController = (s: Topics, node: number): Topics =>
    s.controller.node === node ? { ...s, controller: { ...s.controller, node: 0 } } : s;

/* Updates the controller from a broker's Raft snapshot. The snapshot is used only to learn whether that broker itself
 * is the leader. */
function onRaftSnapshot(s: Topics, h: Happening, { leader, term }: RaftView): Topics {
    if (leader === h.node) return setController(s, leader, term);
    return removeController(s, h.node);
}

const handlers: Record<string, (s: Topics, h: Happening, m: never) => Topics> = {
    'kafka.Appended': onAppended,
    'kafka.Record': onRecord,
    'kafka.Led': onLeaderChange,
    'kafka.Topic': onTopic,
    'kafka.Cut': onTruncated,
    'kafka.NodeView': onSnapshot,
    'kafka.InSync': (s, h, m: InSync) => updatePartition(s, m.topic, m.partition, h, () => ({ inSync: m.inSync })),
    'kafka.Watermark': (s, h, m: Watermark) =>
        updatePartition(s, m.topic, m.partition, h, (p) =>
            p.leader === h.node ? { watermark: Number(m.offset) } : {},
        ),
    'kafka.Refused': (s, h, m: Refused) => ({
        ...s,
        rejections: appendBounded(
            s.rejections,
            { node: h.node, name: m.name, topic: m.topic, partition: m.partition, ns: h.ns, event: h.ordinal },
            rejectionsMax,
        ),
    }),
    'kafka.Confirmed': onProduceResponse,
    'kafka.Fetched': onFetched,
    'kafka.Rolled': (s, h, m: Rolled) => updateCleaner(s, h, m, (c) => onSegmentRolled(c, m)),
    'kafka.Noted': (s, h, m: Noted) => updateCleaner(s, h, m, (c) => onKeyScanned(c, decodeText(m.key), h.ns, m)),
    'kafka.Kept': (s, h, m: Kept) => updateCleaner(s, h, m, (c) => onRecordCopied(c, h.ns, m)),
    'kafka.Replaced': (s, h, m: Replaced) => updateCleaner(s, h, m, (c) => onSegmentsReplaced(c, h.ns, m)),
    'kafka.Cleaned': onRecordsRemoved,
    'kafka.Group': (s, h, m: never) => ({ ...s, groups: onGroupState(s.groups, h, m) }),
    'kafka.Member': (s, h, m: never) => ({ ...s, groups: onMembershipChange(s.groups, h, m, isClusterConsumer(s, m)) }),
    'kafka.Heard': (s, h, m: never) => ({ ...s, groups: onHeartbeat(s.groups, h, m) }),
    'kafka.Plan': (s, h, m: never) => ({ ...s, groups: onAssignment(s.groups, h, m) }),
    'kafka.Bookmark': (s, h, m: never) => ({ ...s, groups: onOffsetCommit(s.groups, h, m) }),
    'producer.Chose': onPartitionChosen,
    'producer.Sent': (s, h, m: Sent) =>
        updateProduced(s, h.node, m.numbers, (c) => ({
            acks: m.acks,
            attempts: m.attempt,
            broker: m.broker,
            sentAt: h.ns,
            earlierSends: c.sentAt > 0 ? appendBounded(c.earlierSends ?? [], c.sentAt, attemptsMax) : [],
        })),
    'producer.Confirmed': (s, h, m: Acknowledged) =>
        updateProduced(s, h.node, m.numbers, (_, i) => ({ ackedAt: h.ns, offset: Number(m.offset) + i })),
    'producer.GaveUp': (s, h, m: GaveUp) => updateProduced(s, h.node, m.numbers, () => ({ failedAt: h.ns })),
    'consumer.Read': onRead,
    'raft.Elected': (s, h, m: Elected) => setController(s, h.node, m.term),
    'raft.SteppedDown': (s, h) => removeController(s, h.node),
    'raft.NodeView': onRaftSnapshot,
};

export function apply(state: Topics, h: Happening): Topics {
    const body = h.event.body;
    const updated =
        body.case === 'start'
            ? onStart(removeController(state, h.node), h, body.value)
            : body.case === 'operator'
              ? updatePausedConsumers(state, body.value)
              : body.case === 'exit'
                ? { ...state, partitions: state.partitions.map((p) => afterCrash(p, body.value.node || h.node)) }
                : state;
    const members = updateProcesses<KafkaNode>(updated.members, h, () => ({
        ...newProcess,
        role: 'broker',
        name: '',
        topic: '',
        results: '',
        group: '',
        sessionMs: 0,
    }));
    const s = members === updated.members ? updated : { ...updated, members };
    if (h.message && isInternalTopic(h.message)) return s;
    const change = handlers[h.type];
    const next = change && h.message ? change(s, h, h.message as never) : s;
    const traffic = updateTraffic(next.traffic, h, next.members);
    return traffic === next.traffic ? next : { ...next, traffic };
}

const kinds = [...processKinds, ...trafficKinds, ...Object.keys(handlers).filter((type) => !type.endsWith('View'))];

export const topics: Reducer<Topics> = { kinds: [...new Set(kinds)], initial, apply };
