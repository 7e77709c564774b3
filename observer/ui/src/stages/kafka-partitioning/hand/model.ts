// The state and the moves of partitioning by hand. Each partition has its own consumer.
import type { HandState } from '../../../hand/state';
import { clientOf, countCommands, producer, withClients, type Clients } from '../../kafka/hand/clients';
import { history, type History } from '../../kafka/history';
import { logRecords, type LogRecord } from '../../kafka/topics';

export type Partitioning = History & Clients;
export type State = HandState<Partitioning>;
export const reducer = withClients(history);

export const keys = ['hall', 'kitchen', 'stairs', 'porch'];
export const consumers = [3, 4, 5]; // By partition.

export interface Stored extends LogRecord {
    partition: number;
    processed: number; // The event at which a consumer first processed the record, or Infinity.
}

/** Returns the records of all partitions in the order in which they were written. */
export const storedRecords = ({ stage }: State): Stored[] =>
    stage.partitions
        .flatMap((p) =>
            logRecords(p).map((record) => {
                const read = stage.consumed.find((r) => r.partition === p.index && r.offset === record.offset);
                return { ...record, partition: p.index, processed: read?.event ?? Infinity };
            }),
        )
        .sort((a, b) => a.event - b.event);

/** Returns the older records that were still waiting when this one was processed. */
export const overtakenBy = (all: readonly Stored[], record: Stored): Stored[] =>
    all.filter(({ event, processed }) => event < record.event && processed > record.processed);

export const nameOfRecord = ({ key, value }: { key: string; value: string }): string =>
    `${key || 'no key'}\u00a0${value}`;
export const positionIn = (s: State, partition: number): number =>
    clientOf(s, consumers[partition] ?? 0).positions[partition] ?? 0;
export const partitionerOf = (s: State): string => s.stage.settings[producer]?.partitioner ?? 'murmur2';

export const send = (key: string) => (s: State) =>
    `do n${producer} send ${key} ${countCommands(s, `do n${producer} send `) + 1}`;
export const poll = (partition: number): string => `do n${consumers[partition]} poll`;
export const usePartitioner = (name: string): string => `set n${producer} partitioner=${name}`;
