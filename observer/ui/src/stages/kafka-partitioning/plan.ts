// Where the partitions' stacks stand, and what is above, below and beside them, in pixels, for any size. Pure.
import { clamp as between, isNarrow, type Point } from '../shared/geometry';
import { endOf, type Partition } from '../kafka/topics';
import { lampsMax } from './scene';

export type Spot = Point;

export interface Column {
    middle: number;
    w: number; // of a record
}

export interface Plan {
    small: boolean;
    width: number;
    height: number;
    columns: readonly Column[];
    floor: number; // on which the stacks stand
    cell: number; // height of a record
    gap: number; // between two
    sum: Spot; // the middle of the producer's calculation
    producer: { x: number; y: number; w: number; h: number };
    lamp: Spot & { r: number; columns: number; across: number; down: number }; // the first one, and how the others follow
}

/** Records of a partition that the picture shows: from where its reader was when the newest deed began. */
export const heightOf = (p: Partition): number => Math.max(0, endOf(p) - p.since);

/** `rows`: how high the highest stack gets. `beside`: room for the lamps. */
export function planOf(columns: number, rows: number, width: number, height: number, beside: boolean): Plan {
    const small = isNarrow(width);
    const right = beside ? (small ? 92 : between(170, width * 0.24, 250)) : 0;
    const left = small ? 4 : 28;
    const n = Math.max(1, columns);
    const wide = width - left - right - (small ? 4 : 24);
    const each = Math.min(wide / n, small ? 130 : 260);
    const first = left + (wide - each * n) / 2;
    const producer = { x: left, y: small ? 2 : 6, w: wide, h: small ? 48 : 86 };
    const floor = height - (small ? 61 : 92);
    const room = floor - producer.h - (small ? 14 : 30);
    const pitch = Math.min(room / Math.max(5, rows), small ? 36 : 62);
    const gap = pitch > 20 ? (small ? 4 : 6) : pitch > 8 ? 2 : 0.6;
    const across = small ? 2 : 3;
    const down = Math.min((height - (small ? 24 : 90)) / (lampsMax / across), small ? 56 : 110);
    const r = Math.max(4, Math.min(small ? 11 : 20, (down - 16) * 0.36));
    return {
        small, width, height, floor, gap, producer, cell: Math.max(1, pitch - gap),
        columns: Array.from({ length: n }, (_, i) => ({ middle: first + each * (i + 0.5), w: each - (small ? 5 : 30) })),
        sum: { x: left + wide / 2, y: small ? 18 : 38 },
        lamp: { x: width - right + (right - 8) / across / 2, y: (small ? 28 : 84) + r, r, columns: across, across: (right - 8) / across, down },
    };
}

export const lampAt = ({ lamp }: Plan, i: number): Spot => ({ x: lamp.x + (i % lamp.columns) * lamp.across, y: lamp.y + Math.floor(i / lamp.columns) * lamp.down });

/** The middle of the record that stands at `row` of its stack, from 0. */
export const rowAt = (plan: Plan, column: number, row: number): Spot => ({
    x: plan.columns[column]?.middle ?? 0, y: plan.floor - 4 - (row + 0.5) * (plan.cell + plan.gap),
});
