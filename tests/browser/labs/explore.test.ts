// Leaving a walkthrough: for the explore view, and for the lab's guide.
import { afterAll, describe, expect, it } from 'vitest';
import { ownObserver } from '../support/observer';
import { actOn, axe, browse, desk, expectDrawn, open, silent, visit } from '../support/page';
import { readUntil } from '../support/reader';

const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

describe('the explore view', () => {
    it('returns from the past to live after a key, a button or a typed command acts on the run', async () => {
        const { page, complaints } = await open(browser, desk, 'dark', 'no-preference');
        await visit(page, own.address, '#/lab/heartbeat/sim');
        await readUntil(page, 'held');
        await page.keyboard.press('i');
        const [past, live] = [page.locator('.time .late'), page.locator('.livest')];
        await past.waitFor();
        await page.keyboard.press('3');
        await page.keyboard.press('k');
        await live.waitFor();
        await page.getByRole('article', silent('n3')).waitFor();

        const typeHeal = async (): Promise<void> => {
            await page.keyboard.press(':');
            await page.getByRole('textbox', { name: 'Command', exact: true }).fill('heal');
            await page.keyboard.press('Enter');
        };
        const press = (name: string) => (): Promise<void> => page.getByRole('button', { name, exact: true }).click();
        for (const act of [() => actOn(page, 'n3', 'Restart'), press('Continue'), typeHeal]) {
            await page.locator('.time [data-do="play"]').click();
            await past.waitFor();
            await act();
            await live.waitFor();
        }
        expect(complaints).toEqual([]);
    });
});

describe('the guide', () => {
    it('opens from the walkthrough and the explore view, and leaves the run in place', async () => {
        const { page, complaints } = await open(browser, desk, 'light');
        await visit(page, own.address, '#/lab/heartbeat/sim');
        const guide = page.getByRole('dialog', { name: /^Guide/ });
        for (const view of ['.walking', '.rail']) {
            await page.locator(view).waitFor();
            await page.getByRole('button', { name: 'Guide', exact: true }).click();
            await guide.getByRole('heading', { level: 1, name: /heartbeat/i }).waitFor();
            await guide.locator('pre', { hasText: 'orrery run heartbeat' }).waitFor();
            await expectDrawn(page, 'guide');
            if (view === '.rail') expect(await axe(page)).toEqual([]);
            await page.keyboard.press('Escape');
            await guide.waitFor({ state: 'detached' });
            await page.keyboard.press('i');
        }
        expect(complaints).toEqual([]);
    });
});
