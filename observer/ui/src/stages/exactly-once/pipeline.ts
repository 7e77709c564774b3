// Extends the Kafka state with each client's settings, the record that each worker is processing, and the state of the
// transaction coordinator.
import type { Reducer } from '../../model/fold';
import type { Happening } from '../../model/happening';
import {
    Transaction_State,
    type Bookmark,
    type Marker,
    type Record as StoredRecord,
    type Transaction,
} from '../../wire/gen/kafka_pb';
import type { Marked, Took } from '../../wire/gen/worker_pb';
import type { Ended } from '../../wire/gen/writer_pb';
import { delayLabel } from '../kafka/delay';
import { findProgress } from '../kafka/groups';
import { transactionOutcome } from '../kafka/client-traffic';
import type { RowRecord } from '../kafka/partition/layout';
import { logRecords, topicPartitions, topics, type Role, type Topics } from '../kafka/topics';

export type WorkerStep = 'read' | 'write' | 'save' | 'commit' | 'crash' | 'resume';

export interface Pipeline extends Topics {
    settings: Readonly<Record<number, Readonly<Record<string, string>>>>; // Each node's settings at startup.
    started: Readonly<Record<number, number>>; // When each node last started, in nanoseconds.
    // The offset of the record that each worker read last, and when it was read. A restart clears the worker's entry.
    working: Readonly<Record<number, { offset: number; ns: number } | undefined>>;
    // The workers' latest steps, oldest first. `order` is the offset of the record that the worker had read last.
    steps: readonly { node: number; ns: number; step: WorkerStep; order: number | undefined }[];
    replies: Readonly<Record<number, { outcome: 'committed' | 'aborted' | 'fenced'; ns: number }>>; // By producer.
    setups: readonly number[]; // When a sandbox restarted a node, before or during an attempt.
    offsetLog: readonly RowRecord[]; // The consumer offsets written in transactions, with the COMMIT and ABORT markers.
    transaction: Transaction_State; // The state of the latest transaction, as the coordinator reported it.
    pendingOffset?: number | undefined; // The offset that the open transaction will commit.
    delay: string; // The delay that has been injected on all links, formatted for display, or ''.
    epoch: number; // The latest producer epoch, or -1 until a producer has registered a transactional ID.
    epochs: readonly { epoch: number; byAbort: boolean }[]; // The latest epochs, and what started each one.
}

const appendRecord = (log: readonly RowRecord[], record: Omit<RowRecord, 'offset'>): RowRecord[] => [
    ...log.slice(-15),
    { ...record, offset: (log.at(-1)?.offset ?? -1) + 1 },
];

export const offsetLabel = (offset: number): string => `offset ${offset}`;

function onTrace(s: Pipeline, h: Happening): Pipeline {
    switch (h.type) {
        case 'worker.Took': {
            const offset = Number((h.message as Took).offsets[0]);
            return { ...s, working: { ...s.working, [h.node]: { offset, ns: h.ns } } };
        }
        case 'worker.Marked': {
            if (s.traffic.sessions[h.node] === undefined) return s;
            const pendingOffset = Number((h.message as Marked).offset);
            const value = offsetLabel(pendingOffset);
            return { ...s, pendingOffset, offsetLog: appendRecord(s.offsetLog, { value, state: 'uncommitted' }) };
        }
        case 'writer.Ended': {
            const outcome = (h.message as Ended).committed ? 'committed' : 'aborted';
            return { ...s, replies: { ...s.replies, [h.node]: { outcome, ns: h.ns } } };
        }
        case 'writer.Fenced':
            return { ...s, replies: { ...s.replies, [h.node]: { outcome: 'fenced', ns: h.ns } } };
        case 'kafka.Marker': {
            const { topic, committed } = h.message as Marker;
            if (!topic.startsWith('__')) return s;
            const outcome: Partial<RowRecord> = committed
                ? { state: undefined }
                : { state: 'aborted', note: 'aborted' };
            const decided = s.offsetLog.map((one) => (one.state === 'uncommitted' ? { ...one, ...outcome } : one));
            return {
                ...s,
                pendingOffset: undefined,
                offsetLog: appendRecord(decided, { kind: 'marker', value: committed ? 'COMMIT' : 'ABORT' }),
            };
        }
        case 'kafka.Transaction': {
            const { epoch, state } = h.message as Transaction;
            const byAbort = state === Transaction_State.PREPARE_ABORT;
            const epochs = epoch === s.epoch ? s.epochs : [...s.epochs.slice(-2), { epoch, byAbort }];
            // Keep showing the previous transaction's outcome if the state is EMPTY, which only means that a producer
            // has registered.
            return { ...s, epoch, epochs, transaction: state === Transaction_State.EMPTY ? s.transaction : state };
        }
        default:
            return s;
    }
}

const STEPS_MAX = 128;
const stepOfEvent: Record<string, WorkerStep> = {
    'worker.Began': 'resume',
    'worker.Took': 'read',
    'worker.Marked': 'save',
};

function findStep(s: Pipeline, h: Happening): [node: number | undefined, step: WorkerStep | undefined] {
    if (h.event.body.case === 'exit') return [h.event.body.value.node, 'crash'];
    // A bill counts as written once the broker has stored it, because the request can be lost.
    if (h.type === 'kafka.Record' && h.message) {
        const { client } = h.message as StoredRecord;
        return [findNodes(s, 'worker').find((node) => s.members[node]?.name === client), 'write'];
    }
    if (h.type !== 'kafka.Bookmark' || !h.message) return [h.node, stepOfEvent[h.type]];
    // The broker's report counts too, because a worker can crash before it learns that its offset is committed.
    const [node] = findNodes(s, 'worker', 'group_id', (h.message as Bookmark).group);
    return [node, node && s.traffic.sessions[node] ? 'commit' : 'save'];
}

function recordStep(s: Pipeline, h: Happening): Pipeline {
    const [node, step] = findStep(s, h);
    if (!node || !step) return s;
    const order = step === 'read' && h.message ? Number((h.message as Took).offsets[0]) : s.working[node]?.offset;
    return { ...s, steps: [...s.steps, { node, ns: h.ns, step, order }].slice(-STEPS_MAX) };
}

function apply(before: Pipeline, h: Happening): Pipeline {
    const after = topics.apply(before, h);
    const s = recordStep(after === before ? before : { ...before, ...after }, h);
    const body = h.event.body;
    if (body.case === 'operator') {
        const { command, automatic } = body.value;
        if (automatic && command?.verb.case === 'restart')
            return { ...s, setups: [...s.setups, h.ns].slice(-STEPS_MAX) };
        if (command?.verb.case === 'link' && (command.verb.value.from || command.verb.value.to)) return s;
        return { ...s, delay: delayLabel(command) ?? s.delay };
    }
    if (body.case !== 'start') return h.message ? onTrace(s, h) : s;
    const pairs = body.value.instances.flatMap((one) => one.settings).map(({ key, value }) => [key, value] as const);
    return {
        ...s,
        settings: { ...s.settings, [h.node]: Object.fromEntries(pairs) },
        started: { ...s.started, [h.node]: h.ns },
        working: { ...s.working, [h.node]: undefined },
    };
}

export const pipeline: Reducer<Pipeline> = {
    kinds: [...new Set([...topics.kinds, ...Object.keys(stepOfEvent), 'writer.Ended', 'writer.Fenced'])],
    initial: {
        ...topics.initial,
        settings: {},
        started: {},
        replies: {},
        working: {},
        steps: [],
        setups: [],
        offsetLog: [],
        transaction: Transaction_State.EMPTY,
        delay: '',
        epoch: -1,
        epochs: [],
    },
    apply,
};

// The default settings. The page needs its own copy, because a start event omits settings that have their default
// value.
const defaults: Record<string, string> = {
    enable_idempotence: 'true',
    isolation_level: 'read-uncommitted',
    processing_guarantee: 'at-least-once',
};

export const nodeSetting = (s: Pipeline, node: number, key: string): string =>
    (s.settings[node]?.[key] ?? defaults[key] ?? '').toLowerCase().replaceAll('_', '-');

/** Returns the nodes with the given role. If `key` is given, it returns only those that started with that setting equal
 * to `value`. */
export const findNodes = (s: Pipeline, role: Role, key = '', value?: string): number[] =>
    Object.keys(s.members)
        .map(Number)
        .filter((node) => s.members[node]?.role === role)
        .filter((node) => !key || nodeSetting(s, node, key) === value);

export const findWorkers = (s: Pipeline, guarantee: string): number[] =>
    findNodes(s, 'worker', 'processing_guarantee', guarantee);

/** The offset from which a worker would resume. Without a committed offset, it starts at the beginning. */
export function committedOffset(s: Pipeline, node: number): number {
    const { group: name, topic = '' } = s.members[node] ?? {};
    const group = s.groups.all.find((g) => g.name === name);
    return Math.max(0, (group && findProgress(group, topic, 0)?.committedOffset) ?? 0);
}

/** Returns a topic's records and transaction markers in offset order. A record is marked as a duplicate if an earlier
 * committed record has the same key and value. */
export function topicRecords(s: Pipeline, topic: string): RowRecord[] {
    const p = topicPartitions(s, topic)[0];
    const seen = new Set<string>();
    const records = (p ? logRecords(p) : []).map(({ offset, key, value }): RowRecord => {
        const outcome = transactionOutcome(s.traffic, topic, 0, offset);
        if (outcome === 'aborted') return { offset, value, state: 'aborted', note: 'aborted' };
        if (outcome === 'open') return { offset, value, state: 'uncommitted', note: 'open' };
        if (seen.has(`${key} ${value}`)) return { offset, value, state: 'duplicate', note: 'duplicate' };
        seen.add(`${key} ${value}`);
        return { offset, value };
    });
    const markers = s.traffic.markers
        .filter((mark) => mark.topic === topic)
        .map((mark): RowRecord => ({
            offset: mark.offset,
            kind: 'marker',
            value: mark.committed ? 'COMMIT' : 'ABORT',
        }));
    return [...records, ...markers].sort((a, b) => a.offset - b.offset);
}

/** Returns a three-digit alias for a Kafka producer ID, because the real seven-digit IDs are too long to display. */
export function shortProducerId(s: Pipeline, producer: number): string {
    const hidden = [...findWorkers(s, 'at-most-once'), ...findWorkers(s, 'exactly-once')];
    const used = s.traffic.messages.filter((l) => l.kind === 'produce' && l.producer >= 0 && !hidden.includes(l.node));
    const index = [...new Set(used.map((l) => l.producer))].indexOf(producer);
    return index < 0 ? '?' : String(101 + index);
}

/** Returns a topic's display name, which omits the suffix. For example, `bills.at-least-once` becomes `bills`. */
export const topicTitle = (topic: string): string => topic.split('.')[0] ?? '';
