// Where everything stands, in pixels, for any size: a column for each store, with a client above them and one below,
// the cut between, and a table under it all. Pure.
import { clamp as between, isNarrow, type Point } from '../shared/geometry';
import type { Store } from './cap';

export type Spot = Point;

export interface Box extends Spot {
    w: number;
    h: number;
}

export interface Column {
    middle: number;
    w: number;
    discs: ReadonlyMap<number, Spot>;
    upper: readonly number[]; // replicas on the upper side
}

export interface Plan {
    small: boolean;
    width: number;
    height: number;
    near: boolean; // the lower side is large; of the upper one only the values are left
    r: number;
    left: number; // where the columns begin
    lane: number; // between a client and the replicas: its words stand there, and nothing else
    title: number; // baseline
    bars: readonly [Box, Box]; // the clients, above and below
    cut: number;
    columns: readonly Column[];
    table: Box;
}

/** `rows` of the table; 0: there is none. */
export function planOf(stores: readonly Store[], width: number, height: number, rows: number): Plan {
    const small = isNarrow(width);
    const row = small ? between(18, height * 0.095, 34) : between(30, height * 0.08, 56);
    const table = rows * row;
    const left = small ? 4 : 24;
    const w = (width - 2 * left) / Math.max(1, stores.length);
    const title = small ? 13 : 24;
    const top = title + (small ? 6 : 12);
    const room = height - top - table - (small ? 4 : 10);
    const bar = between(18, room * 0.08, 36);
    const lane = between(17, room * 0.11, 64);
    const [first, last] = [top + bar + lane, top + room - bar - lane]; // replicas stand between them
    const r = between(11, Math.min(w * (small ? 0.135 : 0.12), (last - first) * 0.135), small ? (stores.length > 1 ? 19 : 27) : 36);
    const step = Math.min(1.5 * r, (last - first) * 0.18); // by which the middle one of a row stands higher
    const spread = Math.min(w / 2 - r - w * (stores.length > 2 ? 0.04 : 0.08), Math.max(3 * r, (last - first) * 0.55));
    const columns = stores.map((s, i): Column => {
        const middle = left + w * (i + 0.5);
        const upper = s.members.slice(0, Math.ceil(s.members.length / 2));
        const lower = s.members.slice(upper.length);
        const place = (all: readonly number[], wide: number, y: (k: number) => number): [number, Spot][] => all.map((node, k) => {
            const share = all.length > 1 ? (2 * k) / (all.length - 1) - 1 : 0;
            return [node, { x: middle + share * wide, y: y(Math.abs(share)) }];
        });
        return { middle, w, upper, discs: new Map([...place(upper, spread, edge => first + r + step * edge), ...place(lower, spread * 0.58, () => last - r)]) };
    });
    return {
        small, near: false, width, height, r, left, lane, title, columns,
        cut: (first + step + last) / 2,
        bars: [{ x: left, y: top, w: width - 2 * left, h: bar }, { x: left, y: top + room - bar, w: width - 2 * left, h: bar }],
        table: { x: left, y: height - table, w: width - 2 * left, h: row },
    };
}

const farR = 14;

/** The same for who stands below the cut, where there is too little room for both sides. */
export function nearOf(plan: Plan): Plan {
    const [upper, lower] = plan.bars;
    const room = lower.y - upper.y;
    const r = between(plan.r, Math.min(room * 0.14, (plan.columns[0]?.w ?? 0) * 0.15), 36);
    const lane = between(plan.lane, room * 0.22, 56);
    const [high, low] = [upper.y + 4 + farR, lower.y - lane - r];
    const columns = plan.columns.map(c => ({ ...c, discs: new Map([...c.discs].map(([node, p]): [number, Spot] => (
        [node, c.upper.includes(node) ? { x: p.x, y: high } : { x: c.middle + Math.sign(p.x - c.middle) * 1.6 * r, y: low }]
    ))) }));
    return { ...plan, near: true, r, lane, columns, cut: (high + farR + low - r) / 2 - 6, bars: [{ ...upper, h: 0 }, lower] };
}

export const radiusAt = (plan: Plan, p: Spot): number => (plan.near && p.y < plan.cut ? farR : plan.r);

/** Where a replica's name stands: outside, and clear of the way of a client who asks the middle one above, or the last below. */
export function nameAt(plan: Plan, column: Column, p: Spot): Spot & { anchor: 'start' | 'middle' | 'end' } {
    const [gap, side] = [plan.small && !plan.near ? 3 : 6, Math.sign(Math.round(p.x - column.middle))];
    if (p.y < plan.cut && side !== 0) return { x: p.x + side * plan.r * 0.3, y: p.y - plan.r - gap, anchor: 'middle' };
    if (p.y < plan.cut) return { x: p.x - plan.r * 0.8 - gap, y: p.y - plan.r * 0.8, anchor: 'end' };
    return { x: p.x + (side || 1) * (plan.r * 0.7 + gap), y: p.y + plan.r * 0.7 + 3 * gap, anchor: side < 0 ? 'end' : 'start' };
}

export const spotOf = (plan: Plan, node: number): Spot | undefined => plan.columns.map(c => c.discs.get(node)).find(d => d !== undefined);

/** Which of the two bars a client is: who asks above the cut is the upper one. */
export const barOf = (plan: Plan, clients: readonly number[], client: number): Box => plan.bars[clients.indexOf(client) > 0 ? 1 : 0] as Box;

export interface Way {
    a: Spot;
    b: Spot;
    turn: number; // degrees
}

/** The whole way of a message, from edge to edge. Clients stand straight above or below whom they ask. */
export function wayOf(plan: Plan, clients: readonly number[], from: number, to: number): Way | undefined {
    const ends = [from, to].map(node => spotOf(plan, node));
    const disc = ends[0] ?? ends[1];
    if (!disc) return undefined;
    const end = (node: number, known: Spot | undefined): Spot => {
        if (known) return known;
        const bar = barOf(plan, clients, node);
        return { x: disc.x, y: bar.y < plan.cut ? bar.y + bar.h : bar.y };
    };
    const [a, b] = [end(from, ends[0]), end(to, ends[1])];
    const length = Math.max(1, Math.hypot(b.x - a.x, b.y - a.y));
    const [ux, uy] = [(b.x - a.x) / length, (b.y - a.y) / length];
    const gap = (known: Spot | undefined): number => (known ? radiusAt(plan, known) + 2 : 1);
    return { a: { x: a.x + ux * gap(ends[0]), y: a.y + uy * gap(ends[0]) }, b: { x: b.x - ux * gap(ends[1]), y: b.y - uy * gap(ends[1]) }, turn: (Math.atan2(uy, ux) * 180) / Math.PI };
}

export const along = (way: Way, part: number): Spot => ({ x: way.a.x + (way.b.x - way.a.x) * part, y: way.a.y + (way.b.y - way.a.y) * part });

/** Where it meets the cut; half way, if it does not. */
export function lostAt(plan: Plan, way: Way): number {
    const part = (plan.cut - way.a.y) / (way.b.y - way.a.y);
    return part > 0 && part < 1 ? part : 0.5;
}
