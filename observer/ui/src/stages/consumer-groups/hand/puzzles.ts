import type { Puzzle } from '../../../hand/hand';
import { capitalized, isRunning, nameOf } from '../../../hand/state';
import { logRecords, type ConsumedRecord } from '../../kafka/topics';
import {
    commit,
    autoCommit,
    consumers,
    expire,
    hasHealthyOwner,
    hasJoined,
    join,
    ownedBy,
    partitions,
    switchStrategy,
    isBlocked,
    lagAddedDuring,
    step,
    poll,
    readsOf,
    silentSessions,
    type Groups,
    type Period,
    type State,
} from './model';

const [first = 0, second = 0, third = 0] = consumers;

interface Takeover {
    last: ConsumedRecord; // The previous owner's last record.
    next: ConsumedRecord; // The new owner's first record.
    crashed: boolean;
}

/** Returns the latest change of a partition's reader in which the learner had both consumers process a record. */
function latestTakeover(s: State, since: number): Takeover | undefined {
    const reads = s.stage.consumed.filter(({ event }) => event > (s.commands[0]?.event ?? Infinity));
    const takeovers = reads.flatMap((next) => {
        const last = reads.findLast(({ partition, event }) => partition === next.partition && event < next.event);
        if (!last || last.node === next.node || next.event < since) return [];
        const crashed = s.stage.crashes.some(
            ({ node, event }) => node === last.node && event > last.event && event < next.event,
        );
        return [{ last, next, crashed }];
    });
    return takeovers.at(-1);
}

/** Returns a record that has been processed again since the latest crash, or that its partition's reader will repeat. */
function repeatedSinceCrash(s: State): ConsumedRecord | undefined {
    const crash = s.stage.crashes.at(-1)?.event ?? 0;
    return s.stage.consumed.find(
        (read) =>
            (read.event > crash && readsOf(s, read).length > 1) ||
            read.offset >= (s.stage.reached[read.partition] ?? 0),
    );
}

const whyBlocked = (s: State): string | undefined => {
    const silent = silentSessions(s).find(({ crashed }) => crashed);
    return (
        silent &&
        `The coordinator still counts the crashed process of ${nameOf(s, silent.node)} as a member, because its session has not expired.`
    );
};

const idleMember = (s: State): number | undefined =>
    consumers.find((node) => isRunning(s, node) && hasJoined(s, node) && ownedBy(s, node).length === 0);

/** Returns the latest period if it is a step whose records have all been appended. */
function latestStep({ stage }: State): Period | undefined {
    const period = stage.history.at(-1);
    if (period?.cause !== 'step') return undefined;
    return stage.partitions.every((p) => (logRecords(p).at(-1)?.event ?? 0) > period.event) ? period : undefined;
}

function nextForComparison(s: State): string {
    if (isBlocked(s) && !hasHealthyOwner(s))
        return 'No healthy member owns a partition. Share the partitions before you pause a member.';
    const hasEagerResult = lagAddedDuring(s, 'eager') !== undefined;
    if (hasEagerResult && !s.stage.cooperative)
        return 'Even the healthy members read nothing. Get every consumer running, choose Cooperative, and repeat the experiment.';
    if (!hasEagerResult && s.stage.cooperative) return 'Measure an eager rebalance first.';
    if (isBlocked(s)) return 'The rebalance is waiting for the silent member. Run a step now.';
    return 'With two members in the group, pause one of them. Then let the third consumer join.';
}

const slowRebalance = [join(second), `pause n${second}`, join(third), step];

export const puzzles: Puzzle<Groups>[] = [
    {
        name: 'share',
        goal: 'Run a few steps, and watch consumer 1 fall behind. Then get the group to keep up with the producer for a whole step.',
        hint: 'The group divides its partitions among its members, and they work in parallel.',
        solved(s) {
            const { event = Infinity } = latestStep(s) ?? {};
            const readers = new Set(s.stage.consumed.filter((read) => read.event > event).map(({ node }) => node));
            return (
                readers.size >= partitions.length &&
                'The rebalance gave each consumer one partition. They now work in parallel, so the lag has stopped growing.'
            );
        },
        missed: whyBlocked,
        setup: autoCommit,
        solution: [step, step, join(second), step],
    },
    {
        name: 'idle',
        goal: 'Make the lag grow while a healthy member of the group has no partition to read.',
        hint: 'A partition has only one owner, and the coordinator does not notice a crash at once.',
        solved(s) {
            const period = latestStep(s);
            const start = s.commands.find(({ event }) => event === period?.event)?.before;
            const idle = start && idleMember(start);
            return (
                !!idle &&
                period?.readers.includes(0) &&
                silentSessions(s).length > 0 &&
                `${capitalized(nameOf(s, idle))} could not help, because a partition has only one owner. A silent member keeps its partitions until its session expires, which takes 45 seconds by default in Kafka.`
            );
        },
        missed: (s) =>
            !!idleMember(s) &&
            latestStep(s)?.readers.every(Boolean) &&
            'One member is idle, but the other two keep up with the producer.',
        setup: autoCommit,
        solution: [join(second), join(third), `kill n${first}`, step],
    },
    {
        name: 'twice',
        goal: 'You now decide when consumers commit. Make two different consumers process the same record.',
        hint: 'A partition’s new owner starts at the committed offset, not where the previous owner stopped.',
        solved(s, since) {
            const read = s.stage.consumed.at(-1);
            const other = read && read.event >= since && readsOf(s, read).find(({ node }) => node !== read.node);
            return (
                other &&
                `${capitalized(nameOf(s, other.node))} had processed record ${other.offset} but had not committed its offset, so ${nameOf(s, read.node)} repeated it. This is at-least-once delivery. It also happens with auto-commit, which runs every five seconds by default.`
            );
        },
        missed(s, since) {
            const read = s.stage.consumed.at(-1);
            if (read && read.event >= since && readsOf(s, read).length > 1)
                return 'The same consumer processed that record both times.';
            return latestTakeover(s, since)
                ? 'The previous owner had committed its work, so the new owner repeated nothing.'
                : whyBlocked(s);
        },
        solution: [join(second), poll(first, 0), `kill n${first}`, expire(first), poll(second, 0)],
    },
    {
        name: 'commit',
        goal: 'Kill a consumer after it has processed a record. Another consumer must continue its work, and no record in either partition may be repeated.',
        hint: 'Only the committed offset survives a consumer’s crash.',
        solved(s, since) {
            const { last, next, crashed } = latestTakeover(s, since) ?? {};
            return (
                crashed &&
                last &&
                next &&
                readsOf(s, next).length === 1 &&
                !repeatedSinceCrash(s) &&
                `The commit told ${nameOf(s, next.node)} to continue after record ${last.offset}. A crash just before the commit would still repeat a record, so processing must be safe to repeat (idempotent).`
            );
        },
        missed(s, since) {
            const takeover = latestTakeover(s, since);
            if (!takeover) return whyBlocked(s);
            if (readsOf(s, takeover.next).length > 1)
                return `The new owner repeated record ${takeover.next.offset}, because the committed offset had not moved past it.`;
            const repeated = repeatedSinceCrash(s);
            return repeated
                ? `The rebalance rewound partition ${repeated.partition} to its committed offset, which repeats work. Every consumer must commit before the rebalance.`
                : 'Nothing was repeated, but the previous owner was not killed.';
        },
        solution: [join(second), poll(first, 0), commit(first), `kill n${first}`, expire(first), poll(second, 0)],
    },
    {
        name: 'keep-reading',
        goal: 'A rebalance waits for its slowest member. Run a step while an eager rebalance is waiting. Then do the same with less lag.',
        hint: 'Let consumer 2 join, pause it, and let consumer 3 join. Try this with each strategy.',
        solved(s) {
            const [eager = 0, cooperative = Infinity] = [lagAddedDuring(s, 'eager'), lagAddedDuring(s, 'cooperative')];
            return (
                latestStep(s)?.during &&
                cooperative < eager &&
                `The eager rebalance stopped every member, so the lag grew by ${eager} in one step. In the cooperative rebalance, a healthy member kept reading, so the lag grew by ${cooperative}.`
            );
        },
        missed: (s) => s.commands.length > 1 && nextForComparison(s),
        setup: autoCommit,
        solution: [...slowRebalance, `resume n${second}`, switchStrategy, ...slowRebalance],
    },
];
