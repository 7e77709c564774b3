import type { Puzzle } from '../../../hand/hand';
import { list, many } from '../../../model/format';
import { isDead } from '../../../model/processes';
import { usesModulo, type Hashing } from '../hashing';
import {
    heirsOf,
    join,
    leave,
    letterOf,
    migrationOf,
    needlessMoves,
    pointsOf,
    read,
    useRing,
    wantedKey,
    type Migration,
    type State,
} from './migration';

const deadServers = (s: State): number => Object.values(s.cluster.processes).filter(({ life }) => isDead(life)).length;
const readOfWantedKey = (s: State, since: number): string | undefined =>
    s.stage.clusters[0]?.reads.findLast(({ key, event }) => key === wantedKey && event >= since)?.outcome;
const needless = (m: Migration): string =>
    `${many(needlessMoves(m), 'key')} moved between servers that had not changed.`;

export const puzzles: Puzzle<Hashing>[] = [
    {
        name: 'modulo',
        goal: 'Add one server, and make more than half of the keys move.',
        hint: 'Under hash mod N, a new server changes N for every key.',
        solved(s, since) {
            const m = migrationOf(s, since);
            return (
                m?.joined !== undefined &&
                m.moves.length > m.keys / 2 &&
                `${pointsOf(s) ? '' : 'A new N changes most remainders, so '}${m.moves.length} of ${m.keys} keys moved. A fair share for server ${letterOf(m.joined)} is only ${Math.round(m.keys / m.layout.nodes.length)}.`
            );
        },
        missed(s, since) {
            const m = migrationOf(s, since);
            return m?.joined !== undefined && `Only ${m.moves.length} of ${m.keys} keys moved.`;
        },
        solution: [join(4)],
    },
    {
        name: 'ring',
        goal: 'Add a third, fourth or fifth server so that keys move only to that server.',
        hint: 'Switch to the hash ring before the server joins.',
        solved(s, since) {
            const m = migrationOf(s, since);
            return (
                m?.joined !== undefined &&
                m.layout.nodes.length > 2 &&
                m.moves.length > 0 &&
                needlessMoves(m) === 0 &&
                `Server ${letterOf(m.joined)} took over ${many(m.moves.length, 'key')}, and every other key still has the same successor. That is consistent hashing.`
            );
        },
        missed(s, since) {
            const m = migrationOf(s, since);
            if (m?.joined && m.layout.nodes.length === 2)
                return 'With only two servers, the keys had nowhere else to go.';
            return m?.joined !== undefined && (m.moves.length > 0 ? needless(m) : 'No key moved at all.');
        },
        solution: [useRing(1), join(4)],
    },
    {
        name: 'owner',
        goal: `On the hash ring, kill just one server so that a read of ${wantedKey} fails.`,
        hint: `Go clockwise from ${wantedKey} to the next server. Kill that server, and then read the key.`,
        solved: (s, since) =>
            readOfWantedKey(s, since) === 'refused' &&
            deadServers(s) === 1 &&
            s.stage.clusters.every((c) => !usesModulo(c)) &&
            'No other server has this key. Real systems keep replicas on the next servers clockwise. Restart the server before you continue.',
        missed(s, since) {
            const outcome = readOfWantedKey(s, since);
            if (!outcome) return false;
            if (s.stage.clusters.some(usesModulo)) return 'The cluster is using hash mod N.';
            return outcome === 'refused'
                ? 'Exactly one server must be down.'
                : `The owner of ${wantedKey} is still running.`;
        },
        solution: [useRing(1), 'kill n1', read(wantedKey)],
    },
    {
        name: 'one-heir',
        goal: 'Remove one server so that server C inherits all of its keys. Keep at least two servers.',
        hint: 'On the hash ring, a server leaves its keys to the next server clockwise.',
        solved(s, since) {
            const m = migrationOf(s, since);
            const heirs = m ? heirsOf(m) : [];
            return (
                m?.left !== undefined &&
                heirs.map(letterOf).join() === 'C' &&
                m.layout.nodes.length > 1 &&
                `Server C was the only successor of server ${letterOf(m.left)}, so no other server shared the extra load.`
            );
        },
        missed(s, since) {
            const m = migrationOf(s, since);
            if (m?.left === undefined) return false;
            return m.layout.nodes.length > 1
                ? `Its keys went to ${list(heirsOf(m).map(letterOf))}.`
                : 'Only one server remains.';
        },
        solution: [useRing(1), leave(2)],
    },
    {
        name: 'virtual-nodes',
        goal: 'Now share the load. Remove a server so that at least three survivors inherit its keys, and no other key moves.',
        hint: 'With virtual nodes, a server has many positions, and each position has its own successor.',
        solved(s, since) {
            const m = migrationOf(s, since);
            return (
                m?.left !== undefined &&
                heirsOf(m).length >= 3 &&
                needlessMoves(m) === 0 &&
                `Server ${letterOf(m.left)} owned several ranges, so ${list(heirsOf(m).map(letterOf))} each took over some of them.`
            );
        },
        missed(s, since) {
            const m = migrationOf(s, since);
            if (m?.left === undefined) return false;
            if (m.layout.nodes.length < 3) return 'Fewer than three servers remain. Add some servers first.';
            return needlessMoves(m) > 0 ? needless(m) : `Its keys went to ${many(heirsOf(m).length, 'server')}.`;
        },
        solution: [useRing(100), join(4), join(5), leave(3)],
    },
];
