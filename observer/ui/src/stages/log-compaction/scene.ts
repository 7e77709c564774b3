// Derives the data for the compaction picture: the log, its removed records, and the tables that consumers build from
// it. Parameters named `last` hold the state at the end of the scene.
import { Cleaned_Why as Why } from '../../wire/gen/kafka_pb';
import type { RemovedRecord } from '../kafka/log-cleaner';
import type { History } from '../kafka/history';
import { keyColor, type RowRecord } from '../kafka/partition/layout';
import { logEndOffset, logRecords, type LogRecord, type TableEntry, type Partition } from '../kafka/topics';
import { clamp } from '../shared/geometry';

export interface Segment {
    from: number;
    to: number;
    kind: 'clean' | 'dirty' | 'active' | 'deleted';
    name?: string; // Replaces the kind in the segment's label.
}

export interface TableRow {
    name: string;
    note: string;
    faint?: boolean;
    cells: { text: string; wrong?: boolean; empty?: boolean }[]; // There is one cell for each key.
}

const KEYS_MAX = 6;

/** Returns the color of a key's lane. keyColor() has only five colors, so the sixth key is gray. */
export const laneColor = (index: number): string => (index === KEYS_MAX - 1 ? 'var(--ink-2)' : keyColor(index));

/** Returns each topic's log, with the compacted topic first. */
export const topicLogs = (s: History): Partition[] =>
    s.partitions
        .filter((p) => p.index === 0)
        .sort((a, b) => Number(b.topic === 'prices') - Number(a.topic === 'prices'));

/** Returns every record that was written to the partition, including those that have since been removed. */
export const allWrittenRecords = (p: Partition | undefined): LogRecord[] =>
    p ? [...logRecords(p), ...p.cleaner.removed].sort((a, b) => a.offset - b.offset) : [];

export const logKeys = (p: Partition | undefined): string[] =>
    [...new Set(allWrittenRecords(p).map((entry) => entry.key))].filter(Boolean).slice(0, KEYS_MAX);

export const plainRecord = ({ offset, key, value, tombstone }: LogRecord): RowRecord => ({
    offset,
    key,
    value,
    kind: tombstone ? 'tombstone' : undefined,
});

const removedByRetention = (record: RemovedRecord) => record.why === Why.TOO_OLD || record.why === Why.TOO_MUCH;

/** Returns how far a removed record's slot has shrunk, from 0 to 1. The animation starts when the cleaner discards its
 * last record, and ends when the new segment replaces the old ones. */
function collapseProgress(record: RemovedRecord, last: History, topic: string, at: number): number {
    const swap = last.swaps.find((ns) => ns >= record.removedAt);
    if (swap === undefined || removedByRetention(record)) return 0;
    if (at >= swap) return 1;
    const removed = topicLogs(last).find((p) => p.topic === topic)?.cleaner.removed ?? [];
    const from = Math.max(record.removedAt, ...removed.filter((r) => r.removedAt <= swap).map((r) => r.removedAt));
    return clamp(0, (at - from) / Math.max(1, swap - from), 1);
}

export function buildRowRecords(p: Partition, last: History, at: number): RowRecord[] {
    const removed = new Map(p.cleaner.removed.map((record) => [record.offset, record]));
    return allWrittenRecords(p).map((entry): RowRecord => {
        const gone = removed.get(entry.offset);
        if (gone)
            return { ...plainRecord(entry), state: 'deleted', collapse: collapseProgress(gone, last, p.topic, at) };
        return {
            ...plainRecord(entry),
            state: p.cleaner.offsetMap[entry.key] === entry.offset ? 'highlighted' : undefined,
        };
    });
}

export function logSegments(p: Partition): Segment[] {
    const { segments, firstDirtyOffset, removed } = p.cleaner;
    return segments.map((from, i) => {
        const to = segments[i + 1] ?? logEndOffset(p);
        if (i === segments.length - 1) return { from, to, kind: 'active' };
        if (removed.some((r) => r.offset === to - 1 && removedByRetention(r))) return { from, to, kind: 'deleted' };
        return { from, to, kind: from < firstDirtyOffset ? 'clean' : 'dirty' };
    });
}

/** The offset that the log cleaner is working on. */
export const cleanerOffset = (p: Partition): number | undefined =>
    Object.keys(p.cleaner.offsetMap).length > 0 ? p.cleaner.visits.at(-1)?.offset : undefined;

/** The consumers of a topic that have read something by the end of the scene. */
export const topicConsumers = (last: History, topic: string): number[] =>
    Object.keys(last.members)
        .map(Number)
        .filter((node) => last.members[node]?.topic === topic && (last.tables[node] ?? last.discarded[node]));

export const consumerPosition = (s: History, node: number): number =>
    Math.max(-1, ...(s.tables[node] ?? []).map((l) => l.offset)) + 1;

/** Returns the state with only what the consumers have read since `fromNs`. */
export function withReadsSince(s: History, fromNs: number): History {
    const consumed = s.consumed.filter((read) => read.to >= fromNs);
    const isRecent = (entry: TableEntry) => consumed.some((read) => read.event === entry.event);
    const tables = Object.entries(s.tables).map(([node, table]) => [node, table.filter(isRecent)] as const);
    return { ...s, consumed, tables: Object.fromEntries(tables) };
}

/** Returns the cells of a consumer's key-value table. With `markErrors`, a cell is marked as wrong if it differs from
 * the last record written for its key. The same goes for a key whose last record is below the offset `passed`. */
export function tableCells(
    table: readonly TableEntry[],
    keys: readonly string[],
    p: Partition,
    markErrors: boolean,
    passed = 0,
): TableRow['cells'] {
    const written = allWrittenRecords(p);
    return keys.map((key) => {
        const listed = table.find((one) => one.key === key);
        const latest = written.findLast((entry) => entry.key === key);
        const checked = markErrors || (latest?.offset ?? Infinity) < passed;
        const wrong = checked && (listed?.value ?? '') !== (latest?.value ?? '');
        if (listed?.value) return { text: listed.value, wrong };
        if (wrong) return { text: 'missing', wrong };
        return { text: listed || checked ? 'no entry' : '', empty: true };
    });
}

/** Finds the offset that an append, read or log cleaner event refers to. */
export function findEventOffset(last: History, p: Partition, event: number): number | undefined {
    const all = [...allWrittenRecords(p), ...p.cleaner.visits, ...last.consumed.filter((r) => r.topic === p.topic)];
    return all.find((one) => one.event === event)?.offset;
}
