// Tracks the newest write that a leader has sent to each follower, and the follower's acknowledgment. This lets the
// walkthrough keep drawing these messages after they have arrived.
import { end, type Flight } from './flights';

export interface Replication {
    entry: Flight;
    ack?: Flight;
}

/** Records the writes and acknowledgments among the newly sent messages in `flights`. `match` is the log index that
 * they acknowledge, or 0 if they are not acknowledgments. */
export function recordReplicationSend(
    all: readonly Replication[],
    flights: readonly Flight[],
    match: number,
): Replication[] {
    // Ignore a write that the leader resends after the follower has already sent its acknowledgment.
    const isResent = (f: Flight): boolean =>
        all.some(
            ({ entry, ack }) =>
                ack &&
                entry.from === f.from &&
                entry.to === f.to &&
                entry.write === f.write &&
                entry.lastIndex >= f.lastIndex,
        );
    const entries = flights.filter((f) => f.write !== '' && !isResent(f));
    const kept = all.filter((r) => !entries.some((f) => f.from === r.entry.from && f.to === r.entry.to));
    const answered = kept.map((r) => {
        const ack = flights.find((f) => f.from === r.entry.to && f.to === r.entry.from);
        return ack && !r.ack && match >= r.entry.lastIndex ? { ...r, ack } : r;
    });
    return [...answered, ...entries.map((entry) => ({ entry }))];
}

export function recordReplicationArrival(
    all: readonly Replication[],
    send: number,
    to: number,
    at: number,
): Replication[] {
    const markArrived = (f: Flight): Flight => end([f], send, to, { arrived: at })?.[0] ?? f;
    return all.map((r) => (r.ack ? { ...r, ack: markArrived(r.ack) } : { entry: markArrived(r.entry) }));
}
