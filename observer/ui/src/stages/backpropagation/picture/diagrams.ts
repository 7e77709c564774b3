// The two diagrams that several scenes share: the network, and the data points with the decision boundary.
import type { Point } from '../../shared/geometry';
import { Plot } from '../../shared/sketch/plot';
import { formatFixed, type Box, type PathStyle, type Sketch } from '../../shared/sketch/sketch';
import type { Net } from '../backpropagation';
import { edgesOf, lastSum, type Edge } from '../network';

export interface Layout {
    r: number;
    at: (layer: number, neuron: number) => Point;
}

interface NetworkStyle {
    /** Returns the style of a weight that should stand out. */
    emphasize?: (edge: Edge) => PathStyle | undefined;
    /** A neuron's diameter, as a fraction of the vertical spacing between neurons. */
    fill?: number;
    /** The error signals, indexed by layer and neuron. A neuron that has one displays it instead of its output. */
    signals?: readonly (readonly (number | undefined)[] | undefined)[];
    /** Selects the neurons that display a number. By default, all do if they are large enough. */
    hasNumber?: (layer: number, neuron: number) => boolean;
}

export const outputLayer = (net: Net): number => net.sizes.length - 1;

export function drawNetwork(s: Sketch, net: Net, box: Box, style: NetworkStyle = {}): Layout {
    const pitch = box.height / Math.max(...net.sizes);
    const r = Math.min((pitch * (style.fill ?? 0.84)) / 2, 1.6 * s.font, box.width / net.sizes.length / 3);
    const at = (layer: number, neuron: number): Point => ({
        x: box.x + r + (layer * (box.width - 2 * r)) / outputLayer(net),
        y: box.y + box.height / 2 + (neuron - ((net.sizes[layer] ?? 1) - 1) / 2) * pitch,
    });
    for (const edge of edgesOf(net.sizes)) {
        const [from, to] = [at(edge.layer - 1, edge.from), at(edge.layer, edge.to)];
        s.line([from, to], style.emphasize?.(edge) ?? { tone: 'faint', stroke: 1, opacity: 0.6 });
    }
    net.sizes.forEach((size, layer) => {
        for (let neuron = 0; neuron < size; neuron++) {
            const signal = style.signals?.[layer]?.[neuron];
            const [spot, value] = [at(layer, neuron), signal ?? net.values[layer]?.[neuron]];
            const tone = signal === undefined ? 'blue' : 'accent';
            const known = value !== undefined;
            s.circle(spot, r, { tone: known ? tone : 'faint', fill: known ? 0.15 : 0, opaque: true });
            if (known && (style.hasNumber?.(layer, neuron) ?? r >= 16))
                s.text(spot.x, spot.y, formatFixed(value), { tone: 'ink', size: r / 2 / s.font + 0.1 });
        }
    });
    return { r, at };
}

type Resolution = readonly [across: number, down: number];

const xs = [-1.8, 1.8] as const;
const ys = [-1.2, 1.2] as const;

/** Bisects an interval. Interpolation would draw steps, because a saturated network's output jumps at the boundary. */
function findSignChange(f: (y: number) => number, from: number, length: number, startsPositive: boolean): number {
    let low = from;
    for (let step = length / 2; step > length / 64; step /= 2) if (f(low + step) > 0 === startsPositive) low += step;
    return low;
}

/** Returns an SVG path for each class, which covers the region where the network predicts it with vertical strips. */
function decisionRegionPaths(plot: Plot, net: Net, [across, down]: Resolution): [string, string] {
    const paths: [string, string] = ['', ''];
    const step = (ys[1] - ys[0]) / down;
    const edge = (column: number): number => Math.round(plot.box.x + (column * plot.box.width) / across);
    for (let column = 0; column < across; column++) {
        const x = xs[0] + ((column + 0.5) * (xs[1] - xs[0])) / across;
        const sum = (y: number): number => lastSum(net.sizes, net.activation, net.weights, [x, y]);
        let positive = sum(ys[0]) > 0;
        let low = Math.round(plot.at(x, ys[0]).y);
        const endStrip = (y: number): void => {
            const high = Math.round(plot.at(x, y).y);
            paths[positive ? 1 : 0] += `M${edge(column)} ${low}V${high}H${edge(column + 1)}V${low}z`;
            [low, positive] = [high, !positive];
        };
        for (let row = 1; row <= down; row++)
            if (sum(ys[0] + row * step) > 0 !== positive)
                endStrip(findSignChange(sum, ys[0] + (row - 1) * step, step, positive));
        endStrip(ys[1]);
    }
    return paths;
}

/** Frames a box and shades it with the color that the network predicts at each point. */
export function drawDecisionRegions(s: Sketch, net: Net, box: Box, fill: number, resolution: Resolution): void {
    s.rect(box, { tone: 'faint', stroke: 0.8 });
    if (fill === 0 || net.broken) return;
    const [orange, green] = decisionRegionPaths(new Plot(s, box, xs, ys), net, resolution);
    s.path(orange, { tone: 'orange', fill, stroke: 0 });
    s.path(green, { tone: 'green', fill, stroke: 0 });
}

export const examplePosition = (plot: Plot, net: Net, index: number): Point =>
    plot.at(net.points[2 * index] ?? 0, net.points[2 * index + 1] ?? 0);

/** Plots the data points. Class 1 is drawn as discs and class 0 as squares, so that the classes differ in shape as well
 * as color. */
export function drawPoints(s: Sketch, net: Net, box: Box, shaded: boolean, coarse = false): Plot {
    const plot = new Plot(s, box, xs, ys);
    const r = Math.max(1.8, Math.min(4.5, box.width / 130));
    drawDecisionRegions(s, net, box, shaded ? 0.2 : 0, coarse ? [65, 8] : [130, 14]);
    for (const [label, tone] of (['orange', 'green'] as const).entries()) {
        const dots = net.labels.map((exampleLabel, i) => {
            if (exampleLabel !== label) return '';
            const { x, y } = examplePosition(plot, net, i);
            return label
                ? `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`
                : `M${x - r} ${y - r}h${1.8 * r}v${1.8 * r}h${-1.8 * r}z`;
        });
        s.path(dots.join(''), { tone, fill: 0.9, stroke: 0 });
    }
    return plot;
}
