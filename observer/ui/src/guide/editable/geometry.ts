// Points, boxes, the room that text needs, and the paths of small shapes.
import type { Entry } from '../../wire/gen/edit_pb';

export type Point = [x: number, y: number];
export type Line = [Point, Point];
export interface Box {
    x: number;
    y: number;
    width: number;
    height: number;
}

const count = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0;
const widths = new Map<string, number>(); // Each picture of a drag measures nearly the same words hundreds of times.
const mostWidths = 5000;

/** An estimate for the condensed font at 13 px. */
export function textWidth(text: string): number {
    let width = widths.get(text);
    if (width !== undefined) return width;
    width =
        text.length * 6.5 +
        count(text, /[A-Z]/g) * 0.8 +
        count(text, /[mwMW←→]/g) * 3 -
        count(text, /[ ,.'1fijlrt]/g) * 2.7;
    if (widths.size >= mostWidths) widths.clear();
    widths.set(text, width);
    return width;
}
export const fitLabel = (labels: string[], room: number): string =>
    labels.find((text) => textWidth(text) + 8 <= room) ?? '';
export const entryWidth = ({ label, term }: Entry): number =>
    Math.max(term ? 12 : 18, textWidth(label)) + 8 + (term ? termWidth(term) : 0);
export const termWidth = (term: number): number => 8 + 6 * String(term).length;

export const centered = ([x, y]: Point, width: number, height: number): Box => ({
    x: x - width / 2,
    y: y - height / 2,
    width,
    height,
});
export const boundsOf = ([[x1, y1], [x2, y2]]: Line): Box =>
    centered([(x1 + x2) / 2, (y1 + y2) / 2], Math.abs(x2 - x1) + 4, Math.abs(y2 - y1));
export const middleOf = ({ x, y, width, height }: Box): Point => [x + width / 2, y + height / 2];
export const overlaps = (a: Box, b: Box): boolean =>
    a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
export const isNear = (point: Point, box: Box, reach = 0): boolean =>
    overlaps(centered(point, 2 * reach, 2 * reach), box);

/** The stretches of a box that none of the covers hides. */
export function uncovered(box: Box, covers: Box[]): { x: number; width: number }[] {
    const own = covers.filter((cover) => overlaps(cover, box)).sort((a, b) => a.x - b.x);
    const parts: { x: number; width: number }[] = [];
    let { x } = box;
    for (const cover of [...own, { x: box.x + box.width, width: 0 }]) {
        if (cover.x > x) parts.push({ x, width: cover.x - x });
        x = Math.max(x, cover.x + cover.width);
    }
    return parts;
}

export const along = ([[x1, y1], [x2, y2]]: Line, share: number): Point => [
    x1 + (x2 - x1) * share,
    y1 + (y2 - y1) * share,
];
export const atHeight = (line: Line, y: number): Point => along(line, (y - line[0][1]) / (line[1][1] - line[0][1]));

export function crosses(line: Line, box: Box): boolean {
    const [[, y1], [, y2]] = line;
    const at = (y: number): Point => along(line, Math.min(1, Math.max(0, (y - y1) / (y2 - y1 || 1))));
    return overlaps(boundsOf([at(box.y), at(box.y + box.height)]), box);
}

export function distanceTo([x, y]: Point, line: Line): number {
    const [[x1, y1], [x2, y2]] = line;
    const share = ((x - x1) * (x2 - x1) + (y - y1) * (y2 - y1)) / ((x2 - x1) ** 2 + (y2 - y1) ** 2 || 1);
    const [nearX, nearY] = along(line, Math.min(1, Math.max(0, share)));
    return Math.hypot(x - nearX, y - nearY);
}

/** Hands out boxes that lie within the bounds and overlap nothing that it has handed out before. */
export class Space {
    private readonly taken: Box[] = [];

    constructor(private readonly bounds: Box) {}

    reserve(box: Box): void {
        this.taken.push(box);
    }

    take<T extends Box>(candidates: T[], suits: (box: Box) => boolean = () => true): T | undefined {
        const { x, y, width, height } = this.bounds;
        for (const candidate of candidates) {
            const box = { ...candidate, x: Math.max(x, Math.min(candidate.x, x + width - candidate.width)) };
            if (box.width > width || box.y < y || box.y + box.height > y + height) continue;
            if (this.taken.some((other) => overlaps(box, other)) || !suits(box)) continue;
            this.reserve(box);
            return box;
        }
        return undefined;
    }
}

const tenths = (value: number): number => Math.round(value * 10) / 10;
export const path = (points: Point[]): string =>
    points.reduce((start, point) => `${start}${start ? 'L' : 'M'}${tenths(point[0])} ${tenths(point[1])}`, '');
export const cross = ([x, y]: Point, r: number): string =>
    `M${x - r} ${y - r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`;
export const circle = ([x, y]: Point, r: number): string =>
    `${path([[x - r, y]])}a${r} ${r} 0 0 0 ${2 * r} 0a${r} ${r} 0 0 0 ${-2 * r} 0`;
export const disk = ([x, y]: Point): string => `M${x} ${y - 3}a4 1.7 0 0 0 8 0a4 1.7 0 0 0 -8 0v6a4 1.7 0 0 0 8 0v-6`;

export function arrowhead([[x1, y1], [x, y]]: Line, size: number): string {
    const angle = Math.atan2(y - y1, x - x1);
    const barb = (turn: number): Point => [x - size * Math.cos(angle + turn), y - size * Math.sin(angle + turn)];
    return `${path([[x, y], barb(0.36), barb(-0.36)])}z`;
}
