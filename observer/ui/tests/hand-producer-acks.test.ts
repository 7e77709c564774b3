import { expect, it } from 'vitest';
import { isRunning } from '../src/hand/state';
import hand from '../src/stages/producer-acks/hand/hand';
import {
    expire,
    fetch,
    hasQuorum,
    isrOf,
    leaderOf,
    logOf,
    producer,
    replicas,
    send,
    setAcks,
    setMinimum,
    watermarkOf,
} from '../src/stages/producer-acks/hand/model';
import type { NodeView } from '../src/wire/gen/kafka_pb';
import type { NodeView as ProducerView } from '../src/wire/gen/producer_pb';
import { testRandomMoves, testSolutions, tryPuzzle } from './by-hand';

const lab = 'producer-acks';

testSolutions(lab, hand);

it('says that a killed follower stays in the ISR until its session expires', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'all-means-one', [setAcks('all'), 'kill n2', 'kill n3', send]);
    expect(nearMiss).toContain('stays in the ISR');
});

it('accepts followers that leave the ISR by restarting while the record waits', async () => {
    const moves = [setAcks('all'), send, 'kill n2', 'restart n2', 'kill n3', 'restart n3'];
    const { lesson, story } = await tryPuzzle(lab, hand, 'all-means-one', moves);
    expect(lesson, story).toContain('meant one broker');
});

it('does not count a record that failed after it was appended as rejected', async () => {
    const moves = [setAcks('all'), setMinimum('2'), send, 'kill n2', expire(2), 'kill n3', expire(3)];
    const { nearMiss, story } = await tryPuzzle(lab, hand, 'refuse', moves);
    expect(nearMiss, story).toContain('did not reject A');
});

it('lists a fetch before the acknowledgment that it causes', async () => {
    const { story } = await tryPuzzle(lab, hand, 'refuse', [setAcks('all'), send, fetch(2), fetch(3)]);
    expect(story).toMatch(/Broker 3 started fetching.*got the acknowledgment/s);
});

testRandomMoves(lab, hand, {
    moves: (s) => [
        ...(isRunning(s, leaderOf(s))
            ? [send, send, ...replicas.filter((node) => node !== leaderOf(s)).map(fetch)]
            : []),
        ...replicas.filter((node) => !isRunning(s, node)).flatMap((node) => [expire(node), expire(node)]),
        ...['1', 'all'].map(setAcks),
        ...['1', '2'].map(setMinimum),
    ],
    async check(cluster) {
        const views = await cluster.views();
        const { s } = cluster;
        for (const node of replicas.filter((one) => isRunning(s, one) && hasQuorum(s))) {
            const { leader, inSync = [], end, watermark } = (views.get(node) as NodeView).partitions[0] ?? {};
            expect([leaderOf(s), isrOf(s), logOf(s.stage, node).length]).toEqual([
                leader,
                inSync.toSorted(),
                Number(end),
            ]);
            if (node === leader) expect(watermarkOf(s)).toBe(Number(watermark));
        }
        if (!isRunning(s, producer)) return;
        const waiting = s.stage.writes.filter(({ status }) => status === 'waiting');
        expect(waiting).toHaveLength((views.get(producer) as ProducerView).waiting);
    },
});
