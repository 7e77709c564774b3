// The reducer for two-phase commit. It tracks each database, the coordinator's decisions, and the cost of each
// transaction. Times are in nanoseconds of cluster time.
import {
    Outcome,
    Reason,
    Record_Kind,
    type Changed,
    type Collecting,
    type Deadlock,
    type Decided,
    type Finished,
    type Locked,
    type Logged,
    type Logging,
    type Message,
    type NodeView,
    type Recovered,
    type Voted,
    type Waits,
    Choice,
    Way,
} from '../../wire/gen/twopc_pb';
import { type Ends, Outcome as ClientOutcome } from '../../wire/gen/teller_pb';
import type { BodyOf } from '../shared/events';
import type { Happening } from '../../model/happening';
import type { Reducer } from '../../model/fold';
import { updateProcesses, processKinds, newProcess, type Process } from '../../model/processes';
import { updateFlights, flightKinds, hasArrived, type Flight } from '../shared/flights';
import { afterCommand, type Cuts } from '../shared/links';
import {
    newDatabase,
    onChanged,
    onExit,
    onFinished,
    onInquiry,
    onLocked,
    onLogged,
    onLogging,
    onRecovered,
    onView,
    onVoted,
    onLockWait,
    type Database,
} from './database';
import { decisionLogKinds, emptyDecisionLog, updateDecisionLog, type DecisionLog } from './decision-log';
import { describeMessage, describeRequest, type MessageDetails } from './messages';

/** The coordinator's state for a transaction, with the transaction's cost so far. */
export interface Transaction {
    number: number;
    cluster: number; // Identifies the cluster by its first node. Transaction numbers are unique only within a cluster.
    coordinator: number;
    participants: readonly number[];
    way: Way;
    yes: readonly number[]; // The participants whose yes votes have arrived.
    no: readonly number[];
    outcome: 'open' | 'committed' | 'aborted';
    why: Reason;
    since: number; // When the transaction first appeared in an event.
    votingStartedAt: number;
    decidedAt: number; // Zero until the coordinator decides.
    event: number; // The latest event about this transaction.
    messages: number;
    forced: number; // The number of forced log writes.
}

type ClientStatus = ClientOutcome | 'waiting' | 'disconnected' | 'idle';

export interface TwoPhaseState {
    processes: Readonly<Record<number, Process>>;
    databases: Record<number, Database>;
    requests: Readonly<Record<number, ClientStatus>>; // The status of each client's latest transaction.
    transactions: readonly Transaction[]; // Oldest first.
    flights: readonly Flight<MessageDetails>[];
    deadlock: (Deadlock & { at: number; event: number }) | undefined; // The most recent deadlock.
    decisionLog: DecisionLog;
    cuts: Cuts;
}

const transactionsMax = 40;
const defaultAccounts = 'a:100 b:100 c:100';
const initial: TwoPhaseState = {
    processes: {},
    databases: {},
    requests: {},
    transactions: [],
    flights: [],
    deadlock: undefined,
    decisionLog: emptyDecisionLog,
    cuts: new Set(),
};

export const listDatabases = (s: TwoPhaseState): Database[] =>
    Object.values(s.databases).sort((a, b) => a.node - b.node);

/** The first member of a cluster is its coordinator. Standalone databases have no coordinator. */
export const isCoordinator = (d: Database): boolean => !d.standalone && d.members.length > 1 && d.members[0] === d.node;

/** The coordinator ignores a vote that arrives after it has decided, or after a crash has erased the transaction. */
export const awaitsVotes = (t: Transaction | undefined): boolean => t?.outcome === 'open' && t.votingStartedAt > 0;

function setDatabase(s: TwoPhaseState, d: Database): TwoPhaseState {
    return { ...s, databases: { ...s.databases, [d.node]: d } };
}

function updateTransaction(
    s: TwoPhaseState,
    number: number,
    h: Happening,
    change: (t: Transaction) => Partial<Transaction>,
): TwoPhaseState {
    const cluster = s.databases[h.node]?.members[0] ?? h.node;
    const known = s.transactions.find((t) => t.number === number && t.cluster === cluster);
    const old = known ?? {
        number,
        cluster,
        coordinator: h.node,
        participants: [],
        way: Way.PRESUMED_ABORT,
        yes: [],
        no: [],
        outcome: 'open',
        why: Reason.ALL_YES,
        since: h.ns,
        votingStartedAt: 0,
        decidedAt: 0,
        event: 0,
        messages: 0,
        forced: 0,
    };
    const next = { ...old, event: h.ordinal, ...change(old) };
    return {
        ...s,
        transactions: known
            ? s.transactions.map((t) => (t === known ? next : t))
            : [...s.transactions.slice(1 - transactionsMax), next],
    };
}

function onStart(s: TwoPhaseState, h: Happening, start: BodyOf<'start'>): TwoPhaseState {
    const instance = start.instances.find((i) => i.protocol === 'twopc');
    if (!instance) return s;
    const members = instance.members.length > 0 ? instance.members : start.members;
    const accounts = instance.settings.find((kv) => kv.key === 'accounts')?.value ?? defaultAccounts;
    const initialTotal = [...accounts.matchAll(/:(-?\d+)/g)].reduce((sum, match) => sum + Number(match[1]), 0);
    const replicated = instance.settings.some(
        (kv) => ['keeper', 'decision_log'].includes(kv.key) && kv.value === 'raft',
    );
    return setDatabase(s, {
        ...(s.databases[h.node] ?? newDatabase(h.node)),
        members,
        replicated,
        initialTotal,
        standalone: instance.settings.some((kv) => kv.key === 'standalone' && kv.value === 'true'),
    });
}

/* Clears the votes for a crashed coordinator's undecided transactions, because it kept those votes only in memory. */
function discardVotes(s: TwoPhaseState, node: number): TwoPhaseState {
    return {
        ...s,
        transactions: s.transactions.map((t) =>
            t.coordinator === node && t.outcome === 'open' ? { ...t, votingStartedAt: 0, yes: [], no: [] } : t,
        ),
    };
}

/* --- Messages --- */

const phases = ['prepare', 'vote', 'commit', 'abort', 'ack'];

function onMessage(s: TwoPhaseState, h: Happening): TwoPhaseState {
    const body = h.event.body;
    const m = h.message?.$typeName === 'twopc.Message' ? (h.message as Message) : undefined;
    const details = m && !s.databases[h.node]?.standalone ? describeMessage(m) : undefined;
    let flights = updateFlights(s.flights, h, (send) => (send.ask ? describeRequest(send.ask) : details));
    // If a received message has no send event, add the message with an estimated send time. This happens when a replay
    // starts from a snapshot taken after the send.
    if (body.case === 'receive' && details && !flights.some((f) => f.send === h.cause)) {
        const last = flights.findLast(hasArrived);
        const latency = last ? last.ended - last.sent : 1;
        flights = [
            ...flights,
            {
                ...details,
                send: h.cause,
                from: body.value.from,
                to: h.node,
                sent: h.ns - latency,
                ended: h.ns,
                lost: false,
            },
        ];
    }
    const inquirer = body.case === 'send' && details?.kind === 'inquiry' ? s.databases[h.node] : undefined;
    const next = { ...(inquirer && details ? setDatabase(s, onInquiry(inquirer, details.transaction)) : s), flights };
    if (!m || !details || !s.transactions.some((t) => t.number === details.transaction)) return next;
    if (body.case === 'send' && phases.includes(m.kind.case ?? ''))
        return updateTransaction(next, details.transaction, h, (t) => ({
            messages: t.messages + body.value.to.length,
        }));
    if (body.case !== 'receive' || m.kind.case !== 'vote') return next;
    const [{ from }, { vote }] = [body.value, m.kind.value];
    return updateTransaction(next, details.transaction, h, (t) => {
        if (!awaitsVotes(t)) return {};
        return vote === Choice.NO ? { no: [...t.no, from] } : { yes: [...t.yes.filter((n) => n !== from), from] };
    });
}

/* --- Trace events --- */

/* Updates the transactions' progress and cost from an event. Events from standalone databases are ignored, because
 * those databases do not use two-phase commit. */
function updateTransactionProgress(s: TwoPhaseState, h: Happening): TwoPhaseState {
    const message = h.message;
    if (s.databases[h.node]?.standalone) return s;
    switch (message?.$typeName) {
        case 'twopc.Collecting': {
            const { transaction, participants, way } = message as Collecting;
            return updateTransaction(s, transaction, h, () => ({
                participants,
                way,
                votingStartedAt: h.ns,
                coordinator: h.node,
            }));
        }
        case 'twopc.Decided': {
            const { transaction, outcome, why } = message as Decided;
            return updateTransaction(s, transaction, h, (t) =>
                t.decidedAt > 0
                    ? {}
                    : { outcome: outcome === Outcome.COMMITTED ? 'committed' : 'aborted', why, decidedAt: h.ns },
            );
        }
        case 'twopc.Deadlock':
            return { ...s, deadlock: { ...(message as Deadlock), at: h.ns, event: h.ordinal } };
        case 'twopc.Logging': {
            const { transaction, forced, record } = message as Logging;
            return forced && record !== Record_Kind.NUMBERS && s.transactions.some((t) => t.number === transaction)
                ? updateTransaction(s, transaction, h, (t) => ({ forced: t.forced + 1 }))
                : s;
        }
        default:
            return s;
    }
}

function applyDatabaseEvent(d: Database, h: Happening): Database {
    const message = h.message;
    switch (message?.$typeName) {
        case 'twopc.Locked':
            return onLocked(d, h, message as Locked);
        case 'twopc.Waits':
            return onLockWait(d, h, message as Waits);
        case 'twopc.Changed':
            return onChanged(d, h, message as Changed);
        case 'twopc.Logging':
            return onLogging(d, h, message as Logging);
        case 'twopc.Logged':
            return onLogged(d, h, message as Logged);
        case 'twopc.Voted':
            return onVoted(d, h, message as Voted);
        case 'twopc.Finished':
            return onFinished(d, h, message as Finished);
        case 'twopc.Recovered':
            return onRecovered(d, h, message as Recovered);
        case 'twopc.NodeView':
            return onView(d, h, message as NodeView);
        default:
            return d;
    }
}

/* Returns the status of a client's transaction. An abort without an error reply means that the connection failed. */
function clientStatus(h: Happening): ClientStatus {
    if (h.type !== 'teller.Ends') return 'waiting';
    const { outcome, answers } = h.message as Ends;
    const rejected = answers.at(-1)?.[0] === '-'.charCodeAt(0);
    return outcome === ClientOutcome.ABORTED && !rejected ? 'disconnected' : outcome;
}

function onTrace(s: TwoPhaseState, h: Happening): TwoPhaseState {
    const d = s.databases[h.node];
    if (h.type === 'teller.Begins' || h.type === 'teller.Ends')
        return {
            ...s,
            requests: { ...s.requests, [h.node]: clientStatus(h) },
        };
    if (!d) return s;
    const next = applyDatabaseEvent(d, h);
    return updateTransactionProgress(next === d ? s : setDatabase(s, next), h);
}

export function apply(before: TwoPhaseState, h: Happening): TwoPhaseState {
    const body = h.event.body;
    const processes = updateProcesses(before.processes, h, () => newProcess);
    const s = { ...before, processes, decisionLog: updateDecisionLog(before.decisionLog, h) };
    switch (body.case) {
        case 'start':
            return onStart(s, h, body.value);
        case 'exit': {
            const d = s.databases[body.value.node];
            return d
                ? discardVotes(setDatabase(s, onExit(d)), d.node)
                : { ...s, requests: { ...s.requests, [body.value.node]: 'idle' } };
        }
        case 'operator':
            return { ...s, cuts: afterCommand(s.cuts, body.value.command, Object.keys(s.processes).map(Number)) };
        case 'send':
        case 'receive':
        case 'drop':
            return onMessage(s, h);
        case 'view':
        case 'trace':
            return onTrace(s, h);
        default:
            return s;
    }
}

const traces = [
    'Collecting',
    'Logging',
    'Logged',
    'Decided',
    'Deadlock',
    'Locked',
    'Waits',
    'Changed',
    'Voted',
    'Finished',
    'Recovered',
].map((name) => `twopc.${name}`);

export const twoPhaseCommit: Reducer<TwoPhaseState> = {
    kinds: [...processKinds, ...flightKinds, ...decisionLogKinds, ...traces, 'teller.Begins', 'teller.Ends'],
    initial,
    apply,
};
