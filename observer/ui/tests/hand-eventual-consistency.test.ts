import { expect, it } from 'vitest';
import { deliver, type Move } from '../src/hand/hand';
import hand from '../src/stages/eventual-consistency/hand/hand';
import { copyAt, includedLikes, like, replicas, sync, total } from '../src/stages/eventual-consistency/hand/history';
import { carry } from '../src/stages/eventual-consistency/hand/puzzles';
import { decodeText } from '../src/stages/eventual-consistency/key-state';
import type { NodeView } from '../src/wire/gen/eventual_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';
import { boldIn } from './drawn-board';

const lab = 'eventual-consistency';

testSolutions(lab, hand);

it('says that a smaller total loses if it was written earlier', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'backward', [like(2), like(1), like(1), ...carry(2, 1)]);
    expect(nearMiss).toContain('written earlier');
});

it('accepts a total that falls because of a write that another replica passed on', async () => {
    const moves = [like(3), like(3), like(3), like(1), ...carry(1, 2), ...carry(2, 3)];
    const { lesson, story } = await tryPuzzle(lab, hand, 'backward', moves);
    expect(lesson, story).toContain('from 3 to 1');
    expect(story).toContain('That discards 3 likes.');
});

it('accepts a like that spreads without raising the total', async () => {
    const { lesson, story } = await tryPuzzle(lab, hand, 'spread', [like(3), like(2), ...carry(2, 3)]);
    expect(lesson, story).toContain('stale read');
});

it('counts a state that was sent twice as a duplicate', async () => {
    const once = [like(1, 'likes'), like(2, 'likes'), ...carry(1, 2)];
    const spread = [...carry(2, 1), ...carry(2, 3)];
    expect((await tryPuzzle(lab, hand, 'g-counter', [...once, ...spread])).nearMiss).toContain('twice');
    expect((await tryPuzzle(lab, hand, 'g-counter', [...once, ...carry(1, 2), ...spread])).lesson).toContain('CRDT');
});

it('says why equal totals have not converged', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'wrong-total', [like(1), ...carry(1, 2), like(3)]);
    expect(nearMiss).toContain('their timestamps differ');
});

it('lets the replicas take turns in any order, even after a false start', async () => {
    const early = [like(1), like(3)];
    const { nearMiss } = await tryPuzzle(lab, hand, 'take-turns', early);
    expect(nearMiss).toContain('before replica C heard');
    const moves = [...early, ...carry(3, 2), like(2), ...carry(2, 1), like(1), ...carry(1, 2), ...carry(2, 3)];
    const { lesson, story } = await tryPuzzle(lab, hand, 'take-turns', moves);
    expect(lesson, story).toContain('coordination');
});

it('gives the receiver a reason for every delivery, even if nothing changes', async () => {
    const cluster = await Cluster.start(lab, hand);
    const reasonAfter = async (...moves: Move<typeof cluster.s.stage>[]): Promise<string | undefined> => {
        await cluster.make(...moves);
        const since = cluster.s.commands.at(-1)?.event ?? 0;
        return cluster.s.accounts.findLast(({ at, event }) => at === 'n2' && event > since)?.headline;
    };
    expect(await reasonAfter(...carry(1, 2))).toBe('No change');
    expect(await reasonAfter(like(1), like(2), ...carry(1, 2))).toBe('Lost update');
    expect(await reasonAfter(...carry(3, 2))).toBe('No change');
    expect(await reasonAfter(...carry(2, 3), like(3), ...carry(3, 2))).toBe('Updated');
    expect(await reasonAfter(...carry(2, 1), like(2, 'likes'), ...carry(1, 2))).toBe('No change');
    expect(await reasonAfter(like(1, 'likes'), ...carry(1, 2))).toBe('Merged');
    expect(await reasonAfter(sync(1, 2), deliver({}, '--duplicate'))).toBe('Duplicate');
    // The other counter's lost update must not be blamed on the G-counter.
    expect(await reasonAfter(like(2), like(1), like(1, 'likes'), ...carry(1, 2))).toBe('Merged');
});

testRandomMoves(lab, hand, {
    moves: (s) => [
        ...replicas.flatMap((node) => [like(node), like(node, 'likes')]),
        ...replicas.flatMap((from) => replicas.filter((to) => to !== from).map((to) => sync(from, to))),
        ...s.held.flatMap(({ from, to }) =>
            (['', '--drop', '--duplicate'] as const).map((how) => deliver({ from, to }, how)),
        ),
    ],
    async check(cluster, html) {
        const { stage } = cluster.s;
        for (const [node, { keys }] of await cluster.views<NodeView>()) {
            const own = (key: string): number => Number(keys.find((one) => decodeText(one.key) === key)?.number ?? 0);
            const { plain } = copyAt(stage, node);
            const shown = [
                total(plain),
                includedLikes(stage, plain).length,
                ...boldIn(html, `data-place="n${node}"`, 'p').map(Number),
            ];
            expect(shown).toEqual([own('plain'), own('plain'), own('likes')]);
        }
    },
});
