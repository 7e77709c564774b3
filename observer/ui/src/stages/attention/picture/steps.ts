// Draws each step of attention for the last word: the queries, keys and values, then the scores and weights, and then
// the weighted sum.
import { grouped } from '../../../model/format';
import {
    centeredBox,
    bottom,
    center,
    sliceColumns,
    formatFixed,
    inset,
    formatPercent,
    right,
    sliceRows,
} from '../../shared/sketch/sketch';
import type { Box, Sketch, Tone } from '../../shared/sketch/sketch';
import {
    argmax,
    currentPrediction,
    attentionRowKey,
    predictionWeights,
    previousOccurrence,
    type AttentionRow,
    type QueryKeyPair,
    type Net,
} from '../attention';
import { queryKeyPair, headOutput, valueVector } from '../trace';
import { drawArc, drawInterpretationNote, drawWords, lastLayerWeights } from './sentence';

function lastLayerRow(net: Net, from = net.words.length - 1): AttentionRow | undefined {
    const attention = net.rows[attentionRowKey(net.layers - 1, 0, from)];
    return attention?.weights.length ? attention : undefined;
}

/** Draws one word's vector before and after the first layer. */
export function drawFirstLayerVectors(s: Sketch, net: Net): void {
    const f = s.font;
    const position = previousOccurrence(net.words, net.words.length - 1) + 1;
    const [word = '', previous = ''] = [net.words[position], net.words[position - 1]];
    const row = drawWords(s, [...net.words, '?'], s.area.y + 5.2 * f, { [position]: 'accent' });
    const [before, after] = [0, 1].map((layer) => net.rows[attentionRowKey(layer, 0, position)]?.vectors?.input);
    if (!before || !after) return;
    const body = sliceColumns(s.area, s.small ? 0 : 0.1, s.small ? 1 : 0.9);
    const [first, second] = [sliceRows(body, 0.33, 0.42), sliceRows(body, 0.69, 0.78)];
    const x = row.x(position);
    s.arrow({ x, y: row.foot }, { x, y: first.y - 2 });
    s.vector(first, before);
    s.subject('vectors', first);
    s.text(x + 0.8 * f, first.y - f, `embedding of “${word}”`, { align: 'start', tone: 'ink', bold: true, size: 1.1 });
    s.text(s.width / 2, bottom(s.area) - 0.5 * f, 'Blue cells are positive numbers. The others are negative.', {
        size: 0.9,
    });
    if (!s.reveal('previous')) return;
    s.text(s.width / 2, s.area.y + 1.2 * f, 'Layer 1 has learned to attend to the previous word.');
    for (let to = 1; to < net.words.length; to++) {
        const [from, end] = [row.x(to - 1) + 4, row.x(to) - 4];
        const tone = to === position ? 'green' : 'faint';
        const top = row.top - 1.6 * f;
        const weight = predictionWeights(net, 0, 0, to)[to - 1] ?? 0;
        s.path(`M${from} ${row.top}C${from} ${top} ${end} ${top} ${end} ${row.top - 6}`, { tone, stroke: 5 * weight });
        s.arrow({ x: end, y: row.top - 8 }, { x: end, y: row.top }, { tone });
    }
    const layer = centeredBox({ x, y: (bottom(first) + second.y) / 2 }, 5.4 * f, 2 * f);
    s.arrow({ x, y: bottom(first) }, { x, y: second.y - 2 });
    s.chip(layer, 'layer 1', 'green');
    s.text(right(layer) + 0.6 * f, center(layer).y, `adds “after ${previous}”`, {
        align: 'start',
        tone: 'green',
        bold: true,
        size: 1.1,
    });
    s.subject('previous', layer);
    s.vector(second, after);
    s.text(s.width / 2, bottom(second) + 1.2 * f, `We can read this vector as “${word}, after ${previous}”.`, {
        tone: 'ink',
        bold: true,
        size: 1.1,
    });
}

function drawMatrixIcon(s: Sketch, box: Box, tone: Tone = 'ink'): void {
    s.rect(box, { tone, fill: 0.25, stroke: 1, opaque: true });
    for (const share of [1 / 3, 2 / 3]) {
        s.rect(sliceRows(box, share, share), { tone, stroke: 0.8 });
        s.rect(sliceColumns(box, share, share), { tone, stroke: 0.8 });
    }
}

function drawQueryKeyValue(
    s: Sketch,
    attention: AttentionRow,
    box: Box,
    name: string,
    meanings: readonly string[],
): void {
    const f = s.font;
    const own = queryKeyPair(attention, attention.from);
    const vectorBox = (i: number): Box => {
        const row = inset(sliceRows(box, (i - (i ? 0.2 : 0)) / 3.8, 1), 0, 0, 0, i ? 3.3 * f : 0);
        return { ...row, y: row.y + 1.5 * f, height: 1.7 * f };
    };
    s.text(box.x, box.y + 0.6 * f, name, { align: 'start', tone: 'ink' });
    s.vector(vectorBox(0), attention.vectors?.input ?? []);
    const made = [
        ['query', 'blue', own?.query, 'asks'],
        ['key', 'green', own?.key, 'asks'],
        ['value', 'ink', valueVector(attention, attention.from), 'carries'],
    ] as const;
    const x = box.x + 0.1 * f;
    s.line([
        { x, y: bottom(vectorBox(0)) },
        { x, y: center(vectorBox(3)).y },
    ]);
    made.forEach(([label, tone, values, part], i) => {
        const to = vectorBox(i + 1);
        const { y } = center(to);
        s.arrow({ x, y }, { x: to.x - 1, y });
        drawMatrixIcon(s, centeredBox({ x: x + 1.4 * f, y }, 1.4 * f, 1.4 * f), tone);
        s.text(to.x, to.y - 0.85 * f, label, { align: 'start', tone, bold: true });
        s.vector(to, values ?? []);
        const meaning = meanings[i];
        if (!meaning || !s.has(part)) return;
        s.text(right(to), bottom(to) + 0.95 * f, meaning, { align: 'end', tone: 'accent', bold: true });
        s.subject(part, inset(to, -1.4 * f, 0, -1.5 * f));
    });
}

export function drawProjections(s: Sketch, net: Net): void {
    const attention = lastLayerRow(net);
    const source = attention && lastLayerRow(net, argmax(attention.weights));
    if (!attention || !source) return;
    const f = s.font;
    const row = drawWords(s, [...net.words, '?'], s.area.y + 1.4 * f, {
        [attention.from]: 'blue',
        [source.from]: 'accent',
    });
    const both = inset(s.area, 4.2 * f, 0, 2.7 * f);
    const [left, last] = [sliceColumns(both, 0, 0.47), sliceColumns(both, 0.53, 1)];
    const word = (position: number): string => net.words[position] ?? '';
    for (const { from } of [source, attention]) s.arrow({ x: row.x(from), y: row.foot }, { x: row.x(from), y: both.y });
    drawQueryKeyValue(s, source, left, `vector of “${word(source.from)}”`, [
        '',
        `I came after “${word(source.from - 1)}”.`,
        `I am “${word(source.from)}”.`,
    ]);
    drawQueryKeyValue(s, attention, last, 'vector of the last word', [`What came after “${word(attention.from)}”?`]);
    s.subject('projections', inset(left, 0, 0, 0.8 * f));
    if (s.has('asks')) drawInterpretationNote(s);
    s.text(s.width / 2, bottom(s.area) - 2 * f, 'All words share these three learned matrices in layer 2.');
}

/** Draws numbers as bars above and below an axis. The value `full` gives a bar half as tall as the box. */
export function drawBars(s: Sketch, box: Box, values: readonly number[], full: number): void {
    const { y } = center(box);
    s.line(
        [
            { x: box.x, y },
            { x: right(box), y },
        ],
        { tone: 'faint', stroke: 0.8 },
    );
    values.forEach((value, i) => {
        const column = sliceColumns(box, (i + 0.12) / values.length, (i + 0.88) / values.length);
        s.rect(
            { ...column, y, height: (-value / full) * (box.height / 2) },
            { tone: value < 0 ? 'orange' : 'blue', fill: 1, stroke: 0 },
        );
    });
}

/** Draws the query's dot product with the best-matching key, and with the key whose score is closest to zero. */
export function drawDotProducts(s: Sketch, net: Net): void {
    const attention = lastLayerRow(net);
    if (!attention) return;
    const f = s.font;
    const places = [argmax(attention.weights), argmax(attention.scores.map((score) => -Math.abs(score)))];
    const pairs = places.flatMap((to) => queryKeyPair(attention, to) ?? []);
    const entryProducts = ({ query, key }: QueryKeyPair): number[] => query.map((q, i) => q * (key[i] ?? 0));
    const maxMagnitude = (vectors: readonly (readonly number[])[]): number => Math.max(...vectors.flat().map(Math.abs));
    pairs.forEach((pair, i) => {
        const part = i ? 'mismatch' : 'dot-product';
        if (!s.reveal(part)) return;
        const panel = s.has('mismatch') ? sliceColumns(s.area, 0.53 * i, 0.47 + 0.53 * i) : s.area;
        const products = entryProducts(pair);
        const bands = [
            ['query of the last word', 'blue', pair.query, maxMagnitude([pair.query])],
            [`× key of “${net.words[pair.to]}”`, 'green', pair.key, maxMagnitude(pairs.map(({ key }) => key))],
            ['= products', 'ink', products, maxMagnitude(pairs.map(entryProducts))],
        ] as const;
        bands.forEach(([name, tone, values, full], k) => {
            const band = sliceRows(panel, 0.255 * k, 0.255 * (k + 1));
            s.text(band.x, band.y + 0.7 * f, name, { align: 'start', tone, bold: true, size: 1.1 });
            drawBars(s, inset(band, 1.6 * f, 0, 0.3 * f), values, full);
        });
        const sum = formatFixed(
            products.reduce((total, product) => total + product, 0),
            1,
        );
        const { x } = center(panel);
        s.note(part, x, sliceRows(panel, 0.8, 1).y, `${s.has('score') ? 'dot product' : 'total'}: ${sum}`, {
            tone: i ? 'ink' : 'accent',
            bold: true,
            size: 1.2,
        });
        if (!s.has('score')) return;
        const score = `score: ${sum} ÷ √${pair.query.length} = ${formatFixed(pair.score, 1)}`;
        s.note(i ? 'low-score' : 'score', x, sliceRows(panel, 0.88, 1).y, score, {
            tone: i ? 'ink' : 'accent',
            bold: true,
        });
        const reason = `Vectors have ${pair.query.length} entries. Scaling keeps training stable.`;
        if (i === 0) s.text(s.width / 2, bottom(s.area) - 0.6 * f, reason);
    });
}

/** Shows how the attention output is added to the last word's vector to predict the next word. */
function drawPrediction(s: Sketch, attention: AttentionRow, source: string, predicted: string): void {
    const f = s.font;
    const body = sliceColumns(s.area, s.small ? 0 : 0.1, s.small ? 1 : 0.9);
    const plus = { x: center(body).x, y: sliceRows(body, 0.48, 1).y };
    const inputs = [
        [sliceColumns(body, 0, 0.46), 'output of attention', `mostly the value of “${source}”`, headOutput(attention)],
        [sliceColumns(body, 0.54, 1), 'vector of the last word', 'before this layer', attention.vectors?.input ?? []],
    ] as const;
    inputs.forEach(([panel, name, note, values], i) => {
        const strip = sliceRows(panel, 0.16, 0.25);
        const { x } = center(strip);
        s.text(x, strip.y - 2.6 * f, name, { tone: i ? 'blue' : 'accent', bold: true, size: 1.1 });
        s.text(x, strip.y - 1.1 * f, note);
        s.vector(strip, values);
        s.line(
            [
                { x, y: bottom(strip) },
                { x, y: plus.y },
            ],
            { stroke: 2 },
        );
        s.arrow({ x, y: plus.y }, { x: plus.x + (i ? 1.4 : -1.4) * f, y: plus.y }, { stroke: 2 });
    });
    const matrix = centeredBox({ x: center(inputs[0][0]).x, y: sliceRows(body, 0.36, 1).y }, 1.6 * f, 1.6 * f);
    drawMatrixIcon(s, matrix);
    s.text(right(matrix) + 0.5 * f, center(matrix).y, 'learned output matrix', { align: 'start' });
    ['residual', 'connection'].forEach((line, i) =>
        s.text(center(inputs[1][0]).x + 0.5 * f, center(matrix).y + 1.2 * f * i, line, { align: 'start' }),
    );
    s.circle(plus, 1.3 * f, { tone: 'ink' });
    s.text(plus.x, plus.y - 0.1 * f, '+', { tone: 'ink', size: 1.8 });
    const updated = centeredBox({ x: plus.x, y: sliceRows(body, 0.67, 1).y }, 20 * f, 2.2 * f);
    const card = centeredBox({ x: plus.x, y: sliceRows(body, 0.88, 1).y }, 16 * f, 2.6 * f);
    s.arrow({ x: plus.x, y: plus.y + 1.3 * f }, { x: plus.x, y: updated.y - 2 }, { stroke: 2 });
    s.chip(updated, `The updated vector now carries “${source}”.`, 'blue');
    s.arrow({ x: plus.x, y: bottom(updated) }, { x: plus.x, y: card.y - 2 }, { stroke: 2 });
    s.chip(card, `most likely next word: “${predicted}”`, 'accent', { size: 1.15, bold: true });
    s.subject('prediction', card);
}

export function drawWeightedSum(s: Sketch, net: Net): void {
    const [attention, prediction] = [lastLayerRow(net), currentPrediction(net)];
    if (!attention || !prediction) return;
    const f = s.font;
    const best = argmax(attention.weights);
    if (s.reveal('prediction')) return drawPrediction(s, attention, net.words[best] ?? '', prediction.word);
    const table = sliceRows(s.area, 0.12, 0.8);
    const x = (share: number): number => table.x + share * table.width;
    const lines = net.words.map((_, i) => sliceRows(table, i / net.words.length, (i + 1) / net.words.length));
    const drawColumn = (share: number, name: string, text: (to: number) => string): void => {
        s.text(x(share), table.y - 0.8 * f, name, { align: 'end', tone: 'ink', bold: true });
        lines.forEach((line, to) =>
            s.text(x(share), center(line).y, text(to), { align: 'end', tone: to === best ? 'accent' : 'soft' }),
        );
    };
    const columns = inset(table, -1.5 * f, 0, -2.2 * f);
    s.subject('score', sliceColumns(columns, 0.12, 0.22));
    s.subject('softmax', sliceColumns(columns, 0.26, 0.525));
    const formatPower = (value: number): string => (value < 10 ? formatFixed(value, 1) : grouped(Math.round(value)));
    const powers = attention.scores.map(Math.exp);
    const output = { ...sliceColumns(table, 0.58, 1), y: bottom(table) + 0.7 * f, height: 1.5 * f };
    s.rect(inset(lines[best] ?? table, 0, s.small ? -5 : -10), { tone: 'accent', fill: 0.1 });
    lines.forEach((line, to) => s.text(line.x, center(line).y, net.words[to] ?? '', { align: 'start', tone: 'ink' }));
    drawColumn(0.22, 'score', (to) => formatFixed(attention.scores[to] ?? 0, 1));
    drawColumn(0.38, s.small ? 'exp' : 'exp(score)', (to) => formatPower(powers[to] ?? 0));
    drawColumn(0.52, 'weight', (to) => formatPercent(attention.weights[to] ?? 0));
    s.line(
        [
            { x: table.x, y: bottom(table) + 0.2 * f },
            { x: right(table), y: bottom(table) + 0.2 * f },
        ],
        { tone: 'faint' },
    );
    s.text(table.x, center(output).y, 'sum', { align: 'start', tone: 'ink', bold: true });
    s.text(x(0.38), center(output).y, formatPower(powers.reduce((sum, power) => sum + power, 0)), {
        align: 'end',
        tone: 'ink',
    });
    s.text(x(0.52), center(output).y, '100%', { align: 'end', tone: 'ink' });
    if (!s.reveal('values')) {
        s.text(s.width / 2, bottom(output) + 2 * f, 'weight = exp(score) ÷ sum. All numbers are rounded.');
        lines.forEach((line, to) => {
            const bar = sliceColumns(
                inset(line, 0.2 * line.height, 0),
                0.55,
                0.553 + 0.44 * (attention.weights[to] ?? 0),
            );
            s.rect(bar, { tone: 'accent', fill: 1, stroke: 0 });
        });
        return;
    }
    s.text(output.x, table.y - 0.8 * f, 'value', { align: 'start', tone: 'ink', bold: true });
    lines.forEach((line, to) => {
        s.text(x(0.55), center(line).y, '×');
        const opacity = 0.2 + 0.8 * (attention.weights[to] ?? 0);
        s.vector(inset(sliceColumns(line, 0.58, 1), 0.17 * line.height, 0), valueVector(attention, to), opacity);
    });
    s.text(s.width / 2, bottom(s.area) - 0.4 * f, 'Values with small weights are faded.', { size: 0.9 });
    s.subject('values', inset(output, 0, 0, -2 * f));
    s.vector(output, headOutput(attention));
    s.text(center(output).x, bottom(output) + 1.3 * f, `output ≈ value of “${net.words[best] ?? ''}”`, {
        tone: 'accent',
        bold: true,
        size: 1.1,
    });
}

/** Draws the summary scene, with the example sentence and the three steps of the attention formula. */
export function drawFormula(s: Sketch, net: Net): void {
    const f = s.font;
    const last = net.words.length - 1;
    const weights = lastLayerWeights(net, last);
    const y = (share: number): number => sliceRows(s.area, share, 1).y;
    const row = drawWords(s, [...net.words, currentPrediction(net)?.word ?? '?'], y(0.36), {
        [last]: 'blue',
        [argmax(weights)]: 'accent',
        [last + 1]: 'ink',
    });
    const best = argmax(weights);
    const crown = drawArc(s, row, best, last, weights[best] ?? 0, 0.19 * s.area.height, 'accent');
    s.text(s.width / 2, crown - 1.3 * f, `value × attention weight (${formatPercent(weights[best] ?? 0)})`, {
        tone: 'accent',
        bold: true,
    });
    const style = { size: 2, mono: true, align: 'start' } as const;
    let x = (s.width - s.textWidth('softmax(QKᵀ/√d)V', style) - 0.6 * f) / 2;
    for (const [text, tone] of [
        ['softmax(', 'accent'],
        ['QKᵀ/√d', 'blue'],
        [')', 'accent'],
        ['V', 'ink'],
    ] as const) {
        s.text(x, y(0.54), text, { ...style, tone });
        x += s.textWidth(text, style) + 0.2 * f;
    }
    const steps = [
        ['QKᵀ/√d', 'Score queries (Q) against keys (K).', 'blue'],
        ['softmax', 'Turn the scores into weights.', 'accent'],
        ['V', 'Take a weighted average of values (V).', 'ink'],
    ] as const;
    steps.forEach(([term, text, tone], i) => {
        const box = centeredBox({ x: s.width / 2 - 8.8 * f, y: y(0.69 + 0.115 * i) }, 5.6 * f, 2 * f);
        s.chip(box, term, tone, { mono: true });
        s.text(right(box) + f, center(box).y, text, { align: 'start', tone: 'ink' });
    });
}
