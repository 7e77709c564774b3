// Questions about the model's reading of a sentence, and the moves that change it.
import type { Prediction } from '../../../wire/gen/distilbert_pb';
import {
    candidateText,
    indexes,
    isWord,
    quoted,
    setLine,
    sliceBytes,
    typedWord,
    wordAt,
    type Reading,
    type Settings,
    type State,
} from '../../shared/real-model/model';

export const LAYERS = 6;
export const HEADS = 12;
export const HEAD_WIDTH = 64;

const markerNames = new Map([
    ['[CLS]', 'start'],
    ['[SEP]', 'end'],
    ['[MASK]', 'blank'],
]);

export function label({ tokens }: Prediction, position: number): string {
    const text = tokens[position]?.text ?? '';
    return markerNames.get(text) ?? text;
}

/** How a sentence refers to a token. */
export function mention(prediction: Prediction, position: number): string {
    const name = markerNames.get(prediction.tokens[position]?.text ?? '');
    return !name ? quoted(label(prediction, position)) : name === 'blank' ? 'the blank' : `the ${name} marker`;
}

export const headName = ({ head }: Reading): string =>
    head.head ? `in layer ${head.layer}, head ${head.head}` : 'on average over all heads';

export const weight = ({ head }: Reading, to: number, from = head.query): number =>
    head.weights[from * head.tokens + to] ?? 0;

/** The attending token's weight for `to` in one of the 72 heads, which are numbered from 0, layer by layer. */
export const weightInHead = ({ head }: Reading, number: number, to: number): number =>
    head.allHeads[number * head.tokens + to] ?? 0;

/** The head that gives `to` the most attention. */
export function strongestHead(reading: Reading, to: number): { layer: number; head: number; share: number } {
    const shares = indexes(LAYERS * HEADS).map((number) => weightInHead(reading, number, to));
    const share = Math.max(...shares);
    const number = shares.indexOf(share);
    return { layer: Math.floor(number / HEADS) + 1, head: (number % HEADS) + 1, share };
}

/** The positions of the other words, ordered by how much attention they get. */
export const wordsByWeight = (reading: Reading): number[] =>
    indexes(reading.head.tokens)
        .filter((i) => i !== reading.head.query && isWord(reading.prediction.tokens[i] ?? { text: '' }))
        .sort((a, b) => weight(reading, b) - weight(reading, a));

/** Returns the top guess, unless the second is almost as likely. */
export function clearGuess({ guesses: [first, second] }: Prediction): string | undefined {
    return first && second && second.score < 0.8 * first.score ? candidateText(first) : undefined;
}

export const isSwapped = (p: Prediction): boolean => p.swappedKeys.length + p.swappedValues.length > 0;
export const isMasked = (p: Prediction): boolean => p.hidden.length > 0 || p.window > 0;

export type Move = (s: State) => string | undefined;
const noSwaps = { swap_keys: [], swap_values: [] };
const noPositions = { hide: [], query: 0, ...noSwaps };

/** A rejected text stays in the module's settings, so the next move restores the sentence that is shown. */
const change =
    (choose: (reading: Reading) => Settings): Move =>
    ({ stage: { reading, rejection } }) => {
        if (!reading) return undefined;
        const { text, hidden, swappedKeys, swappedValues } = reading.prediction;
        const { layer, head, query } = reading.head;
        const shown = { text, layer, head, query, hide: hidden, swap_keys: swappedKeys, swap_values: swappedValues };
        return setLine({ ...(rejection ? shown : {}), ...choose(reading) });
    };

export const type = (text: string): Move => change(() => ({ text, ...noPositions, window: 0, if_hidden: true }));

export const toggleHidden = (position: number): Move =>
    change(({ prediction: { hidden, tokens } }) => {
        const word = wordAt(tokens, position);
        const others = hidden.filter((i) => !word.some((token) => token === tokens[i]));
        return { hide: hidden.includes(position) ? others : [...hidden, position] };
    });

/** The top guess fills the old blank, so that the sentence keeps only one. If that guess is withheld or is not a word,
 * an ellipsis takes its place, because the runner-up of a withheld word can be worse than the word itself. */
export const makeBlank = (position: number): Move =>
    change(
        ({
            prediction: {
                text,
                tokens,
                blank,
                guesses: [top],
            },
        }) => {
            const { wordStart = 0, wordEnd = 0 } = tokens[position] ?? {};
            const old = blank ? tokens[blank] : undefined;
            const filler = top && isWord(top) ? top.text.replace('##', '') : '…';
            const filled = (from: number, to: number): string =>
                old && from <= old.wordStart && old.wordEnd <= to
                    ? sliceBytes(text, from, old.wordStart) + filler + sliceBytes(text, old.wordEnd, to)
                    : sliceBytes(text, from, to);
            const [before, after] = [filled(0, wordStart), filled(wordEnd, Infinity)];
            // An underscore that touches a word or another underscore may not count as a blank.
            const isDetached = /^(?!.*_)[\s\p{P}]*$/u.test(before.slice(-1) + after.slice(0, 1));
            return { text: before + (isDetached ? '_' : '[MASK]') + after, ...noPositions };
        },
    );

export const lookFrom = (position: number): Move => change(() => ({ query: position }));
export const setWindow = (window: number): Move => change(() => ({ window }));
export const toggleIfHidden: Move = change(({ head }) => ({ if_hidden: !head.ifHidden }));

/** Head 0 is the average. A swap belongs to one head, so it is dropped. */
export const chooseHead = (layer: number, head: number): Move =>
    change(({ prediction }) => ({ layer, head, ...(isSwapped(prediction) ? noSwaps : {}) }));

export const swappedPair = (p: Prediction, part: 'keys' | 'values'): number[] =>
    part === 'keys' ? p.swappedKeys : p.swappedValues;

/** The position with which `position` has exchanged its key or value, or else `position` itself. */
export function swappedWith(p: Prediction, part: 'keys' | 'values', position: number): number {
    const [a, b] = swappedPair(p, part);
    return (position === a ? b : position === b ? a : undefined) ?? position;
}

export const toggleSwap = (part: 'keys' | 'values', pair: readonly number[]): Move =>
    change(({ prediction }) => {
        const sorted = [...pair].sort((a, b) => a - b);
        return { [`swap_${part}`]: swappedPair(prediction, part).join() === sorted.join() ? [] : sorted };
    });

export const wordText = ({ text, tokens }: Prediction, position: number): string =>
    quoted(typedWord(text, tokens, position).toLowerCase());
