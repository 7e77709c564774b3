// Chooses the workers and periods that the picture of crashes compares.
import type { PictureProps } from '../../../walk/picture';
import { findNodes, findWorkers, type Pipeline } from '../pipeline';

export interface WorkPeriod {
    title: string;
    guarantee: string | undefined;
    node: number;
    fromNs: number;
    toNs: number;
}

/** Returns a worker's steps for one order, in the order that its processing guarantee requires. */
export function plannedSteps(guarantee: string | undefined): ('read' | 'write' | 'save' | 'commit')[] {
    if (guarantee === 'at-most-once') return ['read', 'save', 'write'];
    return guarantee === 'exactly-once' ? ['read', 'write', 'save', 'commit'] : ['read', 'write', 'save'];
}

export const bothWorkers = (s: Pipeline, fromNs: number): WorkPeriod[] =>
    Object.entries({ 'at-least-once': 'Without a transaction', 'exactly-once': 'With a transaction' }).map(
        ([guarantee, title]) => ({ title, guarantee, node: findWorkers(s, guarantee)[0] ?? 0, fromNs, toNs: Infinity }),
    );

/** Returns the sandbox's current attempt, followed by the previous one. */
export function latestAttempts(s: Pipeline, props: Pick<PictureProps<Pipeline>, 'attempt' | 'sandbox'>): WorkPeriod[] {
    const [node = 0] = findNodes(s, 'worker');
    const guarantee = props.sandbox?.dials.guarantee;
    const previous = (props.sandbox?.earlier ?? []).slice(-1).map(({ number, dials, fromNs, toNs }) => ({
        title: `Attempt ${number}: ${dials.guarantee ?? ''}`,
        guarantee: dials.guarantee,
        node,
        fromNs,
        toNs,
    }));
    const fromNs = props.attempt?.value ? props.attempt.fromNs : Infinity;
    return [{ title: `The ${guarantee ?? ''} worker`, guarantee, node, fromNs, toNs: Infinity }, ...previous];
}
