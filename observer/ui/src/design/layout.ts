// The geometry that the evidence panels share.
import { textWidth } from '../stages/shared/geometry';
import type { PanelData } from '../wire/gen/design_pb';
import type { EvidencePanel } from '../wire/gen/task_pb';

export type Range = readonly [from: number, to: number];

export interface PlotProps {
    data: PanelData;
    panel: EvidencePanel;
    share: number; // How much of the panel's time has been played, from 0 to 1.
    width: number;
    height: number;
}

export const margin = { side: 10, top: 20, bottom: 17 };

export const linear =
    ([from, to]: Range, [start, end]: Range) =>
    (value: number): number =>
        start + ((value - from) / (to - from || 1)) * (end - start);

export const playheadOf = ({ fromNs, toNs }: PanelData, share: number): number =>
    share < 1 ? fromNs + share * (toNs - fromNs) : toNs;

export const breaksLimit = ({ limit, limitLabel, atLeast }: EvidencePanel, value: number): boolean =>
    limitLabel !== '' && (atLeast ? value < limit : value > limit);

/** The time from which a strip measures its limit. */
export const originOf = ({ spans, fromNs, panel }: PanelData): number =>
    panel?.limitLabel && spans[0] ? spans[0].fromNs : fromNs;

/** Where a panel's time axis starts and ends. Panels that cover the same time line up, whatever their rows are called. */
export function axisExtent(data: PanelData, all: readonly PanelData[], width: number): Range {
    const rows = all
        .filter(({ fromNs, toNs }) => fromNs === data.fromNs && toNs === data.toNs)
        .flatMap(({ panel }) => panel?.marks.map(({ row }) => (row ? textWidth(row, 13) + 6 : 0)) ?? []);
    return [margin.side + Math.max(0, ...rows), width - margin.side - 6];
}

function ownRange(data: PanelData): Range {
    const origin = originOf(data);
    return [data.fromNs - origin, Math.max(data.toNs - origin, (data.panel?.limit ?? 0) * 1e6)];
}

/** The times that a strip shows, relative to its origin. Strips of a similar length that have a limit get the same
 * range, so that their spans can be compared. */
export function stripRange(data: PanelData, all: readonly PanelData[]): Range {
    const maxStretch = 6;
    const isComparable = ({ panel }: PanelData): boolean => panel?.kind === 'strip' && panel.limitLabel !== '';
    const own = ownRange(data);
    const ranges = all.filter(isComparable).map(ownRange);
    const shared: Range = [Math.min(own[0], ...ranges.flat()), Math.max(own[1], ...ranges.flat())];
    return isComparable(data) && shared[1] - shared[0] <= maxStretch * (own[1] - own[0]) ? shared : own;
}

/** Returns round times from 0 to `endNs`, with room for their labels. */
export function timeTicks(endNs: number, width: number): number[] {
    const least = Math.max(1e6, endNs / Math.max(1, width / 80));
    const power = 10 ** Math.floor(Math.log10(least));
    const step = power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
    return Array.from({ length: Math.floor((0.98 * endNs) / step) + 1 }, (_, i) => i * step);
}

export interface Stack {
    pitch: number; // The distance between neighboring marks.
    places: { x: number; level: number }[];
}

function stackWithPitch(xs: readonly number[], pitch: number, levels: number): Stack {
    let [x, level] = [-Infinity, 0];
    const places = xs.map((wanted) => {
        if (wanted >= x + pitch) [x, level] = [wanted, 0];
        else if (++level >= levels) [x, level] = [x + pitch, 0];
        return { x, level };
    });
    return { pitch, places };
}

/** Piles up marks that would overlap, at the largest size that keeps each near its time. `xs` must be ascending. */
export function stackMarks(xs: readonly number[], height: number): Stack {
    const maxShift = 12;
    for (const pitch of [14, 11, 9, 7, 6, 5, 4]) {
        const stack = stackWithPitch(xs, pitch, Math.floor(height / pitch));
        if (stack.places.every(({ x }, i) => x - (xs[i] ?? 0) <= maxShift)) return stack;
    }
    const levels = Math.max(1, Math.floor(height / 4));
    return { pitch: 4, places: xs.map((x, i) => ({ x, level: i % levels })) };
}
