// The stage of Raft as a fold over events: who each node takes itself for and waits for, its log, the
// elections, and the messages between them. All times in nanoseconds of cluster time.
import { fromBinary } from '@bufbuild/protobuf';
import {
    SnapshotSchema, TermSchema, type Ballot, type Candidacy, type Committed, type Compacted, type Elected, type Membership,
    type Message, type NodeView, type SteppedDown, type Tally, type Timer,
} from '../../wire/gen/raft_pb';
import type { BodyOf } from '../shared/events';
import type { Command } from '../../wire/gen/command_pb';
import type { Complete, Invoke } from '../../wire/gen/history_pb';
import type { Happening } from '../../model/happening';
import type { Reducer } from '../../model/fold';
import { updateProcesses, processKinds } from '../../model/processes';
import { recordCompletion, recordInvocation } from './client-requests';
import { counts, elects, ends, opens, votes } from './campaign';
import { depart, end, keepNewest, mannerOf, type Flight } from './flights';
import { afterCommand } from '../shared/links';
import { append, cutBefore, cutFrom, emptyLog, fromView, snapshotTo } from './log';
import { recordReplicationArrival, recordReplicationSend } from './replication';
import { follower, fresh, initial, leader, put, wonMax, type Member, type Raft, type Won } from './model';

export * from './model';

/* --- lives --- */

function onStart(s: Raft, h: Happening, start: BodyOf<'start'>): Raft {
    const instance = start.instances.find(i => i.protocol === 'raft');
    if (!instance) return s;
    const known = s.nodes[h.node] ?? fresh(h.node);
    const at = (name: string, usually: number): number => (instance.logs.includes(name) ? instance.logs.indexOf(name) : usually);
    return put(s, h.node, {
        ...fresh(h.node), life: known.life, boot: known.boot, since: known.since, event: known.event, led: known.led, flaws: instance.flaws, logs: { vote: at('vote', 0), log: at('log', 1) },
        log: { ...emptyLog, cut: known.log.cut },
    });
}

function onExit(s: Raft, h: Happening, exit: BodyOf<'exit'>): Raft {
    const gone = put(s, exit.node, { wait: undefined, role: follower, leader: 0 });
    return { ...gone, campaigns: ends(gone.campaigns, exit.node, h.ordinal), flights: gone.flights.filter(f => !(f.held && f.from === exit.node)) };
}

/* --- messages --- */

function onSend(s: Raft, h: Happening, send: BodyOf<'send'>): Raft {
    const m = h.message as Message | undefined;
    const me = s.nodes[h.node];
    if (!m || !me) return s;
    const manner = mannerOf(m, me.carries);
    const request = manner.refusal && me.received?.from === send.to[0] && !me.received?.reply ? me.received : undefined;
    const flights = send.to.map((to): Flight => ({ send: h.ordinal, from: h.node, to, sent: h.ns, arrived: 0, receive: 0, lost: false, held: false, content: m.kind, request, ...manner }));
    const match = m.kind.case === 'appended' && !m.kind.value.refused ? Number(m.kind.value.match) : 0;
    const next = { ...s, newest: keepNewest(s.newest, flights), flights: depart(s.flights, flights, h.ns, Math.max(s.usual, ...Object.values(s.delays))), replications: recordReplicationSend(s.replications, flights, match) };
    return manner.kind === 'data' && m.kind.case === 'appended' ? put(next, h.node, { carries: false }) : next;
}

function updateFlight(s: Raft, send: number, to: number, change: Partial<Flight>): Raft {
    return { ...s, flights: end(s.flights, send, to, change) ?? s.flights, newest: end(s.newest, send, to, change) ?? s.newest };
}

function onReceive(before: Raft, h: Happening, from: number): Raft {
    const replications = recordReplicationArrival(before.replications, h.cause, h.node, h.ns);
    const s = updateFlight({ ...before, replications }, h.cause, h.node, { arrived: h.ns, receive: h.ordinal, held: false });
    const flight = s.flights.findLast(f => f.send === h.cause && f.to === h.node);
    const usual = flight ? s.usual + (Math.max(1e5, h.ns - flight.sent) - s.usual) / 8 : s.usual;
    const message = h.message as Message | undefined;
    const kind = message?.kind;
    // A message that has waited out a partition is no longer among the flights, so its receive event describes it.
    const trip = { send: h.cause, from, to: h.node, sent: h.ns, arrived: h.ns, receive: h.ordinal, lost: false, held: false };
    const received = flight ?? (message && { ...trip, ...mannerOf(message, false), content: kind });
    const next = put({ ...s, usual }, h.node, { received });
    const me = next.nodes[h.node];
    if (kind?.case !== 'appendEntries' || !me || Number(kind.value.term) < me.term) return next;
    // A leader was heard: the wait begins anew.
    const wait = me.wait && { ...me.wait, began: h.ns };
    return put(next, h.node, { leader: from, wait, carries: me.carries || kind.value.entries.length > 0 });
}

function onCommand(s: Raft, command: Command | undefined): Raft {
    const nodes = Object.keys(s.nodes).map(Number);
    const next = { ...s, cuts: afterCommand(s.cuts, command, nodes) };
    const verb = command?.verb;
    if (verb?.case === 'heal' && verb.value.nodes.length === 0) return { ...next, delays: {} };
    if (verb?.case !== 'link' || !verb.value.delayNs) return next;
    const { from, to, delayNs } = verb.value;
    const delays = { ...s.delays };
    for (const a of from ? [from] : nodes) for (const b of to ? [to] : nodes) delays[`${a}>${b}`] = delays[`${b}>${a}`] = Number(delayNs);
    return { ...next, delays };
}

/* --- disks --- */

function onRecord(s: Raft, h: Happening, m: Member, r: { log: number; lsn: bigint; body: Uint8Array }): Raft {
    if (r.log === m.logs.log) return put(s, h.node, { log: append(m.log, Number(r.lsn), r.body, m.term, h.ordinal) });
    if (r.log !== m.logs.vote || r.body.length === 0) return s;
    try {
        const { term, votedFor } = fromBinary(TermSchema, r.body);
        return put(s, h.node, { term: Number(term), votedFor });
    } catch {
        return s;
    }
}

function onRecovered(s: Raft, h: Happening, m: Member, r: BodyOf<'recovered'>): Raft {
    // What is read back is on disk.
    if (r.last) return put(s, h.node, { log: { ...m.log, durable: m.log.last } });
    if (!r.snapshot) return onRecord(s, h, m, r);
    if (r.log !== m.logs.log) return s;
    try {
        const members = fromBinary(SnapshotSchema, r.body).members;
        return put(s, h.node, { log: snapshotTo(m.log, Number(r.lsn)), ...(members ? { members } : {}) });
    } catch {
        return put(s, h.node, { log: snapshotTo(m.log, Number(r.lsn)) });
    }
}

function onDisk(s: Raft, h: Happening, m: Member): Raft {
    const body = h.event.body;
    switch (body.case) {
        case 'append': return onRecord(s, h, m, body.value);
        case 'recovered': return onRecovered(s, h, m, body.value);
        case 'durable': return body.value.log === m.logs.log ? put(s, h.node, { log: { ...m.log, durable: Number(body.value.lsn) } }) : s;
        case 'snapshot': return body.value.log === m.logs.log ? put(s, h.node, { log: snapshotTo(m.log, Number(body.value.lsn)) }) : s;
        case 'truncate': {
            if (body.value.log !== m.logs.log) return s;
            const index = Number(body.value.lsn);
            if (!body.value.suffix) return put(s, h.node, { log: cutBefore(m.log, index) });
            return put(s, h.node, { log: cutFrom(m.log, index, h.ns, h.ordinal), overruledBy: m.received });
        }
        default: return s;
    }
}

/* --- what nodes tell of themselves --- */

function onMove(s: Raft, h: Happening, move: BodyOf<'move'>): Raft {
    if (h.instance?.machines[move.machine]?.name !== 'role') return s;
    const next = put(s, h.node, { role: move.to, ...(move.to === leader ? { leader: h.node } : move.to === follower ? {} : { leader: 0 }) });
    return move.to === follower ? { ...next, campaigns: ends(next.campaigns, h.node, h.ordinal) } : next;
}

function onView(s: Raft, h: Happening, m: Member, v: NodeView): Raft {
    const lasts = Number(v.timeoutNs);
    const wait = m.wait?.lasts === lasts || v.role === leader ? m.wait : { began: Math.min(h.ns, Number(v.deadlineNs) - lasts), lasts };
    return put(s, h.node, {
        term: Number(v.term), votedFor: v.votedFor, role: v.role, leader: v.leader, led: v.role === leader ? Number(v.term) : m.led, wait,
        log: fromView(m.log, v, h.ordinal), members: v.members ?? m.members, followers: v.followers, keys: Number(v.keys), waiting: v.waiting,
    });
}

function onBallot(s: Raft, h: Happening, m: Member, b: Ballot): Raft {
    const next: Raft = { ...s, campaigns: votes(s.campaigns, b, h.node, h.ordinal) };
    if (!b.granted || b.pre || b.candidate === h.node) return next;
    return put(next, h.node, { votedFor: b.candidate, wait: m.wait && { ...m.wait, began: h.ns } });
}

function onCandidacy(s: Raft, h: Happening, m: Member, c: Candidacy): Raft {
    return { ...put(s, h.node, { overruledBy: undefined }), campaigns: opens(s.campaigns, c, h.node, m.members, h.ns, h.ordinal) };
}

function onElected(s: Raft, h: Happening, e: Elected): Raft {
    const won: Won = { leader: h.node, term: Number(e.term), granted: e.granted, event: h.ordinal, at: h.ns };
    const next: Raft = { ...s, won: [...s.won.slice(1 - wonMax), won], campaigns: elects(s.campaigns, e, h.node, h.ordinal) };
    return put(next, h.node, { led: won.term, leader: h.node });
}

function onTrace(s: Raft, h: Happening, m: Member): Raft {
    const told = h.message;
    switch (told?.$typeName) {
        case 'raft.Timer': return put(s, h.node, { wait: { began: h.ns, lasts: Number((told as Timer).timeoutNs) } });
        case 'raft.ElectionTimeout': return put(s, h.node, { leader: 0 });
        case 'raft.Candidacy': return onCandidacy(s, h, m, told as Candidacy);
        case 'raft.Ballot': return onBallot(s, h, m, told as Ballot);
        case 'raft.Tally': return { ...s, campaigns: counts(s.campaigns, told as Tally, h.node, h.ordinal) };
        case 'raft.Elected': return onElected(s, h, told as Elected);
        case 'raft.SteppedDown': return put(s, h.node, { overruledBy: (told as SteppedDown).from ? m.received : undefined });
        case 'history.Invoke': return { ...s, asks: recordInvocation(s.asks, told as Invoke, h.node, h.ns, h.ordinal) };
        case 'history.Complete': return { ...s, asks: recordCompletion(s.asks, told as Complete, h.node, h.ns, h.ordinal) };
        case 'raft.Committed': {
            const commit = Number((told as Committed).index);
            return put(s, h.node, { log: { ...m.log, commit, last: Math.max(m.log.last, commit) } });
        }
        case 'raft.Membership': return put(s, h.node, { members: (told as Membership).members });
        case 'raft.Compacted': return put(s, h.node, { log: { ...cutBefore(m.log, Number((told as Compacted).firstIndex)), snapshot: Number((told as Compacted).index) } });
        default: return s;
    }
}

function ofNode(s: Raft, h: Happening, m: Member): Raft {
    const body = h.event.body;
    switch (body.case) {
        case 'send': return onSend(s, h, body.value);
        case 'receive': return onReceive(s, h, body.value.from);
        case 'drop': return updateFlight(s, h.cause, body.value.to, { lost: true, arrived: h.ns, held: false });
        case 'held': return updateFlight(s, h.cause, body.value.to, { held: true });
        case 'move': return onMove(s, h, body.value);
        case 'view': return h.message?.$typeName === 'raft.NodeView' ? onView(s, h, m, h.message as NodeView) : s;
        case 'trace': return onTrace(s, h, m);
        default: return onDisk(s, h, m);
    }
}

export function apply(before: Raft, h: Happening): Raft {
    const body = h.event.body;
    const s = { ...before, nodes: updateProcesses(before.nodes, h, fresh) };
    switch (body.case) {
        case 'start': return onStart(s, h, body.value);
        case 'spawn': return s;
        case 'exit': return s.nodes === before.nodes ? s : onExit(s, h, body.value); // of an older life
        case 'operator': return onCommand(s, body.value.command);
        default: {
            const m = s.nodes[h.node];
            return m ? ofNode({ ...s, told: Math.max(s.told, h.ns) }, h, m) : s;
        }
    }
}

export const raft: Reducer<Raft> = {
    kinds: [
        ...processKinds, 'move', 'send', 'receive', 'drop', 'held', 'append', 'truncate', 'snapshot', 'recovered', 'durable',
        'raft.Timer', 'raft.ElectionTimeout', 'raft.Candidacy', 'raft.Ballot', 'raft.Tally', 'raft.Elected', 'raft.SteppedDown', 'raft.Committed', 'raft.Membership', 'raft.Compacted',
        'history.Invoke', 'history.Complete',
    ],
    initial,
    apply,
};
