// The picture of the Raft walkthrough: its layout at every size, and what it says about a recorded run.
import { describe, expect, it } from 'vitest';
import { distance } from '../src/stages/shared/geometry';
import type { Flight } from '../src/stages/raft/flights';
import { pointBeforeCut, walkthroughLayout, slots } from '../src/stages/raft/picture/layout';
import {
    currentElection,
    isCommitted,
    knowsCommitted,
    electionTimerProgress,
    voteArrows,
    countVotes,
} from '../src/stages/raft/picture/scene';
import { apply, memberList, raft, type Raft } from '../src/stages/raft/raft';
import { recordReplicationArrival, recordReplicationSend } from '../src/stages/raft/replication';
import { happenings } from './recorded';

const sizes = [
    [360, 300],
    [390, 430],
    [640, 420],
    [780, 800],
    [820, 400],
    [1052, 728],
    [1400, 760],
] as const;

describe('the layout', () => {
    it.each(sizes)('keeps servers apart and logs inside a picture of %i by %i', (width, height) => {
        const { places, rim, cell } = walkthroughLayout([1, 2, 3, 4, 5], width, height);
        for (const p of places.values()) {
            const logRight = p.log.x + (slots - 1) * cell.step + cell.width;
            expect(Math.min(p.x - rim, p.y - rim, p.log.x, p.log.y)).toBeGreaterThanOrEqual(0);
            expect(Math.max(p.x + rim, logRight)).toBeLessThanOrEqual(width);
            expect(Math.max(p.y + rim, p.log.y + cell.height)).toBeLessThanOrEqual(height);
            for (const other of places.values()) if (other !== p) expect(distance(p, other)).toBeGreaterThan(2 * rim);
        }
    });
});

describe('a recorded run', () => {
    let state: Raft = raft.initial;
    const moments = happenings('raft.tells.gz').map((h) => ({ h, s: (state = apply(state, h)) }));

    it('shows a majority of votes when a leader is elected, and removes the votes later', () => {
        const wins = moments.filter(({ h }) => h.type === 'raft.Elected');
        expect(wins.length).toBeGreaterThan(0);
        for (const { h, s } of wins) {
            const winner = currentElection(s, h.ns).filter((c) => c.candidate === h.node);
            const arrived = voteArrows(s, winner, h.ns).filter((a) => a.kind === 'granted' && a.share === 1);
            expect(winner.map(countVotes)).toEqual([s.won.at(-1)?.granted.length]);
            expect(arrived.length).toBeGreaterThan(0);
            expect(currentElection(s, h.ns + 1e9)).toEqual([]);
        }
    });

    it('does not treat an entry as committed because another entry has its index', () => {
        const entry = memberList(state).flatMap((m) => m.log.cells.filter((c) => c.index <= m.log.commit))[0];
        expect(entry && isCommitted(state, entry)).toBe(true);
        expect(entry && isCommitted(state, { ...entry, term: entry.term + 100 })).toBe(false);
    });

    it('shows an entry as committed on a follower only after the follower learns of the commit', () => {
        const behind = moments.flatMap(({ s }) =>
            memberList(s).flatMap((m) =>
                m.log.cells
                    .filter((c) => m.log.commit > 0 && c.index > m.log.commit && isCommitted(s, c))
                    .map((c) => knowsCommitted(s, m, c)),
            ),
        );
        expect(new Set(behind)).toEqual(new Set([false]));
    });

    it('fills the timer of a server as its election timeout expires', () => {
        const timeout = moments.findLast(({ h }) => h.type === 'raft.ElectionTimeout');
        const server = timeout?.s.nodes[timeout.h.node];
        expect(server && electionTimerProgress(server, timeout.h.ns)).toBeGreaterThan(0.9);
    });
});

describe('a replicated write', () => {
    const flight = (send: number, from: number, to: number, write = ''): Flight => ({
        send,
        from,
        to,
        write,
        lastIndex: 2,
        sent: send,
        arrived: 0,
        receive: 0,
        lost: false,
        held: false,
        kind: 'data',
        reply: write === '',
        refusal: false,
        words: '',
    });

    it('is drawn again if the client repeats it, but not if the leader resends it', () => {
        const done = [{ entry: flight(1, 1, 2, 'y=1'), ack: flight(2, 2, 1) }];
        const resent = flight(3, 1, 2, 'y=1');
        const repeated = { ...resent, lastIndex: 3 };
        expect(recordReplicationSend(done, [resent], 0)).toEqual(done);
        expect(recordReplicationSend(done, [repeated], 0)).toEqual([{ entry: repeated }]);
    });

    it('is acknowledged only by a reply that covers its index', () => {
        const sent = recordReplicationArrival(
            recordReplicationSend([], [flight(1, 1, 2, 'x=7'), flight(1, 1, 3, 'x=7')], 0),
            1,
            2,
            50,
        );
        expect(sent.map((r) => r.entry.arrived)).toEqual([50, 0]);
        expect(recordReplicationSend(sent, [flight(2, 2, 1)], 1).map((r) => r.ack?.send)).toEqual([
            undefined,
            undefined,
        ]);
        expect(recordReplicationSend(sent, [flight(2, 2, 1)], 2).map((r) => r.ack?.send)).toEqual([2, undefined]);
    });
});

it('stops the messages from both ends of a cut link before they meet', () => {
    for (const length of [60, 200, 500]) {
        const [a, b] = [
            { x: 0, y: 0 },
            { x: length, y: 0 },
        ];
        const [left, right] = [pointBeforeCut(a, b, true).x, pointBeforeCut(b, a, false).x];
        expect(left).toBeGreaterThan(0);
        expect(right - left).toBeGreaterThan(20);
        expect(right).toBeLessThan(length);
    }
});
