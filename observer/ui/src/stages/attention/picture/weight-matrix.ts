// Draws the attention scores of a text as a matrix, with a row for each query and a column for each key.
import { bottom, center, inset, right, sliceRows, type Box, type Sketch, type Tone } from '../../shared/sketch/sketch';
import { previousOccurrence, type Net } from '../attention';
import { lastLayerWeights } from './sentence';

const windowSize = 3;

export const inWindow = (query: number, key: number): boolean => key <= query && query - key < windowSize;

/** The number of scores that a sliding window needs for a text of this length. */
export const countWindowScores = (length: number): number =>
    Array.from({ length }, (_, query) => Math.min(query + 1, windowSize)).reduce((sum, count) => sum + count, 0);

interface Matrix {
    square: Box;
    cell: (query: number, key: number) => Box;
}

/** Draws a square matrix. `shade` returns a cell's brightness from 0 to 1, or undefined to leave the cell empty. */
export function drawMatrix(
    s: Sketch,
    size: number,
    box: Box,
    shade: (query: number, key: number) => number | undefined,
): Matrix {
    const side = Math.min(box.width, box.height);
    const square = { x: center(box).x - side / 2, y: box.y, width: side, height: side };
    const pitch = side / size;
    const cell = (query: number, key: number): Box => ({
        x: square.x + key * pitch,
        y: square.y + query * pitch,
        width: pitch - 1,
        height: pitch - 1,
    });
    for (let query = 0; query < size; query++)
        for (let key = 0; key < size; key++) {
            const value = shade(query, key);
            if (value !== undefined) s.rect(cell(query, key), { tone: 'accent', fill: 0.18 + 0.82 * value, stroke: 0 });
        }
    s.rect(inset(square, -1, 0, 0, -1), { tone: 'faint', stroke: 0.8 });
    return { square, cell };
}

function labelAxes(s: Sketch, { square }: Matrix, left: number, below: number): void {
    s.text(square.x - left - 0.85 * s.font, center(square).y, 'query', { tone: 'blue', upright: true });
    s.text(center(square).x, bottom(square) + below + 0.8 * s.font, 'key', { tone: 'green' });
}

/** Compares the number of scores needed for half of the text, for the whole text, and with a sliding window. */
export function drawScoreCountMatrix(s: Sketch, net: Net): void {
    const f = s.font;
    const half = Math.ceil(net.words.length / 2);
    // Draw nothing until the walkthrough has replaced the short text with the long one.
    if (half < 10) return;
    const words = s.has('doubled') ? net.words : net.words.slice(0, half);
    const windowed = s.has('window');
    const causalScoreCount = (length: number): number => (length * (length + 1)) / 2;
    const box = inset(s.area, 2.2 * f, 0, 4.4 * f, 4.4 * f);
    const matrix = drawMatrix(s, words.length, box, (query, key) => {
        if (windowed) return inWindow(query, key) ? 0 : undefined;
        return key <= query ? (lastLayerWeights(net, query)[key] ?? 0) : undefined;
    });
    const { square, cell } = matrix;
    words.forEach((word, i) => {
        const style = { align: 'end', tone: 'ink', size: s.has('doubled') ? 0.85 : 1 } as const;
        s.text(square.x - 0.4 * f, center(cell(i, 0)).y, word, style);
        s.text(center(cell(0, i)).x, bottom(square) + 0.4 * f, word, { ...style, upright: true });
    });
    labelAxes(s, matrix, 3.2 * f, 2.9 * f);
    const title = windowed
        ? `${windowSize}-word window: ${countWindowScores(words.length)} scores instead of ${causalScoreCount(words.length)}`
        : `${words.length} words: ${causalScoreCount(words.length)} scores`;
    const part = windowed ? 'window' : s.has('doubled') ? 'doubled' : 'cost';
    s.note(part, s.width / 2, s.area.y + 0.8 * f, title, { tone: 'ink', size: 1.2, bold: true });
    const drawRemark = (share: number, lines: readonly string[], tone: Tone): void =>
        lines.forEach((line, i) =>
            s.text(right(square) - 0.6 * f, sliceRows(square, share, 1).y + 1.3 * f * i, line, { align: 'end', tone }),
        );
    drawRemark(
        0.05,
        windowed
            ? ['This is hypothetical.', 'Our model has no window.']
            : ['Stronger color means', 'more weight in layer 2.'],
        'soft',
    );
    if (windowed) {
        // Mark an example of what the window misses. The first repeated word needs to attend to a word outside its
        // window.
        const query = words.findIndex((word, place) => words.indexOf(word) < place);
        const key = previousOccurrence(words, query) + 1;
        const missed = cell(query, key);
        s.rect(missed, { tone: 'fault', stroke: 2.2 });
        const y = center(cell(query + 5, 0)).y;
        s.arrow(
            { x: center(missed).x, y: y - 0.8 * f },
            { x: center(missed).x, y: bottom(missed) + 2 },
            { tone: 'fault' },
        );
        [`“${words[query] ?? ''}” could not attend`, `to “${words[key] ?? ''}” in this layer.`].forEach((line, i) =>
            s.text(square.x + 0.5 * f, y + 1.3 * f * i, line, { align: 'start', tone: 'fault', bold: true }),
        );
    } else if (s.has('doubled')) {
        const { y } = cell(half, 0);
        s.line(
            [
                { x: square.x, y },
                { x: right(square), y },
            ],
            { tone: 'ink', dashed: true },
        );
        drawRemark(0.38, [`first ${half} words:`, `${causalScoreCount(half)} scores`], 'ink');
    } else {
        drawRemark(0.25, ['Later words', 'are masked.'], 'ink');
    }
}
