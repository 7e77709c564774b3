// The steps of attention for the last word: queries, keys and values, then scores and weights, then the weighted sum.
import { around, bottom, center, columns, fixed, inset, percent, right, rows } from '../../shared/sketch/sketch';
import type { Box, Sketch } from '../../shared/sketch/sketch';
import { bestOf, guessOf, keyOf, type Looked, type Net } from '../attention';
import { meetingOf, mixtureOf, valuesOf } from '../trace';
import { drawAttention, drawWords, weightsOf } from './sentence';

function lookOf(net: Net, from = net.words.length - 1): Looked | undefined {
    const look = net.looks[keyOf(net.layers - 1, 0, from)];
    return look?.shares.length ? look : undefined;
}

const legend = 'Each cell is a number: blue is positive, orange is negative.';

function drawWordVectors(s: Sketch, net: Net, look: Looked, box: Box, meanings: Record<string, string>): void {
    const f = s.font;
    const own = meetingOf(look, look.from);
    const indent = 1.6 * f;
    const strip = (i: number): Box => {
        const row = rows(box, i / 4, (i + 1) / 4);
        const x = row.x + (i ? indent : 0);
        return { x, y: row.y + 1.5 * f, width: row.width - indent, height: Math.max(f, Math.min(1.9 * f, row.height - 3.7 * f)) };
    };
    s.text(box.x, box.y + 0.6 * f, `vector of “${net.words[look.from]}”`, { align: 'start', tone: 'ink' });
    s.vector(strip(0), look.thread?.numbers ?? []);
    const made = [
        ['query', 'Q', 'blue', own?.query, 'asks'],
        ['key', 'K', 'green', own?.key, 'answers'],
        ['value', 'V', 'ink', valuesOf(look, look.from), 'value'],
    ] as const;
    made.forEach(([name, matrix, tone, values, part], i) => {
        const to = strip(i + 1);
        const corner = { x: box.x + 0.4 * f, y: center(to).y };
        s.line([{ x: corner.x, y: bottom(strip(0)) }, corner], { tone: 'faint' });
        s.arrow(corner, { x: to.x - 1, y: corner.y }, { tone: 'faint' });
        s.text(to.x, to.y - 0.75 * f, name, { align: 'start', tone, bold: true });
        s.text(right(to), to.y - 0.75 * f, `vector × matrix ${matrix}`, { align: 'end', size: 0.8 });
        s.vector(to, values ?? []);
        const meaning = meanings[part];
        if (!meaning || !s.has(part)) return;
        s.rect(inset(to, -2), { tone: 'accent', stroke: 2.5 });
        s.text(to.x, bottom(to) + 0.95 * f, meaning, { align: 'start', tone: 'accent', bold: true });
        s.marker(part, box.x + 0.4 * f, bottom(to) + 0.95 * f);
    });
}

export function drawProjections(s: Sketch, net: Net): void {
    const look = lookOf(net);
    const best = look && bestOf(look.shares);
    const source = best === undefined ? undefined : lookOf(net, best);
    if (!look || !source) return;
    const f = s.font;
    const row = drawWords(s, [...net.words, '?'], s.area.y + 1.4 * f, { [look.from]: 'blue', [source.from]: 'accent' });
    const both = inset(s.area, 4.2 * f, 0, 1.4 * f);
    const [left, last] = [columns(both, 0, 0.47), columns(both, 0.53, 1)];
    for (const { from } of [source, look]) s.arrow({ x: row.x(from), y: row.foot }, { x: row.x(from), y: both.y });
    drawWordVectors(s, net, source, left, { answers: `I came after “${net.words[source.from - 1]}”.` });
    drawWordVectors(s, net, look, last, { asks: `What came after “${net.words[look.from]}”?` });
    s.marker('projections', right(left), center(rows(left, 0, 0.25)).y - 0.4 * f);
    s.text(s.width / 2, bottom(s.area) - 0.5 * f, legend, { size: 0.85 });
}

/** Draws a column of the words, and returns the box of each word's row. */
function drawWordColumn(s: Sketch, net: Net, table: Box, marked: number): Box[] {
    return net.words.map((word, i) => {
        const row = rows(table, i / net.words.length, (i + 1) / net.words.length);
        if (i === marked) s.rect(inset(row, 0, -4), { tone: 'accent', fill: 0.1 });
        s.text(row.x, center(row).y, word, { align: 'start', tone: i === marked ? 'accent' : 'ink' });
        return inset(row, 0.17 * row.height, 0);
    });
}

export function drawScores(s: Sketch, net: Net): void {
    const look = lookOf(net);
    if (!look) return;
    const f = s.font;
    const best = bestOf(look.shares);
    const table = rows(s.area, 0.25, 0.86);
    const lines = drawWordColumn(s, net, table, best);
    const x = (share: number): number => table.x + share * table.width;
    const [head, subhead] = [table.y - 2 * f, table.y - 0.8 * f];
    const query = columns({ ...table, y: s.area.y + 1.5 * f, height: lines[0]?.height ?? f }, 0.12, 0.5);
    s.text(query.x, s.area.y + 0.6 * f, `query of the last “${net.words[look.from]}”`, { align: 'start', tone: 'blue', bold: true });
    s.vector(query, meetingOf(look, 0)?.query ?? []);
    s.text(query.x, subhead, 'keys', { align: 'start', tone: 'green', bold: true });
    s.text(x(0.62), head, 'score', { align: 'end', tone: 'ink', bold: true });
    s.text(x(0.62), subhead, 'q·k/√d', { align: 'end', size: 0.85 });
    s.marker('scores', x(0.59), head - 1.6 * f);
    lines.forEach((line, to) => {
        s.vector(columns(line, 0.12, 0.5), meetingOf(look, to)?.key ?? []);
        s.text(x(0.62), center(line).y, fixed(look.matches[to] ?? 0, 1), { align: 'end', tone: to === best ? 'accent' : 'ink' });
    });
    const pair = meetingOf(look, best);
    const factor = (value = 0): string => (value < 0 ? `(${fixed(value, 1)})` : fixed(value, 1));
    const products = [0, 1].map((i) => `${factor(pair?.query[i])} × ${factor(pair?.key[i])}`).join(' + ');
    const score = look.matches[best] ?? 0;
    const sum = `“${net.words[best]}”: [${products} + …] ÷ √${look.query.length} = ${fixed(score, 1)}`;
    s.text(s.width / 2, bottom(table) + 1.3 * f, sum, { tone: 'ink' });
    if (!s.reveal('softmax')) return;
    const whole = (value: number): string => (value < 10 ? fixed(value, 1) : Math.round(value).toLocaleString('en-US'));
    const total = look.matches.reduce((all, match) => all + Math.exp(match), 0);
    s.text(x(0.75), head, 'exp', { align: 'end', tone: 'ink', bold: true });
    s.text(x(0.75), subhead, '(score)', { align: 'end', size: 0.85 });
    s.marker('softmax', x(0.72), head - 1.6 * f);
    s.text(x(0.79), head, 'attention', { align: 'start', tone: 'accent', bold: true });
    s.text(x(0.79), subhead, 'weight', { align: 'start', tone: 'accent', bold: true });
    s.marker('weights', x(0.85), head - 1.6 * f);
    lines.forEach((line, to) => {
        const [weight, { y }] = [look.shares[to] ?? 0, center(line)];
        const bar = columns(line, 0.79, 0.792 + 0.12 * weight);
        s.text(x(0.75), y, whole(Math.exp(look.matches[to] ?? 0)), { align: 'end' });
        s.rect(bar, { tone: 'accent', fill: 1, stroke: 0 });
        s.text(right(bar) + 0.3 * f, y, percent(weight), { align: 'start', tone: to === best ? 'accent' : 'soft' });
    });
    const quotient = `softmax: ${whole(Math.exp(score))} ÷ column total ${whole(total)} = ${percent(look.shares[best] ?? 0)}`;
    s.text(s.width / 2, bottom(table) + 3 * f, quotient, { tone: 'accent' });
}

export function drawWeightedSum(s: Sketch, net: Net): void {
    const [look, guess] = [lookOf(net), guessOf(net)];
    if (!look || !guess) return;
    const f = s.font;
    const best = bestOf(look.shares);
    const table = rows(s.area, 0.06, 0.68);
    const lines = drawWordColumn(s, net, table, best);
    const strips = columns(table, 0.32, 1);
    const x = table.x + 0.24 * table.width;
    s.text(x, table.y - 0.8 * f, 'weight', { align: 'end', tone: 'accent', bold: true });
    s.text(strips.x, table.y - 0.8 * f, 'values', { align: 'start', tone: 'ink', bold: true });
    lines.forEach((line, to) => {
        const [weight, { y }] = [look.shares[to] ?? 0, center(line)];
        s.text(x, y, percent(weight), { align: 'end', tone: to === best ? 'accent' : 'soft' });
        s.text((x + strips.x) / 2, y, '×');
        s.vector(columns(line, 0.32, 1), valuesOf(look, to), 0.25 + 0.75 * weight);
    });
    s.line([{ x: table.x, y: bottom(table) + 0.4 * f }, { x: right(table), y: bottom(table) + 0.4 * f }]);
    const output = { ...strips, y: bottom(table) + f, height: 1.6 * f };
    s.vector(output, mixtureOf(look));
    s.text(strips.x - 0.5 * f, center(output).y, 'sum = output', { align: 'end', tone: 'ink', bold: true });
    s.marker('weighted-sum', strips.x - 7.7 * f, center(output).y);
    if (!s.reveal('prediction')) return;
    const card = around({ x: center(strips).x, y: bottom(s.area) - 1.3 * f }, 16 * f, 2.4 * f);
    const from = { x: center(card).x, y: bottom(output) + 3 };
    s.arrow(from, { x: from.x, y: card.y - 2 });
    s.text(from.x - 0.6 * f, (from.y + card.y) / 2, 'rest of the model', { align: 'end', size: 0.9 });
    s.chip(card, `next word: “${guess.word}” (${percent(guess.share)})`, 'accent', { size: 1.15, bold: true });
    s.marker('prediction', card.x - 1.3 * f, center(card).y);
}

/** The summary: the sentence, and the formula with its three steps. */
export function drawFormula(s: Sketch, net: Net): void {
    const f = s.font;
    const last = net.words.length - 1;
    const weights = weightsOf(net, last);
    const y = (share: number): number => rows(s.area, share, 1).y;
    const row = drawWords(s, [...net.words, guessOf(net)?.word ?? '?'], y(0.36), { [last]: 'blue', [bestOf(weights)]: 'accent', [last + 1]: 'ink' });
    drawAttention(s, row, last, weights, 0.27 * s.area.height, 'arcs');
    const style = { size: 2, mono: true, align: 'start' } as const;
    let x = (s.width - s.widthOf('softmax(QKᵀ/√d)V', style)) / 2;
    for (const [text, tone] of [['softmax(', 'accent'], ['QKᵀ/√d', 'blue'], [')', 'accent'], ['V', 'green']] as const) {
        s.text(x, y(0.54), text, { ...style, tone });
        x += s.widthOf(text, style);
    }
    const steps = [
        ['QKᵀ/√d', 'Score each query against each key.', 'blue'],
        ['softmax', 'Turn the scores into weights.', 'accent'],
        ['V', 'Add up the values with those weights.', 'green'],
    ] as const;
    steps.forEach(([term, text, tone], i) => {
        const box = around({ x: s.width / 2 - 8.8 * f, y: y(0.69 + 0.115 * i) }, 5.6 * f, 2 * f);
        s.chip(box, term, tone, { mono: true });
        s.text(right(box) + f, center(box).y, text, { align: 'start', tone: 'ink' });
    });
}
