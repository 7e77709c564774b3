import type { Hand } from '../../../hand/hand';
import { isRunning } from '../../../hand/state';
import { list, many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import { Verb, type Answered, type Asked, type Refused } from '../../../wire/gen/hashing_pb';
import { hashSpace } from '../angles';
import { hashing, usesModulo, type Hashing } from '../hashing';
import { decodeText, listKeys } from '../keys';
import { isMigrating, letterOf, migrationOf, needlessMoves, pointsOf, type State } from './migration';
import { puzzles } from './puzzles';

function describeRequest(h: Happening, s: State): string | undefined {
    if (h.type === 'hashing.Asked') {
        const { key, place, of, rest, owners } = h.message as Asked;
        const owner = letterOf(owners[0] ?? 0);
        return s.stage.clusters.some(usesModulo)
            ? `The key ${decodeText(key)} hashes to ${place.toLocaleString('en-US')}. Dividing by ${of} leaves a remainder of ${rest}, which selects server ${owner}.`
            : `The hash of ${decodeText(key)} lies ${Math.round((place / hashSpace) * 100)}% of the way around from the top. Its successor is server ${owner}.`;
    }
    if (h.type === 'hashing.Answered') {
        const { key, by, verb } = h.message as Answered;
        return `Server ${letterOf(by)} ${verb === Verb.GET ? 'answered the read of' : 'wrote'} ${decodeText(key)}.`;
    }
    if (h.type !== 'hashing.Refused') return undefined;
    const { key, silent } = h.message as Refused;
    return `The request for ${decodeText(key)} failed${silent ? `, because server ${letterOf(silent)} did not answer` : ''}.`;
}

function describePlacement(points: number): string {
    if (points === 0)
        return 'Each key’s hash is now divided by the number of servers, and the remainder selects its server.';
    if (points === 1) return 'Keys and servers are now hashed onto the same ring.';
    return `Each server now has ${points} positions on the ring, which are called virtual nodes.${points < 10 ? ' With so few, the load can still be uneven.' : ''}`;
}

function describe(h: Happening, s: State, before: State): string | undefined {
    const m = h.type === 'hashing.Settled' && !migrationOf(before) && migrationOf(s);
    if (!m) return describeRequest(h, s);
    const server = m.joined ?? m.left;
    if (!server) return describePlacement(pointsOf(s));
    if (m.joined && needlessMoves(m) === 0)
        return `Server ${letterOf(server)} joined and took over ${many(m.moves.length, 'key')}.`;
    const change = `Server ${letterOf(server)} ${m.joined ? 'joined' : 'left'}`;
    const receivers = [...new Set(m.moves.map(({ to }) => letterOf(to)))].sort();
    return `${change}, and ${m.moves.length > 0 ? `${many(m.moves.length, 'key')} moved to ${list(receivers)}` : 'no key moved'}.`;
}

export default {
    reducer: hashing,
    puzzles,
    describe,
    // A migration waits for a server that is down.
    settled: (s) =>
        s.stage.requests.every(({ node }) => !isRunning(s, node)) &&
        s.stage.clusters.every(
            (c) => listKeys(c.keys).length > 0 && (!isMigrating(c) || c.members.some((node) => !isRunning(s, node))),
        ),
} satisfies Hand<Hashing>;
