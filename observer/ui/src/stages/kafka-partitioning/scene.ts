// Derives the data for the partitioning picture: the records of one experiment, each consumer's position, and the state
// of the lamps that the records switch on and off.
import type { History } from '../kafka/history';
import { logEndOffset, logRecords, topicPartitions, type ProducedRecord, type LogRecord } from '../kafka/topics';

/** A period in which records were written to a topic. It starts with a user's command to a producer, and ends at the
 * first command that follows a written record. */
export interface Burst {
    topic: string;
    from: number;
    to: number;
}

export interface Lane {
    partition: number;
    start: number; // The offset of the burst's first record.
    entries: readonly LogRecord[];
    position: number; // The next offset that the consumer will process.
    lag: number;
    earlierLag?: number; // The consumer's further lag, in records before the first one that is drawn.
    consumer: 'ready' | 'slow' | 'paused' | 'none';
}

export interface Lamp {
    key: string;
    sent: string[]; // The last two commands, in the order in which they were written.
    applied: string[]; // The last two commands, in the order in which the consumers applied them.
    on: boolean;
    wrong: boolean; // True if all commands have been applied and the lamp does not match the last one sent.
}

const LAMPS_MAX = 6;

/** Returns the lamp that a record switches, and how. The lamp is the key, unless the value names it, as in "hall on". */
export function lampCommand({ key, value }: { key: string; value: string }): { key: string; value: string } {
    const [, lamp = key, action = value] = /^(\w+) (on|off)$/.exec(value) ?? [];
    return { key: lamp, value: action };
}

const burstRecords = (s: History, burst: Burst): LogRecord[] =>
    topicPartitions(s, burst.topic)
        .flatMap(logRecords)
        .filter((entry) => entry.at >= burst.from && entry.at < burst.to);

export function findBursts(s: History): Burst[] {
    const bursts: Burst[] = [];
    for (const { topic, ns } of s.commands) {
        const open = bursts.findLast((burst) => burst.topic === topic);
        if (open && burstRecords(s, { ...open, to: ns }).length === 0) continue;
        if (open) open.to = ns;
        bursts.push({ topic, from: ns, to: Infinity });
    }
    return bursts;
}

/** Returns a burst that covers every record ever written to the lab's main topic. */
export function wholeTopicAsBurst(s: History): Burst {
    const topic = s.partitions.some((p) => p.topic === 'lamps') ? 'lamps' : (s.partitions[0]?.topic ?? '');
    return { topic, from: 0, to: Infinity };
}

/** Returns the time at which the burst's last record was appended. */
export const lastAppendTime = (s: History, burst: Burst): number =>
    Math.max(burst.from, ...burstRecords(s, burst).map((entry) => entry.at));

export const topicClients = (s: History, role: string, topic: string): number[] =>
    Object.entries(s.members)
        .filter(([, member]) => member.role === role && member.topic === topic)
        .map(([node]) => Number(node));

/** Returns each partition's records and consumer position at time `at` (by default, now). Consumer i reads partition
 * i. */
export function partitionLanes(s: History, burst: Burst, at?: number): Lane[] {
    const consumers = topicClients(s, 'consumer', burst.topic);
    const processingMs = (node: number) => Number(s.settings[node]?.record_ms_max ?? 0);
    const fastest = Math.min(...consumers.map(processingMs));
    const isPaused = (node: number) => Boolean(s.paused[node]) || s.members[node]?.life === 'paused';
    // If all consumers are paused before an experiment, their labels show their speed instead of "paused".
    const waiting = consumers.every(isPaused) && consumers.some((node) => processingMs(node) > 2 * fastest);
    const consumerState = (node: number | undefined): Lane['consumer'] => {
        if (node === undefined) return 'none';
        if (isPaused(node) && !waiting) return 'paused';
        return processingMs(node) > 2 * fastest ? 'slow' : 'ready';
    };
    return topicPartitions(s, burst.topic).map((p) => {
        const start = logRecords(p).find((entry) => entry.at >= burst.from)?.offset ?? logEndOffset(p);
        const entries = logRecords(p).filter((e) => e.offset >= start && e.at < burst.to && e.at <= (at ?? Infinity));
        const read = s.consumed.findLast(
            (r) => r.topic === p.topic && r.partition === p.index && r.to <= (at ?? Infinity),
        );
        const end = (entries.at(-1)?.offset ?? start - 1) + 1;
        const position = Math.min(end, Math.max(start, at === undefined ? p.nextUnread : (read?.offset ?? -1) + 1));
        return {
            partition: p.index,
            start,
            entries,
            position,
            lag: end - position,
            consumer: consumerState(consumers[p.index]),
        };
    });
}

/** Gives a lane the position and lag of its consumer's current run. A restarted consumer starts again at offset 0. */
export function withConsumerProgress(s: History, lane: Lane, node: number): Lane {
    // A consumer that was down while the topic was recreated remembers offsets of the deleted topic.
    const created = s.partitions.find((p) => p.index === lane.partition)?.event ?? 0;
    const read = (s.tables[node] ?? []).filter(({ event }) => event > created);
    const next = Math.max(-1, ...read.map(({ offset }) => offset)) + 1;
    const position = Math.max(lane.start, next);
    return { ...lane, position, lag: Math.max(0, lane.position + lane.lag - position), earlierLag: position - next };
}

/** Returns the keys listed in the producer's `keys` setting, followed by any other lamps that were switched. */
export function topicKeys(s: History, topic: string): string[] {
    const named = topicClients(s, 'producer', topic).flatMap((node) => (s.settings[node]?.keys ?? '').split(' '));
    return [
        ...new Set([
            ...named.filter((key) => !/^\d*$/.test(key)),
            ...Object.values(s.latestByKey).map((record) => lampCommand(record).key),
        ]),
    ];
}

/** In this example, each key names a lamp that records switch on or off. Returns each lamp's state after the records
 * consumed so far. All lamps are off at the start of a burst of records. */
export function lampStates(s: History, burst: Burst, keys: readonly string[]): Lamp[] {
    const waiting = partitionLanes(s, burst).flatMap((lane) =>
        lane.entries.filter((entry) => entry.offset >= lane.position).map(lampCommand),
    );
    const records = burstRecords(s, burst)
        .sort((a, b) => a.event - b.event)
        .map(lampCommand);
    return keys.slice(0, LAMPS_MAX).map((key) => {
        const applied = s.consumed
            .filter((r) => r.topic === burst.topic && r.to >= burst.from && r.to < burst.to)
            .map(lampCommand)
            .filter((r) => r.key === key)
            .map((r) => r.value)
            .filter((value, i, all) => value !== all[i - 1])
            .slice(-2);
        const last = applied.at(-1);
        const sent = records
            .filter((entry) => entry.key === key)
            .map((entry) => entry.value)
            .slice(-2);
        const settled = last !== undefined && !waiting.some((entry) => entry.key === key);
        return { key, sent, applied, on: last === 'on', wrong: settled && last !== sent.at(-1) };
    });
}

/** Finds the record that a partitioning, append or read event refers to. */
export function findEventRecord(
    s: History,
    event: number,
): { topic: string; partition: number; offset: number; key: string } | undefined {
    const reading = s.consumed.find((r) => r.event === event);
    if (reading) return reading;
    const choice = s.produced.find((c) => c.event === event);
    for (const p of s.partitions) {
        const chosen = choice && choice.partition === p.index && s.members[choice.node]?.topic === p.topic;
        const entry = logRecords(p).find((e) => (chosen ? e.key === choice.key && e.event > event : e.event === event));
        if (entry) return { topic: p.topic, partition: p.index, offset: entry.offset, key: entry.key };
    }
    return undefined;
}

/** Returns a producer's latest record in the burst, preferring a record with the given key. */
export function latestProduced(s: History, burst: Burst, node: number, key: string): ProducedRecord | undefined {
    const own = s.produced.filter((c) => c.node === node && c.ns >= burst.from);
    return own.findLast((c) => key !== '' && c.key === key) ?? own.at(-1);
}

export interface KeyOrder {
    key: string;
    records: { number: number; late: boolean }[]; // A record is late if it or a newer one was already processed.
    overtaken: number[]; // The unprocessed records that a newer one in another partition has overtaken.
}

/** Returns a stored record's position among those that were sent with its key in the burst, counting from 1, or 0 for
 * an older record. A restarted producer reuses values, so only what was sent before the append can match. */
export const numberWithinKey = (s: History, burst: Burst, { key, value, event }: LogRecord): number =>
    s.produced
        .filter((one) => one.key === key && one.ns >= burst.from)
        .findLastIndex((one) => one.value === value && one.event < event) + 1;

export function processingOrder(s: History, burst: Burst, key: string): KeyOrder {
    const logs = topicPartitions(s, burst.topic).map(logRecords);
    const numbers = s.consumed
        .filter((one) => one.key === key && one.to >= burst.from)
        .flatMap(({ partition, offset }) => logs[partition]?.findLast((entry) => entry.offset === offset) ?? [])
        .map((entry) => numberWithinKey(s, burst, entry))
        .filter(Boolean);
    const sent = s.produced.filter((one) => one.key === key && one.ns >= burst.from);
    const overtaken = sent.flatMap(({ partition }, i) =>
        !numbers.includes(i + 1) && numbers.some((n) => n > i && sent[n - 1]?.partition !== partition) ? [i + 1] : [],
    );
    const records = numbers.map((number, i) => ({ number, late: number <= Math.max(...numbers.slice(0, i)) }));
    return { key, records, overtaken };
}
