// Whose code the editor shows after the name has changed.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Drafts } from '../src/workbench/drafts';

// The observer is tested with the same pairs of an earlier and a later name.
const corrections = JSON.parse(
    readFileSync(`${process.env.ORRERY_ROOT ?? '../..'}/tests/labs/name-corrections.json`, 'utf8'),
) as [string, string, boolean][];
const assignment = { name: 'echo', series: '' };

function newDrafts(items = new Map<string, string>(), isFull = () => false): Drafts {
    return new Drafts({
        getItem: (key) => items.get(key) ?? null,
        setItem: (key, value) => void (isFull() || items.set(key, value)),
    });
}

describe('a change of name', () => {
    it.each(corrections)('from %s to %s keeps the code: %s', (earlier, later, isCorrection) => {
        const drafts = newDrafts();
        drafts.save('echo.py', { owner: '', source: 'the first evening', time: 1 }, undefined);
        drafts.save('echo.py', { owner: earlier, source: 'a week of work', time: 2 }, undefined);
        drafts.claim([assignment], earlier);
        expect(drafts.current('echo.py', later)?.source).toBe(isCorrection ? 'a week of work' : undefined);
        expect(drafts.versions('echo.py', later).map(({ source }) => source)).toEqual(
            isCorrection ? ['the first evening'] : [],
        );
        if (isCorrection) expect(drafts.language(assignment, later)).toBe('python');
    });

    it('gives unnamed code to the first name, also as version 1.4 stored it', () => {
        const drafts = newDrafts(new Map([['orrery-code-echo', 'unnamed']]));
        for (const replaced of ['', 'Ada', 'Ben']) drafts.claim([assignment], replaced);
        expect(['Ada', 'Ben', ''].map((name) => drafts.current('echo', name)?.source)).toEqual([
            'unnamed',
            undefined,
            undefined,
        ]);
    });

    it('loses no code when the storage is full', () => {
        const drafts = newDrafts(new Map([['orrery-code-echo', 'unnamed']]), () => true);
        drafts.claim([assignment], 'Ada');
        expect(drafts.current('echo', 'Ada')?.source).toBe('unnamed');
    });
});
