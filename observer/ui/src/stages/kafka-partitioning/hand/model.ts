// The state and the moves of partitioning by hand. Each record turns a lamp on or off, and its key names the lamp.
import { isRunning, type HandState } from '../../../hand/state';
import { clientOf, countCommands, producer, whyNoBroker, withClients, type Clients } from '../../kafka/hand/clients';
import { history, type History } from '../../kafka/history';
import { logRecords, type LogRecord } from '../../kafka/topics';

export type Partitioning = History & Clients;
export type State = HandState<Partitioning>;
export const reducer = withClients(history);

export const keys = ['hall', 'kitchen', 'stairs', 'porch'];
export const consumers = [3, 4, 5]; // By partition.

export interface Stored extends LogRecord {
    partition: number;
    serial: number; // Counts the records of its key, from 1.
    processed: number; // The event at which a consumer last processed the record, or Infinity.
}

/** Returns the records of all partitions in the order in which they were written. */
export const storedRecords = ({ stage }: State): Stored[] =>
    stage.partitions
        .flatMap((p) =>
            logRecords(p).map((record) => {
                const read = stage.consumed.findLast((r) => r.partition === p.index && r.offset === record.offset);
                return { ...record, partition: p.index, processed: read?.event ?? Infinity };
            }),
        )
        .sort((a, b) => a.event - b.event)
        .map((record, i, all) => ({
            ...record,
            serial: all.slice(0, i + 1).filter(({ key }) => key === record.key).length,
        }));

export const waitingRecords = (s: State): Stored[] =>
    storedRecords(s).filter(({ partition, offset }) => offset >= positionIn(s, partition));

/** Says who can process the waiting records. */
export function describeBacklog(s: State): string {
    const waiting = waitingRecords(s);
    const busy = new Set(waiting.map(({ partition }) => partition)).size;
    const orphan = consumers.findIndex((node) => !isRunning(s, node));
    if (whyNoBroker(s)) return 'No record can be sent or fetched while the broker is down.';
    if (orphan >= 0)
        return `Partition ${orphan} waits for its consumer, because the assignment here is fixed. A consumer group would reassign it.`;
    if (waiting.length < 2)
        return 'A lamp changes when a consumer processes its record. Each lamp’s records are numbered from #1.';
    return busy === 1
        ? `The ${waiting.length} waiting records are in one partition, so only one consumer can work on them.`
        : `The ${waiting.length} waiting records are in ${busy} partitions, so ${busy} consumers can work in parallel.`;
}

export interface Lamp {
    key: string;
    sent: Stored[];
    applied: Stored[]; // In the order of processing.
    wanted: string;
    actual: string;
    waiting: number;
}

export function lampsOf(s: State): Lamp[] {
    const [all, unread] = [storedRecords(s), waitingRecords(s)];
    return keys.map((key) => {
        const sent = all.filter((record) => record.key === key);
        const applied = sent.filter(({ processed }) => processed < Infinity).sort((a, b) => a.processed - b.processed);
        const waiting = unread.filter((record) => record.key === key).length;
        return {
            key,
            sent,
            applied,
            waiting,
            wanted: sent.at(-1)?.value ?? 'off',
            actual: applied.at(-1)?.value ?? 'off',
        };
    });
}

export const isWrong = ({ waiting, wanted, actual }: Lamp): boolean => waiting === 0 && wanted !== actual;
export const nameOfRecord = ({ key, value, serial }: Stored): string => `“${key} ${value}”\u00a0(#${serial})`;
export const positionIn = (s: State, partition: number): number =>
    clientOf(s, consumers[partition] ?? 0).positions[partition] ?? 0;
export const partitionerOf = (s: State): string => s.stage.settings[producer]?.partitioner ?? 'murmur2';

export const nextValue = (s: State, key: string): string =>
    countCommands(s, `do n${producer} send ${key} `) % 2 === 0 ? 'on' : 'off';
export const send = (key: string) => (s: State) => `do n${producer} send ${key} ${nextValue(s, key)}`;
export const poll = (partition: number): string => `do n${consumers[partition]} poll`;
export const usePartitioner = (name: string): string => `set n${producer} partitioner=${name}`;
