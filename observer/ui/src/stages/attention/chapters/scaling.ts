// Follows one query of an untrained model. Its dot products grow with their number of terms, and the softmax of the
// same dot products is drawn with and without the division by √d.
import { drawAxes } from '../../shared/sketch/plot';
import {
    center,
    formatFixed,
    formatPercent,
    inset,
    right,
    sliceColumns,
    sliceRows,
    titleStyle,
} from '../../shared/sketch/sketch';
import type { Box, Sketch } from '../../shared/sketch/sketch';
import { argmax, attentionRowKey, type Net } from '../attention';
import { drawBars } from '../picture/steps';
import { traceWeight } from '../trace';

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

function softmax(scores: readonly number[]): number[] {
    const total = sum(scores.map(Math.exp));
    return scores.map((score) => Math.exp(score) / total);
}

/** `terms` has a row for each key, with the products of its entries and the query's. */
function drawGrowth(s: Sketch, words: readonly string[], terms: readonly number[][]): void {
    const f = s.font;
    const best = argmax(terms.map(sum));
    const example = terms[best] ?? [];
    const d = example.length;
    const totals = terms.map((row) => [0, ...row.map((_, i) => sum(row.slice(0, i + 1)))]);
    const typicalTerm = Math.sqrt(sum(terms.flat().map((term) => term * term)) / terms.flat().length);
    const limit = Math.ceil(Math.max(typicalTerm * Math.sqrt(d), ...totals.flat().map(Math.abs)));
    const plot = drawAxes(
        s,
        inset(sliceRows(s.area, 0.3, 1), 0, 2 * f, 0, 0),
        { name: 'number of terms, d', range: [0, d], ticks: [0, d / 4, d / 2, d] },
        {
            name: s.has('growth') ? 'running total for each key' : 'running total',
            range: [-limit, limit],
            ticks: [-limit, 0, limit],
        },
    );
    const top = { ...sliceRows(s.area, 0, 0.27), x: plot.box.x, width: plot.box.width };
    s.text(center(top).x, top.y + 0.7 * f, `query · key of “${words[best]}”: ${d} terms`, titleStyle);
    drawBars(s, inset(top, 1.6 * f, 0, 0), example, Math.max(...example.map(Math.abs)));
    s.subject('terms', top);
    const pathOf = (key: number) => (totals[key] ?? []).map((total, i) => plot.at(i, total));
    plot.curve(() => 0, { tone: 'faint', stroke: 0.8 });
    s.line(pathOf(best), { tone: 'ink', stroke: 2.5 });
    s.text(right(plot.box) + 0.6 * f, plot.at(d, sum(example)).y, formatFixed(sum(example), 1), {
        ...titleStyle,
        align: 'start',
    });
    if (!s.reveal('growth')) return;
    const edge = (sign: number) =>
        Array.from({ length: d + 1 }, (_, i) => plot.at(i, sign * typicalTerm * Math.sqrt(i)));
    s.line([...edge(1).reverse(), ...edge(-1)], { tone: 'green', fill: 0.14, stroke: 2, dashed: true });
    for (const key of terms.keys()) s.line(pathOf(key), { stroke: 1, opacity: 0.7 });
    const label = plot.at(0.6, 0.85 * limit);
    s.text(label.x, label.y, `typical sum = typical term (${formatFixed(typicalTerm)}) × √d`, {
        tone: 'green',
        bold: true,
        align: 'start',
        halo: true,
    });
    s.subject('growth', inset(plot.box, 4));
}

function drawSoftmax(
    s: Sketch,
    words: readonly string[],
    products: readonly number[],
    divisor: number,
    panel: Box,
): void {
    const f = s.font;
    const isScaled = divisor !== 1;
    const tone = isScaled ? 'blue' : 'orange';
    const weights = softmax(products.map((product) => product / divisor));
    const table = inset(panel, 3.8 * f, 0, 0);
    const x = table.x + 0.46 * table.width;
    const title = isScaled ? `q·k ÷ √${Math.round(divisor ** 2)} (calculated)` : 'the same q·k, unscaled';
    s.text(center(panel).x, panel.y + f, title, { ...titleStyle, tone });
    s.text(x, table.y - f, 'score', { align: 'end' });
    s.text(x + f, table.y - f, 'weight', { align: 'start' });
    products.forEach((product, key) => {
        const line = sliceRows(table, key / words.length, (key + 1) / words.length);
        const [weight, { y }] = [weights[key] ?? 0, center(line)];
        s.text(line.x, y, words[key] ?? '', { align: 'start', tone: 'ink' });
        s.text(x, y, formatFixed(product / divisor, 1), { align: 'end', tone: 'ink' });
        if (!isScaled && !s.has('unscaled-weights')) return s.text(x + f, y, '?', { align: 'start' });
        const bar = { x: x + f, y: y - 0.5 * f, width: 1 + weight * (right(table) - x - 3.6 * f), height: f };
        s.rect(bar, { tone, fill: 1, stroke: 0 });
        s.text(right(bar) + 0.3 * f, y, formatPercent(weight), { align: 'start' });
        if (!isScaled && key === argmax(weights)) s.subject('unscaled-weights', inset(line, 4, 0));
    });
}

/** Only the first `dimensions` entries of each vector count. */
export function drawScaling(s: Sketch, nets: readonly Net[], dimensions: number): void {
    const net = nets.at(-1);
    const row = net?.rows[attentionRowKey(net.layers - 1, 0, net.words.length - 1)];
    if (!net || !row?.weights.length) return;
    const terms = net.words.map(
        (_, key) =>
            traceWeight(row, key)
                ?.products.slice(0, dimensions)
                .map(([q, k]) => q * k) ?? [],
    );
    if (s.has('terms') && !s.reveal('divided')) return drawGrowth(s, net.words, terms);
    const [scaled, unscaled] = [sliceColumns(s.area, 0, 0.47), sliceColumns(s.area, 0.53, 1)];
    drawSoftmax(s, net.words, terms.map(sum), Math.sqrt(terms[0]?.length ?? 1), scaled);
    s.subject('scaling', scaled);
    if (!s.reveal('unscaled')) return;
    drawSoftmax(s, net.words, terms.map(sum), 1, unscaled);
    s.subject('unscaled', unscaled);
}
