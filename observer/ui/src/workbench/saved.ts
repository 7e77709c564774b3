// Saves a learner's program in browser storage. When the whole program is replaced, for example by a reset, the old
// code is kept as an earlier version.
import { localStore, readStoredList, type SafeStorage } from '../model/web-storage';
import { programId, type Named } from './drafts';
import type { Language } from './languages';

export interface Version {
    label: string;
    time: number; // Unix time in milliseconds.
    source: string;
}

const versionsMax = 10;

export class SavedProgram {
    private readonly id: string;
    private known: string | null; // The source code that this tab last read or saved.

    constructor(
        assignment: Named,
        language: Language,
        private readonly shelf: SafeStorage = localStore,
    ) {
        this.id = programId(assignment, language);
        this.known = this.source;
    }

    get source(): string | null {
        return this.shelf.getItem(`orrery-code-${this.id}`);
    }

    /** The name of the student who last edited the code. */
    get author(): string {
        return this.shelf.getItem(`orrery-author-${this.id}`) ?? '';
    }

    /** Newest first. */
    get versions(): Version[] {
        return readStoredList<Version>(this.shelf, `orrery-versions-${this.id}`);
    }

    /** Returns the code if another tab has changed it since this tab last looked. */
    takeNewer(): string | undefined {
        const [before, now] = [this.known, this.source];
        this.known = now;
        return now === null || now === before ? undefined : now;
    }

    /** Saves the code, and returns false if the browser could not store it. Code from another tab or author is archived
     * first. */
    save(source: string, author: string): boolean {
        const stored = this.source;
        const reason =
            stored !== this.known ? 'From another tab' : author !== this.author ? 'Before the name changed' : '';
        if (stored && reason && !this.archive(stored, reason)) return false;
        this.shelf.setItem(`orrery-code-${this.id}`, source);
        this.shelf.setItem(`orrery-author-${this.id}`, author);
        this.known = this.source;
        return this.known === source;
    }

    archive(source: string, label: string): boolean {
        const older = this.versions.filter((version) => version.source !== source).slice(0, versionsMax - 1);
        this.shelf.setItem(
            `orrery-versions-${this.id}`,
            JSON.stringify([{ label, time: Date.now(), source }, ...older]),
        );
        return this.versions[0]?.source === source;
    }
}
