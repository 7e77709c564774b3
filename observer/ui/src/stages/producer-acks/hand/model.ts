// The state and the moves of acknowledgments by hand. Followers fetch, and sessions expire, only on command.
import { extend } from '../../../hand/extend';
import { countGiven, isRunning, type HandState } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import type { Broker, Watermark } from '../../../wire/gen/kafka_pb';
import type { Confirmed, GaveUp, Sent } from '../../../wire/gen/producer_pb';
import { clientOf, withClients, type Clients } from '../../kafka/hand/clients';
import type { LogRecord } from '../../kafka/topics';
import { acks, type Acks } from '../acks';

export interface Write {
    value: string;
    number: number;
    acks: string;
    status: 'waiting' | 'sent' | 'acknowledged' | 'failed';
    event: number; // The event that gave it this status.
    leader: number; // The broker to which it was sent.
    holders: readonly number[]; // The brokers that had the record when it was acknowledged.
    appended: boolean; // A leader has had it in its log.
    error: string;
}

interface Writes {
    writes: readonly Write[];
    unreported: number; // The follower whose next fetch will tell the leader of newly copied records, or 0.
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

/** No event reports a fetch that returns nothing, but each of these effects shows that it has reached the leader. */
function unreportedAfter(s: Replication, h: Happening): number {
    if (h.node === s.partitions[0]?.leader) return h.type === 'kafka.Watermark' ? 0 : s.unreported;
    if (h.type === 'kafka.Appended') return h.node;
    return h.type === 'kafka.CaughtUp' ? 0 : s.unreported;
}

function apply(s: Replication, h: Happening): Replication {
    const { body } = h.event;
    if (body.case === 'exit' && body.value.node === producer)
        return finish(s, h, undefined, () => ({ status: 'failed', error: 'the producer was killed' }));
    if (body.case === 'setting' && h.node === producer && s.settings.acks === '0') {
        // With acks=0, the producer also stops waiting for the records that it has already sent.
        const sent = s.produced.filter(({ sentAt }) => sentAt > 0).map(({ number }) => number);
        return finish(s, h, sent, () => ({ status: 'failed', error: 'the producer stopped waiting' }));
    }
    if (body.case === 'start' || h.type === 'kafka.Watermark') {
        const offset = body.case === 'start' ? 0 : Number((h.message as Watermark).offset);
        return { ...s, watermarks: { ...s.watermarks, [h.node]: offset } };
    }
    const chosen = s.produced.at(-1);
    if (h.type === 'producer.Chose' && chosen) {
        const leader = s.partitions[0]?.leader ?? 0;
        const write = { value: chosen.value, number: chosen.number, acks: s.settings.acks ?? 'all', event: h.ordinal };
        return {
            ...s,
            writes: [...s.writes, { ...write, status: 'waiting', leader, holders: [], appended: false, error: '' }],
        };
    }
    if (h.type === 'producer.Sent' && (h.message as Sent).acks === 0)
        return finish(s, h, (h.message as Sent).numbers, () => ({ status: 'sent' }));
    if (h.type === 'kafka.Record')
        return { ...s, writes: s.writes.map((one) => (holds(s, h.node, one) ? { ...one, appended: true } : one)) };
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
    return s;
}

export const reducer = extend<Acks & Clients, Writes>(withClients(acks), {
    kinds: ['order', 'kafka.Broker', 'kafka.CaughtUp'],
    initial: { writes: [], unreported: 0, fenced: [], watermarks: {} },
    apply: (s, h) => ({ ...apply(s, h), unreported: unreportedAfter(s, h) }),
});

export const leaderOf = (s: State): number => s.stage.partitions[0]?.leader ?? 0;
export const isrOf = (s: State): number[] => replicas.filter((node) => s.stage.partitions[0]?.inSync.includes(node));
export const watermarkOf = (s: State): number => s.stage.watermarks[leaderOf(s)] ?? 0;
export const acksOf = (s: State): string => s.stage.settings.acks ?? 'all';
export const minimumOf = (s: State): number => Number(s.stage.settings.min_insync_replicas ?? 1);
export const hasQuorum = (s: State): boolean =>
    [...replicas, ...voters].filter((node) => isRunning(s, node)).length >= 3;

export const whyNoQuorum = (s: State): string | false =>
    !hasQuorum(s) && 'A majority of the five brokers must agree to a new leader or ISR, so restart a broker first.';
export const whyNoLeader = (s: State): string | false =>
    !isRunning(s, leaderOf(s)) && (leaderOf(s) ? 'The leader is not running.' : 'The partition has no leader.');

/** Whether the producer has discarded the record, but the present leader does not have it. */
export const isMissing = (s: State, write: Write): boolean =>
    (write.status === 'acknowledged' || (write.status === 'sent' && write.appended)) &&
    leaderOf(s) > 0 &&
    !holds(s.stage, leaderOf(s), write);

/** A missing record is not lost while an in-sync replica has it, because that replica could still be elected. */
export const isLost = (s: State, write: Write): boolean =>
    isMissing(s, write) && !isrOf(s).some((node) => holds(s.stage, node, write));

export function outcomeOf(s: State, write: Write): string {
    if (write.status === 'failed') return write.error === 'NOT_ENOUGH_REPLICAS' ? 'rejected' : 'outcome unknown';
    const status = write.status === 'sent' ? 'sent with acks=0' : write.status;
    if (isLost(s, write)) return `${status}, but lost`;
    return isMissing(s, write) ? `${status}, but not on the leader` : status;
}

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
    const count = countGiven(s, 'send');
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
