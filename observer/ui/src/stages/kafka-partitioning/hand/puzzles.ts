import type { Puzzle } from '../../../hand/hand';
import {
    nameOfRecord,
    overtakenBy,
    poll,
    send,
    storedRecords,
    usePartitioner,
    type Partitioning,
    type State,
    type Stored,
} from './model';

type Relation = (newer: Stored, older: Stored) => boolean;
const sameKey: Relation = (a, b) => a.key === b.key;
const processedSince = (s: State, since: number): Stored[] =>
    storedRecords(s).filter(({ processed }) => processed >= since && processed < Infinity);

/** Describes a record that was processed before an older one to which it has the given relation. */
function overtaking(s: State, since: number, related: Relation): string | undefined {
    const all = storedRecords(s);
    for (const newer of processedSince(s, since)) {
        const older = overtakenBy(all, newer).find((one) => related(newer, one));
        if (older) return `The record ${nameOfRecord(newer)} overtook ${nameOfRecord(older)}`;
    }
    return undefined;
}

/** Returns the latest two records of each key, if one of them was written or processed since that event. */
function latestPairs(s: State, since: number): Stored[][] {
    const all = storedRecords(s);
    const pairs = [...new Set(all.map(({ key }) => key))].map((key) => all.filter((one) => one.key === key).slice(-2));
    const isRecent = (one: Stored): boolean => one.event >= since || (one.processed >= since && isDone(one));
    return pairs.filter((pair) => pair.length === 2 && pair.some(isRecent));
}
const isDone = ({ processed }: Stored): boolean => processed < Infinity;
const isSplit = ([first, second]: readonly Stored[]): boolean => first?.partition !== second?.partition;

export const puzzles: Puzzle<Partitioning>[] = [
    {
        name: 'share',
        goal: 'Put two different keys into the same partition.',
        hint: 'There are four keys and only three partitions. Watch the remainder of each key’s hash.',
        solved(s, since) {
            const all = storedRecords(s);
            const shared = all.find(
                (a) => a.event >= since && all.some((b) => b.partition === a.partition && b.key !== a.key),
            );
            return (
                shared &&
                `Partition ${shared.partition} now holds two keys. A partition does not belong to one key, so a busy key can delay its neighbors.`
            );
        },
        solution: [send('stairs'), send('porch')],
    },
    {
        name: 'overtake',
        goal: 'Have a record processed while an older record is still waiting.',
        hint: 'Send two keys that go to different partitions, and let the second one’s consumer work first.',
        solved(s, since) {
            const found = overtaking(s, since, () => true);
            return found && `${found}. Kafka keeps the order within a partition, but not across partitions.`;
        },
        missed: (s, since) => processedSince(s, since).length > 0 && 'That was the oldest waiting record in the topic.',
        solution: [send('hall'), send('kitchen'), poll(1)],
    },
    {
        name: 'reorder',
        goal: 'Now do the same within one key. Have a record processed while an older record with the same key is still waiting.',
        hint: 'A consumer never skips ahead, so the two records must be in different partitions. Which partitioner ignores the key?',
        solved(s, since) {
            const found = overtaking(s, since, sameKey);
            return (
                found &&
                `${found}. Once a key is spread over several partitions, an older update can overwrite a newer one.`
            );
        },
        missed(s, since) {
            const group = latestPairs(s, since).at(-1);
            if (!group || processedSince(s, since).length === 0) return undefined;
            return !isSplit(group)
                ? `The last two ${group[0]?.key} records are in one partition, and its consumer reads them in order.`
                : `The ${group[0]?.key} records are in different partitions, but none has overtaken another yet.`;
        },
        solution: [usePartitioner('round-robin'), send('hall'), send('hall'), poll(1)],
    },
    {
        name: 'keep-order',
        goal: 'Prevent that. Send one key twice, so that the two records cannot be swapped, and send another key to a second consumer. Then process those records.',
        hint: 'Hashing sends a key to the same partition every time.',
        solved(s, since) {
            const done = storedRecords(s).filter(isDone);
            const isSafe = (pair: Stored[]): boolean =>
                !isSplit(pair) &&
                pair.every(isDone) &&
                done.some(({ key, partition }) => key !== pair[0]?.key && partition !== pair[0]?.partition);
            return (
                latestPairs(s, since).some(isSafe) &&
                'Two consumers shared the work, and the repeated key stayed in order because it stayed in one partition. Hashing the key guarantees that.'
            );
        },
        missed(s, since) {
            const pairs = latestPairs(s, since);
            if (pairs.length > 0 && pairs.every(isSplit))
                return `The last two ${pairs[0]?.[0]?.key} records are in different partitions, so they could be swapped.`;
            return pairs.some((pair) => pair.every(isDone)) && 'A second consumer still has to process another key.';
        },
        solution: [send('hall'), send('hall'), send('kitchen'), poll(1), poll(0), poll(0)],
    },
];
