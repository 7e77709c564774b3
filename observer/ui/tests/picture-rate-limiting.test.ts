// The rate-limiting picture, drawn from a simulated run: a burst of eight followed by steady traffic, then a burst
// that straddles a window boundary, and finally a burst to two gateways.
import { render } from 'svelte/server';
import { describe, expect, it } from 'vitest';
import Picture from '../src/stages/rate-limiting/picture/Picture.svelte';
import {
    busiestWindow,
    forwardedRequests,
    latestBurst,
    limiters,
    decisionProgress,
    rejectedRequests,
    stackNearbyTimes,
    buildTrack,
    type Limiter,
} from '../src/stages/rate-limiting/picture/requests';
import Sandbox from '../src/stages/rate-limiting/picture/Sandbox.svelte';
import type { Verdict } from '../src/stages/rate-limiting/limits';
import { apply, ratelimit, type RateLimit } from '../src/stages/rate-limiting/ratelimit';
import { readouts } from '../src/stages/rate-limiting/readouts';
import { happenings } from './recorded';

const events = happenings('picture-rate-limiting.tells.gz');
const second = 1e9;
const stateAt = (ns: number): RateLimit => events.filter((h) => h.ns <= ns).reduce(apply, ratelimit.initial);
const bursts = stateAt(Infinity).bursts;
const burst = bursts[0]?.at ?? 0;
const straddle = bursts.find((b) => b.boundary > 0 && b.to - b.from === 6)?.at ?? 0;

function requestsAt(limiter: Limiter, at: number): Verdict[] {
    const state = stateAt(at);
    return buildTrack(limiter, state, state, latestBurst(state))?.requests ?? [];
}
const peakRate = (limiter: Limiter, at: number): number =>
    busiestWindow(
        forwardedRequests(requestsAt(limiter, at), at).map((v) => v.out),
        second,
    ).count;

function draw(show: string[], at: number, width: number, height: number, asking = false, live = false): string {
    const name = (node: number): string => `n${node}`;
    const beads = [1, 2].map((n) => ({ n, event: n, ns: at, node: 2, at: show[0] ?? '', now: n === 2 }));
    const props = {
        state: stateAt(at),
        at,
        width,
        height,
        show: new Set(show),
        beads,
        ruler: undefined,
        asking,
        live,
        term: '',
    };
    return render(Picture, { props: { ...props, nameOf: name, roleOf: name, onbead: () => undefined } }).body;
}

describe('the requests', () => {
    it('show that the token bucket accepts five of a burst of eight', () => {
        const at = burst + 0.06 * second;
        const requests = requestsAt('bucket', at);
        expect([forwardedRequests(requests, at).length, rejectedRequests(requests, at).length]).toEqual([5, 3]);
    });
    it('reach nine per second in the token bucket, but only five in the sliding window', () => {
        expect([peakRate('bucket', burst + 1.1 * second), peakRate('window', burst + 1.1 * second)]).toEqual([9, 5]);
    });
    it('include both halves of a burst that straddles a boundary', () => {
        expect(peakRate('fixed', straddle + 0.6 * second)).toBe(10);
    });
    it('are at rest when the replay pauses on a decision', () => {
        const requests = requestsAt('bucket', burst + second);
        for (const [i, v] of requests.entries()) expect(decisionProgress(requests, burst, v.at)).toBe(i + 1);
    });
    it('are stacked if they arrive together', () => {
        expect(stackNearbyTimes([0, 1, 2, 10], 5).map(({ row }) => row)).toEqual([0, 1, 2, 0]);
    });
});

it('does not reveal any decision while the question is open', () => {
    const svg = draw(['bucket', 'refill', 'axis', 'busiest', 'first-second'], burst + 1.1 * second, 1050, 720, true);
    expect(svg).not.toMatch(/in the first second|saved tokens|\d rejected/);
});

it('stops at the burst while the question about the log is open', () => {
    const svg = draw(['window', 'axis', 'counting'], burst + 1.1 * second, 1050, 720, true);
    expect(svg).toContain('5 accepted in the past second');
    expect(svg).toContain('3 rejected');
});

it('names the drawback of each limiter in the comparison', () => {
    const svg = draw(['bucket', 'window', 'leaky', 'busiest', 'first-second'], burst + 1.1 * second, 1050, 720);
    expect(svg).toContain('can briefly exceed 5 per second');
    expect(svg).toContain('needs memory for timestamps');
    expect(svg).toContain('delays requests by up to 1 s');
});

it('keeps the requests of the first second in view while the cluster runs on', () => {
    const show = ['bucket', 'refill', 'axis', 'busiest', 'first-second'];
    expect(draw(show, burst + 1.55 * second, 1050, 720, false, true)).toContain('5 saved tokens');
});

it('shows the traffic that the compared limiters received', () => {
    const svg = draw(['bucket', 'window', 'leaky', 'busiest', 'sustained'], burst + 1.1 * second, 1050, 720);
    expect(svg).toContain('a burst of 8, then steady traffic');
    expect(svg.match(/<rect class="soft"/g)).toHaveLength(requestsAt('bucket', burst + 1.1 * second).length);
});

it('marks the same peak as the row of an attempt, which ends while the traffic continues', () => {
    const peakAt = (at: number, toNs: number): string | undefined => {
        const deliveries = requestsAt('bucket', burst + 1.1 * second).map((verdict) => ({
            number: verdict.number,
            send: verdict.event,
            to: 2,
            sentAt: verdict.at,
            lostAt: 0,
            verdict,
        }));
        const props = {
            state: { ...stateAt(burst + 1.1 * second), deliveries },
            at,
            width: 1050,
            height: 600,
            attempt: { value: 'burst', fromNs: burst, toNs },
            beads: [],
            onbead: () => undefined,
        };
        return /(\d+) in 1 s/.exec(render(Sandbox, { props }).body)?.[1];
    };
    expect(peakAt(burst + 1.1 * second, 0)).toBe('9');
    expect(peakAt(burst + 1.1 * second, burst + 0.1 * second)).toBe('5');
    // A peak disappears instead of shrinking when its first requests scroll away.
    expect(peakAt(burst + 8.02 * second, 0)).toBeUndefined();
});

const scenes: [string[], number][] = [
    [['bucket'], 0],
    [['bucket', 'name', 'refill', 'axis'], burst + 0.7 * second],
    [['window', 'axis'], burst + 0.04 * second],
    [['bucket', 'window', 'leaky', 'busiest', 'first-second'], burst + 1.1 * second],
    [['bucket', 'window', 'leaky', 'busiest', 'sustained'], burst + 1.1 * second],
    [['leaky', 'axis'], burst + 0.7 * second],
    [['fixed'], straddle + 0.5 * second],
    [['counter'], straddle + 0.7 * second],
    [[...limiters, 'busiest'], straddle + 1.2 * second],
];

describe.each([
    [360, 300],
    [390, 410],
    [1400, 760],
])('at %i by %i', (width, height) => {
    it.each(scenes)('%j has its markers, valid sizes and legible text', (show, at) => {
        const svg = draw(show, at, width, height);
        expect(svg).toContain('data-bead="2"');
        expect(svg).not.toMatch(/NaN|undefined|(width|height| r)="-/);
        for (const [, size] of svg.matchAll(/font-size="([\d.]+)"/g)) expect(Number(size)).toBeGreaterThanOrEqual(12);
    });
});

it('reports a burst only while the state holds all of its requests', () => {
    const state = stateAt(burst + second);
    expect(readouts(state, 0, String).map(({ value }) => value)).toContain('5 of 8 accepted');
    expect(readouts({ ...state, asked: state.asked.slice(1) }, 0, String)).toEqual([]);
});
