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

/** Returns the sandbox's current attempt, followed by the previous one unless a fault disturbed it. */
export function latestAttempts(s: Pipeline, props: Pick<PictureProps<Pipeline>, 'attempt' | 'sandbox'>): WorkPeriod[] {
    const [node = 0] = findNodes(s, 'worker');
    const periods = (props.sandbox?.earlier ?? []).map(({ number, dials: { guarantee }, fromNs, toNs }, i, all) => ({
        // An order that a fault held up is billed in a later period.
        title: `Attempt ${number}${all[i - 1]?.disturbed ? ' and waiting orders' : ''}: ${guarantee ?? ''}`,
        guarantee,
        fromNs,
        toNs,
    }));
    if (props.attempt?.value || periods.length === 0) {
        const guarantee = props.sandbox?.dials.guarantee;
        const fromNs = props.attempt?.value ? props.attempt.fromNs : Infinity;
        periods.push({ title: `The ${guarantee ?? ''} worker`, guarantee, fromNs, toNs: Infinity });
    }
    // A period lasts until the next setup, because a repair can let the worker finish after the attempt has ended.
    const endOf = (toNs: number): number => s.setups.find((ns) => ns > toNs) ?? Infinity;
    return periods
        .slice(props.sandbox?.earlier[periods.length - 2]?.disturbed ? -1 : -2)
        .reverse()
        .map((period) => ({ ...period, node, toNs: endOf(period.toNs) - 1 }));
}
