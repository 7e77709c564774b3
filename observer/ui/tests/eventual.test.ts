// Tests the eventual consistency reducer on a recorded run. During partitions, it updates a counter and a register,
// removes and adds a tag, and sells one ticket twice.
import { create } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import {
    buildGrid,
    updatesInFlight,
    haveSameState,
    dataType,
    readValue,
    comparisonSign,
    countLostUpdates,
    type PlacedTile,
} from '../src/stages/eventual-consistency/state-grid';
import { apply, eventual, type Eventual, type Flight } from '../src/stages/eventual-consistency/eventual';
import { decisiveMessages, replicaNote as pictureNote } from '../src/stages/eventual-consistency/picture/labels';
import { responseNote } from '../src/stages/eventual-consistency/response-notes';
import { AnsweredSchema, AskSchema, KeptSchema, MessageSchema, RefusedSchema } from '../src/wire/gen/cap_pb';
import { EventSchema } from '../src/wire/gen/event_pb';
import { ChangedSchema, DealtSchema, Kind, ToldSchema, WaitsSchema } from '../src/wire/gen/eventual_pb';
import { CompleteSchema, InvokeSchema, Outcome } from '../src/wire/gen/history_pb';
import type { Happening } from '../src/model/happening';
import { happenings } from './recorded';

type Body = NonNullable<Parameters<typeof create<typeof EventSchema>>[1]>['body'];
const makeEvent = (
    node: number,
    ns: number,
    message?: Happening['message'],
    body: Body = { case: 'trace', value: {} },
    wallNs = 0n,
): Happening => ({
    ordinal: 99,
    node,
    boot: 1,
    seq: 1,
    ns,
    lamport: 1,
    cause: 0,
    previous: 0,
    body: body?.case ?? '',
    type: message?.$typeName ?? '',
    event: create(EventSchema, { body, wallNs }),
    message,
});
const utf8 = new TextEncoder();
const all = happenings('eventual.tells.gz');
const nodes = [1, 2, 3];
const stateAt = (ns: number): Eventual => all.filter((h) => h.ns <= ns).reduce(apply, eventual.initial);
const end = all.reduce(apply, eventual.initial);

/** Returns the first time at which the three replicas hold the given values. */
function timeOfValues(key: string, values: readonly string[]): number {
    let s = eventual.initial;
    for (const h of all) {
        s = apply(s, h);
        if (h.type.startsWith('eventual.') && nodes.every((n, i) => readValue(s, key, n) === values[i])) return h.ns;
    }
    throw new Error(`${key} is never ${values.join()}`);
}
const replicaTiles = (s: Eventual, key: string, node: number, at: number): PlacedTile[] =>
    buildGrid(s, key, node, at, true).flatMap((c) => c.tiles);

describe('a counter', () => {
    const cut = timeOfValues('likes', ['5', '4', '3']);
    const equal = timeOfValues('likes', ['8', '8', '8']);
    it('has a tile for each like, and marks those that a replica lacks', () => {
        const s = stateAt(cut);
        for (const node of nodes) expect(replicaTiles(s, 'likes', node, cut)).toHaveLength(8);
        expect(nodes.map((n) => replicaTiles(s, 'likes', n, cut).filter((t) => t.mark === 'here').length)).toEqual([
            5, 4, 3,
        ]);
        expect(buildGrid(s, 'likes', 1, cut, false).map((c) => c.tiles.length)).toEqual([5, 0, 0]);
        expect(updatesInFlight(s, 'likes', cut)).toEqual([]); // No message crosses the partition.
    });
    it('receives the missing likes through anti-entropy', () => {
        const s = stateAt(equal);
        expect(nodes.every((n) => haveSameState(s, 'likes', n, 1))).toBe(true);
        expect(nodes.map((n) => replicaTiles(s, 'likes', n, equal).filter((t) => t.fresh).length)).toEqual([3, 4, 5]);
        const bringing = s.flights.filter(
            (f) => f.fullState && !f.lost && f.sent > cut && f.sent < equal && f.news.includes('likes'),
        );
        expect(new Set(bringing.map((f) => f.to))).toEqual(new Set(nodes));
        for (const f of bringing)
            expect(updatesInFlight(stateAt(f.sent), 'likes', f.sent).map((g) => g.id)).toContain(f.id);
        const notes = (f: Flight): string[] =>
            replicaTiles(stateAt(f.arrived), 'likes', f.to, f.arrived).map((t) => t.note);
        const first = bringing.filter((f) => f.arrived > 0).toSorted((a, b) => a.arrived - b.arrived)[0];
        expect(first && notes(first)).toEqual(expect.arrayContaining(['new', 'has it']));
        const alone = stateAt(timeOfValues('likes', ['2', '2', '2'])).flights.filter(
            (f) => !f.fullState && f.arrived > 0,
        );
        expect(alone.map((f) => notes(f).join(''))).toEqual(['', '', '', '']); // Two likes go to two peers each.
    });
    it('keeps a message in view only while its receiver holds some of its contents', () => {
        const s = stateAt(equal);
        expect(decisiveMessages(s, 'likes', cut)).not.toEqual([]);
        expect(decisiveMessages({ ...s, states: {} }, 'likes', cut)).toEqual([]);
    });
    it('reaches the same value in any merge order', () => {
        const trial = end.mergeTrial;
        expect(trial?.orders).toHaveLength(200);
        expect(trial?.outcomes.map((o) => o.value)).toEqual(['8']);
        expect(trial?.split).toEqual([]);
    });
    it('shows the shortest orders that disagree, if the order matters', () => {
        const dealt = create(DealtSchema, {
            key: new TextEncoder().encode('likes'),
            orders: 2,
            outcomes: [
                { kind: Kind.LATEST, value: new Uint8Array([97]) },
                { kind: Kind.LATEST, value: new Uint8Array([98]) },
            ],
            of: [0, 1],
            last: [1, 2],
            first: [1n, 2n],
            second: [2n, 1n],
        });
        const inputs = { 1: { 1: 11, 2: 22 } };
        const { mergeTrial: trial } = apply({ ...eventual.initial, inputs }, makeEvent(1, 1, dealt));
        expect(trial?.outcomes.map((o) => o.value)).toEqual(['a', 'b']);
        expect(trial?.split).toEqual([
            [11, 22],
            [22, 11],
        ]);
    });
    it('can fall below zero', () => {
        expect(nodes.map((n) => readValue(end, 'tickets', n))).toEqual(['-1', '-1', '-1']);
        expect(replicaTiles(end, 'tickets', 1, 0).filter((t) => t.minus)).toHaveLength(2);
    });
    it('shows the result of a read only while that value is current', () => {
        const key = utf8.encode('likes');
        const read = apply(eventual.initial, makeEvent(2, 1, create(ToldSchema, { now: { key, absent: true } })));
        const liked = apply(read, makeEvent(2, 2, create(ChangedSchema, { now: { key, number: 1n } })));
        expect([read, liked].map((s) => responseNote(s, 'likes', Kind.COUNTER, 2, 3, String)?.text)).toEqual([
            'returned 0',
            undefined,
        ]);
    });
});

describe('a last-write-wins register', () => {
    it('keeps one write, and lists those that were discarded', () => {
        const at = timeOfValues('plain', ['1', '1', '1']);
        const s = stateAt(at + 150e6);
        expect(dataType(s, 'plain')).toBe(Kind.LATEST);
        const dropped = s.states[1]?.plain?.removed.map((p) => p.word);
        expect(dropped).toContain('3');
        expect(s.states[1]?.plain?.entries.map((p) => p.by)).toEqual([3]);
        const writes = all.filter((h) => h.type === 'eventual.Changed' && stateAt(h.ns).focusedKey === 'plain').length;
        expect([countLostUpdates(end, 'plain'), countLostUpdates(end, 'likes')]).toEqual([
            { confirmed: writes, lost: writes - 1 },
            { confirmed: 8, lost: 0 },
        ]);
        expect(writes).toBeGreaterThan(3);
    });
    it('converts its timestamp to cluster time, which stops during a pause', () => {
        const place = {
            node: 2,
            life: 1,
            count: 1n,
            value: utf8.encode('Dusk'),
            time: 61_000_000_000n,
            kind: Kind.LATEST,
        };
        const changed = create(ChangedSchema, {
            dot: place,
            added: [place],
            now: { key: utf8.encode('title'), kind: Kind.LATEST, value: place.value, places: [place] },
        });
        const instances = [{ protocol: 'eventual', members: [1, 2, 3] }];
        const s = [
            makeEvent(2, 0, undefined, { case: 'start', value: { instances, epochMs: 5000n } }),
            makeEvent(0, 14e9, undefined, { case: 'operator', value: {} }, 65_000_000_000n), // 60 s after the start.
            makeEvent(2, 15e9, changed),
        ].reduce(apply, eventual.initial);
        expect(s.written[s.states[2]?.title?.entries[0]?.id ?? '']).toBe(15e9);
    });
});

describe('a set', () => {
    it('distinguishes a removed entry from one that has not arrived', () => {
        const at =
            // n3 adds the tag again.
            all.find((h) => h.type === 'eventual.Changed' && h.node === 3 && stateAt(h.ns).focusedKey === 'tags')?.ns ??
            0;
        const marks = (s: Eventual, node: number): string[] =>
            replicaTiles(s, 'tags', node, 0).map((t) => `${t.by} ${t.mark}`);
        expect(marks(stateAt(at), 2)).toEqual(['1 emptied', '3 missing']);
        expect([
            haveSameState(stateAt(at), 'tags', 1, 3),
            comparisonSign(stateAt(at), 'tags', 1, 3),
            comparisonSign(stateAt(at), 'tags', 1, 2),
        ]).toEqual([false, '=', '≠']); // n1 and n3 both return "cat", but from different additions.
        expect(marks(end, 2)).toEqual(['1 emptied', '3 here']);
        expect(readValue(end, 'tags', 2)).toBe('cat');
    });
});

describe('the majority store', () => {
    it('distinguishes a sale, a failed check and an error when it runs Raft', () => {
        const op = { f: 'set', key: utf8.encode('sold'), value: utf8.encode('1') };
        const instances = [{ protocol: 'raft', members: [4, 5, 6], logs: ['log'] }];
        const pending = [
            makeEvent(4, 0, undefined, { case: 'start', value: { instances } }),
            makeEvent(4, 1, create(InvokeSchema, { ops: [op] })),
        ].reduce(apply, eventual.initial);
        function noteAfter(outcome: Outcome, failed: boolean): string | undefined {
            const completion = create(CompleteSchema, { outcome, ops: [{ ...op, failed }] });
            return pictureNote(apply(pending, makeEvent(4, 2, completion)), 'coordinated', 4)?.text;
        }
        expect(noteAfter(Outcome.OK, false)).toBe('sold the ticket');
        expect(noteAfter(Outcome.OK, true)).toBe('seat already taken');
        expect(noteAfter(Outcome.FAIL, true)).toBe('no majority');
    });

    it('is tracked separately, with its messages and responses', () => {
        const key = utf8.encode('seat');
        const ask = create(MessageSchema, { kind: { case: 'ask', value: create(AskSchema, { key }) } });
        const s = [
            makeEvent(4, 0, undefined, {
                case: 'start',
                value: { instances: [{ protocol: 'cap', members: [4, 5, 6] }] },
            }),
            makeEvent(4, 1, create(KeptSchema, { key, value: utf8.encode('1') })),
            makeEvent(4, 2, ask, { case: 'send', value: { to: [5, 6] } }),
            makeEvent(5, 2, ask, { case: 'send', value: { to: [4, 6] } }),
            makeEvent(4, 3, create(RefusedSchema, { key })),
        ].reduce(apply, eventual.initial);
        expect([s.members, s.majority.members, readValue(s, 'seat', 4)]).toEqual([[], [4, 5, 6], '1']);
        expect([s.majority.flights.map((f) => `${f.from}>${f.to}`), pictureNote(s, 'majority', 4)?.text]).toEqual([
            ['4>5', '4>6', '5>4', '5>6'],
            'refused its buyer',
        ]);
        const after = (saves: boolean, value: string): string | undefined =>
            pictureNote(
                apply(s, makeEvent(5, 4, create(AnsweredSchema, { key, saves, value: utf8.encode(value) }))),
                'majority',
                5,
            )?.text;
        expect([after(false, '1'), after(true, '0'), after(false, '0'), after(true, '1')]).toEqual([
            undefined,
            'sold the ticket',
            'replied “sold out”',
            undefined,
        ]);
    });
});

describe('a client with a session token', () => {
    it('sees its own wait and its result, regardless of other clients', () => {
        const key = utf8.encode('likes');
        const waits = makeEvent(2, 1e9, create(WaitsSchema, { key, lacks: { node: 1, life: 1, count: 1n } }));
        const others = makeEvent(
            2,
            2e9,
            create(ToldSchema, { client: 7n, now: { key: utf8.encode('k'), kind: Kind.LATEST, value: key } }),
        );
        const s = [waits, others].reduce(apply, eventual.initial);
        expect([s.userResponses[2]?.kind, s.userResponses[2]?.lacks, s.responses[2]?.kind]).toEqual([
            'waits',
            1,
            'told',
        ]);
        const answer = makeEvent(2, 3e9, create(ToldSchema, { now: { key, number: 1n }, waitedNs: 2_000_000_000n }));
        expect(apply(s, answer).userResponses[2]).toMatchObject({ kind: 'told', text: '1', waited: 2e9 });
        expect(
            apply(s, makeEvent(2, 6e9, create(WaitsSchema, { key, waitedNs: 5_000_000_000n }))).userResponses[2],
        ).toMatchObject({
            kind: 'gave up',
            waited: 5e9,
        });
    });
});
