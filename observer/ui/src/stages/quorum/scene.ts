// Selects the write and the read that the picture shows.
import type { Trip } from '../shared/flights';
import { isTrialKey, type Batch, type Quorum, type ReplicaExchange, type Request } from './quorum';
import { includes, storedVector, type Vector } from './vectors';

/** Returns the request to one replica and that replica's reply, as far as they have been sent. */
export function tripsOf({ coordinator }: Request, leg: ReplicaExchange): { request?: Trip; reply?: Trip } {
    const { node, requestEvent, replyEvent } = leg;
    const request = { from: coordinator, to: node, sent: leg.sent, ended: leg.arrived, lost: false };
    const reply = { from: node, to: coordinator, sent: leg.done, ended: leg.replyReceivedAt, lost: false };
    return {
        request: requestEvent ? { ...request, send: requestEvent } : undefined,
        reply: replyEvent ? { ...reply, send: replyEvent } : undefined,
    };
}

/** Returns the key of the user's latest command, or else the most recently written key that is not part of a trial. */
export const focusedKey = (s: Quorum): string =>
    s.focus.key ||
    ((s.requests.findLast((r) => r.write && !isTrialKey(r.key)) ?? s.requests.findLast((r) => !isTrialKey(r.key)))
        ?.key ??
        '');

/** Returns the key that the picture shows: the example trial's key if there is one, or else the focused key. */
export const displayedKey = (s: Quorum): string => s.example || focusedKey(s);

export const latestWrite = (s: Quorum, key = displayedKey(s)): Request | undefined =>
    s.requests.findLast((r) => r.write && r.key === key);

/** Returns the latest read of a key, unless it started before the latest write. */
export function latestRead(s: Quorum, key = displayedKey(s)): Request | undefined {
    const write = latestWrite(s, key);
    return s.requests.findLast((r) => !r.write && r.key === key && (!write || r.startedAt >= write.startedAt));
}

export const versionLabel = (writes: number): string => (writes > 0 ? `v${writes}` : 'none');

const writesTo = (s: Quorum, key: string): Request[] => s.requests.filter((r) => r.write && r.key === key && r.dot);
const newestIn = (writes: Request[], vector: Vector): number =>
    writes.findLastIndex(({ dot }) => dot && includes(vector, dot));

/** Concurrent writes can get the same number, so those of the second coordinator are marked with a prime, as in v1’. */
export function distinctLabel(s: Quorum, key: string, version: number, vector: Vector = []): string {
    const rivals = writesTo(s, key).filter(({ writes }) => writes === version);
    const coordinators = [...new Set(rivals.map(({ coordinator }) => coordinator))];
    const rank = coordinators.indexOf(rivals[newestIn(rivals, vector)]?.coordinator ?? 0);
    return versionLabel(version) + '’'.repeat(Math.max(0, rank));
}

export const requestLabel = (s: Quorum, { key, writes, dot, vector }: Request): string =>
    distinctLabel(s, key, writes, dot ? [dot] : vector);

export const replicaLabel = (s: Quorum, node: number, key: string): string =>
    distinctLabel(s, key, s.versions[node]?.[key] ?? 0, storedVector(s.vectors, node, key));

/** Whether a replica lacks a write, although its own version's number is at least as high. */
export function isConcurrent(s: Quorum, node: number, { key, dot, writes }: Request): boolean {
    const vector = storedVector(s.vectors, node, key);
    return !!dot && !!vector && !includes(vector, dot) && (s.versions[node]?.[key] ?? 0) >= writes;
}

/** The newest acknowledged version of a key. */
export const acknowledgedVersion = (s: Quorum, key: string): number =>
    Math.max(
        0,
        ...s.requests.filter((r) => r.write && r.key === key && r.finishedAt > 0 && !r.failed).map((r) => r.writes),
    );

/** A read is stale only if it missed a write that had been acknowledged before the read began. */
export function isStale(s: Quorum, read: Request): boolean {
    const writes = writesTo(s, read.key);
    const returned = read.vector ? newestIn(writes, read.vector) : Infinity;
    return writes.some(
        (r, i) =>
            r.finishedAt > 0 && !r.failed && r.finishedAt <= read.startedAt && (r.writes > read.writes || i > returned),
    );
}

/** Counts the replies toward a request's quorum. A node that stores a hint counts only in a sloppy quorum. */
export const countReplies = (s: Quorum, r: Request): number =>
    r.finishedAt
        ? r.counted.length
        : r.exchanges.filter((leg) => leg.replyReceivedAt > 0 && (leg.owner === 0 || s.settings.sloppy)).length;

/** The mean times at which a batch's requests got their first reply, their second reply, and so on. */
export function meanReplyTimes(s: Quorum, batch: Batch, write: boolean): number[] {
    const end = s.batches.find(({ startedAt }) => startedAt > batch.startedAt)?.startedAt ?? Infinity;
    const times = s.requests
        .filter((r) => r.write === write && isTrialKey(r.key) && r.startedAt >= batch.startedAt && r.startedAt < end)
        .filter((r) => !write || r.writes > 1) // A trial's first write only sets the initial value.
        .map((r) =>
            r.exchanges
                .map((leg) => leg.replyReceivedAt - r.startedAt)
                .filter((ns) => ns > 0)
                .sort((a, b) => a - b),
        );
    return Array.from({ length: s.settings.n }, (_, rank) => {
        const arrived = times.flatMap((replies) => replies[rank] ?? []);
        return arrived.reduce((sum, ns) => sum + ns, 0) / Math.max(1, arrived.length);
    });
}

/** Describes the writes that a node holds for unreachable replicas. */
export function hintLabel(s: Quorum, node: number, nameOf: (node: number) => string): string {
    const owners = new Set(
        s.hints.filter((hint) => hint.holder === node && !hint.delivered).map((hint) => nameOf(hint.owner)),
    );
    return owners.size > 0 ? `hint for ${[...owners].join(', ')}` : '';
}

/** Returns the replicas that were in both the write quorum and the read quorum. */
export function quorumOverlap(write: Request | undefined, read: Request | undefined): number[] {
    if (!write || !read || write.finishedAt === 0 || read.finishedAt === 0 || read.key !== write.key) return [];
    return read.counted.filter((n) => write.counted.includes(n));
}

function binomial(n: number, k: number): number {
    let ways = 1;
    for (let i = 0; i < k; i++) ways = (ways * (n - i)) / (i + 1);
    return k > n ? 0 : ways;
}

/** The probability that a read is stale if it starts `waited` nanoseconds after the acknowledgment. With strict
 * quorums, all R replies must come from the N − W replicas outside the write quorum, and those must still be storing
 * the write. */
export function staleProbability(s: Quorum, waited: number): number {
    const { n, r, w, storeDelay: store } = s.settings;
    const missing = binomial(n - w, r) / binomial(n, r);
    return store > 0 ? missing * Math.exp((-r * (waited + 2 * s.latency)) / store) : 0;
}
