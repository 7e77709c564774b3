// Tests the gossip reducer on a recorded run of six nodes. n2 publishes "hello", n4 is killed, and n5 is paused.
import { describe, expect, it } from 'vitest';
import { create } from '@bufbuild/protobuf';
import { MessageSchema } from '../src/wire/gen/gossip_pb';
import { membershipCells } from '../src/stages/gossip/membership-table';
import type { Happening } from '../src/model/happening';
import { appendPackets, packetProgress, type Packet } from '../src/stages/gossip/packets';
import { apply, gossip, memberList, type Gossip } from '../src/stages/gossip/gossip';
import { countNodes, sandboxCurve } from '../src/stages/gossip/picture/rounds';
import { happenings } from './recorded';

const all = happenings('gossip.tells.gz');
const stateAt = (ns: number): Gossip => all.filter((h) => h.ns <= ns).reduce(apply, gossip.initial);
const end = all.reduce(apply, gossip.initial);
const [hello] = end.rumors;

describe('a rumor', () => {
    it('records which peer delivered it to each node', () => {
        expect(hello).toMatchObject({ origin: 2, text: 'hello' });
        if (!hello) return;
        expect(Object.keys(hello.deliveries)).toHaveLength(6);
        expect(hello.deliveries[2]).toMatchObject({ from: 0, hops: 0 });
        for (const [node, h] of Object.entries(hello.deliveries))
            if (Number(node) !== 2) expect(hello.deliveries[h.from]?.at).toBeLessThan(h.at);
    });
    it('costs many messages, most of which are duplicates', () => {
        expect(hello?.messages).toBeGreaterThan(60);
        expect(hello?.duplicates).toBeGreaterThan(40);
        expect(end.traffic.news.bytes).toBeGreaterThanOrEqual(hello?.bytes ?? Infinity);
        expect(end.traffic.membership.messages).toBeGreaterThan(0);
    });
    it('counts a node that died with it as down', () => {
        expect(countNodes(memberList(end), hello)).toEqual({ informed: 5, down: 1 });
    });
    it('takes the same number of rounds however long it was stalled', () => {
        const [short, long] = [2e9, 60e9].map((stall) => {
            const delayed = all.map((h) =>
                h.ordinal > (hello?.event ?? 0) ? (Object.create(h, { ns: { value: h.ns + stall } }) as Happening) : h,
            );
            const { rumors, nodes } = delayed.reduce(apply, gossip.initial);
            return rumors[0] && sandboxCurve(rumors[0], 6, Infinity, nodes[2]?.interval ?? 0);
        });
        expect(short?.at(-1)).toBe(6);
        expect(long).toEqual(short);
    });
    it('arrives in a packet that the picture can draw', () => {
        const first = Object.values(hello?.deliveries ?? {})
            .filter((h) => h.from === 2)
            .sort((a, b) => a.at - b.at)[0];
        const s = stateAt(first?.at ?? 0);
        const packet = s.packets.find((c) => c.newRumorKeys.length > 0);
        expect(packet).toMatchObject({ from: 2, kind: 'news', lost: false });
        if (!packet) return;
        expect(packet.arrived - packet.sent).toBeGreaterThan(19e6);
        expect(packetProgress(packet, packet.sent + 10e6, s.latency)).toBeCloseTo(0.5, 1);
    });
});

describe('membership lists', () => {
    const killed = all.find((h) => h.event.body.case === 'exit')?.ns ?? 0;
    it('start with every initial member alive', () => {
        const cells = membershipCells(memberList(stateAt(killed - 1)), killed);
        expect(cells).toHaveLength(30);
        expect(cells.every((c) => c.mark === '' && c.record.incarnation === 1)).toBe(true);
    });
    it('all come to suspect a killed node', () => {
        const known =
            all
                .filter((h) => h.ns > killed)
                .find(
                    (h) => membershipCells(memberList(stateAt(h.ns)), h.ns).filter((c) => c.mark === '?').length === 5,
                )?.ns ?? 0;
        const s = stateAt(known);
        expect(
            membershipCells(memberList(s), known)
                .filter((c) => c.mark === '?')
                .map((c) => c.column),
        ).toEqual([4, 4, 4, 4, 4]);
        expect(s.nodes[4]?.life).toBe('killed');
        expect(end.nodes[5]?.life).toBe('paused');
    });
    it('link a refutation to the packet that caused it, even if that packet was late', () => {
        const [from, to] = [1, 5];
        const refutation = {
            ordinal: 9e6,
            node: to,
            ns: 5e9,
            event: { body: { case: 'trace' } },
            body: 'trace',
            type: 'gossip.Said',
            message: { $typeName: 'gossip.Said', incarnation: 2, toldBy: from },
        } as unknown as Happening;
        const packet: Packet = {
            send: 1,
            from,
            to,
            sent: 3e9,
            arrived: 4.9e9,
            lost: false,
            name: 'Ping',
            kind: 'ping',
            message: create(MessageSchema),
            rumorKeys: [],
            about: [to],
            newRumorKeys: [],
            changed: [],
            events: [1],
        };
        expect(
            apply({ ...end, packets: appendPackets([{ ...packet, arrived: 0 }], [], 4.9e9) }, refutation).packets[0]
                ?.events,
        ).toEqual([1]);
        expect(apply({ ...end, packets: [packet] }, refutation).packets[0]).toMatchObject({
            changed: [to],
            events: [1, 9e6],
        });
    });
});
