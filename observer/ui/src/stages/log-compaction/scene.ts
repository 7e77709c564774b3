// What the picture of compaction shows: a log with the records that have been removed from it, and the tables that
// consumers build from it. `last` is the state at the end of the scene.
import { Cleaned_Why as Why } from '../../wire/gen/kafka_pb';
import type { Removed } from '../kafka/cleaning';
import type { History } from '../kafka/history';
import { keyColor, type RowRecord } from '../kafka/partition/layout';
import { endOf, entriesOf, type Entry, type Listed, type Partition } from '../kafka/topics';
import { clamp } from '../shared/geometry';

export interface Segment {
    from: number;
    to: number;
    kind: 'clean' | 'dirty' | 'active' | 'deleted';
}

export interface TableRow {
    name: string;
    note: string;
    faint?: boolean;
    cells: { text: string; wrong?: boolean }[]; // one for each key
}

const KEYS_MAX = 6;

/** The shared palette has five colors, so the sixth key is gray. */
export const colorOf = (index: number): string => (index === KEYS_MAX - 1 ? 'var(--ink-2)' : keyColor(index));

/** The compacted topic comes first. */
export const logsOf = (s: History): Partition[] =>
    s.partitions
        .filter((p) => p.index === 0)
        .sort((a, b) => Number(b.topic === 'prices') - Number(a.topic === 'prices'));

/** Every record that was written, including those that are gone. */
export const writtenTo = (p: Partition | undefined): Entry[] =>
    p ? [...entriesOf(p), ...p.cleaning.removed].sort((a, b) => a.offset - b.offset) : [];

export const keysOf = (p: Partition | undefined): string[] =>
    [...new Set(writtenTo(p).map((entry) => entry.key))].filter(Boolean).slice(0, KEYS_MAX);

export const plainRecord = ({ offset, key, value, tombstone }: Entry): RowRecord => ({
    offset,
    key,
    value,
    kind: tombstone ? 'tombstone' : undefined,
});

const byRetention = (record: Removed) => record.why === Why.TOO_OLD || record.why === Why.TOO_MUCH;

/** A record stays visible until its pass has removed all that it will. Its slot then closes as the pass ends. */
function collapseOf(record: Removed, last: History, topic: string, at: number): number {
    const swap = last.swaps.find((ns) => ns >= record.gone);
    if (swap === undefined || byRetention(record)) return 0;
    if (at >= swap) return 1;
    const removed = logsOf(last).find((p) => p.topic === topic)?.cleaning.removed ?? [];
    const from = Math.max(record.gone, ...removed.filter((r) => r.gone <= swap).map((r) => r.gone));
    return clamp(0, (at - from) / Math.max(1, swap - from), 1);
}

export function recordsOf(p: Partition, last: History, at: number): RowRecord[] {
    const removed = new Map(p.cleaning.removed.map((record) => [record.offset, record]));
    return writtenTo(p).map((entry): RowRecord => {
        const gone = removed.get(entry.offset);
        if (gone) return { ...plainRecord(entry), state: 'deleted', collapse: collapseOf(gone, last, p.topic, at) };
        return {
            ...plainRecord(entry),
            state: p.cleaning.noted[entry.key] === entry.offset ? 'highlighted' : undefined,
        };
    });
}

export function segmentsOf(p: Partition): Segment[] {
    const { files, upto, removed } = p.cleaning;
    return files.map((from, i) => {
        const to = files[i + 1] ?? endOf(p);
        if (i === files.length - 1) return { from, to, kind: 'active' };
        if (removed.some((r) => r.offset === to - 1 && byRetention(r))) return { from, to, kind: 'deleted' };
        return { from, to, kind: from < upto ? 'clean' : 'dirty' };
    });
}

/** The offset that the log cleaner is working on. */
export const cleanerOf = (p: Partition): number | undefined =>
    Object.keys(p.cleaning.noted).length > 0 ? p.cleaning.marks.at(-1)?.offset : undefined;

/** The consumers of a topic that have read something by the end of the scene. */
export const consumersOf = (last: History, topic: string): number[] =>
    Object.keys(last.members)
        .map(Number)
        .filter((node) => last.members[node]?.topic === topic && (last.lists[node] ?? last.discarded[node]));

export const positionOf = (s: History, node: number): number =>
    Math.max(-1, ...(s.lists[node] ?? []).map((l) => l.offset)) + 1;

/** A consumer's table. With `judged`, a cell is wrong if it differs from the last record written for its key. */
export function cellsOf(
    table: readonly Listed[],
    keys: readonly string[],
    p: Partition,
    judged: boolean,
): TableRow['cells'] {
    const written = writtenTo(p);
    return keys.map((key) => {
        const listed = table.find((one) => one.key === key);
        const latest = written.findLast((entry) => entry.key === key);
        const wrong = judged && (listed?.value ?? '') !== (latest?.value ?? '');
        if (listed?.value) return { text: listed.value, wrong };
        return { text: wrong ? 'missing' : listed || judged ? 'no entry' : '', wrong };
    });
}

/** The offset that an event is about: a record was appended, read, or handled by the cleaner. */
export function offsetOf(last: History, p: Partition, event: number): number | undefined {
    const all = [...writtenTo(p), ...p.cleaning.marks, ...last.readings.filter((r) => r.topic === p.topic)];
    return all.find((one) => one.event === event)?.offset;
}
