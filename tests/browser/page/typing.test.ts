// Tests the page's command line with a keyboard and with touch.
import { afterAll, describe, expect, it } from 'vitest';
import type { Page } from 'playwright-core';
import { ownObserver } from '../support/observer';
import { browse, desk, expectDrawn, hand, open, unsound, visit, type Opened } from '../support/page';
import { paused } from '../support/simulation';

const [live, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

describe("the page's command line", () => {
    async function cluster(opened: Opened): Promise<void> {
        await visit(opened.page, live.address, '#/sandbox/kv/sim/3?seed=7');
        await (await paused(live, opened.page)).skip(0.1); // A slow page would fall behind the clients' traffic.
        await opened.page.getByRole('button', { name: 'Type' }).waitFor();
    }
    /** Submits `line`, or the field's current text if `line` is empty, and returns the result. */
    async function say(page: Page, line: string): Promise<string> {
        const said = page.locator('[role=log] .one');
        const before = await said.count();
        const field = page.getByRole('textbox', { name: 'Command', exact: true });
        if (line !== '') await field.fill(line);
        await field.press('Enter');
        await said.nth(before).waitFor();
        return said.first().innerText();
    }

    it('runs commands and formats replies like redis-cli', async () => {
        const opened = await open(browser, desk, 'dark');
        const { page, complaints } = opened;
        await cluster(opened);
        await page.keyboard.press(':');
        const field = page.getByRole('textbox', { name: 'Command', exact: true });
        expect(await say(page, 'pace 0.02')).toMatch(/^pace 0.02\s*e\d+$/); // This reduces drawing.
        expect(await say(page, 'SET x 1')).toMatch(/^n1> SET x 1\s*e\d+\s+OK$/);
        expect(await say(page, 'redis-cli -p 7001 get x')).toMatch(/"1"$/);
        expect(await say(page, 'ask n2 INCR x')).toMatch(/\(integer\) 1$/); // n2 has its own store.
        expect(await say(page, 'GET')).toContain("(error) ERR wrong number of arguments for 'get' command");
        expect(await say(page, 'kil n3')).toContain("there is no command 'kil'; did you mean kill?");
        await say(page, 'pace 0'); // Pause only now, because a paused node could not have answered the requests above.
        await field.fill('ki');
        await page.keyboard.press('Tab');
        await page.getByLabel('Completions').getByRole('button', { name: 'n3' }).click();
        expect(await field.inputValue()).toBe('kill n3 ');
        const killed = /^kill n3\s*(e\d+)$/.exec(await say(page, ''))?.[1] ?? '';
        expect(await say(page, 'status')).toMatch(/n3\s+killed/);
        expect(await say(page, `why ${killed}`)).toMatch(new RegExp(`${killed}\\s.*kill`));
        for (const before of [`why ${killed}`, 'status', 'kill n3']) {
            await page.keyboard.press('ArrowUp');
            expect(await field.inputValue()).toBe(before);
        }
        await expectDrawn(page, 'typing-dark');
        expect(await unsound(page)).toEqual([]);
        await field.press('Escape');
        await field.waitFor({ state: 'detached' });
        expect(complaints).toEqual([]);
    });

    it('works after the address of a restarted observer is pasted into the tab', async () => {
        const { page } = await open(browser, desk, 'dark');
        await page.goto(live.address.replace(/token=\w+/, 'token=earlier'));
        await page.getByText('Access was denied.').waitFor();
        await page.goto(`${live.address}&/sandbox/kv/sim/3`);
        await page.getByRole('button', { name: 'Type' }).waitFor();
    });

    it('works on a phone', async () => {
        const opened = await open(browser, hand, 'light');
        const { page, complaints } = opened;
        await cluster(opened);
        await page.getByRole('button', { name: 'Type' }).tap();
        await say(page, 'pace 0.02');
        expect(await say(page, 'SET greeting "hello there"')).toMatch(/OK$/);
        expect(await say(page, 'GET greeting')).toMatch(/"hello there"$/);
        await page.getByRole('textbox', { name: 'Command', exact: true }).fill('pau');
        await page.getByRole('button', { name: 'pause', exact: true }).tap();
        await expectDrawn(page, 'typing-hand');
        expect(await unsound(page)).toEqual([]);
        await page.getByRole('button', { name: 'Close the command line' }).tap();
        await page.getByRole('textbox', { name: 'Command', exact: true }).waitFor({ state: 'detached' });
        expect(complaints).toEqual([]);
    });
});
