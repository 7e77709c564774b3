// The reducer of the attention stage. It tracks each model's text, attention weights, predictions and training metrics.
// Positions, layers and heads count from 0 here, but from 1 in events.
import type {
    Attended,
    Guess,
    Head,
    Look,
    Match,
    Step,
    Test,
    Text,
    View,
    Word,
    Written,
} from '../../wire/gen/attention_pb';
import type { Happening } from '../../model/happening';
import type { Reducer } from '../../model/fold';

/** One row of a head's attention matrix. It holds the weights for the query at position `from`, and the numbers that
 * they were computed from. */
export interface AttentionRow {
    layer: number;
    head: number;
    from: number;
    weights: readonly number[]; // The softmax of the scores. Empty until all scores are known.
    scores: readonly number[]; // The scores that have been computed so far.
    query: readonly number[];
    keys: readonly number[]; // The key vectors of all words, concatenated.
    scale: number;
    positions: boolean;
    vectors?: HeadVectors; // Absent in older recordings.
    pairs?: readonly QueryKeyPair[]; // Present only while the scores are being computed.
    event: number;
}

/** The inputs and the output of a head for one query. */
export interface HeadVectors {
    input: readonly number[]; // The vector of the querying word.
    queryWeights: readonly number[]; // The weights that produce the first entry of the query.
    values: readonly number[]; // The value vectors of all words, concatenated.
    firstOutput: number; // The first entry of the head's output.
}

/** A query, the key at position `to`, and their attention score. */
export interface QueryKeyPair {
    to: number;
    query: readonly number[];
    key: readonly number[];
    score: number;
}

/** A prediction of the next word, with the attention weights of that forward pass. */
export interface Prediction {
    n: number; // The number of words in the text.
    word: string;
    probability: number;
    // The correct next word. For the text "a b c a", it is "b". Empty if the text's last word has not occurred before.
    expected: string;
    expectedProbability: number;
    probabilities: readonly number[]; // The probability that each word of the vocabulary comes next.
    weights: readonly number[]; // A flat array, indexed by layer, head, query and key.
    heads?: readonly Head[]; // The vectors in the first head of each layer, if they were reported.
    scoreCount: number;
    step: number;
    whole: boolean; // True if no layer was disabled.
    event: number;
}

export interface TrainingMetrics {
    step: number;
    first: number; // The prediction accuracy on words that occur for the first time in the text.
    again: number;
    // How much the last layer attends to the word that it should copy. In "a b c a", this is the weight that the second
    // "a" gives to "b".
    induction: number;
    firstLoss: number; // The cross-entropy on new words, in nats.
    againLoss: number;
    source: number; // The accuracy on the user's training text.
    ns: number;
}

export interface Net {
    node: number;
    layers: number;
    heads: number;
    words: readonly string[];
    vocabulary: readonly string[];
    letters: boolean; // True if the tokens are letters instead of words.
    read: number; // The number of words that the model has read so far.
    generated: number; // The number of words that the model has appended to the text.
    rows: Readonly<Record<string, AttentionRow>>; // Keyed by attentionRowKey().
    newest: string; // The key in `rows` of the most recently reported row.
    predictions: readonly Prediction[]; // Oldest first.
    hasPrediction: boolean; // True if the latest prediction is for the current text.
    step: number;
    // The last word's attention weights in each head of the last layer, as of the latest training step.
    trainingWeights: readonly number[];
    // The next-word probabilities at the latest training step. They are cleared when the model reports a prediction.
    trainingProbabilities: readonly number[];
    curve: readonly TrainingMetrics[];
    tested: { first: number; again: number } | undefined;
    manualHead?: Attended; // The result of the latest `attend` command.
    mask: boolean;
    disabledLayer: number; // The layer that is switched off, counting from 1, or 0 for none.
    // The head that is switched off in `disabledLayer`, counting from 1, or 0 for all of its heads.
    disabledHead: number;
    flaws: readonly string[];
    event: number;
}

export interface Attention {
    nets: Readonly<Record<number, Net>>;
}

const initial: Attention = { nets: {} };
const curveMax = 800;
const predictionsMax = 3;

const initialNet = (node: number): Net => ({
    node,
    layers: 2,
    heads: 1,
    words: [],
    vocabulary: [],
    letters: false,
    read: 0,
    generated: 0,
    rows: {},
    newest: '',
    predictions: [],
    hasPrediction: false,
    step: 0,
    trainingWeights: [],
    trainingProbabilities: [],
    curve: [],
    tested: undefined,
    mask: true,
    disabledLayer: 0,
    disabledHead: 0,
    flaws: [],
    event: 0,
});

export const attentionRowKey = (layer: number, head: number, from: number): string => `${layer} ${head} ${from}`;

/** Returns the position of the previous occurrence of the word at `position`, or -1 if there is none. */
export const previousOccurrence = (words: readonly string[], position: number): number =>
    words.lastIndexOf(words[position] ?? '', position - 1);

export const currentPrediction = (n: Net): Prediction | undefined =>
    n.hasPrediction ? n.predictions[n.predictions.length - 1] : undefined;

export const isHeadDisabled = (n: Net, layer: number, head: number): boolean =>
    n.disabledLayer === layer + 1 && (n.disabledHead === 0 || n.disabledHead === head + 1);

/** Returns the attention weights of the word at `from`. They come from the stored row if there is one, or else from the
 * latest training step. Returns an empty array if they are unknown. */
export function reportedWeights(n: Net, layer: number, head: number, from: number): readonly number[] {
    if (isHeadDisabled(n, layer, head)) return [];
    const own = n.rows[attentionRowKey(layer, head, from)]?.weights ?? [];
    if (own.length > 0) return own;
    const size = n.words.length;
    if (n.trainingWeights.length > 0 && layer === n.layers - 1 && from === size - 1)
        return n.trainingWeights.slice(head * size, (head + 1) * size);
    return [];
}

/** Returns a query's weights in the forward pass that made the current prediction. */
export function predictionWeights(n: Net, layer: number, head: number, from: number): readonly number[] {
    const size = n.words.length;
    const row = ((layer * n.heads + head) * size + from) * size;
    return isHeadDisabled(n, layer, head) ? [] : (currentPrediction(n)?.weights.slice(row, row + size) ?? []);
}

/** Returns the index of the largest value, or -1 for an empty array. */
export const argmax = (values: readonly number[]): number => values.indexOf(Math.max(...values));

/** Returns, for each word, the position of the earlier word that it attends to most in the first layer. The position is
 * -1 for the first word, or if the layer is disabled. */
export function mostAttendedInFirstLayer(n: Net): number[] {
    return n.words.map((_, from) => argmax(predictionWeights(n, 0, 0, from).slice(0, from)));
}

function onText(n: Net, m: Text): Net {
    return {
        ...n,
        words: m.words,
        vocabulary: m.known,
        letters: m.letters,
        layers: m.layers,
        heads: m.heads,
        read: 0,
        generated: 0,
        rows: {},
        newest: '',
        hasPrediction: false,
        trainingWeights: [],
        trainingProbabilities: [],
    };
}

function onScore(n: Net, m: Match, event: number): Net {
    const key = attentionRowKey(m.layer - 1, m.head - 1, m.from - 1);
    const partial = n.rows[key];
    const scores = partial && partial.weights.length === 0 ? [...partial.scores, m.match] : [m.match];
    const pairs = [...(partial?.pairs ?? []), { to: m.to - 1, query: m.query, key: m.key, score: m.match }];
    const row = {
        layer: m.layer - 1,
        head: m.head - 1,
        from: m.from - 1,
        weights: [],
        scores,
        query: [],
        keys: [],
        scale: 1,
        positions: true,
        pairs,
        event,
    };
    return { ...n, read: n.words.length, rows: { ...n.rows, [key]: row }, newest: key };
}

function onAttentionRow(n: Net, m: Look, event: number): Net {
    const key = attentionRowKey(m.layer - 1, m.head - 1, m.from - 1);
    const { shares, matches, query, keys, scale, positions, numbers, weights, values, mixture } = m;
    const vectors =
        values.length > 0 ? { vectors: { input: numbers, queryWeights: weights, values, firstOutput: mixture } } : {};
    return {
        ...n,
        read: n.words.length,
        mask: m.mask,
        rows: {
            ...n.rows,
            [key]: {
                layer: m.layer - 1,
                head: m.head - 1,
                from: m.from - 1,
                weights: shares,
                scores: matches,
                query,
                keys,
                scale,
                positions,
                ...vectors,
                event,
            },
        },
        newest: key,
    };
}

function onPrediction(n: Net, m: Guess, event: number): Net {
    const prediction = {
        n: m.place,
        word: m.word,
        probability: m.share,
        expected: m.after,
        expectedProbability: m.afterShare,
        probabilities: m.shares,
        weights: m.looks,
        scoreCount: m.matches,
        step: Number(m.step),
        whole: n.disabledLayer === 0,
        event,
    };
    return {
        ...n,
        read: n.words.length,
        predictions: [...n.predictions, prediction].slice(-predictionsMax),
        hasPrediction: true,
        trainingProbabilities: [],
    };
}

function onHeadVectors(n: Net, m: Head): Net {
    const latest = currentPrediction(n);
    return {
        ...n,
        predictions: n.predictions.map((p) => (p === latest ? { ...p, heads: [...(p.heads ?? []), m] } : p)),
    };
}

/* Records a training step and discards the stored attention rows, because the model has changed. When the curve reaches
 * `curveMax` points, every other point is dropped. */
function onTrainingStep(n: Net, m: Step, ns: number): Net {
    const step = Number(m.step);
    const kept = n.curve.length < curveMax ? n.curve : n.curve.filter((_, i) => i % 2 === 0);
    const from = step === 1 ? [] : kept;
    return {
        ...n,
        read: n.words.length,
        step,
        tested: undefined,
        trainingWeights: m.shares,
        trainingProbabilities: m.guess,
        rows: {},
        newest: '',
        curve: [
            ...from,
            {
                step,
                first: m.first,
                again: m.again,
                induction: m.induction,
                firstLoss: m.firstLoss,
                againLoss: m.againLoss,
                source: m.source,
                ns,
            },
        ],
    };
}

function onTest(n: Net, { first, again }: Test): Net {
    return { ...n, tested: { first, again } };
}

function onSnapshot(n: Net, v: View): Net {
    if (n.words.length > 0 || !v.text) return { ...n, step: Number(v.step) };
    // We missed the event that reported the text, so take the text from the snapshot.
    return { ...onText(n, v.text), step: Number(v.step), read: v.text.words.length };
}

function onWordGenerated(n: Net, m: Written): Net {
    const words = [...n.words.slice(0, m.place - 1), m.word];
    return {
        ...n,
        words,
        read: m.place,
        generated: n.generated + 1,
        rows: {},
        newest: '',
        trainingWeights: [],
        hasPrediction: false,
    };
}

function onMessage(n: Net, h: Happening): Net {
    const m = h.message;
    switch (m?.$typeName) {
        case 'attention.Text':
            return onText(n, m as Text);
        case 'attention.Word':
            return { ...n, read: (m as Word).place, hasPrediction: false };
        case 'attention.Match':
            return onScore(n, m as Match, h.ordinal);
        case 'attention.Look':
            return onAttentionRow(n, m as Look, h.ordinal);
        case 'attention.Guess':
            return onPrediction(n, m as Guess, h.ordinal);
        case 'attention.Head':
            return onHeadVectors(n, m as Head);
        case 'attention.Attended':
            return { ...n, manualHead: m as Attended };
        case 'attention.Written':
            return onWordGenerated(n, m as Written);
        case 'attention.Step':
            return onTrainingStep(n, m as Step, h.ns);
        case 'attention.Test':
            return onTest(n, m as Test);
        case 'attention.View':
            return onSnapshot(n, m as View);
        default:
            return n;
    }
}

function applySettings(n: Net, settings: readonly { key: string; value: string }[]): Net {
    const value = (key: string): string | undefined => settings.find((p) => p.key === key)?.value;
    return {
        ...n,
        tested: undefined,
        disabledLayer: Number(value('cut') ?? n.disabledLayer),
        disabledHead: Number(value('cut_head') ?? n.disabledHead),
        mask: (value('mask') ?? String(n.mask)) === 'true',
    };
}

export function apply(s: Attention, h: Happening): Attention {
    const old = s.nets[h.node];
    if (h.body === 'trace' || h.body === 'view') {
        if (!h.message?.$typeName.startsWith('attention.')) return s;
        return { nets: { ...s.nets, [h.node]: { ...onMessage(old ?? initialNet(h.node), h), event: h.ordinal } } };
    }
    const body = h.event.body;
    if (body.case === 'start') {
        const instance = body.value.instances.find((i) => i.protocol === 'attention');
        return instance
            ? {
                  nets: {
                      ...s.nets,
                      [h.node]: {
                          ...applySettings(initialNet(h.node), instance.settings),
                          flaws: instance.flaws,
                          event: h.ordinal,
                      },
                  },
              }
            : s;
    }
    return body.case === 'setting' && old
        ? {
              nets: {
                  ...s.nets,
                  [h.node]: { ...applySettings(old, body.value.settings), rows: {}, newest: '', trainingWeights: [] },
              },
          }
        : s;
}

export const attention: Reducer<Attention> = {
    kinds: [
        'start',
        'view',
        'setting',
        'attention.Text',
        'attention.Word',
        'attention.Match',
        'attention.Look',
        'attention.Guess',
        'attention.Head',
        'attention.Attended',
        'attention.Written',
        'attention.Step',
        'attention.Test',
    ],
    initial,
    apply,
};
