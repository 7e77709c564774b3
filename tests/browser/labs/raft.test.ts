// Raft's stage in Chromium: a leader killed with a click on it, a node that comes later, what is scrubbed, and both
// widths and themes.
import { afterAll, describe, expect, it } from 'vitest';
import type { Page } from 'playwright-core';
import { ownObserver } from '../support/observer';
import { actOn, axe, browse, desk, expectDrawn, hand, open, visitLive } from '../support/page';
import { choose, nodeButton, showView } from '../support/picture';
import { paused } from '../support/simulation';

const [live, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

const leads = '.pdisc.leads';
/** Who leads now, other than `but`. */
async function leader(page: Page, but = ''): Promise<string> {
    const found = await page.waitForFunction(not => [...document.querySelectorAll('.pdisc.leads')].map(n => n.getAttribute('data-node') ?? '').find(n => n !== not), but);
    return (await found.jsonValue()) ?? '';
}

describe('raft', () => {
    it('kills the leader that is clicked, and shows who leads next, on real processes', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        await visitLive(page, live.address, '#/sandbox/raft/5?fast&set=election_ms_min=1000&set=election_ms_max=2000'); // no leader falls to a busy machine
        const first = await leader(page);
        const term = Number(/term (\d+)/.exec(await page.locator(leads).first().textContent() ?? '')?.[1]);
        await choose(page, first, 'Kill');
        await nodeButton(page, first, 'killed').waitFor();
        const second = await leader(page, first);
        expect(second).toMatch(/^n[1-5]$/);
        await showView(page, 'Details');
        await page.waitForFunction(was => Number(/Election for term (\d+).*(?<!not )elected/s.exec(document.querySelector('.ballot h3')?.textContent ?? '')?.[1]) > was, term);
        expect(await page.locator('.ballot li.yes').count()).toBeGreaterThanOrEqual(3);
        expect(await page.locator('.lm tr.dead').count()).toBe(1);
        await page.locator('.lm td.committed').nth(4).waitFor({ state: 'attached' });
        await expectDrawn(page, 'raft-killed');

        // What the ballot shows leads to its events.
        await page.locator('.ballot .ev').last().click();
        await page.locator('.insp h2', { hasText: 'Elected' }).waitFor();

        // And why it leads: a chain of links, back to the kill.
        const why = page.getByRole('list', { name: 'Why it happened' }).getByRole('listitem');
        await why.filter({ hasText: `${second} became the leader` }).waitFor();
        expect(await why.count()).toBeGreaterThanOrEqual(3);
        await expectDrawn(page, 'raft-why');
        await why.getByRole('button', { name: `${first} was killed` }).click();
        await page.locator('.insp h2', { hasText: `${first} was killed` }).waitFor();
        await page.keyboard.press('l');
        await actOn(page, first, 'Restart');
        await showView(page, 'What happened');
        await nodeButton(page, first, 'follower').waitFor();
        expect(await axe(page)).toEqual([]);
        expect(complaints).toEqual([]);
    });

    it('shows a node that comes later, a cut as it is drawn, and the past as it was', async () => {
        const { page, complaints } = await open(browser, desk, 'light');
        await visitLive(page, live.address, '#/sandbox/raft/sim/3?fast&seed=11');
        const run = await paused(live, page);
        await run.skip(1);
        const first = await leader(page);
        run.orrery('add');
        await run.skip(0.3);
        await page.locator('.pdisc').nth(3).waitFor();
        run.orrery('link', first, 'all', '--cut');
        await run.skip(2);
        await page.locator('.link.cut').first().waitFor({ state: 'attached' });
        await leader(page, first);
        await expectDrawn(page, 'raft-cut');
        expect(run.orrery('heal')).toMatch(/^e\d+ +heal/);
        await run.skip(1);
        await page.locator('.link.cut').first().waitFor({ state: 'detached' });
        await page.waitForFunction(() => document.querySelectorAll('.pdisc.leads').length === 1);

        // In the past less was committed, and live shows it all again.
        await showView(page, 'Details');
        const now = await (await page.waitForFunction(() => Number(document.querySelector('.lm thead .line')?.textContent ?? 0))).jsonValue();
        expect(now).toBeGreaterThan(0);
        await page.locator('.over canvas').click({ position: { x: 100, y: 20 } });
        await page.getByText(/behind live/).waitFor();
        await page.waitForFunction(n => Number(document.querySelector('.lm thead .line')?.textContent ?? 0) < n, now);
        await page.keyboard.press('l');
        await page.waitForFunction(n => Number(document.querySelector('.lm thead .line')?.textContent ?? 0) >= n, now);
        expect(complaints).toEqual([]);
    });

    const looks = [['desk', desk, 'dark'], ['phone', hand, 'light']] as const;
    it.each(looks)('can be read and used: %s', async (name, size, theme) => {
        const { page, complaints } = await open(browser, size, theme);
        await visitLive(page, live.address, '#/sandbox/raft/sim/7?fast');
        await (await paused(live, page)).skip(1);
        await leader(page);
        await page.locator('.picture .committed').first().waitFor();
        await page.evaluate(() => document.fonts.ready);
        expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true);
        // No words of a node lie over those of another.
        const boxes = await page.locator('.picture text.role').evaluateAll(all => all.map(t => t.getBoundingClientRect()).map(r => [r.left, r.top, r.right, r.bottom] as const));
        for (const [i, a] of boxes.entries()) for (const b of boxes.slice(i + 1)) expect(a[0] < b[2] && b[0] < a[2] && a[1] < b[3] && b[1] < a[3]).toBe(false);
        await expectDrawn(page, `raft-${name}`, size === hand);
        expect(await axe(page)).toEqual([]);
        expect(complaints).toEqual([]);
    });
});
