import type { Puzzle } from '../../../hand/hand';
import { capitalized, nameOf } from '../../../hand/state';
import type { ConsumedRecord } from '../../kafka/topics';
import {
    commit,
    consumers,
    expire,
    hasJoined,
    isStable,
    join,
    ownedBy,
    ownerOf,
    poll,
    readsOf,
    silentSessions,
    type Groups,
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

const whyBlocked = (s: State): string | undefined => {
    const silent = silentSessions(s).find(({ node, event }) =>
        s.stage.crashes.some((c) => c.node === node && c.event > event),
    );
    return (
        silent &&
        `The coordinator still counts ${nameOf(s, silent.node)} as a member, because its session has not expired.`
    );
};

export const puzzles: Puzzle<Groups>[] = [
    {
        name: 'share',
        goal: 'Consumer 1 owns both partitions. Get two consumers to share them.',
        hint: 'The group divides its partitions among its members.',
        solved: (s) =>
            isStable(s) &&
            !!ownerOf(s, 0) &&
            !!ownerOf(s, 1) &&
            ownerOf(s, 0) !== ownerOf(s, 1) &&
            'A new member starts a rebalance. This group rebalances eagerly, which means that every partition pauses, even one that keeps its owner.',
        missed: whyBlocked,
        solution: [join(second)],
    },
    {
        name: 'idle',
        goal: 'Make the group so large that one member is idle.',
        hint: 'A partition has only one owner in a group.',
        solved(s) {
            const idle = consumers.find((node) => hasJoined(s, node) && ownedBy(s, node).length === 0);
            return (
                isStable(s) &&
                !!idle &&
                `${capitalized(nameOf(s, idle))} got no partition. A group can keep at most one consumer busy for each partition.`
            );
        },
        missed: whyBlocked,
        solution: [join(second), join(third)],
    },
    {
        name: 'twice',
        goal: 'Make two different consumers process the same record.',
        hint: 'A partition’s new owner starts at the committed offset, not where the previous owner stopped.',
        solved(s, since) {
            const read = s.stage.consumed.at(-1);
            const other = read && read.event >= since && readsOf(s, read).find(({ node }) => node !== read.node);
            return (
                other &&
                `${capitalized(nameOf(s, other.node))} had processed ${other.value} but had not committed its offset, so ${nameOf(s, read.node)} repeated it. This is at-least-once delivery.`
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
        goal: 'Kill a consumer after it has processed a record. This time, another consumer must continue that partition without repeating anything.',
        hint: 'Only the committed offset survives a consumer’s crash.',
        solved(s, since) {
            const { last, next, crashed } = latestTakeover(s, since) ?? {};
            return (
                crashed &&
                last &&
                next &&
                readsOf(s, next).length === 1 &&
                `The commit told ${nameOf(s, next.node)} to continue after ${last.value}. A crash just before the commit would still repeat a record, so processing must be safe to repeat (idempotent).`
            );
        },
        missed(s, since) {
            const takeover = latestTakeover(s, since);
            if (!takeover) return whyBlocked(s);
            return readsOf(s, takeover.next).length > 1
                ? `The new owner repeated ${takeover.next.value}, because the committed offset had not moved past it.`
                : 'Nothing was repeated, but the previous owner was not killed.';
        },
        solution: [join(second), poll(first, 0), commit(first), `kill n${first}`, expire(first), poll(second, 0)],
    },
];
