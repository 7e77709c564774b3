// The reducer for gossip. It tracks how each rumor spread, each node's membership list, and the recent messages. Times
// are in nanoseconds of cluster time.
import {
    Rank,
    Reason,
    type Belief,
    type Heard,
    type Message,
    type NodeView,
    type Said,
    type Told,
} from '../../wire/gen/gossip_pb';
import type { BodyOf } from '../shared/events';
import type { Happening } from '../../model/happening';
import type { Reducer } from '../../model/fold';
import { updateProcesses, processKinds, newProcess, type Process } from '../../model/processes';
import { afterCommand, type Cuts } from '../shared/links';
import { appendPackets, updatePacket, isAntiEntropy, rumorKey, createPackets, type Packet } from './packets';

/** One entry in a node's membership list. */
export interface MemberRecord {
    rank: Rank;
    incarnation: number;
    from: number; // The node that reported this status, or 0 if no peer did.
    why: Reason;
    revived?: boolean; // the member is alive again, after it was suspected or declared dead
    at: number;
    event: number; // The event that set this record, or 0 if it comes from the initial membership list.
}

/** A change in what `node` believes about a member. If the member is the node itself, it has refuted a suspicion. */
export interface StatusChange extends Pick<MemberRecord, 'rank' | 'incarnation' | 'why' | 'at' | 'event'> {
    node: number;
    about: number;
    timeout: number; // How long a suspected member has to refute the suspicion.
    carrier: Packet | undefined; // The message that caused the change.
}

export interface Member extends Process {
    node: number;
    startedAt: number; // When the node last started. It has forgotten any rumor that it received before then.
    initialMembers: readonly number[];
    allKnown: boolean; // The node starts with every initial member listed as alive.
    membership: boolean;
    interval: number; // The time between gossip rounds.
    fanout: number;
    limit: number; // How often the node passes on each rumor.
    records: Record<number, MemberRecord>; // The membership list, indexed by node.
    announcement: { incarnation: number; at: number; event: number }; // The latest status that the node announced about itself.
}

/** How and when a node received a rumor. */
export interface Delivery {
    from: number; // The peer that sent the rumor, or 0 if this node published it.
    send?: number | undefined; // The send event of the message that brought the rumor.
    hops: number;
    repaired?: boolean; // The rumor arrived through anti-entropy.
    pushes?: number; // How often this node has passed the rumor on.
    retired?: boolean; // The node has reported that it will not pass the rumor on again.
    firstAt?: number; // Set if the node had the rumor before a restart. It is when the node first received it.
    idleRounds?: number; // The rumor's idle rounds before the node first received it.
    at: number;
    event: number;
}

export interface Rumor {
    key: string;
    origin: number;
    text: string;
    at: number;
    event: number;
    deliveries: Record<number, Delivery>;
    messages: number; // The number of messages that carried the rumor.
    pushes: number; // The number of those messages that were not replies.
    bytes: number; // The total size of the messages that carried the rumor, including their other contents.
    duplicates: number; // The number of times that the rumor reached a node that already had it.
    duplicateRoutes: { from: number; to: number }[]; // The latest of those messages, which outlive their packets.
    lost: { from: number; to: number; at: number; antiEntropy: boolean }[];
    activeAt?: number; // When a node last sent the rumor or started an anti-entropy exchange.
    idleRounds?: number; // The rounds in which the rumor had stalled and waited for the learner.
}

export interface Traffic {
    messages: number;
    bytes: number;
}

export interface Gossip {
    nodes: Record<number, Member>;
    rumors: readonly Rumor[]; // Oldest first.
    packets: readonly Packet[];
    changes: readonly StatusChange[]; // Oldest first.
    cuts: Cuts;
    latency: number; // A moving average of the one-way message delay.
    traffic: { news: Traffic; membership: Traffic };
    lastEventAt: number;
}

const rumorsMax = 24;
const changesMax = 120;
const duplicateRoutesMax = 400;
const noTraffic: Traffic = { messages: 0, bytes: 0 };
const initial: Gossip = {
    nodes: {},
    rumors: [],
    packets: [],
    changes: [],
    cuts: new Set(),
    latency: 1e6,
    traffic: { news: noTraffic, membership: noTraffic },
    lastEventAt: 0,
};

function newMember(node: number): Member {
    return {
        ...newProcess,
        node,
        startedAt: 0,
        initialMembers: [],
        allKnown: false,
        membership: true,
        interval: 1e8,
        fanout: 1,
        limit: 0,
        records: {},
        announcement: { incarnation: 0, at: 0, event: 0 },
    };
}

export const memberList = (s: Gossip): Member[] => Object.values(s.nodes).sort((a, b) => a.node - b.node);

function updateMember(s: Gossip, node: number, change: Partial<Member>): Gossip {
    return { ...s, nodes: { ...s.nodes, [node]: { ...(s.nodes[node] ?? newMember(node)), ...change } } };
}

/* --- Settings --- */

/* Applies a node's settings. With seeds=0, it also fills an empty membership list, because the node then starts out
 * knowing that all initial members are alive. */
function applySettings(m: Member, settings: readonly { key: string; value: string }[], at: number): Member {
    const next = { ...m };
    for (const { key: typed, value } of settings) {
        const key = typed.replaceAll('-', '_');
        if (key === 'seeds') next.allKnown = value === '0';
        if (key === 'membership') next.membership = value === 'true';
        if (key === 'fanout') next.fanout = Number(value);
        if (key === 'calls') next.limit = Number(value);
        if (key === 'interval_ms') next.interval = Number(value) * 1e6;
    }
    if (next.allKnown && next.membership && Object.keys(next.records).length === 0)
        next.records = Object.fromEntries(
            next.initialMembers
                .filter((n) => n !== m.node)
                .map((n) => [n, { rank: Rank.ALIVE, incarnation: 1, from: 0, why: Reason.HEARSAY, at, event: 0 }]),
        );
    return next;
}

function onStart(s: Gossip, h: Happening, start: BodyOf<'start'>): Gossip {
    const instance = start.instances.find((i) => i.protocol === 'gossip');
    if (!instance) return s;
    const { life, boot, since, event, unplugged } = s.nodes[h.node] ?? newProcess;
    const member = {
        ...newMember(h.node),
        life,
        boot,
        since,
        event,
        unplugged,
        startedAt: h.ns,
        initialMembers: start.members,
    };
    return updateMember(s, h.node, applySettings(member, instance.settings, h.ns));
}

/* --- Messages --- */

const carriesRumors = (m: Message): boolean => m.kind.case === 'call' || m.kind.case === 'answer';

function updateDelivery(
    { deliveries }: Rumor,
    node: number,
    change: (old: Delivery) => Partial<Delivery>,
): Pick<Rumor, 'deliveries'> {
    const old = deliveries[node];
    return { deliveries: old ? { ...deliveries, [node]: { ...old, ...change(old) } } : deliveries };
}

const silentRoundsMax = 5; // The sandbox's anti-entropy interval. Only the learner can end a longer silence.

function noteActivity(rumor: Rumor, ns: number, interval = Infinity): Rumor {
    const { activeAt = rumor.at, idleRounds = 0 } = rumor;
    const silentRounds = Math.round((ns - activeAt) / interval);
    return { ...rumor, activeAt: ns, idleRounds: idleRounds + Math.max(0, silentRounds - silentRoundsMax) };
}

function onSend(s: Gossip, h: Happening, send: BodyOf<'send'>): Gossip {
    const m = h.message as Message | undefined;
    if (!m) return s;
    const packets = createPackets(m, h.node, send.to, h.ordinal, h.ns);
    const which = carriesRumors(m) ? 'news' : 'membership';
    const traffic = {
        messages: s.traffic[which].messages + send.to.length,
        bytes: s.traffic[which].bytes + send.size * send.to.length,
    };
    const keys = packets[0]?.rumorKeys ?? [];
    const rumors = s.rumors.map((p) =>
        keys.includes(p.key) || m.kind.case === 'exchange' ? noteActivity(p, h.ns, s.nodes[h.node]?.interval) : p,
    );
    return {
        ...s,
        packets: appendPackets(s.packets, packets, h.ns),
        traffic: { ...s.traffic, [which]: traffic },
        rumors: rumors.map((p) =>
            keys.includes(p.key)
                ? {
                      ...p,
                      ...updateDelivery(p, h.node, ({ pushes = 0 }) => ({ pushes: pushes + packets.length })),
                      messages: p.messages + packets.length,
                      pushes: p.pushes + (m.kind.case === 'call' ? packets.length : 0),
                      bytes: p.bytes + send.size * packets.length,
                  }
                : p,
        ),
    };
}

function onReceive(s: Gossip, h: Happening): Gossip {
    const packet = s.packets.findLast((c) => c.send === h.cause && c.to === h.node);
    if (!packet) return s;
    const news = s.rumors.filter((p) => packet.rumorKeys.includes(p.key));
    const newRumorKeys = news.filter((p) => !p.deliveries[h.node]).map((p) => p.key);
    return {
        ...s,
        packets: updatePacket(
            s.packets,
            (c) => c === packet,
            (c) => ({ arrived: h.ns, newRumorKeys, events: [...c.events, h.ordinal] }),
        ),
        latency: s.latency + (Math.max(1e5, h.ns - packet.sent) - s.latency) / 8,
        rumors:
            news.length > newRumorKeys.length
                ? s.rumors.map((p) =>
                      news.includes(p) && !newRumorKeys.includes(p.key)
                          ? {
                                ...p,
                                duplicates: p.duplicates + 1,
                                duplicateRoutes: [
                                    ...p.duplicateRoutes.slice(1 - duplicateRoutesMax),
                                    { from: packet.from, to: packet.to },
                                ],
                            }
                          : p,
                  )
                : s.rumors,
    };
}

function onLost(s: Gossip, h: Happening, to: number): Gossip {
    const packet = s.packets.findLast((c) => c.send === h.cause && c.to === to);
    if (!packet) return s;
    const lost = { from: packet.from, to, at: h.ns, antiEntropy: isAntiEntropy(s.packets, packet) };
    return {
        ...s,
        packets: updatePacket(
            s.packets,
            (c) => c === packet,
            () => ({ lost: true, arrived: Math.max(h.ns, packet.sent + 1) }),
        ),
        rumors: s.rumors.map((p) => (packet.rumorKeys.includes(p.key) ? { ...p, lost: [...p.lost, lost] } : p)),
    };
}

/* --- Trace events --- */

/* Records the event `h` as an effect of the latest packet that `h.node` received from `from`. */
function attributeToPacket(
    s: Gossip,
    h: Happening,
    from: number,
    update: (c: Packet) => Partial<Packet> = () => ({}),
): Gossip {
    return {
        ...s,
        packets: updatePacket(
            s.packets,
            (c) => c.from === from && c.to === h.node && c.arrived > 0 && !c.lost,
            (c) => ({ ...update(c), events: [...c.events, h.ordinal] }),
        ),
    };
}

const utf8 = new TextDecoder();

function onRumorPublished(s: Gossip, h: Happening, t: Told): Gossip {
    const key = rumorKey({ origin: h.node, ...t });
    const rumor: Rumor = {
        key,
        origin: h.node,
        text: utf8.decode(t.text),
        at: h.ns,
        event: h.ordinal,
        messages: 0,
        pushes: 0,
        bytes: 0,
        duplicates: 0,
        duplicateRoutes: [],
        lost: [],
        deliveries: { [h.node]: { from: 0, hops: 0, at: h.ns, event: h.ordinal } },
    };
    return { ...s, rumors: [...s.rumors.filter((p) => p.key !== key).slice(1 - rumorsMax), rumor] };
}

function onRumorReceived(s: Gossip, h: Happening, t: Heard): Gossip {
    const key = rumorKey(t);
    const carrier = s.packets.findLast((c) => c.from === t.from && c.to === h.node && c.arrived > 0 && !c.lost);
    const rumor = s.rumors.find((p) => p.key === key);
    const before = rumor?.deliveries[h.node];
    const delivery: Delivery = {
        ...(before && { firstAt: before.firstAt ?? before.at }),
        idleRounds: (before ?? rumor)?.idleRounds ?? 0,
        from: t.from,
        send: carrier?.send,
        hops: t.hops,
        repaired: carrier !== undefined && isAntiEntropy(s.packets, carrier),
        at: h.ns,
        event: h.ordinal,
    };
    return {
        ...attributeToPacket(s, h, t.from),
        rumors: s.rumors.map((p) =>
            p.key === key ? { ...p, deliveries: { ...p.deliveries, [h.node]: delivery } } : p,
        ),
    };
}

function recordChange(
    s: Gossip,
    h: Happening,
    change: Omit<StatusChange, 'node' | 'at' | 'event' | 'carrier'>,
): Gossip {
    const carrier = s.packets.findLast((packet) => packet.events.includes(h.ordinal));
    const added = { ...change, node: h.node, at: h.ns, event: h.ordinal, carrier };
    return { ...s, changes: [...s.changes.slice(1 - changesMax), added] };
}

function onMemberUpdate(s: Gossip, h: Happening, m: Member, b: Belief): Gossip {
    if (b.about === h.node) return s;
    const old = m.records[b.about];
    const record: MemberRecord = {
        rank: b.rank,
        incarnation: b.incarnation,
        from: b.from,
        why: b.why,
        revived:
            b.rank === Rank.ALIVE && old !== undefined && (old.rank !== Rank.ALIVE || b.incarnation > old.incarnation),
        at: h.ns,
        event: h.ordinal,
    };
    const next = updateMember(s, h.node, { records: { ...m.records, [b.about]: record } });
    const attributed = attributeToPacket(next, h, b.from, (c) => ({ changed: [...c.changed, b.about] }));
    return recordChange(attributed, h, { ...record, about: b.about, timeout: Number(b.limitNs) });
}

/* Records that a node announced its own status, for example to refute a suspicion. */
function onAnnouncement(s: Gossip, h: Happening, said: Said): Gossip {
    const next = updateMember(s, h.node, {
        announcement: { incarnation: said.incarnation, at: h.ns, event: h.ordinal },
    });
    if (!said.toldBy) return next;
    const attributed = attributeToPacket(next, h, said.toldBy, (c) => ({ changed: [...c.changed, h.node] }));
    const { rank, incarnation } = said;
    return recordChange(attributed, h, { rank, incarnation, about: h.node, why: Reason.ITSELF, timeout: 0 });
}

/* Replaces a node's membership list with the one in a snapshot. Unchanged records are reused, so that they keep their
 * timestamps. */
function onView(before: Gossip, h: Happening, m: Member, v: NodeView): Gossip {
    // A recording is decoded with its own schema, and older ones do not have this field.
    const retired = (v as Partial<NodeView>).retired?.map(rumorKey) ?? [];
    const retire = (p: Rumor): Rumor => ({ ...p, ...updateDelivery(p, h.node, () => ({ retired: true })) });
    const s = { ...before, rumors: before.rumors.map((p) => (retired.includes(p.key) ? retire(p) : p)) };
    if (v.members.length === 0) return s;
    const records = v.members
        .filter((o) => o.member !== h.node && o.state > 0)
        .map((o): [number, MemberRecord] => {
            const [rank, old] = [o.state - 1, m.records[o.member]];
            return [
                o.member,
                old?.rank === rank && old.incarnation === o.incarnation
                    ? old
                    : { rank, incarnation: o.incarnation, from: 0, why: Reason.HEARSAY, at: h.ns, event: h.ordinal },
            ];
        });
    return updateMember(s, h.node, { records: Object.fromEntries(records) });
}

function onTrace(s: Gossip, h: Happening, m: Member): Gossip {
    const message = h.message;
    switch (message?.$typeName) {
        case 'gossip.Told':
            return onRumorPublished(s, h, message as Told);
        case 'gossip.Heard':
            return onRumorReceived(s, h, message as Heard);
        case 'gossip.Belief':
            return onMemberUpdate(s, h, m, message as Belief);
        case 'gossip.Said':
            return onAnnouncement(s, h, message as Said);
        default:
            return s;
    }
}

function applyNodeEvent(s: Gossip, h: Happening, m: Member): Gossip {
    const body = h.event.body;
    switch (body.case) {
        case 'send':
            return onSend(s, h, body.value);
        case 'receive':
            return onReceive(s, h);
        case 'drop':
            return onLost(s, h, body.value.to);
        case 'setting':
            return updateMember(s, h.node, applySettings(m, body.value.settings, h.ns));
        case 'view':
            return h.message?.$typeName === 'gossip.NodeView' ? onView(s, h, m, h.message as NodeView) : s;
        case 'trace':
            return onTrace(s, h, m);
        default:
            return s;
    }
}

export function apply(before: Gossip, h: Happening): Gossip {
    const body = h.event.body;
    const s = { ...before, nodes: updateProcesses(before.nodes, h, newMember) };
    switch (body.case) {
        case 'start':
            return onStart(s, h, body.value);
        case 'spawn':
        case 'exit':
            return s;
        case 'operator':
            return { ...s, cuts: afterCommand(s.cuts, body.value.command, Object.keys(s.nodes).map(Number)) };
        default: {
            const m = s.nodes[h.node];
            return m ? applyNodeEvent({ ...s, lastEventAt: Math.max(s.lastEventAt, h.ns) }, h, m) : s;
        }
    }
}

export const gossip: Reducer<Gossip> = {
    kinds: [
        ...processKinds,
        'send',
        'receive',
        'drop',
        'setting',
        'gossip.Told',
        'gossip.Heard',
        'gossip.Compared',
        'gossip.Belief',
        'gossip.Said',
    ],
    initial,
    apply,
};
