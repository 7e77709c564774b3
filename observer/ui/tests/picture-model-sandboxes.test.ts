import { create, type Message } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import type { Reducer } from '../src/model/fold';
import type { Happening } from '../src/model/happening';
import { attention } from '../src/stages/attention/attention';
import { drawScene as drawAttention } from '../src/stages/attention/picture/choose-scene';
import { backpropagation } from '../src/stages/backpropagation/backpropagation';
import { lastSum } from '../src/stages/backpropagation/network';
import { drawSandbox as drawTraining, networkUpTo } from '../src/stages/backpropagation/picture/sandbox';
import { Sketch } from '../src/stages/shared/sketch/sketch';
import { drawScene as drawTokens } from '../src/stages/tokenization-embeddings/picture/choose-scene';
import { tokenization } from '../src/stages/tokenization-embeddings/tokenization';
import { GuessSchema, HeadSchema, TextSchema } from '../src/wire/gen/attention_pb';
import { BrokenSchema, NetworkSchema, StepSchema } from '../src/wire/gen/backpropagation_pb';
import { EmbeddedSchema, EncodedSchema, OpenSchema, WordVectorsSchema } from '../src/wire/gen/tokenization_pb';

const replay = <S>(reducer: Reducer<S>, ...messages: Message[]): S =>
    messages.reduce(
        (state, message, ordinal) =>
            reducer.apply(state, { ordinal, node: 1, ns: 0, body: 'trace', message, event: { body: {} } } as Happening),
        reducer.initial,
    );

function encode(text: string): Message[] {
    const bytes = new TextEncoder().encode(text);
    const pieces = Array.from(bytes, (byte) => Uint8Array.of(byte));
    return [
        create(OpenSchema, { row: 1, text: bytes }),
        create(EncodedSchema, { row: 1, text: bytes, pieces, numbers: [...bytes] }),
    ];
}

const network = create(NetworkSchema, {
    sizes: [2, 2, 1],
    weights: [1, 2, 3, 4, 5, 6, 7, 8, 9],
    points: [1, 0],
    labels: [1],
});

it('shades a neuron by its own weighted sum', () => {
    const { sizes, weights } = networkUpTo(replay(backpropagation, network).nets[1]!, 1, 1);
    expect(lastSum(sizes, 0, weights, [10, 100])).toBe(3 * 10 + 4 * 100 + 6);
});

it('keeps the start of a long loss curve', () => {
    const steps = Array.from({ length: 900 }, (_, i) => create(StepSchema, { step: BigInt(i + 1), setLoss: 1 }));
    const { curve } = replay(backpropagation, network, ...steps).nets[1]!;
    expect([curve[0]?.step, curve.at(-1)?.step, curve.length <= 400]).toEqual([1, 900, true]);
});

describe.each([
    [390, 460],
    [1040, 740],
])('the AI pictures at %i by %i', (width, height) => {
    /** Returns the labels of a picture, after checking that every shape has a valid position. */
    function labels(draw: (s: Sketch) => unknown, part = 'sandbox'): string[] {
        const sketch = new Sketch(width, height, new Set([part]));
        draw(sketch);
        const shapes = [...sketch.layers.values()].flat();
        expect(
            shapes.filter((one) =>
                'd' in one
                    ? /NaN|Infinity/.test(one.d)
                    : !(one.x >= 0 && one.x <= width && one.y >= 0 && one.y <= height),
            ),
        ).toEqual([]);
        return shapes.flatMap((one) => ('text' in one ? one.text : []));
    }

    it('keep the loss curve of a finished run, but not of an interrupted one, when training overflows', () => {
        const steps = Array.from({ length: 300 }, (_, i) => create(StepSchema, { step: BigInt(i + 1), setLoss: 0.5 }));
        const begun = [network, ...steps.slice(0, 1)];
        const overflow = create(StepSchema, { step: 2n, setLoss: Infinity, weights: Array<number>(9).fill(NaN) });
        const events = [network, ...steps, ...begun, ...begun, overflow, create(BrokenSchema)];
        const net = replay(backpropagation, ...events).nets[1]!;
        const texts = labels((s) => drawTraining(s, net));
        expect(texts).toContain('A number overflowed');
        expect(texts.filter((text) => text.startsWith('rate'))).toHaveLength(2);
    });

    it('average the gradients over the current run only', () => {
        const step = (gradient: number): Message => create(StepSchema, { layers: [{ gradient }, { gradient }] });
        const net = replay(backpropagation, network, step(9), network, step(0.1), step(0.5)).nets[1]!;
        expect(labels((s) => drawTraining(s, net)).includes('← 0.30')).toBe(width > 390);
    });

    it.each([2, 24])('fit a text of %i words', (count) => {
        const state = replay(
            attention,
            create(TextSchema, { words: Array<string>(count).fill('こんにちは'), layers: 2, heads: 1 }),
        );
        expect(labels((s) => drawAttention(s, state))).toContain('Layer 2');
    });

    it('compute the attention weight of a clicked cell', () => {
        const state = replay(
            attention,
            create(TextSchema, { words: ['a', 'b'], layers: 1, heads: 1 }),
            create(GuessSchema, { looks: [1, 0, 0.269, 0.731] }),
            create(HeadSchema, { queries: [0, 0, 1, 2], keys: [4, -1, 2, 1], scale: 0.5 }),
        );
        const texts = labels((s) => drawAttention(s, state, { cell: { layer: 0, from: 1, to: 0 }, targets: [] }));
        expect(texts.join()).toMatch(/2.0 ÷ √4 = 1.00.*2.718 ÷ 10.11 = 27%/);
    });

    it('draw an analogy, and say when a word is missing', () => {
        const draw = (event: Message): string => labels((s) => drawTokens(s, replay(tokenization, event))).join();
        const words = ['a', 'b', 'c'].map((word, i) => ({ word, values: [i, i * i], subtracted: i === 1 }));
        const result = { terms: 3, sum: { values: [1, 3] }, answer: { word: 'd', values: [1, 2] } };
        expect(draw(create(WordVectorsSchema, { words, ...result }))).toContain('both arrows are a − b');
        expect(draw(create(WordVectorsSchema, { words: [{ word: 'xy' }] }))).toContain('not in the table');
        expect(draw(create(WordVectorsSchema, { words: [{ word: 'i' }] }))).toContain('omits one-letter words');
    });

    it.each([
        ['a', '1 token'],
        ['👍'.repeat(30), '120 tokens'],
    ])('count the tokens of %s', (text, count) => {
        const state = replay(tokenization, ...encode('earlier'), ...encode(text));
        expect(labels((s) => drawTokens(s, state))).toContain(`${count} with GPT-4`);
    });

    it('show the embedding of a clicked token, even if it is far down the list', () => {
        const text = 'abcdefghijklmnopqrstuvwxyz';
        const tokens = Array.from(text, (letter) => ({ values: [1], neighbors: [letter], similarities: [1] }));
        const state = replay(tokenization, ...encode(text), create(EmbeddedSchema, { tokens }));
        expect(labels((s) => drawTokens(s, state, 'embed', { token: 'z', targets: [] }))).toContain('“z” 1.00');
    });

    it('show the embedding that the captions discuss', () => {
        const text = 'abcdefghijklmnopqrstuvwxyz';
        const tokens = Array.from(text, (letter) => ({ values: [1], neighbors: [letter], similarities: [1] }));
        const state = replay(tokenization, ...encode(text), create(EmbeddedSchema, { tokens, example: 'z' }));
        expect(labels((s) => drawTokens(s, state, 'embed'))).toContain('“z” 1.00');
    });

    it('give every token an embedding in the summary', () => {
        const embedded = create(EmbeddedSchema, { tokens: [{ values: [1] }, { values: [-1], rare: true }] });
        const texts = labels((s) => drawTokens(s, replay(tokenization, ...encode('ab'), embedded)), 'pipeline');
        expect(texts.filter((text) => /^9[78]$/.test(text))).toEqual(['97', '98', '97', '98']);
    });
});
