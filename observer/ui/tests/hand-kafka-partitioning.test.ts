import { expect, it } from 'vitest';
import { isRunning } from '../src/hand/state';
import hand from '../src/stages/kafka-partitioning/hand/hand';
import {
    addPartition,
    consumers,
    keys,
    poll,
    processedRecords,
    send,
    usePartitioner,
} from '../src/stages/kafka-partitioning/hand/model';
import { broker } from '../src/stages/kafka/hand/clients';
import type { NodeView } from '../src/wire/gen/consumer_pb';
import type { NodeView as BrokerView } from '../src/wire/gen/kafka_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';
import { drawingIn, recordStates } from './drawn-logs';

const lab = 'kafka-partitioning';

testSolutions(lab, hand);

it('says that hashing has put both records into one partition', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'reorder', [send('hall'), send('hall'), poll(0), poll(0)]);
    expect(nearMiss).toContain('in one partition');
});

it.each(['reorder', 'grow'])(
    'says in %s that a lamp is wrong only until its last record is processed',
    async (name) => {
        const moves = [send('hall'), send('hall'), poll(0), poll(0), 'kill n3', 'restart n3', poll(0)];
        expect((await tryPuzzle(lab, hand, name, moves)).nearMiss).toContain('final state');
    },
);

it('accepts a key that moves because the partitioner changes', async () => {
    const moves = [send('stairs'), usePartitioner('round-robin'), send('stairs'), poll(0), poll(2)];
    const { lesson, story } = await tryPuzzle(lab, hand, 'reorder', moves);
    expect(lesson, story).toContain('stairs lamp stays on');
});

it('does not credit an order that round-robin kept by luck', async () => {
    const sends = ['hall', 'kitchen', 'porch', 'hall'].map(send);
    const moves = [usePartitioner('round-robin'), ...sends, poll(1), poll(0), poll(0)];
    expect((await tryPuzzle(lab, hand, 'keep-order', moves)).nearMiss).toContain('luck');
});

it('lets a hot key delay only a key in the same partition', async () => {
    const busy = ['porch', 'porch', 'porch'].map(send);
    expect((await tryPuzzle(lab, hand, 'hot-key', [...busy, send('hall')])).nearMiss).toContain('own partition');
    expect((await tryPuzzle(lab, hand, 'hot-key', [...busy, send('stairs')])).lesson).toContain('hot key “porch”');
});

it('shows a restarted consumer’s records as a replay, not as reordering', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(send('hall'), send('hall'), poll(0), poll(0), 'kill n3', 'restart n3', poll(0));
    expect(processedRecords(cluster.s)).toMatchObject([
        { serial: 1, replay: false },
        { serial: 2, replay: false },
        { serial: 1, replay: true, overtaker: undefined },
    ]);
});

it('does not credit a new partition for what round-robin did', async () => {
    const moves = [addPartition, usePartitioner('round-robin'), send('hall'), send('hall'), poll(1), poll(0)];
    expect((await tryPuzzle(lab, hand, 'grow', moves)).nearMiss).toContain('did not hash');
});

it('holds back the next move from the moment that a new partition is requested', async () => {
    const cluster = await Cluster.start(lab, hand);
    const { stage } = cluster.s;
    await cluster.make(addPartition);
    expect(hand.settled({ ...cluster.s, stage })).toBe(false);
});

testRandomMoves(lab, hand, {
    moves: ({ stage }) => [
        ...(stage.partitions.length < consumers.length ? [addPartition] : []),
        ...keys.map(send),
        ...stage.partitions.map((_, i) => poll(i)),
        ...['murmur2', 'round-robin'].map(usePartitioner),
    ],
    async check(cluster, html) {
        const views = await cluster.views();
        const { s } = cluster;
        const drawn = (partition: number): string[] => recordStates(drawingIn(html, `Partition ${partition}`));
        for (const { overtaker, partition } of processedRecords(s)) expect(overtaker?.partition).not.toBe(partition);
        for (const { partition, end } of isRunning(s, broker) ? (views.get(broker) as BrokerView).partitions : [])
            expect(drawn(partition)).toHaveLength(Number(end));
        for (const node of consumers.filter((one) => isRunning(s, one)))
            for (const { partition, offset } of (views.get(node) as NodeView).positions)
                expect(drawn(partition).filter((state) => state === 'faded')).toHaveLength(Math.max(0, Number(offset)));
    },
});
