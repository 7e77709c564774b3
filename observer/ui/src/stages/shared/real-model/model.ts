// What the two DistilBERT boards share: the latest answers of the DistilBERT module, and how to name its tokens.
import type { HandState } from '../../../hand/state';
import type { Reducer } from '../../../model/fold';
import type { Happening } from '../../../model/happening';
import { asksForModel } from '../../../model/pretrained.svelte';
import type {
    Candidate,
    Comparison,
    Head,
    IfHidden,
    Prediction,
    Rejected,
    Token,
} from '../../../wire/gen/distilbert_pb';
import { shellQuote } from '../user-text';

/** A prediction, with the head that was inspected last. */
export interface Reading {
    prediction: Prediction;
    head: Head;
}

export interface Model {
    reading?: Reading;
    arriving?: Prediction; // The module reports the head right after it.
    ifHidden: Readonly<Record<number, number>>; // The top guess's probability without the word at each position.
    comparison?: Comparison;
    rejection: string; // Why the latest settings have no answer.
    waiting: boolean;
}
export type State = HandState<Model>;

function apply(model: Model, h: Happening): Model {
    const answered = { ...model, waiting: false, rejection: '' };
    switch (h.type) {
        case 'distilbert.Prediction':
            return { ...model, arriving: h.message as Prediction };
        case 'distilbert.Head': {
            const prediction = model.arriving ?? model.reading?.prediction;
            if (!prediction) return model;
            const ifHidden = model.arriving ? {} : model.ifHidden;
            return { ...answered, arriving: undefined, ifHidden, reading: { prediction, head: h.message as Head } };
        }
        case 'distilbert.IfHidden': {
            const { position, probability } = h.message as IfHidden;
            return { ...model, ifHidden: { ...model.ifHidden, [position]: probability } };
        }
        case 'distilbert.Comparison':
            return { ...answered, comparison: h.message as Comparison };
        case 'distilbert.Rejected':
            return { ...answered, rejection: (h.message as Rejected).why };
    }
    const isSet = h.event.body.case === 'operator' && h.event.body.value.command?.verb.case === 'set';
    return isSet ? { ...model, waiting: true } : model;
}

export const modelReducer: Reducer<Model> = {
    kinds: ['operator', ...['Prediction', 'Head', 'IfHidden', 'Comparison', 'Rejected'].map((t) => `distilbert.${t}`)],
    initial: { ifHidden: {}, rejection: '', waiting: false },
    apply,
};

export const lacksWeights = (s: State): boolean => asksForModel(s.stage.rejection);
export const isAnswered = (s: State): boolean => !s.stage.waiting || lacksWeights(s);

export type Settings = Record<string, string | number | boolean | readonly number[]>;

export function setLine(settings: Settings): string {
    const words = Object.entries(settings).map(([key, value]) => `${key}=${String(value)}`);
    return `set n1 ${words.map((word) => (/^[\w=,]+$/.test(word) ? word : shellQuote(word))).join(' ')}`;
}

export const WORDS_LIMIT = 24; // The labs set tokens_max to this number plus the two markers.
export const UNKNOWN_TOKEN = 100;

export const quoted = (text: string): string => `“${text}”`;
export const percent = (share: number): string => (share > 0 && share < 0.005 ? '<1%' : `${Math.round(100 * share)}%`);
export const fixed = (x: number, digits = 2): string => x.toFixed(digits).replace('-', '−');
export const candidateText = ({ text }: Candidate): string => text || '(withheld)';
export const isWord = ({ text }: { text: string }): boolean => /^(##)?[\p{L}\p{N}]/u.test(text);

/** The tokens that spell the same word as the token at `position`. */
export function wordAt(tokens: readonly Token[], position: number): Token[] {
    const { wordStart, wordEnd } = tokens[position] ?? {};
    return tokens.filter((token) => token.wordStart === wordStart && token.wordEnd === wordEnd);
}

/** Cuts a text at the module's offsets, which count bytes. */
export const sliceBytes = (text: string, from: number, to?: number): string =>
    new TextDecoder().decode(new TextEncoder().encode(text).slice(from, to));

/** The word at `position`, as it was typed. */
export const typedWord = (text: string, tokens: readonly Token[], position: number): string =>
    sliceBytes(text, tokens[position]?.wordStart ?? 0, tokens[position]?.wordEnd ?? 0);

export const indexes = (n: number): number[] => Array.from({ length: n }, (_, i) => i);
export const sum = (numbers: readonly number[]): number => numbers.reduce((total, x) => total + x, 0);
