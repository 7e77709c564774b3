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
import { topicRecords } from '../src/stages/exactly-once/pipeline';
import { broker, readBy } from '../src/stages/kafka/hand/clients';
import type { NodeView } from '../src/wire/gen/consumer_pb';
import type { NodeView as WorkerView } from '../src/wire/gen/worker_pb';
import { testRandomMoves, testSolutions, tryPuzzle } from './by-hand';

const lab = 'exactly-once';
const steps = (count: number): string[] => Array.from({ length: count }, () => step);
const restart = `restart n${worker}`;

testSolutions(lab, hand);

it('says that a crash before the bill repeats nothing', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'twice', [step, restart, step]);
    expect(nearMiss).toContain('repeats nothing');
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
        expect(valid).toHaveLength((views.get(consumer) as NodeView).records);
    },
});
