// Illustrates the chain rule. It follows one path through the network, and plots each function on the path with its
// slope.
import { Plot, type Range } from '../../shared/sketch/plot';
import { centeredBox, bottom, center, sliceColumns, formatFixed, inset, sliceRows } from '../../shared/sketch/sketch';
import type { Box, Sketch } from '../../shared/sketch/sketch';
import type { Net } from '../backpropagation';
import { bend, offsetOf, steepness } from '../network';
import { drawNetwork, outputLayer } from './diagrams';

interface Link {
    part: string;
    name: string;
    f: (x: number) => number;
    xs: Range;
    ys: Range;
    slope: number;
    formula: string;
}

interface Chain {
    values: readonly (readonly [name: string, value: number])[];
    links: readonly Link[];
}

const sigmoid = (z: number): number => bend(1, z);

/** Returns the values along the path from a neuron in the last hidden layer to the loss. It assumes that the example's
 * label is 1. */
function valuesOnPathToLoss(net: Net, neuron: number) {
    const last = outputLayer(net);
    const [z, p] = [net.sums[last]?.[0], net.values[last]?.[0]];
    if (z === undefined || p === undefined) return undefined;
    const weight = net.weights[offsetOf(net.sizes, last) + neuron] ?? 0;
    return { z, p, weight, input: net.values[last - 1]?.[neuron] ?? 0, sum: net.sums[last - 1]?.[neuron] ?? 0 };
}

export function chainFromWeightToLoss(net: Net, neuron: number, formulas = false): Chain | undefined {
    const path = valuesOnPathToLoss(net, neuron);
    if (!path) return undefined;
    const { z, p, weight, input } = path;
    return {
        values: [
            ['weight w', weight],
            ['sum z', z],
            ['output p', p],
            ['loss L', -Math.log(p)],
        ],
        links: [
            {
                part: 'first-slope',
                name: 'z = w·input + …',
                f: (w) => z + (w - weight) * input,
                xs: [weight - 1, weight + 1],
                ys: [z - 0.65, z + 0.65],
                slope: input,
                formula: formulas ? 'input' : '∂z/∂w',
            },
            {
                part: 'second-slope',
                name: 'p = sigmoid(z)',
                f: sigmoid,
                xs: [-2.5, 2.5],
                ys: [-0.6, 1.6],
                slope: p * (1 - p),
                formula: formulas ? 'p(1 − p)' : '∂p/∂z',
            },
            {
                part: 'third-slope',
                name: 'L = −ln p',
                f: (x) => -Math.log(x),
                xs: [0, 1],
                ys: [-0.1, 2.3],
                slope: -1 / p,
                formula: formulas ? '−1/p' : '∂L/∂p',
            },
        ],
    };
}

export function chainFromHiddenNeuronToLoss(net: Net, neuron: number): Chain | undefined {
    const path = valuesOnPathToLoss(net, neuron);
    if (!path) return undefined;
    const { z, p, weight, input, sum } = path;
    return {
        values: [
            ['its sum', sum],
            ['output h', input],
            ['sum z', z],
            ['loss L', -Math.log(p)],
        ],
        links: [
            {
                part: 'first-slope',
                name: 'tanh',
                f: (x) => bend(net.activation, x),
                xs: [-2.5, 2.5],
                ys: [-1.3, 1.3],
                slope: steepness(net.activation, input),
                formula: '1 − h²',
            },
            {
                part: 'second-slope',
                name: 'weight × h + …',
                f: (h) => z + (h - input) * weight,
                xs: [input - 1, input + 1],
                ys: [z - 1.2, z + 1.2],
                slope: weight,
                formula: 'weight',
            },
            {
                part: 'third-slope',
                name: 'sigmoid, −ln p',
                f: (x) => -Math.log(sigmoid(x)),
                xs: [-3, 3],
                ys: [-0.2, 3.2],
                slope: p - 1,
                formula: 'p − 1',
            },
        ],
    };
}

export const multiplySlopes = (links: readonly Link[]): number =>
    links.reduce((product, link) => product * link.slope, 1);

/** Returns how much `values[index]` changes when `nudge` is added to the first value. It evaluates the functions again
 * instead of using the chain rule. */
export function nudgeEffect({ values, links }: Chain, index: number, nudge: number): number {
    const evaluate = (start: number): number => links.slice(0, index).reduce((x, link) => link.f(x), start);
    const first = values[0]?.[1] ?? 0;
    return evaluate(first + nudge) - evaluate(first);
}

/** Draws the chain's values in a row, and returns a function that maps a value's index to its x coordinate. */
function drawValues(s: Sketch, chain: Chain, row: Box): (i: number) => number {
    const width = 4.8 * s.font;
    const x = (i: number): number => row.x + width / 2 + (i * (row.width - width)) / chain.links.length;
    const { y } = center(row);
    chain.values.forEach(([name, value], i) => {
        s.rect(centeredBox({ x: x(i), y }, width, 2.9 * s.font), { tone: 'blue', fill: 0.15 });
        s.text(x(i), y - 0.65 * s.font, name, { size: 0.9 });
        s.text(x(i), y + 0.6 * s.font, formatFixed(value), { tone: 'ink', size: 1.1, bold: true });
        if (i > 0) s.arrow({ x: x(i - 1) + width / 2, y }, { x: x(i) - width / 2, y }, { tone: 'blue', stroke: 2 });
    });
    return x;
}

/** Plots a function with its tangent. Both axes have the same scale, so a larger slope always looks steeper. */
export function drawFunction(s: Sketch, link: Link, value: number, box: Box): void {
    s.text(center(box).x, box.y + 0.5 * s.font, link.name, { size: 0.9 });
    const frame = inset(box, 1.3 * s.font, 0, 0);
    const unit = Math.min(frame.width / (link.xs[1] - link.xs[0]), frame.height / (link.ys[1] - link.ys[0]));
    const widen = ([low, high]: Range, pixels: number): Range => [
        (low + high - pixels / unit) / 2,
        (low + high + pixels / unit) / 2,
    ];
    const plot = new Plot(s, frame, widen(link.xs, frame.width), widen(link.ys, frame.height));
    const reach = (0.36 * Math.min(frame.width, frame.height)) / unit / Math.hypot(1, link.slope);
    s.rect(plot.box, { tone: 'faint', stroke: 0.8 });
    plot.curve(link.f, { tone: 'soft', stroke: 1.6 });
    const tangent = (x: number): number => link.f(value) + link.slope * (x - value);
    plot.curve(tangent, { tone: 'accent', stroke: 3 }, [value - reach, value + reach]);
    const [start, end] = [
        plot.at(value - reach, tangent(value - reach)),
        plot.at(value + reach, tangent(value + reach)),
    ];
    s.line([start, { x: end.x, y: start.y }, end], { tone: 'accent', stroke: 0.8, fill: 0.15 });
    s.circle(plot.at(value, link.f(value)), 0.28 * s.font, { tone: 'ink', fill: 1 });
}

function drawSlopes(s: Sketch, net: Net, chain: Chain, neuron: number, label: string): void {
    const f = s.font;
    const last = outputLayer(net);
    const { r, at } = drawNetwork(
        s,
        net,
        sliceColumns(sliceRows(s.area, 0.005, 0.24), s.small ? 0.06 : 0.2, s.small ? 0.76 : 0.74),
        {
            fill: 0.62,
            emphasize: (edge) =>
                edge.layer === last && edge.from === neuron ? { tone: 'accent', stroke: 3.5 } : undefined,
        },
    );
    const [from, to] = [at(last - 1, neuron), at(last, 0)];
    s.circle(from, r, { tone: 'accent', fill: 1 });
    const labelAt = { x: to.x + r + 0.4 * f, y: at(last - 1, 0).y };
    s.line([from, { ...labelAt, x: labelAt.x - 4 }], { tone: 'accent', stroke: 1, dashed: true });
    s.text(labelAt.x, labelAt.y, label, { tone: 'accent', align: 'start', size: 0.9 });
    s.text(to.x + r + 0.4 * f, to.y, 'output neuron', { align: 'start', size: 0.9 });

    const x = drawValues(s, chain, sliceRows(s.area, 0.28, 0.4));
    const plots = sliceRows(s.area, 0.42, s.small ? 0.75 : 0.78);
    const y = bottom(plots) + 1.3 * f;
    const width = (x(1) - x(0)) * (s.small ? 0.84 : 0.88);
    chain.links.forEach((link, i) => {
        if (!s.reveal(link.part)) return;
        const box = { ...plots, x: x(i + 0.5) - width / 2, width };
        drawFunction(s, link, chain.values[i]?.[1] ?? 0, box);
        s.text(x(i + 0.5), y, formatFixed(link.slope), { tone: 'accent', size: 1.45, bold: true });
        s.text(x(i + 0.5), y + 1.5 * f, link.formula, { size: 0.9 });
        s.subject(link.part, inset(box, 0, 0, -3.4 * f));
    });
    if (chain.links.some((link) => s.has(link.part))) s.text(s.area.x, y, 'slope', { align: 'start' });
    if (s.reveal('product')) for (const i of [1, 2]) s.text(x(i), y, '×', { size: 1.45 });
    if (s.has('product') && !s.has('shared')) {
        const product = multiplySlopes(chain.links);
        const name = s.has('hidden-chain') ? 'error signal' : 'gradient';
        const sum = `${name} = ${chain.links.map((link) => formatFixed(link.slope)).join(' × ')} = ${product > 0 ? '+' : ''}${formatFixed(product)}`;
        s.note('product', s.width / 2, bottom(s.area) - f, sum, { tone: 'ink', size: 1.25, bold: true });
    }
    if (s.reveal('shared')) {
        const frame = { x: x(1.5) - width / 2, y: y - f, width: x(1) - x(0) + width, height: 3.3 * f };
        s.subject('shared', inset(frame, 5));
        const shared = chain.links.slice(1);
        const product = formatFixed(multiplySlopes(shared));
        const sum = `p(1 − p) × (−1/p) = p − 1 = ${product}`;
        s.text(s.width / 2, bottom(s.area) - f, sum, { tone: 'ink', size: 1.25, bold: true });
    }
}

export function drawChain(s: Sketch, net: Net): void {
    const chain = chainFromWeightToLoss(net, 0, s.has('formulas'));
    if (chain) drawSlopes(s, net, chain, 0, `input ${formatFixed(chain.links[0]?.slope ?? 0)}`);
}

export function drawHiddenChain(s: Sketch, net: Net): void {
    const neuron = s.has('other-neuron') ? 1 : 0;
    const chain = chainFromHiddenNeuronToLoss(net, neuron);
    if (chain) drawSlopes(s, net, chain, neuron, 'hidden neuron');
}

/** Draws the summary scene, in which values flow to the right and gradients flow to the left. */
export function drawBackpropSummary(s: Sketch, net: Net): void {
    const chain = chainFromWeightToLoss(net, 0);
    if (!chain) return;
    const f = s.font;
    const y = (share: number): number => sliceRows(s.area, share, 1).y;
    s.text(s.width / 2, y(0.07), 'The forward pass computes values.', { tone: 'blue', size: 1.25 });
    const x = drawValues(s, chain, sliceRows(s.area, 0.14, 0.28));
    const width = (x(1) - x(0)) * 0.8;
    chain.values.forEach((_, i) => {
        const box = centeredBox({ x: x(i), y: y(0.77) }, 4 * f, 2.6 * f);
        s.chip(box, i < 3 ? formatFixed(multiplySlopes(chain.links.slice(i))) : '1', 'accent', {
            size: 1.1,
            bold: true,
        });
        if (i < 2) s.text(x(i), y(0.77) + 2.1 * f, i ? 'error signal' : 'gradient', { size: 0.9 });
        const link = chain.links[i];
        if (!link) return;
        drawFunction(s, link, chain.values[i]?.[1] ?? 0, {
            ...sliceRows(s.area, 0.31, 0.62),
            x: x(i + 0.5) - width / 2,
            width,
        });
        s.text(x(i + 0.5), y(0.67), `× ${formatFixed(link.slope)}`, { tone: 'accent', size: 1.15 });
        s.arrow({ x: x(i + 1) - 2 * f, y: y(0.77) }, { x: x(i) + 2 * f, y: y(0.77) }, { tone: 'accent', stroke: 2 });
    });
    s.text(s.width / 2, y(0.95), 'The backward pass multiplies slopes to get gradients.', {
        tone: 'accent',
        size: s.small ? 1.1 : 1.25,
    });
}
