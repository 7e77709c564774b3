// Where everything stands, in pixels, for any size: who asks on top, and below it a room for each database, with a
// door through which it may undo alone. Pure.
import { clamp as between, isNarrow, type Point } from '../shared/geometry';

export type Spot = Point;

export interface Box extends Spot {
    w: number;
    h: number;
}

export interface Room extends Box {
    node: number;
    disc: Spot; // its node, on its upper wall
    rows: readonly { account: Box; change: Box }[];
    hinge: Spot; // of the door,
    gap: number; // as wide as this
}

export interface Plan {
    small: boolean;
    low: boolean; // there is no room for more than doors and locks
    width: number;
    height: number;
    top: Spot; // the coordinator, or the client where there is none
    topR: number;
    r: number; // of the databases' nodes
    sum: Spot; // of all accounts
    log: Box; // the coordinator's first line,
    lines: number; // and how many there is room for above messages and their words
    rooms: ReadonlyMap<number, Room>;
}

const round = (v: number): number => Math.round(v * 10) / 10;

/* Accounts at the left and what changes them at the right; where it is narrow, one below the other. */
function rowsOf(x: number, y: number, w: number, h: number, many: number, small: boolean, low: boolean): Room['rows'] {
    const narrow = w < 240;
    const [cw, ch] = small ? [Math.min(74, w - 36), low ? 22 : 28] : narrow ? [Math.min(100, w - 46), 34] : [96, 48];
    if (narrow) {
        const high = low || h >= 106 ? ch : 24;
        const spare = low ? 0 : Math.min(1, (h - 2 * high - 4) / 50); // of what is wanted above and between
        const top = round(y + (low ? 14 : 30 * spare));
        return [{ account: { x: x + 8, y: top, w: cw, h: high }, change: { x: x + w / 2 - cw * 0.37, y: round(top + high + (low ? 4 : 20 * spare)), w: round(cw * 0.74), h: high } }];
    }
    const pitch = ch + (small ? 22 : 30);
    const head = small ? 38 : 56;
    const most = Math.max(1, Math.floor((h - head + (small ? 10 : 14)) / pitch));
    const n = Math.min(Math.max(1, many), most);
    const aw = round(between(cw, w * 0.84 - cw - 14, 1.35 * cw)); // it has a name, too
    const top = y + head + Math.max(0, (h - head - n * pitch) * 0.4);
    return Array.from({ length: n }, (_, i) => ({
        account: { x: round(x + w * 0.08), y: round(top + i * pitch), w: aw, h: ch }, change: { x: round(x + w * 0.92 - cw), y: round(top + i * pitch), w: cw, h: ch },
    }));
}

function alone(x: number, y: number, w: number, h: number, small: boolean): Room['rows'][number] {
    const [cw, ch] = small ? [Math.min(96, w - 12), 34] : [Math.min(170, w - 30), 66];
    const account = { x: round(x + (w - cw) / 2), y: round(y + (h - ch) / 2), w: cw, h: ch };
    return { account, change: account };
}

/** `many`: accounts in the room that has most of them. `bare`: there are no doors, and nothing but accounts. */
export function planOf(nodes: readonly number[], width: number, height: number, many = 1, bare = false): Plan {
    const n = Math.max(1, nodes.length);
    const low = height < 264;
    const small = isNarrow(width) || height < 420;
    const apart = small ? 10 : between(14, width * 0.04, 46);
    const side = small ? 6 : 24;
    const w = Math.min(330, (width - 2 * side - (n - 1) * apart) / n);
    const left = (width - n * w - (n - 1) * apart) / 2;
    const topR = low ? 13 : small ? between(18, height * 0.06, 27) : between(30, height * 0.06, 42);
    const r = low ? 11 : small ? between(15, w * 0.17, 20) : between(20, w * 0.12, 33);
    const gap = between(24, w * 0.34, low ? 24 : small ? 56 : 100);
    const below = bare ? (low ? 4 : height * 0.14) : gap + (low ? 8 : small ? 34 : 30); // the open door, and what is said there
    const top = { x: round(width / 2), y: round(topR + (low ? 9 : small ? 12 : 22)) };
    const fly = low ? 24 : small ? between(38, height * 0.13, 70) : between(70, height * 0.17, 140); // where messages are seen
    const y = round(top.y + topR + fly + r);
    const h = round(between(low ? 52 : 84, height - y - below, small ? 172 : 250));
    const rooms = nodes.map((node, i): [number, Room] => {
        const x = round(left + i * (w + apart));
        const rows = bare ? [alone(x, y + r / 2, w, h, small)] : rowsOf(x, y, w, h, many, small, low);
        const change = rows[0]?.change ?? { x, w };
        return [node, { node, x, y, w: round(w), h, disc: { x: round(x + w / 2), y }, rows, hinge: { x: round(change.x + change.w / 2 - gap / 2), y: y + h }, gap: round(gap) }];
    });
    const log = small ? { x: round(width - Math.min(122, width * 0.32)), y: 18, w: Math.min(116, width * 0.3), h: 21 } : { x: round(top.x + topR + 62), y: 24, w: 190, h: 36 };
    const last = rooms[rooms.length - 1]?.[1].disc ?? top; // messages to it pass below the log
    const free = last.x > log.x ? Math.min(y - r - 22, top.y + ((last.y - top.y) * (log.x - top.x)) / (last.x - top.x)) : y - r - 22;
    return { small, low, width, height, top, topR: round(topR), r: round(r), sum: small ? { x: 8, y: 26 } : { x: 24, y: 54 }, log, lines: between(1, Math.floor((free - log.y) / (log.h + 2)), 3), rooms: new Map(rooms) };
}

export interface Way {
    from: Spot;
    to: Spot; // so far
    turn: number; // degrees
}

/** A share of the way from one disc's rim to another's. */
export function wayOf(a: Spot, ra: number, b: Spot, rb: number, share: number): Way {
    const long = Math.hypot(b.x - a.x, b.y - a.y) || 1;
    const [dx, dy] = [(b.x - a.x) / long, (b.y - a.y) / long];
    const gone = ra + 3 + Math.max(0, long - ra - rb - 6) * share;
    return {
        from: { x: round(a.x + dx * (ra + 3)), y: round(a.y + dy * (ra + 3)) }, to: { x: round(a.x + dx * gone), y: round(a.y + dy * gone) }, turn: round((Math.atan2(dy, dx) * 180) / Math.PI),
    };
}

/** The free end of a door, `shut` from 0 to 1. */
export function doorEnd(room: Room, shut: number): Spot {
    const turn = (Math.PI / 2) * (1 - shut);
    return { x: round(room.hinge.x + room.gap * Math.cos(turn)), y: round(room.hinge.y + room.gap * Math.sin(turn)) };
}
