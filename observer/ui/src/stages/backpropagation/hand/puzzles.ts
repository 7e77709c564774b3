import type { Puzzle } from '../../../hand/hand';
import { short } from '../network';
import type { State, Workbench } from './history';
import {
    edit,
    formatLoss,
    isTraining,
    netOf,
    nextMistake,
    nextPoint,
    open,
    setHidden,
    setRate,
    stepBack,
    train,
} from './moves';

const outputBias = { layer: 3, to: 0, from: -1 };
const strongestPath = { layer: 2, to: 1, from: 1 };
const updatesAllowed = 100;
const targetLoss = 0.2;

const lossOf = (s: State): number => s.stage.measurements.at(-1)?.fit.trainingLoss ?? NaN;
const updatesOf = (s: State): number => s.stage.measurements.at(-1)?.step ?? 0;

/** What the edits did to the largest error signal of layer 1, and to the signs of the others. */
function reversal(
    s: State,
): { edits: number; neuron: number; from: number; to: number; othersKept: boolean } | undefined {
    const { firstPass, reached } = s.stage;
    if (!firstPass?.edited.length || reached > 1) return undefined;
    const [before, after] = [firstPass.signals, netOf(s)?.blame[1] ?? []];
    const sizes = before.map(Math.abs);
    const neuron = sizes.indexOf(Math.max(...sizes));
    const othersKept = before.every((signal, i) => i === neuron || signal * (after[i] ?? 0) >= 0);
    return { edits: firstPass.edited.length, neuron, from: before[neuron] ?? 0, to: after[neuron] ?? 0, othersKept };
}

export const puzzles: Puzzle<Workbench>[] = [
    {
        name: 'backward',
        goal: 'Pick a point, and send its error one layer back.',
        hint: 'Click a filled point, or press “Next point”. Then press “Back one layer”.',
        solved: ({ stage }, since) =>
            stage.reached < Infinity &&
            stage.reachedAt >= since &&
            'Each layer gets its error signals from the layer after it. Keep going, and one backward pass finds every gradient.',
        solution: [nextPoint, stepBack],
    },
    {
        name: 'edit',
        goal: 'Pick a point that the network gets wrong, and fix the prediction by editing a single weight.',
        hint: 'Send the error back, and click a line with a wide gold band. If its gradient is negative, increasing the weight lowers the loss.',
        solved: (s, since) =>
            s.stage.isRight &&
            s.stage.edited.length === 1 &&
            (netOf(s)?.lossEvent ?? 0) >= since &&
            'Moving a weight against its gradient lowers the loss. Gradient descent does that for every weight at once.',
        missed({ stage: { change, edited, wasWrong } }) {
            if (change?.cause !== 'edit') return false;
            if (!wasWrong)
                return 'This point was already labeled correctly. Pick one that lies in the other color’s region.';
            if (edited.length > 1)
                return `You have edited ${edited.length} weights. Pick a point again, and edit only one.`;
            return 'The prediction is still wrong. Move the weight against its gradient, or start over with a weight whose gradient is larger.';
        },
        solution: [
            nextMistake,
            stepBack,
            open({ ...outputBias, from: 0 }),
            open(outputBias),
            (s) => edit(outputBias, netOf(s)?.label ? 1 : -1),
        ],
    },
    {
        name: 'chain-rule',
        goal: 'Send a point’s error back to layer 1. Then edit one weight so that only the largest error signal δ in that layer changes its sign.',
        hint: 'Open that neuron, and find the product that dominates its incoming sum. One of its factors is the weight of an outgoing line, which you can click.',
        solved(s, since) {
            const r = reversal(s);
            return (
                r?.edits === 1 &&
                r.from * r.to < 0 &&
                r.othersKept &&
                s.stage.reachedAt >= since &&
                `The error signal went from ${short(r.from)} to ${short(r.to)}. The chain rule multiplies the weights and slopes along each path to the output and adds up the paths, so one factor can reverse what a neuron learns.`
            );
        },
        missed(s) {
            const r = reversal(s);
            if (!r) return false;
            if (r.edits > 1) return `You have edited ${r.edits} weights. Pick a point again, and edit only one.`;
            if (r.from === 0) return 'No error reached layer 1 from this point, so pick another one.';
            return r.othersKept
                ? `The δ of neuron ${r.neuron + 1} went from ${short(r.from)} to ${short(r.to)}. This activation function never has a negative slope, so the incoming sum has to change its sign.`
                : 'Another neuron’s δ changed its sign, because this edit also affects its paths to the output.';
        },
        solution: [
            nextMistake,
            stepBack,
            stepBack,
            open({ ...strongestPath, from: 0 }),
            open(strongestPath),
            edit(strongestPath, -1),
        ],
    },
    {
        name: 'overfit',
        goal: 'Make the network memorize its points. Get the training loss below 0.05 while the held-out loss is above 0.6.',
        hint: 'More neurons can bend the boundary around single points. Add some, and train for a long time.',
        solved: (s, since) =>
            s.stage.measurements
                .slice(-1)
                .some(({ event, fit }) => event >= since && fit.trainingLoss < 0.05 && fit.heldOutLoss > 0.6) &&
            'This is overfitting. The network has learned the noise in its training set, and only the held-out points reveal that.',
        missed(s) {
            if (s.stage.change?.cause !== 'batch' || isTraining(s)) return false;
            return lossOf(s) < 0.05
                ? 'The network also does well on the held-out points. Train further, or try data whose colors overlap.'
                : `The training loss is still ${formatLoss(lossOf(s))}. Train further, add neurons, or change the learning rate.`;
        },
        solution: [setHidden([4, 2]), setHidden([4, 3]), setRate(1), train(1000)],
    },
    {
        name: 'overshoot',
        goal: 'Training always steps downhill. Make it raise the training loss anyway.',
        hint: 'The gradient describes the loss only near the current weights. What decides how far an update moves them?',
        solved: ({ stage: { rise } }, since) =>
            rise &&
            rise.event >= since &&
            `The loss rose from ${formatLoss(rise.from)} to ${formatLoss(rise.to)}. The direction was downhill, but the step was so long that it overshot the valley.`,
        missed({ stage: { change } }, since) {
            if (!change || change.event < since || change.cause === 'edit') return false;
            return change.cause === 'point'
                ? 'That update followed the gradient of only one point’s loss. Train on all points instead.'
                : 'The loss did not rise, because the step was short enough for the gradient to be a good guide.';
        },
        solution: [setRate(30), train(1)],
    },
    {
        name: 'descend',
        goal: `Get the training loss below ${targetLoss} within ${updatesAllowed} updates, without letting it rise.`,
        hint: 'Long steps overshoot, but very short ones need too many updates. Try a learning rate in between.',
        solved: (s, since) =>
            !s.stage.rise &&
            !isTraining(s) &&
            s.stage.change?.cause === 'batch' &&
            s.stage.change.event >= since &&
            updatesOf(s) <= updatesAllowed &&
            lossOf(s) < targetLoss &&
            'The gradient gives the slope, but not how far that slope continues. You must therefore choose the learning rate by experiment.',
        missed(s) {
            const { rise, change } = s.stage;
            if (rise)
                return `An update raised the loss from ${formatLoss(rise.from)} to ${formatLoss(rise.to)}. Reset the weights, and take shorter steps.`;
            if (change?.cause !== 'batch' || isTraining(s)) return false;
            return (
                updatesOf(s) >= updatesAllowed &&
                `${updatesAllowed} updates were not enough. Reset the weights, and take longer steps.`
            );
        },
        solution: [setRate(0.7), train(100)],
    },
];
