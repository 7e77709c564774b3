// How the DistilBERT boards edit and send the learner's text. These tests need no model.
import { expect, it } from 'vitest';
import { makeBlank } from '../src/stages/attention/hand/reading';
import type { State } from '../src/stages/shared/real-model/model';
import { shellQuote } from '../src/stages/shared/user-text';

/** Vertical bars separate the tokens and the spaces of `marked`. Positions count both, starting at 1. */
function reading(marked: string, blank: number, guesses: string[]): State {
    let at = 0;
    const tokens = `|${marked}`.split('|').map((text) => ({ wordStart: at, wordEnd: (at += Buffer.byteLength(text)) }));
    const prediction = { text: marked.replaceAll('|', ''), tokens, blank, guesses: guesses.map((text) => ({ text })) };
    return { stage: { reading: { prediction, head: {} } } } as unknown as State;
}

it.each([
    ['Go| |_| |now', 3, ['', 'away'], 1, '_ … now'],
    ['Go| |_| |now', 3, [',', '', 'away'], 5, 'Go … _'],
    ['Café| |___| |now|.', 3, ['opens'], 5, 'Café opens _.'],
    ['user|_|name| |is| |[MASK]', 7, ['empty'], 5, 'user_name _ empty'],
    ['user|_|name| |is', 0, [], 1, '[MASK]_name is'],
])('moves the blank of %s without using a runner-up', (marked, blank, guesses, position, expected) => {
    expect(makeBlank(position)(reading(marked, blank, guesses))).toContain(`'text=${expected}'`);
});

it('removes invisible characters from pasted text, but keeps spaces and joiners', () => {
    expect(shellQuote('\ufeffa\u200bb\u2028c\u202e\u0007\u{e0041}\td\u200de')).toBe("'ab c\td\u200de'");
});
