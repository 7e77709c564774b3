// The home page's cluster, as a visitor uses it.
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Browser, Page } from 'playwright-core';
import { expectDrawing } from '../support/frames';
import { ownObserver, startObserver } from '../support/observer';
import { browse, desk, open, openPrivate } from '../support/page';

const own = await ownObserver();
let browser: Browser;
beforeAll(async () => {
    browser = await browse();
});
afterAll(() => browser.close());

const leaderOf = (page: Page) => page.getByRole('button', { name: /^Kill n\d, leader$/ });

async function expectPainting(page: Page, isExpected: boolean): Promise<void> {
    await expectDrawing(page.workers()[0] ?? (await page.waitForEvent('worker')), isExpected);
}

it('elects a new leader after a tap, and continues that run in the sandbox', async () => {
    const { page, complaints } = await open(browser, { width: 390, height: 664 }, 'light');
    await page.goto(own.address);
    const box = await leaderOf(page).boundingBox();
    expect(box!.y + box!.height, 'the leader is on the first screen').toBeLessThan(664);
    await leaderOf(page).tap();
    const elected = /n\d/.exec(await page.getByText('it is the new leader').innerText())![0];
    expect(await leaderOf(page).getAttribute('aria-label')).toBe(`Kill ${elected}, leader`);
    await page.getByRole('button', { name: 'Restart n1, dead' }).press('Enter');
    await page.getByText(`It heard from the leader, ${elected}`).waitFor();
    expect(own.orrery('recordings')).not.toContain('raft');
    await page.getByRole('link', { name: 'Open this cluster in the sandbox' }).tap();
    await page.getByText(new RegExp(`Election for term \\d+, candidate ${elected}`)).waitFor();
    expect(await page.getByText(/shared run|The author|Changed setting/i).count()).toBe(0);
    expect(complaints).toEqual([]);
});

it('stops its clock and its drawing while it is out of view', async () => {
    const { page } = await open(browser, desk, 'dark');
    const stopped = new Promise<void>((done) =>
        page.on('websocket', (socket) =>
            socket.on('framesent', ({ payload }) => /pace 0(?!\.)/.test(payload.toString()) && done()),
        ),
    );
    await page.goto(own.address);
    await expectPainting(page, true);
    await expectDrawing(page, false); // The page itself draws only after an event.
    await page.locator('.toc-card').first().waitFor(); // Until then, the page is too short to scroll.
    await page.mouse.wheel(0, 2000);
    await stopped;
    await expectPainting(page, false);
    await page.mouse.wheel(0, -2000);
    await leaderOf(page).click();
    await page.getByText('it is the new leader').waitFor();
});

it('stops its drawing while the search is open', async () => {
    const { page } = await open(browser, desk, 'dark');
    await page.goto(own.address);
    await expectPainting(page, true);
    await page.getByRole('button', { name: 'Search' }).click();
    await expectPainting(page, false);
    await page.getByRole('button', { name: 'Close' }).click();
    await expectPainting(page, true);
});

it('lists the labs after the cluster has started, even if the observer answers before the page has loaded', async () => {
    const { page } = await openPrivate(browser, desk, 'dark');
    await page.route('**/Home-*.js', async (route) => {
        await page.locator('#runmenu p', { hasText: /^Orrery \d/ }).waitFor({ state: 'attached' });
        await route.continue();
    });
    await page.addInitScript(() =>
        new MutationObserver(() => {
            if (document.querySelector('.toc-card'))
                document.body.dataset.first ??= document.querySelector('.live-cluster.ready') ? 'cluster' : 'labs';
        }).observe(document, { childList: true, subtree: true }),
    );
    await page.goto(own.address);
    expect(await page.locator('body[data-first]').getAttribute('data-first')).toBe('cluster');
});

it('tells a spectator why there is no cluster', async () => {
    const watched = await startObserver(['--watch']);
    const { page } = await open(browser, desk, 'dark');
    await page.goto(watched.lookingAddress);
    await page.getByText('The cluster is not running.').waitFor().finally(watched.end);
    expect(await page.getByText('Click the leader').count()).toBe(0);
});
