// Message by message, on a simulated cluster: hold, look at what is held, deliver one, lose one, go on.
import { afterAll, describe, expect, it } from 'vitest';
import type { Locator } from 'playwright-core';
import { ownObserver } from '../support/observer';
import { axe, browse, desk, expectDrawn, go, hand, open, visit } from '../support/page';
import { paused, pausedHeartbeats } from '../support/simulation';

const [live, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

describe('message by message', () => {
    const lineOf = async (held: Locator): Promise<string> => (await held.getByRole('button', { name: /^Deliver: Heartbeat/ }).getAttribute('title')) ?? '';

    it('holds, lists, delivers, loses and lets go', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        await visit(page, live.address, '#/sandbox/heartbeat/sim');
        const run = await pausedHeartbeats(live, page);
        const toggle = page.getByRole('button', { name: 'Hold messages' });
        expect(await toggle.getAttribute('title')).toBe('orrery hold');
        await toggle.click();
        const sheet = page.getByRole('region', { name: 'Held messages' });
        await sheet.waitFor();
        run.orrery('pace', '1'); // From here on, the held messages stop simulated time.
        const first = sheet.getByRole('listitem').first();
        await first.getByText('Heartbeat').waitFor();
        const line = await lineOf(first);
        expect(line).toMatch(/^Deliver: orrery deliver n\d --event \d+ --to n\d$/);
        await expectDrawn(page, 'stepping-dark');
        await first.getByRole('button', { name: /^Deliver: Heartbeat/ }).click();
        await sheet.getByTitle(line).waitFor({ state: 'detached' });
        const lost = await lineOf(first);
        await first.getByRole('button', { name: /^Drop: Heartbeat/ }).click();
        await sheet.getByTitle(lost).waitFor({ state: 'detached' });
        const next = await lineOf(first);
        await page.keyboard.press('n');
        await sheet.getByTitle(next).waitFor({ state: 'detached' });
        await sheet.getByRole('button', { name: /^e\d+$/ }).first().click();
        await page.getByRole('heading', { name: /^Heartbeat to/ }).waitFor();
        // Into the past, whether or not the event was in view.
        await page.evaluate(() => (document.activeElement as HTMLElement).blur());
        await page.keyboard.press(' ');
        await sheet.getByText('You are viewing the past.').waitFor();
        expect(await sheet.getByRole('button', { name: 'Next message' }).isDisabled()).toBe(true);
        expect(await axe(page)).toEqual([]);
        await page.keyboard.press('m');
        await toggle.waitFor();
        await page.keyboard.press('l');
        await sheet.waitFor({ state: 'detached' });
        await page.getByRole('article', { name: /n3: phi .*trusted/ }).waitFor();
        expect(complaints).toEqual([]);
    });

    it('holds only some kinds', async () => {
        const { page, complaints } = await open(browser, desk, 'light');
        await visit(page, live.address, '#/sandbox/raft/sim');
        const toggle = page.getByRole('button', { name: 'Hold messages' });
        const run = await paused(live, page); // A slow page would fall ever further behind the clients' traffic.
        await run.skip(1);
        await toggle.click();
        const sheet = page.getByRole('region', { name: 'Held messages' });
        await sheet.waitFor();
        run.orrery('pace', '1');
        await sheet.getByText('Time is paused until').waitFor();
        await sheet.getByText('Hold only certain types').click();
        const kind = sheet.getByRole('checkbox', { name: 'AppendEntries' });
        await kind.check();
        await sheet.getByText('Only AppendEntries').waitFor();
        await sheet.getByRole('listitem').getByText('AppendEntries').first().waitFor();
        await sheet.getByRole('listitem').filter({ hasNotText: 'AppendEntries' }).first().waitFor({ state: 'detached' }); // the others leave
        expect((await sheet.boundingBox())?.y).toBeGreaterThanOrEqual(0);
        await expectDrawn(page, 'stepping-kinds', true);
        expect(await axe(page)).toEqual([]);
        await kind.uncheck();
        await sheet.getByText('Hold only certain types').waitFor();
        expect(complaints).toEqual([]);
    });

    it('stands among the controls in the hand, and is not offered where there are no messages', async () => {
        const { page, complaints } = await open(browser, hand, 'light');
        await visit(page, live.address, '#/sandbox/heartbeat/sim');
        const toggle = page.getByRole('button', { name: 'Hold messages' });
        await toggle.waitFor(); // It appears once the nodes have started.
        const run = await paused(live, page);
        await toggle.click();
        const sheet = page.getByRole('region', { name: 'Held messages' });
        await sheet.waitFor();
        await run.runUntil(() => sheet.getByText('Heartbeat').first().waitFor());
        await expectDrawn(page, 'stepping-hand', true);
        expect(await axe(page)).toEqual([]);
        await go(page, '#/sandbox/backpropagation/sim');
        await page.getByRole('button', { name: 'Type a command' }).waitFor();
        await page.getByText(/^\d+\.\d+ s$/).first().waitFor();
        expect(await page.getByRole('button', { name: 'Hold messages' }).count()).toBe(0);
        expect(complaints).toEqual([]);
    });
});
