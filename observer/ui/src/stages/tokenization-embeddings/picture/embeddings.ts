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

function drawTable(s: Sketch, box: Box, vectors: Nearby['rows'], tones: readonly Tone[]): void {
    vectors.forEach(({ word, number, values }, i) => {
        const line = rows(box, i / vectors.length, (i + 1) / vectors.length);
        const roomy = line.height > 5 * s.font;
        const row = inset(line, 2, 0, roomy ? line.height - 3 * s.font : 2);
        const numbers = `[${values
            .slice(0, 4)
            .map((value) => fixed(value))
            .join(', ')}, …]`;
        if (roomy) s.text(row.x + 8.4 * s.font, bottom(row) + s.font, numbers, { align: 'start', mono: true });
        const { y } = center(row);
        s.text(row.x, y, word, { align: 'start', tone: tones[i] ?? 'soft', bold: true });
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
    words.forEach((word, i) => {
        const y = box.y + (i + 0.5) * Math.min(2.1 * f, box.height / words.length);
        s.text(box.x, y, `near “${word}”`, { align: 'start', tone: tones[i] ?? 'soft' });
        let x = box.x + 6.2 * f;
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
    const table = inset(rows(s.area, 0, s.has('dial') ? 0.27 : 1), 1.7 * f, 0, 0);
    s.marker('table', table.x + 0.8 * f, s.area.y + 0.6 * f);
    s.text(table.x + 6.4 * f, s.area.y + 0.6 * f, 'token ID', { align: 'end', tone: 'accent', size: 0.9 });
    s.text(table.x + 8.4 * f, s.area.y + 0.6 * f, `${first.values.length} numbers (our own table, not GPT-4’s)`, {
        align: 'start',
        size: 0.9,
    });
    drawTable(s, table, near.rows, tones);
    if (s.reveal('contexts')) {
        const contexts = columns(rows(s.area, 0.3, 0.43), s.small ? 0.07 : 0.14, 1);
        drawContexts(s, state, contexts, [first.word, second.word], tones);
        s.marker('contexts', contexts.x - 1.1 * f, center(contexts).y);
    }
    if (!s.reveal('dial')) return;
    const progress = near.read ? `trained on ${grouped(near.read)} tokens` : 'not trained yet';
    s.note('dial', s.width / 2, rows(s.area, 0.465, 1).y, progress, { tone: 'ink' });
    const dial = drawDial(s, rows(s.area, 0.48, 0.95), first.word);
    const start = near.untrained[1]?.alike ?? second.alike;
    if (second.alike - start > 0.3) dial.arrow('at first', start, 'soft', true);
    dial.arrow(second.word, second.alike, 'green');
    if (!s.reveal('similarity')) return;
    const angle = Math.round((Math.acos(second.alike) * 180) / Math.PI);
    s.note(
        'similarity',
        s.width / 2,
        bottom(s.area) - 0.6 * f,
        `cosine similarity = cos ${angle}° = ${fixed(second.alike)}`,
        { tone: 'ink', bold: true, size: 1.1 },
    );
}

export function drawOpposites(s: Sketch, state: Tokenization): void {
    const { near } = state;
    const [first, second, third] = near?.rows ?? [];
    if (!near || !first || !second || !third) return;
    const f = s.font;
    const dial = drawDial(s, rows(s.area, 0.02, 0.62), first.word);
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
        columns(rows(s.area, 0.65, 0.65 + 0.075 * words.length), left, 1),
        words.map(({ word }) => word),
        ['blue', 'green', 'orange'],
    );
    if (s.reveal('spelling')) {
        const rhyme = dial.arrow(third.word, third.alike, 'orange');
        s.marker('spelling', third.alike < 0 ? rhyme.x - 7.4 * f : rhyme.x + 7.4 * f, rhyme.y);
    }
    if (!s.reveal('neighbors')) return;
    const nearest = near.words
        .slice(0, 3)
        .map(([word]) => word)
        .join(', ');
    s.note('neighbors', s.width / 2, bottom(s.area) - f, `most similar to “${first.word}”: ${nearest}`, {
        tone: 'ink',
        bold: true,
    });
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
        ['tokens', 0.24],
        ['token IDs', 0.42],
        ['embeddings', 0.76],
    ] as const;
    for (const [name, share] of steps) s.text(s.area.x, y(share), name, { align: 'start', tone: 'ink', bold: true });
    s.text(center(body).x, y(0.06), `“${row.text.trim()}”`, { tone: 'ink', size: 1.6 });
    s.arrow({ x: center(body).x, y: y(0.06) + 1.3 * f }, { x: center(body).x, y: y(0.24) - 1.5 * f });
    const chips = drawTokens(s, { ...body, y: y(0.24) - 1.3 * f, height: 2.6 * f }, row.pieces, () => 'green');
    drawIds(s, chips, row.numbers, y(0.42));
    chips.forEach((chip, i) => {
        const { x } = center(chip);
        const values = state.near?.rows.find(({ number }) => number === row.numbers[i])?.values ?? [];
        const size = Math.min((0.44 * s.area.height) / 8, body.width / 4 / 6.5);
        const top = y(0.76) - 4 * size;
        s.arrow({ x, y: y(0.42) + f }, { x, y: top - 4 }, { tone: 'accent' });
        for (let line = 0; line < values.length / 6; line++)
            s.vector(
                { x: x - 3 * size, y: top + line * size, width: 6 * size, height: size },
                values.slice(6 * line, 6 * line + 6),
            );
    });
}
