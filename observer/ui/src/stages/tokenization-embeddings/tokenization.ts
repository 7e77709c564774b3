// The reducer of the tokenization stage. It tracks the learned merges, the texts being encoded and the embeddings. A
// token may end in the middle of a UTF-8 character, so tokens are stored as strings with one character per byte.
import type { Message } from '@bufbuild/protobuf';
import type {
    Company,
    Count,
    Embedded,
    Encoded,
    Join,
    Like,
    Merge,
    Missing,
    Near,
    Open,
    Pair,
    Pull,
    Ready,
    Text,
    TokenEmbedding,
    Vector,
    WordVectors,
} from '../../wire/gen/tokenization_pb';
import type { Reducer } from '../../model/fold';
import type { Happening } from '../../model/happening';

export interface LearnedMerge {
    number: number;
    left: string;
    right: string;
    count: number;
    event: number;
}

/** A token in a merge tree. It covers the bytes from `from` up to `to`. Single bytes are at level 0. */
export interface MergeNode {
    from: number;
    to: number;
    level: number;
    id: number; // The token ID, or -1 if it was not reported.
    children: readonly MergeNode[];
    event: number; // The event that created the token.
}

export interface Encoding {
    name: string;
    text: string;
    roots: readonly MergeNode[]; // The tokens that the text currently consists of.
    merges: readonly MergeNode[]; // The merged tokens, in order of creation.
    pairs: readonly number[]; // The token ID that each adjacent pair would get if merged. Empty if not reported.
    ids: readonly number[]; // The final token IDs. Empty until encoding has finished.
    tokens: readonly string[];
    vocabulary?: string;
    embeddings?: readonly TokenEmbedding[]; // One for each token, once the model has looked them up.
    example?: string; // The token that the captions discuss, with its spaces made visible.
    event: number;
}

export interface TrackedEmbedding {
    id: number;
    values: readonly number[];
    initialValues: readonly number[];
    similarity: number; // The cosine similarity between the two words whose embeddings are tracked.
    initialSimilarity: number;
    contexts: readonly string[]; // The context words that this embedding has been trained on.
    contextVector: readonly number[]; // The vector of the latest context word.
    times: number; // The number of training updates with the latest context word.
    event: number;
}

/** The tokens most similar to the selected word at one point in training. `read` counts the training tokens processed
 * so far. */
export interface SimilaritySnapshot {
    read: number;
    words: readonly (readonly [string, number])[];
}

export interface SimilarTokens {
    word: string;
    read: number;
    words: readonly (readonly [string, number])[];
    // The embeddings of the selected word and the compared words.
    rows: readonly { word: string; number: number; values: readonly number[]; alike: number }[];
    untrained: SimilarTokens['rows']; // The contents of `rows` before training, if they were reported.
    others: readonly number[];
    // The tokens that are labeled on the similarity map. A token keeps its index between updates, so that its label
    // does not jump.
    labels: readonly string[];
    // The history of the most similar tokens during training. It has one entry for each doubling of the number of
    // tokens processed, plus the latest entry.
    snapshots: readonly SimilaritySnapshot[];
}

export interface Tokenization {
    line: readonly string[];
    letters: number; // The length of `line` in bytes.
    // The example words from `comparedWords`, tokenized with the merges learned so far.
    words: readonly { word: string; times: number; tokens: readonly string[] }[];
    phrase: readonly string[]; // The example phrase, tokenized with the merges learned so far.
    phraseMerges: readonly LearnedMerge[]; // The merges that changed `phrase`.
    merges: readonly LearnedMerge[]; // Oldest first.
    mergeCount: number;
    topPairs: readonly LearnedMerge[]; // The most frequent pairs of adjacent tokens.
    encodings: readonly Encoding[];
    former: Encoding | undefined; // The previous text, for comparison.
    earlier: readonly Encoding[]; // The last few distinct texts that were fully encoded, oldest first.
    vectors: Readonly<Record<string, TrackedEmbedding>>;
    wordVectors?: WordVectors | undefined; // The latest pretrained vectors, until another text is encoded.
    near: SimilarTokens | undefined;
    // The typical context words of each word. A hyphen marks a token that continues a word.
    contexts: Readonly<Record<string, readonly string[]>>;
    comparedWords: readonly string[];
    sizes: Readonly<Record<string, number>>; // The number of tokens in each vocabulary, keyed by name.
    distinctWords: number; // The number of distinct words in the training text.
    analogy: { sum: string; words: readonly (readonly [string, number])[] } | undefined;
    missing: readonly string[]; // Warnings about missing data files.
    unknown: string; // An error message if the requested word has no embedding.
    usesCustomText: boolean;
}

const vocabularyNames = ['cl100k', 'r50k', 'o200k', 'the locally learned vocabulary'];
const maxMerges = 40;
const [maxLabels, maxSnapshotTokens] = [10, 5];

export const initial: Tokenization = {
    line: [],
    letters: 0,
    words: [],
    phrase: [],
    phraseMerges: [],
    merges: [],
    mergeCount: 0,
    topPairs: [],
    encodings: [],
    former: undefined,
    earlier: [],
    vectors: {},
    near: undefined,
    contexts: {},
    sizes: {},
    distinctWords: 0,
    comparedWords: [],
    analogy: undefined,
    missing: [],
    unknown: '',
    usesCustomText: false,
};

const toByteString = (bytes: Uint8Array): string => Array.from(bytes, (b) => String.fromCharCode(b)).join('');

/** Merges every adjacent occurrence of `left` and `right` into one token. */
export function mergePair(line: readonly string[], left: string, right: string): string[] {
    const next: string[] = [];
    for (let i = 0; i < line.length; i++) {
        const both = line[i] === left && line[i + 1] === right;
        next.push(both ? left + right : (line[i] ?? ''));
        if (both) i++;
    }
    return next;
}

function onMergeLearned(s: Tokenization, m: Join, event: number): Tokenization {
    const one = {
        number: m.number,
        left: toByteString(m.left),
        right: toByteString(m.right),
        count: Number(m.count),
        event,
    };
    const words = s.words.map((w) => ({ ...w, tokens: mergePair(w.tokens, one.left, one.right) }));
    const phrase = mergePair(s.phrase, one.left, one.right);
    const phraseMerges = phrase.length < s.phrase.length ? [...s.phraseMerges, one] : s.phraseMerges;
    return {
        ...s,
        line: mergePair(s.line, one.left, one.right),
        words,
        phrase,
        phraseMerges,
        merges: [...s.merges, one].slice(-maxMerges),
        mergeCount: m.number,
    };
}

function rememberEncoding(
    earlier: readonly Encoding[],
    newest: Encoding | undefined,
    next: string,
): readonly Encoding[] {
    if (!newest?.ids.length) return earlier;
    // A text that the learner went on typing or deleting is not worth comparing.
    if (next !== newest.text && (next.startsWith(newest.text) || newest.text.startsWith(next))) return earlier;
    const others = earlier.filter((one) => one.text !== newest.text || one.vocabulary !== newest.vocabulary);
    return [...others.slice(-3), newest];
}

function onEncodingStarted(s: Tokenization, m: Open, event: number): Tokenization {
    const text = toByteString(m.text);
    const roots = Array.from(text, (_, i) => ({
        from: i,
        to: i + 1,
        level: 0,
        id: m.numbers[i] ?? -1,
        children: [],
        event,
    }));
    const row = { name: m.name, text, roots, merges: [], pairs: [], ids: [], tokens: [], event };
    const first = m.row === 1;
    return {
        ...s,
        wordVectors: undefined,
        phrase: s.mergeCount ? s.phrase : Array.from(text),
        earlier: first ? rememberEncoding(s.earlier, s.encodings[0], text) : s.earlier,
        former: first ? s.encodings[0] : s.former,
        encodings: [...(first ? [] : s.encodings), row],
    };
}

function updateEncoding(s: Tokenization, row: number, update: (r: Encoding) => Encoding): Tokenization {
    return { ...s, encodings: s.encodings.map((r, i) => (i === row - 1 ? update(r) : r)) };
}

function applyMerge(r: Encoding, m: Merge, event: number): Encoding {
    const [left, right] = [r.roots[m.at], r.roots[m.at + 1]];
    if (!left || !right) return r;
    const node = {
        from: left.from,
        to: right.to,
        level: Math.max(left.level, right.level) + 1,
        id: m.number,
        children: [left, right],
        event,
    };
    return {
        ...r,
        roots: [...r.roots.slice(0, m.at), node, ...r.roots.slice(m.at + 2)],
        merges: [...r.merges, node],
        event,
    };
}

function onEncoded(s: Tokenization, m: Encoded, event: number): Tokenization {
    const result = {
        ids: m.numbers,
        tokens: m.pieces.map(toByteString),
        vocabulary: vocabularyNames[m.list] ?? '',
        event,
    };
    const text = toByteString(m.text);
    if (s.encodings[m.row - 1]?.text === text) return updateEncoding(s, m.row, (r) => ({ ...r, ...result }));
    // Store the result without a merge tree, because the node does not report the merges of a long text.
    return { ...s, encodings: [{ name: m.name, text, roots: [], merges: [], pairs: [], ...result }] };
}

const withSimilarities = (words: readonly string[], alike: readonly number[]): [string, number][] =>
    words.map((w, i) => [w.trim(), alike[i] ?? 0]);

function onVector(s: Tokenization, m: Vector, event: number): Tokenization {
    const { number, values, alike } = m;
    return {
        ...s,
        vectors: {
            ...s.vectors,
            [m.word]: {
                id: number,
                values,
                initialValues: values,
                similarity: alike,
                initialSimilarity: alike,
                contexts: [],
                contextVector: [],
                times: 0,
                event,
            },
        },
    };
}

function onEmbeddingUpdated(s: Tokenization, m: Pull, event: number): Tokenization {
    const previous = s.vectors[m.word];
    if (!previous) return s;
    const contexts = [...new Set([...previous.contexts, m.neighbour])];
    return {
        ...s,
        vectors: {
            ...s.vectors,
            [m.word]: {
                ...previous,
                values: m.values,
                similarity: m.alike,
                contexts,
                contextVector: m.towards,
                times: m.times,
                event,
            },
        },
    };
}

function keepLabelPositions(before: readonly string[], words: readonly string[]): string[] {
    const added = words.filter((word) => !before.includes(word));
    return [...before.map((word) => (words.includes(word) ? word : (added.shift() ?? ''))), ...added].filter(
        (word) => word !== '',
    );
}

function addSnapshot(before: readonly SimilaritySnapshot[], newest: SimilaritySnapshot): SimilaritySnapshot[] {
    const earlier = before.filter((n) => n.read < newest.read);
    const [last, second] = [earlier.at(-1), earlier.at(-2)];
    return [...(last && second && last.read < 2 * second.read ? earlier.slice(0, -1) : earlier), newest];
}

function onSimilarTokens(s: Tokenization, m: Near): Tokenization {
    const previous = s.near?.word === m.word ? s.near : undefined;
    const [read, words] = [Number(m.read), withSimilarities(m.words, m.alike)];
    const labels = keepLabelPositions(
        previous?.labels ?? [],
        [...new Set(words.map(([word]) => word))].slice(0, maxLabels),
    );
    const snapshots = addSnapshot(previous?.snapshots ?? [], { read, words: words.slice(0, maxSnapshotTokens) });
    return {
        ...s,
        unknown: '',
        near: {
            word: m.word,
            read,
            words,
            rows: m.rows,
            untrained: read > 0 ? (previous?.untrained ?? []) : m.rows,
            others: m.others,
            labels,
            snapshots,
        },
    };
}

function onMissingData(s: Tokenization, m: Missing): Tokenization {
    const message = `${m.what}: ${m.instead}`;
    return /\.(json|txt)$/.test(m.what)
        ? { ...s, missing: [...new Set([...s.missing, message])] }
        : { ...s, unknown: message };
}

/** Extracts the merge tree of token `i`, for use when the tree of the whole text is too wide. */
export function tokenSubtree(row: Encoding, i: number): Encoding | undefined {
    const [node, number] = [row.roots[i], row.ids[i]];
    if (!node || number === undefined || row.roots.length !== row.ids.length) return undefined;
    const merges: MergeNode[] = [];
    const shiftNode = (b: MergeNode): MergeNode => {
        const one = {
            ...b,
            from: b.from - node.from,
            to: b.to - node.from,
            id: b === node ? number : b.id,
            children: b.children.map(shiftNode),
        };
        if (one.children.length > 0) merges.push(one);
        return one;
    };
    const roots = [shiftNode(node)];
    const text = row.text.slice(node.from, node.to);
    return {
        ...row,
        text,
        roots,
        merges: merges.sort((a, b) => a.event - b.event),
        pairs: [],
        ids: [number],
        tokens: [text],
    };
}

function onMessage(s: Tokenization, message: Message, event: number): Tokenization {
    switch (message.$typeName) {
        case 'tokenization.Text': {
            const line = Array.from(new TextEncoder().encode((message as Text).line), (b) => String.fromCharCode(b));
            const words = s.comparedWords.map((word, i) => ({
                word,
                times: (message as Text).beside[i] ?? 0,
                tokens: [' ', ...word],
            }));
            return {
                ...s,
                line,
                letters: line.length,
                words,
                distinctWords: (message as Text).words,
                phraseMerges: [],
                merges: [],
                mergeCount: 0,
                topPairs: [],
            };
        }
        case 'tokenization.Count':
            return {
                ...s,
                topPairs: (message as Count).pairs.map((p) => ({
                    number: 0,
                    left: toByteString(p.left),
                    right: toByteString(p.right),
                    count: Number(p.count),
                    event,
                })),
            };
        case 'tokenization.Join':
            return onMergeLearned(s, message as Join, event);
        case 'tokenization.Open':
            return onEncodingStarted(s, message as Open, event);
        case 'tokenization.Pair':
            return updateEncoding(s, (message as Pair).row, (r) => ({ ...r, pairs: (message as Pair).numbers }));
        case 'tokenization.Merge':
            return updateEncoding(s, (message as Merge).row, (r) => applyMerge(r, message as Merge, event));
        case 'tokenization.Encoded':
            return onEncoded(s, message as Encoded, event);
        case 'tokenization.Embedded': {
            const { tokens, example } = message as Embedded;
            return updateEncoding(s, 1, (r) => ({ ...r, embeddings: tokens, example }));
        }
        case 'tokenization.WordVectors':
            return { ...s, wordVectors: message as WordVectors };
        case 'tokenization.Vector':
            return onVector(s, message as Vector, event);
        case 'tokenization.Pull':
            return onEmbeddingUpdated(s, message as Pull, event);
        case 'tokenization.Near':
            return onSimilarTokens(s, message as Near);
        case 'tokenization.Company':
            return {
                ...s,
                contexts: {
                    ...s.contexts,
                    [(message as Company).word]: (message as Company).words.map((token) =>
                        /^[a-z]/.test(token) ? `-${token}` : token.trim(),
                    ),
                },
            };
        case 'tokenization.Ready':
            return {
                ...s,
                sizes: { ...s.sizes, [vocabularyNames[(message as Ready).list] ?? '']: (message as Ready).pieces },
            };
        case 'tokenization.Like':
            return {
                ...s,
                unknown: '',
                analogy: {
                    sum: (message as Like).sum,
                    words: withSimilarities((message as Like).words, (message as Like).alike),
                },
            };
        case 'tokenization.Missing':
            return onMissingData(s, message as Missing);
        default:
            return s;
    }
}

type Setting = { key: string; value: string };

function withSettings(s: Tokenization, settings: readonly Setting[]): Tokenization {
    const getSetting = (key: string): string | undefined => settings.find((p) => p.key === key)?.value;
    const text = getSetting('text');
    return {
        ...s,
        usesCustomText: text === undefined ? s.usesCustomText : text !== '',
        comparedWords:
            getSetting('beside')
                ?.split(',')
                .filter((word) => word !== '') ?? s.comparedWords,
    };
}

export function apply(s: Tokenization, h: Happening): Tokenization {
    const body = h.event.body;
    if (h.body === 'trace' && h.message?.$typeName.startsWith('tokenization.'))
        return onMessage(s, h.message, h.ordinal);
    if (body.case === 'start') {
        const instance = body.value.instances.find((i) => i.protocol === 'tokenization');
        return instance ? withSettings(initial, instance.settings) : s;
    }
    return body.case === 'setting' ? withSettings(s, body.value.settings) : s;
}

export const tokenization: Reducer<Tokenization> = {
    kinds: [
        'start',
        'setting',
        ...[
            'Ready',
            'Text',
            'Count',
            'Join',
            'Open',
            'Pair',
            'Merge',
            'Encoded',
            'Embedded',
            'WordVectors',
            'Vector',
            'Pull',
            'Near',
            'Company',
            'Like',
            'Missing',
        ].map((name) => `tokenization.${name}`),
    ],
    initial,
    apply,
};
