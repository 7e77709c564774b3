// Formats and shortens the labels in pictures.
import { sp } from '../../model/format';
import { textWidth } from './geometry';

/** Formats a duration as "65 ms" or "1.4 s". It uses few digits, so that a changing value stays readable. */
export function roundDuration(ns: number): string {
    return ns < 999.5e6 ? `${Math.round(ns / 1e6)}${sp}ms` : `${Number((ns / 1e9).toFixed(ns < 10e9 ? 1 : 0))}${sp}s`;
}

/** Truncates a label to at most `max` characters, including the ellipsis. */
export const shorten = (label: string, max: number): string =>
    label.length > max ? `${label.slice(0, Math.max(0, max - 1))}…` : label;

/** Returns the first wording that fits in `width` pixels. If none fits, it truncates the last one. */
export function fitText(width: number, fontSize: number, ...wordings: string[]): string {
    const whole = wordings.find((text) => textWidth(text, fontSize) <= width);
    if (whole !== undefined) return whole;
    const letters = [...(wordings.at(-1) ?? '').slice(0, 200)];
    while (letters.length > 0 && textWidth(`${letters.join('')}…`, fontSize) > width) letters.pop();
    return `${letters.join('')}…`;
}
