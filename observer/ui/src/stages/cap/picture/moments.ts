// Two moments of one store, side by side: where everything stands, in pixels. Pure.
import { isNarrow } from '../../shared/geometry';
import type { Box, Spot } from '../plan';

export interface Moments {
    small: boolean;
    font: number;
    r: number;
    middles: readonly [number, number];
    step: number; // from one replica to the next
    title: number; // y of each, from the top down
    upper: number;
    cut: number;
    lower: number;
    knows: Omit<Box, 'x'>; // around what lies below the cut
    verdict: number;
    numerals: Readonly<Record<'said' | 'same' | 'must', Spot>>;
}

export function momentsOf(width: number, height: number): Moments {
    const small = isNarrow(width);
    const high = Math.min(height, small ? 400 : 680);
    const y = (share: number): number => (height - high) / 2 + high * share;
    const w = Math.min(400, width / 2 - (small ? 24 : 56));
    const away = w / 2 + (small ? 16 : 36);
    const font = small ? 14 : Math.min(22, high * 0.04);
    return {
        small, font, r: Math.min(w * 0.13, high * 0.075), middles: [width / 2 - away, width / 2 + away], step: w * 0.33,
        title: y(0.08), upper: y(0.26), cut: y(0.39), lower: y(0.585), knows: { y: y(0.43), w, h: high * 0.41 }, verdict: y(0.94),
        numerals: { said: { x: width / 2, y: y(0.94) - font / 3 }, same: { x: width / 2, y: y(0.52) }, must: { x: width / 2, y: y(0.76) } },
    };
}
