// Tracks the messages between brokers and clients, and the outcome of each transaction. Times are in nanoseconds.
import type { Appended, Confirmed, Fenced, Fetched, Marker, Stable, Transaction } from '../../wire/gen/kafka_pb';
import type { Sent } from '../../wire/gen/producer_pb';
import type { Sent as WorkerSent } from '../../wire/gen/worker_pb';
import type { Named } from '../../wire/gen/writer_pb';
import type { Happening } from '../../model/happening';

/** A batch of records in a partition's log. */
export interface Batch {
    topic: string;
    index: number;
    offset: number;
    end: number;
    producer: number; // The producer ID, or -1 if the producer is not idempotent.
    epoch: number;
    sequence: number; // The sequence number of the first record.
}

/** The COMMIT or ABORT marker that ends a transaction in a partition. */
export interface TransactionMarker {
    topic: string;
    index: number;
    offset: number;
    producer: number;
    committed: boolean;
    ns: number;
    event: number;
}

export interface ClientMessage {
    kind: 'produce' | 'ack' | 'commit' | 'abort' | 'fetch';
    node: number; // The client that sends or receives the message.
    topic: string;
    index: number;
    offset: number; // The offset of the message's first record, or -1 until the broker assigns one.
    end: number;
    producer: number;
    epoch: number;
    sequence: number;
    attempt: number;
    sentAt: number;
    arrivedAt: number; // When the message arrived, or 0 while it is in flight.
    outcome: '' | 'duplicate' | 'lost' | 'refused';
}

/** The identity and state of a transactional producer. */
export interface ProducerSession {
    id: string; // The `transactional.id` setting.
    producer: number;
    epoch: number;
    state: string; // The state of the current transaction, such as "open".
}

export interface ClientTraffic {
    batches: readonly Batch[]; // Oldest first.
    markers: readonly TransactionMarker[];
    messages: readonly ClientMessage[];
    lastStableOffsets: Readonly<Record<string, number>>; // Keyed by partitionKey().
    transactionalProducers: readonly number[]; // The producer IDs that have used transactions.
    sessions: Readonly<Record<number, ProducerSession>>; // Keyed by node.
}

/** The settings that are needed to match a broker's event to a client. */
export interface Client {
    role: string;
    name: string;
    topic: string;
    results: string; // The topic to which a stream processor writes its results.
}
type Clients = Readonly<Record<number, Client>>;

const historyLimit = 192;
export const noTraffic: ClientTraffic = {
    batches: [],
    markers: [],
    messages: [],
    lastStableOffsets: {},
    transactionalProducers: [],
    sessions: {},
};
export const trafficKinds = [
    'move',
    'drop',
    'kafka.Appended',
    'kafka.Confirmed',
    'kafka.Fetched',
    'kafka.Fenced',
    'kafka.Marker',
    'kafka.Stable',
    'kafka.Transaction',
    'producer.Sent',
    'producer.Confirmed',
    'worker.Marked',
    'worker.Sent',
    'worker.Took',
    'worker.Wrote',
    'writer.Named',
    'consumer.Read',
];

const appendBounded = <T>(all: readonly T[], one: T): T[] => [
    ...all.slice(Math.max(0, all.length + 1 - historyLimit)),
    one,
];
export const partitionKey = (topic: string, index: number): string => `${topic} ${index}`;
export const findBatch = (s: ClientTraffic, topic: string, index: number, offset: number): Batch | undefined =>
    s.batches.findLast((b) => b.topic === topic && b.index === index && offset >= b.offset && offset < b.end);

type Draft = Pick<ClientMessage, 'kind' | 'node'> & Partial<ClientMessage>;
const addMessage = (s: ClientTraffic, h: Happening, one: Draft): ClientTraffic => ({
    ...s,
    messages: appendBounded(s.messages, {
        topic: '',
        index: 0,
        offset: -1,
        end: -1,
        producer: -1,
        epoch: -1,
        sequence: -1,
        attempt: 1,
        sentAt: h.ns,
        arrivedAt: 0,
        outcome: '',
        ...one,
    }),
});

/* Finds the newest in-flight message for which `matches` is true, and records its arrival. */
function markArrived(
    s: ClientTraffic,
    h: Happening,
    matches: (l: ClientMessage) => boolean,
    change: Partial<ClientMessage> = {},
): ClientTraffic {
    const at = s.messages.findLastIndex((l) => l.arrivedAt === 0 && matches(l));
    const one = s.messages[at];
    return one ? { ...s, messages: s.messages.with(at, { ...one, arrivedAt: h.ns, ...change }) } : s;
}

const carriesBatch = (l: ClientMessage, b: Batch): boolean =>
    l.kind === 'produce' &&
    l.topic === b.topic &&
    l.index === b.index &&
    l.producer === b.producer &&
    l.sequence === b.sequence;

function onAppended(s: ClientTraffic, h: Happening, m: Appended): ClientTraffic {
    if (m.follower) return s;
    const offset = Number(m.offset);
    const batch: Batch = {
        topic: m.topic,
        index: m.partition,
        offset,
        end: offset + m.count,
        producer: Number(m.producer),
        epoch: m.epoch,
        sequence: m.sequence,
    };
    return markArrived({ ...s, batches: appendBounded(s.batches, batch) }, h, (l) => carriesBatch(l, batch), {
        offset,
        end: batch.end,
    });
}

/* Records a broker's acknowledgment of a batch. The event does not name the producer, so assume that it is the client
 * that last sent the batch. */
function onProduceResponse(s: ClientTraffic, h: Happening, m: Confirmed): ClientTraffic {
    const offset = Number(m.offset);
    const batch = findBatch(s, m.topic, m.partition, offset);
    if (!batch) return s;
    const known = m.again
        ? markArrived(s, h, (l) => carriesBatch(l, batch), { offset, end: batch.end, outcome: 'duplicate' })
        : s;
    const request = known.messages.findLast((l) => carriesBatch(l, batch) && l.offset === offset);
    return request
        ? addMessage(known, h, {
              kind: 'ack',
              node: request.node,
              topic: m.topic,
              index: m.partition,
              offset,
              end: offset + m.count,
          })
        : known;
}

function onFetched(s: ClientTraffic, h: Happening, m: Fetched, clients: Clients): ClientTraffic {
    const node = Number(Object.entries(clients).find(([, c]) => c.name === m.who && c.role !== 'broker')?.[0] ?? 0);
    const offset = Number(m.offset);
    return m.replica || m.count === 0
        ? s
        : addMessage(s, h, { kind: 'fetch', node, topic: m.topic, index: m.partition, offset, end: offset + m.count });
}

function onMarker(s: ClientTraffic, h: Happening, m: Marker): ClientTraffic {
    const offset = Number(m.offset);
    const marker: TransactionMarker = {
        topic: m.topic,
        index: m.partition,
        offset,
        producer: Number(m.producer),
        committed: m.committed,
        ns: h.ns,
        event: h.ordinal,
    };
    if (s.markers.some((k) => k.topic === marker.topic && k.index === marker.index && k.offset === offset)) return s;
    const kind = m.committed ? 'commit' : 'abort';
    return markArrived(
        { ...s, markers: appendBounded(s.markers, marker) },
        h,
        (l) => l.kind === kind && l.producer === marker.producer,
        {
            topic: m.topic,
            index: m.partition,
            offset,
            end: offset + 1,
        },
    );
}

function onFenced(s: ClientTraffic, h: Happening, m: Fenced): ClientTraffic {
    const node = Number(
        Object.entries(s.sessions).find(([, one]) => one.id === m.id && one.epoch === m.epoch)?.[0] ?? 0,
    );
    return markArrived(
        s,
        h,
        (l) => l.node === node && (l.kind === 'produce' || l.kind === 'commit' || l.kind === 'abort'),
        { outcome: 'refused' },
    );
}

const endings: Record<string, 'commit' | 'abort'> = { committing: 'commit', aborting: 'abort' };

/* Records a producer's transaction state. If the producer starts to commit or abort, this also records its request to
 * the coordinator. */
function onTransactionState(s: ClientTraffic, h: Happening): ClientTraffic {
    const move = h.event.body.case === 'move' ? h.event.body.value : undefined;
    const machine = h.instance?.machines[move?.machine ?? -1];
    const one = s.sessions[h.node];
    if (!one || machine?.name !== 'transaction') return s;
    const state = machine.states[move?.to ?? -1] ?? '';
    const next = { ...s, sessions: { ...s.sessions, [h.node]: { ...one, state } } };
    const kind = endings[state];
    return kind ? addMessage(next, h, { kind, node: h.node, producer: one.producer, epoch: one.epoch }) : next;
}

function markAckLost(s: ClientTraffic, h: Happening): ClientTraffic {
    const to = h.event.body.case === 'drop' ? h.event.body.value.to : 0;
    return markArrived(s, h, (l) => l.kind === 'ack' && l.node === to, { outcome: 'lost' });
}

const onBatchSent = (
    s: ClientTraffic,
    h: Happening,
    m: Sent | WorkerSent,
    topic: string,
    index: number,
): ClientTraffic =>
    addMessage(s, h, {
        kind: 'produce',
        node: h.node,
        topic,
        index,
        producer: Number(m.producer),
        epoch: m.epoch,
        sequence: m.sequence,
        attempt: m.attempt,
    });
const onAckReceived = (s: ClientTraffic, h: Happening): ClientTraffic =>
    markArrived(s, h, (l) => l.kind === 'ack' && l.node === h.node);

export function updateTraffic(s: ClientTraffic, h: Happening, clients: Clients): ClientTraffic {
    const m = h.message as never;
    switch (h.type) {
        case 'kafka.Appended':
            return onAppended(s, h, m);
        case 'kafka.Confirmed':
            return onProduceResponse(s, h, m);
        case 'kafka.Fetched':
            return onFetched(s, h, m, clients);
        case 'kafka.Marker':
            return onMarker(s, h, m);
        case 'kafka.Fenced':
            return onFenced(s, h, m);
        case 'kafka.Stable':
            return {
                ...s,
                lastStableOffsets: {
                    ...s.lastStableOffsets,
                    [partitionKey((m as Stable).topic, (m as Stable).partition)]: Number((m as Stable).offset),
                },
            };
        case 'kafka.Transaction':
            return s.transactionalProducers.includes(Number((m as Transaction).producer))
                ? s
                : {
                      ...s,
                      transactionalProducers: appendBounded(
                          s.transactionalProducers,
                          Number((m as Transaction).producer),
                      ),
                  };
        case 'producer.Sent':
            return onBatchSent(s, h, m, clients[h.node]?.topic ?? '', (m as Sent).partition);
        case 'worker.Sent':
            return onBatchSent(s, h, m, clients[h.node]?.results ?? '', (m as WorkerSent).to);
        case 'consumer.Read':
        case 'worker.Took':
            return markArrived(s, h, (l) => l.kind === 'fetch' && l.node === h.node);
        case 'producer.Confirmed':
        case 'worker.Wrote':
            return onAckReceived(s, h);
        case 'writer.Named':
            return {
                ...s,
                sessions: {
                    ...s.sessions,
                    [h.node]: {
                        id: (m as Named).id,
                        producer: Number((m as Named).producer),
                        epoch: (m as Named).epoch,
                        state: 'ready',
                    },
                },
            };
        default:
            return h.body === 'move' ? onTransactionState(s, h) : h.body === 'drop' ? markAckLost(s, h) : s;
    }
}

/** Returns the state of the transaction that wrote a record, or an empty string if the record is not transactional. */
export function transactionOutcome(
    s: ClientTraffic,
    topic: string,
    index: number,
    offset: number,
): '' | 'open' | 'committed' | 'aborted' {
    const batch = findBatch(s, topic, index, offset);
    if (!batch || !s.transactionalProducers.includes(batch.producer)) return '';
    const marker = s.markers.find(
        (m) => m.topic === topic && m.index === index && m.producer === batch.producer && m.offset > offset,
    );
    return !marker ? 'open' : marker.committed ? 'committed' : 'aborted';
}
