// The record of what each student has half done in this browser. What they have finished is in the observer's notebook.
//
// Each item, such as "step raft", holds one entry for each student. A write merges its entry into what is stored, and
// the later entry wins, so tabs, retries and imports can arrive in any order.
import { untrack } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import { isSameStudent } from '../model/student-name';
import { localStore, readStoredList, sessionStore, type ListedStorage } from '../platform/web-storage';

/** `file`: a saved notebook includes it. `tab`: it describes the tab's own cluster, so a tab prefers its own copy.
 * `work`: the student is told if it cannot be stored, and is asked whether other names that have it were theirs. */
const kinds = {
    step: ['file'],
    answer: ['file', 'work'],
    problem: [],
    streak: ['file', 'work'],
    attempt: ['file', 'work', 'tab'],
    settings: ['file', 'work'],
    moves: ['file', 'tab'],
    results: ['tab'],
    unsent: ['work'],
    last: ['file'],
    chosen: [],
    formerly: ['file'],
} satisfies Record<string, Trait[]>;

type Trait = 'file' | 'work' | 'tab';
type Kind = keyof typeof kinds;
export type Key = `${Kind} ${string}`;

export interface Entry {
    owner: string; // As it was typed, because the normal form of a name depends on the browser's Unicode tables.
    time: number; // The Unix time in milliseconds, or 0 for an entry from version 1.8 or earlier.
    value: unknown; // Null after a removal, which must win over older copies.
    claimed?: boolean; // This unnamed entry now belongs to a name.
}

const prefix = 'orrery-progress ';

export function hasTrait(key: string, trait: Trait): key is Key {
    return Object.entries<Trait[]>(kinds).some(
        ([kind, traits]) => key.startsWith(`${kind} `) && traits.includes(trait),
    );
}

const isEntry = (entry: Partial<Entry>): entry is Entry =>
    typeof entry.owner === 'string' && Number.isSafeInteger(entry.time);

const laterFirst = (a: Entry, b: Entry): number => b.time - a.time || Number(!!b.claimed) - Number(!!a.claimed);

/** Returns each student's latest entry, with the latest first. Of two equally late entries, the first one stays. */
export function mergeEntries(entries: readonly Entry[]): Entry[] {
    const sorted = [...entries].sort(laterFirst);
    return sorted.filter((entry) => entry === sorted.find(({ owner }) => isSameStudent(owner, entry.owner)));
}

export class ProgressRecord {
    /** Returns the current student's name. */
    student = (): string => '';
    private readonly unsaved = new SvelteMap<Key, Entry[]>(); // What the browser has refused to store.
    private readonly changes = new SvelteMap<string, number>();

    constructor(
        private readonly shared: ListedStorage,
        private readonly tab: ListedStorage,
        private readonly merge = mergeEntries,
    ) {}

    get hasUnsaved(): boolean {
        return [...this.unsaved].some(([key, entries]) => hasTrait(key, 'work') && entries.some(({ value }) => value));
    }

    /** Returns the student's value, or unnamed work that is newer. A value may come from a file, so check its type. */
    get(key: Key, student = this.student()): unknown {
        const isOwn = ({ owner }: Entry): boolean => isSameStudent(owner, student);
        const here = hasTrait(key, 'tab') ? this.read(this.tab, key).find(isOwn) : undefined;
        const visible = this.entries(key).filter((entry) => isOwn(entry) || isUnclaimed(entry));
        const [latest] = visible.sort((a, b) => laterFirst(a, b) || Number(isOwn(b)) - Number(isOwn(a)));
        return (latest?.claimed ? undefined : (here ?? latest)?.value) ?? undefined;
    }

    /** Like get(), but the caller runs again when any tab changes the value. */
    watch(key: Key): unknown {
        this.changes.get(prefix + key);
        return this.get(key);
    }

    /** Null removes the value. */
    set(key: Key, value: unknown, student?: string): void {
        untrack(() => {
            const owner = student ?? this.student();
            if (JSON.stringify(value) === JSON.stringify(this.get(key, owner) ?? null)) return;
            const time = Math.max(Date.now(), (this.entries(key)[0]?.time ?? 0) + 1); // The clock may have gone back.
            this.add(key, [{ owner, time, value }]);
        });
    }

    /** Merges entries, which may be outdated or already known. */
    add(key: Key, entries: readonly Entry[]): void {
        const known = this.entries(key);
        const fresh = this.merge([...known, ...entries]).filter((entry) => !known.includes(entry));
        if (fresh.length === 0) return;
        if (hasTrait(key, 'tab')) this.write(this.tab, key, fresh);
        this.unsaved.set(key, this.merge([...(this.unsaved.get(key) ?? []), ...fresh]));
        this.retry();
        this.announce(prefix + key);
    }

    retry(): void {
        for (const [key, entries] of this.unsaved) if (this.write(this.shared, key, entries)) this.unsaved.delete(key);
    }

    /** Tells the callers of watch() that the value under this key of the browser's storage has changed. */
    announce(storageKey: string): void {
        if (storageKey.startsWith(prefix)) this.changes.set(storageKey, (this.changes.get(storageKey) ?? 0) + 1);
    }

    keys(kind?: Kind): Key[] {
        const stored = this.shared.keys().flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []));
        const all = new Set([...(stored as Key[]), ...untrack(() => [...this.unsaved.keys()])]);
        return [...all].filter((key) => !kind || key.startsWith(`${kind} `));
    }

    entries(key: Key): Entry[] {
        return this.merge([...this.read(this.shared, key), ...(untrack(() => this.unsaved.get(key)) ?? [])]);
    }

    /** The names that have unfinished work. */
    owners(): string[] {
        const work = this.keys().flatMap((key) => (hasTrait(key, 'work') ? this.entries(key) : []));
        return work.filter(({ owner, value }) => owner && value).map(({ owner }) => owner);
    }

    /** Gives the unnamed work to `owner`, who has finished entering a name. */
    claim(owner: string): void {
        if (isSameStudent(owner, '')) return;
        for (const key of this.keys())
            for (const entry of this.entries(key).filter(isUnclaimed))
                this.add(key, [
                    { ...entry, owner },
                    { ...entry, value: null, claimed: true },
                ]);
    }

    /** Copies the work of `former` to a student who says that this was their own name. It replaces no later work. */
    copyFromFormerName(former: string, owner: string): void {
        for (const key of this.keys())
            for (const entry of this.entries(key))
                if (isSameStudent(entry.owner, former)) this.add(key, [{ ...entry, owner }]);
    }

    private read(storage: ListedStorage, key: Key): Entry[] {
        return readStoredList<Partial<Entry>>(storage, prefix + key).filter(isEntry);
    }

    private write(storage: ListedStorage, key: Key, entries: readonly Entry[]): boolean {
        const text = JSON.stringify(this.merge([...this.read(storage, key), ...entries]));
        storage.setItem(prefix + key, text);
        return storage.getItem(prefix + key) === text;
    }
}

const isUnclaimed = ({ owner, claimed }: Entry): boolean => !claimed && isSameStudent(owner, '');

export const browserRecord = new ProgressRecord(localStore, sessionStore);
