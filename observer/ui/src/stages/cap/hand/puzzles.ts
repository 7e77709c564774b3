import type { Puzzle } from '../../../hand/hand';
import { nameOf } from '../../../hand/state';
import { isCut } from '../../shared/links';
import {
    agree,
    cut,
    discardedWrites,
    hasSucceeded,
    heal,
    isConsistent,
    isStale,
    read,
    resend,
    restartAs,
    timeout,
    valueAt,
    write,
    writeOf,
    writesOf,
    type Operation,
    type Operations,
    type State,
} from './operations';

export const isolate3 = [cut(1, 3), cut(2, 3)];
const needsCp = 'The store is still in AP mode.';

const lastRead = ({ stage }: State, since: number): Operation | undefined =>
    stage.operations.findLast((one) => !one.write && one.ended >= since);

/** Returns the writes that the latest change discarded, once all replicas agree. */
function justDiscarded({ stage }: State, since: number): Operation[] {
    const winner = writeOf(stage, valueAt(stage, 1));
    if (!winner || !agree(stage) || stage.changed < since) return [];
    const lastSeen = winner.replaced ?? 0;
    return discardedWrites(stage).filter(({ began }) => began > lastSeen);
}

const sameCuts = (a: Operation, b: Operation): boolean =>
    a.cuts.size === b.cuts.size && [...a.cuts].every((link) => b.cuts.has(link));

export const puzzles: Puzzle<Operations>[] = [
    {
        name: 'stale-read',
        goal: 'Get a stale read: make a replica return an old value after a newer write has been acknowledged.',
        hint: 'Cut the link between two replicas. Then write to one of them, and read from the other.',
        solved(s, since) {
            const done = lastRead(s, since);
            return (
                done &&
                isStale(s.stage, done) &&
                `The write never reached ${nameOf(s, done.node)}, which answered anyway. An AP system gives up consistency to stay available. Now repeat these moves in CP.`
            );
        },
        missed(s, since) {
            const done = lastRead(s, since);
            return (
                done &&
                (done.consistent ? 'A CP system never returns a stale value.' : 'That replica had the latest value.')
            );
        },
        solution: [cut(1, 3), write(1), read(3)],
    },
    {
        name: 'vanish',
        goal: 'Get a write onto two replicas. Then overwrite it with a conflicting write from the third replica.',
        hint: 'Write on each side of a partition. The later write wins, once you heal the links and resend it.',
        solved(s, since) {
            const gone = justDiscarded(s, since).find(({ storedAt }) => storedAt.length > 1);
            return (
                gone &&
                `“${gone.value}” reached a majority, but a replica that had never seen it overwrote it. The later of two conflicting writes survives, a rule called last write wins.`
            );
        },
        missed(s, since) {
            const [gone] = justDiscarded(s, since);
            if (gone) return `“${gone.value}” vanished, but only one replica had it. The later write wins.`;
            if (isConsistent(s.stage)) return 'A CP system acknowledges writes on one side only. Switch to AP.';
            const [first, second] = writesOf(s.stage)
                .filter(({ began }) => began >= since)
                .slice(-2);
            return (
                first &&
                second?.replaced === first.began &&
                `Those writes do not conflict, because ${nameOf(s, second.node)} already had “${first.value}” when it accepted “${second.value}”.`
            );
        },
        solution: [...isolate3, write(1), write(3), heal(1, 3), heal(2, 3), resend(3)],
    },
    {
        name: 'refuse',
        goal: 'Prevent conflicting writes. A write on one side of a partition must get an OK, and a write on the other side an error.',
        hint: 'In CP, cut both links of one replica. A write there waits until you let it time out.',
        solved({ stage }, since) {
            const writes = writesOf(stage).filter(({ consistent, ended }) => consistent && ended > 0);
            const conflict = (refused: Operation, done: Operation): boolean =>
                refused.refused === true &&
                !done.failed &&
                sameCuts(refused, done) &&
                isCut(done.cuts, done.node, refused.node) &&
                Math.max(refused.ended, done.ended) >= since;
            return (
                writes.some((refused) => writes.some((done) => conflict(refused, done))) &&
                'Only one side can have a quorum, so the two sides never acknowledge conflicting writes. The other side gives up availability.'
            );
        },
        missed({ stage }, since) {
            const [first, second] = writesOf(stage)
                .filter(({ began, restores }) => began >= since && !restores)
                .slice(-2);
            if (first && !isConsistent(stage)) return needsCp;
            const last = second ?? first;
            if (last?.failed && !last.refused)
                return 'A crashed replica returns nothing. Let the write time out instead.';
            return (
                first?.consistent &&
                second &&
                hasSucceeded(first) &&
                hasSucceeded(second) &&
                'Both writes reached a quorum. Cut both links of one replica.'
            );
        },
        solution: [restartAs('sure'), ...isolate3, write(1), write(3), timeout(3)],
    },
    {
        name: 'overlap',
        goal: 'Switch to CP mode. Then read the latest value at a replica that missed the write, while its link to the writer is still cut.',
        hint: 'In CP, a read needs any two replicas. The third replica can reach both of the others.',
        solved(s, since) {
            const done = lastRead(s, since);
            const source = done && writeOf(s.stage, done.value, done.ended);
            return (
                source &&
                done.consistent &&
                hasSucceeded(done) &&
                done.local !== done.value &&
                isCut(done.cuts, done.node, source.node) &&
                'In AP, this read would have been stale. In CP, the read first asks a quorum, and any two quorums share a replica.'
            );
        },
        missed(s, since) {
            const done = lastRead(s, since);
            if (!done) return undefined;
            if (!done.consistent) return needsCp;
            if (done.failed) return 'That read could not reach a second replica. Leave one of its links intact.';
            return done.local === done.value
                ? 'That replica had not missed a write.'
                : 'Its link to the writer was not cut.';
        },
        solution: [restartAs('sure'), cut(1, 3), write(1), read(3)],
    },
];
