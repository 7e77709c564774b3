// The tries of a race side by side, each a small column of its replicas. Pure.
import { isNarrow } from '../shared/geometry';
import type { Box } from './plan';

export interface Sheet {
    small: boolean;
    font: number; // px
    gap: number; // around a box, for the frame of those who answered
    left: number;
    legend: number; // its baseline
    /** Of the nth try, from 0: where its replicas stand, one below the other. */
    boxesOf: (nth: number) => Box[];
}

const columns = 10;
const rowsLeast = 3; // so that no try moves while thirty come in

export function sheetOf(tries: number, replicas: number, width: number, height: number): Sheet {
    const small = isNarrow(width);
    const [left, top, font, gap] = small ? [4, 30, 11, 2] : [32, 56, 15, 4];
    const across = (width - 2 * left) / columns;
    const down = (height - top) / Math.max(rowsLeast, Math.ceil(tries / columns));
    const pitch = Math.min(small ? 28 : 44, (down - font * 2.4) / replicas); // below them is said what the reader got
    const w = Math.min(48, across / 2);
    const boxesOf = (nth: number): Box[] => Array.from({ length: replicas }, (_, i) => ({
        x: left + ((nth % columns) + 0.5) * across - w / 2, y: top + Math.floor(nth / columns) * down + i * pitch + gap, w, h: pitch - 2.5 * gap,
    }));
    return { small, font, gap, left: left + (across - w) / 2, legend: small ? 16 : 28, boxesOf };
}
