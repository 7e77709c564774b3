// The file system of the observer in a browser tab. A file is either held in memory or read on demand from a source.

/** File contents outside memory, such as a Blob or a download. Reads are synchronous, because C code cannot await. */
export interface Source {
    size: number;
    read: (from: number, to: number) => Uint8Array;
    blob?: Blob; // Set if the contents are available as a Blob.
}

const readAheadBytes = 1 << 20; // Reading ahead helps because recordings are scanned in many small reads.
const initialCapacity = 1 << 12;
const pageSize = 1 << 20; // Files are stored in pages of this size, so that appending never copies a whole file.

let lastInode = 0;

function concatBytes(parts: Uint8Array[]): Uint8Array {
    if (parts.length === 1 && parts[0]) return parts[0];
    const all = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
    let at = 0;
    for (const part of parts) {
        all.set(part, at);
        at += part.length;
    }
    return all;
}

export class File {
    /** Identifies the file independently of its path. */
    readonly inode = ++lastInode;
    size: number;
    /** Increases with every modification. */
    version = 0;
    /** The lowest offset that has changed since the last call to markSaved(). */
    changedFrom = Infinity;
    private pages: Uint8Array<ArrayBuffer>[] | undefined; // Only the last page may be shorter than pageSize.
    private cache: { from: number; bytes: Uint8Array } | undefined;

    constructor(
        private source?: Source,
        public changed: number = Date.now(),
    ) {
        this.size = source?.size ?? 0;
    }

    get memoryBytes(): number {
        return (this.pages ?? []).reduce((sum, page) => sum + page.length, 0) + (this.cache?.bytes.length ?? 0);
    }

    /** Copies bytes from offset `at` into the buffer, and returns how many were copied. */
    read(at: number, into: Uint8Array): number {
        const n = Math.max(0, Math.min(into.length, this.size - at));
        // The last piece stays cached, so reading a large file at once would keep a second copy of it.
        for (let done = 0; done < n; done += readAheadBytes)
            into.set(this.slice(at + done, at + Math.min(n, done + readAheadBytes)), done);
        return n;
    }

    write(at: number, bytes: Uint8Array): void {
        this.reserve(at + bytes.length);
        const from = Math.min(at, this.size);
        for (const part of this.pageViews(from, at)) part.fill(0);
        let done = 0;
        for (const part of this.pageViews(at, at + bytes.length)) part.set(bytes.subarray(done, (done += part.length)));
        this.size = Math.max(this.size, at + bytes.length);
        this.markChanged(from);
    }

    resize(size: number): void {
        if (size === this.size) return;
        this.reserve(size);
        const least = Math.min(size, this.size);
        for (const part of this.pageViews(least, size)) part.fill(0);
        this.size = size;
        this.markChanged(least);
    }

    /** Returns a read-only view that is valid until the next write. */
    slice(from = 0, to = this.size): Uint8Array {
        if (this.pages) return concatBytes(this.pageViews(from, Math.min(to, this.size)));
        if (!this.source) return new Uint8Array();
        const cache = this.cache;
        if (cache && from >= cache.from && to <= cache.from + cache.bytes.length)
            return cache.bytes.subarray(from - cache.from, to - cache.from);
        const bytes = this.source.read(from, Math.min(this.size, Math.max(to, from + readAheadBytes)));
        this.cache = { from, bytes };
        return bytes.subarray(0, to - from);
    }

    /** Returns a copy of the bytes from offset `from` to the end. */
    copy(from: number): Uint8Array<ArrayBuffer> {
        return new Uint8Array(this.slice(from));
    }

    /** Returns a snapshot of the whole file. */
    blob(): Blob {
        return (
            this.source?.blob ??
            new Blob(this.pages ? this.pageViews(0, this.size) : [this.slice() as Uint8Array<ArrayBuffer>])
        );
    }

    /** Frees the file's memory. From now on, the contents are read from `source`. */
    offloadTo(source: Source): void {
        [this.pages, this.cache, this.source, this.size] = [undefined, undefined, source, source.size];
        this.markSaved();
    }

    markSaved(): void {
        this.changedFrom = Infinity;
    }

    private markChanged(from: number): void {
        this.version++;
        this.changed = Date.now();
        this.changedFrom = Math.min(this.changedFrom, from);
    }

    /** Views of the pages that hold this range. */
    private pageViews(from: number, to: number): Uint8Array<ArrayBuffer>[] {
        if (from >= to) return [];
        const first = Math.floor(from / pageSize);
        return (this.pages ?? []).slice(first, Math.ceil(to / pageSize)).map((page, i) => {
            const start = (first + i) * pageSize;
            return page.subarray(Math.max(0, from - start), to - start);
        });
    }

    /** Brings the file into memory, with room for `size` bytes. */
    private reserve(size: number): void {
        const pages = (this.pages ??= Array.from(
            { length: Math.ceil(this.size / pageSize) },
            (_, i) => new Uint8Array(this.slice(i * pageSize, Math.min(this.size, (i + 1) * pageSize))),
        ));
        [this.cache, this.source] = [undefined, undefined];
        for (let i = Math.max(0, pages.length - 1); i * pageSize < size; i++) {
            const old = pages[i] ?? new Uint8Array();
            const needed = Math.min(pageSize, size - i * pageSize);
            if (needed <= old.length) continue;
            const page = new Uint8Array(Math.min(pageSize, Math.max(needed, 2 * old.length, initialCapacity)));
            page.set(old);
            pages[i] = page;
        }
    }
}

/** Normalizes a path, so that "a/./b/../c/" becomes "a/c". The root is "". */
export function normalizePath(path: string): string {
    const parts: string[] = [];
    for (const part of path.split('/')) {
        if (part === '..') parts.pop();
        else if (part !== '' && part !== '.') parts.push(part);
    }
    return parts.join('/');
}

export function parentFolder(path: string): string {
    return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}

/** Maps normalized paths to files. A null entry is a folder. */
export class Files {
    private readonly entries = new Map<string, File | null>([['', null]]);

    get memoryBytes(): number {
        return [...this.entries.values()].reduce((sum, file) => sum + (file?.memoryBytes ?? 0), 0);
    }

    get(path: string): File | null | undefined {
        return this.entries.get(path);
    }

    file(path: string): File | undefined {
        return this.entries.get(path) ?? undefined;
    }

    /** Adds or replaces a file, and creates any missing parent folders. */
    addFile(path: string, file: File): void {
        this.addFolder(parentFolder(path));
        this.entries.set(path, file);
    }

    addFolder(path: string): void {
        if (this.entries.has(path)) return;
        this.addFolder(parentFolder(path));
        this.entries.set(path, null);
    }

    remove(path: string): void {
        this.entries.delete(path);
    }

    /** Moves a file, or a folder with all its contents. */
    move(from: string, to: string): void {
        for (const [path, what] of [...this.entries])
            if (path === from || path.startsWith(`${from}/`)) {
                this.entries.delete(path);
                this.entries.set(to + path.slice(from.length), what);
            }
    }

    /** Returns the name and entry of each direct child of a folder. */
    listFolder(folder: string): [string, File | null][] {
        const before = folder === '' ? 0 : folder.length + 1;
        const here = [...this.entries].filter(([path]) => path !== '' && parentFolder(path) === folder);
        return here.map(([path, what]) => [path.slice(before), what]);
    }
}
