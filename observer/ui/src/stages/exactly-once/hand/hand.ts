import type { Account, Explanation, Trip } from '../../../hand/account';
import type { Hand } from '../../../hand/hand';
import type { Happening } from '../../../model/happening';
import type { Marker, Record as Stored } from '../../../wire/gen/kafka_pb';
import { Stepped_Next as Next } from '../../../wire/gen/worker_pb';
import { broker, clientsAreReady, producer, readBy } from '../../kafka/hand/clients';
import { committedOffset } from '../pipeline';
import {
    billsFor,
    consumer,
    guaranteeOf,
    hasNoOrder,
    heldOrder,
    hueOf,
    outcomeOf,
    recordsIn,
    reducer,
    step,
    wasSkipped,
    worker,
    type Billing,
    type State,
} from './model';
import { puzzles } from './puzzles';

const [atBroker, atWorker, atConsumer] = [`n${broker}`, `n${worker}`, `n${consumer}`];
const carrying = (s: State, item: string, from: string, to: string): Trip[] => [
    { from, to, label: item, hue: hueOf(s, item) },
];

function explainResume(s: State): Account {
    const offset = s.stage.position ?? 0;
    const { [offset - 1]: previous, [offset]: next } = recordsIn(s, 'orders');
    const account = {
        at: atWorker,
        trips: [{ from: 'offsets', to: atWorker, label: `offset ${offset}` }],
    };
    const resumes = `The worker resumes at the committed offset, ${offset}`;
    if (previous && wasSkipped(s, previous))
        return {
            ...account,
            headline: 'Order skipped',
            tone: 'bad',
            text: `${resumes}, so the ${previous.value} is never billed.`,
        };
    if (next && billsFor(s, next).some((bill) => outcomeOf(s, bill) !== 'aborted'))
        return {
            ...account,
            headline: 'Rewound',
            tone: 'bad',
            text: `${resumes}, although the ${next.value} already has a bill.`,
        };
    return { ...account, headline: 'Resumed', text: `${resumes}.` };
}

function explainRead(s: State): Explanation {
    const order = heldOrder(s);
    return (
        order && {
            at: atWorker,
            headline: 'Read',
            text: `The worker has the ${order.value} order in memory. Reading does not move the committed offset.`,
            trips: carrying(s, order.value, `orders/${order.offset}`, atWorker),
        }
    );
}

function explainRecord(s: State, { topic }: Stored): Explanation {
    const record = recordsIn(s, topic).at(-1);
    if (!record) return undefined;
    const { value, offset } = record;
    if (topic === 'orders')
        return {
            text: `The producer placed an order for ${value}.`,
            trips: carrying(s, value, `n${producer}`, `orders/${offset}`),
        };
    const account = { at: atBroker, trips: carrying(s, value, atWorker, `bills/${offset}`) };
    return guaranteeOf(s) === 'exactly-once'
        ? {
              ...account,
              headline: 'Uncommitted',
              text: `The ${value} bill is part of an open transaction, so the consumer cannot read it yet.`,
          }
        : {
              ...account,
              headline: 'Stored',
              text: `The ${value} bill is not part of a transaction, so nothing can take it back.`,
          };
}

function explainOffset(s: State, offset: number): Account {
    const account = { at: atWorker, trips: [{ from: atWorker, to: 'offsets', label: `offset ${offset}` }] };
    return guaranteeOf(s) === 'exactly-once'
        ? {
              ...account,
              headline: 'Uncommitted',
              text: `Offset ${offset} has joined the transaction, and counts only if the transaction commits.`,
          }
        : { ...account, headline: 'Committed', text: `A restarted worker would now resume at offset ${offset}.` };
}

/** One request ends a transaction, so its markers among the bills and among the offsets share one arrow. */
function explainMarker({ topic, committed }: Marker): Account {
    const [label, hue] = committed ? ['commit transaction', 'var(--ok)'] : ['abort transaction', 'var(--fault)'];
    const trips = [{ from: atWorker, to: 'bills broker', label, hue, step: 'markers' }];
    if (topic !== 'bills') return { trips };
    return committed
        ? {
              at: atBroker,
              trips,
              headline: 'Committed',
              tone: 'good',
              text: 'After one request, the broker committed both the bill and the offset.',
          }
        : {
              at: atBroker,
              trips,
              headline: 'Aborted',
              text: 'The worker left its transaction unfinished, so the broker aborted it. The consumer skips that bill.',
          };
}

function explainBill(s: State): Explanation {
    const bill = s.stage.consumed.at(-1);
    if (!bill) return undefined;
    // A restarted consumer reads many bills at once, and they share one arrow.
    const trips = carrying(s, bill.value, 'bills', atConsumer).map((trip) => ({ ...trip, step: 'bills' }));
    return readBy(s, consumer).filter(({ key }) => key === bill.key).length > 1
        ? {
              at: atConsumer,
              trips,
              headline: 'Duplicate',
              tone: 'bad',
              text: `The consumer received another ${bill.value} bill.`,
          }
        : {
              at: atConsumer,
              trips,
              headline: 'Billed',
              tone: 'good',
              text: `The consumer received the ${bill.value} bill.`,
          };
}

/** Undo waits for a command's sentences, so the end of every step has one. */
function explainStep(s: State, finished: Billing['next']): Explanation {
    if (finished === 'start') return explainResume(s);
    if (finished === Next.FETCH) return explainRead(s);
    if (s.stage.next === Next.FETCH) return 'The worker has finished this order.';
    if (s.stage.next === Next.PRODUCE) return 'The bill has not been written yet.';
    return `The committed offset is still ${committedOffset(s.stage, worker)}.`;
}

function explain(h: Happening, s: State, before: State): Explanation {
    const { pendingOffset } = s.stage;
    if (h.type === 'worker.Stepped') return explainStep(s, before.stage.next);
    if (h.type === 'consumer.Read') return explainBill(s);
    if (h.type === 'kafka.Record') return explainRecord(s, h.message as Stored);
    if (h.type === 'kafka.Marker') return explainMarker(h.message as Marker);
    if (guaranteeOf(s) === 'exactly-once') {
        if (h.type === 'worker.Marked' && pendingOffset !== undefined) return explainOffset(s, pendingOffset);
    } else if (committedOffset(s.stage, worker) > committedOffset(before.stage, worker))
        return explainOffset(s, committedOffset(s.stage, worker));
    if (h.body === 'start' && h.node === consumer)
        return 'The consumer restarted with no memory, so it reads every bill again. The worker’s guarantee covers only what is in the log.';
    if (h.body === 'start' && h.node === worker)
        return {
            at: atWorker,
            headline: 'Restarted',
            text: `The worker uses ${guaranteeOf(s)} processing. It remembers nothing, so it needs the committed offset.`,
        };
    return undefined;
}

export default {
    reducer,
    puzzles,
    arrowTags: 'label', // Ordinals would look like counts of duplicates.
    explain,
    step: { move: (s) => (hasNoOrder(s) ? undefined : step), impossible: 'There is no new order.' },
    settled: clientsAreReady,
} satisfies Hand<Billing>;
