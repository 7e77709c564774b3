// Which guarantees a cluster has kept and what its reads cost, judging by the responses that its clients received.
import type { Way } from '../../wire/gen/cap_pb';
import type { Cap, Store, Talk } from './cap';

/** Each is undefined until a response has shown it. */
export interface Verdicts {
    available: boolean | undefined;
    consistent: boolean | undefined;
}

/** Judges the requests since the network last changed. */
export function verdictsOf(s: Cap, store: Store): Verdicts {
    const since = s.episodes.at(-1)?.at ?? 0;
    const done = s.talks.filter((t) => t.asked >= since && t.told > 0 && store.members.includes(t.replica));
    const reads = done.filter((t) => !t.saves);
    // One client proves nothing, because the other may be on the far side of a partition.
    const fromBoth = new Set(done.map((t) => t.client)).size >= Math.min(2, Object.keys(s.names).length);
    return {
        available: done.some((t) => t.refused) ? false : (done.length > 0 && fromBoth) || undefined,
        consistent: reads.length > 0 ? !reads.some((t) => t.old) : undefined,
    };
}

export interface Count {
    asked: number;
    answered: number;
    old: number;
}

/** How a store has treated one client, over all that is known. */
export function countOf(s: Cap, store: Store, client: number): Count {
    const told = s.talks.filter((t) => t.client === client && t.told > 0 && store.members.includes(t.replica));
    return {
        asked: told.length,
        answered: told.filter((t) => !t.refused).length,
        old: told.filter((t) => t.old).length,
    };
}

export interface Cost {
    way: Way;
    points: { way: number; took: number }[]; // ms: a message takes so long, a read so long
}

/** Reads while nothing was cut, by how long messages took then, to the nearest 10 ms: a point each. Of each client's the
    newest counts, and of those the quickest: who does not ask Raft's leader waits for one more round trip. */
export function costs(s: Cap): Cost[] {
    const whole = (t: Talk): boolean => !(s.episodes.findLast((e) => e.at <= t.asked)?.cut ?? false);
    return s.stores.map((store) => {
        const found = new Map<number, Record<number, number>>();
        for (const t of s.talks.filter(
            (t) => t.told > 0 && !t.saves && !t.refused && store.members.includes(t.replica) && whole(t),
        )) {
            const way = Math.round(t.usual / 1e7) * 10;
            found.set(way, { ...found.get(way), [t.client]: (t.told - t.asked) / 1e6 });
        }
        return {
            way: store.way,
            points: [...found]
                .map(([way, took]) => ({ way, took: Math.min(...Object.values(took)) }))
                .sort((a, b) => a.way - b.way),
        };
    });
}
