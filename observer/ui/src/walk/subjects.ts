// Decides which shapes a caption is about, where their outlines go, and which replies belong to earlier captions.
import type { Shown } from '../wire/gen/lab_pb';
import type { Bead } from './picture';

export interface Bounds {
    left: number;
    top: number;
    right: number;
    bottom: number;
}

/** The center of a caption's number, and the direction from there to its subject. */
export interface NumberPlace {
    x: number;
    y: number;
    toward: { x: number; y: number };
}

const padding = 5;
const numberRadius = 11;
const numberDistance = 17;

/** The attributes that can mark a caption's subject. The first one that occurs in the picture counts. */
export function subjectMarks({ at, node }: Pick<Bead, 'at' | 'node'>): { attribute: string; word: string }[] {
    const named = ['caption', at || `node-${node}`].map((word) => ({ attribute: 'data-subject', word }));
    return at ? named : [...named, { attribute: 'data-anchor', word: `${node}` }];
}

const overlapArea = (a: Bounds, b: Bounds): number =>
    Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) *
    Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));

function addOutline(outlines: readonly Bounds[], added: Bounds): Bounds[] {
    const touched = outlines.find((outline) => overlapArea(outline, added) > 0);
    if (!touched) return [...outlines, added];
    const others = outlines.filter((outline) => outline !== touched);
    return addOutline(others, {
        left: Math.min(touched.left, added.left),
        top: Math.min(touched.top, added.top),
        right: Math.max(touched.right, added.right),
        bottom: Math.max(touched.bottom, added.bottom),
    });
}

/** Outlines the shapes that lie within the picture. Neighbors share one outline. */
export function outlineShapes(shapes: readonly Bounds[], width: number, height: number): Bounds[] {
    return shapes
        .map(({ left, top, right, bottom }) => ({
            left: Math.max(1, left - padding),
            top: Math.max(1, top - padding),
            right: Math.min(width - 1, right + padding),
            bottom: Math.min(height - 1, bottom + padding),
        }))
        .filter(({ left, top, right, bottom }) => left < right && top < bottom)
        .reduce<Bounds[]>(addOutline, []);
}

function placesAround({ left, top, right, bottom }: Bounds): NumberPlace[] {
    const along = (from: number, to: number): number[] => [from + numberRadius, to - numberRadius, (from + to) / 2];
    return [
        ...along(left, right).map((x) => ({ x, y: top - numberDistance, toward: { x: 0, y: 1 } })),
        ...along(top, bottom).map((y) => ({ x: left - numberDistance, y, toward: { x: 1, y: 0 } })),
        ...along(top, bottom).map((y) => ({ x: right + numberDistance, y, toward: { x: -1, y: 0 } })),
        ...along(left, right).map((x) => ({ x, y: bottom + numberDistance, toward: { x: 0, y: -1 } })),
    ];
}

/** Puts a caption's number beside one of its outlines, where it covers the least of the obstacles. */
export function placeNumber(
    outlines: readonly Bounds[],
    obstacles: readonly Bounds[],
    width: number,
    height: number,
): NumberPlace | undefined {
    const within = (value: number, size: number): number =>
        Math.min(size - numberDistance, Math.max(numberDistance, value));
    const avoided = [...outlines, ...obstacles];
    const rated = outlines.flatMap(placesAround).map((wanted) => {
        const [x, y] = [within(wanted.x, width), within(wanted.y, height)];
        const box = {
            left: x - numberRadius,
            top: y - numberRadius,
            right: x + numberRadius,
            bottom: y + numberRadius,
        };
        const covered = avoided.reduce((sum, other) => sum + overlapArea(box, other), 0);
        return { place: { ...wanted, x, y }, covered: Math.round(covered) };
    });
    return rated.sort((a, b) => a.covered - b.covered)[0]?.place;
}

/** Returns the time up to which replies are faded while caption `n`, counting from 1, is the current one. The captions
 * of a still picture all describe the same moment, so they do not fade each other's replies. */
export function fadedUntilNs(shown: Shown, n: number, previous: Shown | undefined): number {
    const times = shown.told.map(({ atNs }) => atNs);
    const currentNs = shown.still ? Math.min(...times) : (times[n - 1] ?? 0);
    return Math.max(0, ...[previous?.toNs ?? 0, ...times.slice(0, n)].filter((ns) => ns < currentNs));
}
