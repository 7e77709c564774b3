// Near misses and other solutions in the Real model tabs. They need the model that the extended suite downloads.
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import attention from '../src/stages/attention/hand/hand';
import { chooseHead, setWindow, toggleSwap, type as retype } from '../src/stages/attention/hand/reading';
import { setAttention, type } from '../src/stages/tokenization-embeddings/hand/comparison';
import embeddings from '../src/stages/tokenization-embeddings/hand/hand';
import { tryPuzzle } from './by-hand';

const cache = join(process.env.ORRERY_BUILD ?? '', 'cache');

describe('the real model', () => {
    beforeAll(() => void vi.stubEnv('XDG_CACHE_HOME', cache));
    afterAll(() => void vi.unstubAllEnvs());

    it.each([
        ['values', 'nearMiss', 'exchanges two arcs', [toggleSwap('keys', [3, 8])]],
        ['keys', 'nearMiss', 'almost equal', [toggleSwap('keys', [4, 5]), toggleSwap('values', [4, 5])]],
        ['keys', 'lesson', 'key-value pairs', [toggleSwap('values', [2, 8]), toggleSwap('keys', [2, 8])]],
        ['keys', 'story', 'of its attention to “.”', [chooseHead(2, 10)]],
        [
            'pronoun',
            'story',
            /head 2, “she” gives .* to “anna”/,
            [chooseHead(5, 2), retype('Anna said she was tired.')],
        ],
        ['window', 'nearMiss', 'still see', [setWindow(4)]],
        ['window', 'lesson', 'nearer noun', [setWindow(2)]],
        ['window', 'story', 'guesses “french”', [setWindow(1), retype('I grew up in France, so I speak _.')]],
        ['row', 'nearMiss', 'similarity of 0.5', [type(2, '1738')]],
        ['split', 'story', 'is row 16876', [type(2, 'strawberry')]],
        ['row', 'story', '0.50 to “huge”', [type(2, 'elephant')]],
        ['row', 'story', 'Only one of the 5 tokens', [type(2, 'king - man + woman')]],
        ['row', 'lesson', 'opposites', [type(2, 'tiny')]],
        ['fool', 'nearMiss', 'right before', [type(2, 'We sat on the river bank after they approved my loan.')]],
        ['fool', 'lesson', 'outweighed', [type(2, 'We swam in the river and the muddy bank approved my loan.')]],
        ['identical', 'nearMiss', 'lowercasing', [type(2, 'WE fished from the river bank.')]],
        ['identical', 'lesson', 'position', [type(2, 'I got cash from the bank.'), setAttention(false)]],
    ] as const)('%s: the %s says %s', async (name, part, expected, moves) => {
        const puzzle = [...attention.puzzles, ...embeddings.puzzles].find((other) => other.name === name)!;
        const [lab, hand] = attention.puzzles.some((own) => own === puzzle)
            ? ['attention', attention]
            : ['tokenization-embeddings', embeddings];
        const attempt = await tryPuzzle(lab, hand, name, [puzzle.setup!, ...moves]);
        expect(attempt[part], attempt.story).toMatch(expected);
    });
});
