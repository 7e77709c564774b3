// The circuit breaker's picture: its layout at every size, and the counts that it shows.
import { describe, expect, it } from 'vitest';
import { apply, breaker, viewsMax } from '../src/stages/circuit-breaker/breaker';
import { chainLayout, layoutThreads } from '../src/stages/circuit-breaker/picture/layout';
import { pictureScale } from '../src/stages/shared/scale';
import { Kind, Outcome, State, type Ended, type Left } from '../src/wire/gen/breaker_pb';
import { happenings } from './recorded';

describe.each([
    [360, 300],
    [390, 410],
    [820, 400],
    [1400, 760],
])('a chain at %i by %i', (width, height) => {
    const scale = pictureScale(width, height);

    it.each([true, false])('places its parts from left to right (breaker: %s)', (hasBreaker) => {
        const { pools, breaker: box, database } = chainLayout(scale.page, 62, hasBreaker, scale);
        let right = 0;
        for (const part of [...pools, ...(hasBreaker ? [box] : []), database]) {
            expect(part.x).toBeGreaterThanOrEqual(right - 0.01);
            right = part.x + part.w;
        }
        expect(right).toBeLessThanOrEqual(width);
    });

    it.each([1, 7, 8, 32])('fits %i threads inside a pool', (count) => {
        const [pool = scale.page] = chainLayout(scale.page, 62, true, scale).pools;
        const threads = layoutThreads(pool, count);
        expect(threads).toHaveLength(count);
        for (const { x, y, r } of threads) {
            expect(x - r >= pool.x && x + r <= pool.x + pool.w).toBe(true);
            expect(y - r >= pool.y && y + r <= pool.y + pool.h).toBe(true);
        }
    });
});

it('keeps the outcomes of the latest page views', () => {
    const events = happenings('breaker.tells.gz');
    const outcomes = events
        .filter((h) => h.message?.$typeName === 'breaker.Ended')
        .map((h) => h.message as Ended)
        .filter((m) => m.edge === 2 && m.kind === Kind.LOOK)
        .map((m) => m.outcome === Outcome.ANSWERED);
    expect(outcomes.length).toBeGreaterThan(0);
    expect(events.reduce(apply, breaker.initial).stats[0]?.views).toEqual(outcomes.slice(-viewsMax));
});

it('records calls to the database only since the latest outage began', () => {
    const state = happenings('breaker.tells.gz').reduce(apply, breaker.initial);
    const marks = state.stats.flatMap((ends) => ends.marks);
    expect(marks.some((mark) => mark.kind === 'call')).toBe(true);
    expect(marks.every((mark) => mark.at >= state.outageAt)).toBe(true);
});

it('charts a database call that timed out as failed', () => {
    let state = breaker.initial;
    let timeouts = 0;
    for (const h of happenings('breaker.tells.gz')) {
        state = apply(state, h);
        const left = h.node === 4 && h.message?.$typeName === 'breaker.Left' ? (h.message as Left) : undefined;
        if (left?.outcome !== Outcome.LATE) continue;
        timeouts++;
        expect(state.samples.findLast((one) => one.number === Number(left.number))?.failed).toBe(true);
    }
    expect(timeouts).toBeGreaterThan(0);
});

it('counts page views from the moment that a closed breaker opens', () => {
    let state = breaker.initial;
    let openings = 0;
    for (const h of happenings('breaker.tells.gz')) {
        const wasClosed = state.nodes[h.node]?.circuit?.state === State.CLOSED;
        state = apply(state, h);
        if (!wasClosed || state.nodes[h.node]?.circuit?.state !== State.OPEN) continue;
        openings++;
        expect(state.stats.map((ends) => ends.viewsSinceOpen)).toEqual([0, 0]);
    }
    expect(openings).toBeGreaterThan(0);
    expect(state.stats[0]?.viewsSinceOpen).toBeGreaterThan(0);
});
