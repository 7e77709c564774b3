// Tests the happens-before relation and the layout of the space-time diagrams.
import { describe, expect, it } from 'vitest';
import type { Happening } from '../src/model/happening';
import {
    clampShifts,
    messagePairs,
    vectorsBeforeMerge,
    findCausalChain,
    findCausalViolation,
    causalRelation,
    sortEvents,
    shiftLimits,
    localClockTime,
    type ClockEvent,
} from '../src/stages/lamport-clock/causality';
import { laneAt, shiftAfterDrag } from '../src/stages/lamport-clock/gestures';
import { assignColumns } from '../src/stages/lamport-clock/picture/diagram';
import { clusterReducer } from '../src/stages/shared/cluster';
import { delayLabels, undeliveredLabel } from '../src/stages/lamport-clock/picture/labels';
import { buildRows } from '../src/stages/lamport-clock/picture/rows';
import { lamportClock } from '../src/stages/lamport-clock/lamport-clock';
import { timeToX, layoutLanes, eventPosition, messageArrow } from '../src/stages/lamport-clock/layout';

const sizes: [number, number][] = [
    [360, 300],
    [390, 430],
    [640, 420],
    [820, 400],
    [1052, 728],
    [1400, 760],
];

/* A book is ordered, paid for and shipped, while n2's clock is 180 ms ahead. Two concurrent local events follow. */
const makeEvent = (id: number, node: number, ms: number, number: number, word = '', from = 0): ClockEvent => ({
    id,
    node,
    ns: ms * 1e6,
    skew: node === 2 ? 180e6 : 0,
    kind: from ? 'receive' : id > 6 ? 'note' : 'send',
    word,
    from,
    phoned: 0,
    counterBefore: number - 1,
    receivedTimestamp: 0,
    timestamp: number,
    vector: [],
    hybrid: [0, 0],
});
const round = [
    makeEvent(1, 1, 8130, 7, 'ordered'),
    makeEvent(2, 2, 8178, 8, '', 1),
    makeEvent(3, 2, 8236, 9, 'paid'),
    makeEvent(4, 3, 8290, 10, '', 3),
    makeEvent(5, 3, 8352, 11, 'shipped'),
    makeEvent(6, 1, 8408, 12, '', 5),
];
const notes = [makeEvent(7, 1, 8410, 13, 'price'), makeEvent(8, 2, 8440, 10, 'hours')];
const all = [...round, ...notes];

describe('the happens-before relation', () => {
    it('follows the chain with the fewest messages', () => {
        expect(causalRelation(all, 1, 5)).toBe('before');
        expect(causalRelation(all, 6, 3)).toBe('after');
        expect(findCausalChain(all, 1, 6)?.map((m) => m.id)).toEqual([1, 6]); // Events in one process need no message.
        expect(findCausalChain(all, 3, 7)?.map((m) => m.id)).toEqual([3, 4, 5, 6, 7]);
    });
    it('does not hold without a chain of messages, whatever the timestamps are', () => {
        expect(causalRelation(all, 7, 8)).toBe('concurrent');
        expect(causalRelation(all, 7, 7)).toBe('same');
    });
    it('is violated by wall-clock order, but not by Lamport order', () => {
        const sends = round.filter((m) => m.word);
        expect(findCausalViolation(all, sortEvents(sends, localClockTime))?.map((m) => m.word)).toEqual([
            'paid',
            'shipped',
        ]);
        expect(
            findCausalViolation(
                all,
                sortEvents(sends, (m) => m.timestamp),
            ),
        ).toBeUndefined();
    });
});

describe('a vector', () => {
    it('combines the previous vector with the one in the message', () => {
        const vectors = [
            [1, 0, 0],
            [1, 1, 0],
            [1, 2, 0],
            [1, 2, 1],
            [1, 2, 2],
            [2, 2, 2],
        ];
        const marks = round.map((m, i) => ({ ...m, vector: vectors[i] ?? [] }));
        const built = marks
            .map((m) => vectorsBeforeMerge(marks, m))
            .map(({ had, heard }) => `${had.join('')} ${heard?.join('') ?? '-'}`);
        expect(built).toEqual(['000 -', '000 100', '110 -', '000 120', '121 -', '100 122']);
    });
});

describe('a shifted lane', () => {
    it('stops before any message would point backward', () => {
        const [low, high] = shiftLimits(round, 2);
        expect([low, high]).toEqual([-48e6, 54e6]);
        const sheet = layoutLanes([1, 2, 3], round, 1052, 600, { rows: 0, queues: false });
        const countBackwardArrows = (ns: number): number =>
            messagePairs(round).filter(([a, b]) => messageArrow(sheet, a, b, { 2: ns }).backward).length;
        expect([low - 5e6, low + 1e6, 0, high - 1e6, high + 5e6].map(countBackwardArrows)).toEqual([1, 0, 0, 0, 1]);
        expect(clampShifts(round, { 2: 300e6, 3: 20e6 })).toEqual({ 2: high, 3: 20e6 });
    });
});

describe('the diagram of the walkthrough', () => {
    it('puts every event to the right of its causes', () => {
        const columns = assignColumns(all, 0.25);
        for (const [send, receive] of messagePairs(all))
            expect(columns.get(receive.id)).toBeGreaterThanOrEqual((columns.get(send.id) ?? 0) + 1);
    });
    it('breaks a tie in the total order by ID, and highlights it', () => {
        const state = { ...lamportClock.initial, nodes: [1, 2, 3] };
        const marks = [...round, makeEvent(7, 2, 8440, 11, 'refund')];
        const [row] = buildRows({
            state,
            marks,
            show: new Set(['total-order']),
            focus: undefined,
            nameOf: String,
            asking: false,
        });
        expect(row?.cards.filter((card) => card.strong).map((card) => card.detail)).toEqual(['ID 2', 'ID 3']);
    });
    it('fails a sorted log if an unlisted receive event precedes its send', () => {
        const marks = round.map((m) => ({ ...m, skew: m.node === 3 ? 2e9 : 0 }));
        const show = new Set(['wall-log', 'lamport-log', 'concurrent-pair']);
        const rows = buildRows({
            state: lamportClock.initial,
            marks,
            show,
            focus: undefined,
            nameOf: String,
            asking: false,
        });
        expect(rows.map((row) => row.verdict?.ok)).toEqual([false, true]);
    });
    it('contrasts a chain with two concurrent events', () => {
        const state = { ...lamportClock.initial, nodes: [1, 2, 3] };
        const [row] = buildRows({
            state,
            marks: all,
            show: new Set(['pairs']),
            focus: undefined,
            nameOf: String,
            asking: false,
        });
        expect(row?.cards.map((card) => card.detail)).toEqual(['happens-before', 'concurrent']);
    });
    it('checks each sorted log against the chains of messages', () => {
        const state = { ...lamportClock.initial, nodes: [1, 2, 3] };
        const show = new Set(['wall-log', 'lamport-log']);
        const rows = buildRows({ state, marks: round, show, focus: undefined, nameOf: String, asking: false });
        expect(rows.map((row) => row.verdict)).toEqual([
            { text: 'shipped before paid', ok: false },
            { text: 'causes come first', ok: true },
        ]);
    });
});

describe('a drag', () => {
    const sheet = layoutLanes([1, 2, 3], round, 390, 400, { rows: 0, queues: false });
    it('selects the nearest lane, or none outside the diagram', () => {
        for (const [node, y] of sheet.lanes)
            expect([y - 20, y, y + 20].map((at) => laneAt(sheet, at))).toEqual([node, node, node]);
        expect(laneAt(sheet, 5000)).toBe(0);
    });
    it('shifts the lane by the distance dragged', () => {
        const grip = { node: 2, x: 100, shift: 10e6, sheet };
        expect(shiftAfterDrag(grip, 100)).toBe(10e6);
        expect(timeToX(sheet, 8200e6 + shiftAfterDrag(grip, 150) - 10e6) - timeToX(sheet, 8200e6)).toBeCloseTo(50);
    });
});

describe('the interactive diagram', () => {
    it('fits every event at any size, even when lanes are shifted', () => {
        const pulls = { 1: -250e6, 2: 180e6, 3: 90e6 };
        for (const [width, height] of sizes)
            for (const rows of [0, 1, 2])
                for (const queues of [false, true]) {
                    const sheet = layoutLanes([1, 2, 3], all, width, height, { rows, queues }, [pulls]);
                    for (const m of all)
                        for (const p of [eventPosition(sheet, m), eventPosition(sheet, m, pulls)]) {
                            expect(p.x - sheet.r, `${width}x${height}`).toBeGreaterThanOrEqual(sheet.left - 0.01);
                            expect(p.x + sheet.r).toBeLessThanOrEqual(sheet.right + 0.01);
                            expect(p.y + sheet.r).toBeLessThan(sheet.list);
                        }
                    expect(sheet.pitch).toBeGreaterThan(3 * sheet.r);
                }
    });
    it('collapses idle periods', () => {
        const later = makeEvent(9, 3, 60_000, 12, 'note');
        const sheet = layoutLanes([1, 2, 3], [...all, later], 1052, 600, { rows: 0, queues: false });
        expect(timeToX(sheet, later.ns) - timeToX(sheet, notes[1]?.ns ?? 0)).toBeLessThan(250);
    });
});

describe('the label of a delivered message', () => {
    it('separates a wait for the disk from the network delay', () => {
        const [send, receive] = [makeEvent(1, 1, 0, 1), makeEvent(2, 2, 490, 2, '', 1)];
        const labelsAfter = (ns: number): string[] => {
            const departure = { node: 1, ns, event: { body: { case: 'send' } }, message: { stamp: { number: 1n } } };
            const { events } = lamportClock.apply(
                { ...lamportClock.initial, events: [send] },
                departure as unknown as Happening,
            );
            return events.flatMap((m) => delayLabels(m, receive, false));
        };
        expect(labelsAfter(1e6)).toEqual(['490\u2009ms later']);
        expect(labelsAfter(450e6)).toEqual(['disk 450\u2009ms', 'then 40\u2009ms']);
    });
});

describe('a message that has not arrived', () => {
    it('is labeled only if it is blocked or overdue', () => {
        const [cluster, send] = [clusterReducer.initial, makeEvent(1, 1, 0, 1)];
        expect(undeliveredLabel(cluster, send, 2, 1e6)).toBe('');
        expect(undeliveredLabel(cluster, send, 2, 2e9)).toBe('not delivered');
        expect(undeliveredLabel({ ...cluster, cuts: new Set(['1>2']) }, send, 2, 1e6)).toBe('link is cut');
    });
});
