// The reducer for the CAP lab. It tracks each replica's value, the clients' requests, and which reads were stale. Times
// are in nanoseconds of cluster time.
import { Outcome, type Asks, type NodeView as CallerView, type Told } from '../../wire/gen/caller_pb';
import { Way, type Copy, type Kept, type Message, type NodeView } from '../../wire/gen/cap_pb';
import type { BodyOf } from '../shared/events';
import type { Message as RaftMessage } from '../../wire/gen/raft_pb';
import type { Happening } from '../../model/happening';
import type { Reducer } from '../../model/fold';
import { updateProcesses, processKinds, newProcess, type Process } from '../../model/processes';
import { leader } from '../raft/model';
import { processLabel } from '../shared/cluster';
import { updateFlights, flightKinds, hasArrived, estimateLatency, type Flight } from '../shared/flights';
import { afterCommand, isCut, type Cuts } from '../shared/links';
import {
    describeRaftMessage,
    describeAppendEntries,
    replaceLogSuffix,
    type QuorumCheck,
    type LoggedWrite,
} from './raft-store';
import { describeMessage, describeRequest, type MessageDetails } from './messages';

export interface Store {
    members: readonly number[];
    mode: Way;
    primary: number; // Zero if the store has no primary.
}

/** One request from a client to a replica, with its response. */
export interface ClientRequest {
    client: number;
    number: number;
    replica: number;
    isWrite: boolean;
    value: string; // The value that was written or read.
    newest: string; // The latest value that the store had acknowledged when the request began, or ''.
    priorWrites: number; // How many writes the store had acknowledged when the request began.
    startedAt: number;
    finishedAt: number; // Zero while the request is pending.
    refused: boolean; // The request failed or timed out.
    timedOut?: boolean;
    unreachable?: boolean; // When the request ended, the replica was not running or was cut off from the client.
    stale: boolean;
    networkDelay: number; // The one-way delay of the response.
    newestEvent: number; // The event that acknowledged `newest`.
    event: number; // The latest event about this request.
}

/** A period during which no network link is cut or restored. */
export interface NetworkPeriod {
    at: number;
    partitioned: boolean;
    held: Cap['held']; // The replicas' values at the start of the period.
}

interface AcknowledgedWrite {
    value: string;
    event: number;
    version: number; // A later write has a higher version.
    startedAt: number;
    at: number; // When the write was acknowledged.
}

export interface Cap {
    processes: Readonly<Record<number, Process>>;
    stores: readonly Store[];
    clientNames: Readonly<Record<number, string>>;
    key: string; // The key of the latest request.
    // The stored values, indexed by replica and then by key.
    held: Readonly<Record<number, Readonly<Record<string, string>>>>;
    versions: Readonly<Record<number, Readonly<Record<string, number>>>>; // The version of each value in `held`.
    // The log of each Raft replica. `log` identifies the Raft log among the node's logs, and `saves` lists the latest
    // client writes in it.
    logs: Readonly<Record<number, { log: number; saves: readonly LoggedWrite[] }>>;
    leaders: readonly number[]; // The Raft replicas that believe that they lead, in the order of their elections.
    // The peers that each Raft replica has contacted for its current client request.
    quorumChecks: Readonly<Record<number, QuorumCheck | undefined>>;
    // The acknowledged writes to each key of each store, indexed by historyKey().
    acknowledged: Readonly<Record<string, readonly AcknowledgedWrite[]>>;
    requests: readonly ClientRequest[];
    rejectedAt: Readonly<Record<number, number>>; // When each replica last rejected a request.
    periods: readonly NetworkPeriod[]; // Oldest first.
    faultsChangedAt: number; // When a link or a disk was last degraded or repaired.
    flights: readonly Flight<MessageDetails>[];
    values: readonly string[]; // The most recently written values, oldest first.
    cuts: Cuts;
}

const requestsMax = 400;
const periodsMax = 12;
const valuesMax = 12;
const initial: Cap = {
    processes: {},
    stores: [],
    clientNames: {},
    key: 'x',
    held: {},
    versions: {},
    logs: {},
    leaders: [],
    quorumChecks: {},
    acknowledged: {},
    requests: [],
    rejectedAt: {},
    periods: [{ at: 0, partitioned: false, held: {} }],
    faultsChangedAt: 0,
    flights: [],
    values: [],
    cuts: new Set(),
};

export const titles: Record<Way, string> = {
    [Way.ALWAYS]: 'AP: always answers',
    [Way.SURE]: 'CP: needs a quorum',
    [Way.PRIMARY]: 'Single primary',
};
export const storeContaining = (s: Cap, replica: number): Store | undefined =>
    s.stores.find((o) => o.members.includes(replica));
export const replicaValue = (s: Cap, replica: number): string => s.held[replica]?.[s.key] ?? '';
export const clientNodes = (s: Cap): number[] => Object.keys(s.clientNames).map(Number);

const utf8 = new TextDecoder();

/* --- Nodes and their values --- */

const modes: Record<string, Way> = { always: Way.ALWAYS, sure: Way.SURE, primary: Way.PRIMARY };

function onStart(before: Cap, h: Happening, start: BodyOf<'start'>): Cap {
    const caller = start.instances.find((i) => i.protocol === 'caller');
    if (caller)
        return {
            ...before,
            clientNames: {
                ...before.clientNames,
                [h.node]: caller.settings.find((kv) => kv.key === 'name')?.value || `n${h.node}`,
            },
        };
    const instance = start.instances.find((i) => i.protocol === 'cap' || i.protocol === 'raft');
    const s =
        instance?.protocol === 'raft' && !before.logs[h.node]
            ? { ...before, logs: { ...before.logs, [h.node]: { log: instance.logs.indexOf('log'), saves: [] } } }
            : before;
    const members = instance?.members.length ? instance.members : start.members;
    if (!instance) return s;
    const mode =
        modes[instance.settings.findLast((kv) => kv.key === 'way' || kv.key === 'mode')?.value ?? 'sure'] ?? Way.SURE;
    // A replica may restart in another mode, or be added to a running store.
    const known = storeContaining(s, h.node) ?? storeContaining(s, members[0] ?? 0);
    if (known) {
        const updated = { ...known, mode, members: [...new Set([...known.members, ...members])] };
        return { ...s, stores: s.stores.map((store) => (store === known ? updated : store)) };
    }
    return {
        ...s,
        stores: [...s.stores, { members, mode, primary: 0 }].sort((a, b) => (a.members[0] ?? 0) - (b.members[0] ?? 0)),
    };
}

function setReplicaValue(s: Cap, node: number, copy: Pick<Copy, 'key' | 'value' | 'number'>): Cap {
    const key = utf8.decode(copy.key);
    return {
        ...s,
        held: { ...s.held, [node]: { ...s.held[node], [key]: utf8.decode(copy.value) } },
        versions: { ...s.versions, [node]: { ...s.versions[node], [key]: Number(copy.number) } },
    };
}

/* Updates a Raft replica's values after `entry` is written to its log at index `r.lsn`. If `entry` is absent, the log
 * was truncated at that index. */
function onRaftLogChange(s: Cap, node: number, r: { log: number; lsn: bigint }, entry?: Uint8Array): Cap {
    const own = s.logs[node];
    if (own?.log !== r.log) return s;
    const saves = replaceLogSuffix(own.saves, Number(r.lsn), entry);
    const byKey = <T>(of: (write: LoggedWrite) => T): Record<string, T> =>
        Object.fromEntries(saves.map((write) => [write.key, of(write)]));
    return {
        ...s,
        logs: { ...s.logs, [node]: { ...own, saves } },
        held: { ...s.held, [node]: byKey((write) => write.value) },
        versions: { ...s.versions, [node]: byKey((write) => write.index) },
    };
}

function onView(s: Cap, h: Happening, v: NodeView): Cap {
    const next = v.copies.reduce((to, copy) => setReplicaValue(to, h.node, copy), s);
    return {
        ...next,
        stores: s.stores.map((o) =>
            o.members.includes(h.node) && v.primary !== o.primary ? { ...o, primary: v.primary } : o,
        ),
    };
}

/* --- Client requests --- */

const historyKey = (s: Cap, replica: number, key: string): string =>
    `${storeContaining(s, replica)?.members[0] ?? replica} ${key}`;

function onClientRequest(s: Cap, h: Happening, m: Asks): Cap {
    const key = utf8.decode(m.key);
    const requests = m.replicas.map((replica): ClientRequest => {
        const before = s.acknowledged[historyKey(s, replica, key)] ?? [];
        const newest = before[before.length - 1];
        return {
            client: h.node,
            number: m.number,
            replica,
            isWrite: m.saves,
            value: utf8.decode(m.value),
            newest: newest?.value ?? '',
            priorWrites: before.length,
            startedAt: h.ns,
            finishedAt: 0,
            refused: false,
            stale: false,
            networkDelay: 0,
            newestEvent: newest?.event ?? 0,
            event: h.ordinal,
        };
    });
    const value = utf8.decode(m.value);
    const values =
        !m.saves || s.values.includes(value)
            ? s.values
            : [...(s.values.length < valuesMax ? s.values : s.values.slice(valuesMax / 2)), value];
    return { ...s, key, values, requests: [...s.requests, ...requests].slice(-requestsMax) };
}

/** Whether the store has acknowledged a newer write than the one that this replica holds. */
export function holdsStaleValue(s: Cap, replica: number): boolean {
    const own = s.versions[replica]?.[s.key] ?? 0;
    return (
        replicaValue(s, replica) !== '' &&
        (s.acknowledged[historyKey(s, replica, s.key)] ?? []).some((c) => c.version > own)
    );
}

/* A read is stale if its value was replaced by a write that was acknowledged before the read began. Concurrent writes
 * may take effect in either order, so neither one makes the other stale. */
function isStaleRead(s: Cap, t: ClientRequest, key: string, value: string): boolean {
    const before = (s.acknowledged[historyKey(s, t.replica, key)] ?? []).slice(0, t.priorWrites);
    const own = before.findLast((c) => c.value === value);
    return before.length > 0 && (value === '' || (own !== undefined && before.some((c) => c.startedAt > own.at)));
}

/* Returns the version number of `value`, or 0 if no replica holds it. It searches the whole cluster, because `replica`
 * may have forwarded the write without storing it yet. */
function findVersion(s: Cap, replica: number, key: string, value: string): number {
    const having = (storeContaining(s, replica)?.members ?? []).filter((node) => s.held[node]?.[key] === value);
    return Math.max(0, ...having.map((node) => s.versions[node]?.[key] ?? 0));
}

function onClientResponse(s: Cap, h: Happening, m: Told): Cap {
    const at = s.requests.findLastIndex((t) => t.client === h.node && t.number === m.number && t.replica === m.replica);
    const request = s.requests[at];
    if (!request) return s;
    const [key, value, refused] = [utf8.decode(m.key), utf8.decode(m.value), m.outcome !== Outcome.ANSWERED];
    const reply = s.flights.findLast((f) => f.from === m.replica && f.to === h.node);
    const requests = s.requests.with(at, {
        ...request,
        value,
        finishedAt: h.ns,
        refused,
        timedOut: m.outcome === Outcome.SILENT,
        unreachable: processLabel(s.processes[m.replica]) !== '' || isCut(s.cuts, h.node, m.replica),
        stale: !m.saves && !refused && isStaleRead(s, request, key, value),
        networkDelay: reply ? estimateLatency(reply, s.flights) : 0,
        event: h.ordinal,
    });
    if (!m.saves || refused) return { ...s, requests };
    const name = historyKey(s, m.replica, key);
    return {
        ...s,
        requests,
        acknowledged: {
            ...s.acknowledged,
            [name]: [
                ...(s.acknowledged[name] ?? []),
                {
                    value,
                    version: findVersion(s, m.replica, key, value),
                    event: h.ordinal,
                    startedAt: request.startedAt,
                    at: h.ns,
                },
            ],
        },
    };
}

function onRoleChange(s: Cap, h: Happening, move: BodyOf<'move'>): Cap {
    if (h.instance?.machines[move.machine]?.name !== 'role') return s;
    const others = s.leaders.filter((node) => node !== h.node);
    return { ...s, leaders: move.to === leader ? [...others, h.node] : others };
}

function onTrace(s: Cap, h: Happening): Cap {
    const message = h.message;
    switch (message?.$typeName) {
        case 'cap.Kept':
            return setReplicaValue(s, h.node, message as Kept);
        case 'cap.Refused':
            return { ...s, rejectedAt: { ...s.rejectedAt, [h.node]: h.ns } };
        case 'cap.NodeView':
            return onView(s, h, message as NodeView);
        case 'caller.Asks':
            return onClientRequest(s, h, message as Asks);
        case 'caller.Told':
            return onClientResponse(s, h, message as Told);
        case 'caller.NodeView':
            return (message as CallerView).name
                ? { ...s, clientNames: { ...s.clientNames, [h.node]: (message as CallerView).name } }
                : s;
        default:
            return s;
    }
}

/* --- Messages --- */

/* Records a sent message for each recipient. A message that crosses a partition is marked as lost here, because a
 * stream connection buffers it and reports no drop. */
function recordSentMessages(
    s: Cap,
    h: Happening,
    details: MessageDetails | undefined,
    recipients: readonly number[],
): Cap {
    if (!details) return s;
    const since = s.periods.at(-1)?.at ?? 0;
    const version = (node: number): number => s.versions[node]?.[s.key] ?? 0;
    // Consecutive versions can be too large to differ as floating-point numbers, so the values break a tie.
    const isUpToDate = (to: number): boolean =>
        version(to) === version(h.node)
            ? replicaValue(s, to) === replicaValue(s, h.node)
            : version(to) > version(h.node);
    // Hide retransmissions. A value is drawn only once, and only if its recipient does not have it yet.
    const isRepeat = (to: number): boolean =>
        details.kind === 'replicate' &&
        ((isUpToDate(to) && !s.cuts.has(`${h.node}>${to}`)) ||
            s.flights.some(
                (f) =>
                    f.kind === 'replicate' &&
                    f.to === to &&
                    f.label === details.label &&
                    f.sent >= since &&
                    (f.from === h.node || !f.lost || s.cuts.has(`${h.node}>${to}`)),
            ));
    const flights = updateFlights(s.flights, h, () => details).flatMap((f) => {
        if (f.send !== h.ordinal) return [f];
        if (!recipients.includes(f.to) || isRepeat(f.to)) return [];
        return [s.cuts.has(`${f.from}>${f.to}`) ? { ...f, lost: true, ended: h.ns + 1 } : f];
    });
    return { ...s, flights };
}

function onRaftSend(s: Cap, h: Happening, m: RaftMessage, all: readonly number[]): Cap {
    if (m.kind.case !== 'appendEntries') {
        const last = s.flights.findLast(
            (f) => (f.to === h.node && all.includes(f.from)) || (f.from === h.node && all.includes(f.to)),
        );
        return recordSentMessages(
            s,
            h,
            describeRaftMessage(m, last?.kind === 'query' && !last.reply && last.to === h.node && hasArrived(last)),
            all,
        );
    }
    const check = s.quorumChecks[h.node];
    const { details, to } = describeAppendEntries(m.kind.value, all, check);
    if (to.length === 0) return s;
    const quorumChecks = check
        ? { ...s.quorumChecks, [h.node]: { contacted: [...check.contacted, ...to] } }
        : s.quorumChecks;
    return recordSentMessages({ ...s, quorumChecks }, h, details, to);
}

function onSend(before: Cap, h: Happening, send: BodyOf<'send'>): Cap {
    if (!send.ask && h.message?.$typeName === 'raft.Message')
        return onRaftSend(before, h, h.message as RaftMessage, send.to);
    const s =
        send.ask?.answer && before.quorumChecks[h.node]
            ? { ...before, quorumChecks: { ...before.quorumChecks, [h.node]: undefined } }
            : before;
    const m = h.message?.$typeName === 'cap.Message' ? (h.message as Message) : undefined;
    return recordSentMessages(s, h, send.ask ? describeRequest(send.ask) : m && describeMessage(m), send.to);
}

function onArrival(s: Cap, h: Happening): Cap {
    const isRequest = h.event.body.case === 'receive' && h.event.body.value.ask && s.logs[h.node];
    const quorumChecks = isRequest ? { ...s.quorumChecks, [h.node]: { contacted: [] } } : s.quorumChecks;
    return { ...s, quorumChecks, flights: updateFlights(s.flights, h, () => undefined) };
}

function onOperator(before: Cap, h: Happening, m: BodyOf<'operator'>): Cap {
    const changesFaults = ['link', 'heal', 'hold', 'disk'].includes(m.command?.verb.case ?? '');
    const s = changesFaults ? { ...before, faultsChangedAt: h.ns } : before;
    const cuts = afterCommand(s.cuts, m.command, Object.keys(s.processes).map(Number));
    if (cuts === s.cuts || (cuts.size === 0 && s.cuts.size === 0)) return s;
    return {
        ...s,
        cuts,
        periods: [...s.periods, { at: h.ns, partitioned: cuts.size > 0, held: s.held }].slice(-periodsMax),
    };
}

export function apply(before: Cap, h: Happening): Cap {
    const body = h.event.body;
    const s = { ...before, processes: updateProcesses(before.processes, h, () => newProcess) };
    switch (body.case) {
        case 'start':
            return onStart(s, h, body.value);
        case 'operator':
            return onOperator(s, h, body.value);
        case 'send':
            return onSend(s, h, body.value);
        case 'receive':
        case 'drop':
            return onArrival(s, h);
        case 'move':
            return onRoleChange(s, h, body.value);
        case 'append':
            return onRaftLogChange(s, h.node, body.value, body.value.body);
        case 'recovered':
            return body.value.last || body.value.snapshot ? s : onRaftLogChange(s, h.node, body.value, body.value.body);
        case 'truncate':
            return body.value.suffix ? onRaftLogChange(s, h.node, body.value) : s;
        case 'view':
        case 'trace':
            return onTrace(s, h);
        default:
            return s;
    }
}

export const cap: Reducer<Cap> = {
    kinds: [
        ...processKinds,
        ...flightKinds,
        'move',
        'append',
        'recovered',
        'truncate',
        'cap.Kept',
        'cap.Refused',
        'caller.Asks',
        'caller.Told',
    ],
    initial,
    apply,
};
