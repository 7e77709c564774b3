// The picture of exactly-once semantics: duplicates, the fate of a transaction, and the explore view's faults.
import { describe, expect, it } from 'vitest';
import { availableScenarios } from '../src/stages/exactly-once/fault-scenarios';
import Picture, { liveView, parts } from '../src/stages/exactly-once/picture/Picture.svelte';
import { stepsDuring } from '../src/stages/exactly-once/picture/work-periods';
import { pipeline, topicRecords, type Pipeline } from '../src/stages/exactly-once/pipeline';
import { ConfirmedSchema, MarkerSchema, Transaction_State, TransactionSchema } from '../src/wire/gen/kafka_pb';
import { ChoseSchema, SentSchema } from '../src/wire/gen/producer_pb';
import { MarkedSchema, TookSchema } from '../src/wire/gen/worker_pb';
import { NamedSchema } from '../src/wire/gen/writer_pb';
import { Script, sizes } from './kafka-script';
import { bytes, ms } from './kafka-events';

function startCluster(): Script<Pipeline> {
    const t = new Script(pipeline);
    const worker = { topic: 'orders', results: 'bills', group_id: 'billing' };
    t.start(1, 'kafka');
    t.start(2, 'producer', { topic: 'orders' });
    for (const node of [3, 4]) t.start(node, 'worker', { ...worker, processing_guarantee: 'exactly-once' });
    t.start(5, 'consumer', { topic: 'bills' });
    return t;
}

function sendOrder(t: Script<Pipeline>): void {
    t.emit(2, ChoseSchema, { number: 1, value: bytes('cake') });
    t.emit(2, SentSchema, { numbers: [1], attempt: 1, producer: 9n });
    t.append(1, 'orders', 0, 'cake', 9n);
    t.emit(1, ConfirmedSchema, { topic: 'orders', count: 1 });
}

/** Worker n3 has written a bill and an offset in a transaction that is still open. */
function openTransaction(): Script<Pipeline> {
    const t = startCluster();
    sendOrder(t);
    t.emit(3, NamedSchema, { id: 'billing', producer: 7n });
    t.emit(1, TransactionSchema, { id: 'billing', producer: 7n });
    t.emit(3, TookSchema, { offsets: [0n] });
    t.append(1, 'bills', 0, 'cake', 7n);
    t.emit(3, MarkedSchema, { offset: 1n });
    return t;
}

const recordStates = (s: Pipeline, topic: string) =>
    topicRecords(s, topic).map((record) => record.kind ?? record.state);

describe('a retry', () => {
    it('is a duplicate if the broker appends it', () => {
        const t = startCluster();
        for (const offset of [0, 1]) t.append(1, 'orders', offset, 'cake');
        expect(recordStates(t.state, 'orders')).toEqual([undefined, 'duplicate']);
    });

    it.each([
        { number: 1, attempt: 2 },
        { number: 2, attempt: 1 },
    ])('differs from a second equal order in the live view, before either is billed (%o)', ({ number, attempt }) => {
        const t = startCluster();
        sendOrder(t);
        if (attempt === 1) t.emit(2, ChoseSchema, { number, value: bytes('cake') });
        t.emit(2, SentSchema, { numbers: [number], attempt });
        t.append(1, 'orders', 1, 'cake');
        const svg = t.draw(Picture, [...(liveView.parts(t.state, 900) ?? [])], sizes[2]);
        expect(svg).toContain('The orders log');
        expect(svg.includes('duplicate')).toBe(attempt > 1);
    });

    it('is marked as discarded if the broker recognizes it', () => {
        const t = startCluster();
        sendOrder(t);
        t.emit(2, SentSchema, { numbers: [1], attempt: 2, producer: 9n });
        expect(t.draw(Picture, ['idempotent-producer'], sizes[2])).not.toContain('discarded');
        t.emit(1, ConfirmedSchema, { topic: 'orders', count: 1, again: true });
        expect(t.draw(Picture, ['idempotent-producer'], sizes[2])).toContain('discarded');
    });
});

it('aborts the bill together with the offset, so the next bill is not a duplicate', () => {
    const t = openTransaction();
    expect([recordStates(t.state, 'bills'), t.state.offsetLog[0]?.state]).toEqual([['uncommitted'], 'uncommitted']);
    for (const topic of ['bills', '__consumer_offsets']) t.emit(1, MarkerSchema, { topic, offset: 1n, producer: 7n });
    expect(t.state.offsetLog.map((record) => record.kind ?? record.state)).toEqual(['aborted', 'marker']);
    t.append(1, 'bills', 2, 'cake', 7n);
    t.emit(1, MarkerSchema, { topic: 'bills', offset: 3n, producer: 7n, committed: true });
    expect(recordStates(t.state, 'bills')).toEqual(['aborted', 'marker', undefined, 'marker']);
});

it('labels an open transaction, its bill and its offset as pending', () => {
    const svg = openTransaction().draw(Picture, ['transactional-worker'], sizes[2]);
    expect(svg).toContain('offset 1');
    expect(svg.match(/>pending/g)).toHaveLength(3);
});

it('shows the decision of the coordinator before any marker is written', () => {
    const t = openTransaction();
    const draw = () => t.draw(Picture, ['transactional-worker', 'orders'], sizes[2]);
    t.emit(1, TransactionSchema, { id: 'billing', producer: 7n, state: Transaction_State.PREPARE_COMMIT });
    expect(draw()).toContain('>committing');
    expect(draw()).toContain('data-pointer="pending offset" data-at="1"');
    t.emit(1, MarkerSchema, { topic: '__consumer_offsets', producer: 7n, committed: true });
    expect(draw()).not.toContain('pending offset');
});

it('draws only the steps and bills of the current attempt', () => {
    const t = openTransaction();
    t.kill(3);
    const draw = (fromNs: number) => t.draw(Picture, ['crashes'], sizes[2], [], { value: 'save', fromNs });
    expect(draw(0).match(/data-done="true"/g)).toHaveLength(2);
    expect(draw(0)).toMatch(/>crash<.*cake bill/s);
    expect(draw(0)).not.toContain('billed');
    expect(draw((t.now + 1) * ms)).not.toMatch(/data-done="true"|>crash<|cake bill/);
});

it("omits other orders from a sandbox's attempt, and a crash after its work was done", () => {
    const t = startCluster();
    for (const order of [0n, 1n]) {
        t.emit(3, TookSchema, { offsets: [order] });
        t.emit(3, MarkedSchema, { offset: order + 1n });
    }
    const period = { title: '', guarantee: 'at-least-once', node: 3, fromNs: 0, toNs: Infinity };
    const ended = { order: 1, endedNs: t.now * ms };
    t.kill(3);
    expect(stepsDuring(t.state, { ...period, attempt: ended })).toEqual(['read', 'save']);
    expect(stepsDuring(t.state, { ...period, attempt: { ...ended, order: 2 } })).toEqual(['crash']);
});

it('crosses out a saved offset once its transaction is aborted', () => {
    const t = openTransaction();
    t.kill(3);
    const draw = () => t.draw(Picture, ['crashes'], sizes[2], [], { value: 'save', fromNs: 0 });
    expect(draw()).not.toContain('undone');
    t.emit(1, MarkerSchema, { topic: 'bills', offset: 1n, producer: 7n });
    expect(draw().match(/undone/g)).toHaveLength(1);
});

describe('a fault that takes several commands', () => {
    it('is offered only if the cluster has the necessary nodes', () => {
        expect(availableScenarios(pipeline.initial)).toEqual([]);
        expect(availableScenarios(startCluster().state)).toHaveLength(3);
    });

    it('drops an acknowledgment once the broker has sent it', () => {
        const t = startCluster();
        const [hold, drop] = availableScenarios(t.state)[0]?.steps ?? [];
        expect([hold?.lines, drop?.when(t.state)]).toEqual([['hold n1 n2', 'do n2 send - bun'], false]);
        sendOrder(t);
        expect(drop?.when(t.state)).toBe(true);
    });

    it('starts the second worker once the first has crashed', () => {
        const t = startCluster();
        const takeOver = availableScenarios(t.state)[1]?.steps.at(-1);
        expect([takeOver?.lines, takeOver?.when(t.state)]).toEqual([['do n4 work 1'], false]);
        t.kill(3);
        expect(takeOver?.when(t.state)).toBe(true);
    });
});

it.each(sizes)('draws every part and marker at %i by %i', (...size) => {
    for (const t of [openTransaction(), new Script(pipeline)])
        for (const part of parts) {
            const svg = t.draw(Picture, [part, 'stable'], size, parts);
            expect(svg).not.toMatch(/NaN|Infinity|undefined|(width|height)="-/);
            expect(svg.match(/data-bead/g)).toHaveLength(parts.length);
        }
});
