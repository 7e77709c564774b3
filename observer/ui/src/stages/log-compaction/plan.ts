// A log along one side, its keys along the other, and at the log's end what a reader makes of it. On a phone the log runs
// downwards. Pure.
import { clamp as between, isNarrow, type Point } from '../shared/geometry';

export type Spot = Point;

export interface Box extends Spot {
    w: number;
    h: number;
}

export interface Plan {
    small: boolean;
    width: number;
    height: number;
    cell: { w: number; h: number };
    first: number; // where the log begins, and
    pitch: number; // how far its records are apart
    keys: readonly number[]; // the middle of each key's line
    lists: readonly Box[]; // of each reader
    ends: number; // where the lines of the keys end
    files: number; // the bracket of a file
    offsets: number; // its numbers
}


/** So many of the newest records can be read. */
export const placesOf = (width: number): number => (isNarrow(width) ? 13 : 21);

/* Room is kept for two lists and a usual log, so that nothing jumps when more comes. */
export function planOf(records: number, keys: number, lists: number, width: number, height: number): Plan {
    const small = isNarrow(width);
    const k = Math.max(1, keys);
    const l = Math.max(2, lists);
    if (small) {
        const [left, right, top] = [28, 68, 22];
        const list = between(18, height * 0.065, 30);
        const ends = height - l * (list + 4);
        const pitch = Math.min((ends - top - 16) / Math.max(9, records), 30);
        const across = (width - left - right) / k;
        return {
            small, width, height, pitch, first: top + pitch / 2, ends, files: width - right + 2, offsets: 14,
            cell: { w: across - 8, h: Math.max(4, pitch - (pitch > 16 ? 4 : 1)) },
            keys: Array.from({ length: k }, (_, i) => left + across * (i + 0.5)),
            lists: Array.from({ length: l }, (_, i) => ({ x: left, y: ends + i * (list + 4), w: width - left - right, h: list })),
        };
    }
    const left = between(76, width * 0.09, 100);
    const list = between(70, width * 0.085, 96);
    const [top, bottom] = [between(74, height * 0.17, 124), 84];
    const ends = width - l * (list + 10) - 10;
    const pitch = Math.min((ends - left - 18) / Math.max(13, records), 64);
    const down = (height - top - bottom) / k;
    return {
        small, width, height, pitch, first: left + pitch / 2, ends, files: top - 14, offsets: height - bottom + 18,
        cell: { w: Math.max(6, pitch - 6), h: between(16, down * 0.46, 60) },
        keys: Array.from({ length: k }, (_, i) => top + down * (i + 0.5)),
        lists: Array.from({ length: l }, (_, i) => ({ x: ends + i * (list + 10), y: top, w: list, h: height - top - bottom })),
    };
}

/** The middle of the record at a place of the log, on the line of its key. */
export function cellAt(plan: Plan, place: number, key: number): Spot {
    const [along, across] = [plan.first + place * plan.pitch, plan.keys[key] ?? 0];
    return plan.small ? { x: across, y: along } : { x: along, y: across };
}
