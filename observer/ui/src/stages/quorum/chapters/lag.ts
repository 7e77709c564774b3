// Measures each replica's lag in the trials of a batch. All durations start when the trial's write was acknowledged.
import type { Quorum } from '../quorum';

export interface ReplicaLag {
    node: number;
    lag: number; // Zero if the replica had stored the write before the acknowledgment.
    isPending: boolean; // The replica has not stored the write yet, so its lag is still growing.
    readAfter: number | undefined; // When the replica answered the read, if its reply was in the read quorum.
    hadWrite: boolean;
}

export interface LagTrial {
    stale: boolean;
    replicas: ReplicaLag[];
    freshest: ReplicaLag; // The replica in the read quorum with the least lag.
}

export function lagTrials(s: Quorum, batch: number, at: number): LagTrial[] {
    const [from = Infinity, to = Infinity] = s.batches.slice(batch).map(({ startedAt }) => startedAt);
    const finished = s.requests.filter((r) => r.startedAt >= from && r.startedAt < to && r.finishedAt > 0);
    return finished.flatMap((read): LagTrial[] => {
        // A trial's first write only sets the initial value.
        const write = !read.write && finished.findLast((r) => r.write && r.key === read.key);
        if (!write) return [];
        const replicas = write.exchanges.map(({ node, done }): ReplicaLag => {
            const reply = read.exchanges.find((leg) => leg.node === node && read.counted.includes(node));
            return {
                node,
                lag: Math.max(0, (done || at) - write.finishedAt),
                isPending: !done,
                readAfter: reply && reply.done - write.finishedAt,
                hadWrite: !!reply && reply.writes >= write.writes,
            };
        });
        const [freshest] = replicas.filter((one) => one.readAfter !== undefined).sort((a, b) => a.lag - b.lag);
        return freshest ? [{ stale: read.stale, replicas: replicas.sort((a, b) => a.node - b.node), freshest }] : [];
    });
}

/** Chooses the trial that shows the race best: a stale one if possible, with a lag near `typical` in its quorum. */
export function exampleTrial(trials: readonly LagTrial[], typical: number): LagTrial | undefined {
    const misfit = ({ replicas }: LagTrial): number =>
        Math.min(...replicas.map((one) => (one.readAfter === undefined ? Infinity : Math.abs(one.lag - typical))));
    // Prefer a trial in which several replicas lag visibly, and in which all of them have caught up.
    const clarity = ({ replicas }: LagTrial): number =>
        replicas.filter((one) => !one.isPending && one.lag > typical / 3).length;
    return trials.toSorted(
        (a, b) => Number(b.stale) - Number(a.stale) || clarity(b) - clarity(a) || misfit(a) - misfit(b),
    )[0];
}
