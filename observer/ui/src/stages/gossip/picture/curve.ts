// How many have heard a piece of news, over time: a staircase, drawn up to the needle. Pure.
import { isNarrow } from '../../shared/geometry';
import type { Piece } from '../gossip';

export interface Curve {
    left: number;
    right: number;
    top: number;
    bottom: number;
    begins: number; // ns
    lasts: number; // from end to end
}

const step = 4e8; // ns: the scale does not follow each one,
const leastSteps = 4; // and is the same wherever it can be, so that two can be compared

export function curveIn(width: number, height: number, room: number, piece: Piece): Curve {
    const ends = Math.max(...timesOf(piece));
    const small = isNarrow(width);
    const across = Math.min(width - (small ? 52 : 140), 720);
    const left = (width - across) / 2 + (small ? 8 : 0);
    return { left, right: left + across, top: height - room + 8, bottom: height - (small ? 17 : 24), begins: piece.at, lasts: Math.max(leastSteps, Math.ceil((ends - piece.at) / step)) * step };
}

export const across = (c: Curve, ns: number): number => Math.round((c.left + ((c.right - c.left) * Math.min(c.lasts, Math.max(0, ns - c.begins))) / c.lasts) * 10) / 10;

export const up = (c: Curve, share: number): number => Math.round((c.bottom - (c.bottom - c.top) * share) * 10) / 10;

/** When each came to know, in that order. */
export const timesOf = (piece: Piece): number[] => Object.values(piece.heard).map(h => h.at).sort((a, b) => a - b);

export function stairs(c: Curve, piece: Piece, of: number, at: number): string {
    let path = `M${across(c, piece.at)} ${c.bottom}`;
    timesOf(piece).filter(t => t <= at).forEach((t, i) => {
        path += `H${across(c, t)}V${up(c, (i + 1) / Math.max(1, of))}`;
    });
    return `${path}H${across(c, at)}`;
}
