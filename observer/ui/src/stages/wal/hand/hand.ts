import type { Hand } from '../../../hand/hand';
import { list, many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import { syncRecordType, type Store } from '../wal';
import { database, node, writesIn, type Database, type Recovery, type State } from './database';
import { puzzles } from './puzzles';

function describeRecovery({ redone, lost }: Recovery): string {
    const loss =
        lost.length > 0 ? ` It found no record of ${list(lost.map((write) => write.replaceAll(' ', '\u00a0')))}.` : '';
    return `Recovery loaded the data file and redid ${many(redone, 'log record')}.${loss}`;
}

function describeSync(store: Store, before: Store): string | undefined {
    const onDisk = (one: Store): number => writesIn(one).filter(({ fate }) => fate === 'durable').length;
    const saved = onDisk(store) - onDisk(before);
    if (saved <= 0) return undefined;
    return store.checkpoint === 'runs'
        ? 'The checkpoint first synced the log, because a record must reach the disk before its page does.'
        : `An fsync moved ${many(saved, 'log record')} to the disk.`;
}

function describe(h: Happening, { stage }: State, { stage: old }: State): string | undefined {
    const [store, before] = [stage.stores[node], old.stores[node]];
    if (!store || !before) return undefined;
    if (stage.recovery?.event === h.ordinal) return describeRecovery(stage.recovery);
    if (h.body === 'start') return '';
    if (h.body === 'exit')
        return store.life === 'powerless'
            ? 'The power failure erased the buffer pool and the page cache.'
            : 'The process lost its buffer pool, but the operating system kept the page cache.';
    if (h.body === 'durable') return describeSync(store, before);
    if (h.type === 'kv.Checkpoint' && store.checkpoint === 'done')
        return 'The checkpoint saved the dirty pages, so recovery no longer needs the log up to here.';
    const record = writesIn(store).findLast(({ event, heard }) => event === h.ordinal || heard === h.ordinal);
    if (h.body === 'append' && record) return `The database set ${record.words} in memory, and appended a log record.`;
    if (h.body !== 'reply' || !record) return undefined;
    return record.fate === 'durable'
        ? 'The client received OK after its record had reached the disk.'
        : 'The client received OK, although that record is not on the disk yet.';
}

function settled({ stage }: State): boolean {
    const store = stage.stores[node];
    if (store?.life !== 'running') return store?.life !== 'starting';
    const isUnderWay = store.records.some(
        ({ fate, type, policy }) =>
            fate === 'appended' || (fate === 'written' && (type === syncRecordType || policy === 'each')),
    );
    return !store.unplugged && store.checkpoint !== 'runs' && !isUnderWay;
}

export default { reducer: database, puzzles, describe, settled } satisfies Hand<Database>;
