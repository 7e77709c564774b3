// Draws the text as a row of words, with arcs that carry information to the word that attends.
import {
    centeredBox,
    bottom,
    center,
    formatPercent,
    sliceRows,
    type Box,
    type Sketch,
    type Tone,
} from '../../shared/sketch/sketch';
import {
    argmax,
    currentPrediction,
    predictionWeights,
    mostAttendedInFirstLayer,
    previousOccurrence,
    type Net,
} from '../attention';

export interface Row {
    boxes: readonly Box[];
    x: (position: number) => number;
    top: number;
    foot: number;
}

/** The attention weights of a word in the last layer. */
export const lastLayerWeights = (net: Net, from: number): readonly number[] =>
    predictionWeights(net, net.layers - 1, 0, from);

export function drawWords(s: Sketch, words: readonly string[], y: number, tones: Record<number, Tone> = {}): Row {
    const gap = s.small ? 2 : 8;
    const room = s.area.width + (s.small ? 12 : 0);
    const natural = words.map((word) => s.textWidth(word.padEnd(3, 'n')) + (s.small ? 0.5 : 1.1) * s.font);
    const scale = (room - gap * (words.length - 1)) / natural.reduce((sum, width) => sum + width, 0);
    const height = 2.5 * s.font;
    let x = (s.width - room) / 2;
    const boxes = words.map((word, i) => {
        const box = { x, y: y - height / 2, width: (natural[i] ?? 0) * scale, height };
        x += box.width + gap;
        s.chip(box, word, tones[i] ?? 'faint', { size: Math.min(1.3, scale) });
        return box;
    });
    return { boxes, x: (position) => center(boxes[position] ?? s.area).x, top: y - height / 2, foot: y + height / 2 };
}

/** Draws an arc whose thickness shows the attention weight. Returns the y coordinate of its highest point. */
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
    const head = weight > 0.3 || tone === 'fault' ? 5 + stroke : 0;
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
    const best = argmax(weights);
    const rise = (to: number): number => room * (0.3 + (0.7 * Math.abs(to - from)) / row.boxes.length);
    weights.forEach((weight, to) => {
        if (to !== from && to !== best && weight > 0)
            drawArc(
                s,
                row,
                to,
                from,
                weight,
                Math.min(rise(to), rise(best) + 0.02 * room * Math.abs(to - best)) * 0.85,
                'faint',
            );
    });
    if (best < 0) return;
    const crown = best === from ? row.top : drawArc(s, row, best, from, weights[best] ?? 0, rise(best), 'accent');
    const label = `${best === from ? 'attends to itself' : 'attention weight'}: ${formatPercent(weights[best] ?? 0)}`;
    const x = Math.max(7.5 * s.font, Math.min(s.width - 6.5 * s.font, (row.x(from) + row.x(best)) / 2));
    s.note(part, x, crown - 1.5 * s.font, label, { tone: 'accent', bold: true, size: 1.1, halo: true });
}

export function drawInterpretationNote(s: Sketch): void {
    s.text(s.width / 2, bottom(s.area) - 0.4 * s.font, 'The vectors are only numbers. The wording is ours.', {
        size: 0.9,
    });
}

export function drawNextWordTask(s: Sketch, net: Net): void {
    const f = s.font;
    const last = net.words.length - 1;
    const row = drawWords(s, [...net.words, '?'], sliceRows(s.area, 0.55, 1).y, {
        [previousOccurrence(net.words, last) + 1]: 'accent',
        [last]: 'blue',
        [last + 1]: 'ink',
    });
    const name = row.x(previousOccurrence(net.words, last) + 1);
    s.subject('blank', row.boxes[last + 1] ?? s.area);
    s.text(name, row.foot + 1.3 * f, 'the name it needs', { tone: 'accent', size: 1.1 });
    s.text(s.width / 2, bottom(s.area) - 0.6 * f, 'This toy model is trained to continue repeated text.');
    if (!s.reveal('arcs')) return;
    for (let from = 0; from < last; from++)
        drawArc(s, row, from, last, 0.1, (0.08 + (0.3 * (last - from)) / last) * s.area.height, 'blue');
    s.arrow({ x: row.x(last), y: row.top - 12 }, { x: row.x(last), y: row.top }, { tone: 'blue', stroke: 4 });
    s.note('arcs', s.width / 2, sliceRows(s.area, 0.08, 1).y, 'Information flows into the last word.', {
        tone: 'blue',
        size: 1.15,
    });
}

/** Labels each word with the earlier word that it attends to most in the first layer. */
export function drawPreviousWordLabels(s: Sketch, net: Net, row: Row, marked: number, only?: number): void {
    mostAttendedInFirstLayer(net).forEach((previous, position) => {
        if (previous < 0 || position !== (only ?? position)) return;
        const style = { tone: position === marked ? 'accent' : 'green', size: 0.9 } as const;
        s.text(row.x(position), row.foot + s.font, 'after', style);
        s.text(row.x(position), row.foot + 2.1 * s.font, net.words[previous] ?? '', style);
    });
}

function drawWeightBars(
    s: Sketch,
    row: Row,
    weights: readonly number[],
    matching: readonly number[],
    fullHeight: number,
): void {
    const f = s.font;
    weights.forEach((weight, position) => {
        const height = 1 + weight * fullHeight;
        const tone = matching.includes(position) ? 'accent' : 'soft';
        s.rect({ x: row.x(position) - f, y: row.top - 4 - height, width: 2 * f, height }, { tone, fill: 1, stroke: 0 });
        if (weight >= 0.01)
            s.text(row.x(position), row.top - 4 - height - 0.8 * f, formatPercent(weight), { tone, size: 0.9 });
    });
}

/** Draws the last word's attention weights as a bar above each word. */
export function drawAttentionBars(s: Sketch, net: Net): void {
    const f = s.font;
    const last = net.words.length - 1;
    // Draw nothing if the text is too long for one row. This happens once the next walkthrough step has loaded its
    // text.
    if (last > 12) return;
    const matching = net.words.flatMap((_, position) =>
        net.words[position - 1] === net.words[last] ? [position] : [],
    );
    const tones = Object.fromEntries(matching.map((position): [number, Tone] => [position, 'accent']));
    const y = Math.min(sliceRows(s.area, 0.62, 1).y, bottom(s.area) - 10 * f); // Three cards and a note go below.
    const row = drawWords(s, net.words, y, { ...tones, [last]: 'blue' });
    // If several words match the query, hide the weights until a caption explains how attention is split between them.
    if (matching.length > 1 && !s.has('split')) return;
    const title = `Attention weights in the ${matching.length > 1 ? 'new' : 'original'} text`;
    for (const position of matching) s.subject('split', row.boxes[position] ?? s.area);
    s.text(s.width / 2, s.area.y + f, title, { tone: 'ink', bold: true, size: 1.1 });
    if (matching.length > 1)
        s.text(s.width / 2, s.area.y + 2.6 * f, 'The split is uneven because the two keys are not identical.');
    const fullHeight = Math.min(0.46 * s.area.height, row.top - s.area.y - 3.6 * f);
    drawWeightBars(s, row, lastLayerWeights(net, last), matching, fullHeight);
    const cardBox = (i: number): Box =>
        centeredBox({ x: s.width / 2, y: row.foot + (1.8 + 2.3 * i) * f }, 25 * f, 1.9 * f);
    drawInterpretationNote(s);
    s.chip(cardBox(0), `query of the last word: What came after “${net.words[last] ?? ''}”?`, 'blue');
    matching.forEach((position, i) =>
        s.chip(
            cardBox(i + 1),
            `key of “${net.words[position] ?? ''}”: I came after “${net.words[last] ?? ''}”.`,
            'green',
        ),
    );
}

/** Draws the attention weights and the prediction for the last word that the reader chose. */
export function drawLastWordChoice(s: Sketch, net: Net): void {
    const f = s.font;
    const last = net.words.length - 1;
    const weights = lastLayerWeights(net, last);
    const best = argmax(weights);
    const row = drawWords(s, net.words, bottom(s.area) - 11 * f, { [best]: 'accent', [last]: 'blue' });
    s.text(s.width / 2, s.area.y + 0.7 * f, 'Attention weights of the last word', {
        tone: 'ink',
        bold: true,
        size: 1.1,
    });
    drawWeightBars(s, row, weights, [best], row.top - s.area.y - 3.6 * f);
    // Labeling every key would give away which word to choose.
    s.text(row.x(0), row.foot + 1.55 * f, 'key:', { tone: 'green', bold: true, size: 0.9 });
    drawPreviousWordLabels(s, net, row, net.words[best - 1] === net.words[last] ? best : -1, best);
    const card = (i: number): Box => centeredBox({ x: s.width / 2, y: row.foot + (4.4 + 2.5 * i) * f }, 21 * f, 2 * f);
    s.chip(card(0), `query: What came after “${net.words[last] ?? ''}”?`, 'blue');
    s.chip(card(1), `most likely next word: “${currentPrediction(net)?.word ?? '?'}”`, 'accent', { bold: true });
    s.subject('last-word-choice', card(1));
    drawInterpretationNote(s);
}
