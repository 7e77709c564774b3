// The page on real processes, once each: a click kills one, a click cuts the power, and the page shows
// what the events say.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser } from 'playwright-core';
import { ownObserver } from '../support/observer';
import { actOn, axe, browse, desk, expectDrawn, go, hand, open, pauseLab, silent, visit } from '../support/page';
import { paused } from '../support/simulation';

const own = await ownObserver();
const { address } = own;

const readme = { width: 1280, height: 860 };
let browser: Browser;
beforeAll(async () => {
    browser = await browse();
});
afterAll(() => browser.close());

describe('on real processes', () => {
    it('heartbeat: kills a process with one click, and shows who noticed when', async () => {
        const { page, complaints } = await open(browser, readme, 'light');
        await visit(page, address, '#/lab/heartbeat?instrument');
        await pauseLab(page);
        await page.getByRole('article', { name: /n3: phi .*trusted/ }).waitFor();
        await page.keyboard.press('3');
        // φ has to have learnt what is usual.
        await page.waitForFunction(() => parseFloat(document.querySelector('.time .clock')?.textContent ?? '') > 6);
        await actOn(page, 'n3', 'Kill');
        await page.getByRole('article', silent('n3')).waitFor();
        const crash = page.locator('.detection li', { hasText: /crashed at/ }).first();
        await crash.locator('.row .ev').first().click();
        await page.locator('.insp', { hasText: 'now suspects' }).waitFor();
        await expectDrawn(page, 'real-killed');
        await page.keyboard.press('l');
        await actOn(page, 'n3', 'Restart');
        await page.getByRole('article', { name: /n3: phi .*trusted/ }).waitFor();
        expect(complaints).toEqual([]);
    });

    it('wal: cuts the power with one click, and replays what was synced', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        await visit(page, address, '#/lab/wal?instrument');
        // The first step of the lab ends with a power failure of its own.
        await page.getByText(/acknowledged records? (was|were) lost/).waitFor();
        await pauseLab(page);
        await page.getByRole('button', { name: 'Increment x' }).click();
        await page.locator('.rec.durable', { hasText: 'x = 2' }).waitFor();
        await actOn(page, 'n1', 'Cut power');
        await page.getByRole('article', { name: /n1: without power/ }).waitFor();
        await page.getByText(/lost .* of unsynced data/).first().waitFor();
        await expectDrawn(page, 'real-power-cut');
        await actOn(page, 'n1', 'Restart');
        await page.getByRole('article', { name: /n1: running/ }).waitFor();
        await page.getByText(/Recovery replayed [1-9]\d* records?/).waitFor();
        await expectDrawn(page, 'real-replayed');
        expect(complaints).toEqual([]);
    });

    it('kills an empty store on a phone, and sees the replay of nothing', async () => {
        const { page, complaints } = await open(browser, hand, 'dark');
        await visit(page, address, '#/sandbox/kv');
        await page.getByRole('article', { name: /n1: running/ }).waitFor();
        await actOn(page, 'n1', 'Kill');
        await page.getByRole('article', { name: /n1: killed/ }).waitFor();
        await actOn(page, 'n1', 'Restart');
        await page.getByRole('article', { name: /n1: running/ }).waitFor();
        await page.getByText(/Recovery replayed 0 records/).waitFor();
        await expectDrawn(page, 'real-phone-store', true);
        expect(await axe(page)).toEqual([]);
        expect(complaints).toEqual([]);
    });

    it('shows fifty nodes as a roster, and one alone as such', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        await visit(page, address, '#/sandbox/heartbeat/sim/50');
        await (await paused(own, page)).skip(1);
        await page.locator('.roster li').nth(48).waitFor();
        await page.getByRole('button', { name: /^n7 / }).click();
        await page.getByRole('article', { name: /^n7: phi/ }).waitFor();
        await expectDrawn(page, 'state-fifty');
        expect(await axe(page)).toEqual([]);
        await go(page, '#/sandbox/heartbeat/sim/1');
        await page.getByText(/n1 is alone/).waitFor();
        await expectDrawn(page, 'state-one');
        expect(complaints).toEqual([]);
    });

    it('does not let in a page with a wrong token', async () => {
        const { page } = await open(browser, desk, 'dark');
        await page.goto(`${address.split('#')[0]}#token=0000`);
        await page.getByText('Access was denied.').waitFor();
    });
});
