// A teacher's board that was written for version 1.3 keeps working.
import { expect, it } from 'vitest';
import { deliver, type Hand } from '../src/hand/hand';
import latest from '../src/stages/lamport-clock/hand/hand';
import type { LamportClock } from '../src/stages/lamport-clock/lamport-clock';
import { tryPuzzle } from './by-hand';

it('narrates a board that has `describe` instead of `explain`', async () => {
    const hand: Hand<LamportClock> = {
        reducer: latest.reducer,
        puzzles: latest.puzzles.map((puzzle) => ({ ...puzzle, startsOver: true })),
        describe: (_, after, before) => (after.held.length < before.held.length ? 'A message arrived.' : undefined),
    };
    const { lesson, story } = await tryPuzzle('lamport-clock', hand, 'skip', ['do n1 send n2 news', deliver()]);
    expect(story).toContain('A message arrived.');
    expect(lesson).not.toBe('');
});
