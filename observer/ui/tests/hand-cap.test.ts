import { expect, it } from 'vitest';
import hand from '../src/stages/cap/hand/hand';
import {
    cut,
    discardedWrites,
    heal,
    isConsistent,
    isStale,
    links,
    read,
    replicas,
    resend,
    responseTo,
    restartAs,
    timeout,
    valueAt,
    waitingAt,
    write,
} from '../src/stages/cap/hand/operations';
import { isolate3 } from '../src/stages/cap/hand/puzzles';
import { replayInOtherMode, requestsIn } from '../src/stages/cap/hand/replay';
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
    expect(titles).toEqual(expect.arrayContaining(['1 ignores “park”', '3 stores “zoo”']));
});

it('completes a waiting read that is resent over a healed link, and draws the cuts and the repair', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(restartAs('sure'), ...isolate3, write(1), read(3), heal(2, 3));
    expect(waitingAt(cluster.s.stage, 3)).toBeDefined();
    await cluster.make(resend(3));
    expect(cluster.story).toContain('Replica 3 returned “zoo” after hearing from a quorum.');
    const dividers = cluster.s.stage.messages.filter(({ node }) => node === 0).map(({ title }) => title);
    expect(dividers).toEqual(['Link 1–3 is cut', 'Link 2–3 is cut', 'Link 2–3 is healed']);
});

it('repeats the same moves in the other mode, and back again', async () => {
    const cluster = await Cluster.start(lab, hand);
    const repeat = async (): Promise<string[]> => {
        for (const move of replayInOtherMode(cluster.s))
            if (typeof move !== 'function' || move(cluster.s) !== null) await cluster.make(move);
        const { stage } = cluster.s;
        return requestsIn(cluster.s, isConsistent(stage)).map((one) => responseTo(stage, one).text);
    };
    await cluster.make(...isolate3, write(1), read(3), read(2));
    expect(await repeat()).toEqual(['OK', 'error', '“cafe”']);
    expect(await repeat()).toEqual(['OK', '“cafe”, stale', '“beach”']);
});

testRandomMoves(lab, hand, {
    count: 120,
    moves: (s) => [
        ...replicas.flatMap((node) =>
            waitingAt(s.stage, node) ? [timeout(node), resend(node)] : [write(node), read(node), resend(node)],
        ),
        ...links.map(([a, b]) => (isCut(s.stage.cuts, a, b) ? heal(a, b) : cut(a, b))),
        restartAs(isConsistent(s.stage) ? 'always' : 'sure'),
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
