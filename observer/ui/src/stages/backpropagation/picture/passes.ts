// One example's way through the network: the forward pass, a finite difference, and the backward pass.
import { pointBetween } from '../../shared/geometry';
import { axes } from '../../shared/sketch/plot';
import { around, bottom, center, columns, fixed, inset, percent, right, rows } from '../../shared/sketch/sketch';
import type { Box, Sketch } from '../../shared/sketch/sketch';
import type { Net } from '../backpropagation';
import { offsetOf, steepness } from '../network';
import { drawNetwork, drawPoints, outputLayer, pointOf } from './diagrams';

const upperHalf = (s: Sketch): Box => inset(rows(s.area, 0, 0.56), 1.5 * s.font, 1.5 * s.font, 0);

export function drawForward(s: Sketch, net: Net): void {
    const f = s.font;
    const last = outputLayer(net);
    const { r, at } = drawNetwork(s, net, upperHalf(s), {
        emphasize: (edge) => (net.values[edge.layer] ? { tone: 'blue', stroke: 1.3, opacity: 0.8 } : undefined),
    });
    s.text(s.width / 2, s.area.y + 0.5 * f, 'Each circle is a neuron, and each line is a weight.', { size: 0.9 });
    s.text(at(0, 0).x, at(0, 0).y - r - 0.8 * f, 'input (x, y)');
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
    const quotient = `gradient = ${lines[3][2]} ÷ ${fixed(2 * nudge.by, 5)} = ${fixed(nudge.slope)}`;
    s.note('gradient', s.width / 2, y(4.3), quotient, { tone: 'ink', size: 1.2, bold: true });
    if (!s.reveal('cost')) return;
    const count = net.weights.length;
    s.note('cost', s.width / 2, y(5.7), `${count} weights and biases × 2 = ${2 * count} forward passes`, {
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
            const tile = { x: row.x + pass * pitch, y: row.y + 1.4 * f, width: 0.75 * pitch, height: 1.1 * f };
            s.rect(tile, { tone: i && pass ? 'accent' : 'blue', fill: 1, stroke: 0 });
        }
        s.marker('passes', row.x + 2 * pitch + 1.2 * f, row.y + 2.2 * f);
    });
}

export function drawBackward(s: Sketch, net: Net): void {
    const f = s.font;
    const last = outputLayer(net);
    const box = inset(rows(s.area, 0, 0.66), 1.1 * f, 1.5 * f, 0.6 * f, 0);
    const { r, at } = drawNetwork(s, net, box, {
        fill: s.small ? 0.72 : 0.66,
        backward: true,
        extra: s.small ? 1 : 0.3,
        emphasize: (edge) => {
            const reached = edge.layer > 1 ? net.blame[edge.layer - 1] : net.gradient[edge.at];
            const explained = edge.layer === last && edge.from === 0;
            return reached ? { tone: 'accent', stroke: explained ? 3.5 : 1, opacity: explained ? 1 : 0.55 } : undefined;
        },
    });
    s.text(s.width / 2 - f, s.area.y + 0.4 * f, 'outputs kept in memory', { tone: 'blue', align: 'end', size: 0.9 });
    s.text(s.width / 2 + f, s.area.y + 0.4 * f, 'gradients', { tone: 'accent', align: 'start', size: 0.9 });
    for (let layer = 1; layer <= last; layer++)
        net.blame[layer]?.forEach((gradient, neuron) => {
            const { x, y } = at(layer, neuron);
            s.text(x, y + r + 0.62 * f, fixed(gradient), { tone: 'accent', bold: true, halo: true });
        });
    const [p, shared, hidden] = [net.values[last]?.[0], net.blame[last]?.[0], net.blame[last - 1]?.[0]];
    if (p === undefined || shared === undefined) return;
    const output = at(last, 0);
    s.text(right(s.area), output.y + r + 2 * f, `= ${fixed(p * (1 - p))} × ${fixed(-1 / p)}`, {
        align: 'end',
        halo: true,
    });
    const equations = rows(s.area, 0.685, 1).y;
    if (s.reveal('weights')) {
        const inputs = net.values[last - 1] ?? [];
        inputs.forEach((input, neuron) => {
            const from = at(last - 1, neuron);
            const spot = pointBetween(from, output, 0.4);
            s.chip(around(spot, 3 * f, 1.35 * f), fixed(input * shared), 'accent');
        });
        const [input = 0] = inputs;
        const product = `weight’s gradient = input ${fixed(input)} × ${fixed(shared)} = ${fixed(input * shared)}`;
        s.note('weights', s.width / 2, equations, product, { tone: 'accent' });
    }
    if (hidden !== undefined && s.reveal('reused')) {
        const weight = net.weights[offsetOf(net.sizes, last)] ?? 0;
        const slope = steepness(net.activation, net.values[last - 1]?.[0] ?? 0);
        const sum = `${s.small ? '' : 'top neuron: '}${fixed(shared)} × weight ${fixed(weight)} × activation slope ${fixed(slope)} = ${fixed(hidden)}`;
        s.note('reused', s.width / 2, equations + 1.75 * f, sum, { tone: 'accent' });
    }
    if (s.reveal('passes')) drawPassCounts(s, net, rows(s.area, 0.795, 1));
}
