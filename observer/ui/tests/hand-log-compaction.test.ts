import { expect, it } from 'vitest';
import { isRunning } from '../src/hand/state';
import { isOf } from '../src/model/happening';
import { broker } from '../src/stages/kafka/hand/clients';
import { topics } from '../src/stages/kafka/topics';
import hand from '../src/stages/log-compaction/hand/hand';
import {
    activeBase,
    clean,
    consumer,
    dayMs,
    endOf,
    keepFor,
    keys,
    listedPrice,
    passDay,
    readAll,
    readOne,
    recordsOf,
    remove,
    roll,
    write,
} from '../src/stages/log-compaction/hand/model';
import type { NodeView } from '../src/wire/gen/consumer_pb';
import type { NodeView as BrokerView, Replaced } from '../src/wire/gen/kafka_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';

const lab = 'log-compaction';
const utf8 = new TextDecoder();

testSolutions(lab, hand);

it('says that a tombstone has not expired when the cleaner runs twice on one day', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'fool', [readAll, remove('cake'), roll, clean, clean]);
    expect(nearMiss).toContain('has not expired');
});

it('accepts a consumer that reads one old price, and the rest after the tombstone has gone', async () => {
    const moves = [readOne, remove('tea'), roll, clean, passDay, clean, readAll];
    const { lesson, story } = await tryPuzzle(lab, hand, 'fool', moves);
    expect(lesson, story).toContain('tea tombstone');
});

it('says that a longer retention does not save a tombstone whose timer has started', async () => {
    const moves = [readAll, remove('tea'), roll, clean, keepFor(7 * dayMs), passDay, clean];
    expect((await tryPuzzle(lab, hand, 'outlast', moves)).nearMiss).toContain('expired before');
});

it('reopens the previous segment in every view when a crash erases an empty one', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(roll, `restart n${broker}`);
    const shared = cluster.events
        .filter((h) => isOf(topics.kinds, h))
        .reduce((s, h) => topics.apply(s, h), topics.initial);
    expect(shared.partitions[0]?.cleaner.segments).toEqual([0, 4]);
    await cluster.make(clean);
    expect(cluster.story).toContain('It kept milk\u00a0$1, because it never reads the active segment.');
});

it('draws an arrow to each removed record from the record that replaces it', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(roll, clean);
    expect(cluster.s.accounts.flatMap(({ trips = [] }) => trips)).toMatchObject([
        { from: 'log/2', to: 'log/0' },
        { from: 'log/4', to: 'log/1' },
    ]);
});

testRandomMoves(lab, hand, {
    moves: () => [
        ...keys.map(write),
        ...keys.map(remove),
        roll,
        roll,
        clean,
        clean,
        passDay,
        readOne,
        readAll,
        keepFor(dayMs),
        keepFor(2 * dayMs),
    ],
    async check(cluster) {
        const views = await cluster.views();
        const { s } = cluster;
        if (isRunning(s, broker)) expect(endOf(s)).toBe(Number((views.get(broker) as BrokerView).partitions[0]?.end));
        const pass = cluster.events.findLast((h) => h.type === 'kafka.Replaced');
        if (pass) {
            const { end, kept } = pass.message as Replaced;
            expect(recordsOf(s).filter(({ offset }) => offset < end)).toHaveLength(kept);
            if (pass.ordinal > (s.commands.at(-1)?.event ?? 0)) expect(activeBase(s)).toBe(Number(end));
        }
        if (!isRunning(s, consumer)) return;
        const table = (views.get(consumer) as NodeView).latest.map(({ key, value }) => [
            utf8.decode(key),
            utf8.decode(value),
        ]);
        const listed = keys.map((key) => [key, listedPrice(s.stage, key)]).filter(([, price]) => price);
        expect(listed.sort()).toEqual(table);
    },
});
