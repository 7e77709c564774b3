// Draws the scenes that explain word2vec: the training goal, a single update, and the effect of many updates.
import { drawAxes } from '../../shared/sketch/plot';
import {
    bottom,
    center,
    sliceColumns,
    formatFixed,
    inset,
    sliceRows,
    type Box,
    type Sketch,
} from '../../shared/sketch/sketch';
import type { Tokenization } from '../tokenization';
import { drawSimilarityDial } from './embeddings';
import { drawTokens } from './tokens';

const dot = (a: readonly number[], b: readonly number[]): number => a.reduce((sum, v, i) => sum + v * (b[i] ?? 0), 0);

function normalize(vector: readonly number[]): number[] {
    const length = Math.sqrt(dot(vector, vector)) || 1;
    return vector.map((v) => v / length);
}

/** Returns a projection onto the plane of two vectors. The x axis follows `across`, and the y axis is perpendicular to
 * it. */
export function createProjection(
    across: readonly number[],
    up: readonly number[],
): (v: readonly number[]) => [number, number] {
    const x = normalize(across);
    const y = normalize(up.map((v, i) => v - dot(up, x) * (x[i] ?? 0)));
    return (vector) => [dot(vector, x), dot(vector, y)];
}

/** Draws an arrow from a phrase's last token to each of the others, and returns the last token's box. */
function drawPhrase(s: Sketch, box: Box, tokens: readonly string[]): Box {
    const chips = drawTokens(
        s,
        box,
        tokens,
        (i) => (i === tokens.length - 1 ? 'blue' : 'green'),
        (token) => token.trim(),
    );
    const word = chips.pop() ?? box;
    chips.forEach((chip, i) => {
        const [from, to] = [center(word).x, center(chip).x];
        const top = word.y - (0.09 + 0.05 * (chips.length - i)) * s.area.height;
        s.path(`M${from} ${word.y}C${from} ${top} ${to} ${top} ${to} ${word.y - 8}`, { tone: 'green' });
        s.arrow({ x: to, y: word.y - 9 }, { x: to, y: word.y - 1 }, { tone: 'green' });
    });
    return word;
}

export function drawSkipGram(s: Sketch, { encodings: [row], near }: Tokenization): void {
    if (!row?.tokens.length || !near) return;
    const f = s.font;
    const y = (share: number): number => sliceRows(s.area, share, 1).y;
    const own = row.tokens.findIndex((token) => token.trim() === near.word);
    // The text names two words that share the neighbors before the first one. Each word gets a phrase of its own.
    const neighbors = row.tokens.slice(0, own);
    const phrases = { ...s.area, y: y(0.27), height: 2.6 * f };
    const words = [row.tokens[own], row.tokens.at(-1)].map((token = '', i) =>
        drawPhrase(s, sliceColumns(phrases, 0.54 * i, 0.46 + 0.54 * i), [...neighbors, token]),
    );
    const word = words[0] ?? s.area;
    s.text(s.width / 2, y(0.04), 'real neighbors: raise their scores', { tone: 'green', bold: true, size: 1.15 });
    s.subject('skip-gram', inset(phrases, -0.16 * s.area.height, 0, 0));
    if (s.reveal('score'))
        s.note('score', s.width / 2, y(0.92), `score = embedding of “${near.word}” · context vector`, {
            tone: 'ink',
            size: 1.1,
        });
    if (!s.reveal('negatives')) return;
    // Use the nearest tokens as examples of random tokens. This works because the embeddings are still random before
    // training.
    near.words
        .filter(([token]) => token.length > 3)
        .slice(0, 3)
        .forEach(([token], i) => {
            const box = inset({ ...sliceColumns(s.area, i / 3, (i + 1) / 3), y: y(0.58), height: 2.6 * f }, 0, 0.6 * f);
            s.arrow(
                { x: center(word).x, y: bottom(word) },
                { x: center(box).x, y: box.y - 2 },
                { tone: 'fault', dashed: true },
            );
            s.chip(box, token, 'fault', { mono: true, size: 1.1 });
        });
    s.text(s.width / 2, y(0.58) + 5.8 * f, 'These three are only examples. Training draws its own.', { size: 0.9 });
    s.note('negatives', s.width / 2, y(0.58) + 4.2 * f, 'random tokens: lower their scores', {
        tone: 'fault',
        bold: true,
        size: 1.15,
    });
}

export function drawUpdates(s: Sketch, state: Tokenization): void {
    const words = Object.entries(state.vectors);
    const [first, second] = words.map(([, vector]) => vector);
    if (!first || !second || first.contextVector.length === 0) return;
    const f = s.font;
    const project = createProjection(
        first.contextVector,
        first.initialValues.map((v, i) => v - (second.initialValues[i] ?? 0)),
    );
    const plot = drawAxes(
        s,
        inset(s.area, 0, 0, 2 * f),
        { name: 'distance along the context vector', range: [-1, 2.5], ticks: [-1, 0, 1, 2] },
        { name: `2-D projection of ${first.values.length} dimensions`, range: [-2.5, 2.5], ticks: [0] },
    );
    const origin = plot.at(0, 0);
    s.note('updates', plot.at(2.5, 0).x, s.area.y + 0.7 * f, 'enlarged updates', { tone: 'accent', align: 'end' });
    const context = plot.at(2.4, 0);
    s.arrow(origin, context, { tone: 'orange', stroke: 3 });
    ['direction of the context', `vector of “${first.contexts[0]}”`].forEach((line, i) =>
        s.text(context.x, context.y + (2 * i - 1) * f, line, { tone: 'orange', align: 'end', bold: true, halo: true }),
    );
    words.forEach(([word, vector], i) => {
        const part = i ? 'second-word' : 'first-word';
        const moved = s.reveal(part);
        const [start, end] = [
            plot.at(...project(vector.initialValues)),
            plot.at(...project(moved ? vector.values : vector.initialValues)),
        ];
        const tone = i ? 'green' : 'blue';
        if (end.x > start.x + f) {
            s.arrow(origin, start, { tone, dashed: true, opacity: 0.6 });
            s.arrow(start, end, { tone: 'accent', stroke: 2 });
        }
        s.arrow(origin, end, { tone, stroke: 3 });
        s.line([end, { x: end.x, y: origin.y }], { tone, stroke: 1, dashed: true });
        const scores = [vector.initialValues, ...(moved ? [vector.values] : [])].map((values) =>
            formatFixed(dot(values, first.contextVector), 1),
        );
        const label = `${word}: score ${scores.join(' → ')}`;
        s.note(part, end.x, end.y + (i ? 1.4 : -1.4) * f, label, { tone, bold: true, size: 1.1, halo: true });
    });
    if (!s.has('second-word') || second.times === 0) return;
    const change = `mean-centered cosine similarity: from ${formatFixed(second.initialSimilarity)} to ${formatFixed(second.similarity)}`;
    s.text(s.width / 2, bottom(s.area) - 0.6 * f, change, { tone: 'ink', bold: true, size: 1.1 });
}

export function drawSimilarityAfterUpdates(s: Sketch, state: Tokenization): void {
    const [first, second] = Object.entries(state.vectors);
    if (!first || !second) return;
    const f = s.font;
    const { contexts, similarity } = first[1].event > second[1].event ? first[1] : second[1];
    s.text(s.width / 2, s.area.y + 0.8 * f, 'more shared neighbors, picked by hand', {
        tone: 'ink',
        bold: true,
    });
    contexts.forEach((word, i) => {
        const cell = sliceColumns(
            sliceRows(s.area, 0.08 + 0.09 * Math.floor(i / 4), 0.155 + 0.09 * Math.floor(i / 4)),
            (i % 4) / 4,
            ((i % 4) + 1) / 4,
        );
        s.chip(inset(cell, 0, 0.3 * f), word, 'accent');
    });
    drawSimilarityDial(s, sliceRows(s.area, 0.3, 0.88), first[0]).arrow(second[0], similarity, 'green', false, 'angle');
    if (s.reveal('formula'))
        s.note(
            'formula',
            s.width / 2,
            bottom(s.area) - f,
            `cosine similarity = a · b ÷ (|a| × |b|) = ${formatFixed(similarity)}`,
            { tone: 'ink', bold: true, size: 1.1 },
        );
}
