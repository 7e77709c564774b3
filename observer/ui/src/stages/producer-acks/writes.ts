// What has happened to the producer's records. `last` is the state at the end of a replay, which knows when the
// messages that are in flight will arrive.
import { isDead } from '../../model/processes';
import { isGone, isSame } from '../kafka/lost';
import type { RowRecord } from '../kafka/partition/layout';
import type { Choice } from '../kafka/topics';
import type { Acks } from './acks';

/** The times of one attempt to write a record, in ns. A step that has not happened is undefined. */
export interface Write {
    record: Choice;
    sent: number;
    dropped?: number;
    leader?: number;
    appended?: number;
    copies: { node: number; sent: number; appended?: number }[];
    replied?: number;
    acknowledged?: number;
}

const BURST_NS = 50e6; // records that are produced within this time of each other are shown together
const BURST_MOST = 3;

/** A follower that has no records yet is known only from the ISR. */
export function replicasOf(s: Acks): number[] {
    const p = s.partitions[0];
    const nodes = [...Object.keys(p?.copies ?? {}).map(Number), ...(p?.inSync ?? [])];
    return [...new Set(nodes)].sort((a, b) => a - b);
}

/** The records that the producer sent most recently. */
export function newestOf(s: Acks): Choice[] {
    const newest = s.choices.at(-1);
    const together = (c: Choice) => c.acks === newest?.acks && newest.ns - c.ns < BURST_NS * (BURST_MOST - 1);
    return s.choices.slice(-BURST_MOST).filter((c) => c === newest || together(c));
}

/** Follows the record's latest attempt, as far as `last` knows it. */
export function writeOf(last: Acks, record: Choice): Write {
    const p = last.partitions[0];
    const sent = record.left;
    const final = last.choices.find((c) => c.event === record.event) ?? record;
    const retried = [...(final.before ?? []), final.left].find((ns) => ns > sent) ?? Infinity;
    const stored = Object.entries(p?.copies ?? {})
        .flatMap(([node, copy]) => copy.entries.map((entry) => ({ node: Number(node), entry })))
        .filter(({ entry }) => isSame(record, entry) && entry.at >= sent)
        .sort((a, b) => a.entry.at - b.entry.at);
    const first = stored[0];
    if (!first || first.entry.at > retried)
        return { record, sent, copies: [], dropped: last.drops.find((ns) => ns >= sent && ns < retried) };
    const { offset, at: appended } = first.entry;
    const responses = (p?.partings ?? []).filter(
        (one) => one.offset <= offset && offset < one.end && one.ns >= appended,
    );
    const copies = replicasOf(last).flatMap((node) => {
        const response = responses.find((one) => one.to === node);
        return response
            ? [{ node, sent: response.ns, appended: stored.find((one) => one.node === node)?.entry.at }]
            : [];
    });
    const replied = record.acks === 0 ? undefined : responses.find((one) => one.to === 0 && one.ns < retried)?.ns;
    return { record, sent, leader: first.node, appended, copies, replied, acknowledged: final.confirmed || undefined };
}

/** The records that the producer has discarded and that the current leader does not have. */
export const lostOf = (s: Acks): Choice[] => s.choices.filter((c) => isGone(s, s.partitions[0], c));

export function recordsOf(s: Acks, node: number, show: ReadonlySet<string>): RowRecord[] {
    const p = s.partitions[0];
    const copy = p?.copies[node];
    if (!p || !copy) return [];
    const life = s.members[node]?.life;
    const lost = lostOf(s);
    // No event reports the records that a power failure has erased, so they are left out after the restart.
    const erased = (at: number) => life !== 'powerless' && at < Math.min(s.outages[node] ?? 0, s.flushedSince);
    const stored = show.has('memory') ? copy.entries.filter((entry) => !erased(entry.at)) : copy.entries;
    const records = stored.map((entry): RowRecord => {
        const record: RowRecord = { offset: entry.offset, value: entry.value };
        const flushed = entry.at >= s.flushedSince;
        if (show.has('memory')) {
            if (life === 'powerless' && !flushed) return { ...record, state: 'lost', note: 'erased' };
            return flushed ? { ...record, note: 'on disk' } : { ...record, state: 'uncommitted', note: 'in memory' };
        }
        if (show.has('epochs')) record.note = `epoch ${s.epochs[`${node}/${entry.offset}`] ?? '?'}`;
        else if (node !== p.leader && lost.some((c) => isSame(c, entry))) return { ...record, state: 'lost' };
        return isDead(life) ? { ...record, state: 'offline' } : record;
    });
    // Truncated records stay visible, struck through, until the broker appends again.
    const truncated = p.dropped.filter((e) => e.offset >= copy.end && copy.event > (copy.entries.at(-1)?.event ?? 0));
    const mine = truncated.filter((e) => s.epochs[`${node}/${e.offset}`] !== undefined);
    return [...records, ...mine.map((e): RowRecord => ({ offset: e.offset, value: e.value, state: 'aborted' }))];
}

export function statusOf(s: Acks, record: Choice): { text: string; tone: string; kept: boolean } {
    const rejection = s.refusals.findLast((one) => one.ns >= record.ns && one.name === 'NOT_ENOUGH_REPLICAS');
    if (record.confirmed > 0) return { text: 'acknowledged, copy discarded', tone: 'ok-text', kept: false };
    if (record.gaveUp > 0) return { text: 'failed with an error', tone: 'fault-text', kept: false };
    if (record.acks === 0) return { text: 'sent, copy discarded', tone: '', kept: false };
    if (rejection) return { text: 'rejected, retrying', tone: 'fault-text', kept: true };
    return { text: record.tries > 1 ? 'retrying, copy kept' : 'waiting, copy kept', tone: 'accent-text', kept: true };
}
