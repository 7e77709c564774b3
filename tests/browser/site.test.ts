// The page as a site of plain files: its observer runs in the tab, and nobody else is asked for anything.
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { address, own } from './own';
import { artefacts, axe, browse, desk, hand, open, pauseLab, picture, silent, unsound, visit, type Opened, type Size } from './page';
import { serve, type Served } from './plain';
import { hurry, missed, walk } from './reader';

const site = process.env.ORRERY_SITE ?? '';
const firstVisitMost = 1e6; // bytes over the wire
const turnMs = 16;
const taken = join(artefacts, 'taken.orr');
const carried = join(artefacts, 'taken.html');
const memoryMost = 256 << 20;

interface Figures {
    turns: number;
    longest: number;
    below: Record<number, number>;
    memory: number;
}

describe.runIf(site !== '')('a site of plain files', () => {
    let browser: Browser;
    let served: Served;
    beforeAll(async () => {
        [browser, served] = [await browse(), await serve(site)];
    });
    afterAll(async () => {
        await browser.close();
        served.end();
    });

    async function visitor(size: Size = desk, moves: 'reduce' | 'no-preference' = 'reduce'): Promise<Opened & { strangers: string[] }> {
        const opened = await open(browser, size, 'dark', moves, false); // as it is for a visitor
        const strangers: string[] = [];
        opened.context.on('request', request => {
            if (!request.url().startsWith(served.address)) strangers.push(request.url());
        });
        return { ...opened, strangers };
    }
    /** How the worker that simulates gets on. */
    async function figures(page: Page): Promise<Figures> {
        for (const worker of page.workers()) {
            const found = await worker.evaluate(() => {
                const { took } = self as unknown as { took?: Figures & { memory: () => number } };
                return took && { turns: took.turns, longest: took.longest, below: took.below, memory: took.memory() };
            });
            if (found) return found;
        }
        throw new Error('no worker simulates');
    }
    const clock = async (page: Page): Promise<number> => parseFloat(await page.locator('.time .clock').innerText());
    const go = (page: Page, route: string): Promise<void> => page.evaluate(to => void (location.hash = to), route);
    async function recordings(page: Page): Promise<string[]> {
        await go(page, '#/recordings');
        await page.locator('.tapes .what a').first().waitFor();
        return page.locator('.tapes .what a').allInnerTexts();
    }

    it('begins a walk at once, and has little to send for it', async () => {
        const { context, page, complaints, strangers } = await visitor();
        const began = Date.now();
        await page.goto(`${served.address}#/lab/heartbeat`);
        await page.locator('.say[data-scene]').waitFor();
        const took = Date.now() - began;
        await page.waitForLoadState('networkidle');
        const bytes = served.sent.reduce((sum, one) => sum + one.bytes, 0);
        console.log(`a walk began after ${took} ms; ${served.sent.length} files, ${bytes} bytes: ${served.sent.map(one => `${one.path} ${one.bytes}`).join(', ')}`);
        expect(bytes).toBeLessThan(firstVisitMost);
        expect(new Set(served.sent.map(one => one.path)).size, 'each file is sent once').toBe(served.sent.length);
        expect(served.sent.filter(one => one.bytes === 0)).toEqual([]);
        expect(strangers).toEqual([]);
        expect(complaints).toEqual([]);
        await context.close();
    });

    /** As a private window may be: the observer's worker finds no storage. */
    async function forgetful(context: BrowserContext): Promise<void> {
        await context.route('**/worker-*.js', async route => {
            const answer = await route.fetch();
            const refuses = "indexedDB.open = () => { throw new DOMException('denied', 'SecurityError'); };";
            await route.fulfill({ response: answer, body: `${refuses}\n${await answer.text()}` });
        });
    }

    it('kills a node, goes on after a reload, and finds the run among the recordings', async () => {
        const { context, page, complaints, strangers } = await visitor();
        await page.goto(`${served.address}#/lab/heartbeat?instrument`);
        await page.getByRole('article', { name: /n3: phi .*trusted/ }).waitFor();
        await pauseLab(page);
        await page.keyboard.press('3');
        await page.waitForFunction(() => parseFloat(document.querySelector('.time .clock')?.textContent ?? '') > 6);
        await page.getByRole('button', { name: /kill −9/i }).click();
        await page.getByRole('article', silent('n3')).waitFor();

        const { turns, longest, below, memory } = await figures(page);
        const late = Object.entries(below).reduce((sum, [ms, n]) => sum + (Number(ms) > turnMs ? n : 0), 0);
        console.log(`${turns} turns, ${((100 * late) / turns).toFixed(2)} % above ${turnMs} ms, the longest ${longest.toFixed(0)} ms; ${(memory / (1 << 20)).toFixed(0)} MiB`);
        expect(memory).toBeLessThan(memoryMost);

        const before = await clock(page);
        await page.reload();
        const resumed = await page.getByText('Your run continues where you left it').innerText();
        expect(parseFloat(/at ([\d.]+) s/.exec(resumed)?.[1] ?? '')).toBeGreaterThan(before - 1);
        await page.getByRole('article', silent('n3')).waitFor();
        await picture(page, 'site-killed');
        expect(await axe(page)).toEqual([]); // only now: it keeps the page busy, whose clock is ahead of the run then

        const run = await page.locator('.topbar .run .mono').first().innerText();
        await page.goto(served.address);
        await page.reload();
        const names = await recordings(page);
        expect(names[0]).toContain(run);
        await page.getByText('as when a tab is closed').first().waitFor();
        await page.locator('.tapes .what a').first().click();
        await page.getByRole('button', { name: /Open the instrument/ }).click();
        await page.keyboard.press('l');
        await page.getByText('end of the recording').waitFor();
        await page.getByRole('article', { name: /^n3/ }).getByText('killed −9').waitFor();

        await page.getByRole('button', { name: 'Export' }).click();
        const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Recording' }).click()]);
        await file.saveAs(taken);
        expect(own?.orrery('recordings', 'add', taken)).toContain('is among the recordings');
        const [html] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Web page' }).click()]);
        await html.saveAs(carried);
        expect(strangers).toEqual([]);
        await page.goto(`file://${carried}`);
        await page.locator('.say[data-scene]').waitFor();
        expect(complaints).toEqual([]);
        await context.close();
    });

    it('takes a recording of an installed Orrery, also where the browser keeps nothing, and says so', async () => {
        const { context, page, complaints } = await visitor();
        await forgetful(context);
        await page.goto(`${served.address}#/recordings`);
        await page.getByText('This browser does not let this page store data').waitFor();
        const made = join(own?.folder ?? '', 'made.orr');
        own?.orrery('run', 'heartbeat', '--headless', '--sim', '--record', made);
        await page.locator('input[type=file]').setInputFiles(made);
        await page.locator('.tapes .what a').click();
        await page.locator('.say[data-scene]').waitFor();
        expect(complaints).toEqual([]);
        await context.close();
    });

    /** The link of the run that is shown, as an address or its fragment. */
    async function link(page: Page): Promise<string> {
        await page.getByRole('button', { name: 'Share' }).click();
        const text = await page.getByRole('dialog').getByText(/#\/link\//).innerText();
        await page.keyboard.press('Escape');
        return text;
    }

    it('gives a run in a link to an installed Orrery, which goes on with it and gives it back', async () => {
        const { page, complaints } = await visitor(hand);
        const killed = async (on: Page, node: string): Promise<void> => {
            await on.getByRole('article', { name: new RegExp(`${node}: .*trusted`) }).waitFor();
            await on.keyboard.press(node.slice(1));
            await on.keyboard.press('k');
            await on.getByRole('article', silent(node)).waitFor();
        };
        await page.goto(`${served.address}#/sandbox/heartbeat/4?seed=7`);
        await killed(page, 'n2');
        await page.getByRole('button', { name: 'simulated, seed 7' }).click();
        await page.getByRole('dialog').getByText('./orrery run raft').waitFor();
        expect(await unsound(page)).toEqual([]);
        await page.keyboard.press('Escape');
        const given = await link(page);
        expect(given.startsWith(`${served.address}#/link/`)).toBe(true);
        expect(own?.orrery('open', given, '--headless', '--no-record')).toContain('reproduces the run in the link exactly');

        const installed = await open(browser, desk, 'light');
        await visit(installed.page, address, new URL(given).hash);
        await killed(installed.page, 'n3');
        const back = await link(installed.page);
        await installed.context.close();
        await go(page, back);
        await page.getByText(/seed 7: up to .* it is the run of the link/).waitFor();
        for (const node of ['n2', 'n3']) await page.getByRole('article', silent(node)).waitFor();
        expect(complaints).toEqual([]);
    });

    it('stands still behind other tabs, and goes on from there', async () => {
        const { page } = await visitor();
        /** What the clock says at that instant. A browser that is driven has all its tabs in front. */
        const hide = (hidden: boolean): Promise<number> => page.evaluate(async value => {
            await new Promise(requestAnimationFrame);
            Object.defineProperty(document, 'hidden', { value, configurable: true });
            document.dispatchEvent(new Event('visibilitychange'));
            return parseFloat(document.querySelector('.time .clock')?.textContent ?? '');
        }, hidden);
        await page.goto(`${served.address}#/sandbox/heartbeat/3`);
        await page.getByRole('article', { name: /n2: phi .*trusted/ }).waitFor();
        const before = await hide(true);
        await page.waitForTimeout(2500); // the time that is not to pass
        const stood = await page.evaluate(() => performance.now());
        await hide(false);
        await page.keyboard.press('2');
        await page.keyboard.press('k');
        await page.getByRole('article', silent('n2')).waitFor();
        expect(await clock(page)).toBeLessThan(before + 1 + (await page.evaluate(() => performance.now()) - stood) / 1000);
    });

    it('is walked to its end on a phone, by the clock, and its notebook goes to an installed Orrery and back', async () => {
        const { context, page, complaints, strangers } = await visitor(hand, 'no-preference');
        await hurry(page);
        await page.goto(`${served.address}#/lab/${process.env.ORRERY_LAB?.replace(/^all$/, 'log-compaction') ?? 'log-compaction'}`); // a short one, and not of those that come first
        const walked = await walk(page, 170_000);
        expect(walked.lost).toEqual([]);
        expect(walked.found.length).toBeGreaterThan(2);
        expect(missed(walked)).toEqual([]);
        expect(await axe(page)).toEqual([]);
        expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);

        await go(page, '#/notebook');
        const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save as a file' }).click()]);
        const [n, saved] = [await page.locator('.entry').count(), join(own?.folder ?? '', 'saved')];
        expect(await unsound(page)).toEqual([]);
        await file.saveAs(`${saved}.here`);
        expect(own?.orrery('notebook', '--add', `${saved}.here`)).toContain(`${n} of ${n} predictions`);
        own?.orrery('notebook', '--save', saved);
        const other = (await visitor()).page;
        await other.goto(`${served.address}#/notebook`);
        for (const [one, added] of [[page, 0], [other, n]] as const) {
            await one.locator('input[type=file]:enabled').setInputFiles(saved);
            await one.getByText(`${added} of ${n} predictions`).waitFor();
        }
        await other.reload();
        await other.locator('.entry').nth(n - 1).waitFor();
        expect(await other.locator('.entry').allInnerTexts()).toEqual(await page.locator('.entry').allInnerTexts());
        expect(strangers).toEqual([]);
        expect(complaints).toEqual([]);
        await context.close();
    }, 240_000);

    it('shows two tabs what each has recorded', async () => {
        const { context, page } = await visitor();
        const other = await context.newPage();
        for (const one of [page, other]) {
            await one.goto(`${served.address}#/sandbox/heartbeat/sim/3?seed=7`);
            await one.getByRole('article', { name: /n2: phi .*trusted/ }).waitFor();
        }
        const third = await context.newPage();
        await third.goto(served.address);
        await expect.poll(async () => { // the second is kept a moment after it began
            await third.reload();
            return new Set(await recordings(third)).size;
        }, { timeout: 60_000 }).toBe(2);
        await recordings(page);
        await page.locator('.tapes li', { hasText: 'being written' }).getByRole('button', { name: /^Delete/, disabled: true }).waitFor();
        await context.close();
    });
});
