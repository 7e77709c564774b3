// What one process hears, as a strip of paper under a pen: each beat is a stroke, the newest at the right, and
// drifts to the left. Where everything stands, in pixels of the room that there is. Pure.
import { clamp as between } from '../../shared/geometry';
import type { Bead, Ruling } from '../../../walk/picture';
import { phiLevel } from '../detectors';
import type { Belief, Heartbeats } from '../heartbeat';

const ms = 1e6;
export const watcher = 1; // whose paper it is

export interface Row {
    peer: number;
    y: number; // of the strip's middle
}

export interface Sheet {
    small: boolean;
    width: number;
    height: number;
    left: number; // where the paper ends
    now: number; // the pen
    top: number;
    bottom: number;
    half: number; // of a strip's height
    curve: number; // height of the curve above it; 0: there is none
    disc: { x: number; r: number };
    span: number; // ns from end to end
    fine: boolean; // a single missing beat is worth a look
    rows: Row[];
}

/** Whose rows are drawn: those that are named, or of all that are watched. */
export function peersOf(s: Heartbeats, show: ReadonlySet<string>): number[] {
    const all = s.nodes.filter(n => n !== watcher);
    const named = all.filter(n => show.has(`n${n}`));
    return named.length > 0 ? named : all.slice(0, 8);
}

export function sheetOf(size: { width: number; height: number }, peers: readonly number[], show: ReadonlySet<string>): Sheet {
    const { width, height } = size;
    const small = width < 560;
    const middle = width < 900;
    const n = Math.max(1, peers.length);
    const head = small ? 44 : 74; // whose paper it is
    const foot = small ? 24 : 36;
    const room = height - head - foot;
    const pitch = Math.min(room / n, show.has('phi') ? 380 : 240);
    const top = head + (room - pitch * n) / 2;
    const half = between(7, pitch * 0.14, small ? 14 : 28);
    const r = between(11, pitch * 0.22, small ? 19 : 34);
    const under = between(20, pitch * 0.24, small ? 36 : 64); // the words of limits, and a measurement
    const curve = show.has('phi') ? between(10, pitch - 2 * half - under - 14, 170) : 0;
    const above = curve > 0 ? (pitch + curve - under) / 2 : pitch / 2;
    return {
        small, width, height, half, curve, top, bottom: top + pitch * n,
        rows: peers.map((peer, i) => ({ peer, y: top + pitch * i + above })),
        left: small ? 58 : middle ? 106 : 144, now: width - (small ? 90 : middle ? 142 : 180),
        disc: { x: small ? 27 : middle ? 50 : 72, r },
        span: show.has('long') ? 4400 * ms : 1000 * ms,
        fine: show.has('phi') || show.has('lost'),
    };
}

/** Where an instant stands; beyond the paper's end too. */
export function across(sheet: Sheet, at: number, ns: number): number {
    return sheet.now - ((at - ns) * (sheet.now - sheet.left)) / sheet.span;
}

export interface Stretch {
    from: number; // px
    to: number;
    ns: number;
    say: string; // how long it was, where there is room
    middle: number; // of these words
    size: number; // px, of their letters
    open: boolean; // no beat has ended it yet
}

export function inMs(ns: number): string {
    return ns < 999.5 * ms ? `${Math.round(ns / ms)} ms` : `${(ns / 1e9).toFixed(1)} s`;
}

/* Figures and small letters, about. */
const wide = (text: string, size: number): number => text.length * size * 0.54;
const figure = (sheet: Sheet): number => (sheet.small ? 14 : sheet.half > 24 ? 30 : 22);

/** Silences that were, or are, longer than a beat should take; their length is said between the limits. Of the one
 *  that lasts up to the last limit: what is beyond it tells nothing more. */
export function silencesOf(sheet: Sheet, b: Belief | undefined, at: number, interval: number, limits: readonly Limit[] = []): Stretch[] {
    const worth = sheet.fine ? 1.5 : 3; // intervals
    const heard = b?.heard ?? [];
    const passed = limits.length > 0 && limits.every(l => (((b?.suspectedBy ?? 0) >> l.detector) & 1) === 1);
    const most = passed ? Math.max(...limits.map(l => l.ns)) : Infinity;
    return heard.flatMap((beat, i) => {
        const next = heard[i + 1];
        const ns = (next?.at ?? at) - beat.at;
        const to = next ? across(sheet, at, next.at) : sheet.now;
        const from = Math.max(sheet.left, across(sheet, at, beat.at));
        if (to <= sheet.left || (next && ns < worth * interval)) return [];
        const [low, high] = widest(from, to, limits.map(l => l.x));
        const text = inMs(next ? ns : Math.min(ns, most));
        const size = next && ns < 3 * interval ? (sheet.small ? 12 : 15) : figure(sheet);
        const fits = high - low > wide(text, size) + 8 && ns >= worth * interval;
        return [{ from, to, ns, say: fits ? text : '', middle: (low + high) / 2, size, open: !next }];
    });
}

/* Of the parts that some lines leave between two ends. */
function widest(from: number, to: number, lines: readonly number[]): [number, number] {
    const stops = [from, ...lines.filter(x => x > from && x < to).sort((a, b) => a - b), to];
    let best: [number, number] = [from, from];
    stops.slice(1).forEach((stop, i) => {
        const before = stops[i] ?? from;
        if (stop - before > best[1] - best[0]) best = [before, stop];
    });
    return best;
}

/** When a peer was suspected by the detector that decides, as far as the paper goes back. */
export function doubtsOf(sheet: Sheet, b: Belief | undefined, at: number, decides: number): { from: number; to: number }[] {
    const own = b?.verdicts.filter(v => v.detector === decides) ?? [];
    return own.flatMap((v, i) => {
        const to = own[i + 1] ? across(sheet, at, own[i + 1]?.at ?? at) : sheet.now;
        return v.suspected && to > sheet.left ? [{ from: Math.max(sheet.left, across(sheet, at, v.at)), to }] : [];
    });
}

/** How much of its full height a silence has: it grows while the beat is overdue. */
export function loudness(ns: number, interval: number): number {
    return between(0, (ns / interval - 1.1) / 0.5, 1);
}

/** φ along the paper: it rises with each silence, and the beat that ends it takes it back to nothing. */
export function curveOf(sheet: Sheet, row: Row, b: Belief, at: number, phi: number): string {
    const foot = row.y - sheet.half - 5;
    const step = (3 * sheet.span) / (sheet.now - sheet.left);
    const begins = at - sheet.span;
    let path = '';
    b.heard.forEach((beat, i) => {
        const next = b.heard[i + 1]?.at ?? at;
        if (next <= begins) return;
        const learnt = b.heard[i + 1] ? beat : b; // settings may have changed since
        const from = Math.max(begins, beat.at);
        const n = Math.max(1, Math.ceil((next - from) / step));
        path += `M${across(sheet, at, from).toFixed(1)} ${foot.toFixed(1)}`;
        for (let k = 0; k <= n; k++) {
            const t = from + ((next - from) * k) / n;
            const share = Math.min(1, phiLevel(t - beat.at, learnt.mean, learnt.deviation) / phi);
            path += `L${across(sheet, at, t).toFixed(1)} ${(foot - share * sheet.curve).toFixed(1)}`;
        }
        path += `L${across(sheet, at, next).toFixed(1)} ${foot.toFixed(1)}`;
    });
    return path;
}

export interface Limit {
    detector: number; // 0 the time-out, 1 φ
    x: number;
    ns: number;
    say: string;
    middle: number; // of its words
}

/* What was learnt from a long gap would stand beside it as if it had judged it: the next beat shows it. */
function hasJustLearnt(b: Belief): boolean {
    const [before, last] = b.heard.slice(-2);
    return before !== undefined && last !== undefined && last.at - before.at > before.mean + 4 * before.deviation;
}

/** The silences that are still accepted, as distances from the pen. */
export function limitsOf(sheet: Sheet, b: Belief | undefined, show: ReadonlySet<string>): Limit[] {
    const wanted = [show.has('time-out') ? 0 : -1, show.has('limit') ? 1 : -1].filter(d => d >= 0);
    return wanted.flatMap(detector => {
        const ns = b?.limits[detector] ?? 0;
        if (!b || b.heardAt === 0 || ns <= 0 || (detector === 1 && hasJustLearnt(b))) return [];
        const x = across(sheet, ns, 0);
        const say = `${detector === 0 ? 'time-out' : sheet.small ? 'φ' : 'φ’s limit'} ${inMs(ns)}`;
        const reach = wide(say, sheet.small ? 12 : 14) / 2 + 2;
        return [{ detector, x, ns, say, middle: between(sheet.left + reach - (sheet.small ? 0 : 20), x, sheet.now - reach) }];
    });
}

const nearNs = 64e3; // a view tells of gaps in microseconds

/** The row that an event is about: that of its node, or of the beat or the verdict that it is. */
export function rowOf(sheet: Sheet, s: Heartbeats, what: { event?: number; ns: number; node: number }): Row | undefined {
    const own = sheet.rows.find(row => row.peer === what.node);
    if (own) return own;
    const is = (e: { at: number; event: number }): boolean => (what.event && e.event > 0 ? e.event === what.event : Math.abs(e.at - what.ns) < nearNs);
    return sheet.rows.find(row => {
        const b = s.beliefs[watcher]?.[row.peer];
        return b?.heard.some(is) === true || b?.verdicts.some(is) === true;
    });
}

function mostSilent(sheet: Sheet, s: Heartbeats): Row | undefined {
    const heardAt = (row: Row): number => s.beliefs[watcher]?.[row.peer]?.heardAt ?? Infinity;
    return [...sheet.rows].sort((a, b) => heardAt(a) - heardAt(b))[0];
}

export interface Spot {
    x: number;
    y: number;
    bead: Bead;
}

export const beadSize = (sheet: Sheet): number => (sheet.small ? 10 : 12);

/** Where each numeral stands: at the beat, the verdict or the process that its sentence is about. */
export function spotsOf(sheet: Sheet, s: Heartbeats, at: number, beads: readonly Bead[]): Spot[] {
    const spots: Spot[] = [];
    for (const bead of beads) {
        const { x, y } = spotOf(sheet, s, at, bead);
        spots.push(apart(sheet, spots, { x, y, bead }));
    }
    return spots;
}

/* `at` may name a row, n3: there what n1 heard and said stands on the paper, and what befell n3 at its disc. */
function spotOf(sheet: Sheet, s: Heartbeats, at: number, bead: Bead): { x: number; y: number } {
    const r = beadSize(sheet);
    const named = sheet.rows.find(row => bead.at === `n${row.peer}`);
    const row = named ?? (bead.at === 'silence' ? mostSilent(sheet, s) : rowOf(sheet, s, bead));
    if (!row || bead.at === 'n1') return { x: sheet.now + (sheet.small ? 22 : 34), y: sheet.top - (sheet.small ? 26 : 40) };
    const b = s.beliefs[watcher]?.[row.peer];
    const above = row.y - sheet.half - r - 3;
    const verdict = b?.verdicts.find(v => v.event === bead.event);
    const holds = verdict?.suspected === true && b?.verdicts.findLast(v => v.detector === verdict.detector) === verdict;
    if (bead.at === 'silence') return { x: Math.max(sheet.left, across(sheet, at, b?.heardAt ?? at)) + r + 4, y: above };
    if (bead.at === 'limit' || (holds && bead.at !== 'belief' && verdict.detector !== s.rules.decides))
        return { x: across(sheet, b?.limits[bead.at === 'limit' ? s.rules.decides : (verdict?.detector ?? 0)] ?? 0, 0), y: above };
    if (holds || (bead.at === 'belief' && !verdict)) return { x: sheet.now + (sheet.small ? 78 : 118), y: row.y - (sheet.small ? 18 : 24) };
    if (bead.node === watcher) return { x: Math.max(sheet.left, across(sheet, at, bead.ns)), y: above };
    return { x: sheet.disc.x + sheet.disc.r * 0.78, y: row.y - sheet.disc.r * 0.78 };
}

/* Inside the picture, and on no other numeral. */
function apart(sheet: Sheet, others: readonly Spot[], spot: Spot): Spot {
    const r = beadSize(sheet) + 2;
    const inside = (x: number): number => between(r, x, sheet.width - r);
    const y = between(r, spot.y, sheet.height - r);
    const free = (x: number): boolean => others.every(o => Math.hypot(o.x - x, o.y - y) >= 2 * r);
    for (let k = 0; k < 12; k++)
        for (const x of [inside(spot.x + k * 2 * r), inside(spot.x - k * 2 * r)]) if (free(x)) return { ...spot, x, y };
    return { ...spot, x: inside(spot.x), y };
}

export interface Measure {
    from: { x: number; y: number };
    to: { x: number; y: number };
    y: number; // of the line between them
    say: string;
    middle: number; // of its words
}

/** A measurement between two events, each at its row. */
export function measureOf(sheet: Sheet, s: Heartbeats, at: number, ruler: Ruling): Measure | undefined {
    const end = Math.min(at, ruler.toNs);
    const a = rowOf(sheet, s, { ns: ruler.fromNs, node: ruler.fromNode }) ?? sheet.rows[0];
    const b = rowOf(sheet, s, { ns: ruler.toNs, node: ruler.toNode }) ?? a;
    if (!a || !b || at < ruler.fromNs) return undefined;
    const [upper, lower] = a.y <= b.y ? [a, b] : [b, a];
    const under = (row: Row): number => row.y + sheet.half + 3;
    const y = under(upper) + (sheet.small ? 22 : 32);
    const foot = (row: Row): number => (row === lower && lower !== upper ? row.y - sheet.half - 3 : under(row));
    const x = (ns: number): number => Math.max(sheet.left, across(sheet, at, ns));
    const say = `${inMs(end - ruler.fromNs)} ${ruler.say}`.trim();
    const reach = wide(say, sheet.small ? 14 : 22) / 2 + 4;
    const middle = between(reach, (x(ruler.fromNs) + x(end)) / 2, sheet.width - reach);
    return { from: { x: x(ruler.fromNs), y: foot(a) }, to: { x: x(end), y: at >= ruler.toNs ? foot(b) : y }, y, say, middle };
}

/** What is wrong with somebody's links, as a person says it. */
export function linkSays(links: string): string {
    const [, kind, much = ''] = /(loss|jitter|delay|cut) ?(\S*)/.exec(links) ?? [];
    if (kind === 'loss') return `${much.replace('%', ' %')} lost`;
    if (kind === 'delay') return `${much.replace('ms', ' ms')} late`;
    return kind === 'jitter' ? 'uneven' : kind === 'cut' ? 'cut off' : '';
}
