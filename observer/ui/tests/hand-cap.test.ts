import { expect, it } from 'vitest';
import { seriesOf } from '../src/hand/hand';
import hand from '../src/stages/cap/hand/hand';
import {
    cut,
    discardedWrites,
    heal,
    hueOf,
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
import { repeatInOtherMode, requestsIn } from '../src/stages/cap/hand/replay';
import { isCut } from '../src/stages/shared/links';
import type { NodeView } from '../src/wire/gen/cap_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';
import { boldIn } from './drawn-board';

const lab = 'cap';

testSolutions(lab, hand);

it('says that the wrong write vanished if the majority wrote last', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'vanish', [...isolate3, write(3), write(1), heal(1, 3), resend(1)]);
    expect(nearMiss).toContain('“zoo” vanished, but only one replica had it');
});

it('says why two writes in a row do not conflict', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'vanish', [write(1), write(3)]);
    expect(nearMiss).toContain('replica 3 already had “zoo”');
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
        await cluster.make(repeatInOtherMode);
        const { stage } = cluster.s;
        return requestsIn(cluster.s, isConsistent(stage)).map((one) => responseTo(stage, one).text);
    };
    await cluster.make(...isolate3, write(1), read(3), read(2));
    expect(await repeat()).toEqual(['OK', 'error', '“zoo”']);
    expect(replicas.map((node) => valueAt(cluster.s.stage, node))).toEqual(['zoo', 'zoo', 'park']);
    expect(await repeat()).toEqual(['OK', '“park”, stale', '“zoo”']);
});

it.each([
    [[read(1)], ['“park”']],
    [
        [...isolate3, write(1), read(3), write(3), heal(1, 3), heal(2, 3), resend(3)],
        ['OK, then lost', '“park”, stale', 'OK'],
    ],
])('keeps the first mode’s responses when their values are written again (%#)', async (moves, responses) => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(...moves, repeatInOtherMode);
    expect(requestsIn(cluster.s, false).map((one) => responseTo(cluster.s.stage, one).text)).toEqual(responses);
    expect(requestsIn(cluster.s, true)).toHaveLength(responses.length);
});

it('repeats a kill and a restart, and stops repeating when the learner makes another move', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make('kill n2', 'kill n3', write(1), 'restart n2', write(1), repeatInOtherMode);
    const start = cluster.s;
    expect(requestsIn(start, true).map((one) => responseTo(start.stage, one).text)).toEqual(['error', 'OK']);
    await cluster.make(restartAs('always'), write(1, 'park'));
    expect(seriesOf(repeatInOtherMode)?.(cluster.s, start)).toBe('kill n2');
    await cluster.make(read(1));
    expect(seriesOf(repeatInOtherMode)?.(cluster.s, start)).toBeNull();
});

it('does not call a request waiting after a change of mode has ended it', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(restartAs('sure'), ...isolate3, read(3), restartAs('always'));
    expect(cluster.story).not.toContain('has to resend');
});

it('never gives a new value the color of a stale one', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(...isolate3, write(1), write(1), write(1));
    const { stage } = cluster.s;
    expect(hueOf(stage, valueAt(stage, 1))).not.toBe(hueOf(stage, valueAt(stage, 3)));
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
    async check(cluster, html) {
        const { stage } = cluster.s;
        for (const [node, { copies, calls }] of await cluster.views<NodeView>()) {
            const shown = [...boldIn(html, `data-place="n${node}"`, 'p'), waitingAt(stage, node) ? 1 : 0];
            expect(shown).toEqual([new TextDecoder().decode(copies[0]?.value), calls]);
        }
        const stale = stage.operations.filter((one) => !one.write && isStale(stage, one));
        expect([...discardedWrites(stage), ...stale].filter(({ consistent }) => consistent)).toEqual([]);
    },
});
