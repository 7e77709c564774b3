// Places the numbered caption markers ("beads") inside a picture so that they do not overlap.
import type { Bead } from './picture';

export interface Spot {
    x: number;
    y: number;
}

export interface Anchored extends Spot {
    bead: Bead;
}

export interface Frame {
    small: boolean;
    width: number;
    height: number;
}

/** The minimum distance between the centers of two markers, in pixels. */
export const beadSize = (frame: Frame): number => (frame.small ? 22 : 26);

const clampToFrame = (frame: Frame, p: Spot): Spot => {
    const r = beadSize(frame) / 2;
    return { x: Math.min(frame.width - r, Math.max(r, p.x)), y: Math.min(frame.height - r, Math.max(r, p.y)) };
};

/** Returns `first`, followed by alternative positions. `steps` gives their offsets in marker diameters. */
export function nearbySpots(frame: Frame, first: Spot, steps: readonly (readonly [number, number])[]): Spot[] {
    const [at, size] = [clampToFrame(frame, first), beadSize(frame)];
    return [at, ...steps.map(([x, y]) => ({ x: at.x + x * size, y: at.y + y * size }))];
}

/** Puts each marker at its first free candidate position, or at its first candidate if none is free. Markers that
 * wanted the same position end up in reading order. */
export function placeCaptionMarkers(
    frame: Frame,
    beads: readonly Bead[],
    candidateSpots: (bead: Bead) => readonly Spot[],
    isFree: (p: Spot) => boolean = () => true,
): Anchored[] {
    const placed: Anchored[] = [];
    const rivals = new Map<string, Anchored[]>();
    for (const bead of beads) {
        const spots = candidateSpots(bead).map((p) => clampToFrame(frame, p));
        const at =
            spots.find((p) => isFree(p) && placed.every((o) => Math.hypot(o.x - p.x, o.y - p.y) >= beadSize(frame))) ??
            spots[0];
        if (!at) continue;
        const [marker, wanted] = [{ ...at, bead }, JSON.stringify(spots[0])];
        placed.push(marker);
        rivals.set(wanted, [...(rivals.get(wanted) ?? []), marker]);
    }
    for (const markers of rivals.values()) {
        const spots = markers.map(({ x, y }) => ({ x, y })).sort((a, b) => a.y - b.y || a.x - b.x);
        markers.forEach((marker, i) => Object.assign(marker, spots[i]));
    }
    return placed;
}
