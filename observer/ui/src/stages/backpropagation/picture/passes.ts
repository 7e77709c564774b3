// One example's way through the network: the forward pass, a finite difference, and the backward pass.
import { pointBetween } from '../../shared/geometry';
import { axes } from '../../shared/sketch/plot';
import { bottom, center, columns, fixed, inset, percent, right, rows } from '../../shared/sketch/sketch';
import type { Box, Sketch } from '../../shared/sketch/sketch';
import type { Net } from '../backpropagation';
import { edgesOf, offsetOf, steepness, type Edge } from '../network';
import { drawNetwork, drawPoints, outputLayer, pointOf } from './diagrams';

const upperHalf = (s: Sketch): Box => inset(rows(s.area, 0, 0.56), 1.5 * s.font, 1.5 * s.font, 0);

export function drawForward(s: Sketch, net: Net): void {
    const f = s.font;
    const last = outputLayer(net);
    const { r, at } = drawNetwork(s, net, upperHalf(s), {
        emphasize: (edge) => (net.values[edge.layer] ? { tone: 'blue', stroke: 1.3, opacity: 0.8 } : undefined),
    });
    s.text(s.width / 2, s.area.y + 0.5 * f, 'Each circle is a neuron, and each line is a weight.', { size: 0.9 });
    s.text(at(0, 0).x, at(0, 0).y - r - 0.8 * f, 'point (x, y)');
    const lower = rows(s.area, 0.59, 1);
    const plane = inset(columns(lower, 0, 0.46), 0.4 * f, 0, 1.6 * f);
    const plot = drawPoints(s, net, plane, false);
    s.note('point', center(plane).x, bottom(plane) + f, 'two classes of points', { size: 0.9 });
    if (net.index >= 0) {
        const point = pointOf(plot, net, net.index);
        const input = at(0, 1);
        const bend = plane.y - 0.4 * f;
        s.circle(point, 0.55 * f, { tone: 'ink', stroke: 2 });
        s.line(
            [
                { ...point, y: point.y - 0.55 * f },
                { ...point, y: bend },
                { ...input, y: bend },
            ],
            { dashed: true },
        );
        s.arrow({ ...input, y: bend }, { ...input, y: input.y + r + 2 }, { dashed: true });
    }
    const p = net.values[last]?.[0];
    if (p === undefined) return;
    const output = at(last, 0);
    s.text(output.x, output.y - r - 0.8 * f, 'p(green)');
    s.text(output.x, output.y + r + 1.1 * f, percent(p), { tone: 'ink', size: 1.4, bold: true });
    s.marker('output', output.x, output.y - r - 2.4 * f);
    if (!s.reveal('loss')) return;
    const curve = axes(
        s,
        columns(lower, 0.52, 1),
        { name: 'p (correct class)', range: [0, 1], ticks: [0, 0.5, 1], format: percent },
        { name: 'loss = −ln p', range: [0, 3], ticks: [0, 3] },
    );
    const spot = curve.at(p, -Math.log(p));
    curve.curve((x) => -Math.log(x), { tone: 'ink', stroke: 2 });
    s.line([curve.at(p, 0), spot], { tone: 'accent', dashed: true });
    s.circle(spot, 0.35 * f, { tone: 'accent', fill: 1 });
    const label = `loss ${fixed(-Math.log(p), 1)}`;
    s.text(spot.x + 0.6 * f, spot.y - 0.8 * f, label, { tone: 'accent', size: 1.2, align: 'start', bold: true });
    s.marker('loss', spot.x + 6 * f, spot.y - 0.8 * f);
}

export function drawNudge(s: Sketch, net: Net): void {
    const f = s.font;
    const nudge = net.push;
    const { at } = drawNetwork(s, net, upperHalf(s), {
        emphasize: (edge) =>
            edge.layer === nudge?.layer && edge.from === nudge.from ? { tone: 'accent', stroke: 4 } : undefined,
    });
    if (!nudge) return;
    const [from, to] = [at(nudge.layer - 1, nudge.from), at(nudge.layer, nudge.to)];
    const label = { tone: 'accent', align: 'start', bold: true } as const;
    s.text((from.x + to.x) / 2 - 0.5 * f, (from.y + to.y) / 2 - 1.6 * f, `weight ${fixed(nudge.weight)}`, label);

    const table = columns(rows(s.area, 0.59, 1), s.small ? 0 : 0.14, s.small ? 1 : 0.86);
    const y = (row: number): number => table.y + ((row + 0.5) * table.height) / 6.6;
    const [less, more] = nudge.losses;
    const lines = [
        ['', 'weight', 'loss'],
        ['forward pass 1', fixed(nudge.weight - nudge.by, 5), fixed(less, 7)],
        ['forward pass 2', fixed(nudge.weight + nudge.by, 5), fixed(more, 7)],
        ['change', `+${fixed(2 * nudge.by, 5)}`, fixed(more - less, 7)],
    ] as const;
    lines.forEach(([name, weight, loss], row) => {
        const style = { align: 'end', mono: row > 0, tone: row === 3 ? 'accent' : row ? 'ink' : 'soft' } as const;
        s.text(table.x, y(row), name, { align: 'start' });
        s.text(table.x + 0.62 * table.width, y(row), weight, style);
        s.text(right(table), y(row), loss, style);
    });
    s.line(
        [
            { x: table.x, y: y(2.5) },
            { x: right(table), y: y(2.5) },
        ],
        { tone: 'faint', stroke: 1 },
    );
    const quotient = `slope = ${lines[3][2]} ÷ ${fixed(2 * nudge.by, 5)} = ${fixed(nudge.slope)}`;
    s.note('gradient', s.width / 2, y(4.3), quotient, { tone: 'ink', size: 1.2, bold: true });
    if (!s.reveal('cost')) return;
    const count = net.weights.length;
    s.note('cost', s.width / 2, y(5.7), `${count} weights (including biases) × 2 = ${2 * count} passes`, {
        tone: 'blue',
    });
}

function drawPassCounts(s: Sketch, net: Net, box: Box): void {
    const f = s.font;
    const count = 2 * net.weights.length;
    const pitch = box.width / count;
    const methods = [
        [`Finite differences: ${count} forward passes for ${count / 2} gradients`, count],
        ['Backpropagation: 1 forward pass and 1 backward pass', 2],
    ] as const;
    methods.forEach(([name, passes], i) => {
        const row = rows(box, i / 2, (i + 1) / 2);
        s.text(row.x, row.y + 0.6 * f, name, { align: 'start', tone: 'ink' });
        for (let pass = 0; pass < passes; pass++) {
            // A backward pass costs about as much as two forward passes.
            const width = (i && pass ? 1.75 : 0.75) * pitch;
            const tile = { x: row.x + pass * pitch, y: row.y + 1.4 * f, width, height: 1.1 * f };
            s.rect(tile, { tone: i && pass ? 'accent' : 'blue', fill: 1, stroke: 0 });
        }
        s.marker('passes', row.x + 3 * pitch + 1.2 * f, row.y + 2.2 * f);
    });
}

/** One step of the backward pass: the weights that it uses, and its arithmetic. */
interface Working {
    part: string;
    uses: (edge: Edge) => boolean;
    title: string;
    formula: string;
    numbers: string;
}

/** How the top neuron of a hidden layer gets its gradient from the next layer. */
export function contributionsTo(net: Net, layer: number): { terms: number[]; slope: number } {
    const edges = edgesOf(net.sizes).filter((edge) => edge.layer === layer + 1 && edge.from === 0);
    return {
        terms: edges.map((edge) => (net.blame[edge.layer]?.[edge.to] ?? 0) * (net.weights[edge.at] ?? 0)),
        slope: steepness(net.activation, net.values[layer]?.[0] ?? 0),
    };
}

function workingOf(s: Sketch, net: Net): Working {
    const last = outputLayer(net);
    const gradient = (layer: number): number => net.blame[layer]?.[0] ?? 0;
    if (s.has('weights')) {
        const input = net.values[0]?.[0] ?? 0;
        return {
            part: 'weights',
            uses: (edge) => edge.layer === 1 && edge.from === 0 && edge.to === 0,
            title: 'Gradient of the highlighted weight',
            formula: 'input × neuron’s gradient',
            numbers: `${fixed(input)} × ${fixed(gradient(1))} = ${fixed(input * gradient(1))}`,
        };
    }
    const layer = s.has('paths') ? last - 2 : last - 1;
    const { terms, slope } = contributionsTo(net, layer);
    const uses = (edge: Edge): boolean => edge.layer === layer + 1 && edge.from === 0;
    const title = 'Gradient of the circled neuron';
    const result = `× ${fixed(slope)} = ${fixed(gradient(layer))}`;
    if (s.has('paths')) {
        const sum = terms.map((term, i) => (i ? `${term < 0 ? '−' : '+'} ${fixed(Math.abs(term))}` : fixed(term)));
        const formula = 'sum of (next gradient × weight) × activation slope';
        return { part: 'paths', uses, title, formula, numbers: `(${sum.join(' ')}) ${result}` };
    }
    const weight = net.weights[offsetOf(net.sizes, last)] ?? 0;
    const numbers = `${fixed(gradient(last))} × ${fixed(weight)} ${result}`;
    return { part: 'reused', uses, title, formula: 'next gradient × weight × activation slope', numbers };
}

/** Shows one calculation at a time, so that each number in the equation is easy to find in the network. */
export function drawBackward(s: Sketch, net: Net): void {
    const f = s.font;
    const last = outputLayer(net);
    const box = inset(rows(s.area, 0, 0.7), 2 * f, 0.6 * f, 0);
    const lower = rows(s.area, 0.75, 1);
    const legend = s.area.y + 0.5 * f;
    if (s.has('passes')) {
        drawNetwork(s, net, box);
        s.text(s.width / 2, legend, 'outputs kept in memory for the backward pass', { tone: 'blue' });
        return drawPassCounts(s, net, lower);
    }
    const { part, uses, title, formula, numbers } = workingOf(s, net);
    const layer = s.has('paths') ? last - 2 : last - 1;
    const { r, at } = drawNetwork(s, net, box, {
        fill: 0.74,
        backward: part !== 'weights',
        gradients: net.blame.map((gradients, i) => (i >= layer ? gradients : undefined)),
        emphasize: (edge) => (uses(edge) ? { tone: 'accent', stroke: 3 } : undefined),
    });
    s.text(s.width / 2 - f, legend, 'blue: forward-pass values', { tone: 'blue', align: 'end' });
    s.text(s.width / 2 + f, legend, 'gold: gradients', { tone: 'accent', align: 'start' });
    if (part !== 'weights') s.circle(at(layer, 0), r + 3, { tone: 'ink', stroke: 2 });
    if (part === 'reused') {
        const { x, y } = pointBetween(at(layer, 0), at(last, 0), 0.5);
        const weight = `weight ${fixed(net.weights[offsetOf(net.sizes, last)] ?? 0)}`;
        s.text(x - 0.3 * f, y - 1.6 * f, weight, { tone: 'ink', align: 'start' });
    }
    if (!net.blame[layer]) return;
    s.note(part, s.width / 2, lower.y + 0.8 * f, title, { tone: 'ink', bold: true });
    s.text(s.width / 2, lower.y + 2.7 * f, formula);
    s.text(s.width / 2, lower.y + 4.7 * f, numbers, { tone: 'accent', size: 1.2, bold: true });
}
