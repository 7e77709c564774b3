// The text as a row of words, with an arc from the attending word to each word that it attends to.
import { around, bottom, center, percent, rows, type Box, type Sketch, type Tone } from '../../shared/sketch/sketch';
import { bestOf, guessedFrom, guessOf, notesOf, type Net } from '../attention';

export interface Row {
    boxes: readonly Box[];
    x: (place: number) => number;
    top: number;
    foot: number;
}

/** The attention weights of a word in the last layer. */
export const weightsOf = (net: Net, from: number): readonly number[] => guessedFrom(net, net.layers - 1, 0, from);

export function drawWords(s: Sketch, words: readonly string[], y: number, tones: Record<number, Tone> = {}): Row {
    const gap = s.small ? 2 : 8;
    const room = s.area.width + (s.small ? 12 : 0);
    const natural = words.map((word) => s.widthOf(word.padEnd(3, 'n')) + (s.small ? 0.5 : 1.1) * s.font);
    const scale = (room - gap * (words.length - 1)) / natural.reduce((sum, width) => sum + width, 0);
    const height = 2.5 * s.font;
    let x = (s.width - room) / 2;
    const boxes = words.map((word, i) => {
        const box = { x, y: y - height / 2, width: (natural[i] ?? 0) * scale, height };
        x += box.width + gap;
        s.chip(box, word, tones[i] ?? 'faint', { size: Math.min(1.3, scale) });
        return box;
    });
    return { boxes, x: (place) => center(boxes[place] ?? s.area).x, top: y - height / 2, foot: y + height / 2 };
}

/** Draws an arc whose thickness is the attention weight. Returns the height of its crown. */
export function drawArc(
    s: Sketch,
    row: Row,
    from: number,
    to: number,
    weight: number,
    rise: number,
    tone: Tone,
): number {
    const stroke = 0.8 + weight * (s.small ? 6 : 11) * Math.min(1, rise / (4 * s.font));
    const head = weight > 0.3 ? 5 + stroke : 0;
    const [x0, x1, y] = [row.x(from), row.x(to), row.top - 2];
    const control = y - (rise * 4) / 3;
    s.path(`M${x0} ${y}C${x0} ${control} ${x1} ${control} ${x1} ${y - head}`, {
        tone,
        stroke,
        opacity: head ? 1 : 0.6,
    });
    if (head) s.path(`M${x1} ${y}l${-0.8 * head} ${-head - 1}h${1.6 * head}z`, { tone, fill: 1, stroke: 0 });
    return y - rise;
}

/** Draws all attention weights of one word, and labels the largest. */
export function drawAttention(
    s: Sketch,
    row: Row,
    from: number,
    weights: readonly number[],
    room: number,
    part: string,
): void {
    const best = bestOf(weights);
    const rise = (to: number): number => room * (0.3 + (0.7 * Math.abs(to - from)) / row.boxes.length);
    weights.forEach((weight, to) => {
        if (to !== from && to !== best && weight > 0)
            drawArc(
                s,
                row,
                from,
                to,
                weight,
                Math.min(rise(to), rise(best) + 0.02 * room * Math.abs(to - best)) * 0.85,
                'faint',
            );
    });
    if (best < 0) return;
    const crown = best === from ? row.top : drawArc(s, row, from, best, weights[best] ?? 0, rise(best), 'accent');
    const label = `${best === from ? 'attends to itself' : 'attention weight'}: ${percent(weights[best] ?? 0)}`;
    const x = Math.max(7.5 * s.font, Math.min(s.width - 6.5 * s.font, (row.x(from) + row.x(best)) / 2));
    s.note(part, x, crown - 1.5 * s.font, label, { tone: 'accent', bold: true, size: 1.1, halo: true });
}

function drawCandidates(s: Sketch, net: Net, box: Box): void {
    const shares = guessOf(net)?.shares ?? [];
    const ranked = shares.map((share, i) => ({ share, word: net.known[i] ?? '' })).sort((a, b) => b.share - a.share);
    s.text(center(box).x, box.y, 'predicted next word');
    ranked.slice(0, 3).forEach(({ share, word }, i) => {
        const y = box.y + ((i + 1) * box.height) / 3.6;
        const [x, width] = [box.x + 0.3 * box.width, share * 0.55 * box.width];
        const tone = i ? 'soft' : 'accent';
        s.text(x - 0.6 * s.font, y, word, { align: 'end', tone, size: 1.1 });
        s.rect({ x, y: y - 0.55 * s.font, width, height: 1.1 * s.font }, { tone, fill: 1, stroke: 0 });
        s.text(x + width + 0.5 * s.font, y, percent(share), { align: 'start', tone });
    });
}

export function drawProblem(s: Sketch, net: Net): void {
    const last = net.words.length - 1;
    const weights = s.has('arcs') ? weightsOf(net, last) : [];
    const y = rows(s.area, 0.48, 1).y;
    const row = drawWords(s, [...net.words, '?'], y, {
        [last]: 'blue',
        [bestOf(weights)]: 'accent',
        [last + 1]: 'ink',
    });
    s.marker('blank', row.x(last + 1), row.foot + 1.3 * s.font);
    s.text(s.width / 2, bottom(s.area) - 0.6 * s.font, 'A toy language model, trained to continue repeated text', {
        size: 0.9,
    });
    if (!s.reveal('arcs')) return;
    drawAttention(s, row, last, weights, 0.42 * s.area.height, 'arcs');
    drawCandidates(s, net, rows(s.area, 0.65, 0.92));
}

/** Writes below each word what the first layer told it about the word before. */
export function drawNotes(s: Sketch, net: Net, row: Row, marked: number): void {
    notesOf(net).forEach((previous, place) => {
        if (previous < 0) return;
        const style = { tone: place === marked ? 'accent' : 'green', size: 0.9 } as const;
        s.text(row.x(place), row.foot + s.font, 'after', style);
        s.text(row.x(place), row.foot + 2.1 * s.font, net.words[previous] ?? '', style);
    });
}

export function drawAppended(s: Sketch, net: Net): void {
    const f = s.font;
    const words = net.written > 0 ? net.words : [...net.words, guessOf(net)?.word ?? '?'];
    const last = words.length - 1;
    const weights = s.has('arcs') && net.written > 0 ? weightsOf(net, last) : [];
    const row = drawWords(s, words, rows(s.area, 0.5, 1).y, { [last]: 'blue', [bestOf(weights)]: 'accent' });
    if (weights.length === 0) {
        const to = bestOf(weightsOf(net, last - 1));
        const crown = drawArc(s, row, last - 1, to, 0.4, 0.25 * s.area.height, 'faint');
        s.text((row.x(last - 1) + row.x(to)) / 2, crown - f, `earlier query: What came after “${words[last - 1]}”?`);
        s.text(s.width / 2, row.foot + 4 * f, 'In this model, keys identify the previous word.', {
            tone: 'green',
        });
        return s.text(row.x(last), row.foot + f, 'new', { tone: 'blue' });
    }
    s.reveal('arcs');
    drawAttention(s, row, last, weights, 0.45 * s.area.height, 'arcs');
    drawNotes(s, net, row, bestOf(weights));
    s.text(row.x(0), row.foot + 1.55 * f, 'key:', { tone: 'green', size: 0.9, bold: true });
    const card = (share: number): Box => around(center(rows(s.area, share, share + 0.1)), 24 * f, 2.4 * f);
    s.chip(card(0.75), `new query: What came after “${words[last]}”?`, 'blue');
    s.chip(card(0.87), `key of “${words[bestOf(weights)]}”: I came after “${words[bestOf(weights) - 1]}”.`, 'green');
}
