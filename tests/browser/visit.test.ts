// How one comes to a run, and leaves it: a second tab, a browser that keeps nothing, a run that others began.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser } from 'playwright-core';
import { browse, desk, open, silent, visit } from './page';
import { bin, inTerminal, startObserver } from './observer';
import { address, state } from './own';

let browser: Browser;
beforeAll(async () => {
    browser = await browse();
});
afterAll(() => browser.close());

describe.runIf(bin !== '')('a visitor', () => {
    it('comes in with a second tab, at the address without its token', async () => {
        const { context, page } = await open(browser, desk, 'dark');
        await visit(page, address, '#/notebook');
        expect(page.url()).not.toContain('token');
        const second = await context.newPage();
        await second.goto(page.url());
        await second.getByRole('heading', { name: 'Notebook' }).waitFor();
        await context.close();
    });
    it('is shown all by a browser that keeps nothing', async () => {
        const { context, page, complaints } = await open(browser, desk, 'dark');
        await page.addInitScript(() => {
            for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get: () => { throw new DOMException('denied', 'SecurityError'); } });
        });
        await page.goto(address);
        await page.getByRole('heading', { name: 'Heartbeat & Failure Detection' }).waitFor();
        await page.reload();
        await page.getByRole('heading', { name: 'Heartbeat & Failure Detection' }).waitFor();
        expect(complaints).toEqual([]);
        await context.close();
    });
    it('finds the runs that others began, and ends one', async () => {
        const [his, hers] = [await open(browser, desk, 'dark'), await open(browser, desk, 'light')];
        await visit(hers.page, address, '#/');
        await visit(his.page, address, '#/sandbox/heartbeat/sim/3');
        const name = (await his.page.locator('.topbar .run .mono').first().textContent()) ?? '';
        await hers.page.getByRole('link', { name }).click();
        await hers.page.locator('.tlbox canvas').waitFor();
        await hers.page.getByRole('button', { name: 'End this run' }).click();
        await his.page.getByText(`The run ${name} is over.`).waitFor();
        await hers.page.getByRole('link', { name: 'Orrery: catalogue' }).click();
        await hers.page.getByRole('heading', { name: 'Heartbeat & Failure Detection' }).waitFor();
        await hers.page.getByRole('link', { name }).waitFor({ state: 'detached' });
        for (const one of [his, hers]) await one.context.close();
    });
    it('finds a run that was begun in a terminal, lives it with that, and takes it home', async () => {
        const terminal = await inTerminal(state, 'sandbox', 'heartbeat', '--sim', '--nodes', '3', '--json');
        const name = /"run":"([\w-]+)"/.exec(terminal.line)?.[1] ?? '';
        const { context, page } = await open(browser, desk, 'dark');
        await visit(page, address, '#/');
        await page.getByRole('link', { name }).click();
        await page.getByRole('article', { name: /n2: phi .*trusted/ }).waitFor();
        await page.keyboard.press('2');
        await page.keyboard.press('k');
        await page.getByRole('article', silent('n2')).waitFor();
        await page.getByRole('button', { name: 'Export' }).click();
        const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Web page' }).click()]);
        expect(file.suggestedFilename()).toBe(`${name}.html`);
        await page.getByText(/events as a page of .* MB/).waitFor();
        await page.keyboard.press('Escape');
        await page.getByRole('dialog').waitFor({ state: 'detached' });
        terminal.end('SIGKILL');
        await page.getByText(`${name} was killed`).waitFor();
        await context.close();
    });
    it('looks on, and touches nothing, with the address that is for that', async () => {
        const observer = await startObserver(['--watch']);
        const [teacher, student] = [await open(browser, desk, 'dark'), await open(browser, desk, 'light')];
        await visit(teacher.page, observer.address, '#/sandbox/heartbeat/sim/3');
        await teacher.page.getByRole('article', { name: /n2: phi .*trusted/ }).waitFor();
        const name = (await teacher.page.locator('.topbar .run .mono').first().textContent()) ?? '';
        await student.page.goto(observer.lookingAddress);
        await student.page.getByRole('link', { name }).click();
        await student.page.getByRole('article', { name: /n2: phi .*trusted/ }).waitFor();
        await student.page.keyboard.press('2');
        await student.page.keyboard.press('k');
        await student.page.getByText('this URL is read-only').waitFor();
        await student.page.getByRole('button', { name: 'End this run' }).click();
        expect(observer.orrery('status', '--json')).not.toContain('killed');
        await teacher.page.keyboard.press('2');
        await teacher.page.keyboard.press('k');
        await student.page.getByRole('article', silent('n2')).waitFor();
        for (const one of [teacher, student]) await one.context.close();
        await observer.end();
    });
});
