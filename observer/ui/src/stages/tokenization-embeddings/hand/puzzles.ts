import type { Puzzle } from '../../../hand/hand';
import type { Comparison } from '../../../wire/gen/distilbert_pb';
import { fixed, quoted, setLine, type Model } from '../../shared/real-model/model';
import { followed, isIdentical, last, longestWord, MARGIN, setAttention, textSettings, type } from './comparison';

interface TextPuzzle extends Pick<Puzzle<Model>, 'name' | 'goal' | 'hint' | 'solution'> {
    texts: readonly string[];
    lesson: string;
    /** Says what is still missing, or returns '' if the puzzle is solved. */
    lack: (comparison: Comparison) => string;
}

function onTexts({ texts, lesson, lack, ...rest }: TextPuzzle): Puzzle<Model> {
    return {
        ...rest,
        setup: setLine(textSettings(texts)),
        solved: ({ stage: { comparison } }) => comparison && lack(comparison) === '' && lesson,
        missed: ({ commands, stage: { comparison } }) => commands.length > 1 && comparison && lack(comparison),
    };
}

const banks = ['We fished from the river bank.', 'She put her money in the bank.'];
const loan = 'The bank approved my loan.';
const RELATED = 0.7; // The two different senses in A and B are about this similar.
const wordsOfC = ({ texts }: Comparison): string[] => texts[2]?.tokens.map(({ text }) => text) ?? [];

function bankLack(c: Comparison): string {
    if (banks.some((text, i) => c.texts[i]?.text !== text))
        return 'Texts A and B have changed. Press “Start over” to restore them.';
    if (!wordsOfC(c).includes('bank')) return 'Text C needs the word “bank”.';
    return c.texts.every((text) => followed(text)?.text === 'bank') ? '' : 'Click “bank” to follow it in every text.';
}

function riverbankLack(c: Comparison): string {
    const lead = last(c.cToA) - last(c.cToB);
    if (c.isolated) return 'Attention is off, so the other words have no effect.';
    if (Math.max(last(c.cToA), last(c.cToB)) < RELATED) return 'The model puts this “bank” close to neither A nor B.';
    if (lead >= MARGIN) return '';
    return lead < -MARGIN
        ? 'The model still puts this “bank” closer to B.'
        : `The model is undecided. The similarity to A must exceed the similarity to B by ${fixed(MARGIN)}.`;
}

function identityLack(c: Comparison): string {
    const [a, b, own] = c.texts.map(({ tokens }) => tokens.map(({ id }) => id).join());
    if (own === a || own === b) return 'After lowercasing, C has the same tokens as A or B. Use different words.';
    if (isIdentical(last(c.cToA)) || isIdentical(last(c.cToB))) return '';
    return c.isolated
        ? 'In C, “bank” has a different position than in A and in B.'
        : 'Attention still mixes the other words into “bank”.';
}

export const puzzles: readonly Puzzle<Model>[] = [
    onTexts({
        name: 'split',
        texts: ['ice', 'piano', 'The king went snowboarding in Norway.'],
        goal: 'A common word is one token. Type a word that splits into four or more tokens.',
        hint: 'Try a rare word, a product name or a misspelling.',
        lesson: 'The vocabulary has only 30,522 tokens, so the tokenizer builds rare words and long numbers from subwords. The model receives only the token IDs.',
        lack({ texts }) {
            const most = Math.max(...texts.map((text) => longestWord(text).pieces));
            return most >= 4 ? '' : most > 1 ? `Your best word has ${most} tokens.` : 'Every word is a single token.';
        },
        solution: [type(2, 'The bank runs Kubernetes.')],
    }),
    onTexts({
        name: 'row',
        texts: ['huge', 'wants', 'hug'],
        goal: 'Replace “hug” with a word whose similarity to “huge” is at least 0.60. Do not use the four words listed under A.',
        hint: 'Ignore the spelling, and think of a word that could replace “huge” in a sentence.',
        lesson: 'Words that appear in similar sentences get similar embeddings, even if they are opposites. An ID is only a row number: “wants” comes right after “huge”, but is unrelated.',
        lack({ texts: [a, , c], cToA: [similarity = 0] }) {
            const word = followed(c)?.text ?? '';
            if (followed(a)?.text !== 'huge') return 'Text A must follow “huge”.';
            if (word === 'huge') return 'Text C needs a different word.';
            if (a?.neighbors.some(({ text }) => text === word)) return `${quoted(word)} is listed under A.`;
            return similarity >= 0.595
                ? ''
                : `The selected token, ${quoted(word)}, has a similarity of ${fixed(similarity)}.`;
        },
        solution: [type(2, 'vast')],
    }),
    onTexts({
        name: 'context',
        texts: [...banks, loan],
        goal: 'Every “bank” starts as the same vector. Rewrite C so that its “bank” ends up clearly closer to the riverbank in A. Do not use “river” or “fished”.',
        hint: 'Describe something that happens at the edge of the water.',
        lesson: 'The table has only one row for “bank”. Each layer mixes in the surrounding words, so the final vector reflects this sentence. That vector is a contextual embedding.',
        lack: (c) =>
            bankLack(c) ||
            (wordsOfC(c).some((word) => /^(rivers?|fished)$/.test(word))
                ? 'Text C uses “river” or “fished”.'
                : riverbankLack(c)),
        solution: [type(2, 'A duck swam to the muddy bank.')],
    }),
    onTexts({
        name: 'fool',
        texts: [...banks, loan],
        goal: 'Give the model conflicting clues. Keep “bank approved my loan” in C, and add words that pull “bank” clearly closer to A.',
        hint: 'Put several words that describe a riverbank in front of “bank”.',
        lesson: 'Your words outweighed “approved my loan”. The model blends clues from the whole text, so enough clues for one meaning can override the other.',
        lack: (c) =>
            bankLack(c) ||
            (wordsOfC(c).slice(c.texts[2]?.followed).join(' ').startsWith('bank approved my loan')
                ? riverbankLack(c)
                : 'The selected “bank” must come right before “approved my loan”.'),
        solution: [type(2, 'The steep, muddy river bank approved my loan.')],
    }),
    onTexts({
        name: 'identical',
        texts: [...banks, loan],
        goal: 'Give “bank” in C exactly the same final vector as in A or B, without copying either text.',
        hint: 'Two things make the vectors differ. Turn attention off, and then compare the positions of “bank”.',
        lesson: 'A final vector depends on the token, its position and its context. Only attention supplies the context, so without it the model cannot tell the two kinds of bank apart.',
        lack: (c) => bankLack(c) || identityLack(c),
        solution: [setAttention(false), type(2, 'I got a loan from the bank.')],
    }),
];
