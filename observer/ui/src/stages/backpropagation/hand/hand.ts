import type { Hand } from '../../../hand/hand';
import { many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import { Phase, type Layer, type Trained } from '../../../wire/gen/backpropagation_pb';
import type { Net } from '../backpropagation';
import { short } from '../network';
import { workbench, type State, type Workbench } from './history';
import { formatLoss, isBusy, isTraining, netOf, nextPoint, stepBack } from './moves';
import { puzzles } from './puzzles';

const fromTo = (from: number, to: number): string =>
    Number.isNaN(from) ? `to ${formatLoss(to)}` : `from ${formatLoss(from)} to ${formatLoss(to)}`;

function describeLoss({ stage: { change } }: State, net: Net): string {
    if (change)
        return `The ${change.cause === 'edit' ? 'edit' : 'update'} took this point’s loss ${fromTo(change.pointLoss, net.loss)}, and the training loss ${fromTo(change.from, change.to)}.`;
    const green = Math.round(100 * (net.values.at(-1)?.[0] ?? 0));
    return `Point ${net.index + 1} is ${net.label ? 'green' : 'orange'}. The network gives green a probability of ${green}%, so the loss is ${formatLoss(net.loss)}.`;
}

function describeLayer({ phase, layer, values }: Layer, s: State, net: Net): string | undefined {
    if (phase !== Phase.GRADIENT || s.stage.change?.cause === 'edit') return undefined;
    return layer === net.sizes.length - 1
        ? `The output’s error signal δ is the prediction minus the label, which is ${short(values[0] ?? 0)}. Each of its weights now has a gradient.`
        : `The weights of layer ${layer} now have gradients. Each one is the weight’s input times its neuron’s error signal.`;
}

function describeTraining({ steps, firstLoss, finalLoss, overflowed }: Trained, s: State): string | undefined {
    const heldOut = s.stage.measurements.at(-1)?.fit.heldOutLoss;
    if (steps === 0n || overflowed || heldOut === undefined) return undefined;
    return `The training loss went ${fromTo(firstLoss, finalLoss)}. After ${many(Number(steps), 'update')} in all, the held-out loss is ${formatLoss(heldOut)}.`;
}

function describe(h: Happening, s: State, before: State): string | undefined {
    const net = netOf(s);
    if (!net) return undefined;
    if (h.body === 'setting' && net.rate !== netOf(before)?.rate) return `The learning rate is now ${net.rate}.`;
    switch (h.type) {
        case 'backpropagation.Network':
            return `The network starts again from its ${net.weights.length} initial weights.`;
        case 'backpropagation.Loss':
            return describeLoss(s, net);
        case 'backpropagation.Layer':
            return describeLayer(h.message as Layer, s, net);
        case 'backpropagation.Nudge':
            return `A tiny nudge to this weight changes the loss at a slope of ${short(net.push?.slope ?? 0)}.`;
        case 'backpropagation.Trained':
            return describeTraining(h.message as Trained, s);
        case 'backpropagation.Broken':
            return 'A number overflowed, so training stopped. Reset the weights.';
        default:
            return undefined;
    }
}

export default {
    reducer: workbench,
    puzzles,
    describe,
    step: {
        move: (s) => (isTraining(s) ? undefined : (stepBack(s) ?? nextPoint(s))),
        impossible: 'Wait until training has finished.',
    },
    settled: (s) => !isBusy(s),
} satisfies Hand<Workbench>;
