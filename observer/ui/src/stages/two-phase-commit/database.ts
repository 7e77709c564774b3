// Tracks one database's accounts, locks, transactions and log. Times are in nanoseconds, and zero means "not yet".
import {
    Choice,
    Outcome,
    Record_Kind,
    type Account,
    type Changed,
    type Finished,
    type Locked,
    type NodeView,
    type Recovered,
    type Voted,
    type Waits,
} from '../../wire/gen/twopc_pb';
import type { Happening } from '../../model/happening';

export interface Change {
    key: string;
    by: number;
    value: string; // The balance if the transaction commits.
}

/** A transaction that is waiting for a lock. */
export interface LockWaiter {
    transaction: number;
    since: number;
    event: number;
}

export interface Lock {
    key: string;
    holders: readonly number[];
    since: number;
    event: number;
    queue: readonly LockWaiter[];
}

/** One participant's state for a transaction. */
export interface ParticipantTxn {
    transaction: number;
    since: number; // When the transaction acquired its first lock on this participant.
    changes: readonly Change[];
    prepareStartedAt: number; // When the participant began to write its prepare record.
    preparedAt: number; // When the prepare record became durable. Until then, the participant may abort on its own.
    vote: '' | 'yes' | 'no' | 'read';
    inquiries: number; // How many times the participant has asked the coordinator for the decision.
    why: string; // The reason for a no vote.
    outcome: 'open' | 'committed' | 'undone';
    endedAt: number;
    event: number; // The latest event about this transaction.
}

export interface LogRecord {
    transaction: number;
    record: Record_Kind;
    at: number;
    // If true, the node waits for the record to reach the disk before it sends any message that depends on it.
    forced: boolean;
    durable: number; // When the record reached the disk, or 0 if the node has not reported that.
    event: number;
}

export interface Database {
    node: number;
    members: readonly number[]; // The nodes of this database's cluster, starting with the coordinator.
    standalone: boolean;
    replicated: boolean; // True if the coordinator replicates its decisions with Raft.
    accounts: Readonly<Record<string, string>>;
    initialTotal: number; // The sum of all balances in the cluster at startup.
    locks: readonly Lock[];
    transactions: readonly ParticipantTxn[]; // Includes the last few finished transactions.
    log: readonly LogRecord[];
}

const finishedMax = 4;
const recordsMax = 24;
const utf8 = new TextDecoder();
const decodeText = (bytes: Uint8Array): string => utf8.decode(bytes);

export const newDatabase = (node: number): Database => ({
    node,
    members: [],
    standalone: false,
    replicated: false,
    accounts: {},
    initialTotal: 0,
    locks: [],
    transactions: [],
    log: [],
});

export const totalBalance = (accounts: Database['accounts']): number =>
    Object.values(accounts).reduce((sum, value) => sum + (Number(value) || 0), 0);

const newParticipantTxn = (transaction: number, h: Happening): ParticipantTxn => ({
    transaction,
    since: h.ns,
    changes: [],
    prepareStartedAt: 0,
    preparedAt: 0,
    vote: '',
    inquiries: 0,
    why: '',
    outcome: 'open',
    endedAt: 0,
    event: h.ordinal,
});

export const findParticipantTxn = (d: Database, transaction: number): ParticipantTxn | undefined =>
    d.transactions.find((p) => p.transaction === transaction);

function updateParticipantTxn(
    d: Database,
    transaction: number,
    h: Happening,
    change: Partial<ParticipantTxn>,
): Database {
    const next: ParticipantTxn = {
        ...(findParticipantTxn(d, transaction) ?? newParticipantTxn(transaction, h)),
        ...change,
        event: h.ordinal,
    };
    const others = d.transactions.filter((p) => p.transaction !== transaction);
    return {
        ...d,
        // Drop old finished transactions, but always keep the latest one that changed data, because the picture shows
        // it.
        transactions: [
            ...others
                .filter((p) => p.endedAt > 0)
                .filter(
                    (p, i, ended) =>
                        i > ended.length - finishedMax || p === ended.findLast((one) => one.changes.length > 0),
                ),
            ...others.filter((p) => p.endedAt === 0),
            next,
        ],
    };
}

function updateAccounts(d: Database, accounts: readonly Account[]): Database {
    const next = { ...d.accounts };
    for (const a of accounts) {
        if (a.absent) Reflect.deleteProperty(next, decodeText(a.key));
        else next[decodeText(a.key)] = decodeText(a.value);
    }
    return { ...d, accounts: next };
}

const decodeChanges = (accounts: readonly Account[]): Change[] =>
    accounts.map((a) => ({ key: decodeText(a.key), by: Number(a.by), value: decodeText(a.value) }));

/* --- Locks --- */

export function onLocked(d: Database, h: Happening, m: Locked): Database {
    const key = decodeText(m.key);
    const old = d.locks.find((l) => l.key === key);
    const holders = [...(old?.holders ?? []).filter((t) => t !== m.transaction), m.transaction];
    const next: Lock = {
        key,
        holders,
        since: old && old.holders.length > 0 ? old.since : h.ns,
        event: h.ordinal,
        queue: old?.queue.filter((w) => w.transaction !== m.transaction) ?? [],
    };
    return updateParticipantTxn({ ...d, locks: [...d.locks.filter((l) => l !== old), next] }, m.transaction, h, {});
}

export function onLockWait(d: Database, h: Happening, m: Waits): Database {
    const key = decodeText(m.key);
    return {
        ...d,
        locks: d.locks.map((l) =>
            l.key === key
                ? { ...l, queue: [...l.queue, { transaction: m.transaction, since: h.ns, event: h.ordinal }] }
                : l,
        ),
    };
}

function releaseLocks(locks: readonly Lock[], transaction: number): Lock[] {
    return locks
        .map((l) => ({
            ...l,
            holders: l.holders.filter((t) => t !== transaction),
            queue: l.queue.filter((w) => w.transaction !== transaction),
        }))
        .filter((l) => l.holders.length + l.queue.length > 0);
}

/* --- Transactions --- */

export function onChanged(d: Database, h: Happening, m: Changed): Database {
    const key = decodeText(m.key);
    const change = { key, by: Number(m.by), value: m.absent ? '' : decodeText(m.value) };
    return updateParticipantTxn(d, m.transaction, h, {
        changes: [...(findParticipantTxn(d, m.transaction)?.changes ?? []).filter((c) => c.key !== key), change],
    });
}

export function onVoted(d: Database, h: Happening, m: Voted): Database {
    const vote = m.vote === Choice.YES ? 'yes' : m.vote === Choice.READ ? 'read' : 'no';
    return updateParticipantTxn(d, m.transaction, h, { vote, why: m.why });
}

export function onInquiry(d: Database, transaction: number): Database {
    return {
        ...d,
        transactions: d.transactions.map((p) =>
            p.transaction === transaction ? { ...p, inquiries: p.inquiries + 1 } : p,
        ),
    };
}

export function onFinished(d: Database, h: Happening, m: Finished): Database {
    const committed = m.outcome === Outcome.COMMITTED;
    const next = committed ? updateAccounts(d, m.accounts) : d;
    return updateParticipantTxn({ ...next, locks: releaseLocks(next.locks, m.transaction) }, m.transaction, h, {
        outcome: committed ? 'committed' : 'undone',
        endedAt: h.ns,
    });
}

/* --- The write-ahead log --- */

const housekeepingRecords = [Record_Kind.NUMBERS, Record_Kind.OPENED]; // These records belong to no transaction.

export function onLogging(
    d: Database,
    h: Happening,
    m: { transaction: number; record: Record_Kind; forced: boolean },
): Database {
    if (housekeepingRecords.includes(m.record)) return d;
    const line: LogRecord = {
        transaction: m.transaction,
        record: m.record,
        at: h.ns,
        forced: m.forced,
        durable: 0,
        event: h.ordinal,
    };
    const next = { ...d, log: [...d.log.slice(1 - recordsMax), line] };
    return m.record === Record_Kind.PREPARED
        ? updateParticipantTxn(next, m.transaction, h, { prepareStartedAt: h.ns })
        : next;
}

export function onLogged(d: Database, h: Happening, m: { transaction: number; record: Record_Kind }): Database {
    const next = {
        ...d,
        log: d.log.map((l) =>
            l.transaction === m.transaction && l.record === m.record && l.durable === 0 ? { ...l, durable: h.ns } : l,
        ),
    };
    return m.record === Record_Kind.PREPARED
        ? updateParticipantTxn(next, m.transaction, h, { preparedAt: h.ns })
        : next;
}

/* --- Crashes and recovery --- */

/** Handles a crash. The database loses its locks, its unprepared transactions, and any forced log record that had not
 * reached the disk. */
export function onExit(d: Database): Database {
    return {
        ...d,
        locks: [],
        transactions: d.transactions.filter((p) => p.preparedAt > 0 || p.endedAt > 0),
        log: d.log.filter((l) => !l.forced || l.durable > 0),
    };
}

export function onRecovered(d: Database, h: Happening, m: Recovered): Database {
    const next = updateAccounts({ ...d, accounts: {} }, m.accounts);
    // A transaction that recovery has to resume has lost its final record, which was not forced to disk.
    const log = d.log.filter(
        ({ record, transaction }) =>
            !(record === Record_Kind.END && m.decided.includes(transaction)) &&
            !(record === Record_Kind.ABORTED && m.inDoubt.includes(transaction)),
    );
    const kept = { ...next, log, locks: [], transactions: d.transactions.filter((p) => p.endedAt > 0) };
    return m.inDoubt.reduce<Database>(
        (all, t) =>
            updateParticipantTxn(all, t, h, {
                ...findParticipantTxn(d, t),
                prepareStartedAt: findParticipantTxn(d, t)?.prepareStartedAt || h.ns,
                preparedAt: findParticipantTxn(d, t)?.preparedAt || h.ns,
                vote: 'yes',
                outcome: 'open', // The crash may have erased an abort record, which is not forced to disk.
                endedAt: 0,
            }),
        kept,
    );
}

const inDoubt = 2; // The index of the in-doubt state in the participant's state machine.

/** Applies a snapshot. Snapshots omit some timestamps, so those that are already known are kept. */
export function onView(d: Database, h: Happening, v: NodeView): Database {
    const accounts = updateAccounts({ ...d, accounts: {} }, v.accounts).accounts;
    const locks = v.locks.map((l): Lock => {
        const key = decodeText(l.key);
        const old = d.locks.find((o) => o.key === key);
        const queue = l.queue.map(
            (t) => old?.queue.find((w) => w.transaction === t) ?? { transaction: t, since: h.ns, event: h.ordinal },
        );
        return { key, holders: l.holders, since: Number(l.sinceNs), event: old?.event ?? h.ordinal, queue };
    });
    const open = v.transactions
        .filter((t) => t.here)
        .map((t): ParticipantTxn => {
            const preparedAt = t.state === inDoubt ? Number(t.sinceNs) : 0;
            return (
                findParticipantTxn(d, t.transaction) ?? {
                    ...newParticipantTxn(t.transaction, h),
                    since: Number(t.sinceNs),
                    changes: decodeChanges(t.accounts),
                    prepareStartedAt: preparedAt,
                    preparedAt,
                    vote: preparedAt ? 'yes' : '',
                }
            );
        });
    const log = v.log
        .filter((l) => !housekeepingRecords.includes(l.record))
        .map((l): LogRecord => ({ ...l, at: 0, forced: false, durable: 0, event: h.ordinal }));
    return {
        ...d,
        accounts,
        locks,
        transactions: [...d.transactions.filter((p) => p.endedAt > 0), ...open],
        log: d.log.length > 0 ? d.log : log,
    };
}
