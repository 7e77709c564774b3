// The layout that the core's scenes share. The network stays in one place, values move along its edges, and a panel
// below it shows one calculation at a time.
import { clamp, lineBetweenDiscs, pointBetween, type Point } from '../../shared/geometry';
import { bottom, center, formatFixed, inset, right, sliceColumns, sliceRows } from '../../shared/sketch/sketch';
import type { Box, Sketch, Tone } from '../../shared/sketch/sketch';
import type { Net } from '../backpropagation';
import { edgesOf, type Edge } from '../network';
import { drawNetwork, type Layout } from './diagrams';

/** The part that the current caption points at, and how far the caption's motion has advanced, from 0 to 1. */
export interface Cue {
    at: string;
    progress: number;
}

/** Converts a picture's `read` prop to the progress of a motion, which ends a little before the next caption. With
 * reduced motion, the player stops exactly at each caption, so a whole number gives the finished picture. */
export const motionProgress = (read: number): number => (read % 1 === 0 ? 1 : Math.min(1, (read % 1) / 0.8));

export const formatSigned = (value: number, places = 2): string => (value > 0 ? '+' : '') + formatFixed(value, places);

/** The share of the height that the network gets. It makes room while the panel plots the chain's functions. */
function networkShare(s: Sketch): number {
    const plotsChain = s.has('ripple') || (s.has('signal') && !s.has('weights') && !s.has('reused'));
    return plotsChain && !s.small ? 0.4 : 0.59;
}

export const panelBox = (s: Sketch): Box =>
    sliceColumns(sliceRows(s.area, networkShare(s) + 0.02, 1), s.small ? 0 : 0.1, s.small ? 1 : 0.9);

export type Connection = Omit<Edge, 'at'>;

interface Flow {
    heading: string;
    tone: Tone;
    /** Returns how far a value has traveled along an edge, from 0 to 1. The edge stays faint until the value leaves. */
    traveled: (edge: Edge) => number;
    backward?: boolean;
    /** Whether a neuron displays its error signal instead of its output. */
    hasSignal?: (layer: number, neuron: number) => boolean;
    hasNumber: (layer: number, neuron: number) => boolean;
}

export function drawPulse(s: Sketch, from: Point, to: Point, share: number, tone: Tone): void {
    if (share > 0 && share < 1) s.circle(pointBetween(from, to, share), 0.3 * s.font, { tone, fill: 1 });
}

export function drawFlow(s: Sketch, net: Net, flow: Flow): Layout {
    const { tone, hasNumber } = flow;
    const signals = net.sizes.map((_, layer) =>
        net.blame[layer]?.map((signal, i) => (flow.hasSignal?.(layer, i) ? signal : undefined)),
    );
    const box = inset(sliceRows(s.area, 0, networkShare(s)), 1.6 * s.font, 1.2 * s.font, 0);
    const { r, at } = drawNetwork(s, net, box, { signals, hasNumber, fill: 0.92 });
    s.text(s.width / 2, s.area.y + 0.5 * s.font, flow.heading, { size: 0.9 });
    for (const edge of edgesOf(net.sizes)) {
        const share = clamp(0, flow.traveled(edge), 1);
        if (share === 0) continue;
        const { from, to } = lineBetweenDiscs(at(edge.layer - 1, edge.from), r, at(edge.layer, edge.to), r);
        const [start, end] = flow.backward ? [to, from] : [from, to];
        const style = { tone, stroke: tone === 'accent' ? 0.16 * s.font : 1.3 };
        if (flow.backward && share === 1) s.arrow(start, end, style);
        else s.line([start, pointBetween(start, end, share)], style);
        drawPulse(s, start, end, share, tone);
    }
    return { r, at };
}

export function labelEdge(s: Sketch, { at }: Layout, edge: Connection, text: string, tone: Tone = 'accent'): void {
    const [from, to] = [at(edge.layer - 1, edge.from), at(edge.layer, edge.to)];
    const { x, y } = pointBetween(from, to, 0.5);
    const size = Math.min(1, (0.55 * (to.x - from.x)) / s.textWidth(text));
    const width = s.textWidth(text, { size }) + 0.5 * s.font;
    s.chip({ x: x - width / 2, y: y - 0.65 * s.font, width, height: 1.3 * s.font }, text, tone, { bold: true, size });
}

export type Term = readonly [name: string, value: string, tone: Tone];

/** Draws a multiplication with a name above each number. The last term is the product. */
export function drawProduct(s: Sketch, terms: readonly Term[], box = sliceRows(panelBox(s), 0, 0.7)): void {
    terms.forEach(([name, value, tone], i) => {
        const cell = sliceColumns(box, i / terms.length, (i + 1) / terms.length);
        const { x, y } = center(cell);
        s.text(x, y - 0.8 * s.font, name, { size: 0.9 });
        s.text(x, y + 0.7 * s.font, value, { tone, size: 1.4, bold: true });
        if (i < terms.length - 1)
            s.text(right(cell), y + 0.7 * s.font, i === terms.length - 2 ? '≈' : '×', { size: 1.4 });
    });
}

/** Draws the panel's last line, which is the default subject of `part`. */
export function drawConclusion(s: Sketch, part: string, text: string): void {
    s.note(part, s.width / 2, bottom(s.area) - s.font, text, { tone: 'ink', size: s.small ? 1 : 1.15, bold: true });
}
