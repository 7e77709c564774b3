import { expect, it } from 'vitest';
import { deliver } from '../src/hand/hand';
import { sortEvents } from '../src/stages/lamport-clock/causality';
import {
    billing,
    happensBefore,
    misplaced,
    send,
    shipping,
    skew,
    store,
    work,
} from '../src/stages/lamport-clock/hand/events';
import hand from '../src/stages/lamport-clock/hand/hand';
import type { NodeView } from '../src/wire/gen/lamport_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';
import { boldIn } from './drawn-board';

const lab = 'lamport-clock';
const nodes = [store, billing, shipping];

testSolutions(lab, hand);

it('says that a payment whose news arrived could be a real cause', async () => {
    const moves = [work(billing), send(billing, shipping), deliver(), work(shipping)];
    const { nearMiss } = await tryPuzzle(lab, hand, 'false-cause', moves);
    expect(nearMiss).toContain('could be a real cause');
});

it('accepts a false cause that is made by losing the later of two messages', async () => {
    const tell = send(billing, shipping);
    const moves = [tell, work(billing), tell, deliver({ serial: 2 }, '--drop'), deliver(), work(shipping)];
    const { lesson, story } = await tryPuzzle(lab, hand, 'false-cause', moves);
    expect(lesson, story).toContain('2 is less than 3');
});

it('needs a concurrent shipment before the one that knows of the payment', async () => {
    const relay = [send(billing, store), deliver(), send(store, shipping), deliver(), work(shipping)];
    const { nearMiss } = await tryPuzzle(lab, hand, 'vector-clock', [work(billing), ...relay]);
    expect(nearMiss).toContain('before it shipped');
    const tie = await tryPuzzle(lab, hand, 'vector-clock', [work(billing), work(shipping), ...relay]);
    expect(tie.nearMiss).toContain('timestamp 1, which is not larger');
    const fake = [send(billing, shipping), work(billing), deliver(), work(shipping)];
    const { lesson, story } = await tryPuzzle(lab, hand, 'vector-clock', [...fake, ...relay]);
    expect(lesson, story).toContain('has only 1');
});

it('keeps the other services’ vector entries across a restart', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(work(billing), send(billing, shipping), deliver(), 'kill n3', 'restart n3', work(shipping));
    expect(cluster.s.stage.events.at(-1)?.vector).toEqual([0, 2, 101]);
});

testRandomMoves(lab, hand, {
    moves: (s) => [
        ...nodes.map(work),
        ...nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => send(from, to))),
        ...s.held.flatMap(({ from, to, serial }) => [deliver({ from, to, serial }), deliver({ from, to }, '--drop')]),
        skew(10),
        skew(0),
    ],
    async check(cluster, html) {
        const { stage } = cluster.s;
        for (const [node, own] of await cluster.views<NodeView>())
            expect(boldIn(html, `data-place="n${node}"`, 'p')).toEqual([String(own.stamp?.number ?? 0)]);
        const latest = stage.events.at(-1)!;
        for (const earlier of stage.events.slice(0, -1))
            expect(earlier.vector.every((entry, i) => entry <= latest.vector[i]!)).toBe(
                happensBefore(cluster.s, earlier, latest),
            );
        const byTimestamp = sortEvents(stage.events, (e) => e.timestamp);
        expect([...misplaced(stage.events, byTimestamp)]).toEqual([]);
    },
});
