import { create } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { fadedUntilNs, outlineShapes, placeNumber, type Bounds } from '../src/walk/subjects';
import { ShownSchema } from '../src/wire/gen/lab_pb';

const square = (left: number, top: number, side = 20): Bounds => ({
    left,
    top,
    right: left + side,
    bottom: top + side,
});

it('joins the outlines of neighbors, and drops those outside the picture', () => {
    const shapes = [square(10, 10), square(54, 10), square(32, 10), square(200, 200), square(-90, 10)];
    expect(outlineShapes(shapes, 400, 300)).toEqual([{ left: 5, top: 5, right: 79, bottom: 35 }, square(195, 195, 30)]);
});

it("puts a caption's number inside the picture, and clear of its subject and of labels", () => {
    expect(placeNumber([square(100, 100, 40)], [], 400, 300)?.y).toBeLessThan(90);
    expect(placeNumber([square(1, 1, 40)], [], 400, 300)?.x).toBeGreaterThan(51);
    expect(placeNumber([square(1, 1, 40)], [square(42, 0, 44)], 400, 300)?.y).toBeGreaterThan(51);
});

it('fades what happened up to the previous moment that a caption described', () => {
    const shown = create(ShownSchema, { told: [20, 30, 30, 40].map((atNs) => ({ atNs })) });
    const previous = create(ShownSchema, { toNs: 10 });
    expect([1, 2, 3, 4].map((n) => fadedUntilNs(shown, n, previous))).toEqual([10, 20, 20, 30]);
    expect(fadedUntilNs({ ...shown, still: true }, 4, previous)).toBe(10);
    expect(fadedUntilNs(shown, 1, { ...previous, toNs: 50 })).toBe(0);
});
