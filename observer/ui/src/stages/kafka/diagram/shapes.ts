// Geometry that the pictures of acknowledgments, consumer groups and exactly-once semantics have in common.
import { clamp, distance, isNarrow, pointBetween, type Point } from '../../shared/geometry';
import { frameOf, type Frame } from '../partition/frame';

export const marginOf = (small: boolean): number => (small ? 3 : 20);

/** The frame in which a picture is laid out, inside its margin. */
export function canvasOf(width: number, height: number): Frame {
    const small = isNarrow(width);
    return { ...frameOf(width - 2 * marginOf(small), height - 2 * marginOf(small)), small };
}

export interface Rect {
    x: number;
    y: number;
    width: number;
    height: number;
}

/** Where a sentence's marker goes: by the part that the sentence names, or else by its node's number. */
export type Spots = Record<string, Point | undefined>;

export const pathOf = (points: readonly Point[]): string => `M${points.map((p) => `${p.x} ${p.y}`).join('L')}`;

/** The first `share` of a line with corners. */
export function partOf(points: readonly Point[], share: number): Point[] {
    const lengths = points.map((p, i) => distance(points[i - 1] ?? p, p));
    let left = share * lengths.reduce((sum, length) => sum + length, 0);
    const part: Point[] = [];
    for (const [i, p] of points.entries()) {
        const length = lengths[i] ?? 0;
        if (length > left) return [...part, pointBetween(points[i - 1] ?? p, p, left / length)];
        part.push(p);
        left -= length;
    }
    return part;
}

/** How far a message has traveled. If its arrival is not known yet, it waits halfway. */
export const traveled = (left: number, arrived: number | undefined, at: number): number =>
    arrived ? clamp(0, (at - left) / Math.max(1, arrived - left), 1) : 0.5;

/** A duration with no more digits than a reader can compare at a glance. */
export const roughly = (ns: number): string =>
    ns < 999.5e6 ? `${Math.round(ns / 1e6)} ms` : `${(ns / 1e9).toFixed(1)} s`;
