// From token IDs to vectors: the embedding table, and the angles between its rows.
import { grouped } from '../../../model/format';
import { clamp, type Point } from '../../shared/geometry';
import {
    bottom,
    center,
    columns,
    fixed,
    inset,
    right,
    rows,
    type Box,
    type Sketch,
    type Tone,
} from '../../shared/sketch/sketch';
import type { Nearby, Tokenization } from '../tokenization';
import { drawIds, drawTokens } from './tokens';

interface Dial {
    /** Draws a vector at its true angle to the first one, which points to the right. */
    arrow: (word: string, cosine: number, tone: Tone, dashed?: boolean) => Point;
}

export function drawDial(s: Sketch, box: Box, word: string): Dial {
    const f = s.font;
    const r = Math.min(box.width / 2 - 2.6 * f, box.height - 3.9 * f);
    const origin = { x: center(box).x, y: box.y + 2.2 * f + r };
    const tip = (cosine: number, far: number): Point => {
        const c = clamp(-1, cosine, 1);
        return { x: origin.x + far * c, y: origin.y - far * Math.sqrt(1 - c * c) };
    };
    s.path(`M${origin.x - r} ${origin.y}a${r} ${r} 0 0 1 ${2 * r} 0z`, { tone: 'faint', stroke: 0.8 });
    s.line([tip(0, 0.96 * r), tip(0, r)], { tone: 'faint' });
    s.text(origin.x - r - 0.5 * f, origin.y, '−1', { align: 'end' });
    s.text(origin.x + r + 0.5 * f, origin.y, '+1', { align: 'start' });
    s.text(origin.x, origin.y - r - 0.6 * f, '0');
    s.arrow(origin, tip(1, r), { tone: 'blue', stroke: 3 });
    s.text(origin.x + 0.6 * r, origin.y + 0.95 * f, word, { tone: 'blue', bold: true, size: 1.1 });
    return {
        arrow(name, cosine, tone, dashed = false) {
            const end = tip(cosine, r);
            const label = dashed ? name : `${name}: ${fixed(cosine)}`;
            const side = cosine < 0 ? -1 : 1;
            const at = {
                x: Math.min(end.x + side * 0.7 * f, s.width - s.widthOf(label, { size: 1.15 }) - 4),
                y: end.y - 0.8 * f,
            };
            s.arrow(origin, end, { tone, stroke: dashed ? 1.5 : 3, dashed });
            s.text(at.x, at.y, label, { tone, bold: true, size: 1.1, align: side < 0 ? 'end' : 'start', halo: true });
            return at;
        },
    };
}

/** Draws the rows in the order of their IDs. If there is room, dots stand for the rows in between. */
function drawTable(s: Sketch, box: Box, vectors: Nearby['rows'], tones: readonly Tone[]): void {
    const sorted = [...vectors].sort((a, b) => a.number - b.number);
    sorted.forEach(({ word, number, values }, i) => {
        const line = rows(box, i / vectors.length, (i + 1) / vectors.length);
        const roomy = !s.has('dial');
        const row = inset(line, 2, 0, roomy ? line.height - 2.2 * s.font : 2);
        const numbers = `[${values
            .slice(0, 4)
            .map((value) => fixed(value))
            .join(', ')}, …]`;
        if (roomy) s.text(row.x + 8.4 * s.font, bottom(row) + s.font, numbers, { align: 'start', mono: true });
        if (roomy) s.text(row.x + 5.4 * s.font, (bottom(row) + bottom(line)) / 2, '⋮', { tone: 'accent' });
        const { y } = center(row);
        s.text(row.x, y, word, {
            align: 'start',
            tone: tones[vectors.findIndex((its) => its.number === number)] ?? 'soft',
            bold: true,
        });
        s.text(row.x + 6.4 * s.font, y, String(number), { align: 'end', mono: true, tone: 'accent' });
        s.arrow({ x: row.x + 6.7 * s.font, y }, { x: row.x + 8.1 * s.font, y }, { tone: 'accent' });
        s.vector(inset(row, 0, 0, 0, 8.4 * s.font), values);
    });
}

/** Lists the words that occur near each word. Those that it shares with the first two words are highlighted. */
function drawContexts(
    s: Sketch,
    state: Tokenization,
    box: Box,
    words: readonly string[],
    tones: readonly Tone[],
): void {
    const f = s.font;
    const contexts = words.map((word) =>
        (state.company[word] ?? []).filter((its) => its !== 'the' && !words.includes(its)),
    );
    const shared = (word: string): boolean => contexts.filter((list) => list.includes(word)).length > 1;
    s.text(box.x, box.y + 0.5 * f, 'Contexts: surrounding words (shared ones in gold)', {
        align: 'start',
        size: 0.9,
    });
    words.forEach((word, i) => {
        const y = box.y + 1.2 * f + (i + 0.5) * Math.min(2.1 * f, (box.height - 1.2 * f) / words.length);
        s.text(box.x, y, word, { align: 'start', tone: tones[i] ?? 'soft', bold: true });
        let x = box.x + 4 * f;
        for (const context of [...(contexts[i] ?? [])].sort((a, b) => Number(shared(b)) - Number(shared(a)))) {
            const width = s.widthOf(context) + 0.6 * f;
            if (x + width > right(box)) break;
            s.chip({ x, y: y - 0.75 * f, width, height: 1.5 * f }, context, shared(context) ? 'accent' : 'faint', {
                tone: shared(context) ? 'accent' : 'soft',
            });
            x += width + 0.3 * f;
        }
    });
}

export function drawEmbeddings(s: Sketch, state: Tokenization): void {
    const { near } = state;
    const [first, second] = near?.rows ?? [];
    // While the step runs live, the node moves on to the next question's words, whose similarity must stay hidden.
    if (!near || !first || !second || !state.rows[0]?.text.includes(first.word)) return;
    const f = s.font;
    const tones = ['blue', 'green'] as const;
    const frame = s.has('dial') ? rows(s.area, 0, 0.25) : rows(s.area, 0.16, 0.86);
    const table = inset(frame, 1.7 * f, 0, 0);
    const heading = frame.y + 0.6 * f;
    s.marker('table', table.x + 0.8 * f, heading);
    s.text(table.x + 6.4 * f, heading, 'token ID', { align: 'end', tone: 'accent', size: 0.9 });
    s.text(table.x + 8.4 * f, heading, `our embedding table (${first.values.length} dimensions)`, {
        align: 'start',
        size: 0.9,
    });
    drawTable(s, table, near.rows, tones);
    if (!s.has('dial')) {
        s.text(s.width / 2, rows(s.area, 0.05, 1).y, `A new phrase: “${state.rows[0]?.text.trim() ?? ''}”`, {
            tone: 'ink',
            size: 1.5,
        });
        // Training runs before its replay, and on a busy machine it takes long enough to need a label.
        const note = near.read
            ? `Recording the training run: ${grouped(near.read)} tokens so far`
            : 'Blue numbers are positive, and orange ones are negative.';
        s.text(s.width / 2, rows(s.area, 0.92, 1).y, note, { tone: near.read ? 'ink' : 'soft', size: 0.95 });
    }
    if (s.reveal('contexts')) {
        const contexts = columns(rows(s.area, 0.27, 0.44), s.small ? 0.07 : 0.14, 1);
        drawContexts(s, state, contexts, [first.word, second.word], tones);
        s.marker('contexts', contexts.x - 1.1 * f, center(contexts).y);
    }
    if (!s.reveal('dial')) return;
    const progress = near.read ? `after training on ${grouped(near.read)} tokens` : 'before training';
    s.note('dial', s.width / 2, rows(s.area, 0.485, 1).y, `Cosine similarity ${progress}`, { tone: 'ink' });
    const dial = drawDial(s, rows(s.area, 0.5, 1), first.word);
    const start = near.untrained[1]?.alike ?? second.alike;
    if (second.alike - start > 0.3) dial.arrow('at first', start, 'soft', true);
    const label = dial.arrow(second.word, second.alike, 'green');
    if (s.reveal('similarity')) s.marker('similarity', label.x + 2 * f, label.y + 1.7 * f);
}

export function drawOpposites(s: Sketch, state: Tokenization): void {
    const { near } = state;
    const [first, second, third] = near?.rows ?? [];
    if (!near || !first || !second || !third) return;
    const f = s.font;
    s.text(s.width / 2, s.area.y + 0.7 * f, `Cosine similarity to “${first.word}”`, { tone: 'ink', bold: true });
    const dial = drawDial(s, rows(s.area, 0.05, 0.6), first.word);
    if (!s.reveal('result')) {
        for (const cosine of [0.7, 0, -0.7]) dial.arrow(`${second.word}?`, cosine, 'green', true);
        return;
    }
    const opposite = dial.arrow(second.word, second.alike, 'green');
    s.marker('result', opposite.x + f, opposite.y - 1.6 * f);
    const words = s.has('spelling') ? [first, second, third] : [first, second];
    const left = s.small ? 0 : 0.14;
    drawContexts(
        s,
        state,
        columns(rows(s.area, 0.62, 0.66 + 0.07 * words.length), left, 1),
        words.map(({ word }) => word),
        ['blue', 'green', 'orange'],
    );
    if (s.reveal('spelling')) {
        const rhyme = dial.arrow(third.word, third.alike, 'orange');
        s.marker('spelling', third.alike < 0 ? rhyme.x - 7.4 * f : rhyme.x + 7.4 * f, rhyme.y);
    }
    if (!s.reveal('neighbors')) return;
    const nearest = near.words[0]?.[0] ?? '';
    s.note(
        'neighbors',
        s.width / 2,
        rows(s.area, 0.93, 1).y,
        `The word most similar to “${first.word}” is “${nearest}”.`,
        {
            tone: 'ink',
            bold: true,
        },
    );
}

/** The summary: text, tokens, IDs and vectors. */
export function drawPipeline(s: Sketch, state: Tokenization): void {
    const [row] = state.rows;
    if (!row) return;
    const f = s.font;
    const y = (share: number): number => rows(s.area, share, 1).y;
    const body = inset(s.area, 0, 0, 0, 6 * f);
    const steps = [
        ['text', 0.06],
        ['tokens', 0.3],
        ['token IDs', 0.55],
        ['embeddings', 0.8],
    ] as const;
    for (const [name, share] of steps) s.text(s.area.x, y(share), name, { align: 'start', tone: 'ink', bold: true });
    s.text(center(body).x, y(0.06), `“…${row.text}”`, { tone: 'ink', size: 1.6 });
    s.arrow({ x: center(body).x, y: y(0.06) + 1.3 * f }, { x: center(body).x, y: y(0.3) - 1.5 * f });
    const chips = drawTokens(s, { ...body, y: y(0.3) - 1.3 * f, height: 2.6 * f }, row.pieces, () => 'green');
    drawIds(s, chips, row.numbers, y(0.55));
    chips.forEach((chip, i) => {
        const { x } = center(chip);
        const values = state.near?.rows.find(({ number }) => number === row.numbers[i])?.values ?? [];
        const width = 0.2 * body.width;
        const strip = { x: x - width / 2, y: y(0.8) - f, width, height: 2 * f };
        s.arrow({ x, y: y(0.55) + f }, { x, y: strip.y - 4 }, { tone: 'accent' });
        s.vector(strip, values.slice(0, 8));
    });
    const dimensions = state.near?.rows[0]?.values.length;
    if (dimensions) s.text(center(body).x, y(0.8) + 2.2 * f, `the first 8 of ${dimensions} dimensions`, { size: 0.9 });
}
