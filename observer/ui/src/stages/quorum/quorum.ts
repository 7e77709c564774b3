// The reducer for quorum replication. It tracks each replica's versions, the replies to each request, and the stale
// reads. Times are in nanoseconds of cluster time.
import {
    Purpose,
    Verb,
    type Answered,
    type Asked,
    type Confirmed,
    type Entry,
    type Failed,
    type Forgotten,
    type HandedOff,
    type Message,
    type NodeView,
    type Raced,
    type Stored,
    type Writes,
} from '../../wire/gen/quorum_pb';
import type { Command } from '../../wire/gen/command_pb';
import type { BodyOf } from '../shared/events';
import type { Happening } from '../../model/happening';
import type { Reducer } from '../../model/fold';
import { updateProcesses, processKinds, newProcess, type Process } from '../../model/processes';
import { afterCommand, type Cuts } from '../shared/links';
import { updateRepairs, type Repairs } from './repairs';
import { updateVectors, type Dot, type Vector, type Vectors } from './vectors';

/** The round trip between a coordinator and one replica. A time is zero until that step has happened. */
export interface ReplicaExchange {
    node: number;
    owner: number; // In a sloppy quorum, the unreachable replica that `node` substitutes for. Otherwise 0.
    requestEvent?: number; // The send events of the request and of its reply, if the page has seen them.
    replyEvent?: number;
    sent: number;
    arrived: number;
    dropped?: boolean;
    done: number; // When the replica stored the write or answered the read.
    replyReceivedAt: number;
    writes: number; // The version that the replica returned, as a count of writes to the key.
    values?: readonly string[]; // The values that the replica returned.
    vector?: Vector; // The writes that those values include.
    event: number; // The request's send event, or its receive event once it has arrived.
}

export interface Request {
    coordinator: number;
    call: number;
    write: boolean;
    key: string;
    replicaCount: number;
    needed: number; // The quorum size, R or W.
    // The number of the trial (a write followed by a read) that this request belongs to, or 0 for an ordinary request.
    pair: number;
    writes: number; // The version that was written or read, as a count of writes to the key.
    earlierWrites?: number; // The part of `writes` that other writers made, or this coordinator before it restarted.
    dot?: Dot; // A write has one once it has been sent.
    vector?: Vector; // The writes whose values a read returned.
    values: readonly string[]; // If a read found siblings, GET returns the first one.
    startedAt: number;
    finishedAt: number; // Zero until the client gets a response.
    failed: boolean;
    interrupted?: boolean; // It failed because its coordinator stopped.
    counted: readonly number[];
    substitutes: readonly number[];
    repaired: readonly number[]; // The replicas that this read updated through read repair.
    stale: boolean; // The read missed an acknowledged write.
    exchanges: readonly ReplicaExchange[];
    event: number; // The latest event about this request.
}

/** The state of one replica during a trial's read. */
export interface Witness {
    node: number;
    // Whether the replica had stored the write when it replied. For a replica outside the read quorum, whether it had
    // stored the write when the read started.
    has: boolean;
    answered: boolean; // The replica was in the read quorum.
}

/** A staleness trial is a read that starts `waited` nanoseconds after a write was acknowledged. */
export interface Trial {
    waited: number;
    startedAt: number;
    finishedAt: number; // Zero while the read is pending.
    stale: boolean;
    reader: number;
    read: number; // The read's request number at its coordinator.
    key: string;
    newest: number; // The version that had been acknowledged, or 0 if it is unknown.
    found: number; // The version that the read returned.
    replica: number; // A replica that returned a stale version, or 0.
    event: number;
    // The event number of the write message that the stale replica had not stored yet, or 0 if it is unknown.
    overtaken: number;
    witnesses: readonly Witness[]; // Each replica's state during the read. The list is empty until the read returns.
}

/** A write that a node holds for an unreachable replica. */
export interface Hint {
    holder: number;
    owner: number;
    key: string;
    writes: number;
    delivered: boolean;
    event: number;
}

/** The trials of one `race` command. Each trial is a write followed by a read. */
export interface Batch {
    startedAt: number;
    w: number;
    r: number;
    wait: number; // The delay from a write's acknowledgment to the start of the read, in milliseconds.
    stale: readonly boolean[]; // whether each read was stale, in order of completion
    reading: number; // The total latency of the batch's reads.
}

export interface Settings {
    n: number;
    r: number;
    w: number;
    storeDelay: number; // The mean time that a replica takes to store a write.
    sloppy: boolean;
}

export interface Quorum {
    processes: Readonly<Record<number, Process>>;
    members: readonly number[];
    settings: Settings;
    // The stored version numbers, indexed by node and then by key.
    versions: Readonly<Record<number, Readonly<Record<string, number>>>>;
    vectors: Vectors;
    requests: readonly Request[]; // Oldest first.
    writeBacks: Repairs;
    trials: readonly Trial[];
    // The key in the user's latest command, if any. Until the time `until`, the picture shows this key even if other
    // clients use other keys.
    focus: { key: string; until: number };
    // The key of the trial that is drawn as an example. This is the first trial with a stale read, or else the first in
    // which the replicas returned different versions.
    example: string;
    hints: readonly Hint[]; // Oldest first.
    batches: readonly Batch[]; // Oldest first.
    slow: readonly number[]; // The replicas whose injected disk delay exceeds the request timeout.
    cuts: Cuts;
    latency: number; // A moving average of the one-way message delay.
}

// The maximum number of requests to remember. It is large enough for all concurrent write-then-read trials.
const requestsMax = 300;
const trialsMax = 600;
const keysMax = 24;
const hintsMax = 48;
const batchesMax = 4;
const stalledMs = 60_000;
const focusDurationNs = 30e9;
const defaultSettings: Settings = { n: 3, r: 2, w: 2, storeDelay: 0, sloppy: false };
const initial: Quorum = {
    processes: {},
    members: [],
    settings: defaultSettings,
    versions: {},
    vectors: { sent: [], stored: [] },
    requests: [],
    writeBacks: [],
    trials: [],
    focus: { key: '', until: 0 },
    example: '',
    hints: [],
    batches: [],
    slow: [],
    cuts: new Set(),
    latency: 1e6,
};

/** Whether a key was generated for a staleness trial. Each trial uses its own key, such as "n4-17". */
export const isTrialKey = (key: string): boolean => /^n\d+-\d+$/.test(key);

export const replicaNodes = (s: Quorum): number[] => s.members.slice(0, s.settings.n);

const utf8 = new TextDecoder();
const countWrites = (versions: readonly Entry[]): number => versions.reduce((sum, e) => sum + Number(e.counter), 0);
export const valuesIn = (versions: readonly Entry[]): string[] =>
    versions.flatMap((entry) => entry.values.map(({ value }) => utf8.decode(value)));

function applySettings(rules: Settings, settings: readonly { key: string; value: string }[]): Settings {
    const next = { ...rules };
    for (const { key: typed, value } of settings) {
        const key = typed.replaceAll('-', '_');
        if (key === 'n' || key === 'r' || key === 'w') next[key] = Number(value);
        if (key === 'store_ms') next.storeDelay = Number(value) * 1e6;
        if (key === 'sloppy') next.sloppy = value === 'true';
    }
    return next;
}

function onStart(s: Quorum, start: BodyOf<'start'>): Quorum {
    const instance = start.instances.find((i) => i.protocol === 'quorum');
    if (!instance) return s;
    const members = instance.members.length > 0 ? instance.members : start.members;
    return {
        ...s,
        members,
        settings: applySettings(s.members.length > 0 ? s.settings : defaultSettings, instance.settings),
    };
}

/* --- Requests --- */

function updateRequest(s: Quorum, coordinator: number, call: number, update: (r: Request) => Partial<Request>): Quorum {
    const at = s.requests.findLastIndex((r) => r.coordinator === coordinator && r.call === call);
    const old = s.requests[at];
    return old ? { ...s, requests: s.requests.with(at, { ...old, ...update(old) }) } : s;
}

function updateExchange(
    s: Quorum,
    coordinator: number,
    call: number,
    node: number,
    owner: number,
    update: (l: ReplicaExchange) => Partial<ReplicaExchange>,
): Quorum {
    return updateRequest(s, coordinator, call, (r) => ({
        exchanges: r.exchanges.map((l) => (l.node === node && l.owner === owner ? { ...l, ...update(l) } : l)),
    }));
}

/* Makes room for one more request. The write and the read that the picture shows are never evicted. */
function evictOldRequest({ requests: all, focus }: Quorum): readonly Request[] {
    if (all.length < requestsMax) return all;
    const drawn = [true, false].map((write) =>
        all.findLast((r) => r.write === write && (focus.key ? r.key === focus.key : !isTrialKey(r.key))),
    );
    return all.toSpliced(
        all.findIndex((r) => !drawn.includes(r)),
        1,
    );
}

function onRequestStarted(s: Quorum, h: Happening, m: Asked): Quorum {
    const write = m.verb !== Verb.READ;
    const request: Request = {
        coordinator: h.node,
        call: Number(m.call),
        write,
        key: utf8.decode(m.key),
        replicaCount: m.n,
        needed: m.needed,
        pair: m.pair,
        writes: 0,
        values: write ? [utf8.decode(m.value)] : [],
        startedAt: h.ns,
        finishedAt: 0,
        failed: false,
        counted: [],
        substitutes: [],
        repaired: [],
        stale: false,
        exchanges: [],
        event: h.ordinal,
    };
    const isFocused = h.ns < s.focus.until;
    const next = {
        ...s,
        requests: [...evictOldRequest(s), request],
        focus: isFocused ? s.focus : initial.focus,
        example: isFocused || isTrialKey(request.key) ? s.example : '',
    };
    if (write || m.pair === 0) return next;
    const trial: Trial = {
        waited: Number(m.waitedNs),
        startedAt: h.ns,
        finishedAt: 0,
        stale: false,
        reader: h.node,
        read: request.call,
        key: request.key,
        newest: 0,
        found: 0,
        replica: 0,
        event: h.ordinal,
        overtaken: 0,
        witnesses: [],
    };
    return { ...next, trials: [...s.trials.slice(1 - trialsMax), trial] };
}

/* Marks every replica in a completed request's quorum as having replied, even if the page missed the event for the
 * reply. */
function markCountedReplies(
    exchanges: readonly ReplicaExchange[],
    h: Happening,
    m: Confirmed | Answered,
): readonly ReplicaExchange[] {
    return m.nodes.reduce((all, node, i) => {
        const exchange = all.find((l) => l.node === node && l.owner === 0) ?? {
            node,
            owner: 0,
            sent: h.ns,
            arrived: h.ns,
            done: 0,
            replyReceivedAt: 0,
            writes: 0,
            event: h.ordinal,
        };
        return exchange.replyReceivedAt > 0
            ? all
            : [
                  ...all.filter((l) => l !== exchange),
                  {
                      ...exchange,
                      arrived: exchange.arrived || h.ns,
                      done: exchange.done || h.ns,
                      replyReceivedAt: h.ns,
                      writes: 'had' in m ? Number(m.had[i] ?? 0) : exchange.writes,
                  },
              ];
    }, exchanges);
}

const completionFields = (r: Request, h: Happening, m: Confirmed | Answered): Partial<Request> => ({
    finishedAt: h.ns,
    event: h.ordinal,
    writes: r.earlierWrites ? r.writes : Number(m.writes),
    counted: m.nodes,
    substitutes: m.substitutes,
    exchanges: markCountedReplies(r.exchanges, h, m),
});

/** A restarted coordinator that writes without reading counts from 1 again, but the replicas keep counting. */
function onWriteSent(s: Quorum, h: Happening, m: Writes): Quorum {
    const key = utf8.decode(m.key);
    const previous = s.requests.findLast((r) => r.write && r.writes > 0 && r.key === key && r.coordinator === h.node);
    const forgot = m.writes === 1n && previous && previous.startedAt < (s.processes[h.node]?.since ?? 0);
    const own = Number(m.version?.counter ?? m.writes);
    // A write that read the key first knows how many writes came before its coordinator's own.
    const earlierWrites = forgot
        ? Math.max(0, ...Object.values(s.versions).map((byKey) => byKey[key] ?? 0))
        : Number(m.writes) - own || (previous?.earlierWrites ?? 0);
    return updateRequest(s, h.node, Number(m.call), () => ({
        writes: own + earlierWrites,
        earlierWrites,
        dot: m.version,
        event: h.ordinal,
    }));
}

function onWriteAcknowledged(s: Quorum, h: Happening, m: Confirmed): Quorum {
    return updateRequest(s, h.node, Number(m.call), (r) => completionFields(r, h, m));
}

function onReadAnswered(s: Quorum, h: Happening, m: Answered): Quorum {
    if (m.forWrite) return s;
    const key = utf8.decode(m.key);
    const next = updateRequest(s, h.node, Number(m.call), (r) => ({
        ...completionFields(r, h, m),
        vector: m.versions,
        values: m.versions
            .filter((v) => !v.deleted)
            .toSorted((a, b) => Number(b.counter - a.counter))
            .map((v) => utf8.decode(v.value)),
    }));
    return m.differ && s.example === '' && isTrialKey(key) ? { ...next, example: key } : next;
}

function replicaStateAtRead(node: number, write: Request, read: Request): Witness {
    const [stored, reply] = [write, read].map((r) => r.exchanges.find((l) => l.node === node && l.owner === 0));
    if (reply && read.counted.includes(node)) return { node, has: reply.writes >= write.writes, answered: true };
    const has =
        write.counted.includes(node) || (stored !== undefined && stored.done > 0 && stored.done <= read.startedAt);
    return { node, has, answered: false };
}

/* Explains a trial's result. It finds a replica that returned a stale version, and the write message that this replica
 * had not stored yet. */
function explainTrial(s: Quorum, h: Happening, m: Raced): Partial<Trial> {
    const read = s.requests.findLast((r) => r.coordinator === h.node && r.call === Number(m.read));
    const write = s.requests.findLast((r) => r.coordinator === m.writer && r.call === Number(m.write));
    const replica =
        read?.counted.find((n) => (read.exchanges.find((l) => l.node === n)?.writes ?? 0) < (write?.writes ?? 0)) ?? 0;
    const witnesses = write && read ? replicaNodes(s).map((node) => replicaStateAtRead(node, write, read)) : [];
    return {
        newest: write?.writes ?? 0,
        found: read?.writes ?? 0,
        replica,
        witnesses,
        overtaken: write?.exchanges.find((l) => l.node === replica)?.event ?? 0,
    };
}

function addTrialToBatch(s: Quorum, stale: boolean, read: Request | undefined): readonly Batch[] {
    const batch = s.batches.at(-1);
    if (!batch || batch.stale.length >= trialsMax) return s.batches;
    return s.batches.with(-1, {
        ...batch,
        w: s.settings.w,
        r: s.settings.r,
        stale: [...batch.stale, stale],
        reading: batch.reading + (read?.finishedAt ? read.finishedAt - read.startedAt : 0),
    });
}

function onTrialFinished(s: Quorum, h: Happening, m: Raced): Quorum {
    const race = explainTrial(s, h, m);
    const next = updateRequest(s, h.node, Number(m.read), () => ({ stale: m.old, event: h.ordinal }));
    const key = utf8.decode(m.key);
    const example = m.old && isTrialKey(key) && !s.trials.some((d) => d.stale) ? key : s.example;
    const read = s.requests.findLast((r) => r.coordinator === h.node && r.call === Number(m.read));
    return {
        ...next,
        example,
        batches: addTrialToBatch(s, m.old, read),
        trials: next.trials.map((d) =>
            d.reader === h.node && d.read === Number(m.read)
                ? { ...d, ...race, finishedAt: h.ns, stale: m.old, event: h.ordinal }
                : d,
        ),
    };
}

/** A coordinator keeps its requests only in memory, so they fail when it stops. */
function onExit(s: Quorum, h: Happening, node: number): Quorum {
    const interrupt = (r: Request): Request => {
        const replied = r.exchanges.filter((one) => one.replyReceivedAt > 0 && (one.owner === 0 || s.settings.sloppy));
        return {
            ...r,
            failed: true,
            interrupted: true,
            finishedAt: h.ns,
            counted: replied.map((one) => one.node),
            event: h.ordinal,
        };
    };
    return { ...s, requests: s.requests.map((r) => (r.coordinator === node && !r.finishedAt ? interrupt(r) : r)) };
}

/* --- Messages --- */

/* A write may first fetch the current version. That round is ignored, because a late reply to it would otherwise
 * count as an acknowledgment of the write. */
function isVersionRead(s: Quorum, from: number, to: number, { kind }: Message): boolean {
    if (kind.case !== 'fetch' && kind.case !== 'found') return false;
    const coordinator = kind.case === 'fetch' ? from : to;
    return (
        s.requests.findLast((r) => r.coordinator === coordinator && r.call === Number(kind.value.call))?.write === true
    );
}

function onSend(s: Quorum, h: Happening, to: readonly number[], m: Message): Quorum {
    const { kind } = m;
    if (isVersionRead(s, h.node, to[0] ?? 0, m)) return s;
    if (kind.case === 'fetch' || (kind.case === 'store' && kind.value.purpose === Purpose.WRITE)) {
        const { call, owner } = kind.value;
        const exchanges = to.map((node): ReplicaExchange => ({
            node,
            owner,
            requestEvent: h.ordinal,
            sent: h.ns,
            arrived: 0,
            done: 0,
            replyReceivedAt: 0,
            writes: 0,
            event: h.ordinal,
        }));
        return updateRequest(s, h.node, Number(call), (r) => ({ exchanges: [...r.exchanges, ...exchanges] }));
    }
    if (kind.case === 'done')
        return updateExchange(s, to[0] ?? 0, Number(kind.value.call), h.node, kind.value.owner, (l) => ({
            replyEvent: l.replyEvent ?? h.ordinal,
        }));
    if (kind.case === 'found')
        return updateExchange(s, to[0] ?? 0, Number(kind.value.call), h.node, kind.value.owner, () => ({
            done: h.ns,
            replyEvent: h.ordinal,
            writes: countWrites(kind.value.versions),
            values: valuesIn(kind.value.versions),
            vector: kind.value.versions,
        }));
    return s;
}

function onReceive(s: Quorum, h: Happening, from: number, m: Message): Quorum {
    const { kind } = m;
    if (isVersionRead(s, from, h.node, m)) return s;
    switch (kind.case) {
        case 'store':
        case 'fetch': {
            const leg = s.requests
                .findLast((r) => r.coordinator === from && r.call === Number(kind.value.call))
                ?.exchanges.find((l) => l.node === h.node);
            const latency =
                leg && leg.node !== from ? s.latency + (Math.max(1e5, h.ns - leg.sent) - s.latency) / 8 : s.latency;
            return {
                ...updateExchange(s, from, Number(kind.value.call), h.node, kind.value.owner, (l) =>
                    l.arrived ? {} : { arrived: h.ns, event: h.ordinal },
                ),
                latency,
            };
        }
        case 'done':
        case 'found':
            return updateExchange(s, h.node, Number(kind.value.call), from, kind.value.owner, (l) => ({
                replyReceivedAt: l.replyReceivedAt || h.ns,
            }));
        default:
            return s;
    }
}

function onDrop(s: Quorum, h: Happening, to: number): Quorum {
    const isDropped = (leg: ReplicaExchange): boolean => leg.node === to && leg.requestEvent === h.cause;
    const request = s.requests.findLast((r) => r.exchanges.some(isDropped));
    return request ? updateExchange(s, request.coordinator, request.call, to, 0, () => ({ dropped: true })) : s;
}

/* --- Stored versions and hints --- */

function recordVersion(s: Quorum, node: number, key: string, writes: number): Quorum {
    if (isTrialKey(key)) return s;
    const { [key]: old = 0, ...others } = s.versions[node] ?? {};
    const rest = Object.entries(others).filter(([name], i, all) => name === s.focus.key || i > all.length - keysMax);
    return { ...s, versions: { ...s.versions, [node]: { ...Object.fromEntries(rest), [key]: Math.max(old, writes) } } };
}

type HintFields = Pick<HandedOff, 'owner' | 'key' | 'writes'>;
const matchesHint =
    (h: Happening, m: Omit<HintFields, 'writes'>) =>
    (o: Hint): boolean =>
        o.holder === h.node && o.owner === m.owner && o.key === utf8.decode(m.key);
const hintsExcluding = (s: Quorum, h: Happening, m: Omit<HintFields, 'writes'>): Hint[] =>
    s.hints.filter((o) => !matchesHint(h, m)(o));

function recordHint(s: Quorum, h: Happening, m: HintFields, delivered: boolean): Quorum {
    const others = hintsExcluding(s, h, m).filter((o, i, all) => o.key === s.focus.key || i > all.length - hintsMax);
    return {
        ...s,
        hints: [
            ...others,
            {
                holder: h.node,
                owner: m.owner,
                key: utf8.decode(m.key),
                writes: Number(m.writes),
                delivered,
                event: h.ordinal,
            },
        ],
    };
}

function onStored(s: Quorum, h: Happening, m: Stored): Quorum {
    const next =
        m.purpose === Purpose.WRITE
            ? updateExchange(s, m.coordinator, Number(m.call), h.node, m.owner, (l) => ({ done: l.done || h.ns }))
            : m.purpose === Purpose.REPAIR
              ? updateRequest(s, m.coordinator, Number(m.call), (r) =>
                    r.repaired.includes(h.node) ? {} : { repaired: [...r.repaired, h.node] },
                )
              : s;
    const request = s.requests.findLast((r) => r.coordinator === m.coordinator && r.call === Number(m.call));
    return m.owner === 0
        ? recordVersion(next, h.node, utf8.decode(m.key), request?.earlierWrites ? request.writes : Number(m.writes))
        : recordHint(next, h, m, false);
}

function onView(s: Quorum, h: Happening, v: NodeView): Quorum {
    const own = v.keys
        .filter((k) => k.owner === 0)
        .reduce((to, k) => recordVersion(to, h.node, utf8.decode(k.key), Number(k.writes)), s);
    /* Add the hints in the snapshot that are not known yet. No other event reports a hint that a coordinator keeps
     * itself because no fallback node is available. */
    return v.keys
        .filter((k) => k.owner > 0 && !s.hints.some((o) => !o.delivered && matchesHint(h, k)(o)))
        .reduce((to, k) => recordHint(to, h, k, false), own);
}

function onTrace(s: Quorum, h: Happening): Quorum {
    const message = h.message;
    switch (message?.$typeName) {
        case 'quorum.Asked':
            return onRequestStarted(s, h, message as Asked);
        case 'quorum.Writes':
            return onWriteSent(s, h, message as Writes);
        case 'quorum.Stored':
            return onStored(s, h, message as Stored);
        case 'quorum.Confirmed':
            return onWriteAcknowledged(s, h, message as Confirmed);
        case 'quorum.Answered':
            return onReadAnswered(s, h, message as Answered);
        case 'quorum.Failed':
            return updateRequest(s, h.node, Number((message as Failed).call), () => ({
                finishedAt: h.ns,
                failed: true,
                counted: (message as Failed).nodes,
                event: h.ordinal,
            }));
        case 'quorum.Raced':
            return onTrialFinished(s, h, message as Raced);
        case 'quorum.HandedOff':
            return recordHint(s, h, message as HandedOff, true);
        case 'quorum.Forgotten':
            return { ...s, hints: hintsExcluding(s, h, message as Forgotten) };
        case 'quorum.NodeView':
            return onView(s, h, message as NodeView);
        default:
            return s;
    }
}

function onSetting(s: Quorum, node: number, settings: readonly { key: string; value: string }[]): Quorum {
    const delay = settings.find(({ key }) => key.replaceAll('-', '_') === 'store_ms');
    const others = s.slow.filter((n) => n !== node);
    const slow = !delay ? s.slow : Number(delay.value) > stalledMs ? [...others, node] : others;
    return { ...s, slow, settings: applySettings(s.settings, settings) };
}

export const backgroundKey = 'bg'; // The key of the requests that `traffic on` sends.

/** Handles a user's command. `ask` and `series` focus the picture on the command's key, and `race` starts a new batch
 * of trials. */
function onCommand(s: Quorum, h: Happening, command: Command | undefined): Quorum {
    const given = command?.verb;
    if (given?.case !== 'do' && given?.case !== 'ask') return s;
    const verb = given.case === 'do' ? given.value.verb : 'ask';
    const { words } = given.value;
    const focusOnKey = (key = s.focus.key): Quorum => ({
        ...s,
        focus: { key, until: h.ns + focusDurationNs },
        example: '',
    });
    if (verb === 'ask') return words[1] === backgroundKey ? s : focusOnKey(words[1]);
    if (verb === 'series') return { ...focusOnKey(words[0]), trials: [] };
    if (verb !== 'race') return s;
    // The command's arguments are the number of trials, an optional reader, and an optional delay.
    const wait = words.slice(1).map(Number).find(Number.isFinite) ?? 0;
    const batch = { startedAt: h.ns, w: 0, r: 0, wait, stale: [], reading: 0 };
    return { ...focusOnKey(), trials: [], batches: [...s.batches.slice(1 - batchesMax), batch] };
}

export function apply(before: Quorum, h: Happening): Quorum {
    const body = h.event.body;
    const processes = updateProcesses(before.processes, h, () => newProcess);
    const [writeBacks, vectors] = [updateRepairs(before.writeBacks, h), updateVectors(before.vectors, h)];
    const s = { ...before, processes, writeBacks, vectors };
    const message = h.message?.$typeName === 'quorum.Message' ? (h.message as Message) : undefined;
    switch (body.case) {
        case 'start':
            return onStart(s, body.value);
        case 'exit':
            // The exit of an earlier incarnation changes nothing.
            return s.processes === before.processes ? s : onExit(s, h, body.value.node);
        case 'setting':
            return onSetting(s, h.node, body.value.settings);
        case 'operator':
            return onCommand(
                { ...s, cuts: afterCommand(s.cuts, body.value.command, Object.keys(s.processes).map(Number)) },
                h,
                body.value.command,
            );
        case 'send':
            return message ? onSend(s, h, body.value.to, message) : s;
        case 'receive':
            return message ? onReceive(s, h, body.value.from, message) : s;
        case 'drop':
            return onDrop(s, h, body.value.to);
        case 'view':
        case 'trace':
            return onTrace(s, h);
        default:
            return s;
    }
}

const traces = ['Asked', 'Writes', 'Stored', 'Confirmed', 'Answered', 'Failed', 'Raced', 'HandedOff', 'Forgotten'].map(
    (name) => `quorum.${name}`,
);

export const quorum: Reducer<Quorum> = {
    kinds: [...processKinds, 'send', 'receive', 'drop', 'setting', ...traces],
    initial,
    apply,
};
