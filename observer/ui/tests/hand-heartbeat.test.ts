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

testRandomMoves(lab, hand, {
    count: 30,
    moves: (s) => [
        ...serversOf(s).flatMap((node) => [cutLink(node), repairLink(node)]),
        ...(isRunning(s, monitor) ? [setTimeoutTo(2), setTimeoutTo(5)] : []),
    ],
    async check(cluster) {
        for (const { peer, suspectedBy } of (await cluster.views<NodeView>()).get(monitor)?.peers ?? [])
            expect(isSuspected(cluster.s, peer)).toBe((suspectedBy & 1) === 1);
    },
});
