import type { Puzzle } from '../../../hand/hand';
import { capitalized, isRunning, nameOf } from '../../../hand/state';
import type { LogRecord } from '../../kafka/topics';
import {
    expire,
    fetch,
    holds,
    isLost,
    isMissing,
    isrOf,
    leaderOf,
    logOf,
    minimumOf,
    replicas,
    send,
    setAcks,
    setMinimum,
    type Replication,
    type State,
    type Write,
} from './model';

const latestWrite = (s: State, since: number): Write | undefined =>
    s.stage.writes.findLast(({ event }) => event >= since);
const acknowledged = (s: State): Write[] => s.stage.writes.filter(({ status }) => status === 'acknowledged');

/** The acknowledged records whose fate an election since that event has decided. */
function beforeElection(s: State, since: number): Write[] {
    const { elected = 0, epoch = 0 } = s.stage.partitions[0] ?? {};
    const decided = epoch > 0 && elected >= since && leaderOf(s) > 0;
    return decided ? acknowledged(s).filter(({ event }) => event < elected) : [];
}

/** Whether a follower has fetched this record from the leader since that event. */
const isCopy = (s: State, { event, value }: LogRecord, since: number): boolean =>
    event >= since && logOf(s.stage, leaderOf(s)).some((record) => record.value === value && record.event < event);

const whyNoElection = (s: State): string | false =>
    leaderOf(s) > 0 && !isRunning(s, leaderOf(s)) && 'No new leader is elected until the old leader’s session expires.';

const loseFollowers = ['kill n2', expire(2), 'kill n3', expire(3)];

export const puzzles: Puzzle<Replication>[] = [
    {
        name: 'replicate',
        goal: 'Send a record, and get it copied to a follower.',
        hint: 'The leader does not push records. A follower has to fetch them.',
        solved: (s, since) =>
            replicas.some(
                (node) => node !== leaderOf(s) && logOf(s.stage, node).some((record) => isCopy(s, record, since)),
            ) &&
            'Followers pull records from the leader. Until they do, the leader has the only copy, even if it has sent an acknowledgment.',
        solution: [send, fetch(2)],
    },
    {
        name: 'lose',
        goal: 'Lose a record that the leader has acknowledged.',
        hint: 'With acks=1, the leader answers before any follower has fetched the record. What happens if the leader dies then?',
        solved(s, since) {
            const lost = beforeElection(s, since).find((write) => isLost(s, write));
            return (
                lost &&
                `${capitalized(nameOf(s, leaderOf(s)))} was in the ISR, so it could be elected, but it had not fetched ${lost.value}. The producer will never resend an acknowledged record.`
            );
        },
        missed(s, since) {
            const decided = beforeElection(s, since);
            const missing = decided.find((write) => isMissing(s, write));
            if (missing)
                return `An in-sync follower still has ${missing.value} and could be elected. What happens when it fetches?`;
            if (latestWrite(s, since)?.status === 'sent') return 'With acks=0, the leader acknowledges nothing.';
            return whyNoElection(s) || (decided.length > 0 && 'The new leader has every acknowledged record.');
        },
        solution: [send, 'kill n1', expire(1)],
    },
    {
        name: 'survive',
        goal: 'Get an acknowledgment that guarantees a copy on every in-sync replica. Then show that the record outlives its leader.',
        hint: 'With acks=all, the acknowledgment comes once every in-sync replica has fetched the record.',
        solved(s, since) {
            const kept = beforeElection(s, since).findLast(
                (write) => write.acks === 'all' && !isLost(s, write) && write.leader !== leaderOf(s),
            );
            return (
                kept &&
                `Every in-sync replica had ${kept.value} before it was acknowledged, and the new leader is one of them. The price was waiting for the slowest follower.`
            );
        },
        missed(s, since) {
            const write = latestWrite(s, since);
            if (write && write.acks !== 'all') return `The record ${write.value} was not sent with acks=all.`;
            return write?.status === 'failed' ? `The record ${write.value} was never acknowledged.` : whyNoElection(s);
        },
        solution: [setAcks('all'), send, fetch(2), fetch(3), 'kill n1', expire(1)],
    },
    {
        name: 'all-means-one',
        goal: 'With acks=all, get a record acknowledged although only one broker has it.',
        hint: '“All” means all in-sync replicas. How does a follower leave that set?',
        solved(s, since) {
            const alone = acknowledged(s).find(
                ({ acks, holders, event }) => acks === 'all' && holders.length === 1 && event >= since,
            );
            return (
                alone &&
                `The ISR had shrunk to the leader, so “all” meant one broker. One failed disk would now lose ${alone.value}.`
            );
        },
        missed(s, since) {
            const write = latestWrite(s, since);
            if (!write) return undefined;
            if (write.acks !== 'all') return `The record ${write.value} was not sent with acks=all.`;
            if (write.status === 'acknowledged')
                return `${write.holders.length} brokers had ${write.value} when it was acknowledged.`;
            if (minimumOf(s) > 1) return 'With min.insync.replicas=2, the leader needs two in-sync replicas.';
            const dead = isrOf(s).find((node) => !isRunning(s, node) && !holds(s.stage, node, write));
            return (
                !!dead && `The leader waits for ${nameOf(s, dead)}, which stays in the ISR until its session expires.`
            );
        },
        solution: [setAcks('all'), ...loseFollowers, send],
    },
    {
        name: 'refuse',
        goal: 'Make the leader reject a record when it is the only in-sync replica.',
        hint: 'When the ISR is smaller than min.insync.replicas, the leader rejects records that are sent with acks=all.',
        solved: (s, since) =>
            latestWrite(s, since)?.error === 'NOT_ENOUGH_REPLICAS' &&
            'The leader gave up availability to protect durability. It rejected the record before appending it, so the producer could safely send it again.',
        missed(s, since) {
            const write = latestWrite(s, since);
            if (write?.status === 'failed')
                return `The leader checks the ISR when a record arrives, and it did not reject ${write.value} then. Send another record.`;
            if (!write || write.status === 'waiting') return undefined;
            return write.acks === 'all'
                ? `The ISR was large enough for min.insync.replicas, so ${write.value} was acknowledged.`
                : 'A small ISR makes the leader reject only records that are sent with acks=all.';
        },
        solution: [setAcks('all'), setMinimum('2'), ...loseFollowers, send],
    },
];
