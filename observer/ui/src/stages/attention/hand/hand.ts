import type { Hand } from '../../../hand/hand';
import { capitalized } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import type { Prediction } from '../../../wire/gen/distilbert_pb';
import { candidateText, isAnswered, lacksWeights, modelReducer, percent, quoted } from '../../shared/real-model/model';
import type { Model, Reading, State } from '../../shared/real-model/model';
import { puzzles } from './puzzles';
import { clearGuess, headName, mention, swappedPair, weight, wordsByWeight, wordText } from './reading';

/** Rounding to 16 bits makes probabilities differ by less than this, even if the mathematics is the same. */
const ROUNDING = 0.001;

function describeGuess(p: Prediction, before?: Prediction): string {
    const [first, second] = p.guesses;
    if (!first || !second) return '';
    const [top, share] = [quoted(candidateText(first)), percent(first.score)];
    const old = before?.guesses.find(({ id }) => id === first.id);
    const isUnchanged = p.guesses.every(
        ({ score }, i) => Math.abs(score - (before?.guesses[i]?.score ?? 9)) < ROUNDING,
    );
    if (isUnchanged) return 'The guesses stayed the same.';
    if (!first.text) return `The model’s top guess (${share}) is withheld, because the word is on a filter list.`;
    if (!clearGuess(p))
        return `The model is torn between ${top} (${share}) and ${quoted(candidateText(second))} (${percent(second.score)}).`;
    if (!old || old !== before?.guesses[0]) return `The model ${before ? 'now ' : ''}guesses ${top} (${share}).`;
    if (percent(old.score) === share) return `The guess ${top} stayed at about ${share}.`;
    return `The guess ${top} ${first.score > old.score ? 'rose' : 'fell'} from ${percent(old.score)} to ${share}.`;
}

function describeChange(p: Prediction, before: Prediction): string {
    const hidden = p.hidden.find((i) => !before.hidden.includes(i));
    const shown = before.hidden.find((i) => !p.hidden.includes(i));
    if (hidden !== undefined) return `No other token can attend to ${wordText(p, hidden)}.`;
    if (shown !== undefined) return `The word ${wordText(p, shown)} is visible again.`;
    if (p.window !== before.window)
        return p.window
            ? `Each token sees ${p.window} ${p.window > 1 ? 'neighbors' : 'neighbor'} on each side.`
            : 'Attention is no longer limited to a window.';
    for (const part of ['keys', 'values'] as const) {
        const pair = swappedPair(p, part);
        if (pair.join() === swappedPair(before, part).join()) continue;
        if (pair.length === 0) return `The ${part} are back in place.`;
        return `The ${part} of ${pair.map((i) => mention(p, i)).join(' and ')} are swapped in this head.`;
    }
    return '';
}

function describeAttention(reading: Reading): string {
    const { prediction, head } = reading;
    const weights = prediction.tokens.map((_, i) => weight(reading, i));
    const most = weights.indexOf(Math.max(...weights));
    const [word = most] = wordsByWeight(reading);
    const share = (i: number): string =>
        `${percent(weight(reading, i))} to ${i === head.query ? 'itself' : mention(prediction, i)}`;
    const shares = word !== most && weight(reading, word) >= 0.05 ? [most, word] : [most];
    return `${capitalized(headName(reading))}, ${mention(prediction, head.query)} gives ${shares.map(share).join(' and ').replace('%', '% of its attention')}.`;
}

function describe(h: Happening, s: State, before: State): string | undefined {
    if (h.type === 'distilbert.Rejected') return lacksWeights(s) ? '' : `${s.stage.rejection}.`;
    const [now, was] = [s.stage.reading, before.stage.reading];
    if (h.type !== 'distilbert.Head' || !now) return undefined;
    const p = now.prediction;
    if (was?.prediction.text !== p.text) return describeGuess(p) || describeAttention(now);
    if (p !== was.prediction)
        return `${describeChange(p, was.prediction)} ${describeGuess(p, was.prediction) || describeAttention(now)}`.trim();
    return now.head.ifHidden === was.head.ifHidden ? describeAttention(now) : '';
}

export default { reducer: modelReducer, puzzles, explain: describe, settled: isAnswered } satisfies Hand<Model>;
