// All attention weights of a text as a matrix, with a row for each query and a column for each key.
import { bottom, center, columns, inset, right, rows, type Box, type Sketch } from '../../shared/sketch/sketch';
import { bestOf, guessOf, twinOf, type Net } from '../attention';
import { weightsOf } from './sentence';

const windowSize = 3;

export const inWindow = (query: number, key: number): boolean => key <= query && query - key < windowSize;

/** The number of scores that a sliding window needs for a text of this length. */
export const windowScores = (length: number): number =>
    Array.from({ length }, (_, query) => Math.min(query + 1, windowSize)).reduce((sum, count) => sum + count, 0);

interface Matrix {
    square: Box;
    cell: (query: number, key: number) => Box;
}

/** `shade` returns a cell's brightness from 0 to 1, or nothing if its score is not computed. */
function drawMatrix(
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
            if (value !== undefined) s.rect(cell(query, key), { tone: 'accent', fill: 0.28 + 0.72 * value, stroke: 0 });
        }
    s.rect(inset(square, -1, 0, 0, -1), { tone: 'faint', stroke: 0.8 });
    return { square, cell };
}

function nameAxes(s: Sketch, { square }: Matrix, left = 0, below = 0): void {
    s.text(square.x - left - 0.85 * s.font, center(square).y, 'query', { tone: 'blue', upright: true });
    s.text(center(square).x, bottom(square) + below + 0.8 * s.font, 'key', { tone: 'green' });
}

function drawShortText(s: Sketch, net: Net): void {
    const f = s.font;
    const matrix = drawMatrix(s, net.words.length, inset(s.area, 2.4 * f, 0, 4.6 * f, 4.6 * f), (query, key) =>
        key <= query ? (weightsOf(net, query)[key] ?? 0) : undefined,
    );
    const { square, cell } = matrix;
    net.words.forEach((word, i) => {
        s.text(square.x - 0.4 * f, center(cell(i, 0)).y, word, { align: 'end', tone: 'ink' });
        s.text(center(cell(0, i)).x, bottom(square) + 0.4 * f, word, { align: 'end', tone: 'ink', upright: true });
    });
    nameAxes(s, matrix, 3.4 * f, 3.1 * f);
    s.text(center(square).x, s.area.y + 0.8 * f, `${net.words.length} words: ${guessOf(net)?.matches ?? 0} scores`, {
        tone: 'ink',
        size: 1.25,
        bold: true,
    });
    s.text(right(square) - 0.4 * f, square.y + 0.9 * f, 'shading: weight after softmax', {
        align: 'end',
        tone: 'accent',
        size: 0.9,
    });
    s.marker('cost', square.x - 4.25 * f, center(square).y - 2.6 * f);
    if (!s.reveal('mask')) return;
    const masked = center(columns(rows(square, 0.1, 0.44), 0.46, 1));
    s.note('mask', masked.x, masked.y - 0.8 * f, 'causal mask', { tone: 'ink' });
    s.text(masked.x + 0.6 * f, masked.y + 0.7 * f, 'hides later words', { size: 0.9 });
}

export function drawCost(s: Sketch, net: Net): void {
    const guess = guessOf(net);
    const short = net.guesses.findLast((earlier) => earlier.n < net.words.length);
    if (!s.has('doubled') || !guess || !short) return drawShortText(s, net);
    const f = s.font;
    const size = net.words.length;
    // The word that needed the name is the first word that has occurred before.
    const query = net.words.findIndex((word, place) => net.words.indexOf(word) < place);
    const key = twinOf(net.words, query) + 1;
    const count = s.has('window') ? 2 : 1;
    const side = Math.min(s.area.width / count - 1.8 * f, s.area.height - (4 + 2.5 * count) * f);
    const panel = (i: number): Box => ({
        x: s.area.x + 0.7 * f + ((i + 0.5) * s.area.width) / count - side / 2,
        y: center(s.area).y - side / 2 + f,
        width: side,
        height: side,
    });
    const title = (part: string, { square }: Matrix, name: string, scores: number): void => {
        s.text(center(square).x, square.y - 2.9 * f, name, { tone: 'ink' });
        s.note(part, center(square).x, square.y - 1.2 * f, `${scores} scores`, {
            tone: 'accent',
            size: 1.3,
            bold: true,
        });
    };
    const circle = ({ square, cell }: Matrix, text: string, tone: 'ink' | 'fault'): void => {
        s.circle(center(cell(query, key)), cell(0, 0).width * 0.9, { tone, stroke: 2.2 });
        s.circle({ x: square.x, y: bottom(square) + 2.6 * f }, 0.45 * f, { tone, stroke: 2.2 });
        s.text(square.x + 0.9 * f, bottom(square) + 2.6 * f, text, { tone, align: 'start' });
    };
    const full = drawMatrix(s, size, panel(0), (q, k) => (k <= q ? (weightsOf(net, q)[k] ?? 0) : undefined));
    const corner = full.cell(short.n, short.n);
    nameAxes(s, full);
    title('doubled', full, `full attention, ${size} words`, guess.matches);
    s.line(
        [
            { x: full.square.x, y: corner.y },
            { x: right(full.square), y: corner.y },
        ],
        { tone: 'ink', dashed: true },
    );
    s.text(right(full.square) - 0.3 * f, corner.y - 3.4 * f, `first ${short.n} words:`, { align: 'end', size: 0.9 });
    s.text(right(full.square) - 0.3 * f, corner.y - 2.2 * f, `${short.matches} scores`, { align: 'end', size: 0.9 });
    if (!s.reveal('window')) return;
    const [from, to] = [net.words[query], net.words[bestOf(weightsOf(net, query))]];
    circle(full, `“${from}” finds “${to}”`, 'ink');
    const band = drawMatrix(s, size, panel(1), (q, k) => (inWindow(q, k) ? 0.3 : undefined));
    nameAxes(s, band);
    title('window', band, `${windowSize}-word sliding window`, windowScores(size));
    circle(band, `“${to}” is out of reach`, 'fault');
}

/** The scores that each model computes, without their values. */
export function drawMasks(s: Sketch, nets: readonly Net[]): void {
    const f = s.font;
    nets.forEach((net, i) => {
        const part = net.mask ? 'masks' : 'unmasked';
        if (!s.reveal(part)) return;
        const width = Math.min(s.area.width / 2 - 1.8 * f, s.area.height - 9 * f);
        const box = {
            x: s.area.x + 1.4 * f + (i * s.area.width) / 2,
            y: center(s.area).y - width / 2,
            width,
            height: width,
        };
        const matrix = drawMatrix(s, net.words.length, box, (query, key) =>
            key <= query || !net.mask ? 0.2 : undefined,
        );
        nameAxes(s, matrix);
        s.note(part, center(box).x, box.y - 1.4 * f, net.mask ? 'causal' : 'bidirectional', {
            tone: 'ink',
            size: 1.25,
            bold: true,
        });
        s.text(center(box).x, bottom(box) + 2.6 * f, net.mask ? 'Later words are hidden.' : 'Every word is visible.');
    });
}
