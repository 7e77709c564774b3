// Computes the positions of the parts of the rate-limiting picture, in pixels.
import { clamp, pointBetween, type Point } from '../../shared/geometry';
import type { Box, Scale } from '../../shared/scale';
import type { Limiter } from './requests';

export const interpolateClamped = (from: Point, to: Point, share: number): Point =>
    pointBetween(from, to, clamp(0, share, 1));

/** The places for tokens, queued requests or timestamps inside a limiter, from the bottom up. */
export function layoutSlots(limiter: Limiter, box: Box, count: number): (Point & { r: number })[] {
    const [middle, bottom] = [box.x + box.w / 2, box.y + box.h];
    if (limiter !== 'bucket') {
        const columns = limiter === 'leaky' && count > 8 ? Math.ceil(count / 5) : 1;
        const pitch = (box.h - 6) / Math.ceil(count / columns);
        return Array.from({ length: count }, (_, i) => ({
            x: middle + ((i % columns) - (columns - 1) / 2) * box.w * 0.125,
            y: bottom - 3 - (Math.floor(i / columns) + 0.5) * pitch,
            r: pitch / 2,
        }));
    }
    // The bucket widens toward the top, so each row holds one more token than the row below it.
    const rows: number[] = [];
    for (let left = count; left > 0; left -= rows.length + 1) rows.push(Math.min(left, rows.length + 2));
    const pitch = Math.min((box.w * 0.8) / Math.max(3, ...rows), (box.h * 0.9) / rows.length);
    return rows.flatMap((length, row) =>
        Array.from({ length }, (_, i) => ({
            x: middle + (i - (length - 1) / 2) * pitch,
            y: bottom - ((row + 0.55) * box.h) / Math.max(rows.length, 2),
            r: pitch * 0.43,
        })),
    );
}

/** A client, a limiter and a server, connected by one wire. */
export interface FlowLayout {
    client: Box;
    server: Box;
    machine: Box;
    top: number; // the limiter's title goes above this line
    inlet: Point; // where requests arrive
    gate: Point; // where requests leave for the server
    rejects: Point;
    r: number; // the radius of a request
}

/** Positions the client, the limiter and the server. With `fromAbove`, requests enter at the top of the limiter and
 * leave at the bottom. */
export function layoutFlow(box: Box, { unit, font }: Scale, fromAbove: boolean): FlowLayout {
    const [above, below] = [font * 3.4, 50 * unit];
    const high = Math.min(124 * unit, box.h - above - below - 20 * unit);
    const top = box.y + (box.h - above - high - 20 * unit - below) / 2 + above;
    const gate = { x: box.x + box.w * 0.52, y: top + high + 20 * unit };
    const [wide, tall] = [54 * unit, 56 * unit];
    const machineWide = Math.max(84, Math.min(high * 1.4, box.w * 0.36));
    const r = Math.min(7 * unit, (gate.x - box.x - wide) / 19.5);
    const inlet = fromAbove ? { x: gate.x, y: top + r * 1.6 } : gate;
    const drop = fromAbove ? r * 3.6 : 0;
    return {
        client: { x: box.x, y: inlet.y - tall * 0.35, w: wide * 0.9, h: tall * 0.7 },
        server: { x: box.x + box.w - wide * 1.2, y: gate.y - tall / 2, w: wide * 1.2, h: tall },
        machine: { x: gate.x - machineWide / 2, y: top + drop, w: machineWide, h: high - drop },
        top,
        inlet,
        gate,
        rejects: fromAbove
            ? { x: gate.x + machineWide / 2 + r * 2, y: inlet.y + r }
            : { x: gate.x, y: gate.y + 30 * unit },
        r,
    };
}

/** A time axis with accepted requests stacked above it and rejected requests below it. */
export interface AxisLayout {
    box: Box;
    y: number;
    top: number; // the top of a window's frame
    r: number;
    x: (ns: number) => number;
}

export function layoutAxis(
    box: Box,
    from: number,
    to: number,
    rowsAbove: number,
    rowsBelow: number,
    largest: number,
    { font }: Scale,
): AxisLayout {
    const room = box.h - font * 1.5 - 10;
    const pitch = Math.max(5, Math.min(largest, room / (rowsAbove + 0.3 + rowsBelow * 0.8)));
    const y = box.y + box.h - pitch * rowsBelow * 0.8 - 4;
    return {
        box,
        y,
        top: y - pitch * (rowsAbove + 0.3) - 4,
        r: pitch / 2.2,
        x: (ns) => box.x + clamp(0, (ns - from) / (to - from), 1) * box.w,
    };
}
