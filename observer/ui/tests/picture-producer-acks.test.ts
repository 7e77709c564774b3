// The picture of acknowledgments: the lost records, the records that the producer still holds, and the ISR.
import { describe, expect, it } from 'vitest';
import { findLostRecords } from '../src/stages/kafka/lost-records';
import { acks, describeDelays, type Acks } from '../src/stages/producer-acks/acks';
import { isrOutlines } from '../src/stages/producer-acks/picture/layout';
import Picture, { parts } from '../src/stages/producer-acks/picture/Picture.svelte';
import {
    replicaRecords,
    producerStatus,
    reconstructWriteTiming,
    withWritesSince,
} from '../src/stages/producer-acks/writes';
import { DropReason } from '../src/wire/gen/event_pb';
import { AppendedSchema, CutSchema, FetchedSchema, InSyncSchema, LedSchema } from '../src/wire/gen/kafka_pb';
import { ChoseSchema, ConfirmedSchema, SentSchema } from '../src/wire/gen/producer_pb';
import { Script, sizes } from './kafka-script';
import { bytes } from './kafka-events';

const topic = 'lamps';

function send(t: Script<Acks>, value: string, setting: number): number {
    const number = t.state.produced.length + 1;
    t.emit(4, ChoseSchema, { number, value: bytes(value) });
    t.emit(4, SentSchema, { numbers: [number], acks: setting, attempt: 1 });
    return number;
}

/** Broker 1 acknowledges A and B, and crashes before broker 2 has fetched B. */
function failover(): Script<Acks> {
    const t = new Script(acks);
    for (const node of [1, 2]) t.start(node, 'kafka');
    t.start(4, 'producer');
    t.emit(1, LedSchema, { topic, leader: 1, inSync: [1, 2] });
    for (const [offset, value] of ['A', 'B'].entries()) {
        const number = send(t, value, 1);
        t.append(1, topic, offset, value);
        t.emit(4, ConfirmedSchema, { numbers: [number], offset: BigInt(offset), acks: 1 });
    }
    t.emit(1, FetchedSchema, { topic, count: 1, broker: 2, replica: true });
    t.emit(2, AppendedSchema, { topic, count: 1, follower: true });
    t.kill(1);
    t.emit(2, LedSchema, { topic, leader: 2, epoch: 1, inSync: [2] });
    return t;
}

const recordStates = (s: Acks, node: number) => replicaRecords(s, node).map((record) => record.state);

describe('an acknowledged record that the new leader lacks', () => {
    it('is lost, while the other records of the crashed broker are only offline', () => {
        const { state } = failover();
        expect(findLostRecords(state).map((c) => c.value)).toEqual(['B']);
        expect([recordStates(state, 1), recordStates(state, 2)]).toEqual([['offline', 'lost'], [undefined]]);
    });

    it('stays visible on the broker that truncates it', () => {
        const t = failover();
        t.start(1, 'kafka');
        t.emit(1, CutSchema, { topic, from: 1n, count: 1 });
        expect([recordStates(t.state, 1), recordStates(t.state, 2)]).toEqual([[undefined, 'aborted'], [undefined]]);
    });
});

it('shows each broker its own truncated record when both have lost the same offset', () => {
    const t = failover();
    t.emit(1, CutSchema, { topic, from: 1n, count: 1 });
    t.append(2, topic, 1, 'C');
    t.emit(2, CutSchema, { topic, from: 1n, count: 1 });
    const values = (node: number) =>
        replicaRecords(t.state, node)
            .map((record) => record.value)
            .join('');
    expect([values(1), values(2)]).toEqual(['AB', 'AC']);
});

it('keeps the offsets at which the replicas differ in view when a new attempt starts', () => {
    const t = failover();
    t.append(2, topic, 1, 'C');
    expect(withWritesSince(t.state, Infinity).start).toBe(1);
});

it('remembers the moment of a crash, before the election', () => {
    const { state } = failover();
    expect([state.crash?.state.partitions[0]?.leader, state.partitions[0]?.leader]).toEqual([1, 2]);
});

it('follows a write from the leader to its followers', () => {
    const { state } = failover();
    expect(state.produced.map((c) => reconstructWriteTiming(state, c).fetches.map((copy) => copy.node))).toEqual([
        [2],
        [],
    ]);
});

it('keeps a record until it is acknowledged, unless acks is 0', () => {
    const t = failover();
    send(t, 'C', -1);
    send(t, 'D', 0);
    expect(t.state.produced.map((c) => producerStatus(t.state, c).kept)).toEqual([false, false, true, false]);
});

it('counts a dropped record as lost once a later record has arrived', () => {
    const t = failover();
    send(t, 'C', 0);
    t.event(4, { case: 'drop', value: { reason: DropReason.DROP_LOSS, from: 4, to: 2 } });
    expect(t.draw(Picture, ['replicas'], sizes[2])).toContain('C dropped');
    expect(findLostRecords(t.state).map((c) => c.value)).toEqual(['B']);
    send(t, 'D', 0);
    t.append(2, topic, 1, 'D');
    expect(findLostRecords(t.state).map((c) => c.value)).toEqual(['B', 'C']);
});

it('discloses the delays of both kinds of link', () => {
    const t = failover();
    expect(describeDelays(t.state)).toBe('');
    for (const value of [{ delayNs: 30_000_000n }, { from: 1, to: 2, delayNs: 1_500_000_000n }])
        t.event(0, { case: 'operator', value: { command: { verb: { case: 'link', value } } } });
    expect(describeDelays(t.state)).toMatch(/up to 1.5\ss between replicas, 30\sms to the producer/);
});

describe('the ISR', () => {
    it('is what the leader reports, not what a follower learns late', () => {
        const t = failover();
        t.emit(2, InSyncSchema, { topic, inSync: [1, 2] });
        t.emit(1, LedSchema, { topic, leader: 2, epoch: 1, inSync: [2] });
        expect(t.state.partitions[0]?.inSync).toEqual([1, 2]);
    });

    it('has an outline that leaves out a broker in the middle', () => {
        const brokers = [0, 100, 200].map((y) => ({ x: 0, y, width: 50, height: 80 }));
        const heights = (inSync: boolean[]) => isrOutlines(brokers, inSync, 0).map((outline) => outline.height);
        expect([heights([true, true, true]), heights([true, false, true])]).toEqual([[280], [80, 80]]);
    });
});

it.each(sizes)('draws every part and marker at %i by %i', (...size) => {
    for (const t of [failover(), new Script(acks)])
        for (const show of [parts, parts.filter((part) => part !== 'compare')]) {
            const svg = t.draw(Picture, show, size, parts);
            expect(svg).not.toMatch(/NaN|Infinity|(width|height)="-/);
            expect(svg.match(/data-bead/g)).toHaveLength(parts.length);
        }
});
