import { expect, it } from 'vitest';
import hand from '../src/stages/backpropagation/hand/hand';
import {
    edit,
    netOf,
    nextPoint,
    open,
    pick,
    reset,
    setHidden,
    setRate,
    stepBack,
    train,
    updateOnPoint,
} from '../src/stages/backpropagation/hand/moves';
import { edgesOf, lastSum } from '../src/stages/backpropagation/network';
import type { View } from '../src/wire/gen/backpropagation_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';

const lab = 'backpropagation';
const firstWeight = { layer: 1, to: 1, from: 0 };
const outputBias = { layer: 3, to: 0, from: -1 };

testSolutions(lab, hand);

it('does not take an update on one point for an overshoot', async () => {
    const { lesson, nearMiss } = await tryPuzzle(lab, hand, 'overshoot', [setRate(30), nextPoint, updateOnPoint]);
    expect(lesson).toBe('');
    expect(nearMiss).toContain('only one point');
});

it('accepts an overshoot in the middle of training, after a point was picked', async () => {
    const { lesson, story } = await tryPuzzle(lab, hand, 'overshoot', [nextPoint, setRate(3), train(100)]);
    expect(lesson, story).toContain('overshot');
});

it('says when the steps are too short', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'descend', [setRate(0.3), train(100)]);
    expect(nearMiss).toContain('longer steps');
});

it('judges a descent only when its training has finished', async () => {
    const moves = [setRate(30), train(1), reset, setRate(1), train(100)];
    const { lesson, nearMiss } = await tryPuzzle(lab, hand, 'descend', moves);
    expect(lesson).toBe('');
    expect(nearMiss).toContain('shorter steps');
});

it('accepts an edit of one hidden weight, but not of two weights', async () => {
    const [fix, extra] = [edit(firstWeight, 1), edit(outputBias, 0.1)];
    expect((await tryPuzzle(lab, hand, 'edit', [pick(3), fix])).lesson).not.toBe('');
    expect((await tryPuzzle(lab, hand, 'edit', [pick(3), extra, fix])).nearMiss).toContain('2 weights');
});

it.each([
    ['incoming sum', [edit(firstWeight, 0.1)]],
    ['Another neuron', [edit({ layer: 3, to: 0, from: 1 }, -3)]],
    ['2 weights', [edit(outputBias, 0.1), edit({ layer: 2, to: 1, from: 1 }, -1)]],
])('gives no credit for an edit that ignores the chain rule: %s', async (reason, edits) => {
    const { nearMiss, story } = await tryPuzzle(lab, hand, 'chain-rule', [pick(3), stepBack, stepBack, ...edits]);
    expect(nearMiss, story).toContain(reason);
});

it('says that inactive ReLUs block gradients', async () => {
    const moves = ['set n1 activation=relu', pick(6), stepBack, stepBack, stepBack];
    const { story } = await tryPuzzle(lab, hand, 'backward', moves);
    expect(story).toMatch(/inactive ReLU .* 13 of the 20 weights/);
    expect(story).not.toContain('Every weight');
});

it('says why a linear network cannot overfit', async () => {
    const { nearMiss, story } = await tryPuzzle(lab, hand, 'overfit', ['set n1 activation=linear', train(100)]);
    expect(nearMiss).toContain('still');
    expect(story).toContain('straight boundary');
});

it('shows gradients that match finite differences after an edit', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(pick(7), edit(firstWeight, 1));
    for (const edge of edgesOf(netOf(cluster.s)!.sizes)) {
        await cluster.make(open(edge));
        expect(cluster.s.stage.gradients[edge.at]).toBeCloseTo(netOf(cluster.s)!.push!.slope, 6);
    }
});

testRandomMoves(lab, hand, {
    kills: false,
    moves: (s) => [
        ...[nextPoint, pick(11), stepBack, train(1), train(20), reset, setRate(1), setHidden([4, 3]), 'restart n1'],
        ...(s.stage.picked ? [updateOnPoint, open(firstWeight), edit(firstWeight, -1), edit(outputBias, 0.1)] : []),
    ],
    async check(cluster) {
        for (const own of (await cluster.views<View>()).values()) {
            const { sizes, activation, weights, heldOutPoints, heldOutLabels } = own.network!;
            expect(netOf(cluster.s)?.weights).toEqual(weights);
            expect(cluster.s.stage.picked ? netOf(cluster.s)!.index + 1 : 0).toBe(own.picked);
            const losses = heldOutLabels.map((label, i) => {
                const sum = lastSum(sizes, activation, weights, heldOutPoints.slice(2 * i, 2 * i + 2));
                return Math.log1p(Math.exp(label ? -sum : sum));
            });
            const mean = losses.reduce((a, b) => a + b) / losses.length;
            expect(cluster.s.stage.measurements.at(-1)?.fit.heldOutLoss).toBeCloseTo(mean, 6);
        }
    },
});
