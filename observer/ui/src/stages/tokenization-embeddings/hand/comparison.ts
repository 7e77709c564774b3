// Questions about the model's comparison of three texts, and the moves that change it.
import type { Comparison, Embedding, Token } from '../../../wire/gen/distilbert_pb';
import { fixed, setLine, wordAt, type Settings, type State } from '../../shared/real-model/model';

export const NAMES = ['A', 'B', 'C'];
export const HUES = ['var(--k-data)', 'var(--k-control)', 'var(--brass)'];
export const STAGES = ['table row', '+ position', 'layer 1', 'layer 2', 'layer 3', 'layer 4', 'layer 5', 'layer 6'];
export const MARGIN = 0.05; // Similarities that differ by less count as a tie.

export const followed = (text?: Embedding): Token | undefined => text?.tokens[text.followed];
export const last = (similarities: readonly number[]): number => similarities.at(-1) ?? 0;
export const isIdentical = (similarity: number): boolean => similarity > 1 - 1e-9;
/** Only identical vectors are shown as 1.00. */
export const similarityText = (x: number): string => fixed(isIdentical(x) ? 1 : Math.min(x, 0.99));
export const followsOneToken = ({ texts }: Comparison): boolean =>
    texts.every((text) => followed(text)?.id === followed(texts[0])?.id);

/** The position of the word that needs the most tokens, and their number. */
export function longestWord({ tokens }: Embedding): { position: number; pieces: number } {
    const counts = tokens.map((_, i) => wordAt(tokens, i).length);
    return { position: counts.indexOf(Math.max(...counts)), pieces: Math.max(...counts) };
}

export type Move = (s: State) => string | undefined;
const keys = ['text_a', 'text_b', 'text_c'];
export const textSettings = (texts: readonly string[]): Settings =>
    Object.fromEntries(texts.map((text, i) => [keys[i] ?? '', text]));

/** A rejected text stays in the module's settings, so the next move restores the texts that are shown. */
const change =
    (choose: (comparison: Comparison) => Settings): Move =>
    ({ stage: { comparison, rejection } }) => {
        if (!comparison) return undefined;
        const shown = textSettings(comparison.texts.map(({ text }) => text));
        return setLine({ ...(rejection ? shown : {}), ...choose(comparison) });
    };

/** At position 0, the module chooses which token to follow. */
const keptChoice = (text: Embedding): number => (text.chosen ? text.followed : 0);

export const type = (index: number, text: string): Move =>
    change(({ texts }) => ({
        [keys[index] ?? '']: text,
        follow: texts.map((other, i) => (i === index ? 0 : keptChoice(other))),
    }));

/** The other texts follow the same token if they have it. */
export const follow = (index: number, position: number): Move =>
    change(({ texts }) => {
        const id = texts[index]?.tokens[position]?.id;
        const choice = (other: Embedding): number =>
            followed(other)?.id !== id && other.tokens.some((token) => token.id === id) ? 0 : other.followed;
        return { follow: texts.map((other, i) => (i === index ? position : choice(other))) };
    });

export const setAttention = (on: boolean): Move => change(() => ({ isolate: !on }));
