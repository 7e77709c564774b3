// Where a chain of services stands in the pixels that there are. Pure.
import { clamp as within, isNarrow } from '../shared/geometry';
import { placeNames } from './breaker';

export interface Spot {
    x: number;
    y: number;
    next?: -1; // of a numeral: further ones stand on its left
}

export interface Box extends Spot {
    width: number;
    height: number;
}

export interface Row {
    title: Spot;
    boxes: readonly Box[]; // edge, orders, stock
    middle: number; // y of the line of the calls
    database: Spot & { r: number };
    lever: { from: number; to: number }; // x, from stock to the database
    last: { x: number; y: number; cell: number; columns: number; large: boolean; text: Spot }; // the results that the breaker goes by
    cost: Spot; // the line below,
    late: Spot; // and its right end
}

export interface Paper {
    width: number;
    height: number;
    small: boolean;
    tight: boolean; // there is room for the services alone
    rows: readonly Row[];
    font: number;
    door: number; // x of the first service: callers come from the left of it
}

const results = 10; // of the breaker that have a mark each

/** `ledger`: the results that a breaker goes by have a line of their own, large. */
export function paperOf(width: number, height: number, chains: number, ledger = false): Paper {
    const small = isNarrow(width);
    const font = small ? 12 : 15;
    const door = small ? 38 : within(70, width * 0.12, 130);
    const r = small ? 13 : within(20, width * 0.032, 34);
    const right = width - (small ? 8 : 26) - 2 * r;
    const gap = small ? 8 : within(14, width * 0.028, 30);
    const lever = small ? (ledger ? 96 : 46) : within(100, width * 0.145, 156);
    const box = Math.max(8, (right - lever - door - 2 * gap) / 3); // a page that is laid out has no width yet
    const tight = height < (small ? 20 + 106 * chains : 34 + 150 * chains) + (ledger ? 40 : 0);
    const legend = tight ? 0 : small ? 20 : 34;
    const large = ledger && !tight;
    const wide = within(20, (width - (small ? 46 : 120)) / results, 46); // of a result in the ledger
    const [above, below] = tight ? [15, 3] : large ? [small ? 32 : 46, wide + (small ? 82 : 120)] : small ? [32, 44] : [46, 62];
    const each = (height - legend) / Math.max(1, chains);
    const tall = within(14, each - above - below, small ? box * (chains > 1 ? 0.75 : 1.7) : Math.min(box * 0.7, 170));
    const cell = large ? wide : small ? 11 : within(9, (tall / 2 + below - 80) / 2, 22);
    const columns = small || large ? results : results / 2;
    const rows = Array.from({ length: chains }, (_, i): Row => {
        const top = legend + i * each + above + Math.max(0, (each - above - below - tall) / 2);
        const middle = top + tall / 2;
        const from = door + 3 * box + 2 * gap;
        const edge = width - (small ? 8 : 26); // on the right
        const last = large ? { x: edge - columns * cell, y: top + tall + (small ? 44 : 66) }
            : small ? { x: edge - columns * cell, y: top + tall + 12 } : { x: (from + right) / 2 - (columns * cell) / 2, y: middle + 42 };
        return {
            title: { x: small ? 8 : 22, y: top - (small ? 19 : 28) },
            boxes: [0, 1, 2].map(k => ({ x: door + k * (box + gap), y: top, width: box, height: tall })),
            middle,
            database: { x: right + r, y: middle, r: Math.min(r, tall / 2) },
            lever: { from, to: right },
            last: { ...last, cell, columns, large, text: large ? { x: edge, y: last.y + cell + (small ? 17 : 26) } : small ? { x: edge, y: last.y + cell + 12 } : { x: (from + right) / 2, y: last.y + 2 * cell + 17 } },
            cost: { x: small ? 32 : door, y: top + tall + (small ? 35 : 48) },
            late: { x: edge, y: top + tall + (small ? 35 : 48) },
        };
    });
    return { width, height, small, tight, rows, font, door };
}

/** Seats of a service in rows of even length, and their radius. */
export function seatsIn(box: Box, seats: number): { spots: readonly Spot[]; r: number } {
    const square = Math.max(1, Math.min(seats, Math.round(Math.sqrt((seats * box.width) / box.height))));
    const even = [square, square + 1, square - 1, square + 2].filter(c => c > 1 && seats % c === 0);
    const least = (c: number): number => Math.min(box.width / c, (box.height * c) / seats); // room of a seat
    const columns = even.sort((a, b) => least(b) - least(a))[0] ?? square;
    const lines = Math.ceil(seats / columns);
    const [dx, dy] = [box.width / columns, box.height / lines];
    const spots = Array.from({ length: seats }, (_, i) => ({ x: box.x + (i % columns + 0.5) * dx, y: box.y + (Math.floor(i / columns) + 0.5) * dy }));
    return { spots, r: Math.max(2, Math.min(dx, dy) * 0.4) };
}

/** Where a message is between two of a chain; -1 is the load, 3 the database. */
export function wayOf(paper: Paper, row: Row, from: number, to: number, share: number): Spot {
    const left = (place: number): number => (place < 0 ? 6 : place > 2 ? row.database.x - row.database.r : (row.boxes[place]?.x ?? 0));
    const right = (place: number): number => (place < 0 ? 6 : place > 2 ? row.database.x - row.database.r : left(place) + (row.boxes[place]?.width ?? 0));
    const [a, b] = from < to ? [right(from), left(to)] : [left(from), right(to)];
    const aside = paper.small ? 5 : 9;
    return { x: a + (b - a) * share, y: row.middle + (from < to ? -aside : aside) };
}

/** What a chain's numeral stands beside: a part of the picture, or the node's own place. */
export function spotOf(paper: Paper, row: Row, at: string, place: number): Spot {
    const { small } = paper;
    const r = small ? 10 : 12;
    if (at === 'door') return { x: paper.door - r - 4, y: row.middle + (small ? 34 : 56) };
    if (at === 'refused') return { x: row.cost.x - r - (small ? 3 : 8), y: row.cost.y - r / 2 };
    if (at === 'lever') return small ? { x: (row.lever.from + row.lever.to) / 2, y: row.middle + 20 } : { x: row.lever.from + 18, y: row.middle - 62 };
    const { last } = row;
    if (at === 'last' && last.large) return { x: last.text.x - (small ? 176 : 236), y: last.text.y - r / 2, next: -1 }; // beside what it says in all
    if (at === 'last') return small ? { x: last.x - r - 6, y: last.y + last.cell / 2, next: -1 } : { x: last.x + last.columns * last.cell + r + 4, y: last.y + last.cell / 2 };
    const box = at === 'database' ? undefined : row.boxes[place];
    if (box) return { x: box.x + box.width / 2, y: box.y + box.height + r + 3 };
    return { x: row.database.x, y: row.database.y + row.database.r + r + (small ? 4 : 8) };
}

/** Inside the picture, and none on another. */
export function apart(spots: readonly Spot[], paper: Paper): Spot[] {
    const r = paper.small ? 11 : 13;
    const placed: Spot[] = [];
    for (const spot of spots) {
        const inside = (p: Spot): Spot => ({ x: within(r, p.x, paper.width - r), y: within(r, p.y, paper.height - r) });
        const tries = [0, 1, -1, 2, -2, 3, -3].map(i => inside({ x: spot.x + i * 2 * r * (spot.next ?? 1), y: spot.y }));
        placed.push(tries.find(t => placed.every(p => Math.hypot(p.x - t.x, p.y - t.y) >= 2 * r)) ?? inside(spot));
    }
    return placed;
}

export const nameOfPlace = (place: number): string => placeNames[place] ?? 'load';
