// The picture of consumer groups: who owns a partition, which records are processed twice, and how long it pauses.
import { describe, expect, it } from 'vitest';
import { ownership, reprocessedRange, ownershipHistory, type Ownership } from '../src/stages/consumer-groups/ownership';
import { failoverTimes, findPauses, rebalanceRounds } from '../src/stages/consumer-groups/picture/pauses';
import Picture, { parts } from '../src/stages/consumer-groups/picture/Picture.svelte';
import { buildProgressRow } from '../src/stages/consumer-groups/picture/rows';
import { lagCurves } from '../src/stages/consumer-groups/lag';
import { BeganSchema, GaveBackSchema, ReadSchema } from '../src/wire/gen/consumer_pb';
import {
    BookmarkSchema,
    FetchedSchema,
    LedSchema,
    Member_What,
    MemberSchema,
    PlanSchema,
} from '../src/wire/gen/kafka_pb';
import { Script, sizes } from './kafka-script';
import { ms } from './kafka-events';

const [topic, group] = ['lamps', 'readers'];

function assign(t: Script<Ownership>, client: string, generation: number): void {
    t.emit(1, MemberSchema, { group, member: client, client });
    t.emit(1, PlanSchema, { group, generation, member: client, client, topic, partitions: [0] });
}

function read(t: Script<Ownership>, node: number, from: number, to: number): void {
    t.emit(node, BeganSchema, { offset: BigInt(from) });
    t.emit(1, FetchedSchema, { topic, offset: BigInt(from), count: to - from, who: `n${node}` });
    for (let offset = from; offset < to; offset++) t.emit(node, ReadSchema, { offset: BigInt(offset) });
}

/** Consumer n2 commits offset 2, processes up to offset 4 and crashes. Consumer n3 takes over. */
function takeover(): Script<Ownership> {
    const t = new Script(ownership);
    t.start(1, 'kafka');
    for (const node of [2, 3]) t.start(node, 'consumer', { group_id: group, session_timeout_ms: '2000' });
    for (let offset = 0; offset < 8; offset++) t.append(1, topic, offset, 'click');
    assign(t, 'n2', 1);
    read(t, 2, 0, 5);
    t.emit(1, BookmarkSchema, { group, topic, offset: 2n });
    t.kill(2);
    t.now += 2000;
    t.emit(1, MemberSchema, { group, member: 'n2', client: 'n2', what: Member_What.EXPIRED });
    assign(t, 'n3', 2);
    read(t, 3, 2, 7);
    return t;
}

it('follows an external client that shares its ID with an idle node, and keeps its position when it leaves', () => {
    const t = takeover();
    t.start(4, 'consumer', { group_id: group });
    t.emit(1, MemberSchema, { group, member: 'n3', client: 'n3', what: Member_What.LEFT });
    assign(t, 'n4', 3);
    t.emit(1, FetchedSchema, { topic, offset: 7n, count: 1, who: 'n4' });
    const latest = () => ownershipHistory(t.state, group, 0).at(-1);
    expect(latest()).toMatchObject({ client: 'n4', position: 8, to: 0 });
    t.emit(1, MemberSchema, { group, member: 'n4', client: 'n4', what: Member_What.LEFT });
    expect(latest()?.position).toBe(8);
    expect(latest()?.to).toBeGreaterThan(0);
});

describe('a partition whose consumer was removed', () => {
    it('has no consumer once that consumer has given it up', () => {
        const t = takeover();
        t.emit(1, MemberSchema, { group, member: 'n3', client: 'n3', what: Member_What.EXPIRED });
        expect(t.draw(Picture, [], sizes[1])).toContain('stalled');
        t.emit(3, GaveBackSchema, { offset: 7n });
        expect(t.draw(Picture, [], sizes[1])).toContain('no consumer');
    });
});

describe('a partition whose consumer crashed', () => {
    it('repeats the records between the committed offset and the crash', () => {
        const t = takeover();
        expect(reprocessedRange(ownershipHistory(t.state, group, 0))).toEqual({ from: 2, to: 5 });
        expect(t.draw(Picture, ['repeats'], sizes[1]).match(/data-state="duplicate"/g)).toHaveLength(3);
        expect(t.draw(Picture, [], sizes[1])).not.toContain('data-state="duplicate"');
    });

    it('can be drawn as the crashed consumer left it, even after the takeover', () => {
        const t = takeover();
        t.emit(1, BookmarkSchema, { group, topic, offset: 7n });
        const view = { group, slots: 10, show: new Set(['commits']), rewound: true, consumerLabel: () => 'C' };
        const pointers = t.state.partitions.flatMap((p) => buildProgressRow(t.state, p, view).pointers);
        expect(pointers).toMatchObject([
            { offset: 5, label: 'C stopped here' },
            { offset: 2, label: 'committed offset 2' },
        ]);
    });

    it('has a pause that differs from one in which a healthy consumer gives it up', () => {
        const t = takeover();
        t.emit(3, GaveBackSchema, {});
        const pauses = findPauses(t.state, ownershipHistory(t.state, group, 0), (t.now + 100) * ms);
        expect(pauses.map((pause) => [pause.orphaned, pause.to - pause.from > 2000 * ms])).toEqual([
            [true, true],
            [false, false],
        ]);
    });

    it('marks the crash and the rebalance a session timeout apart', () => {
        const { crash = NaN, rebalance = NaN } = failoverTimes(takeover().state, group, 0);
        expect(rebalance - crash).toBeGreaterThanOrEqual(2000 * ms);
    });

    it('ends the last round of a rebalance when the partition has a consumer again', () => {
        const { state } = takeover();
        const resumed = state.tenures.at(-1)?.from ?? NaN;
        const [first, second] = [resumed - 900 * ms, resumed - 400 * ms];
        const rounds = [first, second].map((ns) => ({ group, ns }));
        expect(rebalanceRounds({ ...state, rounds }, group, 0, Infinity)).toEqual([
            { from: first, to: second },
            { from: second, to: resumed },
        ]);
    });

    it('omits a committed offset that lies beyond the visible records', () => {
        const t = takeover();
        t.emit(1, BookmarkSchema, { group, topic, offset: 7n });
        const view = { group, slots: 4, show: new Set(['commits', 'repeats']), consumerLabel: () => 'C' };
        expect(t.state.partitions.flatMap((p) => buildProgressRow(t.state, p, view).pointers)).toEqual([]);
    });

    it('counts toward the lag of its new consumer', () => {
        expect(lagCurves.at(takeover().state, 0)).toEqual([
            { lane: 2, value: 0 },
            { lane: 3, value: 1 },
        ]);
    });
});

it('shows the session timeout with which the consumers restarted', () => {
    const t = takeover();
    const settings = [
        { key: 'group_id', value: group },
        ...['2000', '1000'].map((value) => ({ key: 'session_timeout_ms', value })),
    ];
    for (const node of [2, 3])
        t.event(node, { case: 'start', value: { instances: [{ protocol: 'consumer', settings }] } });
    expect(t.draw(Picture, ['coordinator', 'heartbeats'], sizes[2])).toContain('session timeout: 1 s');
});

it('follows a consumer outside the cluster by its assignment and its fetches', () => {
    const t = takeover();
    t.emit(1, MemberSchema, { group, member: 'n3', client: 'n3', what: Member_What.LEFT });
    assign(t, 'you', 3);
    t.emit(1, FetchedSchema, { topic, offset: 7n, count: 1, who: 'you' });
    expect(ownershipHistory(t.state, group, 0).at(-1)).toMatchObject({ client: 'you', position: 8, to: 0 });
});

it('marks the records that a new owner skips', () => {
    const t = takeover();
    expect(t.draw(Picture, ['repeats'], sizes[1])).not.toContain('skipped');
    t.kill(3);
    read(t, 2, 8, 8);
    expect(t.draw(Picture, ['repeats'], sizes[1]).match(/data-state="lost"/g)).toHaveLength(1);
});

it('can hide a consumer that left, but not one that crashed', () => {
    const t = takeover();
    t.emit(1, MemberSchema, { group, member: 'n3', client: 'n3', what: Member_What.LEFT });
    expect(t.draw(Picture, ['coordinator', 'hide-left'], sizes[1]).match(/C\d: \w+/g)).toEqual(['C2: removed']);
});

it('lists a restarted consumer once, although it has a new member ID', () => {
    const t = takeover();
    t.emit(1, MemberSchema, { group, member: 'n3-2', client: 'n3' });
    expect(t.state.groups.all[0]?.members.map((reader) => reader.memberId)).toEqual(['n2', 'n3-2']);
});

it.each(sizes)('draws every part and marker at %i by %i', (...size) => {
    for (const t of [takeover(), new Script(ownership)])
        for (const show of [parts, parts.filter((part) => part !== 'timeline')]) {
            const svg = t.draw(Picture, show, size, parts);
            expect(svg).not.toMatch(/NaN|Infinity|undefined|(width|height)="-/);
            expect(svg.match(/data-bead/g)).toHaveLength(parts.length);
        }
});

it('states the delay of the links that it draws, not of the latest link command', () => {
    const t = takeover();
    t.emit(1, LedSchema, { topic, leader: 1 });
    const delay = (from: number, delayNs: bigint) =>
        t.event(0, {
            case: 'operator',
            value: { command: { verb: { case: 'link', value: { from, to: 1, delayNs } } } },
        });
    delay(2, 100_000_000n);
    expect(t.draw(Picture, ['timeline'], sizes[0])).not.toContain('We delay');
    delay(3, 100_000_000n);
    delay(9, 40_000_000n);
    expect(t.draw(Picture, ['timeline'], sizes[0])).toContain('each message by 100 ms');
});

it('shows a partition as paused from a cut until its consumer reads again', () => {
    const t = takeover();
    const setCut = (cut: boolean) =>
        t.event(0, {
            case: 'operator',
            value: { command: { verb: { case: 'link', value: { from: 1, to: 3, cut } } } },
        });
    const isRead = () => ownershipHistory(t.state, group, 0).some(({ to }) => to === 0);
    setCut(true);
    expect(isRead()).toBe(false);
    setCut(false);
    expect(isRead()).toBe(false);
    t.emit(3, ReadSchema, { offset: 7n });
    expect(isRead()).toBe(true);
});
