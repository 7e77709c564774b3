// The "What if?" page and its links.
import type { Page } from 'playwright-core';
import { afterAll, expect, it } from 'vitest';
import { ownObserver, startObserver } from '../support/observer';
import { axe, browse, desk, expectDrawn, go, open, openPrivate, openTab, visit, visitLive } from '../support/page';

const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

const start = '#/what-if/two-phase-commit';
const blocked = `${start}?plan=rules+0+0+0+0;crash+n1+at+500&edition=11`;
const fragmentOf = (page: Page): string => new URL(page.url()).hash;
const verdictOf = (page: Page): Promise<string> => page.locator('.editable[aria-busy=false] .outcome').innerText();
const expectPlan = (page: Page, part: string): Promise<void> => page.locator(`[data-plan*="${part}"]`).waitFor();

it('shares a plan that was made by gestures, and shows its title as text', async () => {
    const { page, complaints } = await open(browser, desk, 'light');
    await visitLive(page, own.address, '#/lab/two-phase-commit?overview');
    await openTab(page, 'Sandbox');
    await page.getByRole('link', { name: 'What if?' }).click();
    const untouched = await verdictOf(page);
    const entries = await page.evaluate(() => history.length);
    await page.getByLabel('The coordinator sends COMMIT').selectOption('from memory');
    await page.getByLabel('Add a request').selectOption('Joe pays Amy $50');
    await expectPlan(page, 'request 1');
    await page.getByRole('application').press('1');
    await expectPlan(page, 'crash');
    await page.waitForURL(/rules\+0\+2.*crash/);
    expect(await page.evaluate(() => history.length)).toBe(entries);
    const verdict = await verdictOf(page);
    expect(verdict).not.toBe(untouched);

    const title = `<img src=x> *It's* "safe" (or_not) & $HOME!`;
    await page.getByRole('button', { name: 'Share' }).click();
    await page.getByLabel('Title').fill(title);
    await page.getByLabel('Note').fill('One line.\nAnother, with 100%.');
    await page.getByRole('button', { name: 'Copy' }).last().click();
    await page.getByText('URL fragment copied').waitFor();
    expect(await axe(page)).toEqual([]);
    const link = await page.getByText(/^#\/what-if\//).innerText();
    expect(link).toMatch(/^#\/what-if\/[a-z\d-]+\?[A-Za-z\d%+&=;:,.-]+&edition=\d+$/);
    const printed = own.orrery('open', link, '--headless');
    expect(printed).toContain(title);
    expect(printed).toContain(verdict);
    expect(complaints).toEqual([]);

    const reader = await open(browser, { width: 390, height: 664 }, 'dark');
    await visit(reader.page, own.address, link);
    expect(await verdictOf(reader.page)).toBe(verdict);
    const intro = await reader.page.getByRole('region', { name: 'About this link' }).innerText();
    expect(intro).toContain(title);
    expect(intro).toMatch(/author[^]*One line\. Another, with 100%\.[^]*sends COMMIT from memory[^]*crashes/);
    expect((await reader.page.locator('.outcome').boundingBox())?.y).toBeLessThan(600);
    expect(await axe(reader.page)).toEqual([]);
    await expectDrawn(reader.page, 'what-if-phone');
    expect(reader.complaints).toEqual([]);
});

it('keeps each plan within reach of Back', async () => {
    const { page, complaints } = await open(browser, desk, 'dark');
    await visit(page, own.address, blocked);
    await page.getByLabel('A bank still in doubt').selectOption('aborts on its own');
    await page.getByText('You have changed this run').waitFor();
    await page.getByRole('button', { name: '5 servers' }).click();
    await page.getByRole('button', { name: '5 servers', pressed: true }).waitFor();
    await page.goBack();
    await expectPlan(page, 'rules 0 0 1 0; crash n1 at 500');
    await page.goBack();
    await expectPlan(page, 'rules 0 0 0 0; crash n1 at 500');
    expect(complaints).toEqual([]);
});

it('still calls an edited example an example after a reload', async () => {
    const { page, complaints } = await open(browser, desk, 'dark');
    const intro = page.getByRole('region', { name: 'About this link' });
    await visit(page, own.address, start);
    await page.getByRole('button', { name: 'Examples' }).click();
    await page.getByRole('navigation', { name: 'Example questions' }).getByRole('link').first().click();
    await intro.getByText('Example question', { exact: true }).waitFor();
    await page.getByLabel('Add a request').selectOption('Joe pays Amy $50');
    await page.waitForURL(/request\+1/);
    await page.reload();
    await intro.getByText('Edited from the example question').waitFor();
    expect(complaints).toEqual([]);
});

it('explains a link that cannot be opened, and leaves it in the address bar', async () => {
    const { page } = await open(browser, desk, 'light');
    await visit(page, own.address, start);
    for (const [link, reason] of [
        [blocked.slice(0, -12), 'incomplete'],
        [blocked.replace('=11', '=9999'), 'edition 9999'],
        [blocked.replace('n1', 'n9'), 'node 9'],
        [blocked.replace('crash', 'x'.repeat(7000)), 'at most 6000 characters'],
        [blocked.replace('?', `?title=${'x'.repeat(81)}&`), 'longer than 80'],
        [blocked.replace('+at', '%zz'), 'damaged'],
        ['#/what-if/wal', 'has no “What if?” page'],
    ] as const) {
        await go(page, link);
        await page.getByRole('alert').getByText(reason).waitFor();
        expect(fragmentOf(page)).toBe(link);
    }
});

it('starts real processes for the command, but not for a link', async () => {
    const { page } = await openPrivate(browser, desk, 'light');
    await visit(page, own.address, '#/');
    await page.goto('about:blank');
    await page.goto(`${new URL(own.address).origin}/${blocked}&real=1`);
    await page.getByRole('button', { name: /on real processes/ }).waitFor();

    const commanded = await startObserver(['open', blocked, '--real']);
    await page.goto(commanded.address);
    await page.getByText('Real processes are running your plan').waitFor();
    expect(fragmentOf(page)).toBe(blocked);
    await commanded.end();
});
