// Finds a learner's programs and chosen language in browser storage. Pages without the editor also need these.
import { create } from '@bufbuild/protobuf';
import { localStore } from '../model/web-storage';
import { NotebookEntrySchema, type NotebookEntry } from '../wire/gen/lab_pb';
import { languages, type Language } from './languages';

export interface Named {
    name: string;
    series: string;
}

/** Returns the end of a program's storage keys. Assignments in the same series share one program in each language. */
export const programId = ({ name, series }: Named, language?: Language): string =>
    (series || name) + (language === 'python' ? '.py' : '');

/** Returns the language that was chosen for an assignment. A new assignment follows the latest choice. */
export function savedLanguage(assignment: Named): Language {
    const hasJavaScript = localStore.getItem(`orrery-code-${programId(assignment, 'javascript')}`) !== null;
    const fallback = hasJavaScript ? 'javascript' : localStore.getItem('orrery-language');
    return (localStore.getItem(`orrery-language-${programId(assignment)}`) ?? fallback) === 'python'
        ? 'python'
        : 'javascript';
}

export function saveLanguage(assignment: Named, language: Language): void {
    for (const key of ['orrery-language', `orrery-language-${programId(assignment)}`])
        localStore.setItem(key, language);
}

/** The current code of each programming assignment, for the file that a student hands in. */
export function draftEntries(assignments: readonly Named[]): NotebookEntry[] {
    const now = BigInt(Date.now()) * 1_000_000n;
    return assignments.flatMap((assignment) => {
        // Grading takes the last draft.
        const order: Language[] =
            savedLanguage(assignment) === 'python' ? ['javascript', 'python'] : ['python', 'javascript'];
        return order.flatMap((language) => {
            const id = programId(assignment, language);
            const source = localStore.getItem(`orrery-code-${id}`);
            const owner = localStore.getItem(`orrery-author-${id}`) ?? '';
            const entry = { lab: assignment.name, exercise: 'draft', attempt: {}, owner, wallNs: now };
            const languageVersion = languages[language].version;
            return source
                ? [create(NotebookEntrySchema, { ...entry, program: source, language, languageVersion })]
                : [];
        });
    });
}
