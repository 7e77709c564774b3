// The steps of attention for the last word: queries, keys and values, then scores and weights, then the weighted sum.
import { grouped } from '../../../model/format';
import { around, bottom, center, columns, fixed, inset, percent, right, rows } from '../../shared/sketch/sketch';
import type { Box, Sketch } from '../../shared/sketch/sketch';
import { bestOf, guessOf, keyOf, type Looked, type Meeting, type Net } from '../attention';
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
        return {
            x,
            y: row.y + 1.5 * f,
            width: row.width - indent,
            height: Math.max(f, Math.min(1.9 * f, row.height - 3.7 * f)),
        };
    };
    s.text(box.x, box.y + 0.6 * f, `vector of “${net.words[look.from]}”`, { align: 'start', tone: 'ink' });
    s.vector(strip(0), look.thread?.numbers ?? []);
    const made = [
        ['query', 'blue', own?.query, 'asks'],
        ['key', 'green', own?.key, 'answers'],
        ['value', 'ink', valuesOf(look, look.from), 'carries'],
    ] as const;
    made.forEach(([name, tone, values, part], i) => {
        const to = strip(i + 1);
        const corner = { x: box.x + 0.4 * f, y: center(to).y };
        s.line([{ x: corner.x, y: bottom(strip(0)) }, corner], { tone: 'faint' });
        s.arrow(corner, { x: to.x - 1, y: corner.y }, { tone: 'faint' });
        s.text(to.x, to.y - 0.85 * f, name, { align: 'start', tone, bold: true });
        s.text(right(to), to.y - 0.85 * f, `from ${name} matrix`, { align: 'end', size: 0.8 });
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
    drawWordVectors(s, net, source, left, {
        answers: `I came after “${net.words[source.from - 1]}”.`,
        carries: `I am “${net.words[source.from]}”.`,
    });
    drawWordVectors(s, net, look, last, { asks: `What came after “${net.words[look.from]}”?` });
    s.marker('projections', right(left), center(rows(left, 0, 0.25)).y - 0.4 * f);
    const footnote = s.has('answers') ? 'An earlier attention step told each word what precedes it.' : legend;
    s.text(s.width / 2, bottom(s.area) - 0.5 * f, footnote, { size: 0.85 });
}

/** Draws numbers as bars above and below a line. A bar of the size `full` fills half of the box. */
function drawBars(s: Sketch, box: Box, values: readonly number[], full: number): void {
    const { y } = center(box);
    s.line(
        [
            { x: box.x, y },
            { x: right(box), y },
        ],
        { tone: 'faint', stroke: 0.8 },
    );
    values.forEach((value, i) => {
        const column = columns(box, (i + 0.12) / values.length, (i + 0.88) / values.length);
        s.rect(
            { ...column, y, height: (-value / full) * (box.height / 2) },
            { tone: value < 0 ? 'orange' : 'blue', fill: 1, stroke: 0 },
        );
    });
}

/** The query beside the key that matches it best, and beside the key whose score is closest to zero. */
export function drawDotProducts(s: Sketch, net: Net): void {
    const look = lookOf(net);
    if (!look) return;
    const f = s.font;
    const places = [bestOf(look.shares), bestOf(look.matches.map((score) => -Math.abs(score)))];
    const pairs = places.flatMap((to) => meetingOf(look, to) ?? []);
    const productsOf = ({ query, key }: Meeting): number[] => query.map((q, i) => q * (key[i] ?? 0));
    const largest = (vectors: readonly (readonly number[])[]): number => Math.max(...vectors.flat().map(Math.abs));
    pairs.forEach((pair, i) => {
        const part = i ? 'mismatch' : 'dot-product';
        if (!s.reveal(part)) return;
        const panel = columns(s.area, 0.53 * i, 0.47 + 0.53 * i);
        const products = productsOf(pair);
        const bands = [
            [`query of “${net.words[look.from]}”`, 'blue', pair.query, largest([pair.query])],
            [`× key of “${net.words[pair.to]}”`, 'green', pair.key, largest(pairs.map(({ key }) => key))],
            ['= products', 'ink', products, largest(pairs.map(productsOf))],
        ] as const;
        bands.forEach(([name, tone, values, full], k) => {
            const band = rows(panel, 0.27 * k, 0.27 * (k + 1));
            s.text(band.x, band.y + 0.7 * f, name, { align: 'start', tone, bold: true, size: 1.1 });
            drawBars(s, inset(band, 1.6 * f, 0, 0.3 * f), values, full);
        });
        const sum = fixed(
            products.reduce((total, product) => total + product, 0),
            1,
        );
        const { x } = center(panel);
        s.note(part, x, rows(panel, 0.84, 1).y, `dot product: ${sum}`, {
            tone: i ? 'ink' : 'accent',
            bold: true,
            size: 1.2,
        });
        if (!s.has('score')) return;
        const score = `score: ${sum} ÷ √${pair.query.length} = ${fixed(pair.match, 1)}`;
        s.note(i ? 'low-score' : 'score', x, rows(panel, 0.94, 1).y, score, { tone: i ? 'ink' : 'accent' });
    });
}

export function drawWeightedSum(s: Sketch, net: Net): void {
    const [look, guess] = [lookOf(net), guessOf(net)];
    if (!look || !guess) return;
    const f = s.font;
    const best = bestOf(look.shares);
    const table = rows(s.area, 0.12, 0.73);
    const x = (share: number): number => table.x + share * table.width;
    const lines = net.words.map((_, i) => rows(table, i / net.words.length, (i + 1) / net.words.length));
    const column = (part: string, share: number, name: string, text: (to: number) => string): void => {
        s.text(x(share), table.y - 0.8 * f, name, { align: 'end', tone: 'ink', bold: true });
        s.marker(part, x(share) - f, table.y - 2.4 * f);
        lines.forEach((line, to) =>
            s.text(x(share), center(line).y, text(to), { align: 'end', tone: to === best ? 'accent' : 'soft' }),
        );
    };
    const rounded = (value: number): string => (value < 10 ? fixed(value, 1) : grouped(Math.round(value)));
    const powers = look.matches.map(Math.exp);
    const output = { ...columns(table, 0.58, 1), y: bottom(table) + 0.7 * f, height: 1.5 * f };
    s.rect(inset(lines[best] ?? table, 0, s.small ? -5 : -10), { tone: 'accent', fill: 0.1 });
    lines.forEach((line, to) => s.text(line.x, center(line).y, net.words[to] ?? '', { align: 'start', tone: 'ink' }));
    column('score', 0.22, 'score', (to) => fixed(look.matches[to] ?? 0, 1));
    column('softmax', 0.38, s.small ? 'exp' : 'exp(score)', (to) => rounded(powers[to] ?? 0));
    column('weights', 0.52, 'weight', (to) => percent(look.shares[to] ?? 0));
    s.line(
        [
            { x: table.x, y: bottom(table) + 0.2 * f },
            { x: right(table), y: bottom(table) + 0.2 * f },
        ],
        { tone: 'faint' },
    );
    s.text(table.x, center(output).y, 'sum', { align: 'start', tone: 'ink', bold: true });
    s.text(x(0.38), center(output).y, rounded(powers.reduce((sum, power) => sum + power, 0)), {
        align: 'end',
        tone: 'ink',
    });
    s.text(x(0.52), center(output).y, '100%', { align: 'end', tone: 'ink' });
    if (!s.reveal('values')) {
        s.text(s.width / 2, bottom(output) + 2 * f, 'All numbers are rounded.', { size: 0.85 });
        lines.forEach((line, to) => {
            const bar = columns(inset(line, 0.2 * line.height, 0), 0.55, 0.553 + 0.44 * (look.shares[to] ?? 0));
            s.rect(bar, { tone: 'accent', fill: 1, stroke: 0 });
        });
        return;
    }
    s.text(output.x, table.y - 0.8 * f, 'value', { align: 'start', tone: 'ink', bold: true });
    lines.forEach((line, to) => {
        s.text(x(0.55), center(line).y, '×');
        s.vector(
            inset(columns(line, 0.58, 1), 0.17 * line.height, 0),
            valuesOf(look, to),
            0.25 + 0.75 * (look.shares[to] ?? 0),
        );
    });
    s.vector(output, mixtureOf(look));
    s.note('values', output.x + 2 * f, bottom(output) + 1.1 * f, 'output', { tone: 'ink', bold: true });
    if (!s.reveal('prediction')) return;
    const card = { x: right(table) - 14 * f, y: bottom(s.area) - 2.3 * f, width: 14 * f, height: 2.2 * f };
    s.arrow({ x: right(table) - 3 * f, y: bottom(output) + 3 }, { x: right(table) - 3 * f, y: card.y - 2 });
    s.text(right(table) - 3.5 * f, card.y - 0.9 * f, 'rest of the model', { align: 'end', size: 0.9 });
    s.chip(card, `next word: “${guess.word}” (${percent(guess.share)})`, 'accent', { size: 1.15, bold: true });
    s.marker('prediction', card.x - 1.3 * f, center(card).y);
}

/** The summary: the sentence, and the formula with its three steps. */
export function drawFormula(s: Sketch, net: Net): void {
    const f = s.font;
    const last = net.words.length - 1;
    const weights = weightsOf(net, last);
    const y = (share: number): number => rows(s.area, share, 1).y;
    const row = drawWords(s, [...net.words, guessOf(net)?.word ?? '?'], y(0.36), {
        [last]: 'blue',
        [bestOf(weights)]: 'accent',
        [last + 1]: 'ink',
    });
    drawAttention(s, row, last, weights, 0.27 * s.area.height, 'arcs');
    const style = { size: 2, mono: true, align: 'start' } as const;
    let x = (s.width - s.widthOf('softmax(QKᵀ/√d)V', style) - 0.6 * f) / 2;
    for (const [text, tone] of [
        ['softmax(', 'accent'],
        ['QKᵀ/√d', 'blue'],
        [')', 'accent'],
        ['V', 'ink'],
    ] as const) {
        s.text(x, y(0.54), text, { ...style, tone });
        x += s.widthOf(text, style) + 0.2 * f;
    }
    const steps = [
        ['QKᵀ/√d', 'Score each query against each key.', 'blue'],
        ['softmax', 'Turn the scores into weights.', 'accent'],
        ['V', 'Take the weighted sum of the values.', 'ink'],
    ] as const;
    steps.forEach(([term, text, tone], i) => {
        const box = around({ x: s.width / 2 - 8.8 * f, y: y(0.69 + 0.115 * i) }, 5.6 * f, 2 * f);
        s.chip(box, term, tone, { mono: true });
        s.text(right(box) + f, center(box).y, text, { align: 'start', tone: 'ink' });
    });
}
