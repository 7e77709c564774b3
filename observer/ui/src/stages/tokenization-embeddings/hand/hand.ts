import type { Hand } from '../../../hand/hand';
import type { Happening } from '../../../model/happening';
import type { Comparison } from '../../../wire/gen/distilbert_pb';
import {
    isAnswered,
    lacksWeights,
    modelReducer,
    quoted,
    typedWord,
    UNKNOWN_TOKEN,
} from '../../shared/real-model/model';
import type { Model, State } from '../../shared/real-model/model';
import { followed, followsOneToken, last, longestWord, NAMES, similarityText } from './comparison';
import { puzzles } from './puzzles';

const SHOWN_LETTERS = 28;

/** Explains the most surprising thing that the tokenizer did to a new text. */
function describeTokens(c: Comparison, index: number): string {
    const text = c.texts[index];
    if (!text) return '';
    const word = (position: number): string => {
        const letters = [...typedWord(text.text, text.tokens, position)];
        return quoted(letters.slice(0, SHOWN_LETTERS).join('') + (letters.length > SHOWN_LETTERS ? '…' : ''));
    };
    const unknown = text.tokens.findIndex(({ id }) => id === UNKNOWN_TOKEN);
    const { position, pieces } = longestWord(text);
    if (unknown >= 0)
        return `The vocabulary has no tokens that spell ${word(unknown)}, and it cannot fall back on bytes, so that becomes [UNK].`;
    return pieces > 1 ? `${word(position)} becomes ${pieces} tokens, and ## marks a token that continues a word.` : '';
}

function describeVectors(c: Comparison): string {
    const [a, b, own] = c.texts.map((text) => quoted(followed(text)?.text ?? ''));
    if (followsOneToken(c))
        return `${own} starts as row ${followed(c.texts[2])?.id} in every text. In C, it ends with a similarity of ${similarityText(last(c.cToA))} to A and ${similarityText(last(c.cToB))} to B.`;
    const [toA = 0, toB = 0] = [c.cToA[0], c.cToB[0]];
    return `The table row for ${own} in C has a similarity of ${similarityText(toA)} to ${a} in ${NAMES[0]} and ${similarityText(toB)} to ${b} in ${NAMES[1]}.`;
}

function describe(h: Happening, s: State, before: State): string | undefined {
    if (h.type === 'distilbert.Rejected') return lacksWeights(s) ? '' : `${s.stage.rejection}.`;
    const [now, was] = [s.stage.comparison, before.stage.comparison];
    if (h.type !== 'distilbert.Comparison' || !now) return undefined;
    if (was && now.isolated !== was.isolated)
        return `Each token now sees ${now.isolated ? 'only itself' : 'its whole text'}. ${describeVectors(now)}`;
    const typed = now.texts.findIndex(({ text }, i) => was && text !== was.texts[i]?.text);
    return `${describeTokens(now, typed)} ${describeVectors(now)}`.trim();
}

export default { reducer: modelReducer, puzzles, describe, settled: isAnswered } satisfies Hand<Model>;
