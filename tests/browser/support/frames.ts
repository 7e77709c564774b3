// Tells whether a page or a worker keeps drawing, without measuring any time.
import type { Page, Worker } from 'playwright-core';
import { expect } from 'vitest';

/** Runs in a page or a worker. Requests are numbered in order, so a gap shows that other code has made one. */
async function requestsFrames(): Promise<boolean> {
    const first = await new Promise<number>((done) => {
        const id = requestAnimationFrame(() => done(id));
    });
    await new Promise(requestAnimationFrame);
    return requestAnimationFrame(() => undefined) > first + 2;
}

/** Waits until a frame passes in which the page or worker does, or does not, request the next one. */
export async function expectDrawing(where: Page | Worker, isExpected: boolean): Promise<void> {
    await expect.poll(() => (where as Worker).evaluate(requestsFrames), { timeout: 60_000 }).toBe(isExpected);
}
