// Tracks the messages between nodes. They are kept for a while after they arrive, so that the picture can still show
// them.
import type { Message } from '../../wire/gen/gossip_pb';

export interface Packet {
    send: number; // The number of the send event.
    from: number;
    to: number;
    sent: number;
    arrived: number; // Zero while the packet is in flight.
    lost: boolean;
    name: string; // the message type, such as "PingRequest"
    message: Message;
    kind: 'news' | 'ping' | 'answer' | 'other';
    rumorKeys: readonly string[];
    about: readonly number[]; // The members whose status is piggybacked on the packet.
    newRumorKeys: readonly string[]; // The rumors that the receiver did not have yet.
    changed: readonly number[]; // The members whose records the receiver updated.
    // The event numbers of the packet's send, its receipt, and the changes that it caused. Captions use these to find
    // the packet.
    events: readonly number[];
}

const packetsMax = 400;
// How long a packet is kept after it is sent. A paused node may receive it late, or a caption may refer to it.
const retentionNs = 8e9;

function classifyMessage(m: Message): Packet['kind'] {
    switch (m.kind.case) {
        case 'call':
            return 'news';
        case 'answer':
            return m.kind.value.news.length > 0 ? 'news' : 'other';
        case 'ping':
            return 'ping';
        case 'ack':
            return m.kind.value.about === 0 ? 'answer' : 'other';
        default:
            return 'other';
    }
}

export const rumorKey = (n: { origin: number; generation: number; number: number }): string =>
    `${n.origin}.${n.generation}.${n.number}`;

/** Returns one packet for each recipient. */
export function createPackets(m: Message, from: number, to: readonly number[], send: number, ns: number): Packet[] {
    const rumorKeys = m.kind.case === 'call' || m.kind.case === 'answer' ? m.kind.value.news.map(rumorKey) : [];
    const about = [...m.members, ...(m.sender ? [m.sender] : [])].map((s) => s.about);
    const name = (m.kind.case ?? '').replace(/^./, (first) => first.toUpperCase());
    return to.map((node) => ({
        send,
        name,
        message: m,
        from,
        to: node,
        sent: ns,
        arrived: 0,
        lost: false,
        kind: classifyMessage(m),
        rumorKeys,
        about,
        newRumorKeys: [],
        changed: [],
        events: [send],
    }));
}

/** Whether a packet is part of anti-entropy, which means that it is an Exchange message or the Answer to one. */
export function isAntiEntropy(packets: readonly Packet[], packet: Packet): boolean {
    if (packet.name !== 'Answer') return packet.name === 'Exchange';
    const trigger = packets.findLast(
        (c) => c.from === packet.to && c.to === packet.from && !c.lost && c.arrived > 0 && c.arrived <= packet.sent,
    );
    return trigger?.name === 'Exchange';
}

/** Returns the delivered Exchange messages that were sent after `since`, without their replies. */
export function exchangesSince(packets: readonly Packet[], since: number): Packet[] {
    const recent = packets.filter((c) => c.name === 'Exchange' && c.sent > since && c.arrived > 0 && !c.lost);
    return recent.filter((c, i) => !recent.slice(0, i).some((other) => other.from === c.to && other.to === c.from));
}

export function appendPackets(packets: readonly Packet[], more: readonly Packet[], at: number): Packet[] {
    return [...packets.filter((c) => at - c.sent < retentionNs).slice(-packetsMax), ...more];
}

/** Updates the most recent packet that matches. */
export function updatePacket(
    packets: readonly Packet[],
    matches: (c: Packet) => boolean,
    update: (c: Packet) => Partial<Packet>,
): readonly Packet[] {
    const i = packets.findLastIndex(matches);
    return i < 0 ? packets : packets.map((c, k) => (k === i ? { ...c, ...update(c) } : c));
}

/** Returns how far a packet has traveled, from 0 to 1. Until it arrives, `latency` estimates its travel time. */
export function packetProgress(c: Packet, at: number, latency: number): number {
    const travelTime = c.arrived > 0 ? c.arrived - c.sent : latency;
    return Math.min(c.arrived > 0 ? 1 : 0.93, Math.max(0, (at - c.sent) / Math.max(1, travelTime)));
}
