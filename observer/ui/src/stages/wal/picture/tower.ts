// Where things stand in the picture of the log: three floors, program, kernel and disk, through which each
// record falls in a column of its own; above it its client, who waits for OK. Pure.
import { isNarrow, type Point } from '../../shared/geometry';
import type { Bead } from '../../../walk/picture';
import { isDead } from '../../../model/processes';
import type { Floor, LogRecord, PageState, Store } from '../wal';

export interface Band {
    y: number;
    h: number;
}

export interface Tower {
    small: boolean;
    left: number; // of what stands on the floors; their names are left of it
    right: number;
    client: Band;
    program: Band;
    kernel: Band;
    disk: Band;
    slot: number; // width of a column
    slots: number;
}

export type { Point };

/** With pages the log is only a strip on the disk, and the kernel a step between them. */
export function towerOf(width: number, height: number, show: ReadonlySet<string>): Tower {
    const small = isNarrow(width);
    const paged = show.has('pages');
    const top = small ? 36 : 58;
    const bottom = height - (small ? 6 : 18);
    const clientH = show.has('client') ? (small ? 36 : 62) : 4;
    const rest = Math.max(90, bottom - top - clientH);
    const [program, kernel] = paged ? [0.4, 0.11] : [1 / 3, 1 / 3];
    const left = small ? 64 : 118;
    const right = width - (small ? 8 : 28);
    const wanted = small ? 54 : 118;
    const slots = Math.max(4, Math.min(8, Math.floor((right - left) / wanted)));
    const y = top + clientH;
    return {
        small, left, right, slots, slot: (right - left) / slots,
        client: { y: top, h: clientH },
        program: { y, h: rest * program },
        kernel: { y: y + rest * program, h: rest * kernel },
        disk: { y: y + rest * (program + kernel), h: rest * (1 - program - kernel) },
    };
}

export const middle = (band: Band): number => band.y + band.h / 2;

/* A new record comes at the right, and the others make room: in so many ns of the cluster. */
const roomNs = 30e6;

function eased(share: number): number {
    const t = Math.max(0, Math.min(1, share));
    return t * t * (3 - 2 * t);
}

/** Changes of the table; the log has marks of its own, too. */
export function changesOf(store: Store): LogRecord[] {
    return store.records.filter(r => r.type === 1);
}

export interface Column {
    record: LogRecord;
    x: number;
}

/** The newest records, oldest first. The log grows to the right until it fills the width; then it moves. */
export function columnsOf(t: Tower, records: readonly LogRecord[], at: number, slots = t.slots, left = t.left, slot = t.slot): Column[] {
    const shown = records.slice(-slots - 1);
    const before = records.length - shown.length;
    const end = shown.reduce((sum, r) => sum + eased((at - r.born) / roomNs), before); // records that have their place
    const first = Math.max(0, end - (slots - 1));
    return shown.map((record, i) => ({ record, x: left + slot * (before + i - first + 0.5) }))
        .filter(c => c.x > left + slot * 0.3);
}

/** The record that an event is about: the one that moved last before it. */
export function recordOf(records: readonly LogRecord[], event: number): LogRecord | undefined {
    let found: LogRecord | undefined;
    let newest = 0;
    for (const r of records)
        for (const step of r.steps)
            if (step <= event && step >= newest) [found, newest] = [r, step];
    return found;
}

/** What the sentences are about: records that came after the newest of them are nobody's matter yet. One that the last
 * crash took keeps its place, also when another has its number by now. */
export function spokenOf(store: Store, beads: readonly Bead[]): Store {
    const last = beads[beads.length - 1]?.event || Infinity;
    const spoken = store.records.filter(r => (r.steps[0] ?? 0) <= last);
    const gone = store.gone.filter(g => !spoken.some(r => r.lsn === g.lsn));
    if (gone.length === 0 && spoken.length === store.records.length) return store;
    return { ...store, records: [...spoken, ...gone].sort((a, b) => a.lsn - b.lsn) };
}

/** The newest event that is drawn: of several at one instant the sentences tell one after the other. */
export function horizonOf(beads: readonly Bead[], at: number): number {
    const last = beads[beads.length - 1];
    return last && last.event > 0 && Math.abs(at - last.ns) < 500 ? last.event : Infinity;
}

export type Hearing = 'waits' | 'ok' | 'never' | 'nobody';

/** What its client knows of it. */
export function hearingOf(store: Store, r: LogRecord, horizon: number): Hearing {
    if (r.heard > 0 && r.heard <= horizon) return 'ok';
    if (r.asked === '') return 'nobody';
    return r.replayed || r.fate === 'lost' || isDead(store.life) || store.life === 'starting' ? 'never' : 'waits';
}

export interface Place {
    floor: Floor;
    gone: boolean; // an outline where it was
}

export function placeOf(store: Store, r: LogRecord): Place {
    const gone = r.fate === 'lost' || (r.floor === 'program' && isDead(store.life)) || (r.fate === 'doubtful' && store.death?.how === 'powerless');
    return { floor: r.floor, gone };
}

/* --- one record to scale --- */

export interface Piece {
    x: number;
    w: number;
    kept: boolean; // it is on the disk, or still in the kernel
}

export interface Drawn {
    record: LogRecord;
    x: number;
    w: number;
    pieces: Piece[];
}

/** What went to the kernel together last, as long as its bytes. */
export function batchOf(store: Store, left: number, right: number): Drawn[] {
    const given = Math.max(0, ...store.records.map(r => r.given));
    const batch = store.records.filter(r => r.given === given && given > 0);
    const bytes = batch.reduce((sum, r) => sum + r.size, 0);
    const scale = (right - left) / Math.max(1, bytes);
    let x = left;
    return batch.map(record => {
        const one = { record, x, w: record.size * scale, pieces: piecesOf(record, x, scale) };
        x += one.w;
        return one;
    });
}

function piecesOf(r: LogRecord, x: number, scale: number): Piece[] {
    const pieces: Piece[] = [];
    let at = 0;
    const add = (to: number, kept: boolean): void => {
        if (to > at) pieces.push({ x: x + at * scale, w: (to - at) * scale, kept });
        at = Math.max(at, to);
    };
    for (const [from, to] of r.taken) {
        add(from, true);
        add(to, false);
    }
    add(r.size, true);
    return pieces;
}

export interface Torn {
    chips: number[]; // where the records before it stand
    chip: number; // and how wide they are
    batch: Drawn[];
}

export function tornOf(t: Tower, store: Store): Torn {
    const chip = t.small ? 22 : 40;
    const gap = t.small ? 3 : 6;
    const chips = Array.from({ length: t.small ? 2 : 4 }, (_, i) => t.left + i * (chip + gap));
    return { chip, chips, batch: batchOf(store, t.left + chips.length * (chip + gap) + gap, t.right - gap) };
}

/* --- pages --- */

export interface Leaf {
    page: PageState;
    x: number;
    w: number;
}

export function leavesOf(t: Tower, store: Store): Leaf[] {
    const pages = store.pages.filter(p => p.held.length > 0 || p.copy.length > 0).slice(0, t.small ? 4 : 6);
    const gap = t.small ? 6 : 18;
    const w = (t.right - t.left - gap * Math.max(0, pages.length - 1)) / Math.max(1, pages.length);
    return pages.map((page, i) => ({ page, x: t.left + i * (w + gap), w }));
}

export interface Shelf {
    pages: Band;
    copies: Band;
    log: Band;
    line: number; // height of an entry
    rows: number; // that there is room for
}

/** Pages above, their copies below, and under these the log. A page has a line more, for what it is called. */
export function shelfOf(t: Tower, leaves: readonly Leaf[]): Shelf {
    const pad = t.small ? 4 : 14;
    const log = t.small ? 26 : 44;
    const most = Math.max(1, ...leaves.map(l => Math.max(l.page.held.length, l.page.copy.length)));
    const room = Math.max(16, Math.min(t.program.h, t.disk.h - log - pad) - 2 * pad);
    const line = Math.max(t.small ? 14 : 20, Math.min(t.small ? 19 : 32, room / (most + 1.3)));
    const rows = Math.max(1, Math.min(most, Math.floor(room / line - 1.2)));
    const h = Math.min(room, (rows + 1.3) * line);
    const lower = t.disk.h - log - pad;
    return {
        line, rows,
        pages: { y: t.program.y + (t.program.h - h) / 2, h },
        copies: { y: t.disk.y + (lower - h) / 2, h },
        log: { y: t.disk.y + t.disk.h - pad - log, h: log },
    };
}

/** Which page a change is in. */
export function leafOf(leaves: readonly Leaf[], r: LogRecord | undefined): Leaf | undefined {
    return leaves.find(l => l.page.held.some(e => e.key === r?.change?.key) || l.page.copy.some(e => e.key === r?.change?.key));
}

/** The strip of the log: its newest changes, in columns that are narrower. */
export function stripOf(t: Tower, store: Store, at: number): { columns: Column[]; slot: number } {
    const wanted = t.small ? 34 : 70;
    const slots = Math.max(4, Math.floor((t.right - t.left) / wanted));
    const slot = (t.right - t.left) / slots;
    return { columns: columnsOf(t, changesOf(store), at, slots, t.left, slot), slot };
}

/* --- numerals --- */

export const beadSize = (t: Tower): number => (t.small ? 10 : 13);

/** None covers another: one that finds its place taken stands beside it, on the side where there is room. */
export function apart(points: readonly Point[], r: number, right: number): Point[] {
    const put: Point[] = [];
    for (const p of points) {
        const free = (x: number): boolean => put.every(o => Math.hypot(o.x - x, o.y - p.y) >= 2 * r + 2);
        const steps = Array.from({ length: 2 * points.length + 1 }, (_, i) => (i % 2 ? 1 : -1) * Math.ceil(i / 2) * (2 * r + 3));
        const step = steps.find(s => p.x + s + r <= right && p.x + s - r >= 0 && free(p.x + s));
        put.push({ x: p.x + (step ?? 0), y: p.y });
    }
    return put;
}
