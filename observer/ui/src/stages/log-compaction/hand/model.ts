// The state and the moves of log compaction by hand.
import { extend } from '../../../hand/extend';
import { countGiven, type HandState } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import type { Read } from '../../../wire/gen/consumer_pb';
import type { Kept } from '../../../wire/gen/kafka_pb';
import { broker, clientOf, producer, withClients, type Clients } from '../../kafka/hand/clients';
import { history, type History } from '../../kafka/history';
import { keyColor } from '../../kafka/partition/layout';
import { logEndOffset, logRecords, type LogRecord } from '../../kafka/topics';

/** A tombstone that the cleaner has kept. Times are milliseconds on the broker's clock. */
interface Tombstone {
    firstKeptMs: number;
    lastKeptMs: number; // This stops advancing once the consumer has read the tombstone.
    expiresMs: number;
}

interface Cleaning {
    skewMs: number;
    clockMs: number; // The broker's clock at the latest event.
    tombstones: Readonly<Record<number, Tombstone>>; // By offset.
    cleanedEvent: number; // The event that ended the cleaner's latest pass.
    offsetMap: Readonly<Record<string, number>>; // The latest offset of each key, as that pass found it.
    dropped?: { key: string; offset: number; event: number }; // The latest key that a tombstone removed from the table.
}

export type Compaction = History & Clients & Cleaning;
export type State = HandState<Compaction>;

export const consumer = 3;
export const dayMs = 86_400_000;
const firstPrices: Record<string, number> = { tea: 3, milk: 2, cake: 4 }; // As the lab's `prepare` leaves them.
export const keys = Object.keys(firstPrices);
export const hueOf = (key: string): string => (keys.includes(key) ? keyColor(keys.indexOf(key)) : 'var(--ink-2)');

function onCommand(s: Compaction, { event: { body } }: Happening): Compaction {
    const verb = body.case === 'operator' ? body.value.command?.verb : undefined;
    if (verb?.case === 'clock' && verb.value.nodes.includes(broker) && verb.value.skewNs !== undefined)
        return { ...s, skewMs: Number(verb.value.skewNs) / 1e6 };
    return s;
}

function onKept(s: Compaction, { offset, expiresInMs }: Kept): Compaction {
    if (expiresInMs === 0n) return s;
    const firstKeptMs = s.tombstones[Number(offset)]?.firstKeptMs ?? s.clockMs;
    const isRead = s.dropped?.offset === Number(offset);
    const lastKeptMs = isRead ? (s.tombstones[Number(offset)]?.lastKeptMs ?? firstKeptMs) : s.clockMs;
    const tombstone = { firstKeptMs, lastKeptMs, expiresMs: s.clockMs + Number(expiresInMs) };
    return { ...s, tombstones: { ...s.tombstones, [Number(offset)]: tombstone } };
}

function apply(state: Compaction, h: Happening, before: Compaction): Compaction {
    const commanded = onCommand(state, h);
    const s = { ...commanded, clockMs: h.ns / 1e6 + commanded.skewMs };
    if (h.type === 'kafka.Kept') return onKept(s, h.message as Kept);
    if (h.type === 'kafka.Replaced')
        return { ...s, cleanedEvent: h.ordinal, offsetMap: before.partitions[0]?.cleaner.offsetMap ?? {} };
    const read = h.type === 'consumer.Read' && (h.message as Read).tombstone ? s.consumed.at(-1) : undefined;
    return read && listedPrice(before, read.key) ? { ...s, dropped: read } : s;
}

export const reducer = extend<History & Clients, Cleaning>(withClients(history), {
    initial: { skewMs: 0, clockMs: 0, tombstones: {}, cleanedEvent: 0, offsetMap: {} },
    apply,
});

export const recordsOf = ({ stage }: State): readonly LogRecord[] =>
    stage.partitions[0] ? logRecords(stage.partitions[0]) : [];
export const endOf = ({ stage }: State): number => (stage.partitions[0] ? logEndOffset(stage.partitions[0]) : 0);
export const retentionMs = (s: State): number => Number(s.stage.settings[broker]?.delete_retention_ms ?? dayMs);
export const activeBase = (s: State): number => s.stage.partitions[0]?.cleaner.segments.at(-1) ?? 0;
export const positionOf = (s: State): number => clientOf(s, consumer).positions[0] ?? 0;
export const unread = (s: State): LogRecord[] => recordsOf(s).filter(({ offset }) => offset >= positionOf(s));

/** The price that the log's latest record gives a key, or '' if the key is deleted. */
export const truePrice = (s: State, key: string): string => recordsOf(s).findLast((r) => r.key === key)?.value ?? '';

export function listedPrice(stage: History, key: string): string {
    return stage.tables[consumer]?.find((entry) => entry.key === key)?.value ?? '';
}

/** Whether the consumer lists a deleted key, and no record that it has yet to read will correct that. */
export const missedDeletion = (s: State, key: string): boolean =>
    !!listedPrice(s.stage, key) && !truePrice(s, key) && !unread(s).some((r) => r.key === key);

export const nameOfRecord = ({ key, value }: { key: string; value: string }): string =>
    value ? `${key}\u00a0$${value}` : `the ${key} tombstone`;

export function formatSpan(ms: number): string {
    const [days, hours] = [Math.round(ms / dayMs), Math.round(ms / 3_600_000)];
    if (hours >= 24) return days === 1 ? '1 day' : `${days} days`;
    return hours > 0 ? `${hours} h` : `${Math.ceil(ms / 1000)} s`;
}

/** Prices never repeat, so that a key and a price identify one record. */
export const nextPrice = (s: State, key: string): number => (firstPrices[key] ?? 0) + countGiven(s, 'send', key) + 1;
export const write = (key: string) => (s: State) => `do n${producer} send ${key} ${nextPrice(s, key)}`;
export const remove = (key: string): string => `do n${producer} delete ${key}`;
export const roll = `do n${broker} roll prices`;
export const clean = `do n${broker} clean prices`;
export const passDay = (s: State): string => `clock n${broker} --skew ${Math.round(s.stage.skewMs / 3_600_000) + 24}h`;
export const keepFor = (ms: number | string): string => `set n${broker} delete_retention_ms=${ms}`;
export const readOne = `do n${consumer} poll`;
export const readAll = (s: State): string[] => unread(s).map(() => readOne);
