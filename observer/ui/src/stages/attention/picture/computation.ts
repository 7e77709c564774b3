// Draws how one attention weight is computed and used: the dot product, the softmax and the weighted value.
import { fitText } from '../../shared/labels';
import {
    bottom,
    center,
    formatFixed,
    formatPercent,
    inset,
    sliceColumns,
    sliceRows,
    titleStyle,
} from '../../shared/sketch/sketch';
import type { Box, Sketch } from '../../shared/sketch/sketch';
import { currentPrediction, predictionWeights, type Net } from '../attention';

/** The attention that the word at `from` pays to the word at `to`. */
export interface Cell {
    layer: number;
    from: number;
    to: number;
}

const LINES = 12;
const total = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);
const formatPower = (value: number): string =>
    value < 1e-4 || value >= 1e7
        ? value.toExponential(2)
        : value.toLocaleString('en-US', { maximumSignificantDigits: 4 });

/** Draws one bar for each word, above or below a line at zero. */
function drawScores(s: Sketch, box: Box, scores: readonly number[], selected: number): void {
    const [low, high] = [Math.min(0, ...scores), Math.max(0, ...scores)];
    const unit = box.height / (high - low || 1);
    const zero = bottom(box) + low * unit;
    s.rect({ ...box, y: zero, height: 0 }, { tone: 'faint', stroke: 0.6 });
    scores.forEach((score, i) => {
        const column = sliceColumns(box, (i + 0.15) / scores.length, (i + 0.85) / scores.length);
        s.rect(
            { ...column, y: zero, height: -score * unit },
            { tone: i === selected ? 'accent' : 'faint', fill: 1, stroke: 0 },
        );
    });
}

export function drawComputation(s: Sketch, net: Net, { layer, from, to }: Cell, box: Box): void {
    const f = s.font;
    const head = currentPrediction(net)?.heads?.[layer];
    const weight = predictionWeights(net, layer, 0, from)[to];
    if (!head) return;
    if (weight === undefined)
        return s.text(center(box).x, center(box).y, `Layer ${layer + 1} is disabled, so its output is zero.`);
    const size = head.queries.length / net.words.length;
    const vectorAt = (all: number[], position: number): number[] => all.slice(position * size, (position + 1) * size);
    const query = vectorAt(head.queries, from);
    const productsAt = (position: number): number[] => vectorAt(head.keys, position).map((k, i) => k * (query[i] ?? 0));
    const scores = net.words.slice(0, net.mask ? from + 1 : undefined).map((_, i) => total(productsAt(i)) * head.scale);
    const score = scores[to] ?? 0;
    const quoted = (position: number): string => `“${fitText(3.6 * f, 0.85 * f, net.words[position] ?? '')}”`;

    const line = (n: number, height = 0.75): Box => sliceRows(box, n / LINES, (n + height) / LINES);
    const step = (n: number, text: string): void =>
        s.text(box.x, center(line(n)).y, text, { align: 'start', tone: 'ink', size: 0.9 });
    const labeled = (row: Box, label: string): Box => {
        s.text(row.x + 7.6 * f, center(row).y, label, { align: 'end', size: 0.85 });
        return inset(row, 0, 0, 0, 8 * f);
    };
    s.text(box.x, box.y + 0.7 * f, `How ${quoted(from)} attends to ${quoted(to)} in layer ${layer + 1}`, {
        ...titleStyle,
        align: 'start',
    });
    const divisor = `√${Number((head.scale ** -2).toPrecision(3))}`;
    step(
        1.3,
        `Score: query · key ÷ ${divisor} = ${formatFixed(score / head.scale, 1)} ÷ ${divisor} = ${formatFixed(score)}`,
    );
    s.vector(labeled(line(2.2), `query of ${quoted(from)}`), query);
    s.vector(labeled(line(3.1), `× key of ${quoted(to)}`), vectorAt(head.keys, to));
    s.vector(labeled(line(4), '= products to add'), productsAt(to));
    const fraction = `${formatPower(Math.exp(score))} ÷ ${formatPower(total(scores.map(Math.exp)))}`;
    step(5.3, `Softmax: exp(score) ÷ total = ${fraction} ${weight < 0.005 ? '' : '= '}${formatPercent(weight)}`);
    drawScores(s, labeled(line(6.2, 1.7), 'scores in this row'), scores, to);
    step(8.4, 'Output: the weighted values are added up');
    s.vector(labeled(line(9.3), `${formatPercent(weight)} × its value`), vectorAt(head.values, to), weight);
    s.vector(labeled(line(10.2), 'sum of all words'), vectorAt(head.outputs, from));
    s.text(center(box).x, bottom(box) - 0.4 * f, 'Blue entries are positive, and orange ones are negative.', {
        size: 0.85,
    });
}
