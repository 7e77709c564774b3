// Decides whether two spellings name the same student.

/** Normalizes a student's name for comparison. This must match observer/storage/student_name.c. */
export const foldName = (name: string): string =>
    name
        .normalize('NFKC')
        .toLowerCase()
        .replaceAll('i\u0307', 'i')
        .toUpperCase()
        .normalize('NFKC')
        .replace(/[^\p{L}\p{M}\p{N}\p{So}]|\p{Default_Ignorable_Code_Point}|\u02bc/gu, '');

export const isSameStudent = (a: string, b: string): boolean => foldName(a) === foldName(b);

const wordLettersMin = 3;
const nameLettersMin = 5;

/** One letter was added, left out or replaced, or two neighbors were swapped. */
function isTypo(one: string, other: string): boolean {
    const [a, b] = [Array.from(one), Array.from(other)];
    if (Math.min(a.length, b.length) < wordLettersMin) return false;
    let at = 0;
    while (at < a.length && a[at] === b[at]) at++;
    if (/\d/.test(`${a[at] ?? ''}${b[at] ?? ''}`)) return false;
    const restMatches = (skipA: number, skipB: number): boolean =>
        a.slice(at + skipA).join('') === b.slice(at + skipB).join('');
    const isSwapped = a[at] === b[at + 1] && a[at + 1] === b[at];
    // Another initial or another vowel usually makes another name, as in Wang, Yang and Wong.
    const makesOtherName = (at === 0 ? /^[A-Z]{2}$/ : /^[AEIOUY]{2}$/).test(`${a[at] ?? ''}${b[at] ?? ''}`);
    return (
        restMatches(1, 0) ||
        restMatches(0, 1) ||
        (restMatches(1, 1) && !makesOtherName) ||
        (isSwapped && restMatches(2, 2))
    );
}

/** Whether `name` has every word of `earlier`, apart from a typo in each. This must match
 * observer/storage/name_correction.c. */
export function correctsName(name: string, earlier: string): boolean {
    const wordsOf = (text: string): string[] => text.split(' ').map(foldName).filter(Boolean);
    const [unused, old] = [wordsOf(name), wordsOf(earlier)];
    const allowsTypos = [unused, old].some((words) => Array.from(words.join('')).length >= nameLettersMin);
    for (const word of old) {
        const match = unused.findIndex((other) => other === word || (allowsTypos && isTypo(word, other)));
        if (match < 0) return false;
        unused.splice(match, 1);
    }
    return old.length > 0;
}
