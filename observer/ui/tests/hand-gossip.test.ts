import { expect, it } from 'vitest';
import { isRunning } from '../src/hand/state';
import { rumorKey } from '../src/stages/gossip/packets';
import hand from '../src/stages/gossip/hand/hand';
import {
    deliveryAt,
    exchange,
    nodesOf,
    publish,
    pushTo,
    round,
    setFanout,
    setLimit,
} from '../src/stages/gossip/hand/spread';
import type { NodeView } from '../src/wire/gen/gossip_pb';
import { testRandomMoves, testSolutions, tryPuzzle } from './by-hand';

const lab = 'gossip';

testSolutions(lab, hand);

it('counts the nodes that a rumor missed', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'die-out', [setLimit(1), publish, pushTo(2), pushTo(1)]);
    expect(nearMiss).toContain('6 nodes uninformed');
});

it('does not take the last message of a complete chain for the end of the rumor', async () => {
    const { lesson } = await tryPuzzle(lab, hand, 'die-out', [
        setLimit(1),
        publish,
        ...[2, 3, 4, 5, 6, 7, 8].map(pushTo),
    ]);
    expect(lesson).toBe('');
});

it('accepts a rumor that misses another node', async () => {
    const { lesson, story } = await tryPuzzle(lab, hand, 'die-out', [
        setLimit(1),
        publish,
        ...[8, 7, 5, 4, 3, 2, 5].map(pushTo),
    ]);
    expect(lesson, story).toContain('missed node 6');
});

it('reports only the latest update, although a message also carries earlier ones', async () => {
    const { story } = await tryPuzzle(lab, hand, 'spread', [publish, publish, pushTo(2)]);
    expect(story.match(/Node 2 learned/g)).toHaveLength(1);
});

it('gives each round one sentence, and no credit if the learner chose a peer', async () => {
    const moves = [setFanout(4), setLimit(8), publish, pushTo(2), round, round, round];
    const { nearMiss, story } = await tryPuzzle(lab, hand, 'fanout', moves);
    expect(nearMiss).toContain('You helped');
    expect(story.match(/Round \d informed/g), story).toHaveLength(3);
});

it('credits an update that needs fewer than three rounds', async () => {
    const { lesson, story } = await tryPuzzle(lab, hand, 'fanout', [setFanout(7), setLimit(8), publish, round]);
    expect(lesson, story).not.toBe('');
});

it('publishes without node 1, and reports the messages that are sent to it', async () => {
    const moves = [setFanout(7), setLimit(8), 'kill n1', publish, pushTo(1), round];
    const { story } = await tryPuzzle(lab, hand, 'spread', moves);
    expect(story).toMatch(/Node 2 spent a message on node 1.*6 new nodes with 7 messages, of which 1 did not arrive/s);
});

testRandomMoves(lab, hand, {
    moves: (s) => [
        ...[publish, round, round, round, exchange(3), exchange(8), ...nodesOf(s).map(pushTo)],
        ...(nodesOf(s).every((node) => isRunning(s, node)) ? [setFanout(2), setLimit(8)] : []),
    ],
    async check(cluster) {
        const key = cluster.s.stage.rumors.at(-1)?.key;
        for (const [node, own] of await cluster.views<NodeView>())
            expect(deliveryAt(cluster.s, node) !== undefined).toBe(own.latest.some((news) => rumorKey(news) === key));
    },
});
