// The producer's records in a row, below them the copies of the log, and what readers may have of it, place under place, for any size. Pure.
import { clamp as between, isNarrow, type Point } from '../shared/geometry';

export type Spot = Point;

export interface Plan {
    small: boolean;
    width: number;
    height: number;
    left: number; // where the first place begins
    pitch: number;
    cell: { w: number; h: number };
    producer: { y: number; r: number };
    rule: number; // between the producer and the brokers
    rows: ReadonlyMap<number, number>; // broker: the middle of its log
    readers: number; // the middle of their row
    disc: { x: number; r: number };
}

export const places = 8; // of the log that are seen

export function planOf(brokers: readonly number[], width: number, height: number, read = false): Plan {
    const small = isNarrow(width);
    const left = small ? 50 : between(150, width * 0.18, 190);
    const pitch = (width - left - (small ? 6 : 30)) / places;
    const r = between(9, Math.min(pitch * 0.38, height * 0.05), 28);
    const producer = { y: (small ? 32 : 44) + r, r };
    const rule = producer.y + r + (small ? 28 : 52);
    const each = (height - rule - (small ? 14 : 26)) / Math.max(1, brokers.length + (read ? 0.8 : 0));
    const cell = { w: pitch - (small ? 4 : 11), h: between(16, each * 0.52, 76) };
    return {
        small, width, height, left, pitch, cell, producer, rule,
        rows: new Map(brokers.map((node, i) => [node, rule + each * (i + (small ? 0.68 : 0.56))])),
        readers: rule + each * (brokers.length + (small ? 0.6 : 0.56)),
        disc: { x: small ? 25 : 44, r: small ? 14 : between(18, each * 0.24, 30) },
    };
}

export const placeAt = (plan: Plan, place: number): number => plan.left + (place + 0.5) * plan.pitch;

/** The foot of a line across all logs, behind so many places. */
export const markAt = (plan: Plan, behind: number): Spot => ({ x: plan.left + Math.min(places, behind) * plan.pitch, y: plan.height - (plan.small ? 3 : 8) });

/** The place `offset` of a broker's log, where `base` is the first that is seen. */
export const cellAt = (plan: Plan, node: number, place: number): Spot => ({ x: placeAt(plan, place), y: plan.rows.get(node) ?? plan.rule });
