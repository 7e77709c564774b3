// Geometry that every picture needs. Lengths are in CSS pixels, and y grows downward.

export interface Point {
    x: number;
    y: number;
}

/** Whether a picture of this width should use its phone layout. */
export const isNarrow = (width: number): boolean => width < 620;

/** Limits `value` to a range. The arguments are in the same order as in CSS `clamp()`. If `min` exceeds `max`, it
 * returns `max`. */
export const clamp = (min: number, value: number, max: number): number => Math.min(max, Math.max(min, value));

/** Interpolates linearly, returning `from` when `share` is 0 and `to` when it is 1. */
export const lerp = (from: number, to: number, share: number): number => from + (to - from) * share;

export const pointBetween = (from: Point, to: Point, share: number): Point => ({
    x: lerp(from.x, to.x, share),
    y: lerp(from.y, to.y, share),
});

export const distance = (a: Point, b: Point): number => Math.hypot(b.x - a.x, b.y - a.y);

/** Places item `index` of `count` on a ring, clockwise from the top. A second radius makes the ring an ellipse. */
export function pointOnRing(center: Point, radius: number, index: number, count: number, radiusY = radius): Point {
    const angle = (2 * Math.PI * index) / Math.max(1, count);
    return { x: center.x + radius * Math.sin(angle), y: center.y - radiusY * Math.cos(angle) };
}

/** Returns the line from the edge of one disc to the edge of another. `shift` moves the line sideways, so that a
 * request and its reply do not overlap. */
export function lineBetweenDiscs(
    a: Point,
    radiusA: number,
    b: Point,
    radiusB: number,
    shift = 0,
): { from: Point; to: Point } {
    const length = distance(a, b) || 1;
    const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
    const at = (along: number): Point => ({ x: a.x + dx * along - dy * shift, y: a.y + dy * along + dx * shift });
    // Clamp the end point, so that the line does not point backward if the discs overlap.
    return { from: at(radiusA), to: at(Math.max(radiusA, length - radiusB)) };
}

/** Estimates the width of sans-serif text without measuring it in the DOM. The estimate tends to be slightly too
 * wide. */
export function textWidth(text: string, fontSize: number): number {
    const firstWideLetter = '\u2e80'; // Chinese, Japanese and Korean characters and most emoji come after this one.
    const ems = (letter: string): number =>
        /[ .,:;'!|()iIjl]/.test(letter)
            ? 0.29
            : /[mwMW%]/.test(letter)
              ? 0.84
              : /[A-Z]/.test(letter)
                ? 0.64
                : letter >= firstWideLetter
                  ? 1.05
                  : 0.55;
    return [...text].reduce((sum, letter) => sum + ems(letter), 0) * fontSize;
}
