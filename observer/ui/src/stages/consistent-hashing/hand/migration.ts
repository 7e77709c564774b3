// The learner's moves, and what the latest change of the cluster did to the keys.
import type { HandState } from '../../../hand/state';
import type { Layout } from '../../../wire/gen/hashing_pb';
import { ringMembers, usesModulo, type Cluster, type Hashing } from '../hashing';
import { findKey, listKeys, type Key } from '../keys';

export type State = HandState<Hashing>;

export const letterOf = (node: number): string => String.fromCharCode(64 + node);
export const wantedKey = 'user:7';
export const hueOf = (node: number): string =>
    `var(${['--k-request', '--k-vote', '--k-data', '--k-control', '--k-beat'][(node + 4) % 5]})`;

export const join = (node: number): string => `do n${node} join`;
export const leave = (node: number): string => `do n${node} leave`;
export const useModulo = 'set all algorithm=remainder';
export const useRing = (points: number): string => `set all algorithm=ring virtual_nodes=${points}`;
/** Any server forwards a request, so it goes to the first one that is running. */
export const read =
    (key: string) =>
    (s: State): string | undefined => {
        const [node] = Object.entries(s.cluster.processes).find(([, { life }]) => life === 'running') ?? [];
        return node && `do n${node} ask GET ${key}`;
    };

export const ownerOf = (key: Key): number => key.holders[0] ?? 0;
export const isMigrating = (c: Cluster): boolean => c.ring?.before !== undefined && c.settled.length < c.members.length;

export interface Migration {
    event: number;
    layout: Layout;
    joined: number | undefined;
    left: number | undefined;
    keys: number;
    moves: { key: Key; from: number; to: number }[];
}

/** Returns the latest migration, once every server knows that it is complete. */
export function migrationOf(s: State, since = 0): Migration | undefined {
    const [c] = s.stage.clusters;
    if (!c?.ring?.now || !c.before || c.event < since || isMigrating(c)) return undefined;
    const [now, before, keys] = [ringMembers(c), c.before.nodes, listKeys(c.keys)];
    const moves = keys.flatMap((key) => {
        const old = findKey(c.keysBefore, key.name, key.place);
        return old && ownerOf(old) !== ownerOf(key) ? [{ key, from: ownerOf(old), to: ownerOf(key) }] : [];
    });
    return {
        ...{ event: c.event, layout: c.ring.now, keys: keys.length, moves },
        joined: now.find((node) => !before.includes(node)),
        left: before.find((node) => !now.includes(node)),
    };
}

/** Returns the migration that the latest command caused, if a server joined or left. */
export function resizeOf(s: State): Migration | undefined {
    const m = migrationOf(s, s.commands.at(-1)?.event);
    return (m?.joined ?? m?.left) ? m : undefined;
}

/** The number of ring positions per server, or 0 under hash mod N. */
export const pointsOf = ({
    stage: {
        clusters: [c],
    },
}: State): number => (c && !usesModulo(c) ? (c.ring?.now?.points ?? 0) : 0);

export const heirsOf = ({ moves, left }: Migration): number[] =>
    [...new Set(moves.filter(({ from }) => from === left).map(({ to }) => to))].sort();

/** The number of keys that moved between servers that neither joined nor left. */
export const needlessMoves = ({ moves, joined, left }: Migration): number =>
    moves.filter(({ from, to }) => from !== left && to !== joined).length;
