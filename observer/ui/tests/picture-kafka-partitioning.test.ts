// The picture of partitioning: consumer lag, lamps whose commands were reordered, and a layout that fits.
import { create } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import { scaledFrame } from '../src/stages/kafka/partition/frame';
import { layoutTopics } from '../src/stages/kafka-partitioning/layout';
import Picture, { parts } from '../src/stages/kafka-partitioning/picture/Picture.svelte';
import {
    findBursts,
    lampStates,
    partitionLanes,
    processingOrder,
    wholeTopicAsBurst,
    withConsumerProgress,
    type Lane,
} from '../src/stages/kafka-partitioning/scene';
import { TopicSchema } from '../src/wire/gen/kafka_pb';
import { markersAt, renderPicture, buildHistory, sizes } from './kafka-history';
import { ms, KafkaEvents } from './kafka-events';

const kitchen = 1408521619;

/** "On" waits in partition 1, a partition is added, and "off" overtakes it. */
function reorderedRun() {
    const t = new KafkaEvents();
    t.start(1, 'kafka');
    t.start(4, 'producer', 'house');
    for (const node of [5, 6, 7, 8]) t.start(node, 'consumer');
    t.setPartitionCount(3);
    t.produce(10, 'kitchen', 'on', kitchen, 3);
    const written = t.append(1, 0, 12, 'kitchen', 'on');
    t.setPartitionCount(4, 100);
    t.produce(200, 'kitchen', 'off', kitchen, 4);
    t.append(3, 0, 202, 'kitchen', 'off');
    t.consume(3, 0, 310, 'kitchen', 'off');
    const waiting = buildHistory(t);
    t.consume(1, 0, 480, 'kitchen', 'on');
    return { waiting, done: buildHistory(t), written };
}

describe('the picture of partitioning', () => {
    const { waiting, done, written } = reorderedRun();

    it('counts the lag of each partition, now and earlier', () => {
        const lags = (at?: number) => partitionLanes(done, wholeTopicAsBurst(done), at).map((lane) => lane.lag);
        expect(lags()).toEqual([0, 0, 0, 0]);
        expect(lags(250 * ms)).toEqual([0, 1, 0, 1]);
    });

    it('gives a consumer no credit for what it read in a deleted topic', () => {
        const t = new KafkaEvents();
        t.start(1, 'kafka');
        t.start(5, 'consumer');
        t.setPartitionCount(1);
        t.append(0, 0, 10, 'hall', 'on');
        t.consume(0, 0, 20, 'hall', 'on');
        t.emit(1, 30, 'kafka.Topic', create(TopicSchema, { name: 'lamps', gone: true }));
        t.setPartitionCount(1, 40);
        t.append(0, 0, 50, 'hall', 'off');
        const s = buildHistory(t);
        expect(partitionLanes(s, wholeTopicAsBurst(s)).map((lane) => withConsumerProgress(s, lane, 5).lag)).toEqual([
            1,
        ]);
    });

    it('reports a record as overtaken while it is still waiting', () => {
        expect(processingOrder(waiting, wholeTopicAsBurst(waiting), 'kitchen').overtaken).toEqual([1]);
        expect(processingOrder(done, wholeTopicAsBurst(done), 'kitchen').overtaken).toEqual([]);
    });

    it('does not mistake an older record with the same value for a repeat', () => {
        const t = new KafkaEvents();
        t.start(1, 'kafka');
        t.start(4, 'producer', 'house');
        t.start(5, 'consumer');
        t.setPartitionCount(1);
        for (const offset of [0, 1]) {
            t.produce(10 + 100 * offset, 'kitchen', '1', kitchen, 1);
            t.append(0, offset, 12 + 100 * offset, 'kitchen', '1');
        }
        for (const offset of [0, 1]) t.consume(0, offset, 400 + offset, 'kitchen', '1');
        const s = buildHistory(t);
        const { records } = processingOrder(s, { ...wholeTopicAsBurst(s), from: 100 * ms }, 'kitchen');
        expect(records).toEqual([{ number: 1, late: false }]);
    });

    it('calls a lamp wrong only when all its commands have been applied', () => {
        expect(lampStates(waiting, wholeTopicAsBurst(waiting), ['kitchen'])).toMatchObject([
            { on: false, wrong: false },
        ]);
        expect(lampStates(done, wholeTopicAsBurst(done), ['kitchen'])).toMatchObject([
            { sent: ['on', 'off'], applied: ['off', 'on'], on: true, wrong: true },
        ]);
    });

    it('finds the lamp in the value if the key is something else', () => {
        const t = new KafkaEvents();
        t.start(1, 'kafka');
        for (const node of [5, 6]) t.start(node, 'consumer');
        t.setPartitionCount(2);
        t.append(1, 0, 10, '4', 'hall on');
        t.append(0, 0, 20, '5', 'hall off');
        t.consume(0, 0, 200, '5', 'hall off');
        t.consume(1, 0, 300, '4', 'hall on');
        const s = buildHistory(t);
        expect(lampStates(s, wholeTopicAsBurst(s), ['hall'])).toMatchObject([{ applied: ['off', 'on'], wrong: true }]);
    });

    it('starts a new burst only after the previous one has written a record', () => {
        const commands = [1, 5, 150].map((at) => ({ topic: 'lamps', ns: at * ms }));
        expect(findBursts({ ...done, commands }).map((burst) => burst.from / ms)).toEqual([1, 150]);
    });

    it('calls a consumer slow if it takes more than twice as long as the fastest', () => {
        const settings = Object.fromEntries(
            [5, 6, 7, 8].map((node) => [node, { record_ms_max: node === 6 ? '700' : '80' }]),
        );
        expect(partitionLanes({ ...done, settings }, wholeTopicAsBurst(done)).map((lane) => lane.consumer)).toEqual([
            'ready',
            'slow',
            'ready',
            'ready',
        ]);
    });

    it('fits three and six partitions on every screen', () => {
        const lane = (partition: number): Lane => ({
            partition,
            start: 0,
            entries: [],
            position: 0,
            lag: 0,
            consumer: 'ready',
        });
        const topics = [3, 6].map((length) => ({
            lanes: Array.from({ length }, (_, i) => lane(i)),
            slots: 9,
            laneRecords: () => [],
        }));
        for (const [width, height] of sizes) {
            const frame = scaledFrame(width, height);
            for (const { consumer, wire } of layoutTopics(frame, topics, 1, false).topics.flatMap(
                (topic) => topic.rows,
            )) {
                expect(consumer.x + consumer.width).toBeLessThanOrEqual(frame.width);
                expect(wire).toBeLessThanOrEqual(frame.height);
            }
        }
    });

    it('draws every part and every marker', () => {
        for (const size of sizes) {
            const body = renderPicture(
                Picture,
                done,
                parts,
                size,
                markersAt(['', 'producer', 'consumer', 'lamps'], written),
            );
            expect(body).toContain('mod 4 = 3');
            expect(body.match(/data-bead=/g)).toHaveLength(4);
            expect(body).not.toContain('NaN');
        }
    });
});
