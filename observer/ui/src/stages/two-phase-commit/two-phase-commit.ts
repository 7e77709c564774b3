// The stage of two-phase commit as a fold over events: what each database holds and has promised, what the
// coordinator has written, and what each transaction has cost. All times in nanoseconds of cluster time.
import {
    Outcome, Reason, Record_Kind, type Changed, type Collecting, type Deadlock, type Decided, type Finished, type Locked, type Logged, type Logging,
    type Message, type NodeView, type Recovered, type Voted, type Waits, Choice, Way,
} from '../../wire/gen/twopc_pb';
import type { Ends } from '../../wire/gen/teller_pb';
import type { BodyOf } from '../shared/events';
import type { Happening } from '../../model/happening';
import type { Reducer } from '../../model/fold';
import { afterLife, lifeKinds, unborn, type Process } from '../../model/processes';
import { afterCommand, type Cuts } from '../shared/links';
import { freshDatabase, onChanged, onExit, onFinished, onLocked, onLogged, onLogging, onRecovered, onView, onVoted, onWaits, type Database } from './database';
import { arrive, depart, mannerOf, wish, type Flight } from './flights';

export interface Client {
    node: number;
    waits: string; // the command that is not answered yet
    since: number; // ns
}

/** As its coordinator has it, and what it has cost. */
export interface Transaction {
    number: number;
    coordinator: number;
    participants: readonly number[];
    way: Way;
    yes: readonly number[]; // that were heard
    no: readonly number[];
    outcome: 'open' | 'committed' | 'aborted';
    why: Reason;
    since: number; // ns: it was first told of
    asked: number; // ns: the first phase began
    decided: number; // ns; 0: not yet
    event: number; // its newest
    messages: number;
    forced: number; // writes that a message waited for
}

export interface Bank {
    lives: Readonly<Record<number, Process>>;
    databases: Record<number, Database>;
    clients: Record<number, Client>;
    transactions: readonly Transaction[]; // the newest last
    flights: readonly Flight[];
    deadlock: (Deadlock & { at: number; event: number }) | undefined; // the newest
    cuts: Cuts;
    usual: number; // how long the last messages took,
    sync: number; // and the last forced writes
}

const transactionsMax = 40;
const initial: Bank = { lives: {}, databases: {}, clients: {}, transactions: [], flights: [], deadlock: undefined, cuts: new Set(), usual: 1e6, sync: 5e6 };

export const databasesOf = (s: Bank): Database[] => Object.values(s.databases).sort((a, b) => a.node - b.node);

/** Who asks the others, decides, and tells; of databases that stand alone nobody does. */
export const isCoordinator = (d: Database): boolean => !d.standalone && d.members.length > 1 && d.members[0] === d.node;

function put(s: Bank, d: Database): Bank {
    return { ...s, databases: { ...s.databases, [d.node]: d } };
}

function withTransaction(s: Bank, number: number, h: Happening, change: (t: Transaction) => Partial<Transaction>): Bank {
    const old = s.transactions.find(t => t.number === number) ?? {
        number, coordinator: h.node, participants: [], way: Way.PRESUMED_ABORT, yes: [], no: [], outcome: 'open', why: Reason.ALL_YES, since: h.ns, asked: 0, decided: 0, event: 0, messages: 0, forced: 0,
    };
    const next = { ...old, event: h.ordinal, ...change(old) };
    const known = s.transactions.some(t => t.number === number);
    return { ...s, transactions: known ? s.transactions.map(t => (t.number === number ? next : t)) : [...s.transactions.slice(1 - transactionsMax), next] };
}

function onStart(s: Bank, h: Happening, start: BodyOf<'start'>): Bank {
    if (start.instances.some(i => i.protocol === 'teller')) return { ...s, clients: { ...s.clients, [h.node]: { node: h.node, waits: '', since: h.ns } } };
    const instance = start.instances.find(i => i.protocol === 'twopc');
    if (!instance) return s;
    const members = instance.members.length > 0 ? instance.members : start.members;
    return put(s, { ...(s.databases[h.node] ?? freshDatabase(h.node)), members, standalone: instance.settings.some(kv => kv.key === 'standalone' && kv.value === 'true') });
}

/* Who coordinated has forgotten whom it had asked, and what it had heard. */
function forget(s: Bank, node: number): Bank {
    return { ...s, transactions: s.transactions.map(t => (t.coordinator === node && t.outcome === 'open' ? { ...t, asked: 0, yes: [], no: [] } : t)) };
}

/* --- messages --- */

const phases = ['prepare', 'vote', 'commit', 'abort', 'ack'];

function onSend(s: Bank, h: Happening, send: BodyOf<'send'>): Bank {
    if (send.ask) return { ...s, flights: depart(s.flights, wish(send.ask), h.ordinal, h.node, send.to, h.ns) };
    const m = h.message?.$typeName === 'twopc.Message' ? (h.message as Message) : undefined;
    const manner = m && mannerOf(m);
    if (!manner || s.databases[h.node]?.standalone) return s; // who asks only himself
    const next = { ...s, flights: depart(s.flights, manner, h.ordinal, h.node, send.to, h.ns) };
    if (!phases.includes(m.kind.case ?? '') || !s.transactions.some(t => t.number === manner.transaction)) return next;
    return withTransaction(next, manner.transaction, h, t => ({ messages: t.messages + send.to.length }));
}

function onReceive(s: Bank, h: Happening): Bank {
    const flight = s.flights.findLast(f => f.send === h.cause && f.to === h.node);
    if (!flight) return s;
    const next = { ...s, flights: arrive(s.flights, flight, h.ns, false), usual: s.usual + (Math.max(1e5, h.ns - flight.sent) - s.usual) / 4 };
    const m = h.message?.$typeName === 'twopc.Message' ? (h.message as Message) : undefined;
    if (m?.kind.case !== 'vote') return next;
    const { transaction, vote } = m.kind.value;
    return withTransaction(next, transaction, h, t => (vote === Choice.NO ? { no: [...t.no, flight.from] } : { yes: [...t.yes.filter(n => n !== flight.from), flight.from] }));
}

function onLost(s: Bank, h: Happening, to: number): Bank {
    const flight = s.flights.findLast(f => f.send === h.cause && f.to === to);
    return flight ? { ...s, flights: arrive(s.flights, flight, h.ns, true) } : s;
}

/* --- what nodes tell --- */

/* What databases that stand alone commit has numbers of its own, and no second phase. */
function ofCoordinator(s: Bank, h: Happening): Bank {
    const told = h.message;
    if (s.databases[h.node]?.standalone) return s;
    switch (told?.$typeName) {
        case 'twopc.Collecting': {
            const { transaction, participants, way } = told as Collecting;
            return withTransaction(s, transaction, h, () => ({ participants, way, asked: h.ns, coordinator: h.node }));
        }
        case 'twopc.Decided': {
            const { transaction, outcome, why } = told as Decided;
            return withTransaction(s, transaction, h, t => (t.decided > 0 ? {} : { outcome: outcome === Outcome.COMMITTED ? 'committed' : 'aborted', why, decided: h.ns }));
        }
        case 'twopc.Deadlock': return { ...s, deadlock: { ...(told as Deadlock), at: h.ns, event: h.ordinal } };
        case 'twopc.Logging': {
            const { transaction, forced, record } = told as Logging;
            return forced && record !== Record_Kind.NUMBERS && s.transactions.some(t => t.number === transaction) ? withTransaction(s, transaction, h, t => ({ forced: t.forced + 1 })) : s;
        }
        default: return s;
    }
}

function afterTrace(d: Database, h: Happening): Database {
    const told = h.message;
    switch (told?.$typeName) {
        case 'twopc.Locked': return onLocked(d, h, told as Locked);
        case 'twopc.Waits': return onWaits(d, h, told as Waits);
        case 'twopc.Changed': return onChanged(d, h, told as Changed);
        case 'twopc.Logging': return onLogging(d, h, told as Logging);
        case 'twopc.Logged': return onLogged(d, h, told as Logged);
        case 'twopc.Voted': return onVoted(d, h, told as Voted);
        case 'twopc.Finished': return onFinished(d, h, told as Finished);
        case 'twopc.Recovered': return onRecovered(d, h, told as Recovered);
        case 'twopc.NodeView': return onView(d, h, told as NodeView);
        default: return d;
    }
}

function onTrace(s: Bank, h: Happening): Bank {
    const d = s.databases[h.node];
    if (!d) return s;
    const next = afterTrace(d, h);
    const line = next.log.findLast(l => l.durable === h.ns);
    const sync = line && h.message?.$typeName === 'twopc.Logged' ? s.sync + (h.ns - line.at - s.sync) / 4 : s.sync;
    return ofCoordinator(next === d ? s : { ...put(s, next), sync }, h);
}

function ofClient(s: Bank, h: Happening, c: Client): Bank {
    const body = h.event.body;
    const asks = body.case === 'send' && body.value.ask && !body.value.ask.answer;
    if (!asks && (h.message?.$typeName !== 'teller.Ends' || (h.message as Ends).number === 0)) return s;
    return { ...s, clients: { ...s.clients, [h.node]: { ...c, waits: asks ? wish(body.value.ask as never).words : '', since: h.ns } } };
}

function ofNode(s: Bank, h: Happening): Bank {
    const body = h.event.body;
    const client = s.clients[h.node];
    const next = client ? ofClient(s, h, client) : s;
    switch (body.case) {
        case 'send': return onSend(next, h, body.value);
        case 'receive': return onReceive(next, h);
        case 'drop': return onLost(next, h, body.value.to);
        case 'view': case 'trace': return onTrace(next, h);
        default: return next;
    }
}

export function apply(before: Bank, h: Happening): Bank {
    const body = h.event.body;
    const s = { ...before, lives: afterLife(before.lives, h, () => unborn) };
    switch (body.case) {
        case 'start': return onStart(s, h, body.value);
        case 'exit': {
            const d = s.databases[body.value.node];
            return d ? forget(put(s, onExit(d)), d.node) : s;
        }
        case 'operator': return { ...s, cuts: afterCommand(s.cuts, body.value.command, Object.keys(s.lives).map(Number)) };
        default: return ofNode(s, h);
    }
}

const traces = ['Collecting', 'Logging', 'Logged', 'Decided', 'Deadlock', 'Locked', 'Waits', 'Changed', 'Voted', 'Finished', 'Recovered'].map(name => `twopc.${name}`);

export const twoPhaseCommit: Reducer<Bank> = { kinds: [...lifeKinds, 'send', 'receive', 'drop', ...traces, 'teller.Ends'], initial, apply };
