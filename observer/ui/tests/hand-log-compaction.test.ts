import { expect, it } from 'vitest';
import { stepsOf } from '../src/hand/account';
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
import { drawingIn, pointerOffset, recordStates, textsIn } from './drawn-logs';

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

it.each([
    { moves: [clean, passDay, clean, readAll], reason: 'active segment' },
    { moves: [keepFor(7 * dayMs), roll, clean, readAll, passDay, clean], reason: 'two different days' },
])('does not credit a tombstone that was never at risk: $reason', async ({ moves, reason }) => {
    const { lesson, nearMiss } = await tryPuzzle(lab, hand, 'outlast', [readAll, remove('milk'), ...moves]);
    expect(lesson).toBe('');
    expect(nearMiss).toContain(reason);
});

it('reopens the previous segment in every view when a crash erases an empty one', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(roll, `restart n${broker}`);
    const shared = cluster.events
        .filter((h) => isOf(topics.kinds, h))
        .reduce((s, h) => topics.apply(s, h), topics.initial);
    expect(shared.partitions[0]?.cleaner.segments).toEqual([0, 4]);
    await cluster.make(clean);
    expect(cluster.story).toContain('It kept milk\u00a0$1, because its replacement is in the active segment.');
});

it('draws an arrow to each removed record from the record that replaces it', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(roll, clean);
    expect(cluster.s.accounts.flatMap(({ trips = [] }) => trips)).toMatchObject([
        { from: 'log/lane 2', to: 'log/lane 0' },
        { from: 'log/lane 4', to: 'log/lane 1' },
    ]);
    expect(recordStates(drawingIn(await cluster.draw(), 'The log')).slice(0, 3)).toEqual(['deleted', 'deleted', '']);
});

it('draws one arrow for reading to the end', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(readAll);
    expect(stepsOf(cluster.s.accounts).flat()).toHaveLength(1);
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
    async check(cluster, html) {
        const views = await cluster.views();
        const { s } = cluster;
        if (isRunning(s, broker)) expect(endOf(s)).toBe(Number((views.get(broker) as BrokerView).partitions[0]?.end));
        const log = drawingIn(html, 'The log');
        const stored = recordStates(log).filter((state) => state !== 'deleted' && state !== 'removed');
        expect(stored).toHaveLength(recordsOf(s).length);
        const pass = cluster.events.findLast((h) => h.type === 'kafka.Replaced');
        if (pass) {
            const { end, kept } = pass.message as Replaced;
            expect(recordsOf(s).filter(({ offset }) => offset < end)).toHaveLength(kept);
            if (pass.ordinal > (s.commands.at(-1)?.event ?? 0)) expect(activeBase(s)).toBe(Number(end));
        }
        if (!isRunning(s, consumer)) return;
        const { latest, positions } = views.get(consumer) as NodeView;
        const table = new Map(latest.map(({ key, value }) => [utf8.decode(key), `$${utf8.decode(value)}`]));
        const drawn = textsIn(drawingIn(html, 'Prices')).filter((text) => /^(\$|none)/.test(text));
        expect(drawn.slice(0, keys.length)).toEqual(keys.map((key) => table.get(key) ?? 'none'));
        expect(pointerOffset(log, 'consumer')).toBe(Math.max(0, Number(positions[0]?.offset ?? 0)));
    },
});
