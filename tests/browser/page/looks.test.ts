// How the page looks and behaves on a recorded run's real entries: both widths, both themes, what a
// screen reader meets, what the policy forbids.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser } from 'playwright-core';
import { Fake, openFake } from '../support/fake';
import { axe, browse, desk, expectDrawn, hand, type Opened, type Size } from '../support/page';

let browser: Browser;
beforeAll(async () => {
    browser = await browse();
});
afterAll(() => browser.close());

function visit(name: 'heartbeat' | 'wal', at: number, hash: string, size: Size, theme: 'dark' | 'light', token?: string): Promise<Opened> {
    return openFake(browser, new Fake(name, at), hash, size, theme, token);
}

describe.each([['1440', desk, 'dark'], ['390', hand, 'light']] as const)('at %s', (width, size, theme) => {
    it('shows the catalogue', async () => {
        const { page, complaints } = await visit('heartbeat', 6, '', size, theme);
        await page.getByRole('heading', { name: 'Write-Ahead Log' }).first().waitFor();
        await page.evaluate(() => document.fonts.ready);
        await expectDrawn(page, `catalogue-${width}-${theme}`, true);
        expect(await axe(page)).toEqual([]);
        expect(complaints).toEqual([]);
        expect(page.url()).not.toContain('token');
    });
    it('shows heartbeats after a kill', async () => {
        const { page, complaints } = await visit('heartbeat', 6.9, 'lab=heartbeat?instrument', size, theme); // before n3 is started again
        await page.getByRole('article', { name: /n3: phi .*suspected/ }).waitFor();
        await page.waitForFunction(() => document.querySelectorAll('.detection .row').length === 3);
        await expectDrawn(page, `heartbeat-${width}-${theme}`, width === '390');
        expect(await axe(page)).toEqual([]);
        expect(complaints).toEqual([]);
    });
    it('shows the log after a power cut', async () => {
        const { page, complaints } = await visit('wal', 2.4, 'lab=wal?instrument', size, theme);
        await page.getByText(/The log ends before .* (was|were) lost/).waitFor();
        await expectDrawn(page, `wal-${width}-${theme}`, width === '390');
        expect(await axe(page)).toEqual([]);
        expect(complaints).toEqual([]);
    });
});

describe('the page', () => {
    it('locks a prediction, then shows what was measured', async () => {
        const fake = new Fake('heartbeat', 5);
        const { page } = await openFake(browser, fake, 'lab=heartbeat?instrument', desk);
        await page.getByRole('button', { name: 'The fixed time-out' }).waitFor();
        await page.keyboard.press('a');
        await page.getByText('Your answer', { exact: true }).waitFor();
        expect(await page.getByText('212 ms after the kill').count()).toBe(0);
        fake.measure();
        await page.getByText('212 ms after the kill').waitFor();
        await expectDrawn(page, 'predict-measured');
    });
    it('opens an event in the inspector, from the timeline’s table and from a link', async () => {
        const { page } = await visit('heartbeat', 5, 'lab=heartbeat?instrument', desk, 'light');
        await page.getByRole('button', { name: 'e60' }).first().click();
        await page.getByRole('heading', { name: /e60/ }).waitFor();
        await page.getByText('Raw event').waitFor();
        await expectDrawn(page, 'inspector');
    });
    it('says that its token was refused', async () => {
        const { page } = await visit('heartbeat', 5, '', desk, 'dark', 'wrong');
        await page.getByText('Access was denied.').waitFor();
        await expectDrawn(page, 'refused');
    });
    it('goes to replay with Space and back to live with L', async () => {
        const { page } = await visit('heartbeat', 5, 'lab=heartbeat?instrument', desk, 'dark');
        await page.getByText('frozen', { exact: true }).waitFor(); // The fake run stands still at its latest event.
        await page.keyboard.press(' ');
        await page.getByText(/behind live/).waitFor();
        await page.keyboard.press('l');
        await page.getByText(/behind live/).waitFor({ state: 'detached' });
    });
});
