// Where everything of the picture stands, in pixels, for any size. Nodes stand in a ring. Logs come beside it
// where there is room; else each node stands at the head of its log.
import { clamp as between, isNarrow, type Point } from '../../shared/geometry';

export type Spot = Point;

export interface Plan {
    kind: 'ring' | 'beside' | 'rows' | 'line'; // line: so low that there is room for the nodes alone
    small: boolean;
    disc: number; // radius of a node,
    rim: number; // and of the ring of its patience
    places: Map<number, Spot>;
    centre: Spot; // of the ring; what is counted stands there
    rows: Spot[]; // the left middle of each node's first cell, in the order of the nodes
    cell: { width: number; height: number; step: number };
    client: Spot; // beside rows: at the head of its column
}

const round = (v: number): number => Math.round(v * 10) / 10;
const badge = 46; // px on top, where it is said how the picture stands in time
const low = 230;

function ringOf(nodes: readonly number[], width: number, height: number, small: boolean, beside: number): Pick<Plan, 'disc' | 'rim' | 'places' | 'centre'> {
    const across = Math.max(60, Math.min(width / 2 - beside, height / 2 - (small ? 58 : 92)));
    const disc = between(small ? 22 : 24, across * 0.19, 46);
    const centre = { x: round(width / 2), y: round(height / 2 + (small ? 8 : 4) + across * 0.095) };
    const places = new Map(nodes.map((node, i) => {
        const turn = (2 * Math.PI * i) / Math.max(1, nodes.length);
        return [node, { x: round(centre.x + across * Math.sin(turn)), y: round(centre.y - across * Math.cos(turn)) }];
    }));
    return { disc: round(disc), rim: round(disc + (small ? 7 : 11)), places, centre };
}

/** `columns`: cells in a row of the logs; 0: there are none to be drawn. */
export function planOf(nodes: readonly number[], width: number, height: number, columns: number): Plan {
    const none = { width: 0, height: 0, step: 0 };
    const small = isNarrow(width) || height < 420;
    if (height < low) {
        const y = round((badge + height) / 2 - 4);
        const disc = round(between(10, (height - badge) * 0.24, Math.min(26, width / nodes.length / 3.4)));
        const places = new Map(nodes.map((node, i) => [node, { x: round((width * (i + 0.5)) / nodes.length), y }]));
        return { kind: 'line', small, disc, rim: round(disc + 5), places, centre: { x: round(width / 2), y }, rows: [], cell: none, client: { x: 0, y: 0 } };
    }
    if (columns === 0) return { kind: 'ring', small, ...ringOf(nodes, width, height, small, small ? 62 : 150), rows: [], cell: none, client: { x: 0, y: 0 } };
    const n = Math.max(1, nodes.length);
    if (width >= 820 && height >= 380) {
        const left = Math.round(width * 0.52);
        const room = width - left - 70;
        const step = Math.min(92, room / columns);
        const pitch = between(44, (height - 170) / n, 74);
        const top = (height - pitch * n) / 2 + pitch / 2;
        return {
            kind: 'beside', small, ...ringOf(nodes, left, height, small, 76), rows: nodes.map((_, i) => ({ x: left + 42, y: round(top + pitch * i) })),
            cell: { width: round(step - 6), height: round(Math.min(50, pitch - 12)), step: round(step) }, client: { x: 0, y: 0 },
        };
    }
    const pitch = Math.min(84, (height - badge - 26) / n);
    const top = badge + pitch / 2 + 2;
    const disc = between(13, pitch * 0.34, 24);
    const rim = disc + 5;
    const first = rim * 2 + (width < 500 ? 70 : 96);
    const client = width < 500 ? 62 : 84;
    const step = Math.min(88, (width - first - client - 8) / columns);
    const x = rim + 10;
    return {
        kind: 'rows', small: true, disc: round(disc), rim: round(rim), places: new Map(nodes.map((node, i) => [node, { x: round(x), y: round(top + pitch * i) }])),
        centre: { x: 30, y: round(height - 8) }, rows: nodes.map((_, i) => ({ x: round(first), y: round(top + pitch * i) })),
        cell: { width: round(step - 4), height: round(Math.min(42, pitch - 10)), step: round(step) }, client: { x: round(width - client / 2), y: 0 },
    };
}

export interface Way {
    path: string; // so far
    x: number; // its end,
    y: number;
    turn: number; // and where that points, in degrees
}

/** A share of the way from one node's rim to another's: straight in a ring, in a bow beside rows. */
export function wayOf(plan: Plan, a: Spot, b: Spot, share: number): Way {
    const long = Math.hypot(b.x - a.x, b.y - a.y) || 1;
    const along = { x: (b.x - a.x) / long, y: (b.y - a.y) / long };
    const gap = Math.min(plan.rim + 4, long / 2);
    const rows = plan.kind === 'rows';
    const from = rows ? { x: a.x + plan.rim + 3, y: a.y } : { x: a.x + along.x * gap, y: a.y + along.y * gap };
    const to = rows ? { x: b.x + plan.rim + 3, y: b.y } : { x: b.x - along.x * gap, y: b.y - along.y * gap };
    const bow = rows ? 14 + long * 0.12 : 0;
    const at = (t: number): Spot => ({ x: from.x + (to.x - from.x) * t + bow * 4 * t * (1 - t), y: from.y + (to.y - from.y) * t });
    const steps = rows ? 10 : 1;
    const points = Array.from({ length: steps + 1 }, (_, i) => at((share * i) / steps));
    const end = at(share);
    const before = at(Math.max(0, share - 0.02));
    const turn = share > 0 ? Math.atan2(end.y - before.y, end.x - before.x) : Math.atan2(along.y, along.x);
    return { path: points.map((p, i) => `${i ? 'L' : 'M'}${round(p.x)} ${round(p.y)}`).join(''), x: round(end.x), y: round(end.y), turn: round((turn * 180) / Math.PI) };
}

/** A closed line around some nodes of a ring, at a distance: their hull, with round corners. */
export function outline(points: readonly Spot[], distance: number): string {
    const middle = points.reduce((m, p) => ({ x: m.x + p.x / points.length, y: m.y + p.y / points.length }), { x: 0, y: 0 });
    const turn = (p: Spot): number => Math.atan2(p.y - middle.y, p.x - middle.x);
    const around = [...points].sort((a, b) => turn(a) - turn(b));
    const first = around[0];
    if (!first) return '';
    const d = round(distance);
    if (around.length === 1) return `M${first.x - d} ${first.y}a${d} ${d} 0 1 1 ${2 * d} 0a${d} ${d} 0 1 1 ${-2 * d} 0Z`;
    const path = around.map((p, i) => {
        const next = around[(i + 1) % around.length] ?? p;
        const long = Math.hypot(next.x - p.x, next.y - p.y) || 1;
        const out = { x: ((next.y - p.y) / long) * d, y: (-(next.x - p.x) / long) * d }; // to the left of the way around
        const from = `${round(p.x + out.x)} ${round(p.y + out.y)}`;
        return `${i === 0 ? 'M' : `A${d} ${d} 0 0 1 `}${from}L${round(next.x + out.x)} ${round(next.y + out.y)}`;
    });
    const second = around[1] ?? first;
    const long = Math.hypot(second.x - first.x, second.y - first.y) || 1;
    return `${path.join('')}A${d} ${d} 0 0 1 ${round(first.x + ((second.y - first.y) / long) * d)} ${round(first.y - ((second.x - first.x) / long) * d)}Z`;
}

/** A part of a circle, clockwise from its top. */
export function arcFromTop(at: Spot, r: number, share: number): string {
    const part = between(0, share, 0.9999);
    const a = part * 2 * Math.PI;
    return `M${at.x} ${round(at.y - r)}A${r} ${r} 0 ${part > 0.5 ? 1 : 0} 1 ${round(at.x + r * Math.sin(a))} ${round(at.y - r * Math.cos(a))}`;
}

export interface Measure {
    path: string;
    ends: [string, string]; // strokes at the two nodes
    words: Spot & { anchor: 'start' | 'middle' | 'end' };
    inline: boolean; // there is room for one line only
}

/** The measurement between two nodes: along the ring, outside of it. */
export function measureOf(plan: Plan, a: number, b: number, width: number): Measure | undefined {
    const nodes = [...plan.places.keys()];
    const [i, j] = [nodes.indexOf(a), nodes.indexOf(b)];
    if (i < 0 || j < 0 || i === j || plan.small) return undefined;
    const steps = (j - i + nodes.length) % nodes.length;
    const onward = steps <= nodes.length / 2;
    const via = Array.from({ length: (onward ? steps : nodes.length - steps) + 1 }, (_, k) => nodes[(i + (onward ? k : -k) + nodes.length) % nodes.length] ?? a);
    const spots = via.flatMap(n => plan.places.get(n) ?? []);
    const far = plan.rim + 38;
    const at = (p: Spot, out: Spot, d: number): Spot => ({ x: round(p.x + out.x * d), y: round(p.y + out.y * d) });
    const sides = spots.slice(1).map((q, k) => {
        const p = spots[k] ?? q;
        const long = Math.hypot(q.x - p.x, q.y - p.y) || 1;
        const turn = onward ? 1 : -1; // clockwise, outside is to the left
        const out = { x: (turn * (q.y - p.y)) / long, y: (turn * (p.x - q.x)) / long };
        return { p, q, out, from: at(p, out, far), to: at(q, out, far) };
    });
    const [first, last] = [sides[0], sides[sides.length - 1]];
    if (!first || !last) return undefined;
    const side = sides.reduce((best, s) => (Math.abs(s.out.x) > Math.abs(best.out.x) ? s : best), first);
    const inline = Math.abs(side.out.x) < 0.35;
    const middle = { x: (side.from.x + side.to.x) / 2, y: (side.from.y + side.to.y) / 2 };
    const words = inline ? { x: middle.x, y: middle.y - 10 } : at(middle, side.out, 30);
    const end = (s: typeof side, p: Spot): string => {
        const [c, d] = [at(p, s.out, s.out.y > 0.5 ? far - 6 : plan.rim + 5), at(p, s.out, far + 7)]; // words stand below a node
        return `M${c.x} ${c.y}L${d.x} ${d.y}`;
    };
    return {
        path: sides.map((s, k) => `${k === 0 ? 'M' : `A${round(far)} ${round(far)} 0 0 ${onward ? 1 : 0} `}${s.from.x} ${s.from.y}L${s.to.x} ${s.to.y}`).join(''),
        ends: [end(first, first.p), end(last, last.q)], inline,
        words: inline ? { ...words, anchor: 'middle' } : side.out.x < 0 ? { x: Math.max(140, words.x), y: words.y, anchor: 'end' } : { x: Math.min(width - 140, words.x), y: words.y, anchor: 'start' },
    };
}
