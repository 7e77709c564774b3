// Mirrors the database's hash table, so that the picture can show which keys each page holds.
import type { Write } from '../../wire/gen/kv_pb';
import { shorten } from '../shared/labels';

export interface Entry {
    key: string;
    value: string;
    lsn: number; // The log record that wrote this entry, or 0 if that is unknown.
}

const entriesMax = 16; // The maximum number of entries tracked per page.
const text = new TextDecoder('utf-8', { fatal: false });

function toPrintable(bytes: Uint8Array, maxLength: number): string {
    const s = text.decode(bytes.subarray(0, maxLength)).replace(/[^\x20-\x7e]/g, '·');
    return bytes.length > maxLength ? `${s}…` : s;
}

/** Strips the padding that clients add to their values, so "2.17.xxxx" becomes "2.17". */
export function valueLabel(value: Uint8Array): string {
    return shorten(toPrintable(value, 24).replace(/\.x*…?$/, ''), 12);
}

export function keyLabel(write: Write): string {
    return toPrintable(write.key, 12);
}

/** Hashes a key the same way as the database. This must match table_hash() in node/machine/table.c. */
function hashKey(key: Uint8Array): bigint {
    const toUint64 = (n: bigint): bigint => BigInt.asUintN(64, n);
    let h = 0xcbf29ce484222325n;
    for (const byte of key) h = toUint64((h ^ BigInt(byte)) * 0x100000001b3n);
    h = toUint64((h ^ (h >> 30n)) * 0xbf58476d1ce4e5b9n);
    h = toUint64((h ^ (h >> 27n)) * 0x94d049bb133111ebn);
    return h ^ (h >> 31n);
}

export function pageForKey(key: Uint8Array, pages: number): number {
    return pages > 0 ? Number(hashKey(key) % BigInt(pages)) : 0;
}

/** Returns a page's entries after a write, sorted by key. */
export function applyWrite(entries: readonly Entry[], write: Write, lsn: number): Entry[] {
    if (write.everything) return [];
    const key = keyLabel(write);
    const others = entries.filter((e) => e.key !== key);
    if (write.deleted) return others;
    return [...others, { key, value: valueLabel(write.value), lsn }]
        .sort((a, b) => (a.key < b.key ? -1 : 1))
        .slice(0, entriesMax);
}

/** Builds a page's entries from a snapshot. A snapshot has no log sequence numbers (LSNs), so an unchanged entry keeps
 * its LSN from `before`, and other entries get 0. */
export function entriesFromSnapshot(writes: readonly Write[], before: readonly Entry[]): Entry[] {
    return writes
        .slice(0, entriesMax)
        .map((w) => {
            const [key, value] = [keyLabel(w), valueLabel(w.value)];
            return { key, value, lsn: before.find((e) => e.key === key && e.value === value)?.lsn ?? 0 };
        })
        .sort((a, b) => (a.key < b.key ? -1 : 1));
}
