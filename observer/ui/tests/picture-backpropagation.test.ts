import { create, type Message } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import type { Happening } from '../src/model/happening';
import { apply, backpropagation, type Backpropagation } from '../src/stages/backpropagation/backpropagation';
import { bend, lastSum, offsetOf, steepness } from '../src/stages/backpropagation/network';
import {
    chainFromHiddenNeuronToLoss,
    multiplySlopes,
    nudgeEffect,
    chainFromWeightToLoss,
} from '../src/stages/backpropagation/picture/chain';
import { formatRatio } from '../src/stages/backpropagation/chapters/depth';
import { drawScene, parts } from '../src/stages/backpropagation/picture/choose-scene';
import { motionProgress } from '../src/stages/backpropagation/picture/flow';
import { firstNeuronErrorTerms } from '../src/stages/backpropagation/picture/signals';
import { lossAtRate, meanLoss } from '../src/stages/backpropagation/picture/training';
import { Sketch } from '../src/stages/shared/sketch/sketch';
import { ExampleSchema, LayerSchema, NetworkSchema, StepSchema } from '../src/wire/gen/backpropagation_pb';

const replay = (...messages: Message[]): Backpropagation =>
    messages.reduce<Backpropagation>(
        (state, message, ordinal) => apply(state, { ordinal, node: 1, ns: 0, body: 'trace', message } as Happening),
        backpropagation.initial,
    );

// One input, one tanh neuron and the output neuron. The only example has the input 1 and the class 1.
const weights = [0.5, 0, -2, 0];
const hidden = Math.tanh(0.5);
const forward = [
    create(NetworkSchema, { sizes: [1, 1, 1], weights, points: [1, 0], labels: [1] }),
    create(ExampleSchema, { step: 1n, label: 1, inputs: [1] }),
    create(LayerSchema, { step: 1n, layer: 1, sums: [0.5], values: [hidden] }),
    create(LayerSchema, { step: 1n, layer: 2, sums: [-2 * hidden], values: [bend(1, -2 * hidden)] }),
];

describe('the pictures of backpropagation', () => {
    const net = replay(...forward).nets[1]!;
    const numericalGradient = (index: number): number => {
        const nudged = (by: number): number[] => weights.map((weight, i) => weight + (i === index ? by : 0));
        return (meanLoss(net, nudged(1e-6)) - meanLoss(net, nudged(-1e-6))) / 2e-6;
    };

    it('draw slopes whose product is the gradient', () => {
        expect(multiplySlopes(chainFromWeightToLoss(net, 0)!.links)).toBeCloseTo(
            numericalGradient(offsetOf(net.sizes, 2)),
            6,
        );
        // A neuron's sum has the same gradient as its bias.
        expect(multiplySlopes(chainFromHiddenNeuronToLoss(net, 0)!.links)).toBeCloseTo(numericalGradient(1), 6);
    });

    it('show the true effect of a nudge, even where the slope is a poor estimate', () => {
        const change = meanLoss(net, [0.5, 0, 1, 0]) - meanLoss(net, weights);
        expect(nudgeEffect(chainFromWeightToLoss(net, 0)!, 3, 3)).toBeCloseTo(change, 9);
    });

    it('pass a gradient back to a hidden neuron', () => {
        const { terms, slope } = firstNeuronErrorTerms({ ...net, blame: [[], [], [numericalGradient(3)]] }, 1);
        expect(terms).toHaveLength(1);
        expect(terms[0]! * slope).toBeCloseTo(numericalGradient(1), 6);
    });

    it('draw functions that lead from each value to the next, with the slope that is printed', () => {
        for (const { values, links } of [chainFromWeightToLoss(net, 0)!, chainFromHiddenNeuronToLoss(net, 0)!])
            links.forEach(({ f, slope }, i) => {
                const x = values[i]![1];
                expect(f(x)).toBeCloseTo(values[i + 1]![1], 9);
                expect((f(x + 1e-6) - f(x - 1e-6)) / 2e-6).toBeCloseTo(slope, 5);
            });
    });

    it('keep the first and the newest update, and find the loss along the newest', () => {
        const steps = [
            [0.5, 0, -1, 0],
            [0.5, 0, 1, 0],
        ].map((after, i) => create(StepSchema, { step: BigInt(i + 1), weights: after, gradient: [0, 0, -2, 0] }));
        const trained = replay(...forward, ...steps).nets[1]!;
        expect(trained.first).toMatchObject({ before: weights, after: [0.5, 0, -1, 0] });
        expect(lossAtRate(trained, trained.newest!, 1)).toBeCloseTo(meanLoss(trained, trained.weights), 12);
    });

    it('know the slope of each activation function', () => {
        for (const activation of [0, 1, 3]) {
            const slope = (bend(activation, 0.3 + 1e-6) - bend(activation, 0.3 - 1e-6)) / 2e-6;
            expect(steepness(activation, bend(activation, 0.3))).toBeCloseTo(slope, 6);
        }
        expect([steepness(2, 0), steepness(2, 0.4)]).toEqual([0, 1]);
        expect(lastSum([1, 1, 1], 3, [2, 0, 3, 1], [1])).toBe(7);
    });

    it('write small ratios as fractions', () => {
        expect([0.000359, 0.401, 1].map(formatRatio)).toEqual(['1/2,800', '1/2.5', '1.0']);
    });

    it('show one layer of error signals at a time, and the finished pass when motion is reduced', () => {
        const state = { nets: { 1: { ...net, blame: [[], [0.25], [-0.75]] } } };
        const signalsAt = (read: number): string[] => {
            const sketch = new Sketch(390, 400, new Set(['backward', 'passes']));
            drawScene(sketch, state, { at: 'passes', progress: motionProgress(read) });
            return [...sketch.layers.values()]
                .flat()
                .flatMap((shape) => ('text' in shape && /\d\.\d/.test(shape.text) ? [shape.text] : []));
        };
        expect([2.1, 2.9, 2].map(signalsAt)).toEqual([['−0.75'], ['0.25'], ['0.25']]);
    });

    it.each(parts)('draw %s at every moment without an undefined number', (part) => {
        for (let count = 0; count <= forward.length; count++) {
            const sketch = drawScene(new Sketch(390, 400, new Set([part])), replay(...forward.slice(0, count)), {
                at: part,
                progress: 0.5,
            });
            expect(JSON.stringify([...sketch.layers.values()])).not.toMatch(/NaN|undefined|null/);
        }
    });
});
