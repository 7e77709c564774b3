// A picture in which nothing moves requests no frames, and it moves again when the learner continues.
import { afterAll, beforeAll, it } from 'vitest';
import type { Browser } from 'playwright-core';
import { expectDrawing } from '../support/frames';
import { ownObserver } from '../support/observer';
import { browse, desk, open, visitLive } from '../support/page';
import { readUntil } from '../support/reader';

const own = await ownObserver();
let browser: Browser;
beforeAll(async () => {
    browser = await browse();
});
afterAll(() => browser.close());

it('draws no frames for a paused walkthrough', async () => {
    const { page } = await open(browser, desk, 'dark', 'no-preference');
    await visitLive(page, own.address, '#/lab/heartbeat/sim');
    await readUntil(page, 'held');
    own.orrery('pace', '0'); // Each event of a running cluster draws a frame.
    await page.getByRole('button', { name: 'Pause' }).click();
    await expectDrawing(page, false);
    await page.getByRole('button', { name: 'Replay this step' }).click();
    await expectDrawing(page, true);
    await page.getByRole('button', { name: 'Pause' }).click();
    await expectDrawing(page, false);
});

it('draws no frames for a frozen sandbox', async () => {
    const { page } = await open(browser, desk, 'dark');
    await visitLive(page, own.address, '#/sandbox/heartbeat/sim/3');
    await page.getByRole('button', { name: 'Freeze', exact: true }).click();
    await expectDrawing(page, false);
    await page.getByRole('button', { name: 'Unfreeze' }).click();
    await expectDrawing(page, true);
});
