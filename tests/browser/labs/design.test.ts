// A learner completes a lab through its design problem.
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { chooseDesign, referenceDesign, showDesign, solveDesign, verdict } from '../support/design';
import { ownObserver, startObserver } from '../support/observer';
import { browse, desk, expectDrawn, go, hand, open, openPrivate, unsound, visitLive } from '../support/page';
import { serve } from '../support/plain';
import { button, continueLink, solvePuzzles } from '../support/puzzles';
import { walk } from '../support/reader';

const browser = await browse();
const own = await ownObserver();
afterAll(() => browser.close());

const site = process.env.ORRERY_SITE ?? '';
const labs = join(process.env.ORRERY_ROOT ?? '', 'labs');
const passes = 'meets every requirement';
const marks = (page: Page, name: string): Locator =>
    page.getByRole('list', { name: 'Requirements' }).getByRole('img', { name, exact: true });

it('completes a lab with a miss and a restart, and grades the hand-in', async () => {
    const first = await startObserver([]);
    const before = await openPrivate(browser, desk, 'light', 'no-preference');
    await visitLive(before.page, first.address, '#/lab/heartbeat/sim');
    await walk(before.page);
    await before.page.emulateMedia({ reducedMotion: 'reduce' });
    await continueLink(before.page).click();
    await solvePuzzles(before.page);
    await continueLink(before.page).click();
    await before.page.emulateMedia({ reducedMotion: 'no-preference' });
    await chooseDesign(before.page, ['interval_ms=200', 'timeout_ms=750']);
    await button(before.page, 'Test my design').click();
    await button(before.page, 'Skip').click();
    await verdict(before.page, 'Lost heartbeats made a healthy server look dead.');
    await before.page
        .getByRole('figure', { name: 'Lost heartbeats' })
        .getByText(/silent for 80\d ms/)
        .waitFor();
    await button(before.page, 'Hint').click();
    await before.page.getByText('Count the intervals').waitFor();
    expect(before.complaints).toEqual([]);
    await before.close();

    const folder = mkdtempSync(join(tmpdir(), 'orrery-browser-'));
    mkdirSync(join(folder, 'orrery'), { mode: 0o700 });
    cpSync(join(first.folder, 'orrery/notebook'), join(folder, 'orrery/notebook'));
    await first.end();
    const second = await startObserver([], folder);
    onTestFinished(second.end);
    const { page, complaints } = await openPrivate(browser, desk, 'dark');
    await visitLive(page, second.address, '#/');
    await continueLink(page).first().click();
    await verdict(page, 'Lost heartbeats made');
    await page.getByRole('link', { name: 'Timeline' }).click();
    await page.getByText('This is the cluster at').waitFor();
    await page.goBack();
    await verdict(page, 'Lost heartbeats made');
    await page.getByRole('slider', { name: 'Timeout' }).press('ArrowRight');
    await page.getByRole('row', { name: /Test 1.*750 ms/ }).waitFor();
    await page.keyboard.press('ArrowRight');
    await verdict(page, passes);
    await page.getByText('0 of 2 situations solved').waitFor(); // Passing through a good design earns nothing.
    await button(page, 'Submit my design').press('Enter');
    await button(page, 'Next situation').press('Enter');
    await page.getByText('A search service').waitFor();
    await chooseDesign(page, ['interval_ms=200', 'timeout_ms=1700']);
    await page.keyboard.press('Enter');
    await page.getByText('Lab complete!').waitFor();

    expect(await button(page, 'Next situation').count()).toBe(0);
    await button(page, /^Check yourself/).click();
    await page.getByText('You have one try.').waitFor();
    await chooseDesign(page, ['interval_ms=500', 'timeout_ms=2120']);
    await page.keyboard.press('Enter');
    await verdict(page, 'in steps of 50');
    await chooseDesign(page, ['timeout_ms=2100']);
    await page.keyboard.press('Enter');
    await page.getByText('You were right on the first try.').waitFor();

    await go(page, '#/tasks?item=heartbeat/design:3&item=heartbeat/fast-and-accurate:1');
    await page.getByLabel('Your name or student ID').fill('Student 1');
    await page.getByText('You have completed 1 of 2').waitFor();
    const [handIn, problemSet, table] = [
        join(folder, 'work.notebook'),
        join(folder, 'set.yaml'),
        join(folder, 'grades.html'),
    ];
    const [download] = await Promise.all([
        page.waitForEvent('download'),
        button(page, 'Save a file to hand in').click(),
    ]);
    await download.saveAs(handIn);
    writeFileSync(problemSet, 'items: [{task: heartbeat/design, points: 3}]');
    expect(second.orrery('grade', handIn, '--problem-set', problemSet, '--page', table)).toMatch(/3 of 3 +Student 1/);
    await go(page, /#\/task\/[^"]+/.exec(readFileSync(table, 'utf8'))?.[0] ?? '');
    await page.getByText('A search service').waitFor();
    await verdict(page, passes);

    await go(page, '#/task/quorum/design');
    await showDesign(page);
    await page.locator('summary:focus').getByText('Worked solution').waitFor();
    await button(page, 'Next situation').press('Enter');
    await page.locator('.design-statement:focus').waitFor();
    await solveDesign(page, second);
    await go(page, '#/tasks');
    await page.getByLabel('Your name or student ID').fill('Student 2');
    await page.keyboard.press('Enter');
    await page.getByRole('link', { name: /Design a replicated store.*was solved.*Student 1/ }).waitFor();
    expect(complaints).toEqual([]);
});

it('does not offer the solution of a situation that is needed to finish', async () => {
    const fresh = await startObserver([]); // The forfeits stay in its notebook.
    onTestFinished(fresh.end);
    const { page, complaints } = await open(browser, desk, 'dark');
    await visitLive(page, fresh.address, '#/task/heartbeat/design');
    const design = page.locator('main.design[aria-busy=false]');
    const whyHidden = page.getByText('You need this situation to finish');
    for (;;) {
        const situation = await design.getAttribute('data-situation');
        if (await whyHidden.isVisible()) break;
        await showDesign(page);
        await button(page, 'Next situation').click();
        await design.and(page.locator(`:not([data-situation="${situation}"])`)).waitFor();
    }
    expect(await button(page, 'Show me').isDisabled()).toBe(true);
    expect(complaints).toEqual([]);
});

it.runIf(site)('keeps a forfeit on the static site, and clears the verdicts of an edited design', async () => {
    const served = await serve(site);
    onTestFinished(served.end);
    const { page, complaints } = await openPrivate(browser, hand, 'dark');
    await visitLive(page, served.address, '#/task/quorum/design');
    await showDesign(page);
    await verdict(page, passes);
    await chooseDesign(page, ['w=7']);
    await verdict(page, 'A quorum cannot be larger than N.');
    expect(await marks(page, 'met').count()).toBe(0);
    await chooseDesign(page, ['w=3']);
    await verdict(page, 'A read missed');
    await page.reload();
    await page.getByRole('figure', { name: 'Write, then read' }).getByText('stale read').waitFor();
    await page.getByText('This situation no longer counts').waitFor();
    expect(complaints).toEqual([]);
});

it('draws settings before their test, and then the requirement that failed', async () => {
    const { page, complaints } = await open(browser, desk, 'light');
    const observer = await startObserver([]);
    onTestFinished(observer.end);
    await visitLive(page, observer.address, '#/task/attention/design');
    await page.getByRole('spinbutton', { name: 'Query x' }).fill('4');
    await page.locator('svg text', { hasText: '4×2 + 0×0 = ?' }).waitFor();
    await page.keyboard.press('Tab');
    await page.locator('main.design[aria-busy=false]').waitFor();

    await go(page, '#/task/gossip/design');
    await chooseDesign(page, ['fanout=4', 'messages=12', 'sync_ms=0']);
    await button(page, 'Test my design').click();
    await verdict(page, 'stayed stale');
    await page.getByRole('figure', { name: 'At the deadline' }).locator('.picture', { hasText: '1 stale' }).waitFor();
    expect(complaints).toEqual([]);
});

it.each(readdirSync(labs).filter((lab) => existsSync(join(labs, lab, 'tasks/design.yaml'))))(
    'draws a miss and a pass of %s',
    async (lab) => {
        const { page, complaints } = await open(browser, hand, 'light');
        await visitLive(page, own.address, `#/task/${lab}/design`);
        await button(page, 'Test my design').click();
        await button(page, 'Replay').waitFor();
        await expectDrawn(page, `design-${lab}-phone`, true);
        expect(await unsound(page)).toEqual([]);
        await page.setViewportSize(desk);
        await chooseDesign(page, await referenceDesign(page, own));
        await verdict(page, passes);
        await expectDrawn(page, `design-${lab}`);
        expect(complaints).toEqual([]);
    },
);
