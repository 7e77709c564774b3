// What the drawing shows of a cluster at one instant.
import { hasArrived, progress, type Flight, type Trip } from '../shared/flights';
import { heldBy, type Cap, type Store, type Talk } from './cap';
import type { Details } from './messages';

const palette = ['var(--k-vote)', 'var(--k-data)', 'var(--k-control)'];

/** Each value keeps one color, which depends on the order in which the values were first written. */
export function colorOf(s: Cap, value: string): string {
    return palette[s.values.indexOf(value) % palette.length] ?? 'var(--ink-3)';
}

const requestsOf = (s: Cap, store: Store): Talk[] => s.talks.filter((t) => store.members.includes(t.replica));

/** A client's newest request to a cluster, unless that is a read which a later write has made irrelevant. */
export function lastRequest(s: Cap, store: Store, client: number, writesOnly = false): Talk | undefined {
    const requests = requestsOf(s, store);
    const lastWrite = requests.findLast((t) => t.saves)?.asked ?? Infinity;
    const request = requests.findLast((t) => t.client === client && (t.saves || !writesOnly));
    return request?.saves || (request?.asked ?? 0) >= lastWrite ? request : undefined;
}

/** The replica that a client used last. */
export const replicaOf = (s: Cap, store: Store, client: number): number | undefined =>
    requestsOf(s, store).findLast((t) => t.client === client)?.replica;

export interface Result {
    text: string;
    bad: boolean;
}

export function resultOf(s: Cap, store: Store, t: Talk): Result {
    if (t.told === 0) return { text: t.saves ? `is writing “${t.value}”` : 'is reading', bad: false };
    // A rejected write is no longer highlighted once the network has changed.
    if (t.refused && t.saves)
        return { text: `could not write “${t.value}”`, bad: t.asked >= (s.episodes.at(-1)?.at ?? 0) };
    if (t.refused) return { text: 'gets an error', bad: true };
    if (!t.saves) return { text: `reads “${t.value}”${t.old ? ' (stale)' : ''}`, bad: t.old };
    const isLost = store.members.every((node) => heldBy(s, node) !== t.value);
    return { text: `wrote “${t.value}”${isLost ? ' (overwritten)' : ''}`, bad: isLost };
}

/**
 * The newest message on each link since the last request or change to the network. Messages stay after they have
 * arrived, so that a paused picture shows how the request was served.
 */
export function messagesOf(s: Cap, store: Store, at: number, known: readonly Trip[] = s.flights): Flight<Details>[] {
    const request = requestsOf(s, store).at(-1);
    // A read before the first write only opens a connection.
    if (request && !request.saves && request.newest === '') return [];
    const changed = s.episodes.at(-1)?.at ?? 0;
    const since = Math.max(request?.asked ?? 0, changed);
    // Earlier requests leave retries and late replies behind, which would only distract from this one.
    const isLeftover = (f: Flight<Details>): boolean => {
        if (f.kind === 'query') return !request || request.asked < changed || ![f.from, f.to].includes(request.replica);
        return f.kind === 'replicate' && f.lost && !(request?.saves && request.value === f.value);
    };
    const current = s.flights.filter(
        (f) =>
            (f.sent >= since || (f.kind === 'replicate' && f.ended === 0)) &&
            (store.members.includes(f.from) || store.members.includes(f.to)) &&
            !isLeftover(f) &&
            // A reply replaces its request only once it is clearly on its way.
            progress(f, at, known) > 0.1,
    );
    return [...new Map(current.map((f) => [[f.from, f.to].sort((a, b) => a - b).join(), f])).values()];
}

/** The replicas that have taken part in a request so far: the one that received it, and those that it has reached. */
export function quorumOf(s: Cap, t: Talk): number[] {
    const during = s.flights.filter((f) => f.sent >= t.asked && hasArrived(f) && f.ended <= (t.told || Infinity));
    const others = t.saves
        ? during.filter((f) => f.kind === 'replicate' && f.from === t.replica).map((f) => f.to)
        : during.filter((f) => f.kind === 'query' && f.reply && f.to === t.replica).map((f) => f.from);
    return [...new Set([t.replica, ...others])];
}

/** The state at the moment when the last partition began, as if no request had followed. */
export function atPartition(s: Cap): Cap {
    const episode = s.episodes.findLast((e) => e.cut);
    return episode ? { ...s, held: episode.held, talks: s.talks.filter((t) => t.asked < episode.at), flights: [] } : s;
}
