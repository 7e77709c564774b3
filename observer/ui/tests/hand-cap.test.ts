import { expect, it } from 'vitest';
import { isRunning } from '../src/hand/state';
import hand from '../src/stages/cap/hand/hand';
import {
    agree,
    cut,
    discardedWrites,
    heal,
    isConsistent,
    isStale,
    links,
    read,
    replicas,
    resend,
    restartAs,
    timeout,
    valueAt,
    waitingAt,
    write,
} from '../src/stages/cap/hand/operations';
import { isolate3 } from '../src/stages/cap/hand/puzzles';
import { isCut } from '../src/stages/shared/links';
import type { NodeView } from '../src/wire/gen/cap_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';

const lab = 'cap';

testSolutions(lab, hand);

it('says that the wrong write vanished if the majority wrote last', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'vanish', [...isolate3, write(3), write(1), heal(1, 3), resend(1)]);
    expect(nearMiss).toContain('“zoo” vanished, but only one replica had it');
});

it('accepts a write that vanishes through one healed link', async () => {
    const moves = [cut(1, 2), cut(1, 3), write(3), write(1), heal(1, 2), resend(2), resend(2)];
    const { lesson, story } = await tryPuzzle(lab, hand, 'vanish', moves);
    expect(lesson, story).toContain('“zoo”');
});

it('does not take a crash for a refusal', async () => {
    const moves = [restartAs('sure'), ...isolate3, write(1), write(3), 'kill n3'];
    expect((await tryPuzzle(lab, hand, 'refuse', moves)).nearMiss).toContain('crashed replica');
});

it('draws whether a replica stored or ignored a value', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make('kill n3', write(1), 'restart n3');
    const titles = cluster.s.stage.messages.map(({ node, title }) => `${node} ${title}`);
    expect(titles).toEqual(expect.arrayContaining(['3 stops', '1 ignores “park”', '3 stores “zoo”']));
});

testRandomMoves(lab, hand, {
    count: 120,
    moves: (s) => [
        ...replicas.flatMap((node) =>
            waitingAt(s.stage, node) ? [timeout(node)] : [write(node), read(node), resend(node)],
        ),
        ...links.map(([a, b]) => (isCut(s.stage.cuts, a, b) ? heal(a, b) : cut(a, b))),
        ...(agree(s.stage) && replicas.every((node) => isRunning(s, node))
            ? [restartAs(isConsistent(s.stage) ? 'always' : 'sure')]
            : []),
    ],
    async check(cluster) {
        const { stage } = cluster.s;
        for (const [node, { copies, calls }] of await cluster.views<NodeView>()) {
            const shown = [valueAt(stage, node), waitingAt(stage, node) ? 1 : 0];
            expect(shown).toEqual([new TextDecoder().decode(copies[0]?.value), calls]);
        }
        const stale = stage.operations.filter((one) => !one.write && isStale(stage, one));
        expect([...discardedWrites(stage), ...stale].filter(({ consistent }) => consistent)).toEqual([]);
    },
});
