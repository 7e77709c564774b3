import { expect, it } from 'vitest';
import { isRunning } from '../src/hand/state';
import { rumorKey } from '../src/stages/gossip/packets';
import hand from '../src/stages/gossip/hand/hand';
import { countPushes, informed, nodesOf, reachOf } from '../src/stages/gossip/hand/epidemic';
import {
    exchange,
    publish,
    pushTo,
    round,
    runAntiEntropy,
    runToEnd,
    setFanout,
    setLimit,
    setLoss,
} from '../src/stages/gossip/hand/moves';
import type { NodeView } from '../src/wire/gen/gossip_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';

const lab = 'gossip';

testSolutions(lab, hand);

it('counts the nodes that an update missed', async () => {
    const { lesson } = await tryPuzzle(lab, hand, 'die-out', [setLimit(1), publish, pushTo(2), pushTo(1)]);
    expect(lesson).toContain('missed 30 nodes');
});

it('does not take the last message of a chain for the end of the update', async () => {
    const { lesson } = await tryPuzzle(lab, hand, 'die-out', [setLimit(1), publish, ...[2, 3, 4].map(pushTo)]);
    expect(lesson).toBe('');
});

it('gives no credit for an update that a crash has erased', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'die-out', [publish, 'kill n1', 'restart n1']);
    expect(nearMiss).toContain('was killed');
});

it('reports only the latest update, although a message also carries earlier ones', async () => {
    const { story } = await tryPuzzle(lab, hand, 'spread', [publish, pushTo(2), publish, pushTo(2)]);
    expect(story.match(/which informed a new node/g)).toHaveLength(2);
});

it('gives each round one sentence, and no credit if the learner chose a peer', async () => {
    const moves = [setFanout(4), setLimit(4), publish, pushTo(2), runToEnd];
    const { nearMiss, story } = await tryPuzzle(lab, hand, 'fanout', moves);
    expect(nearMiss).toContain('You helped');
    expect(story.match(/ sent \d+ message/g)?.length, story).toBe(story.match(/^> .* round/gm)?.length);
});

it('judges a fast update by what it has cost in the end', async () => {
    const { nearMiss, story } = await tryPuzzle(lab, hand, 'fanout', [setFanout(8), publish, runToEnd]);
    expect(nearMiss, story).toMatch(/sent 2\d\d gossip messages/);
});

it.each([1, 8])('gives no credit if anti-entropy does all the work, with a limit of %i', async (limit) => {
    const { nearMiss, story } = await tryPuzzle(lab, hand, 'anti-entropy', [setLimit(limit), publish, runAntiEntropy]);
    expect(nearMiss, story).toContain('Gossip alone informed only 1 node');
});

it('compares only finished updates, and accounts for every message', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(setLoss(0.3), setLimit(2), publish, round, publish, runToEnd);
    const { finished, run } = cluster.s.stage;
    const count = (outcome: 'new' | 'duplicate' | 'lost'): number => countPushes(run.rounds, outcome);
    expect(finished.map(({ update }) => update)).toEqual([2]);
    expect(count('new')).toBe(informed(cluster.s.stage) - 1);
    expect(count('new') + count('duplicate') + count('lost')).toBe(2 * informed(cluster.s.stage));
    await cluster.make(runAntiEntropy, 'kill n5');
    expect(cluster.s.stage.finished.map(reachOf)).toEqual([reachOf(run), 32]);
    expect(await cluster.draw(0)).toMatch(/\+ \d+\sexchanges/);
});

it('loses a message to a dead node, and informs that node again after its restart', async () => {
    const moves = [publish, pushTo(2), 'kill n1', pushTo(1), 'restart n1', pushTo(1)];
    const { story } = await tryPuzzle(lab, hand, 'spread', moves);
    expect(story).toMatch(/lost the update.*which did not arrive.*which informed a new node/s);
});

testRandomMoves(lab, hand, {
    moves: (s) => [
        ...[publish, round, round, round, exchange(3), exchange(8), pushTo(2), pushTo(3), setLoss(0.3)],
        ...(nodesOf(s.stage).every((node) => isRunning(s, node)) ? [setFanout(2), setLimit(2)] : []),
    ],
    async check(cluster, html) {
        const key = cluster.s.stage.rumors.at(-1)?.key;
        for (const [node, own] of await cluster.views<NodeView>())
            expect(new RegExp(`data-place="n${node}"[^>]*data-condition="(spreading|stopped)"`).test(html)).toBe(
                own.latest.some((news) => rumorKey(news) === key),
            );
    },
});
