// Draws a training run: what each neuron has learned, the decision boundary, and the loss beside that of earlier runs.
import { clamp, type Point } from '../../shared/geometry';
import { fitText } from '../../shared/labels';
import { Plot } from '../../shared/sketch/plot';
import {
    bottom,
    center,
    centeredBox,
    inset,
    right,
    sliceColumns,
    sliceRows,
    titleStyle,
} from '../../shared/sketch/sketch';
import type { Box, Sketch } from '../../shared/sketch/sketch';
import type { Net, TrainingRun } from '../backpropagation';
import { edgesOf, lastSum, offsetOf, short } from '../network';
import { drawDecisionRegions, drawPoints, examplePosition, outputLayer } from './diagrams';

const UPDATES_PER_RUN = 300;
const activationNames = ['tanh', 'sigmoid', 'ReLU', 'no activation'];
const settingsOf = (run: TrainingRun): string[] => [
    `rate ${run.rate}`,
    activationNames[run.activation] ?? '',
    ...run.options,
];

/** Returns the part of the network that computes one neuron's weighted sum. */
export function networkUpTo(net: Net, layer: number, neuron: number): Net {
    const [start, inputs, units] = [offsetOf(net.sizes, layer), net.sizes[layer - 1] ?? 0, net.sizes[layer] ?? 0];
    const own = net.weights.slice(start + neuron * inputs, start + (neuron + 1) * inputs);
    const bias = net.weights[start + units * inputs + neuron] ?? 0;
    return {
        ...net,
        sizes: [...net.sizes.slice(0, layer), 1],
        weights: [...net.weights.slice(0, start), ...own, bias],
    };
}

/** Returns a function that maps a layer to its x coordinate. */
export function drawNeurons(s: Sketch, net: Net, box: Box): (layer: number) => number {
    const pitch = box.height / Math.max(...net.sizes);
    const side = Math.min(0.74 * pitch, box.width / net.sizes.length / 1.8);
    const at = (layer: number, neuron: number, shift = 0): Point => ({
        x: box.x + ((1 + shift) * side) / 2 + (layer * (box.width - side)) / outputLayer(net),
        y: center(box).y + (neuron - ((net.sizes[layer] ?? 1) - 1) / 2) * pitch,
    });
    for (const edge of edgesOf(net.sizes)) {
        const weight = net.weights[edge.at] || 0;
        // The scale is the same in every attempt, so that attempts can be compared.
        const stroke = 0.4 + 0.26 * s.font * Math.tanh(Math.abs(weight) / 4);
        s.line([at(edge.layer - 1, edge.from, 1), at(edge.layer, edge.to, -1)], {
            tone: 'blue',
            stroke,
            dashed: weight < 0,
        });
    }
    net.sizes.forEach((size, layer) => {
        const { x } = at(layer, 0);
        if (layer > 0 && !s.small)
            s.text(x, box.y - 0.35 * s.font, layer < outputLayer(net) ? `layer ${layer}` : 'output', { size: 0.85 });
        for (let neuron = 0; neuron < size; neuron++) {
            const tile = centeredBox(at(layer, neuron), side, side);
            if (layer === 0) s.chip(tile, neuron ? 'y' : 'x', 'blue');
            else drawDecisionRegions(s, networkUpTo(net, layer, neuron), tile, 0.55, [18, 5]);
        }
    });
    return (layer) => at(layer, 0).x;
}

function drawNeuronsWithGradients(s: Sketch, net: Net, box: Box): void {
    const x = drawNeurons(s, net, box);
    const drawGradients = (part: string, line: number, title: string, sizes: number[]): void => {
        const y = bottom(box) + (0.6 + 1.15 * line) * s.font;
        const style = { tone: 'accent', size: 0.85 } as const;
        // A small picture has no room for the numbers, so their marker stands below the first layer.
        if (s.small) return s.marker(part, x(1), bottom(box) - 0.3 * s.font);
        s.marker(part, box.x - 1.05 * s.font, y);
        if (net.broken || sizes.length === 0) return;
        s.text(box.x, y, title, { ...style, align: 'start' });
        if (line === 0) s.text(box.x, y - 1.15 * s.font, 'Gradient', { ...style, align: 'start', bold: true });
        sizes.forEach((size, i) => s.text(x(i + 1), y, `← ${short(size)}`, style));
    };
    const latest = net.health.map((layer) => layer.gradient);
    const averages = net.gradientTotals.map((total) => total / net.reportedSteps);
    drawGradients('gradients', 0, 'latest', latest);
    drawGradients('average-gradients', 1, 'average', averages);
}

export function drawBoundary(s: Sketch, net: Net, box: Box, training: boolean): void {
    const plot = drawPoints(s, net, box, true, training);
    const wrong = [...net.labels.keys()].filter(
        (i) =>
            Number(lastSum(net.sizes, net.activation, net.weights, net.points.slice(2 * i, 2 * i + 2)) > 0) !==
            net.labels[i],
    );
    const updates = net.curve.at(-1)?.made ?? 0;
    if (updates > 0 && !net.broken && !training)
        for (const i of wrong)
            s.circle(examplePosition(plot, net, i), s.small ? 4 : 7.5, { tone: 'ink', stroke: 0.7, opacity: 0.6 });
    const score = `${net.labels.length - wrong.length} of ${net.labels.length}`;
    const title = s.small
        ? `${score} correct`
        : `${updates ? `Update ${updates}` : 'Before training'}: ${score} points are correct`;
    s.note('boundary', center(box).x, box.y - 1.1 * s.font, net.broken ? 'A number overflowed' : title, titleStyle);
}

export function drawLosses(s: Sketch, net: Net, box: Box): void {
    const f = s.font;
    const current: TrainingRun = { ...net, rate: net.trainedRate || net.rate };
    // A run that was interrupted has no row in the results, so it gets no curve either.
    const earlier = net.earlier.filter(
        ({ data, curve, broken }) => data === net.data && (broken > 0 || (curve.at(-1)?.made ?? 0) >= UPDATES_PER_RUN),
    );
    const updates = UPDATES_PER_RUN * Math.ceil((net.curve.at(-1)?.made || 1) / UPDATES_PER_RUN);
    const runs = [...earlier, current].map((run) => ({
        run,
        curve: run.curve.filter((p) => Number.isFinite(p.set) && p.made <= updates),
    }));
    const powers = runs.flatMap(({ curve }) => curve.map((p) => Math.log10(p.set)));
    // An earlier run that diverged must not flatten the current curve.
    const highest = Math.max(
        ...net.curve.map((p) => p.set).filter(Number.isFinite),
        powers.some((power) => power > 0) ? 10 : 1,
    );
    const [low, high] = [clamp(-4, Math.floor(Math.min(...powers)), -2), clamp(0, Math.ceil(Math.log10(highest)), 3)];
    const nameOf = (run: TrainingRun): string => {
        const differences = settingsOf(run).filter((one) => runs.some((other) => !settingsOf(other.run).includes(one)));
        return differences.join(', ') || `rate ${run.rate}`;
    };
    const margin = Math.min(
        0.38 * box.width,
        Math.max(8 * f, ...runs.map(({ run }) => s.textWidth(nameOf(run), { size: 0.85 }) + 14)),
    );
    const plot = new Plot(s, inset(box, 2.2 * f, margin, 1.5 * f, 3.2 * f), [0, updates], [low, high]);
    const clipped = powers.some((power) => power > high || power < low);
    s.text(center(box).x, box.y + 0.7 * f, `Loss on all points (log scale${clipped ? ', clipped' : ''})`, titleStyle);
    for (let power = low; power <= high; power++) {
        s.line([plot.at(0, power), plot.at(updates, power)], { tone: 'faint', stroke: 0.4 });
        s.text(plot.box.x - 6, plot.at(0, power).y, String(Number(`1e${power}`)), { align: 'end', size: 0.85 });
    }
    for (const update of [0, Math.round(updates / 2), updates])
        s.text(plot.at(update, 0).x, bottom(box) - 0.4 * f, `update ${update}`, { size: 0.85 });
    const labels = runs.flatMap(({ run, curve }) => {
        const points = curve.map((p) => plot.at(p.made, Math.log10(p.set)));
        const last = points.at(-1);
        if (!last) return [];
        const tone = run === current ? ('accent' as const) : ('soft' as const);
        s.line(points, { tone, stroke: run === current ? 2 : 1.1, opacity: run === current ? 1 : 0.6 });
        const peak = points.reduce((a, b) => (b.y < a.y ? b : a));
        s.marker('peak', peak.x + 1.3 * f, peak.y - 0.6 * f);
        s.marker('curve', last.x - f, last.y - 0.9 * f);
        const rises = curve.map((p, i) => p.set - (curve[i - 1] ?? p).set);
        const jump = points[rises.indexOf(Math.max(...rises))] ?? peak;
        s.marker('jump', jump.x - 0.8 * f, jump.y - 0.8 * f);
        return [{ y: last.y, tone, text: fitText(margin - 6, 0.85 * f, nameOf(run)) }];
    });
    let y = -Infinity;
    labels
        .sort((a, b) => a.y - b.y)
        .forEach((label, i) => {
            y = Math.min(Math.max(label.y, y + f), bottom(plot.box) - (labels.length - 1 - i) * f);
            s.line(
                [
                    { x: right(plot.box), y: label.y },
                    { x: right(plot.box) + 10, y },
                ],
                { tone: label.tone, stroke: 0.7 },
            );
            s.text(right(plot.box) + 12, y, label.text, { tone: label.tone, align: 'start', size: 0.85 });
        });
}

/** While `training` is true, the picture changes in every frame, so it is drawn with less detail. */
export function drawSandbox(s: Sketch, net: Net, training = false): void {
    const f = s.font;
    const upper = inset(sliceRows(s.area, 0, 0.64), 1.8 * f, 0, 3.4 * f);
    const [network, plane] = [sliceColumns(upper, 0, 0.42), sliceColumns(upper, 0.46, 1)];
    drawLosses(s, net, sliceRows(s.area, 0.64, 1));
    if (net.points.length === 0) return s.text(s.width / 2, center(upper).y, 'Open Details to see this data set.');
    s.note('neurons', center(network).x, upper.y - 1.1 * f, 'Neurons and weights', titleStyle);
    drawNeuronsWithGradients(s, net, s.small ? network : inset(network, 0.7 * f, 0, 2.1 * f));
    drawBoundary(s, net, { ...plane, height: Math.min(plane.height, plane.width) }, training);
    const legend = (box: Box, lines: string[]): void =>
        lines.forEach((line, i) => s.text(center(box).x, bottom(upper) + (1 + 1.2 * i) * f, line, { size: 0.85 }));
    const tiles = 'A tile is green where the neuron’s weighted sum is positive.';
    const shading = 'Shading is the prediction. After training, rings mark mistakes.';
    if (s.width < 860) return legend(upper, [tiles, shading]);
    legend(network, [tiles, 'Thick lines are large weights. Dashed ones are negative.']);
    legend(
        plane,
        [shading, 'Gray curves below are recent attempts on the same data.'].slice(
            0,
            net.earlier.some((run) => run.data === net.data) ? 2 : 1,
        ),
    );
}
