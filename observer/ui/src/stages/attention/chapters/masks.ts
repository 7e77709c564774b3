// Draws what the causal mask hides, and what a model learns without it.
import {
    bottom,
    center,
    centeredBox,
    formatPercent,
    inset,
    sliceColumns,
    sliceRows,
    titleStyle,
} from '../../shared/sketch/sketch';
import type { Box, Sketch } from '../../shared/sketch/sketch';
import { argmax, currentPrediction, reportedWeights, type Net } from '../attention';
import { drawArc, drawWords, lastLayerWeights } from '../picture/sentence';
import { drawMatrix } from '../picture/weight-matrix';

function drawMask(s: Sketch, net: Net, panel: Box): Box {
    const { words, mask } = net;
    const f = s.font;
    const room = inset(panel, 2.4 * f, 0.5 * f, 3.4 * f, 3 * f);
    const { square, cell } = drawMatrix(s, words.length, room, (query, key) =>
        key <= query || !mask ? (s.has('learned') ? lastLayerWeights(net, query)[key] : 0.15) : undefined,
    );
    s.text(center(square).x, panel.y + f, mask ? 'causal' : 'bidirectional', { ...titleStyle, size: 1.2 });
    const blocked = s.has('learned') ? '0' : s.has('infinity') ? '−∞' : 'masked';
    const labelsCells = s.has('infinity') && !s.small;
    words.forEach((word, i) => {
        const style = { align: 'end', tone: 'ink', size: 0.9 } as const;
        s.text(square.x - 0.3 * f, center(cell(i, 0)).y, word, style);
        s.text(center(cell(0, i)).x, bottom(square) + 0.3 * f, word, { ...style, upright: true });
        if (i > 0) s.rect(cell(i - 1, i), { tone: 'ink', stroke: 1.6 });
        for (let query = 0; query < i && mask && labelsCells; query++)
            s.text(center(cell(query, i)).x, center(cell(query, i)).y, blocked, { size: 0.85 });
    });
    if (!mask) s.subject('last-row', sliceRows(square, 1 - 1 / words.length, 1));
    else if (!labelsCells) s.text(square.x + 0.74 * square.width, square.y + 0.2 * square.height, blocked);
    return inset(square, -2.2 * f, 0, -3 * f, -3 * f);
}

export function drawMasks(s: Sketch, nets: readonly Net[]): void {
    const f = s.font;
    const body = centeredBox(center(s.area), s.area.width, Math.min(s.area.height, s.area.width / 2 + 6 * f));
    const legend = [
        s.has('learned')
            ? 'Each row shows one word’s attention weights after training.'
            : 'Each row shows which words one word can see.',
        'A frame marks the word that it must predict.',
    ];
    legend.forEach((line, i) => s.text(s.width / 2, bottom(body) - (2.1 - 1.4 * i) * f, line));
    nets.forEach((net, i) => {
        const part = net.mask ? 'masks' : 'unmasked';
        const panel = sliceColumns(inset(body, 0, 0, 3.4 * f), i / 2, (i + 1) / 2);
        if (s.reveal(part)) s.subject(part, drawMask(s, net, panel));
    });
}

/** Draws where the word at `reader` gets most of its information. As in the walkthrough, arrows point at that word. */
function drawSource(s: Sketch, net: Net, panel: Box, reader: number | undefined): void {
    const f = s.font;
    const prediction = s.has('last-word') ? currentPrediction(net) : undefined;
    const weights =
        reader === undefined
            ? []
            : prediction
              ? lastLayerWeights(net, reader)
              : reportedWeights(net, net.layers - 1, 0, reader);
    const source = argmax(weights);
    const isCorrect = prediction?.word === prediction?.expected;
    const tone = source > (reader ?? 0) || !isCorrect ? 'fault' : 'green';
    s.text(panel.x, panel.y + 0.7 * f, net.mask ? 'with the mask' : 'without the mask', {
        ...titleStyle,
        align: 'start',
    });
    const row = drawWords(s, [...net.words, prediction?.word ?? '?'], bottom(panel) - 4.8 * f, {
        [source]: tone,
        [reader ?? -1]: 'blue',
        [net.words.length]: prediction ? tone : 'ink',
    });
    if (reader === undefined || source < 0) return;
    const weight = weights[source] ?? 0;
    const rise = Math.min(row.top - panel.y - 2 * f, (2 + Math.abs(source - reader)) * f);
    if (source !== reader) drawArc(s, row, source, reader, weight, rise, tone);
    else drawArc(s, { ...row, x: (side) => row.x(reader) + side * f }, -1, 1, weight, rise, tone);
    const origin =
        source === reader ? 'itself' : `the ${source > reader ? 'later' : 'earlier'} word “${net.words[source]}”`;
    const flow = `“${net.words[reader]}” gets information from ${origin} (${formatPercent(weight)}).`;
    s.text(s.width / 2, row.foot + 1.2 * f, flow, { tone, bold: !prediction, size: s.small ? 0.9 : 1 });
    if (!prediction) return;
    const result = `It predicts “${prediction.word}”, which is ${isCorrect ? 'correct' : 'wrong'}.`;
    s.text(s.width / 2, row.foot + 2.5 * f, result, { tone, bold: true });
}

export function drawCheating(s: Sketch, nets: readonly Net[]): void {
    if (s.has('arcs') || s.has('last-word'))
        s.text(s.width / 2, bottom(s.area) - 0.5 * s.font, 'Information flows along each arrow.', { tone: 'ink' });
    nets.forEach((net, i) => {
        const panel = sliceRows(inset(s.area, 0, 0, 2 * s.font), 0.52 * i, 0.48 + 0.52 * i);
        const part = ['last-word', 'arcs'].find((name) => s.has(name));
        const reader = part === 'last-word' ? net.words.length - 1 : net.rows[net.newest]?.from;
        s.rect(inset(panel, -4, -8), { tone: 'faint', stroke: 0.6 });
        drawSource(s, net, panel, part ? reader : undefined);
        if (part && !net.mask) s.subject(part, inset(panel, 0, -4));
    });
}
