// Positions the nodes in a ring or beside the rows of the membership table. Messages are drawn as arcs inside the ring.
import { clamp as between, isNarrow, type Point } from '../shared/geometry';

export type Spot = Point;

export interface Layout {
    small: boolean;
    width: number;
    height: number;
    r: number; // The radius of a node.
    places: ReadonlyMap<number, Spot>;
    center: Spot;
    nodes: readonly number[];
    cell: { left: number; top: number; width: number; height: number }; // The table's top left cell.
    foot: number; // The y coordinate of the footer.
}

const headerHeight = 46;
const round = (v: number): number => Math.round(v * 10) / 10;
const noCell = { left: 0, top: 0, width: 0, height: 0 };

/** Positions the nodes evenly around an ellipse. `below` is the height in pixels to leave free under it. */
export function layoutRing(nodes: readonly number[], width: number, height: number, below = 0): Layout {
    const small = isNarrow(width) || height < 420;
    const room = height - headerHeight - Math.max(below, 18); // Leave room for a caption number below the lowest node.
    const r = round(
        between(8, Math.min(width, room) * (small ? 0.07 : 0.036), small ? 17 : 28) *
            (nodes.length > 20 ? 16 / nodes.length : 1),
    );
    const radiusY = room / 2 - r - (small ? 6 : 14);
    const side = width / 2 - r - (small ? 27 : 30); // Leave room for caption numbers outside the ring.
    const radiusX = Math.min(side, small ? side : radiusY * 1.3);
    const center = { x: round(width / 2), y: round(headerHeight + room / 2) };
    const places = new Map(
        nodes.map((node, i) => {
            const angle = (2 * Math.PI * i) / Math.max(1, nodes.length);
            return [
                node,
                { x: round(center.x + radiusX * Math.sin(angle)), y: round(center.y - radiusY * Math.cos(angle)) },
            ];
        }),
    );
    return { small, width, height, r, places, center, nodes, cell: noCell, foot: height - below };
}

export function layoutTable(nodes: readonly number[], width: number, height: number, top = headerHeight + 10): Layout {
    const small = isNarrow(width) || height < 420;
    const n = Math.max(1, nodes.length);
    const low = height < 300; // The table is too short for a title.
    const head = top + (low ? 14 : small ? 32 : 48); // The rows start below the column headings.
    const foot = low ? 6 : small ? 32 : 50;
    const left = small ? 56 : 80;
    const cell = {
        left,
        top: head,
        width: round((width - left - (small ? 8 : 46)) / n),
        height: round((height - head - foot) / n),
    };
    const r = round(between(2.5, cell.height * 0.34, small ? 6 : 11));
    const x = left - (small ? 34 : 56);
    return {
        small,
        width,
        height,
        r,
        nodes,
        cell,
        foot: height - (small ? 10 : 18),
        center: { x, y: round(head + (cell.height * n) / 2) },
        places: new Map(nodes.map((node, i) => [node, { x, y: round(head + cell.height * (i + 0.5)) }])),
    };
}

/** Returns the center of a cell in the membership table. `row` and `column` are node IDs. */
export function cellCenter(layout: Layout, row: number, column: number): Spot {
    const { left, top, width, height } = layout.cell;
    return {
        x: round(left + (layout.nodes.indexOf(column) + 0.5) * width),
        y: round(top + (layout.nodes.indexOf(row) + 0.5) * height),
    };
}

export interface Arc {
    path: string; // The SVG path of the part traveled so far.
    x: number; // The position of the arrowhead.
    y: number;
    angle: number; // The direction of the arrowhead, in degrees.
}

type Ring = Pick<Layout, 'center' | 'r' | 'small'>;

const interpolate = (a: Spot, b: Spot, t: number): Spot => ({ x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t });

/* Returns the control point of a quadratic curve that bends toward the center of the ring. */
function controlPoint(layout: Ring, a: Spot, b: Spot): Spot {
    const middle = interpolate(a, b, 0.5);
    // Shift the curve sideways, so that arcs in opposite directions do not overlap.
    const aside = { x: -(b.y - a.y) * 0.08, y: (b.x - a.x) * 0.08 };
    const inwards = interpolate(middle, layout.center, 0.45);
    return { x: inwards.x + aside.x, y: inwards.y + aside.y };
}

const moveToward = (a: Spot, b: Spot, px: number): Spot =>
    interpolate(a, b, Math.min(0.5, px / Math.max(1, Math.hypot(b.x - a.x, b.y - a.y))));

/** Returns the part of the arc between two nodes that a message has traveled. `share` is its progress, from 0 to 1. */
export function partialArc(layout: Ring, from: Spot, to: Spot, share: number): Arc {
    const gap = layout.r + (layout.small ? 2 : 4);
    const c = controlPoint(layout, from, to);
    const a = moveToward(from, c, gap);
    const b = moveToward(to, c, gap);
    const first = interpolate(a, c, share);
    const end = interpolate(first, interpolate(c, b, share), share);
    const ahead = interpolate(c, b, share);
    const angle = (Math.atan2(ahead.y - first.y, ahead.x - first.x) * 180) / Math.PI;
    return {
        path: `M${round(a.x)} ${round(a.y)}Q${round(first.x)} ${round(first.y)} ${round(end.x)} ${round(end.y)}`,
        x: round(end.x),
        y: round(end.y),
        angle: round(angle),
    };
}
