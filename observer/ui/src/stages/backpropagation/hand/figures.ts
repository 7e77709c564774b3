// The board's three figures: the network, the points with the decision boundary, and the two loss curves.
import type { Point } from '../../shared/geometry';
import { drawAxes } from '../../shared/sketch/plot';
import { formatFixed, type Sketch } from '../../shared/sketch/sketch';
import type { Net } from '../backpropagation';
import { edgesOf, offsetOf, short, weightIndex, type Edge } from '../network';
import { drawDecisionRegions, drawPoints, examplePosition } from '../picture/diagrams';
import type { Measurement, Workbench } from './history';
import { explainedNeuron, formatLoss } from './moves';

const tile = 34;
type Area = Pick<Sketch, 'width' | 'height'>;
type Shape = Pick<Net, 'sizes'>;

export function neuronPosition({ width, height }: Area, net: Shape, layer: number, neuron: number): Point {
    const size = net.sizes[layer] ?? 1;
    const pitch = Math.min(100, (height - 8) / Math.max(...net.sizes));
    return { x: (width * (layer + 0.5)) / net.sizes.length, y: height / 2 - 7 + (neuron - (size - 1) / 2) * pitch };
}

export function edgeEnds(
    s: Area,
    net: Shape,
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
export function drawNeurons(s: Sketch, net: Net, bench: Workbench): void {
    const { picked, reached, gradients } = bench;
    const [edges, zoomed, explained] = [edgesOf(net.sizes), zoomedOut(net), explainedNeuron(net, bench)];
    const isExplained = ({ layer, from }: Edge): boolean =>
        layer >= reached && layer - 1 === explained?.layer && from === explained.to;
    for (const edge of edges) {
        const weight = net.weights[edge.at] ?? 0;
        const stroke = 0.6 + Math.min(4, 1.3 * Math.abs(weight));
        const ends = edgeEnds(s, net, edge);
        const band = edge.layer >= reached ? Math.min(18, 18 * Math.abs(gradients[edge.at] ?? 0)) : 0;
        const isOpen = picked && net.push && weightIndex(net.sizes, net.push) === edge.at;
        if (band > 0) s.line(ends, { tone: 'accent', stroke: stroke + band, opacity: 0.3 });
        s.line(ends, {
            tone: isOpen || isExplained(edge) ? 'blue' : 'soft',
            stroke: isOpen ? stroke + 2 : stroke,
            dashed: weight < 0,
            opacity: 0.75,
        });
    }
    for (const edge of edges.filter(isExplained)) {
        const [from, to] = edgeEnds(s, net, edge);
        if (to.x - from.x < 2 * tile) continue; // The label would cover the tiles.
        const sent = (net.weights[edge.at] ?? 0) * (net.blame[edge.layer]?.[edge.to] ?? 0);
        s.text((from.x + to.x) / 2, (from.y + to.y) / 2, `← ${short(sent)}`, { tone: 'blue', bold: true, halo: true });
    }
    net.sizes.forEach((size, layer) => {
        for (let neuron = 0; neuron < size; neuron++) {
            const { x, y } = neuronPosition(s, net, layer, neuron);
            const box = { x: x - tile / 2, y: y - tile / 2, width: tile, height: tile };
            const [value, signal] = picked ? [net.values[layer]?.[neuron], net.blame[layer]?.[neuron]] : [];
            if (layer > 0) drawDecisionRegions(s, upTo(zoomed, layer, neuron), box, picked ? 0.25 : 0.5, [17, 4]);
            else s.text(x - tile / 2 - 8, y, neuron ? 'y' : 'x');
            if (layer === 0) s.rect(box, { tone: 'faint', stroke: 0.8 });
            if (layer === explained?.layer && neuron === explained.to) s.rect(box, { tone: 'blue', stroke: 2.5 });
            if (value !== undefined) s.text(x, y, formatFixed(value), { tone: 'ink', size: 0.9 });
            if (signal !== undefined)
                s.text(x, y + tile / 2 + 10, `δ ${short(signal)}`, { tone: 'accent', size: 0.9, halo: true });
        }
    });
}

/** Returns the positions of the training points. */
export function drawData(s: Sketch, whole: Net, { heldOut, picked }: Workbench): Point[] {
    const [net, unseen] = [zoomedOut(whole), zoomedOut({ ...whole, ...heldOut })];
    const plot = drawPoints(s, net, { x: 1, y: 1, width: s.width - 2, height: s.height - 2 }, true, true);
    // One path for each color is much cheaper to update than a shape for each point.
    const outlines = ['m-2.2 -2.2h4.4v4.4h-4.4z', 'm-2.5 0a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0 -5 0'];
    outlines.forEach((outline, label) => {
        const spots = heldOut.labels.flatMap((own, i) => (own === label ? examplePosition(plot, unseen, i) : []));
        s.path(spots.map(({ x, y }) => `M${x} ${y}${outline}`).join(''), {
            tone: label ? 'green' : 'orange',
            stroke: 0.8,
        });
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
