import { deliver, type Move, type Puzzle } from '../../../hand/hand';
import { isRunning, nameOf } from '../../../hand/state';
import { list } from '../../../model/format';
import type { Request } from '../quorum';
import {
    hasSucceeded,
    missedWrite,
    newerEarlierRead,
    newestOf,
    rank,
    read,
    reader,
    readsOf,
    replicas,
    setR,
    setRepair,
    setW,
    timeout,
    write,
    writer,
    writesOf,
    type Register,
    type State,
} from './register';

export const writeTo = (...nodes: number[]): Move<Register>[] => [
    write,
    ...nodes.map((to) => deliver({ from: writer, to })),
];
export const readFrom = (...nodes: number[]): Move<Register>[] => [
    read,
    ...nodes.map((to) => deliver({ from: reader, to })),
];

const lastRead = ({ stage }: State, since: number): Request | undefined =>
    readsOf(stage).findLast((one) => hasSucceeded(one) && one.event >= since);
const valueOf = (s: State, request: Request): string => newestOf(s.stage, request.values);
const sourceOf = (s: State, request: Request): Request | undefined =>
    writesOf(s.stage)[rank(s.stage, request.values) - 1];

/** Whether R + W > N held for this read and the write whose value `newer` returned. */
const overlaps = (s: State, older: Request, newer: Request): boolean =>
    Math.min(older.needed, newer.needed) + (sourceOf(s, newer)?.needed ?? 0) > replicas.length;

const repairedReads = ({ stage }: State): Request[] =>
    readsOf(stage).filter(({ needed, event }) => needed === 2 && stage.repairedReads.includes(event));

/** Whether `later` found the value of `first` without asking the replica from which `first` got it. */
const reliesOnRepair = (s: State, first: Request, later: Request): boolean =>
    first.event < later.event &&
    valueOf(s, first) === valueOf(s, later) &&
    !first.exchanges.some(({ node, values }) => later.counted.includes(node) && values?.includes(valueOf(s, first)));

/** Says why a read does not show that a write is safe from two crashes, or returns '' if it does. */
function whyNotTolerant(s: State, done: Request): string {
    const source = sourceOf(s, done);
    const { before = s } = s.commands.findLast(({ event }) => event < done.event) ?? {};
    if (replicas.filter((node) => isRunning(before, node)).length > 1)
        return 'More than one replica was running during that read.';
    if (!source || source === writesOf(s.stage)[0] || !hasSucceeded(source) || missedWrite(s.stage, done))
        return 'That read did not return your latest acknowledged write.';
    return overlaps(s, done, done)
        ? ''
        : `That was luck. With W = ${source.needed}, the survivor could have lacked the write.`;
}

export const puzzles: Puzzle<Register>[] = [
    {
        name: 'acknowledge',
        goal: 'Get a write acknowledged while one replica still has the old value.',
        hint: 'Press Write, and deliver only as many of its messages as the write quorum needs.',
        solved(s, since) {
            const done = writesOf(s.stage).findLast((one) => hasSucceeded(one) && one.event >= since);
            return (
                done &&
                replicas.some((node) => rank(s.stage, [s.stage.stored[node] ?? '']) < rank(s.stage, done.values)) &&
                `The writer sent the value to all three replicas, but it waited for only W = ${done.needed} of them. A slow replica therefore cannot delay it.`
            );
        },
        missed: (s, since) =>
            writesOf(s.stage).some((one) => hasSucceeded(one) && one.event >= since) &&
            'Every replica had that value when it was acknowledged. Lower W, and write again.',
        solution: writeTo(1, 2),
    },
    {
        name: 'stale-read',
        goal: 'Get a stale read: make a read miss a write that has already been acknowledged.',
        hint: 'With three replicas, any two quorums of size two overlap. Shrink one of the quorums.',
        solved(s, since) {
            const done = lastRead(s, since);
            const missed = done && missedWrite(s.stage, done);
            return (
                missed &&
                `R + W was ${done.needed} + ${missed.needed}, which is not more than N = 3. The read quorum could therefore avoid the write quorum.`
            );
        },
        missed(s, since) {
            const done = lastRead(s, since);
            if (!done) return undefined;
            const last = writesOf(s.stage).findLast((one) => hasSucceeded(one) && one.finishedAt <= done.startedAt);
            if (last === writesOf(s.stage)[0]) return 'No new write had been acknowledged when that read began.';
            const shared = done.counted.filter((node) => last?.counted.includes(node)).map((node) => nameOf(s, node));
            return shared.length > 0
                ? `The two quorums overlapped at ${list(shared)}, so the read saw the write.`
                : 'The write had also reached a replica that the read asked.';
        },
        solution: [setR(1), ...writeTo(1, 2), ...readFrom(3)],
    },
    {
        name: 'failed-write',
        goal: 'Make a write fail, and then read its value anyway.',
        hint: 'Deliver the write to fewer than W replicas, and let the writer time out.',
        solved(s, since) {
            const done = lastRead(s, since);
            const source = done && sourceOf(s, done);
            return (
                source?.failed &&
                source.event < (done?.event ?? 0) &&
                'A failed write is not rolled back. The error means only that too few replicas answered in time, so the outcome is unknown.'
            );
        },
        missed: (s, since) =>
            lastRead(s, since) && 'That read did not return the value of a write that had already failed.',
        solution: [...writeTo(1), timeout(writer), ...readFrom(1, 2)],
    },
    {
        name: 'backward',
        goal: 'Keep R + W > N. Make one read return a new value, and a later read return an older one.',
        hint: 'R + W > N protects only acknowledged writes. Let a write reach just one replica.',
        solved(s, since) {
            const done = lastRead(s, since);
            const newer = done && newerEarlierRead(s.stage, done);
            return (
                newer &&
                overlaps(s, done, newer) &&
                `The reader saw ${valueOf(s, newer)} and then ${valueOf(s, done)}, which a single server would never allow. Overlapping quorums alone do not give linearizability.`
            );
        },
        missed(s, since) {
            const done = lastRead(s, since);
            if (done && newerEarlierRead(s.stage, done))
                return 'The reads went backward, but R + W was not more than N.';
            const source = done && sourceOf(s, done);
            return (
                source &&
                hasSucceeded(source) &&
                `${valueOf(s, source)} has been acknowledged, so with R + W > N no later read can return anything older.`
            );
        },
        solution: [...writeTo(1), ...readFrom(1, 2), ...readFrom(2, 3)],
    },
    {
        name: 'read-repair',
        goal: 'Keep R = 2. Read a value that only one replica has, and then get the same value from the other two without the writer’s help.',
        hint: 'Turn on read repair, and deliver a write to one replica. If the replies to a read differ, deliver its Repair message too.',
        solved(s, since) {
            const done = lastRead(s, since);
            return (
                done?.needed === 2 &&
                repairedReads(s).some((first) => reliesOnRepair(s, first, done)) &&
                `The first read copied ${valueOf(s, done)} to a majority before returning it, so the second read could not go backward.`
            );
        },
        missed(s, since) {
            const done = lastRead(s, since);
            if (!done) return undefined;
            if (!s.stage.repairs) return 'Read repair is off.';
            if (done.needed !== 2) return `That read used R = ${done.needed}.`;
            return repairedReads(s).some((first) => valueOf(s, first) === valueOf(s, done))
                ? `Now read from the two replicas that did not have ${valueOf(s, done)} at first.`
                : 'Both replies had the same value, so there was nothing to repair.';
        },
        solution: [setRepair(true), ...writeTo(1), ...readFrom(1, 2, 2), ...readFrom(2, 3, 3)],
    },
    {
        name: 'two-crashes',
        goal: 'Read an acknowledged write while two replicas are down. Your quorums must work whichever two fail.',
        hint: 'The read can get only one reply. How many replicas must store the write for that to be enough?',
        solved(s, since) {
            const done = lastRead(s, since);
            return (
                done &&
                !whyNotTolerant(s, done) &&
                'With W = 3 and R = 1, reads survive two crashes, but a single crash stops all writes. Majorities let both survive one crash.'
            );
        },
        missed(s, since) {
            const done = lastRead(s, since);
            return done && whyNotTolerant(s, done);
        },
        solution: [setW(3), ...writeTo(1, 2, 3), 'kill n1', 'kill n2', setR(1), ...readFrom(3)],
    },
];
