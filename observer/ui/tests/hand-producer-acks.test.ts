import { expect, it } from 'vitest';
import { isRunning } from '../src/hand/state';
import { acks } from '../src/stages/producer-acks/acks';
import hand from '../src/stages/producer-acks/hand/hand';
import {
    expire,
    fetch,
    hasQuorum,
    isrOf,
    leaderOf,
    logOf,
    outcomeOf,
    producer,
    replicas,
    send,
    setAcks,
    setMinimum,
    watermarkOf,
    type State,
} from '../src/stages/producer-acks/hand/model';
import type { NodeView } from '../src/wire/gen/kafka_pb';
import type { NodeView as ProducerView } from '../src/wire/gen/producer_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';
import { boldIn } from './drawn-board';

const lab = 'producer-acks';
const outcomesOf = (s: State): string[] => s.stage.writes.map((write) => outcomeOf(s, write));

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

it('shows that the leader hears from the last follower before it acknowledges', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(setAcks('all'), send, fetch(2), fetch(3));
    expect(cluster.story).toMatch(/Broker 3 asked the leader.*Broker 3 now has.*got the acknowledgment/s);
    const labels = cluster.s.accounts.flatMap(({ trips = [] }) => trips.map(({ label }) => label));
    expect(labels).toEqual(['A', 'fetch', 'A', 'has A', 'fetch', 'A', 'has A', 'ack A']);
});

it.each([
    { then: [fetch(3)], outcome: 'acknowledged, but lost' },
    { then: ['kill n2', expire(2)], outcome: 'acknowledged' },
])('does not call a record lost while an in-sync replica has it: $outcome', async ({ then, outcome }) => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(send, fetch(3), 'kill n1', expire(1));
    expect(outcomesOf(cluster.s)).toEqual(['acknowledged, but not on the leader']);
    await cluster.make(...then);
    expect(outcomesOf(cluster.s)).toEqual([outcome]);
});

it('follows a record with acks=0 until it is lost', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(setAcks('0'), send);
    expect(outcomesOf(cluster.s)).toEqual(['sent with acks=0']);
    await cluster.make('kill n1', expire(1));
    expect(outcomesOf(cluster.s)).toEqual(['sent with acks=0, but lost']);
});

it('removes a restarted follower from the ISR in every view while the leader is down', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make('kill n1', 'kill n2', 'restart n2');
    expect(cluster.fold(acks).partitions[0]?.inSync.toSorted()).toEqual([1, 3]);
});

testRandomMoves(lab, hand, {
    moves: (s) => [
        ...(isRunning(s, leaderOf(s))
            ? [send, send, ...replicas.filter((node) => node !== leaderOf(s)).map(fetch)]
            : []),
        ...replicas.filter((node) => !isRunning(s, node)).flatMap((node) => [expire(node), expire(node)]),
        ...['0', '1', 'all'].map(setAcks),
        ...['1', '2'].map(setMinimum),
    ],
    async check(cluster, html) {
        const views = await cluster.views();
        const { s } = cluster;
        for (const node of replicas.filter((one) => isRunning(s, one) && hasQuorum(s))) {
            const { leader, inSync = [], end, watermark } = (views.get(node) as NodeView).partitions[0] ?? {};
            expect([leaderOf(s), isrOf(s), logOf(s.stage, node).length]).toEqual([
                leader,
                inSync.toSorted(),
                Number(end),
            ]);
            const drawn = boldIn(html, `data-place="log ${node}"`, 'ol').slice(0, Number(end));
            expect(drawn).toEqual(logOf(s.stage, node).map(({ value }) => value));
            if (node === leader) expect(watermarkOf(s)).toBe(Number(watermark));
        }
        if (!isRunning(s, producer)) return;
        const waiting = s.stage.writes.filter(({ status }) => status === 'waiting');
        expect(waiting).toHaveLength((views.get(producer) as ProducerView).waiting);
    },
});
