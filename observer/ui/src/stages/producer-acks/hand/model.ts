// The state and the moves of acknowledgments by hand. Followers fetch, and sessions expire, only on command.
import { extend } from '../../../hand/extend';
import { isRunning, type HandState } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import type { Broker, Led, Watermark } from '../../../wire/gen/kafka_pb';
import type { Confirmed, GaveUp } from '../../../wire/gen/producer_pb';
import { clientOf, countCommands, withClients, type Clients } from '../../kafka/hand/clients';
import type { LogRecord } from '../../kafka/topics';
import { acks, type Acks } from '../acks';

export interface Write {
    value: string;
    number: number;
    acks: string;
    status: 'waiting' | 'acknowledged' | 'failed';
    event: number; // The event that gave it this status.
    leader: number; // The broker to which it was sent.
    holders: readonly number[]; // The brokers that had the record when it was acknowledged.
    error: string;
}

interface Writes {
    writes: readonly Write[];
    fenced: readonly number[]; // The brokers whose sessions have expired.
    watermarks: Readonly<Record<number, number>>; // By broker. A new leader starts with the one that it had as a follower.
}

export type Replication = Acks & Clients & Writes;
export type State = HandState<Replication>;

export const replicas = [1, 2, 3];
export const voters = [4, 5]; // They hold no replica, and keep the controller quorum available.
export const producer = 6;

export const logOf = (stage: Acks, node: number): readonly LogRecord[] =>
    stage.partitions[0]?.replicas[node]?.entries ?? [];
export const holds = (stage: Acks, node: number, { value }: Write): boolean =>
    logOf(stage, node).some((e) => e.value === value);

function finish(
    s: Replication,
    h: Happening,
    numbers: readonly number[] | undefined,
    change: (write: Write) => Partial<Write>,
): Replication {
    const applies = ({ status, number }: Write): boolean => status === 'waiting' && (numbers?.includes(number) ?? true);
    return { ...s, writes: s.writes.map((one) => (applies(one) ? { ...one, ...change(one), event: h.ordinal } : one)) };
}

/** While the leader is down, a restarted follower is the only one to report that it has left the ISR. */
function onLed(s: Replication, { epoch, inSync }: Led): Replication {
    const [p] = s.partitions;
    if (p?.epoch !== epoch || s.members[p.leader]?.life === 'running') return s;
    return { ...s, partitions: s.partitions.with(0, { ...p, inSync }) };
}

function apply(s: Replication, h: Happening): Replication {
    const { body } = h.event;
    if (body.case === 'exit' && body.value.node === producer)
        return finish(s, h, undefined, () => ({ status: 'failed', error: 'the producer was killed' }));
    if (body.case === 'start' || h.type === 'kafka.Watermark') {
        const offset = body.case === 'start' ? 0 : Number((h.message as Watermark).offset);
        return { ...s, watermarks: { ...s.watermarks, [h.node]: offset } };
    }
    const chosen = s.produced.at(-1);
    if (h.type === 'producer.Chose' && chosen) {
        const leader = s.partitions[0]?.leader ?? 0;
        const write = { value: chosen.value, number: chosen.number, acks: s.settings.acks ?? 'all', event: h.ordinal };
        return { ...s, writes: [...s.writes, { ...write, status: 'waiting', leader, holders: [], error: '' }] };
    }
    if (h.type === 'producer.Confirmed') {
        const { numbers } = h.message as Confirmed;
        return finish(s, h, numbers, (write) => ({
            status: 'acknowledged',
            holders: replicas.filter((node) => holds(s, node, write)),
        }));
    }
    if (h.type === 'producer.GaveUp') {
        const { numbers, why } = h.message as GaveUp;
        return finish(s, h, numbers, () => ({ status: 'failed', error: why }));
    }
    if (h.type === 'kafka.Broker') {
        const { broker, alive } = h.message as Broker;
        // A restarted broker replays old metadata before it registers, so only a registered broker's report counts.
        if (s.fenced.includes(h.node) || (!voters.includes(h.node) && !s.knownLeaders[h.node])) return s;
        return { ...s, fenced: [...s.fenced.filter((node) => node !== broker), ...(alive ? [] : [broker])] };
    }
    return h.type === 'kafka.Led' ? onLed(s, h.message as Led) : s;
}

export const reducer = extend<Acks & Clients, Writes>(withClients(acks), {
    kinds: ['order', 'kafka.Broker', 'kafka.CaughtUp'],
    initial: { writes: [], fenced: [], watermarks: {} },
    apply,
});

export const leaderOf = (s: State): number => s.stage.partitions[0]?.leader ?? 0;
export const isrOf = (s: State): number[] => replicas.filter((node) => s.stage.partitions[0]?.inSync.includes(node));
export const watermarkOf = (s: State): number => s.stage.watermarks[leaderOf(s)] ?? 0;
export const acksOf = (s: State): string => s.stage.settings.acks ?? 'all';
export const minimumOf = (s: State): number => Number(s.stage.settings.min_insync_replicas ?? 1);
export const hasQuorum = (s: State): boolean =>
    [...replicas, ...voters].filter((node) => isRunning(s, node)).length >= 3;

/** Whether the record was acknowledged, but the present leader does not have it. */
export const isLost = (s: State, write: Write): boolean =>
    write.status === 'acknowledged' && leaderOf(s) > 0 && !holds(s.stage, leaderOf(s), write);

/** Whether every running node has learned of the present leader. */
export function isSettled(s: State): boolean {
    const leader = leaderOf(s);
    if (!hasQuorum(s)) return true;
    const running = replicas.filter((node) => isRunning(s, node));
    if (running.some((node) => s.stage.knownLeaders[node] !== leader || s.stage.fenced.includes(node))) return false;
    if (!isRunning(s, leader)) return !s.stage.fenced.includes(leader);
    return !isRunning(s, producer) || clientOf(s, producer).leaders?.[0] === leader;
}

function nextValue(s: State): string {
    const count = countCommands(s, `do n${producer} send `);
    return String.fromCharCode(65 + (count % 26)) + (count < 26 ? '' : Math.floor(count / 26) + 1);
}

export const send = (s: State): string => `do n${producer} send - ${nextValue(s)}`;
export const fetch = (node: number): string => `do n${node} fetch notes`;
export const expire = (node: number) => (s: State) => {
    const proposer = [...replicas, ...voters].findLast((one) => isRunning(s, one));
    return proposer ? `do n${proposer} fence ${node}` : undefined;
};
export const setAcks = (value: string): string => `set n${producer} acks=${value}`;
export const setMinimum = (value: string): string => `set n1-n5 min_insync_replicas=${value}`;
