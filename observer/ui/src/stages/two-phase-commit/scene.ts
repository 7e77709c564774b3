// Selects the transaction, statuses and messages that the picture shows for a cluster.
import { isDead } from '../../model/processes';
import { Record_Kind } from '../../wire/gen/twopc_pb';
import { hasArrived, progress, type Flight, type Trip } from '../shared/flights';
import { isCut } from '../shared/links';
import { findParticipantTxn, totalBalance, type Database, type LogRecord, type ParticipantTxn } from './database';
import type { MessageDetails } from './messages';
import { listDatabases, isCoordinator, type TwoPhaseState, type Transaction } from './two-phase-commit';

export interface Cluster {
    coordinator: Database | undefined; // undefined if each database commits on its own
    participants: Database[];
    focus?: number; // the transaction to show instead of the newest
}

// Transaction numbers from this value upward belong to a participant's local transactions.
const firstLocalNumber = 1e8;

export const transactionName = (n: number): string => (n < firstLocalNumber ? `T${n}` : 'a local transaction');

export const formatSigned = (amount: number, currency = ''): string =>
    `${amount < 0 ? '−' : '+'}${currency}${Math.abs(amount)}`;

export function listClusters(s: TwoPhaseState): Cluster[] {
    const all = listDatabases(s);
    return [...new Set(all.map((d) => d.members[0]))].map((first) => {
        const members = all.filter((d) => d.members[0] === first);
        return { coordinator: members.find(isCoordinator), participants: members.filter((d) => !isCoordinator(d)) };
    });
}

/** The cluster that a node belongs to, or else the first one that has a coordinator. */
export function clusterContaining(s: TwoPhaseState, node: number): Cluster {
    const clusters = listClusters(s);
    return (
        clusters.find((c) => [c.coordinator, ...c.participants].some((d) => d?.node === node)) ??
        clusters.find((c) => c.coordinator) ??
        clusters[0] ?? { coordinator: undefined, participants: [] }
    );
}

/** The number of the transaction that a cluster started last, or 0. */
export function currentTxnNumber(s: TwoPhaseState, cluster: Cluster): number {
    if (cluster.focus !== undefined) return cluster.focus;
    const work = s.flights.findLast((f) => f.kind === 'work' && f.from === cluster.coordinator?.node);
    const numbers = cluster.participants.flatMap((d) => d.transactions.map((p) => p.transaction));
    return Math.max(work?.transaction ?? 0, ...numbers.filter((n) => n < firstLocalNumber));
}

/** Focuses on the oldest transaction that is in doubt, or else on the newest one that writes or has aborted. If
 * nothing is in doubt and nothing has been written since `fromNs`, there is no transaction to show. */
export function focusOnTransaction(s: TwoPhaseState, cluster: Cluster, fromNs = 0): Cluster {
    // Leave out transactions in which a participant only read. The participant finishes these when it votes, so it has
    // no commit or abort to show.
    const participants = cluster.participants.map((d) => ({
        ...d,
        transactions: d.transactions.filter((p) => p.vote !== 'read'),
    }));
    const writes = participants
        .flatMap((d) => d.transactions)
        .filter((p) => p.changes.length > 0 && p.transaction < firstLocalNumber);
    // The coordinator moves on without a participant that it cannot reach, and so does the picture.
    const isReachable = ({ node }: Database): boolean =>
        !isDown(s, node) && !isPaused(s, node) && !isCut(s.cuts, node, cluster.coordinator?.node ?? 0);
    const blocked = participants.filter(isReachable).flatMap((d) => d.transactions.filter(isInDoubt));
    const work = s.flights.findLast((f) => f.writes && f.from === cluster.coordinator?.node);
    const aborted = s.transactions.findLast((t) => t.outcome === 'aborted' && t.cluster === cluster.coordinator?.node);
    if (fromNs > 0 && blocked.length === 0 && (work?.sent ?? Infinity) < fromNs)
        return { ...cluster, participants, focus: 0 };
    const focus =
        blocked.length > 0
            ? Math.min(...blocked.map((p) => p.transaction))
            : Math.max(work?.transaction ?? 0, aborted?.number ?? 0, ...writes.map((p) => p.transaction));
    return { ...cluster, participants, focus };
}

export function currentTransaction(s: TwoPhaseState, cluster: Cluster): Transaction | undefined {
    const number = currentTxnNumber(s, cluster);
    return s.transactions.find((t) => t.number === number && t.cluster === cluster.coordinator?.node);
}

export const isInDoubt = (part: ParticipantTxn | undefined): boolean =>
    part !== undefined && part.preparedAt > 0 && part.endedAt === 0;

/** Returns the transaction to show on a participant. An in-doubt transaction takes priority, because it blocks
 * others. */
export const displayedTxn = (d: Database, current: number): ParticipantTxn | undefined =>
    d.transactions.find(isInDoubt) ??
    (d.standalone ? d.transactions.findLast((p) => p.changes.length > 0) : findParticipantTxn(d, current)) ??
    d.transactions.find((p) => p.endedAt === 0 && p.changes.length > 0);

/** Whether a node is dead or is still restarting. */
export function isDown(s: TwoPhaseState, node: number): boolean {
    const process = s.processes[node];
    return isDead(process?.life) || (process?.life === 'starting' && process.boot > 1);
}

const isPaused = (s: TwoPhaseState, node: number): boolean => s.processes[node]?.life === 'paused';

export type Status = '' | 'locked' | 'in doubt' | 'committed' | 'aborted' | 'crashed' | 'paused';

export function participantStatus(s: TwoPhaseState, d: Database, part: ParticipantTxn | undefined): Status {
    if (isDown(s, d.node)) return 'crashed';
    if (isPaused(s, d.node)) return 'paused';
    if (!part) return '';
    if (part.endedAt > 0) return part.outcome === 'committed' ? 'committed' : 'aborted';
    return isInDoubt(part) ? 'in doubt' : 'locked';
}

const records: Partial<Record<Record_Kind, string>> = {
    [Record_Kind.COMMIT]: 'COMMIT',
    [Record_Kind.ABORT]: 'ABORT',
    [Record_Kind.PREPARED]: 'PREPARED',
    [Record_Kind.COMMITTED]: 'COMMITTED',
    [Record_Kind.ABORTED]: 'ABORTED',
};

/** Returns the name of a transaction's newest record in a node's log. PREPARED and COMMIT records are skipped while
 * they wait to reach the disk. */
export function lastRecordLabel(d: Database, transaction: number): string {
    const isPending = (l: LogRecord): boolean =>
        l.forced && !l.durable && [Record_Kind.PREPARED, Record_Kind.COMMIT].includes(l.record);
    const line = d.log.findLast((l) => l.transaction === transaction && records[l.record] && !isPending(l));
    return (line && records[line.record]) ?? '';
}

export interface Money {
    total: number; // the sum of the committed balances
    pending: number; // The amount that in-doubt transactions would add to the total.
    missing: number; // The amount missing from the initial total, not counting `pending`.
}

export function auditBalances(s: TwoPhaseState, { coordinator, participants }: Cluster): Money {
    const total = participants.reduce((sum, d) => sum + totalBalance(d.accounts), 0);
    const gap = total > 0 ? (participants[0]?.initialTotal ?? 0) - total : 0;
    if (!coordinator) return { total, pending: 0, missing: participants.some((d) => isDown(s, d.node)) ? gap : 0 };
    const isPending = participants.some((d) => d.transactions.some(isInDoubt));
    return { total, pending: isPending ? gap : 0, missing: isPending ? 0 : gap };
}

/** Returns the newest message to or from a participant. This includes delivered messages, so that a paused picture
 * still shows what happened last. */
export function lastMessage(
    s: TwoPhaseState,
    cluster: Cluster,
    d: Database,
    at: number,
): Flight<MessageDetails> | undefined {
    const part = displayedTxn(d, currentTxnNumber(s, cluster));
    const transaction = cluster.coordinator ? (part?.transaction ?? currentTxnNumber(s, cluster)) : 0;
    // Ignore messages sent after the participant finished the transaction, such as a repeated decision. Votes are
    // always shown.
    const isRedundant = (f: Flight<MessageDetails>): boolean =>
        f.kind !== 'vote' && !!part?.endedAt && part.endedAt < f.sent;
    // If either end of the link has restarted, hide the messages that were sent before the restart.
    const restartTime = (node = 0): number => {
        const process = s.processes[node];
        return process && process.boot > 1 && !isDown(s, node) ? process.since : 0;
    };
    const restarted = Math.max(restartTime(d.node), restartTime(cluster.coordinator?.node));
    const messages = s.flights.filter(
        (f) =>
            (f.from === d.node || f.to === d.node) &&
            f.transaction === transaction &&
            f.kind !== 'ack' &&
            f.sent >= restarted &&
            !isRedundant(f),
    );
    // Keep showing the previous message until the next one has visibly left its sender. Ignore retransmissions.
    return messages.findLast(
        (f, i) => (f.kind === 'work' || f.label !== messages[i - 1]?.label) && progress(f, at, s.flights) > 0.1,
    );
}

const isBlocked = (s: TwoPhaseState, { from, to }: Trip): boolean => s.cuts.has(`${from}>${to}`);

const lingerNs = 300e6; // How long the live view shows a message after its arrival.
const decisionLingerNs = 800e6; // Participants ask for the decision at different times, but the answers belong together.
const overdueNs = 3e9; // How long the live view shows a message that does not arrive.

/** Returns the message that the live view draws on a participant's link. Old messages disappear, so that they are not
 * mistaken for traffic during a later fault. */
export function liveMessage(s: TwoPhaseState, d: Database, at: number): Flight<MessageDetails> | undefined {
    const recent = s.flights.filter((f) => {
        if ((f.from !== d.node && f.to !== d.node) || f.kind === 'ack' || f.sent > at) return false;
        if (isDown(s, f.from)) return false;
        if (f.kind === 'inquiry' && findParticipantTxn(d, f.transaction)?.endedAt) return false;
        const shownNs = f.kind === 'decision' ? decisionLingerNs : lingerNs;
        if (hasArrived(f)) return at < f.ended + shownNs && !isBlocked(s, f) && !isDown(s, f.to);
        return at < f.sent + overdueNs;
    });
    const newest = recent.findLast((f) => progress(f, at, s.flights) > 0.1);
    // An undelivered message is obsolete once a later one has arrived over the same link.
    const overtaken =
        newest &&
        !hasArrived(newest) &&
        s.flights.some((f) => f.from === newest.from && f.to === newest.to && f.send > newest.send && hasArrived(f));
    return overtaken ? undefined : newest;
}

/** Whether a vote had not arrived when the coordinator announced its decision. */
export const isLateVote = (s: TwoPhaseState, vote: Flight<MessageDetails>): boolean =>
    vote.kind === 'vote' &&
    s.flights.some(
        (f) =>
            f.kind === 'decision' && f.transaction === vote.transaction && (!hasArrived(vote) || f.sent < vote.ended),
    );

/** Returns the fault that keeps a message from arriving, if there is one. */
export function obstacle(s: TwoPhaseState, flight: Trip): 'cut' | 'down' | 'paused' | undefined {
    if (hasArrived(flight)) return undefined;
    if (isBlocked(s, flight)) return 'cut';
    if (isDown(s, flight.to)) return 'down';
    return isPaused(s, flight.to) || isPaused(s, flight.from) ? 'paused' : undefined;
}

/** Whether a message had no effect, because it was dropped or because its recipient crashed before acting on it. */
export function hadNoEffect(
    s: TwoPhaseState,
    flight: Flight<MessageDetails>,
    part: ParticipantTxn | undefined,
): boolean {
    if (isDown(s, flight.to)) return flight.kind !== 'vote' || !hasArrived(flight);
    if (!hasArrived(flight) && isBlocked(s, flight)) return true;
    const hasRestarted = (s.processes[flight.to]?.since ?? 0) > flight.sent;
    if (hasRestarted && isDown(s, flight.from) && !hasArrived(flight)) return true;
    if (flight.kind === 'decision' && hasRestarted) return isInDoubt(part);
    return flight.lost && !hasRestarted;
}
