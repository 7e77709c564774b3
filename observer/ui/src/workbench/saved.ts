// Saves a learner's program in browser storage. When most of the program is replaced, for example by a reset, the old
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
const largeEditMin = 20; // In characters.

function replacesMost(before: string, after: string): boolean {
    const shorter = Math.min(before.length, after.length);
    let [start, end] = [0, 0];
    while (start < shorter && before[start] === after[start]) start++;
    while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end++;
    return before.length - start - end >= Math.max(largeEditMin, before.length / 2);
}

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

    /** Saves the code, and returns false if the browser could not store it. The stored code is archived first if it
     * is from another tab or author, or if the edit replaces most of it. */
    save(source: string, author: string): boolean {
        const stored = this.source;
        const reason = stored && this.reasonToArchive(stored, source, author);
        if (reason && !this.archive(stored, reason)) return false;
        this.shelf.setItem(`orrery-code-${this.id}`, source);
        this.shelf.setItem(`orrery-author-${this.id}`, author);
        this.known = this.source;
        return this.known === source;
    }

    archive(source: string, label: string): boolean {
        const older = this.versions.filter((version) => version.source !== source);
        if (older.length >= versionsMax) {
            // The oldest version makes room, unless it is the longest, so that scraps cannot push out a whole program.
            const oldest = older.pop() as Version;
            if (older.every((version) => version.source.length < oldest.source.length)) older.splice(-1, 1, oldest);
        }
        this.shelf.setItem(
            `orrery-versions-${this.id}`,
            JSON.stringify([{ label, time: Date.now(), source }, ...older]),
        );
        return this.versions[0]?.source === source;
    }

    private reasonToArchive(stored: string, source: string, author: string): string {
        if (stored !== this.known) return 'From another tab';
        if (author !== this.author) return 'Before the name changed';
        return replacesMost(stored, source) && this.versions[0]?.source !== stored ? 'Before a large edit' : '';
    }
}
