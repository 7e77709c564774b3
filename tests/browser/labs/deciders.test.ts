// Tests the "What if a node crashed now?" panel, which forks the run during a payment.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser } from 'playwright-core';
import { startObserver, type Observer } from '../support/observer';
import { axe, browse, desk, expectDrawn, go, open, visit } from '../support/page';
import { paused } from '../support/simulation';

let browser: Browser;
let live: Observer;

describe('the crash preview for two-phase commit', () => {
    beforeAll(async () => {
        [browser, live] = await Promise.all([browse(), startObserver([])]);
    });
    afterAll(async () => {
        await browser.close();
        await live.end();
    });

    it('shows that a coordinator crash blocks participants that voted yes', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        await visit(page, live.address, '#/sandbox/twopc/sim/4?set=vote_timeout_ms=4000');
        const asked = page.getByRole('main').getByRole('region', { name: 'What if a node crashed now?' });
        await asked.waitFor();
        const run = await paused(live, page);
        run.orrery('set', 'n5,n6', 'every_ms=0'); // Stop the tellers' automatic payments.
        await run.skip(3); // A timer that is already set starts one more.
        const told = (what: string): number =>
            run.orrery('timeline', '--from', '1', '--pattern', `teller.${what}`).split(what).length;
        await run.runUntil(async () => {
            // Let their payments finish, or the panel would pick one of them.
            await expect.poll(() => told('Begins') - told('Ends'), { timeout: 60_000 }).toBe(0);
            await asked.getByText('No transaction is waiting for a decision').waitFor();
        });
        run.orrery('hold', '--only', 'Prepare');
        run.orrery('do', 'n1', 'ask', 'MSET', 'a', '70', 'b', '120', 'c', '110');
        await run.runUntil(() => page.getByText('Time is paused until').waitFor());
        for (const node of ['n2', 'n3', 'n4']) run.orrery('link', node, 'n1', '--delay', '2s', '--one-way');
        const began = run.pause();
        run.orrery('hold', '--off');
        // The votes are in flight for two seconds. A fork stops in the middle of that, however slow the test is.
        await run.runTo(began + 1);
        await go(page, `#/fork/${run.name}?at=${began + 1}&act=pace+0`);
        await page.getByRole('status').filter({ hasText: 'This fork is identical to' }).waitFor();
        await page
            .getByRole('main')
            .getByText(/^in doubt/)
            .nth(2)
            .waitFor();
        await asked.getByRole('button', { name: /^Try each crash for T/ }).click();
        await asked.getByRole('row', { name: /n1 crashes blocked n2, n3 and n4 wait/ }).waitFor();
        await asked.getByRole('row', { name: /n4 crashes (commit|abort)/ }).waitFor();
        await expectDrawn(page, 'deciders');
        expect(await axe(page)).toEqual([]);
        expect(complaints).toEqual([]);
    });
});
