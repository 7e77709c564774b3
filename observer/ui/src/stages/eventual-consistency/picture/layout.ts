// Lays out three replicas in a triangle, with their responses on the outside and the count of likes below.
import { clamp, lineBetweenDiscs, isNarrow, type Point } from '../../shared/geometry';

export interface Box extends Point {
    width: number;
    height: number;
}

export interface Layout {
    font: number;
    cards: [Box, Box, Box];
    center: Point;
    linkHeight: number; // Where the links meet the top card, as a fraction of its height.
    tally: Point; // The top left corner of the count of likes.
}

export function layoutTriangle(width: number, height: number, tallyRows: number, sandbox = false): Layout {
    const narrow = isNarrow(width);
    const font = narrow ? 13 : clamp(14, Math.min(width / 46, height / 31), 22);
    const span = Math.min(width - 12, font * 42);
    const top = font * 1.8;
    const bottom = Math.min(height - (narrow ? 4 : 14), font * 38) - font * (1.9 + 1.7 * tallyRows);
    const size = {
        width: font * (narrow ? 10 : 12),
        height: Math.min(font * (narrow ? 7 : 7.8), (bottom - top) * 0.42),
    };
    const [left, right] = [(width - span) / 2, (width + span) / 2 - size.width];
    const lower = bottom - size.height;
    return {
        font,
        cards: [
            { x: (width - size.width) / 2, y: top, ...size },
            { x: left, y: lower, ...size },
            { x: right, y: lower, ...size },
        ],
        center: { x: width / 2, y: top + size.height + (lower - top - size.height) * 0.6 },
        // A sandbox draws its arrows beside the links, so they clear the card only at its corners.
        linkHeight: sandbox ? 1 : 0.7,
        tally: { x: Math.max(left, width / 2 - font * 14), y: bottom + font * 3.1 },
    };
}

/** Returns the endpoints of the link between the replicas at indexes `a` and `b`. `shift` moves the link sideways, so
 * that arrows in opposite directions do not overlap. */
export function linkEndpoints(
    { cards, linkHeight }: Layout,
    a: number,
    b: number,
    shift = 0,
): { from: Point; to: Point } {
    const endpoint = (own: number, other: number): Point => {
        const { x, y, width, height } = cards[own] ?? cards[0];
        if (own === 0) return { x: other === 1 ? x : x + width, y: y + height * linkHeight };
        if (other === 0) return { x: x + width / 2, y };
        return { x: own === 1 ? x + width : x, y: y + height / 2 };
    };
    return lineBetweenDiscs(endpoint(a, b), shift * 0.7, endpoint(b, a), shift * 0.7, shift);
}
