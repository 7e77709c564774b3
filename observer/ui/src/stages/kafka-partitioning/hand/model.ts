// The state and the moves of partitioning by hand. Each record turns a lamp on or off, and its key names the lamp.
import { countGiven, type HandState } from '../../../hand/state';
import { Chose_How as How } from '../../../wire/gen/producer_pb';
import { broker, clientOf, producer, withClients, type Clients } from '../../kafka/hand/clients';
import { history, type History } from '../../kafka/history';
import { keyColor } from '../../kafka/partition/layout';
import { logRecords, type LogRecord, type ProducedRecord } from '../../kafka/topics';

export type Partitioning = History & Clients;
export type State = HandState<Partitioning>;
export const reducer = withClients(history);

export const keys = ['hall', 'porch', 'kitchen', 'stairs'];
export const consumers = [3, 4, 5, 6]; // By partition.

export interface Stored extends LogRecord {
    partition: number;
    serial: number; // Counts the records of its key, from 1.
}

export interface Processed extends Stored {
    replay: boolean; // A restarted consumer has processed the record again.
    overtaker: Stored | undefined; // A newer record with the same key that was processed first.
}

/** Returns the records of all partitions in the order in which they were written. */
export const storedRecords = ({ stage }: State): Stored[] =>
    stage.partitions
        .flatMap((p) => logRecords(p).map((record) => ({ ...record, partition: p.index })))
        .sort((a, b) => a.event - b.event)
        .map((record, i, all) => ({
            ...record,
            serial: all.slice(0, i + 1).filter(({ key }) => key === record.key).length,
        }));

export const waitingRecords = (s: State): Stored[] =>
    storedRecords(s).filter(({ partition, offset }) => offset >= positionIn(s, partition));

/** Returns every record that a consumer has processed, once for each time. */
export function processedRecords(s: State): Processed[] {
    const stored = storedRecords(s);
    return s.stage.consumed
        .flatMap((read) => stored.find((one) => one.partition === read.partition && one.offset === read.offset) ?? [])
        .map((record, i, all) => {
            const replay = all.indexOf(record) < i;
            const isNewer = ({ key, serial }: Stored): boolean => key === record.key && serial > record.serial;
            return { ...record, replay, overtaker: replay ? undefined : all.slice(0, i).findLast(isNewer) };
        });
}

export interface Lamp {
    key: string;
    sent: Stored[];
    applied: Processed[]; // In the order of processing.
    wanted: string;
    actual: string;
    waiting: number;
}

export function lampsOf(s: State): Lamp[] {
    const [all, unread, processed] = [storedRecords(s), waitingRecords(s), processedRecords(s)];
    return keys.map((key) => {
        const sent = all.filter((record) => record.key === key);
        const applied = processed.filter((record) => record.key === key);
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

export const hueOf = (key: string): string => (keys.includes(key) ? keyColor(keys.indexOf(key)) : 'var(--ink-2)');
export const isHashed = ({ how }: ProducedRecord): boolean => how === How.BY_MURMUR2 || how === How.BY_CRC32;
export const partitionsKnownTo = (s: State, node: number): number => clientOf(s, node).leaders?.length ?? 0;
export const isWrong = ({ waiting, wanted, actual }: Lamp): boolean => waiting === 0 && wanted !== actual;
export const nameOfRecord = ({ key, value, serial }: Stored): string => `“${key} ${value}”\u00a0(#${serial})`;
export const positionIn = (s: State, partition: number): number =>
    clientOf(s, consumers[partition] ?? 0).positions[partition] ?? 0;
export const partitionerOf = (s: State): string => s.stage.settings[producer]?.partitioner ?? 'murmur2';

export const nextValue = (s: State, key: string): string => (countGiven(s, 'send', key) % 2 === 0 ? 'on' : 'off');
export const send = (key: string) => (s: State) => `do n${producer} send ${key} ${nextValue(s, key)}`;
export const poll = (partition: number): string => `do n${consumers[partition]} poll`;
export const addPartition = `do n${broker} partitions lamps ${consumers.length}`;
export const usePartitioner = (name: string): string => `set n${producer} partitioner=${name}`;
