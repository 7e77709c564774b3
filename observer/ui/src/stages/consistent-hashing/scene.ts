// Computes the key counts and the labels that the views show for a cluster.
import { isDead } from '../../model/processes';
import { Way } from '../../wire/gen/hashing_pb';
import { ringMembers, placementAlgorithm, type Cluster, type Hashing } from './hashing';
import { listKeys, type Key } from './keys';

export const hasMoved = (c: Cluster, key: Key): boolean => key.ring > 0 && key.ring === c.ring?.number;

/** Returns how many of each server's keys the page does not know by name. A server with many keys reports their total,
 * but lists only some of them. */
export function unlistedKeyCounts(s: Hashing, c: Cluster): Map<number, number> {
    const known = new Map<number, number>();
    for (const key of listKeys(c.keys)) for (const node of key.holders) known.set(node, (known.get(node) ?? 0) + 1);
    return new Map(
        ringMembers(c).map((node) => [node, Math.max(0, (s.nodes[node]?.keys ?? 0) - (known.get(node) ?? 0))]),
    );
}

/** Returns the number of keys on each server. It ignores copies that a former owner has not deleted yet. */
export function keysPerServer(c: Cluster, unlisted?: ReadonlyMap<number, number>): Map<number, number> {
    const loads = new Map(ringMembers(c).map((node) => [node, unlisted?.get(node) ?? 0]));
    const copies = Math.max(1, c.ring?.now?.copies ?? 1);
    for (const key of listKeys(c.keys))
        for (const node of key.holders.slice(0, copies)) loads.set(node, (loads.get(node) ?? 0) + 1);
    return loads;
}

/** Returns the total number of keys, and how many of them moved when the ring last changed. */
export function countMoves(c: Cluster): { all: number; moved: number } {
    const keys = listKeys(c.keys);
    return { all: keys.length, moved: keys.filter((key) => hasMoved(c, key)).length };
}

/** Counts the keys whose replicas are all down. */
export const countUnavailableKeys = (s: Hashing, c: Cluster): number =>
    listKeys(c.keys).filter((key) => key.holders.every((node) => isDead(s.nodes[node]?.life))).length;

/** Returns the prefix of the key names, such as "photo" for photo:1 and photo:2. The default is "key". */
export function keyPrefix(c: Cluster): string {
    const [first] = c.keys.find((bucket) => bucket.size > 0)?.keys() ?? [];
    return first?.includes(':') ? (first.split(':')[0] ?? 'key') : 'key';
}

export interface AlgorithmLabel {
    title: string;
    short: string;
}

const algorithmLabels: Partial<Record<Way, AlgorithmLabel>> = {
    [Way.RENDEZVOUS]: { title: 'Rendezvous hashing', short: 'highest score wins' },
    [Way.JUMP]: { title: 'Jump hash', short: 'no ring or table' },
    [Way.MAGLEV]: { title: 'Maglev', short: 'a lookup table' },
};

/** The name of the cluster's algorithm, and a short description. */
export function describeAlgorithm(c: Cluster): AlgorithmLabel {
    const way = placementAlgorithm(c);
    const points = c.ring?.now?.points ?? 1;
    if (way === Way.REMAINDER) return { title: 'Hash mod N', short: `N = ${ringMembers(c).length}` };
    return (
        algorithmLabels[way] ?? {
            title: way === Way.BOUNDED ? 'Bounded loads' : 'Hash ring',
            short: points > 1 ? `${points} virtual nodes each` : 'one position per server',
        }
    );
}
