// Extends the Kafka state with the settings and faults that the picture of acknowledgments shows. Times are in
// nanoseconds.
import type { Reducer } from '../../model/fold';
import type { Happening } from '../../model/happening';
import type { Led } from '../../wire/gen/kafka_pb';
import { DropReason } from '../../wire/gen/event_pb';
import type { Command } from '../../wire/gen/command_pb';
import { topics, type Topics } from '../kafka/topics';
import { clusterReducer, linkFault, type ClusterState } from '../shared/cluster';
import { roundDuration } from '../shared/labels';
import { updateCalls, type Call } from './calls';
import { emptyStorage, updateStorage, type Storage } from './storage';

export interface Acks extends Topics {
    settings: Readonly<Record<string, string>>; // The settings of the producer and the brokers, merged into one map.
    drops: readonly number[]; // When the network dropped a message from the producer.
    calls: readonly Call[];
    storage: Storage;
    knownLeaders: Readonly<Record<number, number>>; // The leader that each broker last learned of.
    network: ClusterState;
    holder: number; // The node whose outgoing messages the lab is holding back, or 0.
    crash?: { state: Acks; at: number }; // The state at the latest crash, which is shown during a prediction question.
}

const HISTORY_LIMIT = 64;

function withSettings(s: Acks, pairs: readonly { key: string; value: string }[]): Acks {
    const changes = Object.fromEntries(pairs.map(({ key, value }) => [key.replaceAll('-', '_'), value]));
    return { ...s, settings: { ...s.settings, ...changes } };
}

function recordCommand(s: Acks, command: Command | undefined): Acks {
    const verb = command?.verb;
    return verb?.case === 'hold' ? { ...s, holder: verb.value.off ? 0 : (verb.value.from ?? 0) } : s;
}

/** While the leader is down, a restarted follower is the only one to report that it has left the ISR. */
function onLed(s: Acks, node: number, { topic, partition, leader, epoch, inSync }: Led): Acks {
    const partitions = s.partitions.map((p) => {
        const isReported = p.topic === topic && p.index === partition && p.epoch === epoch;
        return isReported && s.members[p.leader]?.life !== 'running' ? { ...p, inSync } : p;
    });
    return { ...s, partitions, knownLeaders: { ...s.knownLeaders, [node]: leader } };
}

function apply(before: Acks, h: Happening): Acks {
    if (h.body === 'send' || h.body === 'receive') {
        const calls = updateCalls(before.calls, h);
        return calls === before.calls ? before : { ...before, calls };
    }
    const after = topics.apply(before, h);
    const storage = updateStorage(before.storage, h, after.members);
    const s = after === before && storage === before.storage ? before : { ...before, ...after, storage };
    if (h.type === 'kafka.Led' && h.message) {
        const led = h.message as Led;
        return led.topic.startsWith('__') ? s : onLed(s, h.node, led);
    }
    const body = h.event.body;
    if (body.case === 'start')
        return withSettings(
            { ...s, knownLeaders: { ...s.knownLeaders, [h.node]: 0 } },
            body.value.instances.flatMap((one) => one.settings),
        );
    if (body.case === 'exit') return { ...s, crash: { state: { ...s, crash: undefined }, at: h.ns } };
    if (body.case === 'setting') return withSettings(s, body.value.settings);
    if (body.case === 'operator')
        return recordCommand({ ...s, network: clusterReducer.apply(s.network, h) }, body.value.command);
    const dropped = body.case === 'drop' && body.value.reason === DropReason.DROP_LOSS;
    return dropped && s.members[h.node]?.role === 'producer'
        ? { ...s, drops: [...s.drops, h.ns].slice(-HISTORY_LIMIT) }
        : s;
}

/** Returns a sentence about the injected delays among the producer and brokers 1 to 3, which hold the replicas. */
export function describeDelays(s: Acks): string {
    const producer = Number(Object.entries(s.members).find(([, node]) => node.role === 'producer')?.[0] ?? 0);
    const replication = [1, 2, 3].map((node) => linkFault(s.network, 'delayNs', node, (node % 3) + 1));
    const produce = [1, 2, 3].map((node) => linkFault(s.network, 'delayNs', producer, node));
    const range = (delays: number[]): string =>
        `${new Set(delays).size > 1 ? 'up to ' : ''}${roundDuration(Math.max(...delays))}`;
    if (Math.max(...replication, ...produce) === 0) return '';
    return `Delays: ${range(replication)} between replicas, ${range(produce)} to the producer`;
}

export const acks: Reducer<Acks> = {
    kinds: [...topics.kinds, 'setting', 'send', 'receive', 'append', 'durable'],
    initial: {
        ...topics.initial,
        settings: {},
        drops: [],
        calls: [],
        storage: emptyStorage,
        knownLeaders: {},
        network: clusterReducer.initial,
        holder: 0,
    },
    apply,
};
