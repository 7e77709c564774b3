// What the picture of partitioning shows: the records that one experiment wrote to a topic, how far each consumer has
// read, and the state of the lamps that the records control.
import type { History } from '../kafka/history';
import { endOf, entriesOf, partitionsOf, type Choice, type Entry } from '../kafka/topics';

/** The time from a command to a producer until the next command that follows its records. */
export interface Burst {
    topic: string;
    from: number;
    to: number;
}

export interface Lane {
    partition: number;
    start: number; // the offset of the burst's first record
    entries: readonly Entry[];
    position: number; // the next offset that the consumer will finish
    lag: number;
    consumer: 'ready' | 'slow' | 'paused' | 'none';
}

export interface Lamp {
    key: string;
    sent: string[]; // the last two commands, in the order in which they were written
    applied: string[]; // the last two commands, in the order in which the consumers applied them
    on: boolean;
    wrong: boolean; // every command has been applied, but the last one that was sent did not win
}

const LAMPS_MAX = 6;

const recordsOf = (s: History, burst: Burst): Entry[] =>
    partitionsOf(s, burst.topic)
        .flatMap(entriesOf)
        .filter((entry) => entry.at >= burst.from && entry.at < burst.to);

export function burstsOf(s: History): Burst[] {
    const bursts: Burst[] = [];
    for (const { topic, ns } of s.commands) {
        const open = bursts.findLast((burst) => burst.topic === topic);
        if (open && recordsOf(s, { ...open, to: ns }).length === 0) continue;
        if (open) open.to = ns;
        bursts.push({ topic, from: ns, to: Infinity });
    }
    return bursts;
}

/** Everything that was ever written to the lab's main topic. */
export function wholeTopic(s: History): Burst {
    const topic = s.partitions.some((p) => p.topic === 'lamps') ? 'lamps' : (s.partitions[0]?.topic ?? '');
    return { topic, from: 0, to: Infinity };
}

/** When the burst's last record was appended. Topics are compared at this moment. */
export const peakOf = (s: History, burst: Burst): number =>
    Math.max(burst.from, ...recordsOf(s, burst).map((entry) => entry.at));

export const nodesOf = (s: History, role: string, topic: string): number[] =>
    Object.entries(s.members)
        .filter(([, member]) => member.role === role && member.topic === topic)
        .map(([node]) => Number(node));

/** The partitions as they were at `at`, or as they are now. Consumer i reads partition i. */
export function lanesOf(s: History, burst: Burst, at?: number): Lane[] {
    const consumers = nodesOf(s, 'consumer', burst.topic);
    const msOf = (node: number) => Number(s.settings[node]?.record_ms_max ?? 0);
    const fastest = Math.min(...consumers.map(msOf));
    const isPaused = (node: number) => Boolean(s.asleep[node]) || s.members[node]?.life === 'paused';
    // Consumers with different speeds that all wait to start are told apart by their speed.
    const waiting = consumers.every(isPaused) && consumers.some((node) => msOf(node) > 2 * fastest);
    const stateOf = (node: number | undefined): Lane['consumer'] => {
        if (node === undefined) return 'none';
        if (isPaused(node) && !waiting) return 'paused';
        return msOf(node) > 2 * fastest ? 'slow' : 'ready';
    };
    return partitionsOf(s, burst.topic).map((p) => {
        const start = entriesOf(p).find((entry) => entry.at >= burst.from)?.offset ?? endOf(p);
        const entries = entriesOf(p).filter((e) => e.offset >= start && e.at < burst.to && e.at <= (at ?? Infinity));
        const read = s.readings.findLast(
            (r) => r.topic === p.topic && r.partition === p.index && r.to <= (at ?? Infinity),
        );
        const end = (entries.at(-1)?.offset ?? start - 1) + 1;
        const position = Math.min(end, Math.max(start, at === undefined ? p.next : (read?.offset ?? -1) + 1));
        return {
            partition: p.index,
            start,
            entries,
            position,
            lag: end - position,
            consumer: stateOf(consumers[p.index]),
        };
    });
}

/** The names in the producer's `keys` setting, followed by any other keys that were sent. */
export function keysOf(s: History, topic: string): string[] {
    const named = nodesOf(s, 'producer', topic).flatMap((node) => (s.settings[node]?.keys ?? '').split(' '));
    return [...new Set([...named.filter((key) => !/^\d*$/.test(key)), ...Object.keys(s.sent)])];
}

/** Each burst starts with its lamps off. */
export function lampsOf(s: History, burst: Burst, keys: readonly string[]): Lamp[] {
    const waiting = lanesOf(s, burst).flatMap((lane) => lane.entries.filter((entry) => entry.offset >= lane.position));
    const records = recordsOf(s, burst).sort((a, b) => a.event - b.event);
    return keys.slice(0, LAMPS_MAX).map((key) => {
        const applied = s.readings
            .filter((r) => r.topic === burst.topic && r.key === key && r.to >= burst.from && r.to < burst.to)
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

/** The record that an event is about: the producer chose its partition, or it was appended or read. */
export function recordOf(
    s: History,
    event: number,
): { topic: string; partition: number; offset: number; key: string } | undefined {
    const reading = s.readings.find((r) => r.event === event);
    if (reading) return reading;
    const choice = s.choices.find((c) => c.event === event);
    for (const p of s.partitions) {
        const chosen = choice && choice.partition === p.index && s.members[choice.node]?.topic === p.topic;
        const entry = entriesOf(p).find((e) => (chosen ? e.key === choice.key && e.event > event : e.event === event));
        if (entry) return { topic: p.topic, partition: p.index, offset: entry.offset, key: entry.key };
    }
    return undefined;
}

/** A producer's latest choice in the burst, for the given key if there is one. */
export function choiceOf(s: History, burst: Burst, node: number, key: string): Choice | undefined {
    const own = s.choices.filter((c) => c.node === node && c.ns >= burst.from);
    return own.findLast((c) => key !== '' && c.key === key) ?? own.at(-1);
}
