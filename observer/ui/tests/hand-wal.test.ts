import { expect, it } from 'vitest';
import { isRunning } from '../src/hand/state';
import {
    checkpoint,
    cutPower,
    increment,
    keys,
    kill,
    node,
    restart,
    restartAndCutPower,
    restartWith,
    sync,
    writesIn,
} from '../src/stages/wal/hand/database';
import hand from '../src/stages/wal/hand/hand';
import type { NodeView } from '../src/wire/gen/kv_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';
import { boldIn, drawBoard } from './drawn-board';

const lab = 'wal';
const [x, y] = [increment('x'), increment('y')];

testSolutions(lab, hand);

it('says that killing the process loses nothing', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'lose', [x, kill, restart]);
    expect(nearMiss).toContain('does not erase');
});

it('loses the page cache of a killed database to a later power failure', async () => {
    const { lesson, story } = await tryPuzzle(lab, hand, 'lose', [x, kill, restartAndCutPower, restart]);
    expect(lesson, story).toContain('was told x = 1');
});

it('says that a write after the checkpoint still needs an fsync', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'checkpoint', [x, checkpoint, y, cutPower, restart]);
    expect(nearMiss).toContain('erased y = 1');
});

it('accepts a short recovery of one key under another sync policy', async () => {
    const moves = [restartWith('each'), x, x, checkpoint, x, cutPower, restart];
    const { lesson, story } = await tryPuzzle(lab, hand, 'checkpoint', moves);
    expect(lesson, story).not.toBe('');
});

it('does not credit one fsync for writes to a single page', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'one-fsync', [x, x, x, sync, cutPower, restart]);
    expect(nearMiss).toContain('only one of the two');
});

it('does not credit a checkpoint as a single fsync', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'one-fsync', [x, y, checkpoint, cutPower, restart]);
    expect(nearMiss).toContain('syncs the data file');
});

it('does not credit a change of the setting as a kill, and reports the fsync that it causes', async () => {
    const { nearMiss, story } = await tryPuzzle(lab, hand, 'redo', [x, restartWith('each')]);
    expect(nearMiss).toContain('have not killed');
    expect(story).toContain('calls fsync on its log when it starts');
});

it('notices an arrow or a reason whose place is not on the board', async () => {
    const explain = () => ({ at: 'attic', trips: [{ from: 'log/99', to: 'cellar', label: 'x' }] });
    const cluster = await Cluster.start(lab, { ...hand, explain });
    await cluster.make(x);
    const { missing } = await drawBoard(lab, hand, cluster.s, 0);
    expect(new Set(missing)).toEqual(new Set(['cellar', 'the reason at attic']));
});

let expected: string[] | undefined; // What the picture says that the next recovery will find.

testRandomMoves(lab, hand, {
    count: 120,
    moves(s) {
        if (!isRunning(s, node)) return [];
        const isManual = s.stage.stores[node]?.sync === 'manual';
        return [
            x,
            y,
            x,
            y,
            checkpoint,
            cutPower,
            ...(isManual ? [sync, restartWith('each')] : [restartWith('manual'), restartWith('manual')]),
        ];
    },
    async check(cluster, html) {
        const store = cluster.s.stage.stores[node];
        if (!isRunning(cluster.s, node)) {
            const drawn = writesIn(store).filter(({ fate }) => fate === 'durable' || fate === 'written');
            expected = keys.map((key) => drawn.findLast(({ change }) => change?.key === key)?.change?.value ?? '0');
            return;
        }
        const entries = (await cluster.views<NodeView>()).get(node)?.pages.flatMap((page) => page.entries) ?? [];
        const text = new TextDecoder();
        const own = keys.map((key) => text.decode(entries.find((entry) => text.decode(entry.key) === key)?.value));
        for (const [i, key] of keys.entries())
            expect(boldIn(html, `data-place="page ${key}"`, 'div')).toEqual([`${key} = ${own[i]}`]);
        expect(expected ?? own).toEqual(own);
        const { recovery } = cluster.s.stage;
        expect(recovery?.steps.flatMap(({ redone }) => redone).length).toBe(recovery?.redone);
        expected = undefined;
    },
});
