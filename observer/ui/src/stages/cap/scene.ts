// Selects the requests and messages that the picture shows for a cluster.
import { hasArrived, inFlight, progress, type Flight, type Trip } from '../shared/flights';
import { replicaValue, type Cap, type Store, type ClientRequest } from './cap';
import type { MessageDetails } from './messages';

export const palette = ['var(--k-vote)', 'var(--k-data)', 'var(--k-control)'];

/** Returns the color of a value. Colors are assigned in the order in which the values were first written. */
export function valueColor(s: Cap, value: string): string {
    return palette[s.values.indexOf(value) % palette.length] ?? 'var(--ink-3)';
}

const requestsToStore = (s: Cap, store: Store): ClientRequest[] =>
    s.requests.filter((t) => store.members.includes(t.replica));

/** Returns a client's latest request to a cluster. A read is ignored if a write has followed it. */
export function lastRequest(s: Cap, store: Store, client: number, writesOnly = false): ClientRequest | undefined {
    const requests = requestsToStore(s, store);
    const lastWrite = requests.findLast((t) => t.isWrite)?.startedAt ?? Infinity;
    const request = requests.findLast((t) => t.client === client && (t.isWrite || !writesOnly));
    return request?.isWrite || (request?.startedAt ?? 0) >= lastWrite ? request : undefined;
}

export const lastUsedReplica = (s: Cap, store: Store, client: number): number | undefined =>
    requestsToStore(s, store).findLast((t) => t.client === client)?.replica;

export interface Result {
    text: string;
    bad: boolean;
}

export function describeResult(s: Cap, store: Store, t: ClientRequest): Result {
    if (t.finishedAt === 0) return { text: t.isWrite ? `is writing “${t.value}”` : 'is reading', bad: false };
    // Highlight a rejected write only until the network next changes, for example when the partition heals.
    if (t.refused && t.isWrite)
        return { text: `could not write “${t.value}”`, bad: t.startedAt >= (s.periods.at(-1)?.at ?? 0) };
    if (t.refused) return { text: t.timedOut ? 'gets no answer' : 'gets an error', bad: true };
    if (!t.isWrite) return { text: `reads “${t.value}”${t.stale ? ' (stale)' : ''}`, bad: t.stale };
    const isLost = store.members.every((node) => replicaValue(s, node) !== t.value);
    return { text: `wrote “${t.value}”${isLost ? ' (overwritten)' : ''}`, bad: isLost };
}

/** Returns the newest message on each link since the last request or network change. It includes messages that have
 * already arrived, so that a paused picture shows how the request was served. */
export function visibleMessages(
    s: Cap,
    store: Store,
    at: number,
    known: readonly Trip[] = s.flights,
): Flight<MessageDetails>[] {
    const request = requestsToStore(s, store).at(-1);
    // Hide a read that precedes the first write, because its only purpose is to open a connection.
    if (request && !request.isWrite && request.newest === '') return [];
    const changed = s.periods.at(-1)?.at ?? 0;
    const since = Math.max(request?.startedAt ?? 0, changed);
    // Returns true for a retry or a late reply that belongs to an earlier request. These messages are hidden, because
    // they would distract from the current request.
    const isFromEarlierRequest = (f: Flight<MessageDetails>): boolean => {
        if (f.kind === 'query')
            return !request || request.startedAt < changed || ![f.from, f.to].includes(request.replica);
        return f.kind === 'replicate' && f.lost && !(request?.isWrite && request.value === f.value);
    };
    const underWay = inFlight(s.flights, at).filter((f) => f.ended === 0 && f.sent >= changed);
    const current = s.flights.filter(
        (f) =>
            (f.sent >= since || (f.kind === 'replicate' && underWay.includes(f))) &&
            (store.members.includes(f.from) || store.members.includes(f.to)) &&
            !isFromEarlierRequest(f) &&
            // Skip a message until it has traveled a tenth of the way, so that the link's previous message stays
            // visible until then.
            progress(f, at, known) > 0.1,
    );
    const isTooLate = (f: Flight<MessageDetails>): boolean => {
        const rejectedAt = s.rejectedAt[f.to] ?? 0;
        return f.kind === 'query' && !!f.reply && rejectedAt > since && rejectedAt < (f.ended || at);
    };
    const newest = new Map(current.map((f) => [[f.from, f.to].sort((a, b) => a - b).join(), f]));
    return [...newest.values()].map((f) => (isTooLate(f) ? { ...f, label: 'too late', failed: true } : f));
}

/** Returns the replica that received a request, and the other replicas that it has reached so far while serving the
 * request. */
export function participatingReplicas(s: Cap, t: ClientRequest): number[] {
    const during = s.flights.filter(
        (f) => f.sent >= t.startedAt && hasArrived(f) && f.ended <= (t.finishedAt || Infinity),
    );
    const others = t.isWrite
        ? during.filter((f) => f.kind === 'replicate' && f.from === t.replica).map((f) => f.to)
        : during.filter((f) => f.kind === 'query' && f.reply && f.to === t.replica).map((f) => f.from);
    return [...new Set([t.replica, ...others])];
}

/** Returns the state with its values and requests rolled back to the start of the last partition. */
export function stateAtPartitionStart(s: Cap): Cap {
    const period = s.periods.findLast((e) => e.partitioned);
    return period
        ? { ...s, held: period.held, requests: s.requests.filter((t) => t.startedAt < period.at), flights: [] }
        : s;
}
