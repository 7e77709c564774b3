// The board's three figures: the network, the points with the decision boundary, and the two loss curves.
import type { Point } from '../../shared/geometry';
import { drawAxes } from '../../shared/sketch/plot';
import { formatFixed, type Sketch } from '../../shared/sketch/sketch';
import type { Net } from '../backpropagation';
import { edgesOf, offsetOf, short, weightIndex } from '../network';
import { drawDecisionRegions, drawPoints, examplePosition } from '../picture/diagrams';
import type { Measurement, Workbench } from './history';
import { formatLoss } from './moves';

const tile = 34;

export function neuronPosition({ width, height }: Sketch, net: Net, layer: number, neuron: number): Point {
    const size = net.sizes[layer] ?? 1;
    const pitch = Math.min(80, (height - 8) / Math.max(...net.sizes));
    return { x: (width * (layer + 0.5)) / net.sizes.length, y: height / 2 - 7 + (neuron - (size - 1) / 2) * pitch };
}

export function edgeEnds(
    s: Sketch,
    net: Net,
    { layer, to, from }: { layer: number; to: number; from: number },
): [Point, Point] {
    const [start, end] = [neuronPosition(s, net, layer - 1, from), neuronPosition(s, net, layer, to)];
    return [
        { ...start, x: start.x + tile / 2 },
        { ...end, x: end.x - tile / 2 },
    ];
}

/** The diagrams show a fixed part of the plane, and noisy points lie outside it. This shrinks the points, and enlarges
 * the first layer's weights to match. */
function zoomedOut(net: Net): Net {
    const zoom = 0.72;
    const weights = net.weights.map((weight, i) => (i < 2 * (net.sizes[1] ?? 0) ? weight / zoom : weight));
    return { ...net, weights, points: net.points.map((coordinate) => coordinate * zoom) };
}

/** The part of the network that ends in one neuron. */
function upTo(net: Net, layer: number, to: number): Net {
    const inputs = [...Array(net.sizes[layer - 1]).keys(), -1];
    const own = inputs.map((from) => net.weights[weightIndex(net.sizes, { layer, to, from })] ?? 0);
    const weights = [...net.weights.slice(0, offsetOf(net.sizes, layer)), ...own];
    return { ...net, sizes: [...net.sizes.slice(0, layer), 1], weights };
}

/** Each tile shows where in the plane the neuron's weighted sum is positive. */
export function drawNeurons(s: Sketch, net: Net, { picked, reached }: Workbench): void {
    for (const edge of edgesOf(net.sizes)) {
        const weight = net.weights[edge.at] ?? 0;
        const stroke = 0.6 + Math.min(4, 1.3 * Math.abs(weight));
        const ends = edgeEnds(s, net, edge);
        if (net.push && weightIndex(net.sizes, net.push) === edge.at)
            s.line(ends, { tone: 'blue', stroke: stroke + 8, opacity: 0.45 });
        s.line(ends, { tone: edge.layer >= reached ? 'accent' : 'soft', stroke, dashed: weight < 0, opacity: 0.75 });
    }
    net.sizes.forEach((size, layer) => {
        for (let neuron = 0; neuron < size; neuron++) {
            const { x, y } = neuronPosition(s, net, layer, neuron);
            const box = { x: x - tile / 2, y: y - tile / 2, width: tile, height: tile };
            const [value, signal] = picked ? [net.values[layer]?.[neuron], net.blame[layer]?.[neuron]] : [];
            if (layer > 0)
                drawDecisionRegions(s, upTo(zoomedOut(net), layer, neuron), box, picked ? 0.25 : 0.5, [17, 4]);
            else s.text(x - tile / 2 - 8, y, neuron ? 'y' : 'x');
            if (layer === 0) s.rect(box, { tone: 'faint', stroke: 0.8 });
            if (value !== undefined) s.text(x, y, formatFixed(value), { tone: 'ink', size: 0.9 });
            if (signal !== undefined)
                s.text(x, y + tile / 2 + 8, `δ ${short(signal)}`, { tone: 'accent', size: 0.9, halo: true });
        }
    });
}

/** Returns the positions of the training points. */
export function drawData(s: Sketch, whole: Net, { heldOut, picked }: Workbench): Point[] {
    const [net, unseen] = [zoomedOut(whole), zoomedOut({ ...whole, ...heldOut })];
    const plot = drawPoints(s, net, { x: 1, y: 1, width: s.width - 2, height: s.height - 2 }, true, true);
    heldOut.labels.forEach((label, i) => {
        const { x, y } = examplePosition(plot, unseen, i);
        if (label) s.circle({ x, y }, 2.5, { tone: 'green', stroke: 0.8 });
        else s.rect({ x: x - 2.2, y: y - 2.2, width: 4.4, height: 4.4 }, { tone: 'orange', stroke: 0.8 });
    });
    if (picked) s.circle(examplePosition(plot, net, net.index), 8, { tone: 'ink', stroke: 2 });
    return net.labels.map((_, i) => examplePosition(plot, net, i));
}

export function drawLosses(s: Sketch, measurements: readonly Measurement[]): void {
    const latest = measurements.at(-1);
    if (!latest) return;
    const losses = measurements.flatMap(({ fit }) => [fit.trainingLoss, fit.heldOutLoss]).filter(Number.isFinite);
    const [steps, top] = [Math.max(5, latest.step), Math.ceil(Math.max(1, ...losses))];
    const plot = drawAxes(
        s,
        { x: 0, y: 0, width: s.width - 8, height: s.height },
        { name: 'Updates', range: [0, steps], ticks: [0, steps] },
        { name: 'Loss', range: [0, top], ticks: [0, top] },
    );
    const curves = [
        { name: 'training', key: 'trainingLoss', tone: 'ink', dashed: false, x: s.width - 125 },
        { name: 'held-out', key: 'heldOutLoss', tone: 'blue', dashed: true, x: s.width - 4 },
    ] as const;
    for (const { name, key, tone, dashed, x } of curves) {
        const points = measurements
            .filter(({ fit }) => Number.isFinite(fit[key]))
            .map(({ step, fit }) => plot.at(step, fit[key]));
        s.line(points, { tone, dashed, stroke: 2 });
        s.circle(points.at(-1) ?? plot.at(0, 0), 3, { tone, fill: 1 });
        s.text(x, 0.7 * s.font, `${name} ${formatLoss(latest.fit[key])}`, {
            tone,
            align: 'end',
            bold: true,
            size: 1.1,
        });
    }
}
