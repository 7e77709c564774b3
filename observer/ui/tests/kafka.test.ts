// The state that all Kafka stages fold from the events.
import { describe, expect, it } from 'vitest';
import { logRecords, topicPartitions } from '../src/stages/kafka/topics';
import { Chose_How as How } from '../src/wire/gen/producer_pb';
import { KafkaEvents } from './kafka-events';

const kitchen = 1408521619;
const hall = { murmur2: 281495187, crc32: 462399551 };

/* The "on" record waits in partition 1. After a partition is added, the "off" record overtakes it. */
function reorderedRun(): KafkaEvents & { on: number; off: number; read: number } {
    const t = new KafkaEvents();
    for (const [node, protocol, client] of [
        [1, 'kafka', ''],
        [4, 'producer', 'house'],
        [5, 'consumer', ''],
        [6, 'consumer', ''],
        [8, 'consumer', ''],
    ] as const)
        t.start(node, protocol, client);
    t.setPartitionCount(3);
    const on = t.produce(10, 'kitchen', 'on', kitchen, 3);
    t.append(1, 0, 12, 'kitchen', 'on');
    t.setPartitionCount(4, 100);
    const off = t.produce(200, 'kitchen', 'off', kitchen, 4);
    t.append(3, 0, 202, 'kitchen', 'off');
    t.consume(3, 0, 310, 'kitchen', 'off');
    const read = t.consume(1, 0, 480, 'kitchen', 'on');
    return Object.assign(t, { on, off, read });
}

describe('topics', () => {
    it('track the records and the consumer position of each partition', () => {
        const s = reorderedRun().state;
        expect(topicPartitions(s, 'lamps').map((p) => [p.index, logRecords(p).length, p.nextUnread])).toEqual([
            [0, 0, 0],
            [1, 1, 1],
            [2, 0, 0],
            [3, 1, 1],
        ]);
        expect(s.members[4]).toMatchObject({ role: 'producer', name: 'house', topic: 'lamps' });
    });
    it('infer the hash function of an external producer', () => {
        const t = new KafkaEvents();
        t.setPartitionCount(3);
        t.append(2, 0, 900, 'hall', 'off', { client: 'rdkafka', ...hall });
        expect(t.state.produced.at(-1)).toMatchObject({
            node: 0,
            client: 'rdkafka',
            how: How.BY_CRC32,
            hash: hall.crc32,
            partition: 2,
            partitions: 3,
        });
        t.append(0, 0, 901, 'hall', 'on', { client: 'java', ...hall });
        expect(t.state.produced.at(-1)).toMatchObject({ how: How.BY_MURMUR2, hash: hall.murmur2 });
    });
});

describe('the controller', () => {
    it('is the Raft leader with the highest term, until it steps down', () => {
        const t = new KafkaEvents();
        t.emit(1, 0, 'raft.Elected', { term: 1n });
        t.emit(2, 10, 'raft.Elected', { term: 2n });
        t.emit(1, 20, 'raft.NodeView', { term: 1n, leader: 1 });
        expect(t.state.controller.node).toBe(2);
        t.emit(2, 30, 'raft.NodeView', { term: 2n, leader: 0 });
        expect(t.state.controller.node).toBe(0);
        t.emit(3, 40, 'raft.Elected', { term: 3n });
        t.emit(3, 50, 'raft.SteppedDown', { term: 3n });
        expect(t.state.controller.node).toBe(0);
    });

    it('ignores the high watermark of a leader that has been replaced', () => {
        const t = new KafkaEvents();
        const partition = { topic: 'lamps', partition: 0, end: 30n, inSync: [] };
        t.emit(3, 10, 'kafka.NodeView', { partitions: [{ ...partition, leader: 3, epoch: 1, watermark: 27n }] });
        t.emit(2, 20, 'kafka.NodeView', { partitions: [{ ...partition, leader: 2, epoch: 0, watermark: 14n }] });
        expect(t.state.partitions[0]?.watermark).toBe(27);
    });
});
