// Follows the latest payment, and keeps the rows of its sequence diagram.
import { extend } from '../../../hand/extend';
import type { Row } from '../../../hand/lanes';
import type { HandState } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import { isDead } from '../../../model/processes';
import {
    Outcome,
    Reason,
    Record_Kind,
    type Began,
    type Decided,
    type Ended,
    type Finished,
    type Logged,
    type Message,
    type Recovered,
} from '../../../wire/gen/twopc_pb';
import { findParticipantTxn, totalBalance, type ParticipantTxn } from '../database';
import { describeMessage, messageColor, type MessageDetails } from '../messages';
import { awaitsVotes, twoPhaseCommit, type Transaction, type TwoPhaseState } from '../two-phase-commit';

interface Added {
    latest: number; // The number of the latest transaction, or 0.
    open: readonly number[]; // The transactions that the coordinator has in memory.
    acknowledged: readonly number[]; // The databases whose ACK for the latest transaction the coordinator remembers.
    guessers: readonly number[]; // The databases at which an operator has decided the latest transaction.
    blockedAt: number; // The event after which the latest transaction was first half committed and blocked, or 0.
    rows: readonly Row[];
}
export type Payments = TwoPhaseState & Added;
export type State = HandState<Payments>;

export const [coordinator, amy, joe] = [1, 2, 3];
export const databases = [amy, joe];
export const amount = 20;

export const balance = (s: Payments, node: number): number => totalBalance(s.databases[node]?.accounts ?? {});
export const decision = (s: Payments, number = s.latest): Transaction | undefined =>
    s.transactions.find((t) => t.number === number);
export function partAt(s: Payments, node: number, number = s.latest): ParticipantTxn | undefined {
    const database = s.databases[node];
    return database && findParticipantTxn(database, number);
}
export const isInDoubt = (part: ParticipantTxn | undefined): boolean => part?.vote === 'yes' && part.outcome === 'open';
export const isDown = (s: Payments, node: number): boolean => isDead(s.processes[node]?.life);

export function pay({ stage, commands }: State): string | undefined {
    const line = `do n${coordinator} ask MSET Amy ${balance(stage, amy) - amount} Joe ${balance(stage, joe) + amount}`;
    const isDoubleClick = commands.at(-1)?.line === line;
    return isDoubleClick || whyNoPayment(stage) ? undefined : line;
}
export const timeout = (node: number): string => `do n${node} timeout`;
export const guess =
    (node: number, outcome: 'commit' | 'abort') =>
    ({ stage }: State): string | undefined =>
        isInDoubt(partAt(stage, node)) ? `do n${node} decide ${stage.latest} ${outcome}` : undefined;

/** Says why no payment can start, or returns '' if one can. */
export function whyNoPayment(s: Payments): string {
    if (databases.some((node) => s.processes[node]?.life !== 'running')) return 'Both databases must be running.';
    const unfinished = databases.some((node) => s.databases[node]?.transactions.some((t) => t.outcome === 'open'));
    const undecided = s.open.includes(s.latest) && decision(s)?.outcome !== 'committed';
    return unfinished || undecided ? 'The previous payment has not finished.' : '';
}

/** Describes a message of the commit protocol. The board omits the writes that precede it. */
export function detailsOf(h: Happening | undefined): MessageDetails | undefined {
    const details = h?.message?.$typeName === 'twopc.Message' ? describeMessage(h.message as Message) : undefined;
    return details?.kind === 'work' ? undefined : details;
}

export const labelOf = (s: Payments, { label, transaction }: MessageDetails): string =>
    transaction === s.latest ? label : `${label} (T${transaction})`;

/** Whether a vote or a decision reaches a node that is no longer waiting for it. */
export function isLate(s: Payments, node: number, { kind, transaction }: MessageDetails): boolean {
    if (kind === 'vote') return !awaitsVotes(decision(s, transaction));
    return kind === 'decision' && partAt(s, node, transaction)?.outcome !== 'open';
}

function rowFor(s: Payments, h: Happening): Omit<Row, 'event'> | undefined {
    const { node, event } = h;
    const details = detailsOf(h);
    if (event.body.case === 'receive' && details) {
        const message = { from: event.body.value.from, send: h.cause, hue: messageColor(details) };
        const row = { node, title: labelOf(s, details), message };
        return isLate(s, node, details) ? { ...row, detail: 'changes nothing', tone: 'faint' } : row;
    }
    if (h.type === 'twopc.Began') return { node: 0, title: `Transaction T${(h.message as Began).transaction}` };
    if (h.type === 'twopc.Collecting') return { node, title: 'asks for votes', detail: 'phase 1 begins' };
    if (h.type === 'twopc.Decided' && (h.message as Decided).why === Reason.NO_VOTE)
        return { node, title: 'times out', detail: 'decides to abort' };
    if (h.type !== 'twopc.Finished') return undefined;
    const { outcome, why } = h.message as Finished;
    const title = `${outcome === Outcome.COMMITTED ? 'commits' : 'aborts'} on its own`;
    return why === Reason.OPERATOR || why === Reason.SILENCE ? { node, title, tone: 'bad' } : undefined;
}

/** Says what a node did because of the message in its latest row. */
function effectOf(h: Happening): string | undefined {
    if (h.type === 'twopc.Logged') {
        const { record } = h.message as Logged;
        if (record === Record_Kind.COMMIT) return 'commit point';
        return record === Record_Kind.PREPARED ? 'logs PREPARED' : undefined;
    }
    if (h.type === 'twopc.Decided' && (h.message as Decided).why === Reason.NO_RECORD) return 'presumed abort';
    if (h.type === 'twopc.Decided' && (h.message as Decided).why === Reason.VOTED_NO) return 'decides to abort';
    if (h.type === 'twopc.Ended') return `forgets T${(h.message as Ended).transaction}`;
    if (h.type !== 'twopc.Finished') return undefined;
    return (h.message as Finished).outcome === Outcome.COMMITTED ? 'commits, unlocks' : 'aborts, unlocks';
}

function withRow(s: Payments, h: Happening): readonly Row[] {
    const { rows } = s;
    const [row, detail] = [rowFor(s, h), effectOf(h)];
    if (row) return [...rows, { ...row, event: h.ordinal }];
    const cause = detail && rows.findLast(({ node }) => node === h.node);
    return cause && cause.message && !cause.detail
        ? rows.map((one) => (one === cause ? { ...one, detail } : one))
        : rows;
}

function openAfter({ open }: Payments, h: Happening): readonly number[] {
    if (h.event.body.case === 'exit' && h.event.body.value.node === coordinator) return [];
    if (h.node !== coordinator) return open;
    if (h.type === 'twopc.Began') return [...open, (h.message as Began).transaction];
    if (h.type === 'twopc.Ended') return open.filter((number) => number !== (h.message as Ended).transaction);
    return h.type === 'twopc.Recovered' ? (h.message as Recovered).decided : open;
}

function acknowledgedAfter(s: Payments, h: Happening): readonly number[] {
    if (h.type === 'twopc.Began' || isDown(s, coordinator)) return [];
    const { kind, transaction } = detailsOf(h) ?? {};
    return h.event.body.case === 'receive' && kind === 'ack' && transaction === s.latest
        ? [...s.acknowledged, h.event.body.value.from]
        : s.acknowledged;
}

function apply(s: Payments, h: Happening): Partial<Payments> {
    const changed = { open: openAfter(s, h), rows: withRow(s, h), acknowledged: acknowledgedAfter(s, h) };
    if (h.type === 'twopc.Began' && h.node === coordinator)
        return { ...changed, latest: (h.message as Began).transaction, guessers: [], blockedAt: 0 };
    const guessed = h.type === 'twopc.Finished' && (h.message as Finished).why === Reason.OPERATOR;
    const guessers = guessed ? [...s.guessers, h.node] : s.guessers;
    const blocked =
        isDown(s, coordinator) &&
        databases.some((node) => partAt(s, node)?.outcome === 'committed') &&
        databases.some((node) => isInDoubt(partAt(s, node)));
    return { ...changed, guessers, blockedAt: s.blockedAt || (blocked ? h.ordinal : 0) };
}

export const payments = extend<TwoPhaseState, Added>(twoPhaseCommit, {
    kinds: ['twopc.Began', 'twopc.Ended'],
    initial: { latest: 0, open: [], acknowledged: [], guessers: [], blockedAt: 0, rows: [] },
    apply,
});
