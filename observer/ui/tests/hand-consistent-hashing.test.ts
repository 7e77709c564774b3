import { expect, it } from 'vitest';
import { isRunning } from '../src/hand/state';
import hand from '../src/stages/consistent-hashing/hand/hand';
import { join, leave, read, useModulo, useRing } from '../src/stages/consistent-hashing/hand/migration';
import { ringMembers } from '../src/stages/consistent-hashing/hashing';
import { decodeText, listKeys } from '../src/stages/consistent-hashing/keys';
import type { NodeView } from '../src/wire/gen/hashing_pb';
import { testRandomMoves, testSolutions, tryPuzzle } from './by-hand';

const lab = 'consistent-hashing';

testSolutions(lab, hand);

it('says that hash mod N shares the keys but also moves others', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'virtual-nodes', [join(4), join(5), leave(1)]);
    expect(nearMiss).toContain('moved between servers that had not changed');
});

it('accepts virtual nodes that are chosen last, and another server', async () => {
    const { lesson, story } = await tryPuzzle(lab, hand, 'virtual-nodes', [join(5), join(4), useRing(100), leave(1)]);
    expect(lesson, story).toContain('A owned several ranges');
});

it.each([
    ['ring', [leave(2), leave(3), join(2)], 'nowhere else'],
    ['one-heir', [useRing(1), leave(1)], 'went to B'],
])('gives no credit for a trivial answer to %s', async (name, moves, reason) => {
    expect((await tryPuzzle(lab, hand, name, moves)).nearMiss).toContain(reason);
});

testRandomMoves(lab, hand, {
    count: 40,
    moves(s) {
        const [c] = s.stage.clusters;
        const members = ringMembers(c!);
        if (c!.members.some((node) => !isRunning(s, node))) return [read('user:3'), read('user:7')];
        const changes = c!.members.flatMap((node) =>
            !members.includes(node) ? join(node) : members.length > 1 ? leave(node) : [],
        );
        return [...changes, useModulo, useRing(1), useRing(100), read('user:7')];
    },
    async check(cluster) {
        const views = await cluster.views<NodeView>();
        const keys = listKeys(cluster.s.stage.clusters[0]!.keys);
        for (const [node, own] of views) {
            const shown = keys.filter(({ holders }) => holders.includes(node)).map(({ name }) => name);
            expect(shown.sort()).toEqual(own.held.map(({ key }) => decodeText(key)).sort());
        }
    },
});
