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
import { describeMessage } from '../messages';
import { twoPhaseCommit, type Transaction, type TwoPhaseState } from '../two-phase-commit';

interface Added {
    latest: number; // The number of the latest transaction, or 0.
    open: readonly number[]; // The transactions that the coordinator has in memory.
    guessed: boolean; // An operator has decided the latest transaction at some database.
    blockedAt: number; // The event after which the latest transaction was first half committed and blocked, or 0.
    rows: readonly Row[];
}
export type Payments = TwoPhaseState & Added;
export type State = HandState<Payments>;

export const [coordinator, amy, joe] = [1, 2, 3];
export const databases = [amy, joe];
export const amount = 20;

export const balance = (s: Payments, node: number): number => totalBalance(s.databases[node]?.accounts ?? {});
export const decision = (s: Payments): Transaction | undefined => s.transactions.find((t) => t.number === s.latest);
export function partAt(s: Payments, node: number): ParticipantTxn | undefined {
    const database = s.databases[node];
    return database && findParticipantTxn(database, s.latest);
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

/** Returns the label of a message that the learner delivers. Work and acknowledgments travel by themselves. */
export function labelOf(h: Happening | undefined): string | undefined {
    const details = h?.message?.$typeName === 'twopc.Message' ? describeMessage(h.message as Message) : undefined;
    return details && details.kind !== 'work' && details.kind !== 'ack' ? details.label : undefined;
}

function rowFor(h: Happening): Omit<Row, 'event'> | undefined {
    const { node, event } = h;
    const label = labelOf(h);
    if (event.body.case === 'receive')
        return label ? { node, title: label, message: { from: event.body.value.from, send: h.cause } } : undefined;
    if (event.body.case === 'exit') return { node: event.body.value.node, title: 'crashes', tone: 'bad' };
    if (h.type === 'twopc.Recovered' && h.boot > 1) return { node, title: 'restarts' };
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
        return record === Record_Kind.PREPARED || record === Record_Kind.COMMIT
            ? `logs ${Record_Kind[record]}`
            : undefined;
    }
    if (h.type === 'twopc.Decided' && (h.message as Decided).why === Reason.VOTED_NO) return 'decides to abort';
    if (h.type !== 'twopc.Finished') return undefined;
    return (h.message as Finished).outcome === Outcome.COMMITTED ? 'commits and unlocks' : 'aborts and unlocks';
}

function withRow(rows: readonly Row[], h: Happening): readonly Row[] {
    const [row, detail] = [rowFor(h), effectOf(h)];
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

/** Whether a vote arrives after the coordinator has decided or forgotten its transaction. */
export function isLateVote(before: Payments, h: Happening): boolean {
    const kind = h.body === 'receive' ? (h.message as Message | undefined)?.kind : undefined;
    if (kind?.case !== 'vote') return false;
    const { transaction } = kind.value;
    return !before.open.includes(transaction) || transaction !== before.latest || decision(before)?.outcome !== 'open';
}

function apply(s: Payments, h: Happening, before: Payments): Partial<Payments> {
    const changed = {
        open: openAfter(s, h),
        rows: withRow(s.rows, h),
        transactions: isLateVote(before, h) ? before.transactions : s.transactions,
    };
    if (h.type === 'twopc.Began' && h.node === coordinator)
        return { ...changed, latest: (h.message as Began).transaction, guessed: false, blockedAt: 0 };
    const guessed = s.guessed || (h.type === 'twopc.Finished' && (h.message as Finished).why === Reason.OPERATOR);
    const blocked =
        isDown(s, coordinator) &&
        databases.some((node) => partAt(s, node)?.outcome === 'committed') &&
        databases.some((node) => isInDoubt(partAt(s, node)));
    return { ...changed, guessed, blockedAt: s.blockedAt || (blocked ? h.ordinal : 0) };
}

export const payments = extend<TwoPhaseState, Added>(twoPhaseCommit, {
    kinds: ['twopc.Began', 'twopc.Ended'],
    initial: { latest: 0, open: [], guessed: false, blockedAt: 0, rows: [] },
    apply,
});
