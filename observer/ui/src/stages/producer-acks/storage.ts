// Tracks whether each broker's copy of a record has reached the disk. Times are in nanoseconds.
import type { Happening } from '../../model/happening';
import type { Appended } from '../../wire/gen/kafka_pb';
import type { Topics } from '../kafka/topics';

interface LogPosition {
    log: number;
    lsn: bigint;
}

export interface StoredBatch extends LogPosition {
    node: number;
    offset: number;
    end: number;
    epoch: number; // The leader epoch in which the batch was written.
    synced?: number;
    powerLost?: number; // When the broker first lost power after the append.
}

export interface Storage {
    batches: readonly StoredBatch[];
    latestAppends: Readonly<Record<number, LogPosition>>; // By broker.
    syncsEveryRecord: boolean;
}

const BATCHES_MAX = 192;
export const emptyStorage: Storage = { batches: [], latestAppends: {}, syncsEveryRecord: false };

export function updateStorage(s: Storage, h: Happening, members: Topics['members']): Storage {
    const { body } = h.event;
    const mark = (matches: (batch: StoredBatch) => boolean, time: Partial<StoredBatch>): Storage => ({
        ...s,
        batches: s.batches.map((batch) => (matches(batch) && !batch.powerLost ? { ...time, ...batch } : batch)),
    });
    if (body.case === 'exit' && members[body.value.node]?.life === 'powerless')
        return mark(({ node }) => node === body.value.node, { powerLost: h.ns });
    const verb = body.case === 'operator' ? body.value.command?.verb : undefined;
    const flush = verb?.case === 'do' && verb.value.words.find((word) => word.startsWith('flush.messages='));
    if (flush) return { ...s, syncsEveryRecord: flush === 'flush.messages=1' };
    if (h.instance?.protocol !== 'kafka') return s;
    if (body.case === 'append')
        return { ...s, latestAppends: { ...s.latestAppends, [h.node]: { log: body.value.log, lsn: body.value.lsn } } };
    // A real process reports every finished write in the same way, so only the setting says that it was synced.
    if (body.case === 'durable' && s.syncsEveryRecord)
        return mark(({ node, log, lsn }) => node === h.node && log === body.value.log && lsn <= body.value.lsn, {
            synced: h.ns,
        });
    const position = s.latestAppends[h.node];
    if (h.type !== 'kafka.Appended' || !position) return s;
    const { topic, offset, count, leaderEpoch } = h.message as Appended;
    if (topic.startsWith('__')) return s;
    const batch = {
        ...position,
        node: h.node,
        offset: Number(offset),
        end: Number(offset) + count,
        epoch: leaderEpoch,
    };
    return { ...s, batches: [...s.batches, batch].slice(-BATCHES_MAX) };
}

export const findStoredBatch = (s: Storage, node: number, offset: number): StoredBatch | undefined =>
    s.batches.findLast((batch) => batch.node === node && batch.offset <= offset && offset < batch.end);
