// Tracks the log cleaner's progress through a partition and the records that it has removed. Times are in nanoseconds.
import {
    Cleaned_Why as Why,
    type Cleaned,
    type Kept,
    type Noted,
    type Replaced,
    type Rolled,
} from '../../wire/gen/kafka_pb';
import type { LogRecord, Partition } from './topics';

/** A record that is no longer in the log. */
export interface RemovedRecord extends LogRecord {
    why: Why;
    removedAt: number;
}

export interface CleanerState {
    segments: readonly number[]; // The base offset of each segment. The last segment is the active one.
    offsetMap: Readonly<Record<string, number>>; // The latest offset of each key scanned in this pass.
    kept: readonly number[]; // The offsets that have been copied to the new segment.
    removed: readonly RemovedRecord[]; // In order of removal.
    startedAt: number; // When the latest compaction pass started.
    visits: readonly { event: number; offset: number }[]; // The offset that each cleaner event refers to.
    finishedAt: number; // When the latest complete compaction pass ended.
    firstDirtyOffset: number; // All lower offsets have been compacted.
    timer?: { offset: number; from: number; to: number }; // The retention period of the newest tombstone that was kept.
}

const removedMax = 256;
const visitsMax = 128;
export const initialCleanerState: CleanerState = {
    segments: [0],
    offsetMap: {},
    kept: [],
    removed: [],
    startedAt: 0,
    visits: [],
    finishedAt: 0,
    firstDirtyOffset: 0,
};

export const recordVisit = (c: CleanerState, event: number, offset: bigint): CleanerState => ({
    ...c,
    visits: [...c.visits, { event, offset: Number(offset) }].slice(-visitsMax),
});

export const onSegmentRolled = (c: CleanerState, m: Rolled): CleanerState => ({
    ...c,
    segments: [...c.segments.filter((f) => f < Number(m.offset)), Number(m.offset)],
});
/* Adds a key to the offset map. The first key of a pass also clears the previous pass's list of copied records. */
export function onKeyScanned(c: CleanerState, key: string, ns: number, m: Noted): CleanerState {
    const startsPass = Object.keys(c.offsetMap).length === 0;
    return {
        ...c,
        offsetMap: { ...c.offsetMap, [key]: Number(m.offset) },
        kept: startsPass ? [] : c.kept,
        startedAt: startsPass ? ns : c.startedAt,
    };
}
export function onRecordCopied(c: CleanerState, ns: number, m: Kept): CleanerState {
    const [offset, remainingNs] = [Number(m.offset), Number(m.expiresInMs) * 1e6];
    const startsTimer = remainingNs > 0 && offset > (c.timer?.offset ?? -1);
    return {
        ...c,
        kept: [...c.kept, offset],
        timer: startsTimer ? { offset, from: ns, to: ns + remainingNs } : c.timer,
    };
}
export const onSegmentsReplaced = (c: CleanerState, ns: number, m: Replaced): CleanerState => ({
    ...c,
    offsetMap: {},
    finishedAt: ns,
    firstDirtyOffset: Number(m.end),
    segments: [0, ...c.segments.filter((f) => f >= Number(m.end))],
});

/** Undoes a compaction pass that a broker crash interrupted. The old segments are still on disk, so the records that
 * the pass had discarded return to the log. */
function rollBackPass(
    c: CleanerState,
    entries: readonly LogRecord[],
): { cleaner: CleanerState; entries: readonly LogRecord[] } {
    const isRestored = (r: RemovedRecord): boolean =>
        r.removedAt > c.finishedAt && r.why !== Why.TOO_OLD && r.why !== Why.TOO_MUCH;
    const cleaner = { ...c, offsetMap: {}, kept: [], removed: c.removed.filter((r) => !isRestored(r)) };
    return { cleaner, entries: [...entries, ...c.removed.filter(isRestored)].sort((a, b) => a.offset - b.offset) };
}

/** Applies a broker's crash to a partition that it leads. An empty active segment is not on disk, so the previous
 * segment becomes active again, unless it has been compacted. */
export function afterCrash(p: Partition, node: number): Partition {
    const replica = p.replicas[node];
    if (!replica || p.leader !== node) return p;
    const isCleaning = Object.keys(p.cleaner.offsetMap).length > 0;
    const { cleaner, entries } = isCleaning
        ? rollBackPass(p.cleaner, replica.entries)
        : { cleaner: p.cleaner, entries: replica.entries };
    const segments = cleaner.segments.filter((base) => base < replica.end || base <= cleaner.firstDirtyOffset);
    return { ...p, cleaner: { ...cleaner, segments }, replicas: { ...p.replicas, [node]: { ...replica, entries } } };
}

/** Moves the records in the event's offset range from the log to the list of removed records. */
export function removeRecords(
    c: CleanerState,
    entries: readonly LogRecord[],
    ns: number,
    m: Cleaned,
): { cleaner: CleanerState; entries: readonly LogRecord[] } {
    const [from, end] = [Number(m.offset), Number(m.offset) + Math.max(1, m.count)];
    const isRemoved = (e: LogRecord): boolean => e.offset >= from && e.offset < end;
    const removed = [
        ...c.removed,
        ...entries.filter(isRemoved).map((e) => ({ ...e, why: m.why, removedAt: ns })),
    ].slice(-removedMax);
    return { cleaner: { ...c, removed }, entries: entries.filter((e) => !isRemoved(e)) };
}
