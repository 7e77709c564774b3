import { expect, it } from 'vitest';
import { nearbySpots, placeCaptionMarkers } from '../src/walk/beads';

it('puts markers that want the same place side by side, in reading order', () => {
    const frame = { small: false, width: 400, height: 300 };
    const beads = [1, 2, 3].map((n) => ({ n, event: 0, ns: 0, node: 0, at: '', now: false }));
    const leftward = [-1, -2].map((step) => [step, 0] as const);
    const placed = placeCaptionMarkers(frame, beads, () => nearbySpots(frame, { x: 200, y: 100 }, leftward));
    expect(placed.map(({ bead, x }) => [bead.n, x])).toEqual([
        [1, 148],
        [2, 174],
        [3, 200],
    ]);
});
