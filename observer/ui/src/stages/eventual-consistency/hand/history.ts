// Remembers every like and every delivery, so that the board can show which likes a total includes.
import { extend } from '../../../hand/extend';
import type { HandState } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import type { Changed, Merged, Message } from '../../../wire/gen/eventual_pb';
import { eventual, type Eventual } from '../eventual';
import { decodeEntries, decodeText, type Entry } from '../key-state';

/** Each merge rule has its own key. The lab creates `plain` as a last-write-wins register. */
export type Key = 'plain' | 'likes';
export type Copy = Record<Key, readonly Entry[]>;

export interface Like {
    event: number;
    node: number;
    key: Key;
    before: readonly Entry[];
    after: readonly Entry[];
}

export interface Arrival {
    event: number;
    node: number;
    from: number;
    send: number;
    duplicate: boolean;
    before: Copy;
    received: Copy;
    after: Copy;
}

interface Added {
    likes: readonly Like[];
    arrivals: readonly Arrival[];
    changed: Record<Key, number>; // The latest event that changed a replica's copy of each key.
}
export type History = Eventual & Added;
export type State = HandState<History>;

export const replicas = [1, 2, 3];
/** A replica has the color of its column in a G-counter. */
export const hueOf = (node: number): string => `var(--k-${['request', 'vote', 'data'][node - 1] ?? 'control'})`;
export const like = (node: number, key: Key = 'plain'): string => `do n${node} ask INCR ${key}`;
export const sync = (from: number, to: number): string => `do n${from} sync n${to}`;

export const copyAt = (s: Eventual, node: number): Copy => ({
    plain: s.states[node]?.plain?.entries ?? [],
    likes: s.states[node]?.likes?.entries ?? [],
});

export function copyIn(sent: Happening | undefined): Copy {
    const kind = (sent?.message as Message | undefined)?.kind;
    const states = kind?.case === 'board' || kind?.case === 'change' ? kind.value.states : [];
    const entries = (key: Key): Entry[] => states.filter((one) => decodeText(one.key) === key).flatMap(decodeEntries);
    return { plain: entries('plain'), likes: entries('likes') };
}

/** A register has one entry with its total, and a counter has one entry for each incarnation of a replica. */
export const total = (entries: readonly Entry[]): number =>
    entries.reduce((sum, entry) => sum + (Number(entry.word) || entry.sum), 0);
export const counts = (entries: readonly Entry[]): number[] =>
    replicas.map((node) => total(entries.filter(({ by }) => by === node)));
export const countsLabel = (entries: readonly Entry[]): string => `[${counts(entries).join(',\u00a0')}]`;
export const writtenAt = ([entry]: readonly Entry[]): string => `${((entry?.time ?? 0) / 1e9).toFixed(2)}\u00a0s`;

const version = (entries: readonly Entry[]): string => entries.map(({ id, count }) => `${id} ${count}`).join();
export const isSame = (a: readonly Entry[], b: readonly Entry[]): boolean => version(a) === version(b);
export const hasConverged = (s: Eventual, key: Key): boolean =>
    replicas.every((node) => isSame(copyAt(s, node)[key], copyAt(s, 1)[key]));
export const showSameTotal = (s: Eventual, key: Key): boolean =>
    new Set(replicas.map((node) => total(copyAt(s, node)[key]))).size === 1;
export const keyInUse = (s: History): Key | undefined => s.likes.at(-1)?.key;
export const likesOf = (s: History, key: Key): Like[] => s.likes.filter((one) => one.key === key);

/** Returns the likes that a register's total includes, oldest first. Each was added on top of the previous one. */
export function includedLikes(s: History, register: readonly Entry[]): Like[] {
    const included: Like[] = [];
    for (const one of likesOf(s, 'plain').reverse())
        if (isSame(one.after, included[0]?.before ?? register)) included.unshift(one);
    return included;
}

/** Returns the likes that either side of a merge included, and that its result does not. */
export function discardedBy(s: History, { before, received, after }: Arrival): Like[] {
    const kept = includedLikes(s, after.plain);
    const known = new Set([before, received].flatMap(({ plain }) => includedLikes(s, plain)));
    return [...known].filter((one) => !kept.includes(one));
}

/** A discarded like can return, if a replica that still counts it writes the newest total. */
export function lostLikes(s: History): Set<Like> {
    const [newest = []] = replicas
        .map((node) => copyAt(s, node).plain)
        .sort(([a], [b]) => (b?.time ?? 0) - (a?.time ?? 0));
    const kept = includedLikes(s, newest);
    return new Set(s.arrivals.flatMap((arrival) => discardedBy(s, arrival)).filter((one) => !kept.includes(one)));
}

export function keyOf(h: Happening): Key | undefined {
    const key = decodeText((h.message as Changed | Merged).now?.key ?? new Uint8Array());
    return key === 'plain' || key === 'likes' ? key : undefined;
}

function apply(s: History, h: Happening, old: History): Partial<History> | undefined {
    const { ordinal: event, node } = h;
    const [before, after] = [copyAt(old, node), copyAt(s, node)];
    if (h.event.body.case === 'receive') {
        const duplicate = s.arrivals.some((one) => one.send === h.cause && one.node === node);
        const { from } = h.event.body.value;
        const arrival = { event, node, from, send: h.cause, duplicate, before, received: copyIn(h), after };
        return { arrivals: [...s.arrivals, arrival] };
    }
    const key = (h.type === 'eventual.Changed' || h.type === 'eventual.Merged') && keyOf(h);
    if (!key) return undefined;
    const changed = isSame(before[key], after[key]) ? s.changed : { ...s.changed, [key]: event };
    if (h.type === 'eventual.Merged') {
        const arrival = s.arrivals.findLast((one) => one.node === node);
        return { changed, arrivals: s.arrivals.map((one) => (one === arrival ? { ...one, after } : one)) };
    }
    if ((h.message as Changed).by !== 1n) return { changed };
    return { changed, likes: [...s.likes, { event, node, key, before: before[key], after: after[key] }] };
}

export const history = extend<Eventual, Added>(eventual, {
    initial: { likes: [], arrivals: [], changed: { plain: 0, likes: 0 } },
    apply,
});
