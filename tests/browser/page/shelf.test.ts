// Recordings and sandboxes from the page: a file is dropped, opened where a link says, named anew and
// deleted; a protocol is chosen and set; links are cut by drawing.
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, Page } from 'playwright-core';
import { bin, ownObserver } from '../support/observer';
import { axe, browse, desk, expectDrawn, go, hand, open, openPrivate, visit } from '../support/page';
import { pausedHeartbeats } from '../support/simulation';

const own = await ownObserver();
const { address, folder: state } = own;

const folder = join(state, 'orrery', 'recordings');
const calm = join(state, 'calm.orr');
let browser: Browser;
beforeAll(async () => {
    browser = await browse();
    const made = spawnSync(join(bin, 'orrery'), [
        'sim',
        'heartbeat',
        '--seed',
        '5',
        '--nodes',
        '5',
        '--seconds',
        '20',
        '--set',
        'watch=all',
        '--record',
        calm,
    ]);
    expect(made.status).not.toBe(2);
    mkdirSync(folder, { recursive: true });
});
afterAll(() => browser.close());

async function drop(page: Page, name: string, bytes: Buffer): Promise<void> {
    const data = await page.evaluateHandle(
        ([as, base64]) => {
            const transfer = new DataTransfer();
            transfer.items.add(new File([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))], as));
            return transfer;
        },
        [name, bytes.toString('base64')] as const,
    );
    await page.dispatchEvent('main', 'dragover', { dataTransfer: data });
    await page.dispatchEvent('main', 'drop', { dataTransfer: data });
}

describe('recordings', () => {
    it('are dropped, opened where a link says, renamed, and deleted when asked twice', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        await visit(page, address, '#/');
        await page.keyboard.press('o');
        await page.getByRole('heading', { name: 'Recordings', exact: true }).waitFor();
        await drop(page, 'so calm.orr', readFileSync(calm));
        const row = page.locator('.tapes li', { hasText: 'so-calm.orr' });
        await row.getByText('heartbeat, simulated').waitFor();
        expect(readFileSync(join(folder, 'so-calm.orr')).equals(readFileSync(calm))).toBe(true);
        await row.getByRole('link').click();
        await page.getByText('You can inspect it, but you cannot change it').waitFor();
        // Where one looks stands in the address, without the token; opened anew it is the same place.
        await page.waitForFunction(() => location.hash.includes('?at=')); // it has found where to begin
        await page
            .getByRole('button', { name: /^e\d+$/ })
            .first()
            .waitFor({ state: 'attached' }); // it has events to step to
        await page.keyboard.press('ArrowLeft');
        await page.waitForFunction(() => /^#\/recording\/so-calm\.orr\?at=[\d.]+&event=\d+$/.test(location.hash));
        const link = await page.evaluate(() => location.hash);
        expect(link).not.toContain('token');
        const name = await page.locator('.insp h2').innerText();
        await go(page, '#/recordings');
        await row.waitFor();
        await go(page, link);
        await page.waitForFunction(
            (was) => (document.querySelector('.insp h2') as HTMLElement | null)?.innerText === was,
            name,
        );
        await page.waitForFunction(() => document.querySelector('.time .late') !== null);
        await expectDrawn(page, 'recording-linked');

        await page.keyboard.press('o');
        await page.getByRole('button', { name: 'Rename so-calm.orr' }).click();
        await page.getByLabel('New name').fill('Übung 二');
        await page.keyboard.press('Enter');
        const named = page.locator('.tapes li', { hasText: 'Übung-二.orr' });
        await named.getByRole('link').click();
        await page.getByText('You can inspect it, but you cannot change it').waitFor();
        await page.keyboard.press('o');
        expect(existsSync(join(folder, 'so-calm.orr'))).toBe(false);
        await page.getByRole('button', { name: 'Delete Übung-二.orr' }).click();
        await named.getByRole('button', { name: 'Keep' }).click();
        expect(existsSync(join(folder, 'Übung-二.orr'))).toBe(true);
        await page.getByRole('button', { name: 'Delete Übung-二.orr' }).click();
        await named.getByRole('button', { name: 'Delete permanently' }).click();
        await named.waitFor({ state: 'detached' });
        expect(existsSync(join(folder, 'Übung-二.orr'))).toBe(false);
        expect(complaints).toEqual([]);
    });

    it('do not overwrite the address of a navigation that has begun', async () => {
        copyFileSync(calm, join(folder, 'left.orr'));
        const { page, complaints } = await openPrivate(browser, desk, 'dark');
        // A busy browser may run timers before it delivers hashchange, so this test holds the event back.
        await page.addInitScript(() =>
            addEventListener('hashchange', (event) => event.isTrusted && event.stopImmediatePropagation()),
        );
        await page.clock.install();
        await visit(page, address, '#/recording/left.orr');
        await page.waitForFunction(() => location.hash.includes('?at='));
        await page
            .getByRole('button', { name: /^e\d+$/ })
            .first()
            .waitFor({ state: 'attached' });
        await page.evaluate(() => (location.hash = '#/recordings'));
        await page.keyboard.press('ArrowLeft');
        await page.locator('.insp h2').waitFor();
        await page.clock.fastForward(5000); // This fires the page's delayed update of the address.
        expect(await page.evaluate(() => location.hash)).toBe('#/recordings');
        await page.evaluate(() => dispatchEvent(new HashChangeEvent('hashchange')));
        await page.getByRole('button', { name: 'Rename left.orr' }).waitFor();
        expect(complaints).toEqual([]);
    });

    it('that are looked at are no runs that are on, though they have their names', async () => {
        const { context, page, complaints } = await open(browser, desk, 'dark');
        await visit(page, address, '#/sandbox/heartbeat/sim/3');
        const { name: run } = await pausedHeartbeats(own, page);
        const looks = await context.newPage();
        await visit(looks, address, '#/recordings');
        await looks.locator('.tapes li', { hasText: run }).first().getByRole('link').click();
        await looks.getByText('You can inspect it, but you cannot change it').waitFor();
        const third = await context.newPage();
        third.on('pageerror', (e) => complaints.push(String(e)));
        await visit(third, address, '#/');
        await third.locator('section:has(> h2:text("Running now")) a', { hasText: run }).waitFor();
        expect(await third.locator('section:has(> h2:text("Running now")) a', { hasText: run }).count()).toBe(1);
        expect(complaints).toEqual([]);
    });
    it.each([
        ['1440', desk, 'dark'],
        ['390', hand, 'light'],
    ] as const)('that are cut short, or none at all, say so, at %s', async (width, size, theme) => {
        const whole = readFileSync(calm);
        writeFileSync(join(folder, 'cut.orr'), whole.subarray(0, whole.length / 2));
        copyFileSync(calm, join(folder, 'whole.orr'));
        const { page, complaints } = await open(browser, size, theme);
        await visit(page, address, '#/recordings');
        await page.locator('.tapes li', { hasText: 'cut.orr' }).getByText('was cut short').waitFor();
        await drop(page, 'notes.txt', Buffer.from('no recording at all, though it is long enough to be read'));
        await page.getByRole('alert').filter({ hasText: 'not an Orrery recording' }).waitFor();
        expect(existsSync(join(folder, 'notes.txt.orr'))).toBe(false);
        expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
        await expectDrawn(page, `recordings-${width}-${theme}`, true);
        expect(await axe(page)).toEqual([]);
        expect(complaints).toEqual([]);
    });
});

describe('a sandbox', () => {
    it('of any protocol is chosen and set, and its flaw is marked', async () => {
        const { page, complaints } = await open(browser, desk, 'light');
        await visit(page, address, '#/');
        await page.keyboard.press('s');
        await page.getByRole('link', { name: /backpropagation/ }).waitFor(); // asked from the program
        await page.getByText('Choose the nodes, seed, settings and bugs').click();
        expect(await page.getByRole('combobox', { name: 'Protocol' }).inputValue()).toBe('heartbeat');
        await page.getByRole('button', { name: 'Simulated' }).click();
        await page.getByRole('spinbutton', { name: 'Nodes' }).fill('4');
        await page.getByLabel('Seed').fill('7');
        await page.getByText(/^\d+ settings$/).click();
        await page.getByLabel('interval ms').fill('100');
        await page.getByRole('checkbox', { name: 'short-timeout' }).check();
        await page
            .getByText(
                '$ orrery sandbox heartbeat --slow --nodes 4 --sim --seed 7 --set interval_ms=100 --bug short-timeout',
            )
            .waitFor();
        await expectDrawn(page, 'sandbox-choose');
        expect(await axe(page)).toEqual([]);
        await page.getByRole('button', { name: 'Start', exact: true }).click();
        await page.getByRole('article', { name: /^n4: phi/ }).waitFor();
        expect(await page.locator('#runmenu .mono').nth(1).textContent()).toBe('7');
        await page.keyboard.press('2');
        await page.locator('.flawed', { hasText: 'Injected bug: short-timeout' }).waitFor();
        await page.getByRole('region', { name: 'About this run' }).getByText('Injected bug: short-timeout').waitFor();
        await expectDrawn(page, 'sandbox-flawed');
        expect(complaints).toEqual([]);
    });
});
