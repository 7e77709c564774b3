// Computes which server holds each key at the displayed time, and which keys move when the ring changes.
import { clamp } from '../../shared/geometry';
import type { Cluster } from '../hashing';
import { listKeys } from '../keys';

export interface PlacedKey {
    name: string;
    hash: number;
    owner: number;
    holders: readonly number[]; // the owner, followed by the other replicas
    from: number; // The key's server before the ring changed.
    to: number; // The key's server after the ring changed.
    moved: number; // The progress of the key's move, from 0 to 1.
}

/** Returns each key's server and the progress of its move at time `at`, sorted by hash. `end` is the cluster's state at
 * the end of the replay, and `travel` is how long a move takes. */
export function placeKeys(now: Cluster, end: Cluster, at: number, travel: number): PlacedKey[] {
    const later = new Map(listKeys(end.keys).map((key) => [key.name, key]));
    return listKeys(now.keys)
        .map((key): PlacedKey => {
            const final = later.get(key.name) ?? key;
            const moves = final.ring > 0 && final.ring === end.ring?.number;
            const owner = key.holders[0] ?? 0;
            return {
                name: key.name,
                hash: key.place,
                owner,
                holders: key.holders.slice(0, now.ring?.now?.copies || 1),
                from: moves ? final.from : owner,
                to: moves ? (final.holders[0] ?? owner) : owner,
                moved: moves ? clamp(0, 1 - (final.arrived - at) / travel, 1) : 0,
            };
        })
        .sort((a, b) => a.hash - b.hash);
}

/**
 * Assigns each key a cell in its server's box, before and after the ring change. Keys that do not move go at the
 * bottom.
 */
export function assignCells(keys: readonly PlacedKey[]): { before: number; after: number }[] {
    const settled = keys.toSorted((a, b) => Number(a.from !== a.to) - Number(b.from !== b.to));
    function numberWithinServer(ordered: readonly PlacedKey[], side: 'from' | 'to'): Map<PlacedKey, number> {
        const last: Record<number, number> = {};
        return new Map(ordered.map((key) => [key, (last[key[side]] = (last[key[side]] ?? -1) + 1)]));
    }
    const [before, after] = [numberWithinServer(keys, 'from'), numberWithinServer(settled, 'to')];
    return keys.map((key) => ({ before: before.get(key) ?? 0, after: after.get(key) ?? 0 }));
}

const colors = ['--k-request', '--k-vote', '--k-control', '--k-data', '--ink'];
export const serverColor = (cluster: Cluster, node: number): string =>
    `var(${colors[cluster.members.indexOf(node) % colors.length] ?? '--edge'})`;
export const serverLetter = (cluster: Cluster, node: number): string =>
    String.fromCharCode(65 + (cluster.members.indexOf(node) % 26));
