// What the puzzles need beside the stage's state: the held-out points, and what each change did to the losses.
import { extend } from '../../../hand/extend';
import type { HandState } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import {
    Phase,
    type Example,
    type Fit,
    type Layer,
    type Loss,
    type Network,
    type Step,
} from '../../../wire/gen/backpropagation_pb';
import { backpropagation, type Backpropagation, type Net } from '../backpropagation';

export interface Measurement {
    step: number;
    event: number;
    fit: Fit;
}

export interface Change {
    cause: 'edit' | 'point' | 'batch'; // An edit, an update on the picked point, or an update on a batch.
    event: number;
    from: number; // The training loss before and after the change.
    to: number;
    pointLoss: number; // The picked point's loss before the change, or NaN.
}

interface History {
    heldOut: Pick<Net, 'points' | 'labels'>;
    measurements: readonly Measurement[]; // Since the weights were reset.
    change: Change | undefined; // The latest one, until a point is picked.
    rise: Change | undefined; // The latest update on all points that raised the training loss, since the reset.
    picked: boolean;
    isRight: boolean; // Whether the picked point is labeled correctly.
    edited: readonly string[]; // The weights that were edited since the picked point was first labeled wrongly.
    wasWrong: boolean;
    /** The picked point's error signals when they first reached layer 1, and the weights that were edited since. */
    firstPass: { signals: readonly number[]; edited: readonly string[] } | undefined;
    gradients: readonly number[]; // The picked point's, which are valid from the layer `reached` on.
    reached: number;
    reachedAt: number;
    idleAt: number; // The latest event that ended or prevented training.
}

export type Workbench = Backpropagation & History;
export type State = HandState<Workbench>;

const measurementsKept = 600;
export const visibleRise = 0.001; // The page shows three decimals.
const unpicked = {
    picked: false,
    isRight: false,
    edited: [],
    wasWrong: false,
    firstPass: undefined,
    reached: Infinity,
};
const initial: History = {
    ...unpicked,
    ...{ heldOut: { points: [], labels: [] }, measurements: [], change: undefined, rise: undefined },
    ...{ gradients: [], reachedAt: 0, idleAt: 0 },
};

/** A long run keeps one measurement for each short range of steps. */
function measured(old: readonly Measurement[], next: Measurement): Measurement[] {
    const range = (m?: Measurement): number => Math.ceil(((m?.step ?? NaN) / (next.step + 1)) * (measurementsKept / 2));
    return [...(old.length < measurementsKept ? old : old.filter((m, i) => range(m) !== range(old[i - 1]))), next];
}

function withChange(
    before: Workbench,
    cause: Change['cause'],
    next: Measurement,
): Partial<History> & { change: Change } {
    const from = before.measurements.at(-1)?.fit.trainingLoss ?? NaN;
    const pointLoss = before.nets[1]?.loss ?? NaN;
    const change = { cause, event: next.event, from, to: next.fit.trainingLoss, pointLoss };
    return { change, measurements: measured(before.measurements, next), reached: Infinity };
}

function onNetwork({ heldOutPoints, heldOutLabels, fit }: Network, event: number): History {
    return {
        ...initial,
        heldOut: { points: heldOutPoints, labels: heldOutLabels },
        measurements: fit ? [{ step: 0, event, fit }] : [],
        idleAt: event,
    };
}

function onExample(before: Workbench, { adjustment, index, step }: Example, event: number): Partial<History> {
    if (adjustment?.fit) {
        const name = [adjustment.layer, adjustment.to, adjustment.from].join();
        const edited = before.wasWrong ? [...new Set([...before.edited, name])] : [];
        const firstPass = before.firstPass && {
            ...before.firstPass,
            edited: [...new Set([...before.firstPass.edited, name])],
        };
        return {
            ...withChange(before, 'edit', { step: Number(step) - 1, event, fit: adjustment.fit }),
            edited,
            firstPass,
        };
    }
    // A forward pass that follows a change reports the same point again.
    const repeats = before.picked && before.nets[1]?.index === index;
    const followsChange = repeats && (before.change?.event ?? 0) > (before.nets[1]?.lossEvent ?? 0);
    return followsChange ? {} : { ...unpicked, picked: true, change: undefined, idleAt: event };
}

function onStep(s: Workbench, before: Workbench, { fit, step }: Step, event: number): Partial<History> | undefined {
    const net = s.nets[1];
    if (!fit || !net) return undefined;
    const { picked } = before;
    const next = withChange(before, picked ? 'point' : 'batch', { step: Number(step), event, fit });
    const isExact = !picked && Number(net.batchSize) === net.labels.length && net.optimizer === 'sgd';
    const rise = isExact && next.change.to > next.change.from + visibleRise ? next.change : s.rise;
    return { ...unpicked, ...next, picked, rise };
}

const startsTraining = ({ event: { body } }: Happening): boolean =>
    body.case === 'order' && body.value.verb === 'continue';

function apply(s: Workbench, h: Happening, before: Workbench): Partial<History> | undefined {
    switch (h.type) {
        case 'backpropagation.Network':
            return onNetwork(h.message as Network, h.ordinal);
        case 'backpropagation.Example':
            return onExample(before, h.message as Example, h.ordinal);
        case 'backpropagation.Loss':
            return { isRight: (h.message as Loss).right, wasWrong: s.wasWrong || !(h.message as Loss).right };
        case 'backpropagation.Layer': {
            const { phase, layer } = h.message as Layer;
            const gradients = s.nets[1]?.gradient ?? [];
            const signals = s.nets[1]?.blame[1];
            const firstPass = s.firstPass ?? (signals?.length ? { signals, edited: [] } : undefined);
            return phase === Phase.GRADIENT
                ? { firstPass, gradients, reached: layer, reachedAt: h.ordinal }
                : { firstPass };
        }
        case 'backpropagation.Step':
            return onStep(s, before, h.message as Step, h.ordinal);
        case 'backpropagation.Trained':
        case 'backpropagation.OrderRefused':
            return { idleAt: h.ordinal };
        default:
            return startsTraining(h) ? unpicked : undefined;
    }
}

export const workbench = extend(backpropagation, {
    kinds: ['order', 'backpropagation.Trained', 'backpropagation.OrderRefused'],
    initial,
    apply,
});
