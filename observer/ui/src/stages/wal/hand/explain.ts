// Says what each event did to the database's pages and log records.
import type { Account, Explanation, Trip } from '../../../hand/account';
import { list, many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import type { LogRecord, Store } from '../wal';
import { keys, newlyDurable, node, pageOf, writesIn, type Recovery, type State } from './database';

const hues = { cached: 'var(--k-vote)', durable: 'var(--k-data)', redo: 'var(--k-control)' };
const pagePlace = (record: LogRecord): string => `page ${record.change?.key}`;

const fsyncOf = ({ lsn }: LogRecord): Trip => ({
    from: `cache/${lsn}`,
    to: `log/${lsn}`,
    label: 'fsync',
    hue: hues.durable,
    step: 'fsync',
});

function explainWrite(h: Happening, record: LogRecord): Account[] {
    const [client, page] = [`client ${record.change?.key}`, pagePlace(record)];
    if (h.body === 'append' && record.event === h.ordinal)
        return [
            {
                text: `The database set ${record.words} in memory, and appended a log record.`,
                trips: [{ from: client, to: page, label: 'write' }],
            },
        ];
    if (record.given === h.ordinal)
        return [{ trips: [{ from: page, to: `cache/${record.lsn}`, label: 'append', hue: hues.cached }] }];
    if (record.heard !== h.ordinal) return [];
    const reply: Account =
        record.fate === 'durable'
            ? {
                  headline: 'Durable',
                  tone: 'good',
                  text: 'The client received OK after its record had reached the disk.',
              }
            : { headline: 'At risk', text: 'The client received OK, although its record is not on the disk yet.' };
    return [{ ...reply, at: 'client', trips: [{ from: page, to: client, label: 'OK', hue: 'var(--ok)' }] }];
}

function explainSync(store: Store, saved: LogRecord[]): Account {
    const reason: Account =
        store.checkpoint === 'runs'
            ? {
                  headline: 'Log first',
                  text: 'The checkpoint synced the log, because a record must reach the disk before its page does.',
              }
            : {
                  headline: 'Synced',
                  tone: 'good',
                  text: `One fsync moved ${many(saved.length, 'log record')} to the disk.`,
              };
    return { ...reason, at: 'log', trips: saved.map(fsyncOf) };
}

function explainExit(store: Store): Account {
    return store.life === 'powerless'
        ? {
              at: 'cache',
              headline: 'Erased',
              tone: 'bad',
              text: 'The power failure erased the buffer pool and the page cache, because both are in memory.',
          }
        : {
              at: 'cache',
              headline: 'Cache kept',
              text: 'The process lost its buffer pool, but the operating system kept the page cache.',
          };
}

/** Returns the trip of a page that this event saved, loaded or redid. */
function pageTrips(h: Happening, store: Store, key: string): Trip[] {
    const [page, file, { body }] = [`page ${key}`, `file ${key}`, h.event];
    if (pageOf(store, key)?.event !== h.ordinal) return [];
    if (h.type === 'kv.PageFlush')
        return [{ from: page, to: file, label: 'whole page', hue: hues.durable, step: 'save' }];
    if (body.case !== 'recovered') return [];
    if (body.value.log !== store.log) return [{ from: file, to: page, label: 'load', hue: hues.durable, step: 'load' }];
    const record = writesIn(store).find(({ event }) => event === h.ordinal);
    if (!record) return [];
    // All the records of a page share one arrow, which starts at the newest of them.
    const newest = writesIn(store).findLast(({ change, fate }) => change?.key === key && fate === record.fate);
    const from = `${record.fate === 'durable' ? 'log' : 'cache'}/${newest?.lsn}`;
    return [{ from, to: page, label: 'redo', hue: hues.redo, step: 'redo' }];
}

function explainRecovery({ redone, lost, syncedAtStart }: Recovery): Account[] {
    const accounts: Account[] = [];
    if (syncedAtStart)
        accounts.push({
            at: 'log',
            headline: 'Synced',
            text: 'With this setting, the database calls fsync on its log when it starts.',
        });
    accounts.push({
        at: 'file',
        headline: 'Recovered',
        text: `The database loaded the data file and redid ${many(redone, 'log record')}.`,
    });
    const writes =
        lost.length > 3 ? `the last ${lost.length} writes` : list(lost.map((write) => write.replaceAll(' ', '\u00a0')));
    if (lost.length > 0)
        accounts.push({
            at: 'client',
            headline: 'Lost after OK',
            tone: 'bad',
            text: `The log on the disk has no record of ${writes}.`,
        });
    return accounts;
}

export function explain(h: Happening, { stage }: State, { stage: old }: State): Explanation {
    const [store, before] = [stage.stores[node], old.stores[node]];
    if (!store || !before) return undefined;
    if (stage.recovery?.event === h.ordinal) return explainRecovery(stage.recovery);
    if (h.body === 'start') return store.sync === before.sync ? '' : 'The database restarted with its new setting.';
    if (h.body === 'exit') return explainExit(store);
    if (h.type === 'kv.Checkpoint' && store.checkpoint === 'done')
        return {
            at: 'file',
            headline: 'Checkpointed',
            tone: 'good',
            text: 'The dirty pages were saved, so recovery no longer needs their log records.',
        };
    const saved = newlyDurable(store, before);
    const pages = keys.flatMap((key) => pageTrips(h, store, key));
    if (h.body === 'recovered' || pages.length > 0) return { trips: [...saved.map(fsyncOf), ...pages] };
    const accounts = writesIn(store).flatMap((record) => explainWrite(h, record));
    if (saved.length > 0) accounts.push(explainSync(store, saved));
    return accounts.length > 0 ? accounts : undefined;
}
