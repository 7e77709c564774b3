// What comes of waiting for one replica, for two, or for more, one below the other. Pure.
import { isNarrow } from '../shared/geometry';

export interface Size {
    w: number;
    r: number; // the fewest answers that are never old; where a write waits for one only, a read does, too
    mayDie: number; // and both go on
    y: number;
}

export interface Sizes {
    small: boolean;
    disc: number; // px
    step: number; // from one replica to the next
    left: number; // the first one
    font: number;
    head: number; // baseline of the columns' names
    pitch: number;
    time: { x: number; w: number }; // where the columns begin: of bars,
    reads: number; // and the middles of the others
    deaths: number;
    all: Size[];
}

export function sizesOf(n: number, width: number, height: number): Sizes {
    const small = isNarrow(width);
    const disc = small ? 8 : Math.min(18, width * 0.018);
    const step = disc * 3;
    const left = small ? 42 : width * 0.05 + 3 * disc;
    const font = small ? 13 : Math.min(20, width * 0.021);
    const pitch = Math.min(small ? 110 : 170, (height - 3 * font) / n);
    const head = (height - n * pitch) / 2 + font;
    const all = Array.from({ length: n }, (_, i) => {
        const w = i + 1;
        const r = w === 1 ? 1 : n - w + 1;
        return { w, r, mayDie: n - Math.max(w, r), y: head + font * 0.4 + (i + 0.6) * pitch };
    });
    const x = left + n * step + (small ? 4 : 30);
    const room = width - x;
    return { small, disc, step, left, font, head, pitch, time: { x, w: room * 0.33 }, reads: x + room * 0.54, deaths: x + room * 0.84, all };
}
