// What the boards of all Kafka labs know about their clients: each consumer's position, and whether a client is
// ready for a command.
import { extend } from '../../../hand/extend';
import { isRunning, type HandState } from '../../../hand/state';
import type { Reducer } from '../../../model/fold';
import { isOf, type Happening } from '../../../model/happening';
import type { Began, Learned, Read } from '../../../wire/gen/consumer_pb';
import { logEndOffset, type ConsumedRecord, type Topics } from '../topics';

export interface Client {
    started: number; // The event at which this run of the process started.
    peers: readonly number[]; // The nodes to which it has a connection.
    leaders?: readonly number[]; // Each partition's leader, as far as the client knows.
    positions: Readonly<Record<number, number>>; // The next offset in each partition that it has begun to read.
}

export interface Clients {
    clients: Readonly<Record<number, Client>>;
}
type State = HandState<Topics & Clients>;

const unstarted: Client = { started: 0, peers: [], positions: {} };
const learned = ['producer.Learned', 'consumer.Learned'];
const kinds = ['start', 'link', ...learned, 'consumer.Began', 'consumer.Read', 'consumer.GaveBack'];

function updateClient(client: Client, h: Happening): Client {
    const { body } = h.event;
    if (body.case === 'start') return { ...unstarted, started: h.ordinal };
    if (body.case === 'link') {
        const others = client.peers.filter((peer) => peer !== body.value.peer);
        return { ...client, peers: body.value.up ? [...others, body.value.peer] : others };
    }
    if (learned.includes(h.type)) return { ...client, leaders: (h.message as Learned).leaders };
    const { partition, offset } = h.message as Began | Read;
    const others = Object.entries(client.positions).filter(([index]) => Number(index) !== partition);
    if (h.type === 'consumer.GaveBack') return { ...client, positions: Object.fromEntries(others) };
    const next = Number(offset) + (h.type === 'consumer.Read' ? 1 : 0);
    return { ...client, positions: { ...client.positions, [partition]: next } };
}

export const withClients = <Stage extends Topics>(stage: Reducer<Stage>): Reducer<Stage & Clients> =>
    extend<Stage, Clients>(stage, {
        kinds,
        initial: { clients: {} },
        apply: (s, h) =>
            isOf(kinds, h)
                ? { ...s, clients: { ...s.clients, [h.node]: updateClient(s.clients[h.node] ?? unstarted, h) } }
                : s,
    });

export const clientOf = (s: State, node: number): Client => s.stage.clients[node] ?? unstarted;

/** The records that a consumer has processed since it last started. */
export const readBy = (s: State, node: number): ConsumedRecord[] =>
    s.stage.consumed.filter(({ node: reader, event }) => reader === node && event > clientOf(s, node).started);

export const [broker, producer] = [1, 2]; // In the labs that have only one broker.
export const whyNoBroker = (s: State): string | false => !isRunning(s, broker) && 'The broker is not running.';

/** Whether the only broker has committed its records, and every running client can reach it. */
export function clientsAreReady(s: State): boolean {
    if (!isRunning(s, broker)) return true;
    const isReady = (node: number): boolean => {
        const { peers, leaders } = clientOf(s, node);
        const knowsLeader = s.stage.members[node]?.role === 'worker' || leaders?.every((leader) => leader === broker);
        return node === broker || !isRunning(s, node) || (peers.includes(broker) && !!knowsLeader);
    };
    return (
        s.stage.partitions.every((p) => p.elected > clientOf(s, broker).started && p.watermark === logEndOffset(p)) &&
        Object.keys(s.stage.members).map(Number).every(isReady)
    );
}
