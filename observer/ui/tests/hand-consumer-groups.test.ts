import { expect, it } from 'vitest';
import { isRunning } from '../src/hand/state';
import hand from '../src/stages/consumer-groups/hand/hand';
import {
    commit,
    consumers,
    expire,
    hasJoined,
    join,
    leave,
    ownedBy,
    partitions,
    poll,
    positionsOf,
    send,
    silentSessions,
} from '../src/stages/consumer-groups/hand/model';
import type { NodeView } from '../src/wire/gen/consumer_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';

const lab = 'consumer-groups';

testSolutions(lab, hand);

it('says that a killed member keeps its place until its session expires', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'twice', [poll(3, 0), 'kill n3', join(4)]);
    expect(nearMiss).toContain('its session has not expired');
});

it('accepts a duplicate that a rebalance causes without a crash', async () => {
    const { lesson, story } = await tryPuzzle(lab, hand, 'twice', [poll(3, 1), join(4), poll(4, 1)]);
    expect(lesson, story).toContain('repeated it');
});

it('shows that a rebalance also pauses the partition that keeps its owner', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(join(4));
    expect(cluster.s.stage.readers.map(String)).toEqual(['3,0,3', '3,0,4']);
});

testRandomMoves(lab, hand, {
    moves: (s) => [
        ...partitions.map(send),
        ...consumers.flatMap((node) => [
            hasJoined(s, node) ? leave(node) : join(node),
            ...ownedBy(s, node).flatMap((p) => [poll(node, p), commit(node)]),
        ]),
        ...silentSessions(s).flatMap(({ node }) => [expire(node), expire(node)]),
    ],
    async check(cluster) {
        const views = await cluster.views();
        for (const node of consumers.filter((one) => isRunning(cluster.s, one))) {
            const reported = (views.get(node) as NodeView).positions.map(({ partition, offset }) => [
                partition,
                Number(offset),
            ]);
            expect(positionsOf(cluster.s, node)).toEqual(Object.fromEntries(reported));
        }
    },
});
