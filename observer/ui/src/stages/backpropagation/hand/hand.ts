import type { Hand } from '../../../hand/hand';
import { many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import { Activation, Phase, type Layer, type Trained } from '../../../wire/gen/backpropagation_pb';
import type { Net } from '../backpropagation';
import { short } from '../network';
import { visibleRise, workbench, type State, type Workbench } from './history';
import { formatLoss, isBusy, isTraining, netOf, nextPoint, stepBack } from './moves';
import { puzzles } from './puzzles';

const fromTo = (from: number, to: number): string =>
    Number.isNaN(from) ? `to ${formatLoss(to)}` : `from ${formatLoss(from)} to ${formatLoss(to)}`;

function describeLoss({ stage: { change } }: State, net: Net): string {
    if (change)
        return `The ${change.cause === 'edit' ? 'edit' : 'update'} took this point’s loss ${fromTo(change.pointLoss, net.loss)}, and the training loss ${fromTo(change.from, change.to)}.`;
    const color = net.label ? 'green' : 'orange';
    const chance = short(Math.exp(-net.loss));
    return `Point ${net.index + 1} is ${color}, so its label is ${net.label}. The network gives ${color} a probability of p = ${chance}, and the loss is −ln p = ${formatLoss(net.loss)}.`;
}

function describeGradients(gradients: readonly number[], net: Net): string {
    const zeros = gradients.filter((gradient) => gradient === 0).length;
    if (zeros === 0) return 'Every weight now has a gradient, which is its input times its neuron’s error signal.';
    const isInactive = net.activation === Activation.RELU && net.values.slice(1, -1).flat().includes(0);
    const reason = isInactive
        ? 'An inactive ReLU has an output and a slope of 0'
        : 'One factor of 0 blocks a whole path';
    return `${reason}, so the gradient is 0 for ${zeros} of the ${gradients.length} weights.`;
}

function describeLayer({ phase, layer }: Layer, s: State, net: Net): string | undefined {
    if (phase !== Phase.GRADIENT || s.stage.change?.cause === 'edit') return undefined;
    if (layer === net.sizes.length - 1)
        return 'The output’s error signal δ is its prediction minus the label. It flows back along the weights. A wider gold band means a larger gradient.';
    return layer > 1
        ? `Each neuron in layer ${layer - 1} adds up the signals that flow back to it, and multiplies the sum by its activation’s slope. This is the chain rule.`
        : describeGradients(s.stage.gradients, net);
}

function diagnose({ flat, flatLayer, mistakes, firstLoss, finalLoss }: Trained, net: Net): string {
    if (mistakes === 0) return '';
    if (net.activation === Activation.RELU && flat === 1)
        return `Every ReLU in layer ${flatLayer} is dead. They output only zeros, so they pass no gradient back.`;
    if (finalLoss > firstLoss + visibleRise) return 'The learning rate is too high.';
    return net.activation === Activation.LINEAR ? 'Linear layers can only draw a straight boundary.' : '';
}

function describeTraining(trained: Trained, net: Net): string | undefined {
    const { steps, firstLoss, finalLoss, overflowed, mistakes } = trained;
    if (steps === 0n || overflowed) return undefined;
    return `The training loss went ${fromTo(firstLoss, finalLoss)}, and the network gets ${many(mistakes, 'filled point')} wrong. ${diagnose(trained, net)}`.trim();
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
            return `Nudging this weight changes the point’s loss by ${short(net.push?.slope ?? 0)} times the nudge. That ratio is the weight’s gradient.`;
        case 'backpropagation.Trained':
            return describeTraining(h.message as Trained, net);
        case 'backpropagation.Broken':
            return 'A number overflowed, so training stopped. Reset the weights.';
        default:
            return undefined;
    }
}

export default {
    reducer: workbench,
    puzzles,
    explain: describe,
    step: {
        move: (s) => (isTraining(s) ? undefined : (stepBack(s) ?? nextPoint(s))),
        impossible: 'Wait until training has finished.',
    },
    settled: (s) => !isBusy(s),
    longestMoveMs: 5100, // This covers 1000 updates, which are 5 ms apart.
} satisfies Hand<Workbench>;
