import type { Puzzle } from '../../../hand/hand';
import { Chose_How as How } from '../../../wire/gen/producer_pb';
import {
    addPartition,
    isHashed,
    isWrong,
    lampsOf,
    poll,
    send,
    usePartitioner,
    waitingRecords,
    type Lamp,
    type Partitioning,
    type State,
    type Stored,
} from './model';

const countPartitions = (records: readonly Stored[]): number => new Set(records.map(({ partition }) => partition)).size;

/** The lamp whose record was processed last, if that happened since the given event. */
function latestLamp(s: State, since: number): Lamp | undefined {
    const read = s.stage.consumed.at(-1);
    return read && read.event >= since ? lampsOf(s).find(({ key }) => key === read.key) : undefined;
}

/** Finds a record that waits behind three records of one other key. */
function findDelayed(s: State): { record: Stored; hot: string } | undefined {
    const waiting = waitingRecords(s);
    for (const record of waiting) {
        const ahead = waiting.filter((one) => one.partition === record.partition && one.offset < record.offset);
        const hot = ahead.find(({ key }) => key !== record.key && ahead.filter((one) => one.key === key).length >= 3);
        if (hot) return { record, hot: hot.key };
    }
    return undefined;
}

/** Says what keeps a lamp's last two records from demonstrating the ordering guarantee. */
function whyUnguaranteed(s: State, lamp: Lamp): string | false {
    const pair = s.stage.produced.filter(({ key }) => key === lamp.key).slice(-2);
    if (pair.length < 2) return `Send a second ${lamp.key} record.`;
    if (pair.some((record) => !isHashed(record)))
        return `Round-robin leaves the order to luck. Send two ${lamp.key} records that are sure to share a partition.`;
    if (pair[0]?.partition !== pair[1]?.partition) return 'The new partition moved the key. Send two new records.';
    if (lamp.waiting > 0) return `Process the remaining ${lamp.key} records.`;
    return (
        lamp.applied.at(-1)?.serial !== lamp.sent.length &&
        'An older record from another partition was processed last. Send two new records.'
    );
}

const whyUnfinished = (lamp: Lamp | undefined): string | false =>
    !!lamp &&
    lamp.actual !== lamp.wanted &&
    `The ${lamp.key} lamp is ${lamp.actual} for now, but not all of its records have been processed. Only its final state counts.`;

const isAlwaysHashed = (s: State, lamp: Lamp): boolean =>
    s.stage.produced.filter(({ key }) => key === lamp.key).every(isHashed);
const pollNewest = (s: State): string => poll(waitingRecords(s).at(-1)?.partition ?? 0);
const [hall, stairs] = [send('hall'), send('stairs')];

export const puzzles: Puzzle<Partitioning>[] = [
    {
        name: 'light',
        goal: 'Turn on a lamp.',
        hint: 'Send a record, and let the consumer of its partition process it.',
        solved: (s, since) =>
            latestLamp(s, since)?.actual === 'on' &&
            'The record went to one partition, so only one consumer had to work. The others can serve other lamps in parallel.',
        solution: [hall, poll(0)],
    },
    {
        name: 'hot-key',
        goal: 'Make one lamp’s record wait behind three records for another lamp.',
        hint: 'There are four keys and only three partitions. Which two keys share a partition?',
        solved(s) {
            const found = findDelayed(s);
            return (
                found &&
                `The ${found.record.key} lamp shares partition ${found.record.partition} with the hot key “${found.hot}”. The other consumers cannot help, even when they are idle.`
            );
        },
        missed: (s) =>
            lampsOf(s).some(({ waiting }) => waiting >= 3) &&
            'A record waits only for earlier records in its own partition. Which two keys share a partition?',
        solution: [stairs, stairs, stairs, send('porch')],
    },
    {
        name: 'spread',
        goal: 'Spread the records of one lamp over three consumers.',
        hint: 'A key always has the same hash. Which partitioner ignores the key?',
        solved: (s, since) =>
            lampsOf(s).some(({ sent }) => countPartitions(sent) >= 3 && sent.some(({ event }) => event >= since)) &&
            'With round-robin, three consumers can share even a single hot key. But each consumer works at its own pace, so a newer record can overtake an older one.',
        missed(s, since) {
            const { event = 0, how, key, partition } = s.stage.produced.at(-1) ?? {};
            return (
                event >= since &&
                how === How.BY_MURMUR2 &&
                `The key “${key}” hashes to partition ${partition} every time.`
            );
        },
        solution: [usePartitioner('round-robin'), hall, hall, hall],
    },
    {
        name: 'reorder',
        goal: 'Process all of a lamp’s records, but make the lamp end up in the wrong state.',
        hint: 'Put “on” and “off” into different partitions, and process the newer record first.',
        solved(s, since) {
            const lamp = latestLamp(s, since);
            return (
                lamp &&
                isWrong(lamp) &&
                `The ${lamp.key} lamp stays ${lamp.actual}, because an older “${lamp.actual}” was processed after the final “${lamp.wanted}”. Kafka keeps records in order only within a partition.`
            );
        },
        missed(s, since) {
            const lamp = latestLamp(s, since);
            if (!lamp || lamp.waiting > 0) return whyUnfinished(lamp);
            return countPartitions(lamp.sent) === 1
                ? `All ${lamp.key} records are in one partition, and its consumer reads them in order.`
                : `The ${lamp.key} lamp ended up ${lamp.actual}, as it should. Send two more records, and try another order.`;
        },
        solution: [usePartitioner('round-robin'), hall, hall, poll(1), poll(0)],
    },
    {
        name: 'keep-order',
        goal: 'Choose a partitioner that guarantees the order of a lamp’s records. Then turn a lamp on and off, and process both records.',
        setup: usePartitioner('round-robin'),
        hint: 'Hashing sends a key to the same partition every time.',
        solved(s, since) {
            const lamp = latestLamp(s, since);
            return (
                lamp &&
                !whyUnguaranteed(s, lamp) &&
                `Hashing put the last two ${lamp.key} records into one partition, so neither could overtake the other. The price is that a hot key gets only one consumer.`
            );
        },
        missed(s) {
            const lamp = lampsOf(s).find(({ key }) => key === s.stage.produced.at(-1)?.key);
            return lamp && whyUnguaranteed(s, lamp);
        },
        solution: [usePartitioner('murmur2'), hall, hall, poll(0), poll(0)],
    },
    {
        name: 'grow',
        goal: 'Make a lamp end up in the wrong state, although the producer hashes every key.',
        hint: 'The partition is the hash modulo the number of partitions. What if that number changes between two records?',
        solved(s, since) {
            const lamp = latestLamp(s, since);
            return (
                lamp &&
                isWrong(lamp) &&
                isAlwaysHashed(s, lamp) &&
                lamp.applied.at(-1)?.overtaker &&
                `Adding a partition moved the key “${lamp.key}”, so a new record overtook one in the old partition. Hashing keeps the order only while the number of partitions stays the same.`
            );
        },
        missed(s, since) {
            const lamp = latestLamp(s, since);
            if (!lamp || lamp.waiting > 0) return whyUnfinished(lamp);
            if (!isAlwaysHashed(s, lamp)) return `The producer did not hash every ${lamp.key} record.`;
            return countPartitions(lamp.sent) === 1
                ? `All ${lamp.key} records went to one partition, so they stayed in order.`
                : 'The key moved, but its last record must also overtake an older one with the opposite value.';
        },
        solution: [hall, addPartition, hall, pollNewest, poll(0)],
    },
];
