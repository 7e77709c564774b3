// Tests the static site, where the observer runs in the tab and no other server is contacted.
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { loadedFigures, stepToEnd } from '../support/guides';
import { serve, type Served } from '../support/plain';
import { missed, questionsOf, walk } from '../support/reader';
import { kept } from '../support/storage';
import { ownObserver } from '../support/observer';
import {
    actOn,
    artefacts,
    axe,
    browse,
    chooseFromMenu,
    desk,
    expectDrawn,
    go,
    hand,
    open,
    openPrivate,
    pauseLab,
    runOf,
    seed,
    seeded,
    silent,
    unsound,
    visit,
    type Opened,
    type Size,
} from '../support/page';
import { solvedMark, solvePuzzles } from '../support/puzzles';

const own = await ownObserver();
const { address } = own;

const site = process.env.ORRERY_SITE ?? '';
const firstVisitMost = 1.2e6; // bytes over the wire
const taken = join(artefacts, 'taken.orr');
const carried = join(artefacts, 'taken.html');
const memoryMost = 256 << 20;

describe.runIf(site !== '')('the static site', () => {
    let browser: Browser;
    let served: Served;
    beforeAll(async () => {
        [browser, served] = [await browse(), await serve(site)];
    });
    afterAll(async () => {
        await browser.close();
        served.end();
    });

    async function visitor(
        size: Size = desk,
        moves: 'reduce' | 'no-preference' = 'reduce',
    ): Promise<Opened & { strangers: string[] }> {
        const opened = await openPrivate(browser, size, 'dark', moves);
        const strangers: string[] = [];
        opened.context.on('request', (request) => {
            if (!request.url().startsWith(served.address)) strangers.push(request.url());
        });
        return { ...opened, strangers };
    }
    /** The memory of the worker that simulates, in bytes. */
    async function memory(page: Page): Promise<number> {
        for (const worker of page.workers()) {
            const found = await worker.evaluate(() =>
                (self as unknown as { took?: { memory: () => number } }).took?.memory(),
            );
            if (found) return found;
        }
        throw new Error('no worker simulates');
    }
    /** A tab has no terminal, so its run is paused from the page's command line. */
    async function pace(page: Page, factor: number): Promise<void> {
        await page.keyboard.press(':');
        const field = page.getByRole('textbox', { name: 'Command', exact: true });
        await field.fill(`pace ${factor}`);
        await field.press('Enter');
        await page
            .locator('[role=log] .one')
            .first()
            .filter({ hasText: `pace ${factor}` })
            .waitFor();
        await field.press('Escape');
        await field.waitFor({ state: 'detached' });
    }
    async function kill(page: Page, node: string): Promise<void> {
        await page.getByRole('article', { name: new RegExp(`${node}: .*trusted`) }).waitFor();
        await pace(page, 0);
        await page.keyboard.press(node.slice(1));
        await page.keyboard.press('k');
        await pace(page, 1);
        await page.getByRole('article', silent(node)).waitFor();
    }
    async function recordings(page: Page): Promise<string[]> {
        await go(page, '#/recordings');
        await page.locator('.tapes .what a').first().waitFor();
        return page.locator('.tapes .what a').allInnerTexts();
    }

    it('plays the figures of a guide without a lab and of one with a lab, and records neither run', async () => {
        const { page, complaints, strangers } = await visitor();
        await page.goto(served.address);
        await page.getByRole('link', { name: /^2.* Foundations/ }).click();
        await page.locator('.essay[data-guide=foundations]').waitFor();
        await go(page, '#/guide/broadcast');
        await page.locator('.essay[data-guide=broadcast]').waitFor();
        await stepToEnd((await loadedFigures(page))[0]!);
        expect(await page.locator('figure [role=alert]').allInnerTexts()).toEqual([]);
        await go(page, '#/guide/snapshots');
        await page.locator('[data-guide=snapshots] figure[data-kind=puzzle]').scrollIntoViewIfNeeded();
        await page.locator('.puzzle-board').waitFor();
        await loadedFigures(page);
        expect(await page.locator('figure [role=alert]').allInnerTexts()).toEqual([]);
        await go(page, '#/recordings');
        await page.getByText(/no recordings/i).waitFor();
        expect([...complaints, ...strangers]).toEqual([]);
    });

    it.each([
        ['a walkthrough', seeded('#/lab/heartbeat'), '.say[data-scene]'],
        ['the home page’s cluster', '#/', '.live-cluster .leads'],
    ])('starts %s with less than 1.2 MB of downloads', async (_, route, started) => {
        const { page, complaints, strangers } = await visitor();
        served.sent.length = 0;
        await page.goto(served.address + route);
        await page.locator(started).first().waitFor();
        await page.waitForLoadState('networkidle');
        const bytes = served.sent.reduce((sum, one) => sum + one.bytes, 0);
        expect(bytes, served.sent.map((one) => `${one.path} ${one.bytes}`).join(', ')).toBeLessThan(firstVisitMost);
        expect(new Set(served.sent.map((one) => one.path)).size, 'each file is sent once').toBe(served.sent.length);
        expect(served.sent.filter((one) => one.bytes === 0)).toEqual([]);
        expect(strangers).toEqual([]);
        expect(complaints).toEqual([]);
    });

    it('tells the user of an old browser to update it', async () => {
        for (const feature of ['HTMLElement.prototype.popover', 'window.DecompressionStream']) {
            const { page } = await visitor();
            await page.addInitScript(`delete ${feature}`);
            await page.goto(served.address);
            expect(await page.getByText('too old').innerText()).toContain('Safari 17');
        }
    });

    /** Denies the observer's worker access to storage, as a private window may. */
    async function forgetful(context: BrowserContext): Promise<void> {
        await context.route('**/worker-*.js', async (route) => {
            const answer = await route.fetch();
            const refuses = "indexedDB.open = () => { throw new DOMException('denied', 'SecurityError'); };";
            await route.fulfill({ response: answer, body: `${refuses}\n${await answer.text()}` });
        });
    }

    it('kills a node, resumes after a reload, and lists the run among the recordings', async () => {
        const { page, complaints, strangers } = await visitor();
        await page.goto(served.address + seeded('#/lab/heartbeat?instrument'));
        // A recording that ends before the first caption has no walkthrough to open.
        await page.locator('.rail .caption p:not(.qq, .waits)').first().waitFor();
        await pauseLab(page);
        await pace(page, 4);
        await page.waitForFunction(() => parseFloat(document.querySelector('.time .clock')?.textContent ?? '') > 6);
        await pace(page, 0);
        await actOn(page, 'n3', 'Kill');
        await expectDrawn(page, 'site-paused');
        const killedAt = parseFloat(await page.locator('.time .clock').innerText());
        await pace(page, 1);
        await page.getByRole('article', silent('n3')).waitFor();
        expect(await memory(page)).toBeLessThan(memoryMost);

        await kept(page);
        await page.reload();
        const resumed = await page.getByText('Your run continues where you left it').innerText();
        expect(parseFloat(/at ([\d.]+) s/.exec(resumed)?.[1] ?? '')).toBeGreaterThan(killedAt - 1);
        await page.getByRole('article', silent('n3')).waitFor();
        await pace(page, 0);
        await expectDrawn(page, 'site-killed');
        expect(await axe(page)).toEqual([]);
        await page.getByRole('button', { name: 'What happened' }).click();
        await page.locator('.account li', { hasText: 'suspected n3' }).locator('button').first().click();
        await page.getByRole('button', { name: 'Source', exact: true }).click();
        await page
            .getByRole('dialog', { name: /^Source code/ })
            .getByText(/heartbeat\/\w+\.c/)
            .first()
            .waitFor();
        await page.keyboard.press('Escape');
        await page.getByRole('button', { name: 'Details', exact: true }).click();

        const run = await runOf(page);
        await page.goto(served.address);
        await page.reload();
        const names = await recordings(page);
        expect(names[0]).toContain(run);
        await page.getByText('because the tab was closed').first().waitFor();
        await page.locator('.tapes .what a').first().click();
        await page.getByRole('button', { name: /^Details/ }).click();
        await page.locator('main.stage svg').first().waitFor();
        await page.keyboard.press('l');
        await page.getByText('end of the recording').waitFor();
        await page.getByRole('article', { name: /^n3/ }).getByText('killed').first().waitFor();

        await chooseFromMenu(page, 'Export');
        const [file] = await Promise.all([
            page.waitForEvent('download'),
            page.getByRole('button', { name: 'Recording' }).click(),
        ]);
        await file.saveAs(taken);
        expect(own.orrery('recordings', 'add', taken)).toContain('Added taken.orr to the recordings');
        const [html] = await Promise.all([
            page.waitForEvent('download'),
            page.getByRole('button', { name: 'Web page' }).click(),
        ]);
        await html.saveAs(carried);
        expect(strangers).toEqual([]);
        await page.goto(`file://${carried}`);
        await page.locator('.say[data-scene]').waitFor();
        expect(complaints).toEqual([]);
    });

    it('keeps a fork beside its original after a reload', async () => {
        const { page, complaints } = await visitor();
        await page.goto(`${served.address}#/sandbox/heartbeat/sim/3?seed=7&fast`);
        await page.getByRole('article', { name: /n2: phi .*trusted/ }).waitFor();
        await page.waitForFunction(() => parseFloat(document.querySelector('.time .clock')?.textContent ?? '') > 1);
        await go(page, `#/fork/${await runOf(page)}?at=0.1&act=kill+n3`);
        const notice = page.getByRole('status').filter({ hasText: /The runs diverge at e\d+: .*kill n3/ });
        const before = await notice.innerText();
        await kept(page);
        await page.reload();
        await page.getByRole('region', { name: /^Stage of the original run/ }).waitFor();
        expect(await notice.innerText()).toBe(before);
        expect(complaints).toEqual([]);
    });

    it('warns when storage is blocked, and still opens a recording from the installed program', async () => {
        const { context, page, complaints } = await visitor();
        await forgetful(context);
        await page.goto(`${served.address}#/recordings`);
        await page.getByText('This browser does not let this page store data').waitFor();
        const made = join(own.folder, 'made.orr');
        own.orrery('run', 'heartbeat', '--headless', '--sim', '--seed', seed, '--record', made);
        await page.locator('input[type=file]').setInputFiles(made);
        await page.locator('.tapes .what a').click();
        await page.locator('.say[data-scene]').waitFor();
        expect(complaints).toEqual([]);
    });

    it('keeps recording after the browser closes its database, and exports the running run', async () => {
        const { page, complaints } = await visitor();
        await page.goto(`${served.address}#/sandbox/heartbeat/3?seed=7&fast`);
        await kill(page, 'n2');
        const [worker] = page.workers();
        await worker!.evaluate(
            () =>
                new Promise<void>((closed) => {
                    const { transaction } = IDBDatabase.prototype;
                    IDBDatabase.prototype.transaction = function (...args) {
                        IDBDatabase.prototype.transaction = transaction;
                        this.close();
                        closed();
                        return transaction.apply(this, args);
                    };
                }),
        );
        await kept(page);
        await chooseFromMenu(page, 'Export');
        const [file] = await Promise.all([
            page.waitForEvent('download'),
            page.getByRole('button', { name: 'Recording' }).click(),
        ]);
        expect(own.orrery('check', await file.path(), '--json')).toMatch(/^[^[]*"verdict":"proven"/);
        expect(complaints).toEqual([]);
    });

    /** Returns the current run's share link, as a URL or a fragment. */
    async function link(page: Page): Promise<string> {
        await chooseFromMenu(page, 'Share');
        const text = await page
            .getByRole('dialog')
            .getByText(/#\/link\//)
            .innerText();
        await page.keyboard.press('Escape');
        return text;
    }

    it('exchanges share links with the installed program in both directions', async () => {
        const { page, complaints } = await visitor(hand);
        await page.goto(`${served.address}#/sandbox/heartbeat/4?seed=7&fast`);
        await kill(page, 'n2');
        await chooseFromMenu(page, 'About the simulation');
        await page.getByRole('dialog').getByText('./orrery run raft').waitFor();
        expect(await unsound(page)).toEqual([]);
        await page.keyboard.press('Escape');
        const given = await link(page);
        expect(given.startsWith(`${served.address}#/link/`)).toBe(true);
        expect(own.orrery('open', given, '--headless', '--no-record')).toContain(
            'reproduces the run in the link exactly',
        );

        const installed = await open(browser, desk, 'light');
        await visit(installed.page, address, new URL(given).hash);
        await kill(installed.page, 'n3');
        const back = await link(installed.page);
        await installed.close();
        await go(page, back);
        await page.getByText(/seed 7\. The first .* s replay the shared run exactly/).waitFor();
        for (const node of ['n2', 'n3']) await page.getByRole('article', silent(node)).waitFor();
        expect(complaints).toEqual([]);
    });

    // slow.test.ts checks, on a fake clock, that no simulated time passes in between.
    it('tells its worker when the tab is hidden and shown, and then continues the run', async () => {
        const { page, complaints } = await visitor();
        /** Fakes a visibility change, because automated tabs are always visible. Returns the messages to workers. */
        const hide = (hidden: boolean): Promise<unknown[]> =>
            page.evaluate((value) => {
                const [sent, send]: [unknown[], Worker['postMessage']] = [[], Worker.prototype.postMessage];
                Worker.prototype.postMessage = function (message: unknown) {
                    sent.push(message);
                    send.call(this, message);
                };
                Object.defineProperty(document, 'hidden', { value, configurable: true });
                document.dispatchEvent(new Event('visibilitychange'));
                Worker.prototype.postMessage = send;
                return sent;
            }, hidden);
        await page.goto(served.address + seeded('#/sandbox/heartbeat/3'));
        await page.getByRole('article', { name: /n2: phi .*trusted/ }).waitFor();
        expect(await hide(true)).toEqual([{ kind: 'hidden' }]);
        expect(await hide(false)).toEqual([{ kind: 'seen' }]);
        await kill(page, 'n2');
        expect(complaints).toEqual([]);
    });

    it('completes a walkthrough on a phone, and exchanges its notebook with the installed program', async () => {
        const { page, complaints, strangers } = await visitor(hand, 'no-preference');
        const lab = process.env.ORRERY_LAB?.replace(/^all$/, 'log-compaction') ?? 'log-compaction';
        await page.goto(served.address + seeded(`#/lab/${lab}`)); // The default lab is short.
        const walked = await walk(page);
        expect(walked.lost).toEqual([]);
        expect(questionsOf(walked).length).toBeGreaterThan(0);
        expect(missed(walked)).toEqual([]);
        expect(await axe(page)).toEqual([]);
        expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);

        await go(page, '#/notebook');
        const [file] = await Promise.all([
            page.waitForEvent('download'),
            page.getByRole('button', { name: 'Save as a file' }).click(),
        ]);
        const [n, saved] = [await page.locator('.entry').count(), join(own.folder, 'saved')];
        expect(await unsound(page)).toEqual([]);
        await file.saveAs(`${saved}.here`);
        // Only a file has the step at which the walkthrough would resume, the last item, and the last one of its kind.
        const places = 3;
        const entries = n + 1 + places; // The walkthrough's ending is an entry too.
        expect(own.orrery('notebook', '--add', `${saved}.here`)).toContain(`${entries} of ${entries} entries`);
        own.orrery('notebook', '--save', saved);
        const other = (await visitor()).page;
        await other.goto(`${served.address}#/notebook`);
        for (const [one, added] of [
            [page, places],
            [other, entries],
        ] as const) {
            await one.locator('input[type=file]:enabled').setInputFiles(saved);
            await one.getByText(`${added} of ${entries} entries`).waitFor();
        }
        await other.reload();
        await other
            .locator('.entry')
            .nth(n - 1)
            .waitFor();
        expect(await other.locator('.entry').allInnerTexts()).toEqual(await page.locator('.entry').allInnerTexts());
        expect(strangers).toEqual([]);
        expect(complaints).toEqual([]);
    });

    it('lists the recordings of two tabs', async () => {
        const { context, page } = await visitor();
        const other = await context.newPage();
        for (const one of [page, other]) {
            await one.goto(`${served.address}#/sandbox/heartbeat/sim/3?seed=7&fast`);
            await one.getByRole('article', { name: /n2: phi .*trusted/ }).waitFor();
        }
        const third = await context.newPage();
        await third.goto(served.address);
        await expect
            .poll(
                async () => {
                    // The second recording is saved shortly after it starts.
                    await third.reload();
                    return new Set(await recordings(third)).size;
                },
                { timeout: 60_000 },
            )
            .toBe(2);
        await recordings(page);
        await page
            .locator('.tapes li', { hasText: 'still recording' })
            .getByRole('button', { name: /^Delete/, disabled: true })
            .waitFor();
    });

    it('downloads a sandbox and a chapter on demand', async () => {
        const { page, complaints } = await visitor();
        await page.goto(`${served.address}#/lab/rate-limiting?overview`);
        await page.locator('.exercise-list a[href*="experiment="]').first().click();
        await page.getByRole('button', { name: 'What happened' }).click();
        await page.getByRole('button', { name: 'Show me', exact: true }).click();
        await page.getByText('That is one way.').waitFor();
        await go(page, '#/glossary');
        await page.locator('dd a[href="#/guide/paxos"]').first().waitFor();
        await go(page, '#/lab/rate-limiting/chapter/fixed-window');
        await page.locator('.say[data-scene]').waitFor();
        expect(complaints).toEqual([]);
    });

    it('lets a learner solve puzzles by hand, and keeps the moves after a reload', async () => {
        const { page, complaints } = await visitor();
        await page.goto(`${served.address}#/lab/lamport-clock?overview`);
        await page.locator('.exercise-list a').first().click();
        await page.getByRole('button', { name: 'What happened' }).click();
        await solvePuzzles(page);
        expect(await page.locator('.handview').evaluate((view) => getComputedStyle(view).display)).toBe('grid');
        await page.getByRole('button', { name: 'Undo' }).click();
        await solvedMark(page).waitFor({ state: 'detached' });
        await page.getByRole('button', { name: 'Ship', exact: true }).click();
        await solvedMark(page).waitFor();
        // An idle cluster stores nothing, so one more move shows when the earlier ones have been stored.
        await Promise.all([kept(page), page.getByRole('button', { name: 'Take an order' }).click()]);
        await page.reload();
        await solvedMark(page).waitFor();
        expect(complaints).toEqual([]);
    });

    it('lets a student solve tasks and hand in a file that the installed program grades', async () => {
        const { page, complaints } = await visitor();
        const solved = solvedMark(page);
        await page.goto(`${served.address}#/exercises`);
        await page.getByLabel('Your name or student ID').fill('Student 2');
        await page.getByRole('link', { name: /Two servers suspect each other/ }).click();
        await page
            .getByText(/does not suspect/)
            .first()
            .waitFor();
        const [, from = '', to = ''] =
            /Make (server \w) and (server \w)/.exec(await page.locator('.task').innerText()) ?? [];
        await pace(page, 0);
        await page.getByLabel('Target node').selectOption({ label: from });
        await page.getByLabel(/Cut the link/).selectOption({ label: to });
        await pace(page, 1);
        await solved.waitFor();
        await go(page, '#/task/heartbeat/fast-and-accurate?set=interval_ms=40&set=timeout_ms=480');
        await page.getByText(/Detection took/).waitFor();
        await solved.waitFor();
        await page.getByRole('link', { name: 'Student 2' }).click();
        await page.getByText('You have completed 2 of').waitFor();
        const saving = page.waitForEvent('download');
        await page.getByRole('button', { name: 'Save a file to hand in' }).click();
        const file = join(artefacts, 'site.notebook');
        await (await saving).saveAs(file);
        const table = own.orrery('grade', file, '--csv', '--page', join(own.folder, 'grades.html'));
        expect(table.split('\n')[1]).toBe(`"Student 2","${file}",1,1,2,0,"",0`);
        expect(complaints).toEqual([]);
    });
});
