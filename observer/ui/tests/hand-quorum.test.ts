import { expect, it } from 'vitest';
import { deliver } from '../src/hand/hand';
import { isRunning } from '../src/hand/state';
import hand from '../src/stages/quorum/hand/hand';
import { readFrom, writeTo } from '../src/stages/quorum/hand/puzzles';
import {
    isWaiting,
    read,
    reader,
    setR,
    setRepair,
    setW,
    timeout,
    write,
    writer,
} from '../src/stages/quorum/hand/register';
import { quorum } from '../src/stages/quorum/quorum';
import type { NodeView } from '../src/wire/gen/quorum_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';
import { boldIn } from './drawn-board';

const lab = 'quorum';

testSolutions(lab, hand);

it('says where two majorities overlapped', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'stale-read', [...writeTo(1, 2), ...readFrom(2, 3)]);
    expect(nearMiss).toContain('overlapped at replica B');
});

it('does not accept reads that go backward because the quorums are too small', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'backward', [
        setR(1),
        ...writeTo(1),
        ...readFrom(1),
        ...readFrom(2),
    ]);
    expect(nearMiss).toContain('R + W was not more than N');
});

it('accepts reads that go backward with W = 3 and R = 1', async () => {
    const moves = [setW(3), setR(1), ...writeTo(3), ...readFrom(3), ...readFrom(1)];
    const { lesson, story } = await tryPuzzle(lab, hand, 'backward', moves);
    expect(lesson, story).toContain('v2 and then v1');
});

it('credits read repair only for a later read that relies on it', async () => {
    const moves = [setRepair(true), ...writeTo(1), ...readFrom(1, 2, 2), ...readFrom(1, 2)];
    expect((await tryPuzzle(lab, hand, 'read-repair', moves)).nearMiss).toContain('did not have v2');
});

it('does not let a finished read delay a repair', async () => {
    const moves = [...writeTo(3), ...readFrom(1, 2), setRepair(true), ...readFrom(3, 2, 2), ...readFrom(2, 1, 1)];
    const { lesson, story } = await tryPuzzle(lab, hand, 'read-repair', moves);
    expect(lesson, story).toContain('could not go backward');
});

it('does not credit a read that survived two crashes by luck', async () => {
    const moves = [...writeTo(1, 3), 'kill n1', 'kill n2', setR(1), ...readFrom(3)];
    expect((await tryPuzzle(lab, hand, 'two-crashes', moves)).nearMiss).toContain('That was luck');
});

it('does not say that a replica with a full disk stored a value', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make('disk n1 --full', ...writeTo(1, 2));
    expect(cluster.s.stage.stored).toEqual({ 1: 'v1', 2: 'v2', 3: 'v1' });
    expect(cluster.story).not.toContain('Replica A stored');
});

it('fails the requests of a killed coordinator in every view, and no others', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(write, read, `kill n${writer}`);
    expect(cluster.fold(quorum).requests.map(({ failed }) => failed)).toEqual([false, true, false]);
});

testRandomMoves(lab, hand, {
    count: 120,
    moves: (s) => [
        isWaiting(s.stage, writer) ? timeout(writer) : write,
        isWaiting(s.stage, reader) ? timeout(reader) : read,
        ...(isRunning(s, writer) ? [setW((s.stage.w % 3) + 1)] : []),
        ...(isRunning(s, reader) ? [setR((s.stage.r % 3) + 1), setRepair(!s.stage.repairs)] : []),
        ...s.held.flatMap(({ from, to }) =>
            Array.from({ length: 4 }, (_, i) => deliver({ from, to }, i ? '' : '--drop')),
        ),
    ],
    async check(cluster, html) {
        const { stage } = cluster.s;
        for (const [node, { keys, w, r }] of await cluster.views<NodeView>()) {
            const numbers =
                keys[0]?.versions.map(({ value }) => Number(new TextDecoder().decode(value).slice(1))) ?? [];
            if (node === writer) expect(stage.w).toBe(w);
            else if (node === reader) expect(stage.r).toBe(r);
            else expect(boldIn(html, `data-place="n${node}"`, 'p')).toEqual([`v${Math.max(...numbers)}`]);
        }
    },
});
