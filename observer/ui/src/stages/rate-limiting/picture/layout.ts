// Where the picture of rate limiting puts what it draws. All limiters judge the same requests: those lie on
// one line of time and stay there, whoever judges them above. What came almost at once is a tower.
import { isNarrow, type Point } from '../../shared/geometry';
import { laneFor, type Burst, type Gateway, type RateLimit } from '../ratelimit';
import { algorithms, fixedWindow, leakyBucket, slidingCounter, slidingLog, tokenBucket, type Fate, type Lane, type Verdict } from '../limits';

export const machines = ['bucket', 'leaky', 'fixed', 'log', 'counter'] as const;
export type Machine = (typeof machines)[number];
const algorithmOf: Record<Machine, number> = { bucket: tokenBucket, leaky: leakyBucket, fixed: fixedWindow, log: slidingLog, counter: slidingCounter };
/** Side by side, from the one that lets most pass in a second. */
export const rowOrder: readonly Machine[] = ['fixed', 'bucket', 'counter', 'leaky', 'log'];

/** The gateway that works so. Those that share a limit are counters too: they come behind it. */
export function gatewayOf(s: RateLimit, machine: Machine): Gateway | undefined {
    return judgesOf(s).find(g => g.algorithm === algorithmOf[machine]);
}
function judgesOf(s: RateLimit): Gateway[] {
    return Object.values(s.gateways).filter(g => !g.traffic).sort((a, b) => a.node - b.node);
}
/** Gateways behind one address: each gets a part of the requests. */
export function sharersOf(s: RateLimit, key: string): Gateway[] {
    return judgesOf(s).filter(g => g.algorithm === slidingCounter).slice(1).filter(g => g.lanes[key]);
}

/** As a client finds it that has not asked yet: a full bucket, an empty window. */
export function laneOf(g: Gateway | undefined, key: string, at: number): Lane | undefined {
    const lane = g?.lanes[key];
    return g?.rule ? laneFor(g, key, g.rule, g.algorithm, at) : lane;
}

// --- time ---

const before = 1.02; // periods that are seen before the first request,
const behind = 1.44; // and from it on
const together = 0.06; // of a period: so close, requests stand above each other

export interface Scene {
    key: string; // the client
    since: number; // its first request, or now
    most: number; // requests that may come at once
}

/** What the client did last, while that is in sight. A burst on both sides of a new second is one. */
export function sceneOf(s: RateLimit, at: number, period: number): Scene {
    const key = s.keys[0] ?? s.bursts[0]?.key ?? 'a';
    const own = s.bursts.filter(b => b.key === key && b.at <= at);
    const newest = own[own.length - 1];
    const first: Burst | undefined = newest?.boundary ? own.find(b => b.boundary === newest.boundary) : newest;
    if (!first || at - first.at > behind * period) return { key, since: at, most: 8 };
    return { key, since: first.at, most: Math.max(8, ...own.filter(b => b.at >= first.at).map(b => b.to - b.from)) };
}

export interface Paper {
    width: number;
    height: number;
    small: boolean;
    period: number;
    from: number; // the instant at the left edge,
    to: number; // and at the right one
    left: number;
    right: number;
    r: number; // of a request
    step: number; // from one to the next above it
    line: number; // y of the line of time
    top: number; // the machine has the room from here
    sky: number; // to here; towers end below
    x(ns: number): number;
}

export function paperOf(width: number, height: number, scene: Scene, period: number): Paper {
    const small = isNarrow(width) || height < 420;
    const side = isNarrow(width) ? 14 : 34;
    const left = side, right = width - side;
    const perPeriod = (right - left) / (before + behind);
    const room = height * (small ? 0.36 : 0.34);
    const r = Math.max(4, Math.min(13, perPeriod / 20 - 0.9, room / scene.most / 2.2));
    const step = Math.min(2 * r + (r > 8 ? 3 : 1.5), room / scene.most);
    const line = height - (small ? 36 : 50);
    const from = scene.since - before * period;
    return {
        width, height, small, period, from, to: scene.since + behind * period, left, right, r, step, line,
        top: small ? 4 : 12, sky: line - scene.most * step - r - (small ? 8 : 14),
        x: ns => left + ((ns - from) / period) * perPeriod,
    };
}

// --- requests ---

export interface Dot {
    number: number;
    ns: number; // where it stands
    row: number; // 0 is on the line
    fate: Fate | 'new'; // not judged yet
    at: number; // when it was judged
    out: number; // when it was passed on; 0: not yet, or never
    event: number;
    burst: boolean;
}

/** Stacks what comes almost at once; what stands, stays, whatever comes behind it. */
export function stack<T extends { ns: number }>(all: readonly T[], period: number): (T & { row: number })[] {
    let first = -Infinity, row = 0;
    return all.map(one => {
        row = one.ns - first < together * period ? row + 1 : 0;
        if (row === 0) first = one.ns;
        return { ...one, ns: first, row };
    });
}

/** The client's requests as these gateways judged them. Of several, each gets its own. */
export function dotsOf(s: RateLimit, scene: Scene, paper: Paper, at: number, nodes: readonly number[], own = false): Dot[] {
    const asked = s.asked.filter(a => a.key === scene.key && a.at >= paper.from && a.at <= at);
    const mine = asked.map(a => ({ a, v: nodes.map(n => a.verdicts[n]).find(v => v !== undefined) }));
    return stack(mine.filter(({ v }) => v || !own).map(({ a, v }) => ({
        number: a.number, ns: a.at, fate: v?.fate ?? 'new' as const, at: v?.at ?? 0, out: v && v.out <= at ? v.out : 0, event: v?.event ?? 0, burst: a.burst,
    })), paper.period);
}

/** When this gateway let one pass. */
export function passesOf(lane: Lane | undefined, from: number, at: number): number[] {
    return (lane?.verdicts ?? []).filter(v => v.out >= from && v.out <= at && v.out > 0).map(v => v.out).sort((a, b) => a - b);
}

/** The second in which most passed: any second, not one of the clock's. */
export function busiest(passes: readonly number[], period: number): { n: number; from: number; to: number } {
    let best = { n: 0, from: 0, to: 0 };
    let first = 0;
    for (const [i, to] of passes.entries()) {
        while (to - (passes[first] ?? to) >= period) first++;
        if (i - first + 1 > best.n) best = { n: i - first + 1, from: passes[first] ?? to, to };
    }
    return best;
}

/** The longest that one waited which has left. */
export function longestWait(lane: Lane | undefined, from: number, at: number): number {
    return (lane?.verdicts ?? []).reduce((most, v: Verdict) => (v.fate === 'shp' && v.at >= from && v.out > 0 && v.out <= at ? Math.max(most, v.out - v.at) : most), 0);
}

// --- the machines ---

export function vesselWidth(paper: Paper): number {
    return Math.max(64, Math.min(150, paper.width * 0.15));
}

/** A row of places, one for each request that a window counts; a counter's has room for one too many. */
export function placesOf(paper: Paper, machine: Machine, limit: number): { x: number; y: number; wide: number; high: number } {
    const room = paper.sky - paper.top;
    const wide = Math.min(paper.small ? 64 : 118, (paper.right - paper.left) / (limit + 1));
    const all = wide * (machine === 'counter' ? limit + 1 : limit);
    return { x: (paper.left + paper.right - all) / 2, y: paper.top + Math.max(paper.small ? 48 : 56, room * 0.24), wide, high: Math.max(16, Math.min(74, room * 0.26)) };
}

// --- what is written beside a tower ---

const words: Record<string, string> = { acc: 'passed', shp: 'wait', rej: 'refused' };

export interface Tower {
    ns: number;
    counts: { fate: string; n: number; word: string; row: number }[]; // row: the middle of them
}

export function towersOf(dots: readonly Dot[]): Tower[] {
    const times = [...new Set(dots.filter(d => d.row > 0).map(d => d.ns))];
    return times.map(ns => ({
        ns,
        counts: Object.keys(words).flatMap(fate => {
            const its = dots.filter(d => d.ns === ns && d.fate === fate);
            return its.length === 0 ? [] : [{ fate, n: its.length, word: words[fate] ?? '', row: its.reduce((sum, d) => sum + d.row, 0) / its.length }];
        }),
    }));
}

// --- several gateways, a row each ---

export interface Row {
    machine: Machine | 'shared';
    node: number;
    name: string;
    line: number; // y
    r: number;
    marks: { x: number; y: number; fate: Fate | 'new'; key: number }[];
    best: { n: number; from: number; to: number }; // px
    bytes: number; // for each client
    wait: number; // ns
    mark: Spot; // where its numeral stands
}

/** Two rows have room for what was refused; where there are more, only what passed is drawn. */
export function rowsOf(s: RateLimit, scene: Scene, paper: Paper, at: number, gateways: readonly (Gateway | undefined)[]): Row[] {
    const there = gateways.filter(g => g !== undefined);
    const bottom = paper.height - (paper.small ? 14 : 26);
    const pitch = (bottom - paper.top) / Math.max(1, there.length);
    const whole = there.length <= 2;
    const shared = there.length > 0 && there.every(g => g.algorithm === slidingCounter);
    const most = whole ? scene.most : 5;
    const perPeriod = paper.x(paper.period) - paper.x(0);
    const r = Math.max(2.5, Math.min(11, perPeriod / 20 - 0.9, (pitch - (paper.small ? 14 : 22)) / most / 2.25));
    return there.map((g, i) => {
        const line = paper.top + pitch * (i + 1) - (paper.small ? 8 : 12);
        const lane = g.lanes[scene.key];
        const passes = passesOf(lane, scene.since - paper.period * 0.01, at);
        const best = busiest(passes, paper.period);
        const dots = whole
            ? dotsOf(s, scene, paper, at, [g.node], shared).map(d => ({ ns: d.ns, row: d.row, fate: d.fate, key: d.number }))
            : stack(passes.map((ns, key) => ({ ns, key })), paper.period).map(d => ({ ...d, fate: 'acc' as const }));
        return {
            machine: shared ? 'shared' as const : machines.find(m => algorithmOf[m] === g.algorithm) ?? 'bucket',
            node: g.node, name: shared ? '' : algorithms[g.algorithm] ?? '', line, r, bytes: lane?.stateBytes ?? 0, wait: longestWait(lane, scene.since, at),
            marks: dots.map(d => ({ x: paper.x(d.ns), y: line - r - 2 - d.row * 2.2 * r, fate: d.fate, key: d.key })),
            best: { n: best.n, from: paper.x(best.from), to: paper.x(best.from + paper.period) },
            // Before the number, or where there is no room, at the row's end.
            mark: paper.small ? { x: paper.right - 12, y: line - 16 } : { x: paper.x(scene.since) - r - 84, y: line - 20 },
        };
    });
}

// --- numerals ---

export type Spot = Point;

/** Where the machine itself is pointed at. */
export function beside(paper: Paper, scene: Scene, machine: Machine, limit: number, r: number): Spot {
    if (machine === 'bucket' || machine === 'leaky') return { x: paper.x(scene.since) - vesselWidth(paper) / 2 - r - 10, y: paper.top + (paper.sky - paper.top) * 0.6 };
    const { x, y, high } = placesOf(paper, machine, limit);
    return x - paper.left > 2 * r ? { x: x - r - 8, y: y + high / 2 } : { x: x + r, y: y + high + r + 6 };
}

/** Keeps numerals inside, and apart from each other: the later one gives way. */
export function apart(spots: readonly Spot[], r: number, width: number, height: number): Spot[] {
    const put: Spot[] = [];
    const inside = (v: number, most: number): number => Math.max(r + 2, Math.min(most - r - 2, v));
    const free = (s: Spot): boolean => put.every(p => Math.hypot(p.x - s.x, p.y - s.y) >= 2 * r + 3);
    for (const spot of spots) {
        const want = { x: inside(spot.x, width), y: inside(spot.y, height) };
        let best = want;
        for (let ring = 0; ring < 12 && !free(best); ring++)
            for (const [dx, dy] of [[0, -1], [1, 0], [0, 1], [-1, 0], [1, -1], [1, 1]] as const) {
                const away = (ring + 1) * (r + 3);
                const next = { x: inside(want.x + dx * away, width), y: inside(want.y + dy * away, height) };
                if (free(next)) { best = next; break; }
            }
        put.push(best);
    }
    return put;
}
