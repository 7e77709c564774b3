// Tests the layout of the gossip picture at every size, and its count of rounds.
import { describe, expect, it } from 'vitest';
import { create } from '@bufbuild/protobuf';
import { MessageSchema } from '../src/wire/gen/gossip_pb';
import { exchangesSince, isAntiEntropy, type Packet } from '../src/stages/gossip/packets';
import type { Rumor } from '../src/stages/gossip/gossip';
import { expectedRounds, informedByRound, sandboxCurve } from '../src/stages/gossip/picture/rounds';
import { cellCenter, layoutRing, layoutTable, partialArc } from '../src/stages/gossip/layout';

const nodes = Array.from({ length: 16 }, (_, i) => i + 1);
const sizes: [number, number][] = [
    [360, 300],
    [390, 430],
    [640, 420],
    [820, 400],
    [1052, 728],
    [1400, 760],
    [390, 190],
];
const ms = 1e6;

describe('the ring', () => {
    it('keeps the nodes apart and inside the picture, even with a chart below', () => {
        for (const [width, height] of sizes)
            for (const below of height > 330 ? [0, 84] : [0]) {
                const { places, r } = layoutRing(nodes, width, height, below);
                const spots = [...places.values()];
                for (const p of spots) {
                    expect(p.x - r, `${width}x${height}`).toBeGreaterThanOrEqual(0);
                    expect(p.x + r).toBeLessThanOrEqual(width);
                    expect(p.y - r).toBeGreaterThanOrEqual(40);
                    expect(p.y + r).toBeLessThanOrEqual(height - below);
                }
                for (const [i, p] of spots.entries())
                    for (const q of spots.slice(i + 1))
                        expect(Math.hypot(p.x - q.x, p.y - q.y), `${width}x${height}`).toBeGreaterThanOrEqual(2 * r);
            }
    });
    it('draws a message from the edge of one node to the edge of another', () => {
        const plan = layoutRing(nodes, 1052, 728);
        const [a, b] = [plan.places.get(1), plan.places.get(9)];
        if (!a || !b) throw new Error('no places');
        const [begin, end] = [partialArc(plan, a, b, 0), partialArc(plan, a, b, 1)];
        expect(Math.hypot(begin.x - a.x, begin.y - a.y)).toBeCloseTo(plan.r + 4, 0);
        expect(Math.hypot(end.x - b.x, end.y - b.y)).toBeCloseTo(plan.r + 4, 0);
    });
});

describe('the table', () => {
    it('fits every cell, and puts the nodes to the left of their rows', () => {
        for (const [width, height] of sizes) {
            const plan = layoutTable(nodes, width, height);
            const last = cellCenter(plan, 16, 16);
            expect(last.x + plan.cell.width / 2, `${width}x${height}`).toBeLessThanOrEqual(width);
            expect(last.y + plan.cell.height / 2).toBeLessThanOrEqual(height);
            const [a, b] = [plan.places.get(1), plan.places.get(16)];
            if (!a || !b) throw new Error('no places');
            expect(a.y).toBe(cellCenter(plan, 1, 5).y);
            expect(a.x + plan.r).toBeLessThan(plan.cell.left);
        }
    });
});

describe('anti-entropy', () => {
    const message = (name: string, from: number, to: number, sent: number): Packet => ({
        name,
        from,
        to,
        sent,
        arrived: sent + 50,
        send: 1,
        lost: false,
        kind: 'news',
        message: create(MessageSchema),
        rumorKeys: [],
        about: [],
        newRumorKeys: [],
        changed: [],
        events: [],
    });
    const answer = message('Answer', 1, 2, 60);

    it('includes the Answer that ends an exchange, but not the Answer to a pull', () => {
        expect(isAntiEntropy([message('Exchange', 2, 1, 10), message('Call', 2, 1, 55), answer], answer)).toBe(true);
        expect(isAntiEntropy([message('Call', 2, 1, 10), answer], answer)).toBe(false);
    });
    it('lists each recent comparison once', () => {
        const request = message('Exchange', 2, 1, 10);
        const packets = [message('Exchange', 3, 4, 1), request, message('Exchange', 1, 2, 60), answer];
        expect(exchangesSince(packets, 5)).toEqual([request]);
    });
});

describe('the chart', () => {
    const delivery = (at: number): Rumor['deliveries'][number] => ({ from: 1, hops: 1, at: at * ms, event: 1 });
    const heard = { 1: delivery(130), 2: delivery(250), 3: delivery(350), 4: delivery(351) };
    const update: Rumor = {
        key: '1.1.1',
        pushes: 0,
        origin: 1,
        text: '',
        at: 130 * ms,
        event: 1,
        messages: 0,
        bytes: 0,
        duplicates: 0,
        duplicateRoutes: [],
        lost: [],
        deliveries: heard,
    };

    it('ends with the round in which the cluster converged', () => {
        expect(informedByRound(update, 4, 900 * ms, 100 * ms)).toEqual([1, 2, 4]);
    });
    it('stays flat while the update reaches no further node', () => {
        expect(informedByRound(update, 5, 560 * ms, 100 * ms)).toEqual([1, 2, 4, 4, 4]);
    });
    it('keeps a finished attempt as it was when a restarted node receives the update again', () => {
        const relearned = { ...update, deliveries: { ...heard, 2: { ...delivery(9000), firstAt: 250 * ms } } };
        expect(sandboxCurve(relearned, 4, 900 * ms, 100 * ms)).toEqual([1, 2, 4]);
    });
    it('expects as many rounds as the figure measures for 100 and 1,000 nodes', () => {
        expect([100, 1000].map(expectedRounds)).toEqual([12, 18]);
    });
});
