// Lays out the database as a grid, with memory above the disk, and pages to the left of the log.
import { clamp, isNarrow, type Point } from '../../shared/geometry';
import type { Death, LogRecord, PageState, Store } from '../wal';

export interface Box extends Point {
    width: number;
    height: number;
}

export interface Band extends Box {
    label: number; // the baseline of the band's column labels
    cards: number; // The y coordinate of the top of the pages and log records.
}

export interface Column {
    x: number;
    width: number;
}

export interface Layout {
    font: number;
    client: Box;
    memory: Band;
    disk: Band;
    pages: Column;
    log: Column;
    cardHeight: number;
}

export const slots = 3;

export const chooseFontSize = (width: number, height: number): number =>
    isNarrow(width) ? 13 : clamp(14, Math.min(width / 48, height / 30), 21);

/** Returns the area to draw in. It is centered and limited in size, so that a large screen does not stretch the
 * picture. */
export function drawingArea(width: number, height: number): Box {
    const margin = isNarrow(width) ? 6 : 28;
    const [w, h] = [Math.min(1080, width - 2 * margin), Math.min(700, height - margin - 4)];
    return { x: (width - w) / 2, y: Math.max(2, (height - margin - h) / 2), width: w, height: h };
}

/** Positions the client, the memory and the disk. The pages get the fraction `share` of the width, and the log gets the
 * rest. */
export function layoutDatabase(area: Box, font: number, share: number): Layout {
    const client = { ...area, height: clamp(2.6 * font, area.height * 0.12, 3.6 * font) };
    const between = clamp(2 * font, area.height * 0.12, 4 * font);
    const top = area.y + client.height + font * 0.6;
    const height = (area.y + area.height - top - between) / 2;
    const cardHeight = clamp(1.6 * font, height - 5.6 * font, 4.6 * font);
    const spare = Math.max(0, height - 5.6 * font - cardHeight) / 2;
    const band = (y: number): Band => ({
        ...area,
        y,
        height,
        label: y + 3 * font + spare,
        cards: y + 3.6 * font + spare,
    });
    const pad = font * 0.6;
    const column = (from: number, to: number): Column => ({
        x: area.x + area.width * from + pad,
        width: Math.max(0, area.width * (to - from) - 2 * pad),
    });
    const [pages, log] = [column(0, share), column(share, 1)];
    return { font, client, memory: band(top), disk: band(top + height + between), pages, log, cardHeight };
}

export function slotBox(layout: Layout, column: Column, band: Band, index: number): Box {
    const gap = layout.font * 0.4;
    const width = (column.width - (slots - 1) * gap) / slots;
    const x = column.x + index * (width + gap);
    if (column !== layout.log) return { x, y: band.cards, width, height: layout.cardHeight };
    // Draw log records smaller than pages, to show that they hold much less data.
    const height = layout.font * 1.7;
    const narrow = Math.min(width, Math.max(layout.font * 3.2, width * 0.62));
    return { x: x + (width - narrow) / 2, y: band.cards + (layout.cardHeight - height) / 2, width: narrow, height };
}

/** Returns the midpoint of a column's arrow from memory to disk. */
export const arrowPosition = (layout: Layout, column: Column): Point => ({
    x: column.x + layout.font * 2.4,
    y: (layout.memory.y + layout.memory.height + layout.disk.y) / 2,
});

export function captionMarkerPosition(layout: Layout, part: string): Point {
    const { font, memory, disk, pages, log } = layout;
    const atEnd = (column: Column, y: number): Point => ({ x: column.x + column.width - 11, y: y - font * 0.45 });
    const besideArrow = (column: Column): Point => ({ ...arrowPosition(layout, column), x: column.x + font * 0.7 });
    const topRightCorner = (box: Box): Point => ({ x: box.x + box.width - 4, y: box.y + 2 });
    const spots: Record<string, Point> = {
        pool: { ...atEnd(pages, memory.label), x: pages.x + font * 6.6 },
        dirty: { ...topRightCorner(slotBox(layout, pages, memory, 0)), y: memory.cards + layout.cardHeight - 2 },
        power: atEnd(log.width > 0 ? log : pages, memory.y + font * 1.7),
        page: topRightCorner(slotBox(layout, pages, disk, 0)),
        cache: { ...atEnd(log, memory.label), x: log.x + font * 8.2 },
        log: { ...atEnd(log, disk.label), x: log.x + font * 8.6 },
        record: { x: slotBox(layout, log, memory, 2).x + font, y: memory.cards + layout.cardHeight / 2 },
        unsynced: { x: slotBox(layout, log, memory, 2).x - font * 1.3, y: memory.cards + layout.cardHeight / 2 },
        load: { ...arrowPosition(layout, pages), x: pages.x + pages.width + font * 4 },
        fsync: besideArrow(log),
        flush: besideArrow(pages),
        redo: { ...arrowPosition(layout, pages), x: pages.x + pages.width + font * 3.5 },
    };
    return spots[part] ?? atEnd(log.width > 0 ? log : pages, memory.y + font * 1.7);
}

/** Returns up to `slots` of the newest log records that change data (type 1), with no checkpoint record between
 * them. */
export function newestChanges(store: Store): LogRecord[] {
    const end = store.records.findLastIndex((r) => r.type === 1) + 1;
    const start = store.records.slice(0, end).findLastIndex((r) => r.type !== 1) + 1;
    return store.records.slice(start, end).slice(-slots);
}

/** Returns the failure that the database has not yet recovered from, even if a restart has already begun. */
export function currentFailure({ life, death }: Store): Death | undefined {
    const failed = death?.how === 'killed' || death?.how === 'powerless' || death?.how === 'unreachable';
    return failed && life !== 'running' && life !== 'paused' && life !== 'stopped' ? death : undefined;
}

/** Returns the nonempty pages to draw, sorted by key. While a checkpoint is running, it returns the pages as they were
 * before the checkpoint. */
export function visiblePages(store: Store): PageState[] {
    const firstKey = (page: PageState): string => (page.copy[0] ?? page.held[0])?.key ?? '';
    const pages = currentFailure(store)?.pages ?? (store.checkpoint === 'runs' ? store.unflushed : store.pages);
    return pages
        .filter((page) => firstKey(page) !== '')
        .sort((a, b) => firstKey(a).localeCompare(firstKey(b)))
        .slice(0, slots);
}

/** Keeps only the most recently changed pages and one key per page, because no more fit in the picture. */
export function keepRecentPages(store: Store): Store {
    function trimPages(pages: readonly PageState[]): PageState[] {
        const newest = pages.toSorted((a, b) => b.lsn - a.lsn).slice(0, slots);
        return newest.map((page) => {
            const keys = [...page.held, ...page.copy].map(({ key }) => key);
            const key =
                store.records.findLast(({ change }) => change && keys.includes(change.key))?.change?.key ?? keys[0];
            return {
                ...page,
                held: page.held.filter((entry) => entry.key === key),
                copy: page.copy.filter((entry) => entry.key === key),
            };
        });
    }
    return {
        ...store,
        pages: trimPages(store.pages),
        unflushed: trimPages(store.unflushed),
        death: store.death && { ...store.death, pages: trimPages(store.death.pages) },
    };
}

export const isLost = (record: LogRecord): boolean => record.fate === 'lost' || record.fate === 'doubtful';

/** Whether a power failure destroyed only some of the record's bytes, and recovery has not read it yet. */
export function isPartlyWritten({ fate, taken, size }: LogRecord): boolean {
    const destroyed = taken.reduce((sum, [from, to]) => sum + to - from, 0);
    return fate === 'doubtful' && destroyed > 0 && destroyed < size;
}

/** Formats a latency in whole milliseconds, so that compared values have the same unit. */
export const formatLatency = (ns: number): string => (ns < 1e6 ? 'under 1 ms' : `${Math.round(ns / 1e6)} ms`);
