// Places the nodes that a lost value should have reached, in columns by their distance from its origin.
import type { Point } from '../stages/shared/geometry';

export type Edge = readonly [number, number];

export const toEdges = (links: readonly number[]): Edge[] =>
    links.flatMap((a, i) => (i % 2 ? [] : [[a, links[i + 1] ?? a] as const]));

/** Groups the nodes by their number of hops from `origin`. Unreachable nodes come last, and a tall column is split. */
export function columnsByDistance(
    origin: number,
    nodes: readonly number[],
    edges: readonly Edge[],
    rowsMax: number,
): number[][] {
    const columns = [[origin]];
    let reached = [origin];
    let rest = nodes.filter((node) => node !== origin);
    while (rest.length > 0) {
        const near = new Set(edges.filter((edge) => edge.some((end) => reached.includes(end))).flat());
        reached = rest.some((node) => near.has(node)) ? rest.filter((node) => near.has(node)) : rest;
        rest = rest.filter((node) => !reached.includes(node));
        for (let i = 0; i < reached.length; i += rowsMax) columns.push(reached.slice(i, i + rowsMax));
    }
    return columns;
}

export function placeColumns(
    columns: readonly number[][],
    left: number,
    width: number,
    height: number,
): Map<number, Point> {
    const pitch = (width - left) / columns.length;
    return new Map(
        columns.flatMap((column, x) =>
            column.map((node, y): [number, Point] => {
                // Bend each column, so that a link between two of its nodes does not pass through a third.
                const offset = (y + 0.5) / column.length - 0.5;
                return [node, { x: left + pitch * (x + 0.55 - 2 * offset ** 2), y: height * (offset + 0.5) }];
            }),
        ),
    );
}
