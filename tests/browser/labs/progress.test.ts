// Work that a learner has half done outlasts reloads, other tabs, new names and a restart of the observer.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { chooseDesign, referenceDesign, verdict } from '../support/design';
import { loadedFigures, stepToEnd } from '../support/guides';
import { startObserver, type Observer } from '../support/observer';
import { browse, desk, go, open, openTab, runOf, unsound, visitLive } from '../support/page';
import { solvePaxos } from '../support/practice';
import { button } from '../support/puzzles';
import { readUntil } from '../support/reader';

const browser = await browse();
afterAll(() => browser.close());

const streakIs = (page: Page, length: number): Promise<void> =>
    page.getByText(`Correct in a row: ${length}.`).waitFor();

async function questionsOf(page: Page): Promise<Locator[]> {
    await loadedFigures(page);
    return page.locator('figure:has(.prediction)').all();
}

async function start(route: string): Promise<{ page: Page; observer: Observer; complaints: string[] }> {
    const observer = await startObserver([]);
    onTestFinished(observer.end);
    const { page, complaints } = await open(browser, desk, 'dark');
    await visitLive(page, observer.address, route);
    return { page, observer, complaints };
}

async function secondTab(page: Page, route: string): Promise<Page> {
    const tab = await page.context().newPage();
    await tab.emulateMedia({ reducedMotion: 'reduce' });
    await tab.goto(page.url().replace(/#.*/, route));
    return tab;
}

async function enterName(page: Page, name: string): Promise<void> {
    await page.getByLabel('Your name or student ID').fill(name);
    await page.keyboard.press('Tab');
}

it('joins a guide’s answers from two tabs, and hands them in under a corrected name', async () => {
    const { page, observer, complaints } = await start('#/guide/broadcast');
    const other = await secondTab(page, '#/guide/broadcast');
    const [mine, theirs] = [await questionsOf(page), await questionsOf(other)];
    await stepToEnd(mine[0]!);
    await stepToEnd(theirs[1]!);
    await page.getByText('Your notebook records').waitFor();
    await other.close();

    await go(page, '#/tasks?item=guide:broadcast:1');
    for (const name of ['Adda', 'Ada']) await enterName(page, name);
    const downloads: unknown[] = [];
    page.on('download', (download) => downloads.push(download));
    await button(page, 'Save a file to hand in').dblclick();
    await page.getByText('will leave out the work that was done as Adda').waitFor();
    await button(page, 'Yes, I was Adda').click();
    await page.getByText('You now have the work').waitFor();
    expect(downloads, 'a double click does not dismiss the warning').toEqual([]);
    await page.reload();
    await page.getByText(/You have completed\s+1 of 1/).waitFor();
    expect(await page.getByText('Did you correct your name?').count()).toBe(0);
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save a file to hand in').click()]);
    const problemSet = join(observer.folder, 'set.yaml');
    writeFileSync(problemSet, 'items: [{guide: broadcast}]');
    expect(observer.orrery('grade', await file.path(), '--problem-set', problemSet)).toMatch(/1 of 1 +Ada\b/);

    await go(page, '#/notebook');
    await page
        .getByRole('region', { name: /Broadcast/ })
        .getByRole('link', { name: /Guide.*Done/ })
        .waitFor();
    expect(await unsound(page)).toEqual([]);
    expect(complaints).toEqual([]);
});

it('follows a change of name in another tab, and credits a streak that ends while the observer is stopped', async () => {
    const { page, observer } = await start('#/notebook');
    const streak = [
        'orrery-progress streak practice:paxos/paxos-ballots',
        '[{"owner":"","time":1,"value":2}]',
    ] as const;
    await page.evaluate(([key, value]) => localStorage.setItem(key, value), streak);
    await go(page, '#/guide/paxos?section=practice');
    await streakIs(page, 2);
    const other = await secondTab(page, '#/tasks');
    for (const name of ['Ada', 'Ben']) await enterName(other, name);
    await streakIs(page, 0);
    await enterName(other, 'ADA');
    await streakIs(page, 2);
    await other.close();

    await observer.stop();
    await solvePaxos(page, page.getByRole('region', { name: 'Paxos ballots' }));
    await page.getByText('Your progress was not saved').waitFor();
    const restarted = await startObserver(['--port', new URL(observer.address).port], observer.folder);
    onTestFinished(restarted.end);
    await page.goto('about:blank');
    await visitLive(page, restarted.address, '#/notebook');
    await page.getByRole('link', { name: /Paxos ballots.*Done/ }).waitFor();
});

it('returns to tested settings until Start over, and to a design that was not submitted', async () => {
    const tuning = '#/task/heartbeat/fast-and-accurate';
    const { page, observer, complaints } = await start(tuning);
    await page.getByLabel('Timeout (ms)').fill('300');
    await button(page, 'Test these settings').click();
    await page.getByText('Change the settings and test again').waitFor();
    await go(page, '#/task/heartbeat/design');
    const passing = await referenceDesign(page, observer);
    await chooseDesign(page, ['interval_ms=200', 'timeout_ms=750']);
    await button(page, 'Test my design').click();
    await verdict(page, 'Lost heartbeats');
    await chooseDesign(page, passing);
    await verdict(page, 'meets every requirement');

    const other = await secondTab(page, '#/task/heartbeat/design');
    await verdict(other, 'meets every requirement');
    await button(other, 'Submit my design').waitFor();
    await go(other, tuning);
    await other.getByText('Change the settings and test again').waitFor();
    const timeout = other.getByLabel('Timeout (ms)');
    expect(await timeout.inputValue()).toBe('300');

    // Neither an address with other settings, which is what Back opens, nor a refused test replaces them.
    const expectTimeout = (value: string): Promise<void> => expect.poll(() => timeout.inputValue()).toBe(value);
    await go(other, `${tuning}?set=timeout_ms=400&seed=1`);
    await expectTimeout('400');
    await other.getByText('Change the settings and test again').waitFor();
    await timeout.fill('100');
    await button(other, 'Test these settings').click();
    await expectTimeout('300');
    await button(other, 'Start over').click();
    await other.getByText('the results with the starting settings').waitFor();
    expect(await timeout.inputValue()).toBe('1000');
    expect(complaints).toEqual([]);
});

it('resumes a walkthrough after its answered question, and keeps its run over a reload', async () => {
    const { page, complaints } = await start('#/lab/heartbeat/sim?step=3');
    const atStep = (step: number): Promise<void> => page.locator(`.say[data-scene="${step}"]`).waitFor();
    await readUntil(page, 'asking');
    await page.locator('.answer').first().click();
    await page.locator('.say[data-phase=again], .say[data-phase=held]').waitFor();
    await openTab(page, 'Guide');
    await page.getByRole('navigation', { name: 'Contents' }).waitFor();
    await page.goBack();
    await atStep(4);
    const run = await runOf(page);
    await page.reload();
    await atStep(4);
    expect(await runOf(page)).toBe(run);
    await go(page, '#/notebook');
    await page.getByText('of 1 prediction').waitFor();
    expect(complaints).toEqual([]);
});

it('continues a link’s run after a reload', async () => {
    const { page, observer } = await start('#/sandbox/raft/sim');
    await runOf(page);
    const link = /[\w-]{60,}/.exec(observer.orrery('share'))?.[0] ?? '';
    await go(page, '#/notebook');
    await page.getByRole('heading', { name: 'Notebook' }).waitFor();
    observer.orrery('end');
    await go(page, `#/link/${link}`);
    const run = await runOf(page);
    observer.orrery('kill', 'n2');
    await page.reload();
    expect(await runOf(page)).toBe(run);
    // Without a run's name, this command would refuse to choose between two runs.
    expect(observer.orrery('timeline', '--from', '1', '--pattern', 'operator')).toContain('kill n2');
});
