// Where partitions, their readers and the coordinator stand, and below them how long nobody read, for any size. Pure.
import { clamp as between, isNarrow, type Point } from '../shared/geometry';

export type Spot = Point;

export interface Plan {
    small: boolean;
    width: number;
    height: number;
    pitch: number; // from partition to partition
    apart: number; // from reader to reader
    top: number; // of the first row
    part: { x: number; w: number; h: number }; // the left edge
    seats: readonly number[]; // x of each group's readers
    r: number;
    hub: Spot & { r: number }; // the coordinator
    list: Spot & { pitch: number }; // its list of members
    lanes: { top: number; pitch: number; left: number; right: number };
    terminal: Spot & { w: number; h: number };
}

/** `lanes`: how many lines of time stand below. */
export function planOf(groups: number, partitions: number, readers: number, lanes: number, width: number, height: number): Plan {
    const rows = Math.max(partitions, readers, 1);
    const small = isNarrow(width);
    const lane = small ? 13 : between(17, height * 0.034, 25);
    const foot = lanes > 0 ? lanes * lane + (small ? 20 : 38) : small ? 4 : 12;
    const top = (small ? 2 : 8) + (groups > 1 ? (small ? 12 : 18) : 0); // the groups' names
    const pitch = (height - foot - top) / Math.max(1, rows);
    const r = between(small ? 13 : 17, pitch * 0.27, small ? 22 : 40);
    const h = between(small ? 17 : 22, pitch * 0.36, 62);
    const two = groups > 1;
    const part = two
        ? { w: small ? 104 : width * 0.23, x: 0, h }
        : { w: small ? 88 : width * 0.235, x: small ? 8 : 32, h };
    if (two) part.x = (width - part.w) / 2;
    const hub = { x: small ? width - 136 : width * 0.73, y: top + pitch * (small ? 1.2 : 1.28), r: between(14, pitch * 0.28, small ? 18 : 42) };
    const list = { x: hub.x + hub.r + (small ? 11 : 24), y: 0, pitch: between(small ? 20 : 28, pitch * 0.32, small ? 24 : 38) };
    list.y = Math.max(top + (small ? 24 : 44), hub.y - list.pitch * (readers - 1) * 0.5);
    const seat = two ? width - (small ? 42 : width * 0.14) : small ? 8 + part.w + 62 : width * 0.47;
    return {
        small, width, height, pitch, apart: (pitch * rows) / Math.max(1, readers), top, part, r, hub, list,
        seats: two ? [seat, width - seat] : [seat],
        lanes: { top: height - foot + (small ? 23 : 38), pitch: lane, left: two ? (small ? 72 : 120) : small ? 28 : 60, right: width - (small ? 50 : 76) },
        terminal: { x: seat + r + (small ? 14 : 62), y: top + pitch * 3 + (small ? 6 : 14), w: width - seat - r - (small ? 20 : 90), h: pitch - (small ? 12 : 30) },
    };
}

/** The middle of a row's things: above them stands a name, below them what they do. */
export const rowAt = (plan: Plan, row: number): number => plan.top + plan.pitch * (row + 0.5);
export const seatAt = (plan: Plan, group: number, row: number): Spot => ({ x: plan.seats[group] ?? plan.width / 2, y: plan.top + plan.apart * (row + 0.5) - (plan.small ? 4 : 8) });

/** One partition, large: where the records from `first` on lie, and who reads them, above and below. */
export interface Large {
    x: (offset: number) => number; // its left edge
    y: number;
    h: number;
    r: number;
    before: Spot; // who had read up to there
    after: Spot; // who goes on
}

export function largeOf({ small, width, height }: Plan, first: number, n: number, read: number, from: number): Large {
    const left = small ? 8 : 36;
    const x = (offset: number): number => left + ((offset - first) * (width - 2 * left)) / Math.max(1, n);
    const [y, h, r] = [height * 0.47, small ? 40 : Math.min(92, height * 0.14), small ? 18 : 36];
    const inside = (at: number): number => between(r + 8, at, width - r - 8);
    return { x, y, h, r, before: { x: inside(x(read)), y: y - h / 2 - (small ? 58 : 118) }, after: { x: inside(x(from)), y: y + h / 2 + (small ? 62 : 130) } };
}
