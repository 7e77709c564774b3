// Positions the servers, their logs and the clients. A wide picture puts each log beside its server. A compact picture
// has no room for that, so it lists the logs in a table.
import { clamp, distance, isNarrow, pointBetween, type Point } from '../../shared/geometry';
import { faultMarkShare } from '../../shared/links';
import { layoutOval, rowCount } from '../../shared/oval';

export interface Label extends Point {
    anchor: 'start' | 'middle' | 'end';
}

export interface Place extends Point {
    role: Label;
    status: Label;
    log: Point; // the top left corner of the first entry
}

export interface Layout {
    small: boolean;
    low?: boolean; // True for the live view's layout, which is much wider than it is tall.
    slots: number; // the number of entries that are drawn for each log
    width: number;
    height: number;
    center: Point;
    disc: number; // the radius of a server
    rim: number; // The radius of the election timer's ring.
    cell: { width: number; height: number; step: number };
    // the size and positions of the clients' cards
    card: { width: number; height: number; left: number; right: number; y: number };
    places: Map<number, Place>;
}

export const slots = 3;

/** Fits a ring into a box. The first server is at the top. */
function layoutRing(
    count: number,
    x: number,
    rx: number,
    top: number,
    bottom: number,
): { center: Point; spots: Point[] } {
    const angles = Array.from({ length: count }, (_, i) => (2 * Math.PI * i) / count);
    const ry = (bottom - top) / (1 + Math.max(0, ...angles.map((a) => -Math.cos(a))));
    const center = { x, y: top + ry };
    return { center, spots: angles.map((a) => ({ x: x + rx * Math.sin(a), y: center.y - ry * Math.cos(a) })) };
}

function wideLayout(nodes: readonly number[], width: number, height: number): Layout {
    const disc = clamp(32, Math.min(height / 16, width / 23), 46);
    const rim = disc + 9;
    const step = clamp(52, width / 14.5, 84);
    const cell = { width: step - 5, height: clamp(42, height / 14, 54), step };
    const logWidth = slots * step - 5;
    const rx = Math.min(330, (width / 2 - logWidth - rim - 26) / 0.95);
    const spare = Math.max(0, height - 2.2 * rx - 290) / 2;
    const top = spare + 64 + cell.height + rim;
    const { center, spots } = layoutRing(nodes.length, width / 2, rx, top, height - spare - rim - 58);
    const placeServer = (p: Point, i: number): Place => {
        if (i === 0) {
            const log = { x: p.x - logWidth / 2, y: p.y - rim - 34 - cell.height };
            const role: Label = { x: p.x, y: log.y - 10, anchor: 'middle' };
            return { ...p, log, role, status: { ...role, y: log.y + cell.height + 21 } };
        }
        const right = p.x >= center.x;
        const edge = p.x + (right ? rim + 14 : -rim - 14);
        const log = { x: right ? edge : edge - logWidth, y: p.y - cell.height / 2 };
        const role: Label = { x: edge, y: log.y - 10, anchor: right ? 'start' : 'end' };
        return { ...p, log, role, status: { ...role, y: log.y + cell.height + 21 } };
    };
    const card = {
        width: 190,
        height: 84,
        left: width / 40,
        right: width - 190 - width / 40,
        y: top - (height < 640 ? 120 : 84),
    };
    const places = new Map(nodes.map((node, i) => [node, placeServer(spots[i] ?? center, i)]));
    return { small: false, slots, width, height, center, disc, rim, cell, card, places };
}

function compactLayout(nodes: readonly number[], width: number, height: number): Layout {
    const beside = !isNarrow(width) && width > 1.3 * height;
    const row = beside ? clamp(22, height / 9, 40) : clamp(17, height / 19, 30);
    const besideWidth = clamp(330, width / 2, 390);
    const table = beside
        ? { x: width - besideWidth, y: (height - nodes.length * row) / 2, width: besideWidth }
        : { x: Math.max(0, width / 2 - 230), y: height - 19 - nodes.length * row, width: Math.min(460, width) };
    const ring = beside ? { width: table.x, height: height - 22 } : { width, height: table.y };
    const disc = clamp(21, ring.height / 12, 30);
    const rim = disc + 5;
    const rx = Math.min(ring.height * 0.8, ring.width / 2 - rim - 32);
    const { center, spots } = layoutRing(nodes.length, ring.width / 2, rx, rim + 20, ring.height - rim - 8);
    const step = (table.width - 150) / slots;
    const placeServer = (p: Point, i: number): Place => {
        const side = Math.sign(Math.round(p.x - center.x));
        let role: Label = { x: p.x + side * 28, y: p.y + rim + 15, anchor: 'middle' };
        if (i === 0) role = { x: p.x, y: p.y - rim - 6, anchor: 'middle' };
        else if (p.y > center.y) role = { x: p.x + side * (rim + 6), y: p.y + 14, anchor: side > 0 ? 'start' : 'end' };
        const log = { x: table.x + 50, y: table.y + i * row };
        return { ...p, role, log, status: { x: log.x + slots * step + 2, y: log.y + row / 2 + 3, anchor: 'start' } };
    };
    const card = { width: 112, height: 48, left: 6, right: ring.width - 118, y: 2 };
    const places = new Map(nodes.map((node, i) => [node, placeServer(spots[i] ?? center, i)]));
    const cell = { width: step - 3, height: row - 3, step };
    return { small: true, slots, width, height, center, disc, rim, cell, card, places };
}

/** Lays out the live view, where each server has its role and its log beside it, even on a phone. */
export function liveViewLayout(nodes: readonly number[], width: number, height: number): Layout {
    const small = isNarrow(width);
    const pitch = height / rowCount(nodes.length);
    const disc = clamp(21, pitch * 0.3, small ? 21 : 36);
    const rim = disc + (small ? 4 : 6);
    const step = small ? 44 : 56;
    const cell = { width: step - 4, height: small || pitch < 80 ? 30 : 38, step };
    const center = { x: width / 2, y: height / 2 };
    const radiusX = Math.min(220, width * 0.185);
    const gap = rim + (small ? 6 : 16);
    const count = clamp(1, Math.floor((center.x - radiusX - gap) / step), 5);
    const places = new Map<number, Place>();
    for (const [node, { x, y, side }] of layoutOval(nodes, center, radiusX, Math.min(190, center.y - rim - 11))) {
        const edge = x + side * gap;
        const log = { x: side > 0 ? edge : edge - count * step + 4, y: y + 5 - cell.height / 2 };
        const role: Label = { x: edge, y: log.y - cell.height / 5, anchor: side > 0 ? 'start' : 'end' };
        places.set(node, { x, y, log, role, status: role });
    }
    const card = { width: 0, height: 0, left: 0, right: 0, y: 0 };
    return { small, low: true, slots: count, width, height, center, disc, rim, cell, card, places };
}

export function walkthroughLayout(nodes: readonly number[], width: number, height: number): Layout {
    return width >= 740 && height >= 500 ? wideLayout(nodes, width, height) : compactLayout(nodes, width, height);
}

/** Returns the line between two points, shortened by a gap at each end. `upright` is the angle at which a label follows
 * the line without being upside down. */
export function shortenedLine(from: Point, to: Point, startGap: number, endGap = startGap) {
    const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
    const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
    const [a, b] = [pointBetween(from, to, startGap / length), pointBetween(to, from, endGap / length)];
    return { a, b, angle, upright: Math.abs(angle) > 90 ? angle + 180 : angle, length: length - startGap - endGap };
}

/** Returns where a message stops on a cut link, just short of the mark that Link.svelte draws. That mark is nearer to
 * the lower-numbered node. */
export function pointBeforeCut(from: Point, to: Point, fromLowerNode: boolean): Point {
    const mark = fromLowerNode ? faultMarkShare : 1 - faultMarkShare;
    return pointBetween(from, to, Math.max(0.05, mark - 12 / (distance(from, to) || 1)));
}

/** Returns the position of a client's card. It goes in the top corner that is nearest to the server `node`. */
export function clientCardPosition(layout: Layout, node: number): Point {
    const right = (layout.places.get(node)?.x ?? 0) > layout.center.x + 1;
    return { x: right ? layout.card.right : layout.card.left, y: layout.card.y };
}

/** Returns the positions around a server where a caption's marker covers no label or arrow, best first. */
export function markerSpots(layout: Layout, node: number): Point[] {
    const p = layout.places.get(node);
    if (!p) return [layout.center];
    const side = Math.sign(Math.round(p.x - layout.center.x));
    let degrees = layout.small ? [80, 40, 0] : [170, -5, 200];
    if (side === 0) degrees = layout.small ? [90, 45, -50] : [80, 50, -50];
    else if (p.y > layout.center.y) degrees = layout.small ? [65, -120, 30] : [225, 150, 185];
    const r = layout.rim + (layout.small ? 12 : 17);
    return degrees.map((d) => ({
        x: p.x + (side || 1) * r * Math.sin((d * Math.PI) / 180),
        y: p.y - r * Math.cos((d * Math.PI) / 180),
    }));
}
