import { expect, it } from 'vitest';
import { isRunning } from '../src/hand/state';
import hand from '../src/stages/exactly-once/hand/hand';
import {
    consumer,
    hasOpenTransaction,
    placeOrder,
    restartWith,
    step,
    worker,
} from '../src/stages/exactly-once/hand/model';
import { billsDuring } from '../src/stages/exactly-once/picture/work-periods';
import { topicRecords } from '../src/stages/exactly-once/pipeline';
import { broker, readBy } from '../src/stages/kafka/hand/clients';
import type { NodeView } from '../src/wire/gen/consumer_pb';
import type { NodeView as BrokerView } from '../src/wire/gen/kafka_pb';
import type { NodeView as WorkerView } from '../src/wire/gen/worker_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';
import { boldIn } from './drawn-board';
import { drawingIn, recordStates } from './drawn-logs';

const lab = 'exactly-once';
const steps = (count: number): string[] => Array.from({ length: count }, () => step);
const restart = `restart n${worker}`;

testSolutions(lab, hand);

it('says that a crash before the bill repeats nothing', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'twice', [step, restart, step]);
    expect(nearMiss).toContain('repeats nothing');
});

it('does not claim that a new guarantee protects a bill that was written before it', async () => {
    expect((await tryPuzzle(lab, hand, 'twice', [...steps(2), restartWith('exactly-once'), step])).nearMiss).toBe('');
});

it.each([
    { moves: [restartWith('exactly-once'), ...steps(5)], reason: 'Changing the guarantee' },
    { moves: [`kill n${consumer}`, `restart n${consumer}`], reason: 'the same bill again' },
])('explains why a duplicate without a crash of the worker does not count: $reason', async ({ moves, reason }) => {
    const { lesson, nearMiss } = await tryPuzzle(lab, hand, 'twice', [...steps(2), ...moves]);
    expect(lesson).toBe('');
    expect(nearMiss).toContain(reason);
});

it('does not credit a transaction that was never interrupted', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'once', [restartWith('exactly-once'), ...steps(5)]);
    expect(nearMiss).toContain('was not killed');
});

it('accepts a crash after the offset has been added to the transaction', async () => {
    const moves = [restartWith('exactly-once'), ...steps(4), restart, ...steps(5)];
    const { lesson, story } = await tryPuzzle(lab, hand, 'once', moves);
    expect(lesson, story).toContain('aborted');
});

it('draws the commit as one request, before the consumer gets the bill', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(restartWith('exactly-once'), ...steps(5));
    const trips = cluster.s.accounts.flatMap(({ trips = [] }) => trips.map(({ label, to }) => `${label} to ${to}`));
    expect(trips.slice(0, 4)).toEqual(['offset 0 to n3', 'tea to n3', 'tea to bills/0', 'offset 1 to offsets']);
    expect([...new Set(trips.slice(4, 6))]).toEqual(['commit transaction to bills broker']);
    expect(trips.slice(6)).toEqual(['tea to n4']);
});

it('keeps the abort of an empty transaction out of the previous attempt', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(restartWith('exactly-once'), ...steps(6), `break n${worker} --at worker.Sent`);
    const period = { fromNs: 0, toNs: cluster.s.commands.at(-1)!.ns };
    await cluster.make(step, restart, step);
    expect(topicRecords(cluster.s.stage, 'bills').map(({ value }) => value)).toEqual(['tea', 'COMMIT', 'ABORT']);
    expect(billsDuring(cluster.s.stage, 'bills', period).map(({ value }) => value)).toEqual(['tea', 'COMMIT']);
});

testRandomMoves(lab, hand, {
    moves: (s) => [
        ...(isRunning(s, broker) ? [...steps(10), placeOrder] : []),
        ...(hasOpenTransaction(s)
            ? [restart]
            : ['at-most-once', 'at-least-once', 'exactly-once', 'exactly-once'].map(restartWith)),
    ],
    async check(cluster) {
        await cluster.wait(3000); // The consumer may be waiting for a request to a dead broker to time out.
        const views = await cluster.views();
        const { s } = cluster;
        if (isRunning(s, worker)) expect(s.stage.position ?? -1).toBe(Number((views.get(worker) as WorkerView).offset));
        if (!isRunning(s, consumer) || !isRunning(s, broker)) return;
        const valid = topicRecords(s.stage, 'bills').filter(
            ({ kind, state }) => !kind && (!state || state === 'duplicate'),
        );
        expect(readBy(s, consumer).map(({ offset }) => offset)).toEqual(valid.map(({ offset }) => offset));
        const html = await cluster.draw();
        const received = boldIn(html, 'aria-label="Bills received"', 'div').map((text) => parseInt(text));
        expect(received.reduce((sum, count) => sum + count, 0)).toBe((views.get(consumer) as NodeView).records);
        for (const label of ['Orders', 'Bills']) {
            const log = (views.get(broker) as BrokerView).partitions.find(({ topic }) => topic === label.toLowerCase());
            expect(recordStates(drawingIn(html, label))).toHaveLength(Number(log?.end ?? 0));
        }
    },
});
