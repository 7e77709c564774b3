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
import { followed, followsOneToken, isIdentical, last, longestWord, MARGIN, NAMES, similarityText } from './comparison';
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
        return `This vocabulary cannot spell ${word(unknown)}, so the model gets the unknown token, [UNK].`;
    return pieces > 1 ? `${word(position)} becomes ${pieces} tokens, and ## marks a token that continues a word.` : '';
}

function describeRow(c: Comparison, index: number): string {
    const token = followed(c.texts[index]);
    return `The embedding of ${quoted(token?.text ?? '')} is row ${token?.id} of the table.`;
}

/** A learner who types a phrase or a sum of words may expect all of it to be compared. */
function describeChoice(c: Comparison, index: number): string {
    const count = c.texts[index]?.tokens.slice(1, -1).length ?? 0;
    return count > 1 && !followsOneToken(c) ? `Only one of the ${count} tokens in ${NAMES[index]} is compared.` : '';
}

function describeVectors(c: Comparison): string {
    const [wordA, wordB, word] = c.texts.map((text) => quoted(followed(text)?.text ?? ''));
    const [toA, toB] = [c.cToA, c.cToB].map(([row = 0]) => similarityText(row));
    if (!followsOneToken(c))
        return `The table row for ${word} has a similarity of ${toA} to ${wordA} and ${toB} to ${wordB}.`;
    const twin = [c.cToA, c.cToB].map(last).findIndex(isIdentical);
    if (twin >= 0) return `The final vector of ${word} is identical in ${NAMES[twin]} and C.`;
    const lead = last(c.cToA) - last(c.cToB);
    const [a, b] = [`A (${similarityText(last(c.cToA))})`, `B (${similarityText(last(c.cToB))})`];
    const verdict =
        Math.abs(lead) < MARGIN
            ? `about as close to ${a} as to ${b}`
            : `closer to ${lead > 0 ? a : b} than to ${lead > 0 ? b : a}`;
    return `In ${quoted(c.texts[2]?.text.replace(/\.$/, '') ?? '')}, the final vector of ${word} is ${verdict}.`;
}

function describe(h: Happening, s: State, before: State): string | undefined {
    if (h.type === 'distilbert.Rejected') return lacksWeights(s) ? '' : `${s.stage.rejection}.`;
    const [now, was] = [s.stage.comparison, before.stage.comparison];
    if (h.type !== 'distilbert.Comparison' || !now) return undefined;
    if (was && now.isolated !== was.isolated)
        return `Each token now sees ${now.isolated ? 'only itself' : 'its whole text'}. ${describeVectors(now)}`;
    const typed = now.texts.findLastIndex(({ text }, i) => text !== was?.texts[i]?.text);
    const clicked = now.texts.findLastIndex((text, i) => text.followed !== was?.texts[i]?.followed);
    const hasUnknown = now.texts[typed]?.tokens.some(({ id }) => id === UNKNOWN_TOKEN);
    // The first puzzle is about a single text, and the others compare three.
    const compares = s.commands[0]?.line !== puzzles[0]?.setup || followsOneToken(now);
    if (compares && !hasUnknown) return `${describeChoice(now, typed)} ${describeVectors(now)}`.trim();
    return describeTokens(now, typed) || describeRow(now, [typed, clicked].find((i) => i >= 0) ?? 2);
}

export default { reducer: modelReducer, puzzles, explain: describe, settled: isAnswered } satisfies Hand<Model>;
