import { expect, it } from 'vitest';
import { isRunning } from '../src/hand/state';
import hand from '../src/stages/heartbeat/hand/hand';
import {
    cutLink,
    isSuspected,
    repairLink,
    serverA,
    serverB,
    serversOf,
    setTimeoutTo,
    silenceNs,
    longSilenceNs,
    type State,
} from '../src/stages/heartbeat/hand/servers';
import { monitor } from '../src/stages/heartbeat/heartbeat';
import type { NodeView } from '../src/wire/gen/heartbeat_pb';
import { testRandomMoves, testSolutions, tryPuzzle } from './by-hand';

const lab = 'heartbeat';

testSolutions(lab, hand);

it('says that a paused server is not sending heartbeats', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'same-verdict', [`kill n${serverA}`, `pause n${serverB}`]);
    expect(nearMiss).toBe('Neither server is sending heartbeats.');
});

it('accepts the same verdict with the roles and the order reversed', async () => {
    const { lesson, story } = await tryPuzzle(lab, hand, 'same-verdict', [cutLink(serverA), `kill n${serverB}`]);
    expect(lesson, story).not.toBe('');
});

it('does not take a crash and a restart for a false positive', async () => {
    const { lesson } = await tryPuzzle(lab, hand, 'false-positive', [`kill n${serverA}`, `restart n${serverA}`]);
    expect(lesson).toBe('');
});

const afterSilence = (line: string) => (s: State) => (silenceNs(s, serverA) >= longSilenceNs ? line : undefined);
const briefCut = [cutLink(serverA), afterSilence(repairLink(serverA))];

it.each([
    ['really crashed', [`kill n${serverA}`, afterSilence(`restart n${serverA}`), setTimeoutTo(8)]],
    ['goes unnoticed', briefCut],
    ['would not tolerate', [...briefCut, setTimeoutTo(2)]],
])('gives no credit for the timeout, and says "%s"', async (reason, moves) => {
    const { nearMiss, story } = await tryPuzzle(lab, hand, 'tolerate', [
        setTimeoutTo(30),
        ...moves,
        `kill n${serverB}`,
    ]);
    expect(nearMiss, story).toContain(reason);
});

it('accepts a crash first, and a cut link as the pause', async () => {
    const { lesson, story } = await tryPuzzle(lab, hand, 'tolerate', [
        setTimeoutTo(8),
        `kill n${serverB}`,
        ...briefCut,
    ]);
    expect(lesson, story).not.toBe('');
});

testRandomMoves(lab, hand, {
    count: 30,
    moves: (s) => [
        ...serversOf(s).flatMap((node) => [cutLink(node), repairLink(node)]),
        ...(isRunning(s, monitor) ? [setTimeoutTo(2), setTimeoutTo(8)] : []),
    ],
    async check(cluster) {
        for (const { peer, suspectedBy } of (await cluster.views<NodeView>()).get(monitor)?.peers ?? [])
            expect(isSuspected(cluster.s, peer)).toBe((suspectedBy & 1) === 1);
    },
});
