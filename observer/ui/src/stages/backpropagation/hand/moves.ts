// The learner's moves, and whether the network is still working on one.
import { isRunning } from '../../../hand/state';
import type { Net } from '../backpropagation';
import { lastSum, type Edge } from '../network';
import type { State } from './history';

export type Weight = Omit<Edge, 'at'>; // `from` is -1 for a bias.

export const netOf = (s: State): Net | undefined => s.stage.nets[1];
const lastLine = (s: State): string => s.commands.at(-1)?.line ?? '';
const position = ({ layer, to, from }: Weight): string => `${layer} ${to + 1} ${from + 1}`;

export const pick = (index: number): string[] => [`do n1 pick ${index + 1}`, 'do n1 forward'];
export const open = (weight: Weight): string => `do n1 nudge ${position(weight)}`;
export const train = (updates: number): string => `do n1 continue ${updates}`;
export const reset = 'do n1 train 0';
export const setRate = (rate: number): string => `set n1 rate=${rate}`;
export const setHidden = (sizes: readonly number[]): string => `set n1 hidden=${sizes.join()}`;
export const updateOnPoint = ['do n1 step', 'do n1 forward'];

/** Both passes run again, so that the open chain rule stays up to date. */
export const edit = (weight: Weight, amount: number): string[] => [
    `do n1 adjust ${position(weight)} ${amount}`,
    'do n1 back 0',
];

/** It counts from the latest command, because a quick click may come before that command's events. */
function pickNext(s: State, wanted: (net: Net, index: number) => boolean): string[] | undefined {
    const net = netOf(s);
    const latest = s.commands.findLast(({ line }) => line.startsWith('do n1 pick '));
    const first = Number(latest?.line.split(' ').at(-1)) || 0;
    const index = net?.labels.map((_, i) => (first + i) % net.labels.length).find((i) => wanted(net, i));
    return index === undefined ? undefined : pick(index);
}

const isOnWrongSide = ({ sizes, activation, weights, points, labels }: Net, i: number): boolean =>
    Number(lastSum(sizes, activation, weights, points.slice(2 * i, 2 * i + 2)) > 0) !== labels[i];
export const nextPoint = (s: State): string[] | undefined => pickNext(s, () => true);
export const nextMistake = (s: State): string[] | undefined => pickNext(s, isOnWrongSide);

/** The layer at which the latest command ends the backward pass, or Infinity if it is another command. */
const backwardGoal = (s: State): number => Number(/^do n1 back (\d+)$/.exec(lastLine(s))?.[1] ?? Infinity) + 1;

export function stepBack(s: State): string | undefined {
    const done = Math.min(s.stage.reached, backwardGoal(s), netOf(s)?.sizes.length ?? 0);
    return s.stage.picked && done > 1 ? `do n1 back ${done - 2}` : undefined;
}

/** The neuron of the open weight, or else the one with the largest of the newest error signals. */
export function explainedNeuron(net: Net, { picked, reached }: State['stage']): Weight | undefined {
    if (!picked) return undefined;
    const layer = Math.max(1, reached - 1);
    const sizes = net.blame[layer]?.map((signal) => Math.abs(signal ?? 0));
    return net.push ?? (sizes?.length ? { layer, to: sizes.indexOf(Math.max(...sizes)), from: 0 } : undefined);
}

export const isTraining = (s: State): boolean =>
    isRunning(s, 1) &&
    !netOf(s)?.broken &&
    s.commands.some(({ line, event }) => event > s.stage.idleAt && line.startsWith('do n1 continue'));

export function isBusy(s: State): boolean {
    if (!isRunning(s, 1) || netOf(s)?.broken) return false;
    const hasLoss = (netOf(s)?.lossEvent ?? 0) > (s.stage.change?.event ?? 0) && !Number.isNaN(netOf(s)?.loss);
    const isPassing = lastLine(s) === 'do n1 forward' ? !hasLoss : s.stage.reached > backwardGoal(s);
    return isTraining(s) || (s.stage.picked && isPassing);
}

/** A move during training would take effect after an unknown number of updates, so Undo could not repeat it. */
export const whyWait = (s: State): string | false => isTraining(s) && 'Wait until training has finished.';
export const whyNoPoint = (s: State): string | false => whyWait(s) || (!s.stage.picked && 'Pick a point first.');

export const formatLoss = (loss: number): string => loss.toFixed(loss < 10 ? 3 : 1);
