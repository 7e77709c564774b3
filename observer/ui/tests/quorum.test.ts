// Tests the quorum reducer on a recorded run. Ten writes with W = 1 are each read 0 or 100 ms later. A write and a read
// with W = R = 2 follow.
import { create, type DescMessage, type MessageInitShape } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import type { Happening } from '../src/model/happening';
import { layoutChart, placeDots } from '../src/stages/quorum/staleness-chart';
import { apply, isTrialKey, quorum, replicaNodes, type Quorum } from '../src/stages/quorum/quorum';
import {
    countReplies,
    isConcurrent,
    isStale,
    displayedKey,
    staleProbability,
    latestRead,
    quorumOverlap,
    latestWrite,
    replicaLabel,
} from '../src/stages/quorum/scene';
import * as wire from '../src/wire/gen/quorum_pb';
import { MessageSchema, type Message } from '../src/wire/gen/quorum_pb';
import { happenings } from './recorded';

const all = happenings('quorum.tells.gz');
const stateAt = (ns: number): Quorum => all.filter((h) => h.ns <= ns).reduce(apply, quorum.initial);
const end = all.reduce(apply, quorum.initial);

describe('a write and a read with W = R = 2', () => {
    const [write, read] = [latestWrite(end), latestRead(end)];
    it('have quorums that overlap', () => {
        expect(replicaNodes(end)).toEqual([1, 2, 3]);
        expect(write).toMatchObject({ key: 'x', needed: 2, writes: 1, failed: false });
        expect(read).toMatchObject({ key: 'x', needed: 2, writes: 1, values: ['v1'] });
        expect(write?.counted).toHaveLength(2);
        expect(quorumOverlap(write, read).length).toBeGreaterThanOrEqual(1);
    });
    it('count the acknowledgment of a hint only in a sloppy quorum', () => {
        const hint = { ...write!.exchanges[0]!, node: 5, owner: 2, replyReceivedAt: 1 };
        const pending = { ...write!, finishedAt: 0, exchanges: [hint, { ...hint, node: 1, owner: 0 }] };
        expect(countReplies(end, pending)).toBe(1);
        expect(countReplies({ ...end, settings: { ...end.settings, sloppy: true } }, pending)).toBe(2);
    });
    it('do not count a late reply to the version read as an acknowledgment', () => {
        const sent = stateAt(write!.startedAt + 10e6);
        const reply = all.find(
            (h) => h.body === 'receive' && (h.message as Message | undefined)?.kind.case === 'found',
        )!;
        const replies = (['found', 'done'] as const).map((kind) => {
            const message = create(MessageSchema, { kind: { case: kind, value: { call: BigInt(write!.call) } } });
            const s = apply(sent, { ...reply, event: reply.event, node: write!.coordinator, message });
            return countReplies(s, latestWrite(s)!);
        });
        expect(replies).toEqual([0, 1]);
    });
    it('give a stale read only if the write was acknowledged before the read began', () => {
        const missed = { ...read!, writes: 0 };
        expect([read!, missed, { ...missed, startedAt: write!.finishedAt - 1 }].map((r) => isStale(end, r))).toEqual([
            false,
            true,
            false,
        ]);
    });
    it('stay in the picture however many other requests follow', () => {
        const other = all.find((h) => h.message?.$typeName === 'quorum.Asked');
        if (!other?.message) throw new Error('nobody asked');
        const flood = {
            ...other,
            event: other.event,
            ns: read?.finishedAt ?? 0,
            message: { ...other.message, key: new TextEncoder().encode('k1') },
        };
        const s = Array.from({ length: 400 }, () => flood).reduce(apply, end);
        expect([latestWrite(s), latestRead(s)]).toEqual([write, read]);
    });
    it('go to every replica, and finish after two replies', () => {
        if (!write) return;
        const soon = stateAt(write.startedAt + 10e6);
        expect(latestWrite(soon)?.exchanges).toMatchObject([1, 2, 3].map((node) => ({ node, arrived: 0 })));
        const confirmed = stateAt(write.finishedAt);
        expect(latestWrite(confirmed)?.exchanges.filter((leg) => leg.replyReceivedAt > 0)).toHaveLength(2);
        expect([1, 2, 3].filter((n) => confirmed.versions[n]?.x === 1).length).toBeGreaterThanOrEqual(2);
    });
});

describe('concurrent writes on the two sides of a partition', () => {
    const key = new TextEncoder().encode('x');
    const dotOf = (node: number) => ({ node, life: 1, counter: 1n });
    let ns = 0;
    function emit<T extends DescMessage>(node: number, schema: T, fields: MessageInitShape<T>): Happening {
        const body = schema.typeName === 'quorum.Message' ? 'send' : 'trace';
        const event = { body: { case: body, value: { to: [] } } };
        return { ns: ++ns, node, body, type: schema.typeName, message: create(schema, fields), event } as never;
    }
    function store(from: number, call: bigint, writers: number[], replicas: number[], purpose = wire.Purpose.WRITE) {
        const stored = { coordinator: from, call, key, writes: BigInt(writers.length), purpose };
        return [
            emit(from, MessageSchema, { kind: { case: 'store', value: { call, key, versions: writers.map(dotOf) } } }),
            ...replicas.map((node) => emit(node, wire.StoredSchema, stored)),
        ];
    }
    const write = (node: number, replicas: number[]): Happening[] => [
        emit(node, wire.AskedSchema, { call: 1n, key, verb: wire.Verb.SET }),
        emit(node, wire.WritesSchema, { call: 1n, key, writes: 1n, version: dotOf(node) }),
        ...store(node, 1n, [node], replicas),
        emit(node, wire.ConfirmedSchema, { call: 1n, key, writes: 1n }),
    ];
    const split = [...write(2, [2, 3]), ...write(1, [1])].reduce(apply, quorum.initial);
    const replicasOf = (s: Quorum) =>
        [1, 2, 3].map((n) => [replicaLabel(s, n, 'x'), isConcurrent(s, n, latestWrite(s)!)]);

    it('give the replicas different versions, until a repair merges them', () => {
        expect(replicasOf(split).join(' ')).toBe('v1’,false v1,true v1,true');
        const repaired = store(5, 9n, [1, 2], [1, 2], wire.Purpose.REPAIR).reduce(apply, split);
        expect(replicasOf(repaired).join(' ')).toBe('v2,false v2,false v1,true');
    });
    it.each([
        { writers: [2], stale: true },
        { writers: [1], stale: false },
        { writers: [1, 2], stale: false },
    ])('make a read stale only if it lacks the later write: $writers', ({ writers, stale }) => {
        const answer = { call: 2n, key, writes: BigInt(writers.length), versions: writers.map(dotOf) };
        const read = [
            emit(2, wire.AskedSchema, { call: 2n, key, verb: wire.Verb.READ }),
            emit(2, wire.AnsweredSchema, answer),
        ];
        const s = read.reduce(apply, split);
        expect(isStale(s, latestRead(s)!)).toBe(stale);
    });
});

describe('a replay', () => {
    it('shows every reply in the quorum, even without its receive event', () => {
        const seen = all.filter((h) => h.body !== 'receive').reduce(apply, quorum.initial);
        for (const r of seen.requests.filter((o) => o.finishedAt > 0))
            expect(
                r.exchanges
                    .filter((leg) => leg.replyReceivedAt > 0 && leg.replyReceivedAt <= r.finishedAt)
                    .map((l) => l.node)
                    .sort(),
            ).toEqual([...r.counted].sort());
    });
    it('uses the first stale trial as its example', () => {
        const raced = all
            .filter((h) => h.ns <= Math.min(...end.trials.filter((d) => d.stale).map((d) => d.finishedAt)))
            .reduce(apply, quorum.initial);
        expect(isTrialKey(displayedKey(raced))).toBe(true);
        expect(latestRead(raced)?.stale).toBe(true);
    });
});

describe('the staleness experiment', () => {
    it('has a dot for each read, with stale reads at the bottom', () => {
        expect(end.trials).toHaveLength(10);
        const field = layoutChart(end, 800, 400);
        const last = Math.max(...end.trials.map((d) => d.finishedAt));
        const places = placeDots(end, field, last);
        expect(new Set(places.map((p) => `${p.x} ${p.y}`)).size).toBe(10);
        for (const p of places)
            for (const q of places) if (p.x === q.x && p.dot.stale && !q.dot.stale) expect(p.y).toBeGreaterThan(q.y);
        expect(end.trials.filter((d) => d.waited >= 100e6)).toHaveLength(5);
    });
    it('finds the replica behind a stale read, and the write that was overtaken', () => {
        for (const d of end.trials.filter((o) => o.stale)) {
            expect(d).toMatchObject({ newest: 2, found: 1 });
            expect([1, 2, 3]).toContain(d.replica);
            const overtaken = all.find((h) => h.ordinal === d.overtaken);
            expect(['send', 'receive']).toContain(overtaken?.body);
        }
        expect(end.trials.some((o) => o.stale)).toBe(true);
    });
    it('records which replicas had the write and which ones replied', () => {
        for (const d of end.trials) {
            expect(d.witnesses.map((w) => w.node)).toEqual([1, 2, 3]);
            expect(d.witnesses.filter((w) => w.answered).map((w) => w.has)).toEqual([!d.stale]);
            expect(d.witnesses.some((w) => w.has)).toBe(true);
        }
    });
    it('predicts stale reads from the quorum sizes', () => {
        const s: Quorum = { ...end, settings: { n: 3, r: 1, w: 1, storeDelay: 100e6, sloppy: false }, latency: 0 };
        expect(staleProbability(s, 0)).toBeCloseTo(2 / 3, 5);
        expect(staleProbability(s, 100e6)).toBeCloseTo((2 / 3) * Math.exp(-1), 5);
        expect(staleProbability({ ...s, settings: { ...s.settings, r: 2, w: 2 } }, 0)).toBe(0);
    });
});
