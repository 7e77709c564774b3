// Chooses the workers and periods that the picture of crashes compares.
import type { PictureProps } from '../../../walk/picture';
import type { RowRecord } from '../../kafka/partition/layout';
import { logRecords, topicPartitions } from '../../kafka/topics';
import { findNodes, findWorkers, topicRecords, type Pipeline, type WorkerStep } from '../pipeline';

export interface WorkPeriod {
    title: string;
    guarantee: string | undefined;
    node: number;
    fromNs: number;
    toNs: number;
    // Only a sandbox's attempt has this. `order` is the offset of its order, or -1 if the broker has not stored it.
    attempt?: { order: number; endedNs: number };
}

/** Returns a worker's steps for one order, in the order that its processing guarantee requires. */
export function plannedSteps(guarantee: string | undefined): ('read' | 'write' | 'save' | 'commit')[] {
    if (guarantee === 'at-most-once') return ['read', 'save', 'write'];
    return guarantee === 'exactly-once' ? ['read', 'write', 'save', 'commit'] : ['read', 'write', 'save'];
}

/** Returns the worker's steps in a period. An attempt omits other orders, and any crash after its work was done. */
export function stepsDuring(s: Pipeline, { node, guarantee, fromNs, toNs, attempt }: WorkPeriod): WorkerStep[] {
    const all = s.steps.filter((one) => one.node === node && one.ns >= fromNs && one.ns <= toNs);
    if (!attempt) return all.map((one) => one.step);
    const own = all.filter((one) => one.step === 'crash' || one.step === 'resume' || one.order === attempt.order);
    const doneNs = own.find((one) => one.step === plannedSteps(guarantee).at(-1))?.ns ?? Infinity;
    return own.filter((one) => one.ns <= Math.max(doneNs, attempt.endedNs)).map((one) => one.step);
}

/** Returns a period's bills and their markers. The next period can begin with a marker, if it aborts before billing. */
export function billsDuring(
    s: Pipeline,
    topic: string,
    { fromNs, toNs }: Pick<WorkPeriod, 'fromNs' | 'toNs'>,
): RowRecord[] {
    const entries = topicPartitions(s, topic).flatMap(logRecords);
    const [first = Infinity, nextBill = Infinity] = [fromNs, toNs].map(
        (ns) => entries.find(({ at }) => at >= ns)?.offset,
    );
    const nextMarker = s.traffic.markers.find((one) => one.topic === topic && one.ns >= toNs)?.offset ?? Infinity;
    return topicRecords(s, topic).filter(({ offset }) => offset >= first && offset < Math.min(nextBill, nextMarker));
}

export const bothWorkers = (s: Pipeline, fromNs: number): WorkPeriod[] =>
    Object.entries({ 'at-least-once': 'Without a transaction', 'exactly-once': 'With a transaction' }).map(
        ([guarantee, title]) => ({ title, guarantee, node: findWorkers(s, guarantee)[0] ?? 0, fromNs, toNs: Infinity }),
    );

/** Returns the sandbox's current attempt, followed by the previous one unless a fault disturbed it. */
export function latestAttempts(s: Pipeline, props: Pick<PictureProps<Pipeline>, 'attempt' | 'sandbox'>): WorkPeriod[] {
    const [node = 0] = findNodes(s, 'worker');
    const periods = (props.sandbox?.earlier ?? []).map(({ number, dials: { guarantee }, fromNs, toNs }) => ({
        title: `Attempt ${number}: ${guarantee ?? ''}`,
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
    const orders = topicPartitions(s, 'orders').flatMap(logRecords);
    return periods
        .slice(props.sandbox?.earlier[periods.length - 2]?.disturbed ? -1 : -2)
        .reverse()
        .map((period) => {
            const toNs = endOf(period.toNs) - 1;
            const order = orders.find(({ at }) => at >= period.fromNs && at <= toNs)?.offset ?? -1;
            const title = order < 0 ? period.title : `${period.title}, order ${order}`;
            return { ...period, title, node, toNs, attempt: { order, endedNs: period.toNs } };
        });
}
