// Draws the learner's text as bytes that merge into tokens, or as tokens with their embeddings.
import { fitText } from '../../shared/labels';
import {
    bottom,
    center,
    formatFixed,
    inset,
    right,
    sliceColumns,
    sliceRows,
    titleStyle,
} from '../../shared/sketch/sketch';
import type { Box, Sketch, Tone } from '../../shared/sketch/sketch';
import { displayToken } from '../layout';
import type { Encoding, MergeNode, Tokenization } from '../tokenization';
import { colorLegend } from './embeddings';

const BYTE_WIDTH_MIN = 17; // Room for two hexadecimal digits.
const NEIGHBORS = 3;
const WEAK_MATCH = 0.6; // The captions in the lab file use the same threshold.
const modelNames: Record<string, string> = { r50k: 'GPT-2', cl100k: 'GPT-4', o200k: 'GPT-4o' };
const idStyle = { mono: true, tone: 'accent', size: 0.85 } as const;
const count = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? '' : 's'}`;
const tokenLabel = (token: string): string => displayToken(token).replaceAll(' ', '');
const isPartialCharacter = (token: string): boolean =>
    /[\x80-\xff]/.test(token) && /^[\da-f]+$/.test(tokenLabel(token));

export interface TokenSelection {
    token: string; // The token that the learner clicked last.
    targets: { box: Box; token: string }[]; // Drawing adds the tokens that can be clicked.
}

export function drawHeading(s: Sketch, part: string, box: Box, text: string): Box {
    s.marker(part, box.x + 12, box.y + 0.7 * s.font);
    s.text(box.x + 32, box.y + 0.7 * s.font, text, { ...titleStyle, align: 'start' });
    return inset(box, 1.9 * s.font, 0, 0);
}

function drawToken(s: Sketch, box: Box, token: string, tone: Tone): void {
    const label = tokenLabel(token);
    const size = Math.min(1.15, (box.width - 4) / s.textWidth(label, { mono: true }), (0.8 * box.height) / s.font);
    s.chip(box, label, tone, { mono: true, size, tone: isPartialCharacter(token) ? 'blue' : 'ink' });
}

/** Draws each merge below the two tokens that it joined. A long text is cut off on the right. */
function drawMerges(s: Sketch, text: Encoding, area: Box, selection?: TokenSelection): void {
    const bytes = Math.min(text.text.length, Math.floor(area.width / BYTE_WIDTH_MIN));
    const box = drawHeading(
        s,
        'characters',
        area,
        `${count(text.text.length, 'byte')}${bytes < text.text.length ? ` (the first ${bytes} are shown)` : ''}`,
    );
    const pitch = Math.min(4 * s.font, box.width / bytes);
    const step = (box.height - 0.5 * s.font) / (1 + Math.max(4, ...text.roots.map((root) => root.level)));
    const place = ({ from, to, level }: MergeNode): Box => ({
        x: box.x + from * pitch,
        y: box.y + level * step,
        width: (to - from) * pitch - 2,
        height: 0.68 * step,
    });
    const draw = (node: MergeNode, parent?: MergeNode): void => {
        if (node.to > bytes) return node.children.forEach((child) => draw(child));
        const chip = place(node);
        const { x } = center(chip);
        if (parent)
            s.line(
                [
                    { x, y: bottom(chip) },
                    { x, y: place(parent).y },
                ],
                { tone: 'faint', stroke: 1 },
            );
        const tone = text.roots.includes(node) && text.ids.length > 0 ? 'accent' : node.level > 0 ? 'green' : 'faint';
        drawToken(s, chip, text.text.slice(node.from, node.to), tone);
        if (tone === 'accent') selection?.targets.push({ box: chip, token: text.text.slice(node.from, node.to) });
        if (node.level > 0 && step >= 40)
            s.text(x, chip.y - 7, String(text.merges.indexOf(node) + 1), { size: 0.75, tone: 'green', halo: true });
        for (const child of node.children) draw(child, node);
    };
    for (const root of text.roots) draw(root);
    const legend = `${step >= 40 ? 'Green numbers give the order of the merges' : 'The merges that were learned first apply first'}. Final tokens are gold.`;
    const hexadecimal = /[\x80-\xff]/.test(text.text) ? ' Blue bytes are parts of a character.' : '';
    if (s.width >= 800)
        s.text(area.x, bottom(area) - 0.2 * s.font, legend + hexadecimal, { align: 'start', size: 0.85 });
    const merges = count(text.merges.length, 'merge');
    s.note('merged', right(area) - s.textWidth(merges) / 2 - s.font, area.y + 0.7 * s.font, merges, {
        tone: 'green',
        bold: true,
    });
}

/** Wraps tokens into lines, and counts those that do not fit. Returns the y coordinate below the last line. */
function drawTokenLines(
    s: Sketch,
    { tokens, ids, embeddings }: Encoding,
    box: Box,
    withIds: boolean,
    selection?: TokenSelection,
): number {
    const f = s.font;
    const natural = tokens.map((token, i) =>
        Math.min(
            box.width,
            0.6 * f +
                Math.max(
                    s.textWidth(tokenLabel(token), { mono: true }),
                    s.textWidth(tokenLabel(token)),
                    withIds ? s.textWidth(String(ids[i]), idStyle) : 0,
                ),
        ),
    );
    // Where there is room, a token is as wide as its bytes, so that it lines up with the merges above it.
    const pitch = Math.min(4 * f, box.width / tokens.join('').length);
    const idWidth = (i: number): number => (withIds ? s.textWidth(String(ids[i]), idStyle) + 3 : 0);
    const aligned = tokens.every(
        (token, i) => token.length * pitch >= Math.max(idWidth(i), (natural[i] ?? 0) - 0.6 * f),
    );
    const line = (withIds ? 3.6 : 2.2) * f;
    let { x, y } = box;
    for (const [i, token] of tokens.entries()) {
        const width = aligned ? token.length * pitch : (natural[i] ?? 0);
        const isLastLine = y + 2 * line > bottom(box);
        if (!aligned && x + width > right(box) - (isLastLine && i < tokens.length - 1 ? 4.6 * f : 0)) {
            if (isLastLine) {
                s.text(x + 4, y + f, `${tokens.length - i} more`, { align: 'start' });
                break;
            }
            [x, y] = [box.x, y + line];
        }
        const chip = { x, y, width: width - 2, height: 2 * f };
        drawToken(s, chip, token, withIds ? 'accent' : 'faint');
        if (embeddings && token === selection?.token) s.rect(chip, { tone: 'accent', stroke: 3 });
        selection?.targets.push({ box: chip, token });
        if (withIds) s.text(x + width / 2, y + 2.7 * f, String(ids[i]), idStyle);
        x += width;
    }
    return y + line;
}

function drawEmbeddingRows(s: Sketch, text: Encoding, area: Box, selected?: string): void {
    const f = s.font;
    const all = (text.embeddings ?? [])
        .map((embedding, i) => ({ ...embedding, token: text.tokens[i] ?? '' }))
        .filter(({ token }, i) => text.tokens.indexOf(token) === i);
    const room = Math.max(1, Math.floor((area.height - 3.6 * f) / ((s.small ? 2.8 : 1.7) * f)));
    const example = all.findIndex(({ token }) => token.replaceAll(' ', '␣') === text.example);
    const clicked = all.findIndex(({ token }) => token === selected);
    const first = Math.max(0, (clicked < 0 ? example : clicked) + 1 - room);
    const shown = all.slice(first, first + room);
    const box = inset(
        drawHeading(
            s,
            'table',
            area,
            shown.length < all.length
                ? `${shown.length} of ${all.length} distinct tokens (click one)`
                : s.small
                  ? 'Embeddings and nearest tokens'
                  : 'Embeddings in our small model',
        ),
        0,
        0,
        1.7 * f,
    );
    const pitch = Math.min(4 * f, box.height / shown.length);
    if (s.small) s.marker('similarity', right(box) - 12, area.y + 0.7 * f);
    else drawHeading(s, 'similarity', sliceColumns(area, 0.6, 1), 'Nearest tokens, by cosine similarity');
    s.marker('example', right(box) - 2.6 * f, area.y + 0.7 * f); // Its row may be out of view.
    shown.forEach(({ token, occurrences, values, rare, neighbors, similarities }, i) => {
        const row = { ...box, y: box.y + i * pitch, height: (s.small ? 0.45 : 0.7) * pitch };
        s.text(row.x, center(row).y, fitText(6.5 * f, f, tokenLabel(token)), {
            align: 'start',
            tone: 'ink',
        });
        if (first + i === example) s.marker('example', s.small ? row.x + 6 * f : row.x - f, center(row).y);
        if (token === selected) s.rect(inset(row, -3, -6, s.small ? -row.height : -3), { tone: 'accent' });
        if (!s.small && !rare)
            s.text(row.x + 0.58 * row.width, center(row).y, `seen ${occurrences.toLocaleString('en-US')}×`, {
                align: 'end',
                size: 0.85,
            });
        s.vector(inset(sliceColumns(row, 0, s.small ? 1 : 0.47), 0, 0, 0, 7 * f), values, rare ? 0.35 : 1);
        const note = s.small ? { ...row, y: bottom(row) } : sliceColumns(row, 0.6, 1);
        const style = { align: 'start', size: s.small ? 0.85 : 0.95 } as const;
        if (rare) return s.text(note.x, center(note).y, 'This token was too rare to train.', style);
        neighbors.slice(0, NEIGHBORS).forEach((word, k) => {
            const column = sliceColumns(note, k / NEIGHBORS, (k + 1) / NEIGHBORS);
            const score = formatFixed(similarities[k] ?? 0);
            const name = fitText(column.width - 3.2 * f, style.size * f, word.replaceAll(' ', '␣'));
            const tone = Number(score) < WEAK_MATCH ? 'soft' : 'green';
            s.text(column.x, center(note).y, `“${name}” ${score}`, { ...style, tone });
        });
    });
    s.text(
        s.width / 2,
        bottom(area) - 0.5 * f,
        s.small
            ? 'Under each embedding are its most similar tokens.'
            : colorLegend + (s.width < 800 ? '' : ` Gray neighbors score below ${WEAK_MATCH}.`),
        { size: 0.85 },
    );
}

const describe = ({ vocabulary = '', ids }: Encoding): string =>
    `${count(ids.length, 'token')} with ${modelNames[vocabulary] ?? vocabulary}`;

/** `embedding` is true if the learner has asked for embeddings, which may still be in training. */
export function drawSandbox(
    s: Sketch,
    { encodings: [text], earlier, near }: Tokenization,
    embedding: boolean,
    selection?: TokenSelection,
): void {
    const f = s.font;
    if (!text) return s.text(s.width / 2, s.height / 2, 'The vocabulary is loading.');
    const lookup = text.ids.length > 0 && (embedding || text.embeddings !== undefined);
    if (!lookup) drawMerges(s, text, sliceRows(s.area, 0, 0.52), selection);
    if (text.ids.length === 0) return;
    s.descriptions.push(
        ...text.tokens.map((token, i) => `Token ${i + 1} is “${tokenLabel(token)}”, with ID ${text.ids[i]}.`),
    );
    const box = lookup ? sliceRows(s.area, 0, 0.3) : sliceRows(s.area, 0.54, 1);
    let y = drawTokenLines(s, text, drawHeading(s, 'ids', box, describe(text)), true, selection) + f;
    s.marker('first-token', s.small ? right(box) - 12 : box.x - f, box.y + (s.small ? 0.7 : 2.9) * f);
    if (text.embeddings) return drawEmbeddingRows(s, text, inset(s.area, y - s.area.y, 0, 0), selection?.token);
    if (lookup)
        return s.text(
            s.width / 2,
            s.height / 2,
            `Training has read ${(near?.read ?? 0).toLocaleString('en-US')} tokens of the book.`,
        );
    const isSameText = (other: Encoding): number => Number(other.text === text.text);
    for (const other of earlier.toReversed().sort((a, b) => isSameText(b) - isSameText(a))) {
        if (y + 3.4 * f > bottom(s.area)) break;
        if (other.text === text.text && other.vocabulary === text.vocabulary) continue;
        s.text(box.x, y + 0.5 * f, `Earlier: ${describe(other)}`, { align: 'start', size: 0.9 });
        y = drawTokenLines(s, other, { ...box, y: y + 1.4 * f, height: 0 }, false) + 0.6 * f;
    }
}
