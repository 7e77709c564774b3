// Extends the Kafka state with the settings and faults that the picture of acknowledgments shows. Times are in
// nanoseconds.
import type { Reducer } from '../../model/fold';
import type { Happening } from '../../model/happening';
import type { Appended, Led } from '../../wire/gen/kafka_pb';
import { DropReason } from '../../wire/gen/event_pb';
import type { Command } from '../../wire/gen/command_pb';
import { topics, type Topics } from '../kafka/topics';
import { clusterReducer, linkFault, type ClusterState } from '../shared/cluster';
import { roundDuration } from '../shared/labels';

export interface Acks extends Topics {
    settings: Readonly<Record<string, string>>; // The settings of the producer and the brokers, merged into one map.
    drops: readonly number[]; // When the network dropped a message from the producer.
    epochs: Readonly<Record<string, number>>; // The leader epoch of each batch, keyed by "broker/offset".
    knownLeaders: Readonly<Record<number, number>>; // The leader that each broker last learned of.
    network: ClusterState;
    holder: number; // The node whose outgoing messages the lab is holding back, or 0.
    outages: Readonly<Record<number, number>>; // When each broker last lost power.
    flushedSince: number; // When the topic began to sync every record to disk.
    crash?: { state: Acks; at: number }; // The state at the latest crash, which is shown during a prediction question.
}

const HISTORY_LIMIT = 64;

function withSettings(s: Acks, pairs: readonly { key: string; value: string }[]): Acks {
    const changes = Object.fromEntries(pairs.map(({ key, value }) => [key.replaceAll('-', '_'), value]));
    return { ...s, settings: { ...s.settings, ...changes } };
}

function recordCommand(s: Acks, command: Command | undefined, ns: number): Acks {
    const verb = command?.verb;
    if (verb?.case === 'hold') return { ...s, holder: verb.value.off ? 0 : (verb.value.from ?? 0) };
    if (verb?.case === 'do') return verb.value.words.includes('flush.messages=1') ? { ...s, flushedSince: ns } : s;
    return s;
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
    const after = topics.apply(before, h);
    const s = after === before ? before : { ...before, ...after };
    if (h.type === 'kafka.Appended' && h.message) {
        const { topic, offset, leaderEpoch } = h.message as Appended;
        if (topic.startsWith('__') || offset >= HISTORY_LIMIT) return s;
        return { ...s, epochs: { ...s.epochs, [`${h.node}/${offset}`]: leaderEpoch } };
    }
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
    if (body.case === 'exit' && s.members[body.value.node]?.life === 'powerless')
        return { ...s, outages: { ...s.outages, [body.value.node]: h.ns } };
    if (body.case === 'exit') return { ...s, crash: { state: { ...s, crash: undefined }, at: h.ns } };
    if (body.case === 'setting') return withSettings(s, body.value.settings);
    if (body.case === 'operator')
        return recordCommand({ ...s, network: clusterReducer.apply(s.network, h) }, body.value.command, h.ns);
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
    kinds: [...topics.kinds, 'setting'],
    initial: {
        ...topics.initial,
        settings: {},
        drops: [],
        epochs: {},
        knownLeaders: {},
        network: clusterReducer.initial,
        holder: 0,
        outages: {},
        flushedSince: Infinity,
    },
    apply,
};
