// The reducer for eventual consistency. It tracks each replica's state, the updates in flight, and the responses to
// clients. Times are in nanoseconds of cluster time.
import {
    Kind,
    type Changed,
    type Compared,
    type Confirmed,
    type Dealt,
    type Holds,
    type Merged,
    type Message,
    type NodeView,
    type Place as Filled,
    type State,
    type Told,
    type Waits,
} from '../../wire/gen/eventual_pb';
import { isFieldSet } from '@bufbuild/protobuf';
import { ClockFaultSchema } from '../../wire/gen/command_pb';
import type { BodyOf } from '../shared/events';
import type { Happening } from '../../model/happening';
import type { Reducer } from '../../model/fold';
import { updateProcesses, processKinds, newProcess, type Process } from '../../model/processes';
import { afterCommand, type Cuts } from '../shared/links';
import { applyMajorityEvent, type MajorityStore } from './majority-store';
import {
    updateKeyState,
    changesState,
    decodeEntry,
    decodeEntries,
    decodeText,
    type KeyState,
    type Entry,
} from './key-state';

export type ReplicaStates = Readonly<Record<number, Readonly<Record<string, KeyState>>>>; // Indexed by node and then by key.

/** A delta or a full state that one replica has sent to another. */
export interface Flight {
    id: string;
    from: number;
    to: number;
    sent: number;
    arrived: number; // Zero while the message is in flight.
    fullState: boolean;
    lost: boolean; // True if the message was sent over a link that was down.
    entries: Readonly<Record<string, readonly Entry[]>>; // Indexed by key.
    senderStates: Readonly<Record<string, KeyState>>; // As they were when the message was sent.
    news: readonly string[]; // The keys for which this message has updates that the receiver lacks.
    event: number;
}

/** A message that has arrived, with the receiver's state before the merge. */
export interface Delivery {
    flight: Flight;
    before: Readonly<Record<string, KeyState>>;
}

/** A merge that changed a replica's copy of a key. */
export interface MergeStep {
    node: number;
    key: string;
    from: number;
    at: number;
    entries: readonly Entry[]; // The entries after the merge.
    replaced?: Entry | undefined; // A register's entry before the merge.
    flight?: Flight | undefined;
}

/** The latest response to a client, or the reason that the client is still waiting. */
export interface ClientResponse {
    at: number;
    key: string;
    kind: 'confirmed' | 'told' | 'waits' | 'gave up' | 'asks' | 'refuses' | 'condition failed';
    text: string; // The value that was read.
    waited: number; // How long the replica took to catch up with the client's session.
    lacks: number; // The replica whose updates are still missing.
    event: number;
}

/** Summarizes the updates that a client has seen. A replica that receives the token waits for those updates before it
 * answers. */
export interface SessionToken {
    node: number;
    text: string;
    event: number;
}

/** An experiment that merges one key's updates again in many different orders. */
export interface MergeTrial {
    key: string;
    node: number;
    orders: readonly { at: number; outcome: number }[];
    outcomes: readonly KeyState[]; // The distinct final states. There is only one if the order does not matter.
    // The two shortest merge sequences whose results differ, as lists of event numbers. Empty if all orders agree.
    split: readonly (readonly number[])[];
    last: readonly number[]; // For the last order that was tried, the replica that each merged update came from.
    event: number;
}

export interface Comparison {
    node: number;
    with: number;
    round: number;
    // The levels of the Merkle tree, starting at the root.
    levels: readonly { compared: readonly number[]; differ: readonly number[] }[];
    keys: number; // The number of keys that were transferred.
    bytes: number;
    event: number;
}

export interface Eventual {
    processes: Readonly<Record<number, Process>>;
    members: readonly number[];
    secondCluster: readonly number[]; // Another cluster of the same protocol, which a walkthrough compares with the first.
    states: ReplicaStates;
    before: ReplicaStates; // The replicas' states at the start of the latest network partition.
    afterOwnWrite: ReplicaStates; // Each replica's state just after the latest write that it accepted.
    deliveries: Readonly<Record<number, Delivery>>; // The latest replication message that each node has received.
    merges: readonly MergeStep[]; // The merges since the latest network partition began, oldest first.
    // Maps a replica and the sequence number of an update that it applied to the number of the event that reported the
    // update.
    inputs: Readonly<Record<number, Readonly<Record<number, number>>>>;
    flights: readonly Flight[];
    responses: Readonly<Record<number, ClientResponse>>;
    userResponses: Readonly<Record<number, ClientResponse>>; // Like `responses`, but only for the user's own commands.
    confirmed: Readonly<Record<string, number>>; // The number of acknowledged writes to each key, across all replicas.
    token: SessionToken | undefined; // The user's latest session token.
    // Maps the unique ID of each recent update to the key that the update modified.
    changes: Readonly<Record<string, string>>;
    written: Readonly<Record<string, number>>; // Each entry's timestamp, converted to cluster time.
    epochMs: number; // Unix time at cluster time 0
    clockLag: number; // How far cluster time is behind the wall clock. Cluster time stops while the run is paused.
    skews: Readonly<Record<number, number>>; // how far each clock is ahead, in ns
    majority: MajorityStore;
    mergeTrial: MergeTrial | undefined;
    focusedKey: string; // The key of the user's latest command.
    comparing: Readonly<Record<number, Comparison>>; // The latest Merkle tree comparison that each node has started.
    // The latest finished Merkle tree comparison that found a difference between two replicas.
    compared: Comparison | undefined;
    cuts: Cuts;
    latency: number; // A moving average of the one-way message delay.
}

const flightsMax = 48;
const keysMax = 64;
export const lostAfterLatencies = 4; // A message that takes this many times the usual delay is presumed lost.
const inputsMax = 64;
const changesMax = 32;
const mergesMax = 16;
const initial: Eventual = {
    processes: {},
    members: [],
    secondCluster: [],
    states: {},
    before: {},
    afterOwnWrite: {},
    deliveries: {},
    merges: [],
    inputs: {},
    flights: [],
    responses: {},
    userResponses: {},
    confirmed: {},
    token: undefined,
    changes: {},
    written: {},
    epochMs: 0,
    clockLag: 0,
    skews: {},
    majority: { members: [], flights: [] },
    mergeTrial: undefined,
    focusedKey: '',
    comparing: {},
    compared: undefined,
    cuts: new Set(),
    latency: 1e6,
};

/* Sets a key, and evicts the oldest keys to stay within `capacity`. */
function putBounded<K extends string | number, V>(
    all: Readonly<Record<K, V>>,
    key: K,
    value: V,
    capacity: number,
): Record<K, V> {
    const others = Object.entries(all)
        .filter(([k]) => k !== String(key))
        .slice(1 - capacity);
    return { ...(Object.fromEntries(others) as Record<K, V>), [key]: value };
}

function setKeyState(s: Eventual, h: Happening, holds: Holds | undefined, taken: readonly Filled[]): Eventual {
    if (!holds) return s;
    const [key, own] = [decodeText(holds.key), s.states[h.node] ?? {}];
    return {
        ...s,
        states: {
            ...s.states,
            [h.node]: putBounded(own, key, updateKeyState(holds, own[key], taken, h.ordinal), keysMax),
        },
    };
}

const recordMergeInput = (s: Eventual, node: number, input: bigint, event: number): Eventual['inputs'] =>
    input > 0n ? { ...s.inputs, [node]: putBounded(s.inputs[node] ?? {}, Number(input), event, inputsMax) } : s.inputs;

/* --- Clients --- */

const recordResponse = (s: Eventual, node: number, client: bigint, response: ClientResponse): Eventual => ({
    ...s,
    responses: { ...s.responses, [node]: response },
    userResponses: client > 0n ? s.userResponses : { ...s.userResponses, [node]: response },
});

const dotId = (dot: { node: number; life: number; count: bigint } | undefined): string =>
    dot ? `${dot.node}.${dot.life}.${dot.count}` : '';

/* Returns the added entries that have a wall-clock timestamp. Timestamps of up to a million are assumed to come from a
 * logical clock. */
const timestampedEntries = (m: Changed): Entry[] => m.added.map(decodeEntry).filter((p) => p.time > 1e6);

function onLocalUpdate(s: Eventual, h: Happening, m: Changed): Eventual {
    const changes = putBounded(s.changes, dotId(m.dot), m.now ? decodeText(m.now.key) : '', changesMax);
    /* Do not list a register value that a local write overwrote as lost. Only values that lose a conflict are shown
     * that way. */
    const taken = m.now?.kind === Kind.LATEST ? [] : m.taken;
    const focusedKey = m.client === 0n && m.now ? decodeText(m.now.key) : s.focusedKey;
    const written = timestampedEntries(m).reduce(
        (to, p) => putBounded(to, p.id, p.time - s.clockLag, changesMax),
        s.written,
    );
    return {
        ...setKeyState(s, h, m.now, [...taken, ...m.lost]),
        focusedKey,
        changes,
        written,
        inputs: recordMergeInput(s, h.node, m.input, h.ordinal),
    };
}

function onWriteAcknowledged(s: Eventual, h: Happening, m: Confirmed): Eventual {
    const key = s.changes[dotId(m.dot)];
    if (key === undefined) return s;
    const response: ClientResponse = {
        at: h.ns,
        key,
        kind: 'confirmed',
        text: '',
        waited: 0,
        lacks: 0,
        event: h.ordinal,
    };
    return recordResponse(
        { ...s, confirmed: putBounded(s.confirmed, key, (s.confirmed[key] ?? 0) + 1, keysMax) },
        h.node,
        m.client,
        response,
    );
}

function onReadAnswered(s: Eventual, h: Happening, m: Told): Eventual {
    if (!m.now) return s;
    const key = decodeText(m.now.key);
    if (!key)
        return m.client > 0n ? s : { ...s, token: { node: h.node, text: decodeText(m.now.value), event: h.ordinal } };
    const text = updateKeyState(m.now, undefined, [], 0).value;
    return recordResponse(s, h.node, m.client, {
        at: h.ns,
        key,
        kind: 'told',
        text,
        waited: Number(m.waitedNs),
        lacks: 0,
        event: h.ordinal,
    });
}

function onSessionWait(s: Eventual, h: Happening, m: Waits): Eventual {
    const waited = Number(m.waitedNs);
    return recordResponse(s, h.node, m.client, {
        at: h.ns,
        key: decodeText(m.key),
        kind: waited > 0 ? 'gave up' : 'waits',
        text: '',
        waited,
        lacks: m.lacks?.node ?? 0,
        event: h.ordinal,
    });
}

/* --- Messages --- */

interface Payload {
    id: string;
    fullState: boolean;
    states: readonly State[];
    keys: readonly string[]; // The keys from which the sender may have removed entries.
}

function decodePayload(s: Eventual, sender: number, m: Message): Payload | undefined {
    const { kind } = m;
    if (kind.case === 'board')
        return {
            id: `${kind.value.number}`,
            fullState: true,
            states: kind.value.states,
            keys: Object.keys(s.states[sender] ?? {}),
        };
    if (kind.case !== 'change') return undefined;
    const id = dotId(kind.value.dot);
    return { id, fullState: false, states: kind.value.states, keys: [s.changes[id] ?? ''] };
}

function createFlight(s: Eventual, h: Happening, to: number, payload: Payload, entries: Flight['entries']): Flight {
    /* Find the messages still in flight on this link, so that the updates they carry are not counted as new again. */
    const earlier = s.flights.filter(
        (f) =>
            f.from === h.node &&
            f.to === to &&
            f.arrived === 0 &&
            !f.lost &&
            h.ns - f.sent < lostAfterLatencies * s.latency,
    );
    const isNotInFlight = (key: string): boolean =>
        !earlier.some((f) => f.news.includes(key) && !changesState(f.entries[key], entries[key] ?? []));
    const news = [...new Set([...Object.keys(entries), ...payload.keys])].filter(
        (key) =>
            isNotInFlight(key) &&
            changesState(
                s.states[to]?.[key]?.entries,
                entries[key] ?? [],
                s.states[to]?.[key]?.removed,
                s.states[h.node]?.[key]?.removed,
            ),
    );
    return {
        id: `${h.node}>${to} ${payload.id}`,
        from: h.node,
        to,
        sent: h.ns,
        arrived: 0,
        fullState: payload.fullState,
        lost: s.cuts.has(`${h.node}>${to}`),
        entries,
        senderStates: s.states[h.node] ?? {},
        news,
        event: h.ordinal,
    };
}

function onSend(s: Eventual, h: Happening, to: readonly number[], m: Message): Eventual {
    const payload = decodePayload(s, h.node, m);
    if (!payload) return s;
    const entries = Object.fromEntries(
        payload.states.slice(0, keysMax).map((state) => [decodeText(state.key), decodeEntries(state)]),
    );
    const flights = to.filter((node) => node !== h.node).map((node) => createFlight(s, h, node, payload, entries));
    return { ...s, flights: [...s.flights, ...flights].slice(-flightsMax) };
}

function onReceive(s: Eventual, h: Happening, from: number, m: Message): Eventual {
    const payload = decodePayload(s, from, m);
    const at = payload ? s.flights.findLastIndex((f) => f.id === `${from}>${h.node} ${payload.id}`) : -1;
    const flight = s.flights[at];
    if (!flight || flight.arrived > 0) return s;
    const arrived = { ...flight, arrived: h.ns, lost: false, event: h.ordinal };
    const latency = s.latency + (Math.max(1e5, h.ns - flight.sent) - s.latency) / 4;
    return {
        ...s,
        latency,
        flights: s.flights.with(at, arrived),
        deliveries: { ...s.deliveries, [h.node]: { flight: arrived, before: s.states[h.node] ?? {} } },
    };
}

/* --- Merge trials and Merkle comparisons --- */

function onMergeTrial(s: Eventual, h: Happening, m: Dealt): Eventual {
    const key = decodeText(m.key);
    const continuesTrial =
        s.mergeTrial?.node === h.node && s.mergeTrial.key === key && m.orders > s.mergeTrial.orders.length;
    const orders = [
        ...(continuesTrial ? (s.mergeTrial?.orders ?? []) : []),
        ...m.of.map((outcome) => ({ at: h.ns, outcome })),
    ];
    const outcomes = m.outcomes.map((holds) => updateKeyState(holds, undefined, [], h.ordinal));
    const split =
        m.first.length > 0
            ? [m.first, m.second].map((inputs) => inputs.map((i) => s.inputs[h.node]?.[Number(i)] ?? 0))
            : [];
    return { ...s, mergeTrial: { key, node: h.node, orders, outcomes, split, last: m.last, event: h.ordinal } };
}

function onMerkleComparison(s: Eventual, h: Happening, m: Compared): Eventual {
    const old = s.comparing[h.node];
    const before = old?.round === Number(m.round) ? old.levels : [];
    const levels = m.done ? before : [...before, { compared: m.nodes, differ: m.differ }];
    const now = {
        node: h.node,
        with: m.peer,
        round: Number(m.round),
        levels,
        keys: m.keys,
        bytes: Number(m.bytes),
        event: h.ordinal,
    };
    return { ...s, comparing: { ...s.comparing, [h.node]: now }, compared: m.done && m.keys > 0 ? now : s.compared };
}

function onMerged(s: Eventual, h: Happening, m: Merged): Eventual {
    const next = {
        ...setKeyState(s, h, m.now, [...m.taken, ...m.lost]),
        inputs: recordMergeInput(s, h.node, m.input, h.ordinal),
    };
    const key = m.now ? decodeText(m.now.key) : '';
    const copy = next.states[h.node]?.[key];
    if (!copy || copy.digest === s.states[h.node]?.[key]?.digest) return next;
    const flight = s.deliveries[h.node]?.flight;
    const replaced = s.states[h.node]?.[key]?.entries[0];
    const step = { node: h.node, key, flight, replaced, from: flight?.from ?? 0, at: h.ns, entries: copy.entries };
    return { ...next, merges: [...s.merges, step].slice(-mergesMax) };
}

function onTrace(s: Eventual, h: Happening): Eventual {
    const message = h.message;
    switch (message?.$typeName) {
        case 'eventual.Changed': {
            const next = onLocalUpdate(s, h, message as Changed);
            return { ...next, afterOwnWrite: { ...s.afterOwnWrite, [h.node]: next.states[h.node] ?? {} } };
        }
        case 'eventual.Confirmed':
            return onWriteAcknowledged(s, h, message as Confirmed);
        case 'eventual.Told':
            return onReadAnswered(s, h, message as Told);
        case 'eventual.Waits':
            return onSessionWait(s, h, message as Waits);
        case 'eventual.Merged':
            return onMerged(s, h, message as Merged);
        case 'eventual.Dealt':
            return onMergeTrial(s, h, message as Dealt);
        case 'eventual.Compared':
            return onMerkleComparison(s, h, message as Compared);
        case 'eventual.NodeView':
            return (message as NodeView).keys.reduce((to, holds) => setKeyState(to, h, holds, []), s);
        default:
            return s;
    }
}

function onOperator(s: Eventual, h: Happening, { command }: BodyOf<'operator'>): Eventual {
    const clock =
        command?.verb.case === 'clock' && isFieldSet(command.verb.value, ClockFaultSchema.field.skewNs)
            ? command.verb.value
            : undefined;
    const skews = { ...s.skews, ...Object.fromEntries(clock?.nodes.map((node) => [node, Number(clock.skewNs)]) ?? []) };
    const cuts = afterCommand(s.cuts, command, Object.keys(s.processes).map(Number));
    const isCut = [...cuts].some((c) => !s.cuts.has(c));
    const delay = command?.verb.case === 'link' ? Number(command.verb.value.delayNs ?? 0n) : 0;
    const next = delay > 0 ? { ...s, latency: delay } : s;
    const clockLag = Number(h.event.wallNs - BigInt(s.epochMs) * 1_000_000n) - h.ns;
    const focusedKey = (command?.verb.case === 'ask' && command.verb.value.words[1]) || s.focusedKey;
    return {
        ...next,
        focusedKey,
        cuts,
        clockLag,
        skews,
        before: isCut ? s.states : s.before,
        merges: isCut ? [] : s.merges,
    };
}

export function apply(old: Eventual, h: Happening): Eventual {
    const body = h.event.body;
    const s = { ...old, processes: updateProcesses(old.processes, h, () => newProcess) };
    const message = h.message?.$typeName === 'eventual.Message' ? (h.message as Message) : undefined;
    const other = applyMajorityEvent(s, h, body);
    if (other) return other;
    switch (body.case) {
        case 'start': {
            const { instances, members, epochMs } = body.value;
            const [crdtInstance, register, raft] = ['eventual', 'cap', 'raft'].map((protocol) =>
                instances.find((i) => i.protocol === protocol),
            );
            const majorityInstance = register ?? raft;
            const instanceMembers = (crdtInstance ?? majorityInstance)?.members ?? [];
            const all = instanceMembers.length > 0 ? instanceMembers : members;
            const [first, second = []] = [s.members, all]
                .filter((m) => m.length > 0)
                .sort((a, b) => Math.min(...a) - Math.min(...b));
            if (crdtInstance && first && second.length > 0 && !second.some((n) => first.includes(n)))
                return { ...s, members: first, secondCluster: second };
            return crdtInstance
                ? { ...s, members: all, epochMs: Number(epochMs) }
                : majorityInstance
                  ? { ...s, majority: { ...s.majority, members: all, raftLog: raft?.logs.indexOf('log') } }
                  : s;
        }
        case 'operator':
            return onOperator(s, h, body.value);
        case 'send':
            return message ? onSend(s, h, body.value.to, message) : s;
        case 'receive':
            return message ? onReceive(s, h, body.value.from, message) : s;
        case 'view':
        case 'trace':
            return onTrace(s, h);
        default:
            return s;
    }
}

const traces = ['Changed', 'Confirmed', 'Told', 'Waits', 'Merged', 'Dealt', 'Compared'].map(
    (name) => `eventual.${name}`,
);

const majorityKinds = [
    'cap.Kept',
    'cap.Asked',
    'cap.Answered',
    'cap.Refused',
    'append',
    'history.Invoke',
    'history.Complete',
];

export const eventual: Reducer<Eventual> = {
    kinds: [...processKinds, 'send', 'receive', ...traces, ...majorityKinds],
    initial,
    apply,
};
