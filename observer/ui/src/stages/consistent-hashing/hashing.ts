// The reducer for consistent hashing. It tracks the servers' ring positions, where each key is stored, migrations, and
// the results of reads. Times are in nanoseconds of cluster time.
import { Outcome, type Asks, type NodeView as CallerView, type Told } from '../../wire/gen/caller_pb';
import type { BodyOf } from '../shared/events';
import {
    Verb,
    Way,
    Why,
    type Answered,
    type Asked,
    type Dropped,
    type Follows,
    type Kept,
    type Layout,
    type Message,
    type NodeView,
    type Refused,
    type Ring,
    type Settled,
    type Where,
} from '../../wire/gen/hashing_pb';
import type { Happening } from '../../model/happening';
import type { Reducer } from '../../model/fold';
import { updateProcesses, processKinds, newProcess, type Process } from '../../model/processes';
import { updateKeys, findKey, noKeys, decodeText, type Key, type Keys } from './keys';
import type { Positions } from './ranges';

export interface Server extends Process {
    name: string; // The server's ring positions are hashes of this name.
    keys: number; // The number of keys that the server stores.
}

/** The result of one read. */
export interface Read {
    ns: number;
    node: number; // The node that received the request.
    key: string;
    outcome: 'right' | 'wrong' | 'refused';
    from: number; // The previous owner that the value had to be fetched from, or 0.
    event: number;
}

/** How a key maps to its owners. `place` is the key's hash. For hash mod N, `of` is N and `rest` is the remainder. */
export interface KeyLookup {
    key: string;
    place: number;
    of: number;
    rest: number;
    owners: readonly number[];
    event: number; // The first event that reported this lookup.
}

/** The servers' positions on the ring, which are hashes below 2^32. */
export interface RingPositions {
    now: Positions;
    before: Positions; // The positions on the previous ring.
    // The ring position of each server's first virtual node. It is kept after the server leaves.
    first: Readonly<Record<number, number>>;
}

export interface Cluster {
    members: readonly number[];
    positions: RingPositions;
    ring: Ring | undefined; // The latest version of the ring.
    before: Layout | undefined; // The servers and placement settings before the latest change to the hash ring.
    since: number; // When the latest ring first appeared.
    event: number; // The first event that reported the latest ring.
    settled: readonly number[]; // The nodes that know that the migration has finished.
    keys: Keys;
    keysBefore: Keys; // Where the keys were when the latest ring appeared.
    reads: readonly Read[]; // The reads since the ring last changed.
    lookup: KeyLookup | undefined;
}

/** A message between servers that either carries values or asks for a key's value. */
export interface Flight {
    send: number; // The number of the send event.
    from: number;
    to: number;
    keys: readonly string[];
    isFetch: boolean;
    sent: number;
    arrived: number; // Zero while the message is in flight.
}

export interface ClientRequest {
    client: number;
    number: number;
    node: number; // The node that the request was sent to.
    key: string;
    isWrite: boolean;
    sentAt: number;
    receivedAt: number; // When the server received the request, or 0 if it has not yet.
    answeredAt: number;
    finishedAt: number;
    value: string;
}

/** A request that a node has not answered yet. */
interface Request {
    node: number;
    call: bigint;
    key: string;
    writes: boolean;
    value: Value; // what a write stores, or what the key held when a read began
    concurrent: readonly Value[]; // the values of concurrent writes to the same key
}

/** A key's value. It is null if the key is absent, and undefined if the key exists but the page does not know its
 * value. */
type Value = string | null | undefined;

export interface Hashing {
    nodes: Readonly<Record<number, Server>>;
    clusters: readonly Cluster[];
    clients: Readonly<Record<number, string>>; // The clients' names, indexed by node.
    flights: readonly Flight[];
    calls: readonly ClientRequest[]; // Oldest first.
    requests: readonly Request[];
    latency: number; // A moving average of the one-way message delay.
}

const readsMax = 800;
const flightsMax = 256;
const callsMax = 8;
const requestsMax = 256; // Limit the pending requests, because a killed node never answers them.
const retentionNs = 1e9; // How long a message is kept after it arrives.
const initial: Hashing = { nodes: {}, clusters: [], clients: {}, flights: [], calls: [], requests: [], latency: 1e7 };

const newServer = (): Server => ({ ...newProcess, name: '', keys: 0 });
export const clusterContaining = (s: Hashing, node: number): Cluster | undefined =>
    s.clusters.find((c) => c.members.includes(node));
export const ringMembers = (c: Cluster): readonly number[] => c.ring?.now?.nodes ?? [];
export const placementAlgorithm = (c: Cluster): Way => c.ring?.now?.way ?? Way.RING;
export const usesModulo = (c: Cluster): boolean => placementAlgorithm(c) === Way.REMAINDER;
export const hasRing = (way: Way): boolean => way === Way.RING || way === Way.BOUNDED;

function updateServer(s: Hashing, node: number, change: Partial<Server>): Hashing {
    return { ...s, nodes: { ...s.nodes, [node]: { ...(s.nodes[node] ?? newServer()), ...change } } };
}
function updateCluster(s: Hashing, node: number, change: (c: Cluster) => Partial<Cluster>): Hashing {
    return { ...s, clusters: s.clusters.map((c) => (c.members.includes(node) ? { ...c, ...change(c) } : c)) };
}

/* --- Ring membership --- */

function onStart(s: Hashing, h: Happening, start: BodyOf<'start'>): Hashing {
    const caller = start.instances.find((i) => i.protocol === 'caller');
    if (caller)
        return {
            ...s,
            clients: { ...s.clients, [h.node]: caller.settings.find((kv) => kv.key === 'name')?.value || `n${h.node}` },
        };
    const instance = start.instances.find((i) => i.protocol === 'hashing');
    if (!instance || clusterContaining(s, h.node)) return s;
    const members = instance.members.length > 0 ? instance.members : start.members;
    const knownMember = members.find((node) => clusterContaining(s, node)); // A node that is added later joins its peers' cluster.
    if (knownMember)
        return updateCluster(s, knownMember, (c) => ({ members: [...c.members, h.node].sort((a, b) => a - b) }));
    const cluster: Cluster = {
        members,
        positions: { now: {}, before: {}, first: {} },
        ring: undefined,
        before: undefined,
        since: h.ns,
        event: h.ordinal,
        settled: [],
        keys: noKeys,
        keysBefore: noKeys,
        reads: [],
        lookup: undefined,
    };
    return { ...s, clusters: [...s.clusters, cluster].sort((a, b) => (a.members[0] ?? 0) - (b.members[0] ?? 0)) };
}

/* Records the ring and the ring positions that a node has reported. The first report of a newer ring replaces the ring
 * for the whole cluster. */
function onRing(s: Hashing, h: Happening, { ring, points, name }: Pick<Follows, 'ring' | 'points' | 'name'>): Hashing {
    const number = ring?.number ?? 0;
    return updateCluster(updateServer(s, h.node, { name }), h.node, (c) => {
        const newest = c.ring?.number ?? 0;
        if (!ring || number < newest) return {};
        const isIn = ring.now?.nodes.includes(h.node) && points[0] !== undefined;
        const positions: RingPositions = {
            now: { ...c.positions.now, [h.node]: points },
            before: number > newest ? c.positions.now : c.positions.before,
            first: isIn ? { ...c.positions.first, [h.node]: points[0] ?? 0 } : c.positions.first,
        };
        return number === newest
            ? { positions }
            : {
                  positions,
                  ring,
                  before: ring.before ?? c.ring?.now,
                  keysBefore: c.keys,
                  since: h.ns,
                  event: h.ordinal,
                  settled: [],
                  reads: [],
              };
    });
}

function onMigrationFinished(s: Hashing, h: Happening, m: Settled): Hashing {
    return updateCluster(updateServer(s, h.node, { keys: m.keys }), h.node, (c) =>
        m.number === c.ring?.number && !c.settled.includes(h.node) ? { settled: [...c.settled, h.node] } : {},
    );
}

/* --- Key locations --- */

function onKeysStored(s: Hashing, h: Happening, m: Kept): Hashing {
    const next = updateServer(s, h.node, { keys: m.keys });
    return updateCluster(next, h.node, (c) => ({
        keys: updateKeys(c.keys, m.held, (key) => {
            const at = [h.node, ...key.holders.filter((node) => node !== h.node)];
            return m.why === Why.MOVED
                ? { ...key, holders: at, ring: c.ring?.number ?? 0, from: m.from, arrived: h.ns, event: h.ordinal }
                : m.why === Why.WRITTEN
                  ? { ...key, holders: at, event: h.ordinal }
                  : { ...key, holders: [...key.holders.filter((node) => node !== h.node), h.node] };
        }),
    }));
}

function onKeysDropped(s: Hashing, h: Happening, m: Dropped): Hashing {
    const next = updateServer(s, h.node, { keys: m.keys });
    return updateCluster(next, h.node, (c) => ({
        keys: updateKeys(c.keys, m.held, (key) => {
            const at = key.holders.filter((node) => node !== h.node);
            return at.length > 0 ? { ...key, holders: at } : undefined;
        }),
    }));
}

function onView(s: Hashing, h: Happening, v: NodeView): Hashing {
    const next = updateServer(v.ring ? onRing(s, h, v) : s, h.node, { keys: v.keys });
    return updateCluster(next, h.node, (c) => {
        const unknown = v.held.filter(
            (held) => !findKey(c.keys, decodeText(held.key), held.place)?.holders.includes(h.node),
        );
        return unknown.length > 0
            ? {
                  keys: updateKeys(c.keys, unknown, (key) => ({
                      ...key,
                      holders: [...key.holders, h.node],
                      event: h.ordinal,
                  })),
              }
            : {};
    });
}

/* --- Client requests --- */

function onLookup(s: Hashing, h: Happening, m: Where | Asked): Hashing {
    const { place, of, rest, owners } = m;
    const key = decodeText(m.key);
    const isKnown = ({ lookup, event }: Cluster): boolean =>
        lookup?.key === key && lookup.of === of && lookup.owners.join() === owners.join() && lookup.event > event;
    return updateCluster(s, h.node, (c) =>
        isKnown(c) ? {} : { lookup: { key, place, of, rest, owners, event: h.ordinal } },
    );
}

const isPendingFor = (call: ClientRequest, node: number, key: string): boolean =>
    call.node === node && call.key === key && call.finishedAt === 0;

function updateClientRequest(
    s: Hashing,
    matches: (c: ClientRequest) => boolean,
    change: Partial<ClientRequest>,
): Hashing {
    const at = s.calls.findLastIndex(matches);
    const call = s.calls[at];
    return call ? { ...s, calls: s.calls.with(at, { ...call, ...change }) } : s;
}

const findKeyByName = (s: Hashing, node: number, key: string): Key | undefined =>
    clusterContaining(s, node)
        ?.keys.find((bucket) => bucket.has(key))
        ?.get(key);

function knownValue(s: Hashing, node: number, key: string): Value {
    const known = findKeyByName(s, node, key);
    return known ? known.value : null;
}

function addPendingRequest(s: Hashing, node: number, m: Asked): Hashing {
    const [key, writes] = [decodeText(m.key), m.verb !== Verb.GET];
    const value = !writes ? knownValue(s, node, key) : m.verb === Verb.SET ? decodeText(m.value) : null;
    const overlaps = (r: Request): boolean =>
        r.key === key && clusterContaining(s, r.node) === clusterContaining(s, node);
    const concurrent = s.requests.filter((r) => r.writes && overlaps(r)).map((r) => r.value);
    const others = s.requests.map((r) => (writes && overlaps(r) ? { ...r, concurrent: [...r.concurrent, value] } : r));
    return { ...s, requests: [...others, { node, call: m.call, key, writes, value, concurrent }].slice(-requestsMax) };
}

function takePendingRequest(s: Hashing, node: number, call: bigint): [Hashing, Request | undefined] {
    const request = s.requests.findLast((r) => r.node === node && r.call === call);
    return [{ ...s, requests: s.requests.filter((r) => r !== request) }, request];
}

function setKnownValue(s: Hashing, node: number, key: Uint8Array, value: string | undefined): Hashing {
    const known = findKeyByName(s, node, decodeText(key));
    return known
        ? updateCluster(s, node, (c) => ({
              keys: updateKeys(c.keys, [{ key, place: known.place }], (k) => ({ ...k, value })),
          }))
        : s;
}

/* Marks a request as received and displays the lookup of its key. Requests that did not come from one of the lab's
 * client nodes are ignored. */
function onRequestReceived(s: Hashing, h: Happening, m: Asked): Hashing {
    const key = decodeText(m.key);
    return s.calls.some((c) => isPendingFor(c, h.node, key) && c.receivedAt === 0)
        ? updateClientRequest(onLookup(s, h, m), (c) => isPendingFor(c, h.node, key), { receivedAt: h.ns })
        : s;
}

function recordRead(s: Hashing, h: Happening, of: Omit<Read, 'ns' | 'node' | 'event'>): Hashing {
    return updateCluster(s, h.node, (c) => ({
        reads: [...c.reads, { ...of, ns: h.ns, node: h.node, event: h.ordinal }].slice(-readsMax),
    }));
}

function onAnswered(before: Hashing, h: Happening, m: Answered): Hashing {
    const [key, value] = [decodeText(m.key), decodeText(m.value)];
    const [s, request] = takePendingRequest(
        updateClientRequest(before, (c) => isPendingFor(c, h.node, key), { answeredAt: h.ns }),
        h.node,
        m.call,
    );
    const concurrent = request?.concurrent ?? [];
    // Remember the written value. If another write was concurrent, mark the value as unknown, because either write may
    // have won.
    if (m.verb === Verb.SET) return setKnownValue(s, h.node, m.key, concurrent.length > 0 ? undefined : value);
    if (m.verb !== Verb.GET) return s;
    // A read is correct if it returns the value that the key had when the read began, or the value of a concurrent
    // write.
    const allowed = [request ? request.value : knownValue(s, h.node, key), ...concurrent];
    const right = m.absent ? allowed.includes(null) : allowed.includes(value) || allowed.includes(undefined);
    return recordRead(s, h, { key, outcome: right ? 'right' : 'wrong', from: m.from });
}

function onRefused(s: Hashing, h: Happening, m: Refused): Hashing {
    const key = decodeText(m.key);
    const [next] = takePendingRequest(
        updateClientRequest(s, (c) => isPendingFor(c, h.node, key), { answeredAt: h.ns }),
        h.node,
        m.call,
    );
    // After a refused write, mark the key's value as unknown, because the write may still have taken effect.
    return m.verb === Verb.GET
        ? recordRead(next, h, { key, outcome: 'refused', from: 0 })
        : setKnownValue(next, h.node, m.key, undefined);
}

function onClientRequest(s: Hashing, h: Happening, m: Asks): Hashing {
    const calls = m.replicas.map((node): ClientRequest => ({
        client: h.node,
        number: m.number,
        node,
        key: decodeText(m.key),
        isWrite: m.saves,
        sentAt: h.ns,
        receivedAt: 0,
        answeredAt: 0,
        finishedAt: 0,
        value: '',
    }));
    return { ...s, calls: [...s.calls, ...calls].slice(-callsMax) };
}

function onClientResponse(s: Hashing, h: Happening, m: Told): Hashing {
    const value = m.outcome === Outcome.ANSWERED ? decodeText(m.value) || 'nothing' : 'not now';
    return updateClientRequest(s, (c) => c.client === h.node && c.number === m.number, { finishedAt: h.ns, value });
}

function onTrace(s: Hashing, h: Happening): Hashing {
    const message = h.message;
    switch (message?.$typeName) {
        case 'hashing.Follows':
            return onRing(s, h, message as Follows);
        case 'hashing.Settled':
            return onMigrationFinished(s, h, message as Settled);
        case 'hashing.Kept':
            return onKeysStored(s, h, message as Kept);
        case 'hashing.Dropped':
            return onKeysDropped(s, h, message as Dropped);
        case 'hashing.Where':
            return onLookup(s, h, message as Where);
        case 'hashing.Asked':
            return onRequestReceived(addPendingRequest(s, h.node, message as Asked), h, message as Asked);
        case 'hashing.Answered':
            return onAnswered(s, h, message as Answered);
        case 'hashing.Refused':
            return onRefused(s, h, message as Refused);
        case 'hashing.NodeView':
            return onView(s, h, message as NodeView);
        case 'caller.Asks':
            return onClientRequest(s, h, message as Asks);
        case 'caller.Told':
            return onClientResponse(s, h, message as Told);
        case 'caller.NodeView':
            return (message as CallerView).name
                ? { ...s, clients: { ...s.clients, [h.node]: (message as CallerView).name } }
                : s;
        default:
            return s;
    }
}

/* --- Messages --- */

function onSend(s: Hashing, h: Happening, send: BodyOf<'send'>): Hashing {
    const kind = h.message?.$typeName === 'hashing.Message' ? (h.message as Message).kind : undefined;
    const keys =
        kind?.case === 'part'
            ? kind.value.values.map((v) => v.key)
            : kind?.case === 'found' || kind?.case === 'fetch'
              ? [kind.value.key]
              : [];
    if (keys.length === 0) return s;
    const flights = send.to.map((to): Flight => ({
        send: h.ordinal,
        from: h.node,
        to,
        keys: keys.map(decodeText),
        isFetch: kind?.case === 'fetch',
        sent: h.ns,
        arrived: 0,
    }));
    return {
        ...s,
        flights: [...s.flights.filter((f) => h.ns - (f.arrived || f.sent) < retentionNs), ...flights].slice(
            -flightsMax,
        ),
    };
}

function onReceive(s: Hashing, h: Happening): Hashing {
    const flight = s.flights.find((f) => f.send === h.cause && f.to === h.node);
    if (!flight) return s;
    const took = Math.max(1e5, h.ns - flight.sent);
    return {
        ...s,
        flights: s.flights.map((f) => (f === flight ? { ...f, arrived: h.ns } : f)),
        latency: s.latency + (took - s.latency) / 4,
    };
}

export function apply(before: Hashing, h: Happening): Hashing {
    const body = h.event.body;
    const nodes = updateProcesses(before.nodes, h, newServer);
    const s = nodes === before.nodes ? before : { ...before, nodes };
    switch (body.case) {
        case 'start':
            return onStart(s, h, body.value);
        case 'send':
            return onSend(s, h, body.value);
        case 'receive':
            return onReceive(s, h);
        case 'drop':
            return { ...s, flights: s.flights.filter((f) => f.send !== h.cause || f.to !== body.value.to) };
        case 'view':
        case 'trace':
            return onTrace(s, h);
        default:
            return s;
    }
}

const traces = ['Follows', 'Settled', 'Kept', 'Dropped', 'Where', 'Asked', 'Answered', 'Refused'].map(
    (name) => `hashing.${name}`,
);
export const hashing: Reducer<Hashing> = {
    kinds: [...processKinds, 'send', 'receive', 'drop', ...traces, 'caller.Asks', 'caller.Told'],
    initial,
    apply,
};
