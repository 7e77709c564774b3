// Where the marks of the picture lie, in the pixels that there are.
import { clamp as between, isNarrow, type Point } from '../../shared/geometry';
import { offsetOf } from '../network';

export type Spot = Point;

export interface Box extends Spot { // its upper left corner
    width: number;
    height: number;
}

export function isSmall(width: number, height: number): boolean {
    return isNarrow(width) || height < 420;
}

/** Above the picture stand its state and a button. */
const headRoom = (small: boolean): number => (small ? 42 : 58);

/** A point between two. */
export function along(a: Spot, b: Spot, share: number): Spot {
    return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share };
}

/** The ends of a line between two circles. */
export function rim(a: Spot, ra: number, b: Spot, rb: number): [Spot, Spot] {
    const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
    return [along(a, b, ra / length), along(b, a, rb / length)];
}

/** The network with its last unit opened: its sum, its bend, and the answer on a scale. */
export interface Opened {
    small: boolean;
    tight: number; // share of their usual size that marks have in a low or narrow picture
    units: Spot[][]; // by layer; the last one's are sums
    radii: number[];
    bend: Box; // of the last unit
    scale: { x: number; top: number; bottom: number }; // from 0 % at the bottom to 100 %
    upper: Spot[]; // two lines of text above the first line to the last unit,
    lower: Spot[]; // and below the last one
    type: number; // px, of what is to be read
}

export const unitsMax = 8; // of a layer, that are drawn

export function opened(sizes: readonly number[], width: number, height: number): Opened {
    const small = isSmall(width, height);
    const last = sizes.length - 1;
    const pad = small ? 12 : 44;
    const tight = small ? 1 : between(0.6, Math.min(height / 660, width / 1000), 1);
    const words = small ? 60 : 158 * tight; // right of the scale
    const r = small ? 17 : 32 * tight;
    const rSum = small ? 20 : 42 * tight;
    const scaleX = width - pad - words;
    const sumX = scaleX - (small ? 78 : 232 * tight);
    const inner = small ? 7 : 15 * tight;
    const left = pad + inner;
    const hidden = small ? left + 32 * (last - 1) : left + between(80 * tight, (sumX - left) * 0.17, 130) * (last - 1);
    const radii = sizes.map((_, l) => (l === last ? rSum : l === last - 1 ? r : inner));

    const row = small ? 20 : 36 * tight;
    const top = headRoom(small) + 2 * row + (small ? 6 : 12);
    const foot = height - r - row - (small ? 9 : 22);
    const most = Math.max(2, ...sizes.slice(0, last).map(n => Math.min(n, unitsMax)));
    const pitch = Math.min(small ? 96 : 150, (foot - top) / (most - 1));
    const middle = (top + foot) / 2;
    const units = sizes.map((n, l) => {
        const drawn = Math.min(n, unitsMax);
        const x = l === last ? sumX : last < 2 ? left : left + ((hidden - left) * l) / (last - 1);
        return Array.from({ length: drawn }, (_, u) => ({ x, y: middle + (u - (drawn - 1) / 2) * pitch }));
    });
    const [first, end] = [units[last - 1]?.[0]?.y ?? top, units[last - 1]?.at(-1)?.y ?? foot];
    const textX = hidden + r + (small ? 30 : 44);
    const side = small ? 30 : 84 * tight;
    const reach = between(70, (foot - top) * 0.42, 190);
    return {
        small, tight, units, radii,
        bend: { x: sumX + rSum + (small ? 7 : 32 * tight), y: middle - side / 2, width: side, height: side },
        scale: { x: scaleX, top: middle - reach, bottom: middle + reach },
        upper: [1, 0].map(n => ({ x: textX, y: first - (small ? 9 : 18) - n * row })),
        lower: [0, 1].map(n => ({ x: textX, y: end + (small ? 20 : 40) + n * row })),
        type: small ? 15 : 28 * tight,
    };
}

/** Marks on a scale keep a distance, however near their values are; in their order, from the top. */
export function apart(wish: readonly number[], gap: number, top: number, bottom: number): number[] {
    const placed: number[] = [];
    for (const y of wish) placed.push(Math.max(y, (placed.at(-1) ?? -Infinity) + gap, top));
    for (let i = placed.length - 1, most = bottom; i >= 0; i--, most -= gap) placed[i] = Math.min(placed[i] ?? most, most);
    return placed;
}

/** The plane with its points, and beside it the small network over the curve of the loss. */
export interface Beside {
    small: boolean;
    plane: Box;
    network: Box;
    curve: Box;
}

export function beside(width: number, height: number): Beside {
    const small = isSmall(width, height);
    const pad = small ? 12 : 44;
    const top = headRoom(small);
    const foot = height - (small ? 10 : 30);
    const side = Math.min(foot - top, width * (small ? 0.6 : 0.56));
    const plane = { x: width - pad - side, y: (top + foot - side) / 2, width: side, height: side };
    const room = plane.x - pad - (small ? 12 : 56);
    const half = (foot - top) / 2;
    return {
        small, plane,
        network: { x: pad, y: top + (small ? 0 : 12), width: room, height: half - (small ? 14 : 40) },
        curve: { x: pad, y: top + half + (small ? 22 : 34), width: room, height: half - (small ? 40 : 66) },
    };
}

/** Units of a small network in a box. */
export function inBox(sizes: readonly number[], box: Box, r: number): Spot[][] {
    const last = Math.max(1, sizes.length - 1);
    return sizes.map((n, l) => {
        const drawn = Math.min(n, unitsMax);
        const pitch = (box.height - 2 * r) / Math.max(1, Math.min(unitsMax, Math.max(...sizes)) - 1);
        return Array.from({ length: drawn }, (_, u) => ({ x: box.x + r + ((box.width - 2 * r) * l) / last, y: box.y + box.height / 2 + (u - (drawn - 1) / 2) * pitch }));
    });
}

/** Rows of bars: a network each, a layer a bar. */
export interface Tower {
    small: boolean;
    rows: Box[];
    bars: number[]; // their middles
    wide: number;
}

export function tower(layers: number, rows: number, width: number, height: number): Tower {
    const small = isSmall(width, height);
    const pad = small ? 12 : 60;
    const top = headRoom(small);
    const foot = height - (small ? 8 : 24);
    const each = (foot - top) / Math.max(1, rows);
    const pitch = (width - 2 * pad) / layers;
    return {
        small,
        rows: Array.from({ length: rows }, (_, i) => ({ x: pad, y: top + i * each, width: width - 2 * pad, height: each })),
        bars: Array.from({ length: layers }, (_, l) => pad + pitch * (l + 0.5)),
        wide: Math.min(small ? 34 : 84, pitch * 0.6),
    };
}

/** The typical size of a layer's gradients, the last one's taken as 1; NaN: not told. */
export function shares(sizes: readonly number[], gradient: readonly number[]): number[] {
    const typical = sizes.slice(1).map((units, i) => {
        const from = offsetOf(sizes, i + 1);
        const own = gradient.slice(from, from + units * ((sizes[i] ?? 0) + 1));
        return Math.sqrt(own.reduce((sum, g) => sum + g * g, 0) / Math.max(1, own.length));
    });
    const last = typical.at(-1) ?? 0;
    return typical.map(t => (last > 0 && t > 0 ? t / last : NaN));
}
