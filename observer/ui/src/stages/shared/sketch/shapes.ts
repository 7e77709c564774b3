// Shapes that the sketches of several chapters share.
import type { Point } from '../geometry';
import { crossPath } from '../scale';
import { center, type Box, type PathStyle, type Sketch, type TextStyle } from './sketch';

export function drawCard(s: Sketch, { x, y, width, height }: Box, style: PathStyle = {}): void {
    const r = Math.min(7, width / 4, height / 4);
    const [w, h] = [width - 2 * r, height - 2 * r];
    const corner = (dx: number, dy: number): string => `a${r} ${r} 0 0 1 ${dx * r} ${dy * r}`;
    const outline = `h${w}${corner(1, 1)}v${h}${corner(-1, 1)}h${-w}${corner(-1, -1)}v${-h}${corner(1, -1)}`;
    s.path(`M${x + r} ${y}${outline}z`, { tone: 'faint', fill: 0.08, opaque: true, ...style });
}

export function drawCross(s: Sketch, at: Point, r: number): void {
    s.path(crossPath(at, r), { tone: 'fault', stroke: r < 4 ? 1.5 : 2.4 });
}

/** Centers lines of text in a box. The first line is the heading, and `style` applies to the others. */
export function drawLines(s: Sketch, box: Box, lines: readonly string[], style: TextStyle = {}): void {
    const { x, y } = center(box);
    lines.forEach((line, i) => {
        const offset = (i - (lines.length - 1) / 2) * 1.2 * s.font;
        s.text(x, y + offset, line, i === 0 ? { tone: 'ink', bold: true } : { size: 0.9, ...style });
    });
}
