// Works out what has happened to the producer's records. Parameters named `last` hold the state at the end of the
// replay, which gives the arrival times of messages that are still in flight.
import { isDead } from '../../model/processes';
import { isRecordLost, isSameRecord } from '../kafka/lost-records';
import type { RowRecord } from '../kafka/partition/layout';
import { logEndOffset, type LogRecord, type ProducedRecord } from '../kafka/topics';
import type { Acks } from './acks';

/** The times of one attempt to write a record, in ns. A step that has not happened is undefined. */
export interface Write {
    record: ProducedRecord;
    sent: number;
    dropped?: number;
    leader?: number;
    appended?: number;
    fetches: { node: number; sent: number; appended?: number }[];
    replied?: number;
    acknowledged?: number;
}

const BURST_NS = 50e6; // Records that are produced within this time of each other are shown together.
const BURST_MAX_RECORDS = 3;

/** Returns the brokers that have a replica, including ISR members that have no records yet. */
export function replicaNodes(s: Acks): number[] {
    const p = s.partitions[0];
    const nodes = [...Object.keys(p?.replicas ?? {}).map(Number), ...(p?.inSync ?? []), ...(p?.assigned ?? [])];
    return [...new Set(nodes)].sort((a, b) => a - b);
}

/** The records that the producer sent most recently. */
export function latestBurst(s: Acks): ProducedRecord[] {
    const newest = s.produced.at(-1);
    const isInBurst = (c: ProducedRecord) =>
        c.acks === newest?.acks && newest.ns - c.ns < BURST_NS * (BURST_MAX_RECORDS - 1);
    return s.produced.slice(-BURST_MAX_RECORDS).filter((c) => c === newest || isInBurst(c));
}

/** Returns the timing of the latest attempt to write a record, based on the state `last`. */
export function reconstructWriteTiming(last: Acks, record: ProducedRecord): Write {
    const p = last.partitions[0];
    const sent = record.sentAt;
    const final = last.produced.find((c) => c.event === record.event) ?? record;
    const retried = [...(final.earlierSends ?? []), final.sentAt].find((ns) => ns > sent) ?? Infinity;
    const stored = Object.entries(p?.replicas ?? {})
        .flatMap(([node, replica]) => replica.entries.map((entry) => ({ node: Number(node), entry })))
        .filter(({ entry }) => isSameRecord(record, entry) && entry.at >= sent)
        .sort((a, b) => a.entry.at - b.entry.at);
    const first = stored[0];
    if (!first || first.entry.at > retried)
        return { record, sent, fetches: [], dropped: last.drops.find((ns) => ns >= sent && ns < retried) };
    const { offset, at: appended } = first.entry;
    const responses = (p?.responses ?? []).filter(
        (one) => one.offset <= offset && offset < one.end && one.ns >= appended,
    );
    const fetches = replicaNodes(last).flatMap((node) => {
        const response = responses.find((one) => one.to === node);
        return response
            ? [{ node, sent: response.ns, appended: stored.find((one) => one.node === node)?.entry.at }]
            : [];
    });
    const replied = record.acks === 0 ? undefined : responses.find((one) => one.to === 0 && one.ns < retried)?.ns;
    return { record, sent, leader: first.node, appended, fetches, replied, acknowledged: final.ackedAt || undefined };
}

/** The records that the producer has discarded and that the current leader does not have. */
export const lostRecords = (s: Acks): ProducedRecord[] => s.produced.filter((c) => isRecordLost(s, s.partitions[0], c));

export function replicaRecords(s: Acks, node: number): RowRecord[] {
    const p = s.partitions[0];
    const replica = p?.replicas[node];
    if (!p || !replica) return [];
    const life = s.members[node]?.life;
    const leaderLacks = (c: ProducedRecord) =>
        p.leader > 0 && !p.replicas[p.leader]?.entries.some((e) => isSameRecord(c, e));
    const lost = [...lostRecords(s), ...s.produced.filter((c) => c.acks === 0 && leaderLacks(c))];
    const records = replica.entries.map((entry): RowRecord => {
        const record: RowRecord = { offset: entry.offset, value: entry.value };
        if (node !== p.leader && lost.some((c) => isSameRecord(c, entry)))
            return { ...record, state: 'lost', subject: 'lost' };
        return isDead(life) ? { ...record, state: 'offline' } : record;
    });
    // Keep showing the records that the broker truncated, with a line through them, until it appends a new record.
    const truncated = p.truncated.filter(
        (e) => e.offset >= replica.end && replica.event > (replica.entries.at(-1)?.event ?? 0),
    );
    const mine = new Map(truncated.filter((e) => e.node === node).map((e) => [e.offset, e])).values();
    return [
        ...records,
        ...Array.from(mine, (e): RowRecord => ({ offset: e.offset, value: e.value, state: 'aborted' })),
    ];
}

/** Returns the values that the hands-on step's attempts have sent (D1, D2 and so on), except the latest. A log cannot be
 * reset, so leaving these out is what gives each attempt, and each later step, the same picture to start from. */
export const earlierAttempts = (s: Acks): string[] =>
    s.produced
        .map(({ value }) => value)
        .filter((value) => /^D\d+$/.test(value))
        .slice(0, -1);

export function producerStatus(s: Acks, record: ProducedRecord): { text: string; tone: string; kept: boolean } {
    const rejection = s.rejections.findLast((one) => one.ns >= record.ns && one.name === 'NOT_ENOUGH_REPLICAS');
    if (record.ackedAt > 0) return { text: 'acknowledged, copy discarded', tone: 'ok-text', kept: false };
    if (record.failedAt > 0) return { text: 'failed with an error', tone: 'fault-text', kept: false };
    if (record.acks === 0) return { text: 'sent, copy discarded', tone: '', kept: false };
    if (rejection) return { text: 'rejected, retrying', tone: 'fault-text', kept: true };
    return {
        text: record.attempts > 1 ? 'retrying, copy kept' : 'waiting, copy kept',
        tone: 'accent-text',
        kept: true,
    };
}

/** Returns the first offset at which the replicas' logs differ, or Infinity if they are the same. */
function firstDifference(s: Acks): number {
    const logs = replicaNodes(s).map((node) => s.partitions[0]?.replicas[node]?.entries ?? []);
    const isEverywhere = ({ offset, key, value }: LogRecord): boolean =>
        logs.every((log) => log.some((e) => e.offset === offset && e.key === key && e.value === value));
    return Math.min(...logs.map((log) => log.find((entry) => !isEverywhere(entry))?.offset ?? Infinity));
}

/** Forgets the records that were produced before `fromNs`. `start` is the first offset of the remaining ones, or an
 * earlier offset at which the replicas differ. */
export function withWritesSince(s: Acks, fromNs: number): { recent: Acks; start: number } {
    const produced = s.produced.filter((record) => record.ns >= fromNs);
    const p = s.partitions[0];
    const stored = Object.values(p?.replicas ?? {})
        .flatMap((replica) => replica.entries)
        .filter((entry) => entry.at >= fromNs && produced.some((record) => isSameRecord(record, entry)));
    const partitions = s.partitions.map((one) => ({
        ...one,
        truncated: one.truncated.filter((entry) => entry.at >= fromNs),
    }));
    return {
        recent: { ...s, produced, partitions },
        start: Math.min(p ? logEndOffset(p) : 0, firstDifference(s), ...stored.map((entry) => entry.offset)),
    };
}
