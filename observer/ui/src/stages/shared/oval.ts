// Places nodes clockwise on an oval whose rows are evenly spaced, so that each node has room for a label beside it.
import { distance, isNarrow, lerp, pointOnRing, type Point } from './geometry';

export interface OvalPlace extends Point {
    side: -1 | 1; // The label is on the left (-1) or on the right (1).
}

export const rowCount = (nodes: number): number => Math.max(1, Math.ceil(nodes / 2));

/** Returns each node's position on the oval. The first node is at the top, or at the top left if the number of nodes is
 * even. */
export function layoutOval(
    nodes: readonly number[],
    center: Point,
    radiusX: number,
    radiusY: number,
): Map<number, OvalPlace> {
    const rows = rowCount(nodes.length);
    const odd = nodes.length % 2 === 1;
    const edge = Math.cos(Math.PI / nodes.length);
    const rowFraction = (row: number): number => (rows === 1 ? 0.5 : row / (rows - 1));
    const halfWidths = Array.from({ length: rows }, (_, row) =>
        Math.sqrt(1 - lerp(odd ? -1 : -edge, edge, rowFraction(row)) ** 2),
    );
    const widest = Math.max(...halfWidths) || 1;
    return new Map(
        nodes.map((node, i) => {
            const step = odd ? i : (i + nodes.length - 1) % nodes.length;
            const side = step < rows ? 1 : -1;
            const row = side > 0 ? step : 2 * rows - 1 - step;
            const x = center.x + (side * radiusX * (halfWidths[row] ?? 0)) / widest;
            return [node, { x, y: center.y + lerp(-radiusY, radiusY, rowFraction(row)), side }];
        }),
    );
}

/** The number of nodes that layoutCrowd() can keep apart. */
export const crowdLimit = (width: number): number => (isNarrow(width) ? 32 : 48);
export const crowdMinHeight = 290;
export const crowdRadius = 14;

/** Spaces many nodes evenly along an ellipse below a heading, without room for labels beside them. */
export function layoutCrowd(nodes: readonly number[], width: number, height: number): Map<number, OvalPlace> {
    const [steps, heading, margin] = [1440, 26, crowdRadius + 6];
    const center = { x: width / 2, y: (height + heading) / 2 };
    const point = (step: number): Point =>
        pointOnRing(center, Math.min(400, width / 2 - margin), step, steps, (height - heading) / 2 - margin);
    let perimeter = 0;
    const lengths = Array.from({ length: steps }, (_, step) => (perimeter += distance(point(step), point(step + 1))));
    return new Map(
        nodes.map((node, i) => {
            const place = point(lengths.findIndex((length) => length > (perimeter * i) / nodes.length));
            return [node, { ...place, side: place.x < center.x ? -1 : 1 }];
        }),
    );
}
