import type { Hand } from '../../../hand/hand';
import type { Happening } from '../../../model/happening';
import type { Marker, Record as Stored } from '../../../wire/gen/kafka_pb';
import { Stepped_Next as Next } from '../../../wire/gen/worker_pb';
import { clientsAreReady } from '../../kafka/hand/clients';
import { committedOffset } from '../pipeline';
import {
    consumer,
    guaranteeOf,
    hasNoOrder,
    heldOrder,
    recordsIn,
    reducer,
    step,
    worker,
    type Billing,
    type State,
} from './model';
import { puzzles } from './puzzles';

function describeStep(s: State, before: State): string {
    const transactional = guaranteeOf(s) === 'exactly-once';
    switch (before.stage.next) {
        case 'start':
            return `The worker ${transactional ? 'has registered its transactional ID, and ' : ''}resumes at the committed offset, which is ${s.stage.position}.`;
        case Next.FETCH:
            return `The worker read the order for ${heldOrder(s)?.value ?? 'an item'}.`;
        case Next.PRODUCE:
            return 'The broker acknowledged the bill.';
        case Next.COMMIT_OFFSET:
            return transactional
                ? 'The worker added its offset to the transaction. The offset is not committed yet.'
                : `The worker committed offset ${committedOffset(s.stage, worker)}.`;
        case Next.COMMIT_TRANSACTION:
            return 'The broker acknowledged the commit.';
    }
}

function describe(h: Happening, s: State, before: State): string | undefined {
    if (h.type === 'worker.Stepped') return describeStep(s, before);
    if (h.type === 'consumer.Read') return `The consumer received a bill for ${s.stage.consumed.at(-1)?.value}.`;
    if (h.type === 'kafka.Record' && (h.message as Stored).topic === 'orders')
        return `The producer placed an order for ${recordsIn(s, 'orders').at(-1)?.value}.`;
    if (h.type === 'kafka.Record' && (h.message as Stored).topic === 'bills')
        return `The worker wrote the bill${guaranteeOf(s) === 'exactly-once' ? ' in a transaction, so the consumer cannot read it yet' : ''}.`;
    if (h.type === 'kafka.Marker' && (h.message as Marker).topic === 'bills')
        return (h.message as Marker).committed
            ? 'The bill and the offset were committed together.'
            : 'The broker aborted the unfinished transaction.';
    if (h.body === 'start' && h.node === consumer)
        return 'The consumer restarted with no memory, so it counts the bills again from offset 0.';
    if (h.body === 'start' && h.node === worker) return `The worker started with ${guaranteeOf(s)} processing.`;
    return undefined;
}

export default {
    reducer,
    puzzles,
    explain: describe,
    step: { move: (s) => (hasNoOrder(s) ? undefined : step), impossible: 'There is no new order.' },
    settled: clientsAreReady,
} satisfies Hand<Billing>;
