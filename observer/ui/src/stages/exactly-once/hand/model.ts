// The state and the moves of a worker that is stepped by hand.
import { extend } from '../../../hand/extend';
import { countGiven, type HandState } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import { Transaction_State } from '../../../wire/gen/kafka_pb';
import { Stepped_Next as Next, type Began, type Stepped } from '../../../wire/gen/worker_pb';
import { transactionOutcome } from '../../kafka/client-traffic';
import { producer, readBy, withClients, type Clients } from '../../kafka/hand/clients';
import { keyColor } from '../../kafka/partition/layout';
import { logRecords, topicPartitions, type ConsumedRecord, type LogRecord } from '../../kafka/topics';
import { nodeSetting, pipeline, type Pipeline } from '../pipeline';

export type Step = Next | 'start';

/** One run of the worker's process. It begins when the worker has looked up its offset. */
interface Run {
    guarantee: string;
    steps: readonly { step: Next; offset: number }[];
    killed: boolean;
}

interface Stepping {
    runs: readonly Run[];
    next: Step;
    position?: number | undefined; // The offset of the order that the worker holds or will read next.
    resumed?: { offset: number; event: number }; // Where the worker last started.
}

export type Billing = Pipeline & Clients & Stepping;
export type State = HandState<Billing>;

export const [worker, consumer] = [3, 4];
const items = ['tea', 'pie', 'cake', 'soup', 'milk', 'cola', 'rice', 'jam']; // The lab starts with the first three.

function recordStep(s: Billing): Run[] {
    const run = s.runs.at(-1);
    if (s.next === 'start' || !run)
        return [...s.runs, { guarantee: nodeSetting(s, worker, 'processing_guarantee'), steps: [], killed: false }];
    return s.runs.with(-1, { ...run, steps: [...run.steps, { step: s.next, offset: s.position ?? 0 }] });
}

function apply(s: Billing, h: Happening): Billing {
    const { body } = h.event;
    if (body.case === 'exit' && body.value.node === worker)
        return { ...s, runs: s.runs.map((run) => ({ ...run, killed: true })), next: 'start', position: undefined };
    if (h.type === 'worker.Began') {
        const offset = Number((h.message as Began).offset);
        return { ...s, position: offset, resumed: { offset, event: h.ordinal } };
    }
    if (h.type !== 'worker.Stepped') return s;
    const { next } = h.message as Stepped;
    const finished = next === Next.FETCH && s.next !== 'start' ? s.working[worker]?.offset : undefined;
    return { ...s, next, runs: recordStep(s), position: finished === undefined ? s.position : finished + 1 };
}

export const reducer = extend<Pipeline & Clients, Stepping>(withClients(pipeline), {
    kinds: ['worker.Stepped'],
    initial: { next: 'start', runs: [] },
    apply,
});

export function recordsIn(s: State, topic: string): readonly LogRecord[] {
    const [p] = topicPartitions(s.stage, topic);
    return p ? logRecords(p) : [];
}

export function hueOf(s: State, item: string): string {
    const order = recordsIn(s, 'orders').find(({ value }) => value === item);
    return keyColor(order?.offset ?? 0);
}

/** A bill's key names its order's partition and offset. */
const isFor = (order: LogRecord) => (bill: { key: string }) => bill.key === `0/${order.offset}`;
export const outcomeOf = (s: State, bill: LogRecord): string =>
    transactionOutcome(s.stage.traffic, 'bills', 0, bill.offset);
export const billsFor = (s: State, order: LogRecord): LogRecord[] => recordsIn(s, 'bills').filter(isFor(order));
export const receivedFor = (s: State, order: LogRecord): ConsumedRecord[] => readBy(s, consumer).filter(isFor(order));

/** Whether the worker has resumed behind an order that has no valid bill. */
export const wasSkipped = (s: State, order: LogRecord): boolean =>
    order.offset < (s.stage.resumed?.offset ?? 0) &&
    billsFor(s, order).every((bill) => outcomeOf(s, bill) === 'aborted');

export const guaranteeOf = (s: State): string => nodeSetting(s.stage, worker, 'processing_guarantee');
export const hasOpenTransaction = (s: State): boolean => s.stage.transaction === Transaction_State.ONGOING;
export const heldOrder = (s: State): LogRecord | undefined =>
    s.stage.next === 'start' || s.stage.next === Next.FETCH
        ? undefined
        : recordsIn(s, 'orders')[s.stage.position ?? -1];
export const hasNoOrder = (s: State): boolean =>
    s.stage.next === Next.FETCH && (s.stage.position ?? 0) >= recordsIn(s, 'orders').length;

export const step = `do n${worker} step`;
export const restartWith = (guarantee: string): string[] => [
    `set n${worker} processing_guarantee=${guarantee}`,
    `restart n${worker}`,
];

export function placeOrder(s: State): string {
    const count = 3 + countGiven(s, 'send');
    const round = Math.floor(count / items.length);
    return `do n${producer} send - ${items[count % items.length]}${round > 0 ? round + 1 : ''}`;
}
