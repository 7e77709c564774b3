// Rows with one place for each offset: who writes, the log, and below it what each reader has of it, for any size. Pure.
import { clamp as between, isNarrow, type Point } from '../shared/geometry';

export type Spot = Point;

export interface Plan {
    small: boolean;
    width: number;
    height: number;
    left: number; // where the first place begins
    pitch: number;
    cell: { w: number; h: number };
    rows: ReadonlyMap<string, number>; // the middle of each
    r: number; // of a process
}

export const places = 8; // of a log that are seen

export function planOf(rows: readonly string[], width: number, height: number): Plan {
    const small = isNarrow(width);
    const left = small ? 58 : between(120, width * 0.15, 176);
    const pitch = (width - left - (small ? 8 : 28)) / places;
    const n = Math.max(1, rows.length);
    const each = Math.min((height - (small ? 20 : 38)) / n, small ? 130 : 210);
    const top = (height - (small ? 4 : 6) - each * n) / 2;
    const h = between(24, each * 0.5, small ? pitch * 1.2 : 84);
    return {
        small, width, height, left, pitch, cell: { w: pitch - (small ? 4 : 11), h },
        rows: new Map(rows.map((name, i) => [name, top + each * (i + 0.5)])),
        r: between(14, each * 0.27, small ? 22 : 40),
    };
}

/** Of the words below a log's records. */
export const underSize = (plan: Plan): number => (plan.small ? 11 : between(12, plan.cell.h * 0.24, 17));
/** From the picture's edge to the names of the rows. */
export const marginOf = (plan: Plan): number => (plan.small ? 10 : 26);
export const placeAt = (plan: Plan, place: number): number => plan.left + (place + 0.5) * plan.pitch;
export const cellAt = (plan: Plan, row: string, place: number): Spot => ({ x: placeAt(plan, place), y: plan.rows.get(row) ?? 0 });

/** Of `n` writers. */
export const writerAt = (plan: Plan, i: number, n: number): Spot => ({ x: plan.left + (plan.width - plan.left) * (n < 2 ? 0.36 : 0.2 + (0.5 * i) / (n - 1)), y: plan.rows.get('writers') ?? 0 });
