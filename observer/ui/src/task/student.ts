// Saves the student's name in the notebook. Web storage holds the name until that write completes.
import { localStore } from '../model/web-storage';
import type { Session } from '../model/session.svelte';

const unsavedKey = 'orrery-unsaved-name';
const prefix = 'name:'; // The prefix distinguishes an empty name from a missing value.

export async function saveStudentName(session: Session, student: string): Promise<void> {
    localStore.setItem(unsavedKey, prefix + student);
    try {
        await session.rename(student);
        await session.notebookFile?.(''); // Wait until the notebook has been written to IndexedDB.
        if (localStore.getItem(unsavedKey) === prefix + student) localStore.setItem(unsavedKey, '');
    } catch (error) {
        session.say(`Your name was not saved: ${error instanceof Error ? error.message : String(error)}`, true);
    }
}

/** Finishes a change of name that a reload interrupted. */
export function savePendingStudentName(session: Session): void {
    const unsaved = localStore.getItem(unsavedKey);
    if (unsaved && !session.carried)
        void saveStudentName(session, unsaved.slice(prefix.length)).then(() => session.loadLabs());
}
