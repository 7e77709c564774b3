import type { Puzzle } from '../../../hand/hand';
import { clientOf } from '../../kafka/hand/clients';
import type { LogRecord } from '../../kafka/topics';
import {
    billsFor,
    consumer,
    guaranteeOf,
    outcomeOf,
    receivedFor,
    recordsIn,
    restartWith,
    step,
    wasSkipped,
    worker,
    type Billing,
    type State,
} from './model';

const crash = [`kill n${worker}`, `restart n${worker}`];

/** The orders for which the consumer has received a bill since that event. */
const billedSince = (s: State, since: number): LogRecord[] =>
    recordsIn(s, 'orders').filter((order) => receivedFor(s, order).some(({ event }) => event >= since));

/** The order at which the worker resumed, if it has crashed and resumed since that event. */
function resumedAt(s: State, since: number): number | undefined {
    const { offset, event = 0 } = s.stage.resumed ?? {};
    const run = s.stage.steps.slice(
        0,
        s.stage.steps.findLastIndex((one) => one.step === 'resume'),
    );
    const previousRun = run.slice(run.findLastIndex((one) => one.step === 'resume'));
    return event >= since && previousRun.some((one) => one.step === 'read') ? offset : undefined;
}

/** Whether the learner ended the worker between an order's bills, other than by changing its guarantee. */
function wasKilledBetweenBills(s: State, order: LogRecord): boolean {
    const bills = billsFor(s, order).map(({ event }) => event);
    return s.commands.some(({ verb, nodes, event }, i) => {
        const isSwitch = verb.case === 'restart' && s.commands[i - 1]?.verb.case === 'set';
        const ends = ['kill', 'power', 'restart'].includes(verb.case ?? '') && nodes.includes(worker) && !isSwitch;
        return ends && event > Math.min(...bills) && event < Math.max(...bills);
    });
}

export const puzzles: Puzzle<Billing>[] = [
    {
        name: 'bill',
        goal: 'Get a bill to the consumer.',
        hint: 'The worker has to read an order before it can write the bill.',
        solved: (s, since) =>
            billedSince(s, since).length > 0 &&
            'The consumer has its bill. Writing the bill and committing the offset are separate steps, and a crash can come between them.',
        solution: [step, step],
    },
    {
        name: 'twice',
        goal: 'Kill the worker so that the consumer receives two bills for one order.',
        hint: 'A restarted worker remembers nothing, and continues from the committed offset. Kill it before that offset moves.',
        solved(s, since) {
            const order = billedSince(s, since).find(
                (one) => receivedFor(s, one).length > 1 && wasKilledBetweenBills(s, one),
            );
            return (
                order &&
                `The worker crashed after it billed the ${order.value} but before it committed the offset. At-least-once processing repeats such work.`
            );
        },
        missed(s, since) {
            const billed = billedSince(s, since).at(-1);
            if (billed && receivedFor(s, billed).length > 1)
                return 'Changing the guarantee restarted the worker, and no guarantee can take back an earlier bill. Choose “At least once”, and kill the worker during the next order.';
            if (billed && clientOf(s, consumer).started > (s.commands.at(-1)?.event ?? Infinity))
                return 'The restarted consumer read the same bill again. The worker must write a second one.';
            const offset = resumedAt(s, since);
            if (offset === undefined) return undefined;
            const order = recordsIn(s, 'orders')[offset];
            if (order && billsFor(s, order).some((bill) => outcomeOf(s, bill) !== 'aborted')) return undefined;
            return guaranteeOf(s) === 'at-least-once'
                ? 'The worker resumed at an order that had no bill, so it repeats nothing.'
                : 'The worker’s current guarantee rules out a second bill.';
        },
        solution: [step, step, ...crash, step, step, step],
    },
    {
        name: 'never',
        goal: 'Make the worker skip an order without ever billing it.',
        hint: 'Restart the worker with a guarantee that commits the offset first, and kill it right after that commit.',
        solved(s, since) {
            const order = recordsIn(s, 'orders')[(resumedAt(s, since) ?? 0) - 1];
            return (
                order &&
                wasSkipped(s, order) &&
                `The committed offset said that the ${order.value} was done. At-most-once processing commits first, so a crash can lose an order but cannot repeat it.`
            );
        },
        missed: (s, since) =>
            resumedAt(s, since) !== undefined &&
            guaranteeOf(s) !== 'at-most-once' &&
            'The committed offset had not passed an unbilled order, so the worker skipped nothing.',
        solution: [restartWith('at-most-once'), step, step, step, ...crash, step],
    },
    {
        name: 'once',
        goal: 'Make a crash harmless. The worker must write a bill twice, but the consumer must receive it only once.',
        hint: 'With exactly-once processing, the bill and the offset belong to one transaction. Kill the worker before it commits.',
        solved(s, since) {
            const order = billedSince(s, since).find(
                (one) =>
                    receivedFor(s, one).length === 1 &&
                    billsFor(s, one).some((bill) => outcomeOf(s, bill) === 'aborted'),
            );
            return (
                order &&
                `The restarted worker registered the same transactional ID, so the broker aborted the earlier ${order.value} bill and the consumer skipped it. Kafka could not have taken back an email or a card payment.`
            );
        },
        missed(s, since) {
            const order = billedSince(s, since).at(-1);
            if (!order) return undefined;
            if (receivedFor(s, order).length > 1)
                return `The consumer received the ${order.value} bill more than once. Try the next order.`;
            return billsFor(s, order).some((bill) => !outcomeOf(s, bill))
                ? `The ${order.value} bill was written outside a transaction, so nothing can take it back.`
                : `The worker was not killed before it committed the ${order.value} bill.`;
        },
        solution: [restartWith('exactly-once'), step, step, step, ...crash, step, step, step, step, step],
    },
];
