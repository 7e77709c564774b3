// The puzzles in the page. observer/ui/tests/hand-*.test.ts cover the puzzles' rules.
import { readdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { expectBoardFilled } from '../support/boards';
import { labsOf } from '../support/labs';
import { ownObserver } from '../support/observer';
import {
    browse,
    desk,
    expectDrawn,
    go,
    hand,
    open,
    openPrivate,
    openTab,
    runOf,
    unsound,
    visitLive,
} from '../support/page';
import { serve } from '../support/plain';
import { button, doneMarks, exercise, expectArrows, fixPauseLength, idle, solvePuzzles } from '../support/puzzles';

const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

const laptop = { width: 1366, height: 768 };
const polling = { timeout: 120_000 };
const realModelLabs = ['attention', 'tokenization-embeddings']; // See site/real-model.test.ts.
const testedElsewhere = [...realModelLabs, 'clocks']; // Its answers differ on every cluster. See clocks.test.ts.
const labs = labsOf(own).filter((lab) => lab.sandbox?.by_hand && !testedElsewhere.includes(lab.name));
const timedLab = 'heartbeat'; // Its last puzzle needs pauses of exact lengths, which only a simulation can guarantee.
const isComplete = process.env.ORRERY_SUITE !== 'extended'; // The extended suite plays only one lab on the site, in site.test.ts.
const recordings = (): string[] => readdirSync(join(own.folder, 'orrery/recordings'));
const recordingOf = (run: string): string =>
    basename((JSON.parse(own.orrery('status', '--json', '--run', run)) as { recording: string }).recording);
const counters = (page: Page): Promise<string[]> => page.locator('.counter b').allTextContents();
const journal = (page: Page): Locator => page.getByRole('region', { name: 'What happened' });
const inCard = (page: Page, service: string, name: string): Promise<void> =>
    page.getByRole('region', { name: service, exact: true }).getByRole('button', { name, exact: true }).click();

it.each(labs)('solves the puzzles of $name with the keyboard', async ({ name }) => {
    const { page, complaints } = await open(browser, laptop, 'light');
    await visitLive(page, own.address, `#/lab/${name}/chapter/by-hand${name === timedLab ? '/sim' : ''}`);
    await expectBoardFilled(page);
    if (name === timedLab) await fixPauseLength(page);
    await solvePuzzles(page, (target) => target.press('Enter'), isComplete ? Infinity : 1);
    await expectDrawn(page, `by-hand-${name}`);
    await page.setViewportSize(hand);
    await expectArrows(page);
    await expectDrawn(page, `by-hand-${name}-phone`, true);
    expect(await unsound(page)).toEqual([]);
    own.orrery('end', '--run', await runOf(page));
    expect(complaints).toEqual([]);
});

const siteViews = labs.flatMap(({ name }) => [desk, laptop, hand].map((size) => ({ name, size })));
it.each(isComplete ? siteViews : [])(
    'solves the puzzles of $name on the site at $size.width',
    async ({ name, size }) => {
        const served = await serve(process.env.ORRERY_SITE ?? '');
        onTestFinished(served.end);
        const { page, complaints } = await openPrivate(browser, size, 'dark');
        await visitLive(page, served.address, `#/lab/${name}/chapter/by-hand`);
        if (name === timedLab) await fixPauseLength(page);
        await solvePuzzles(page);
        await expectDrawn(page, `by-hand-${name}-site-${size.width}`, size === hand);
        expect(complaints).toEqual([]);
    },
);

it('ends each move with the same arrows and reason, whether it was animated, undone or recorded', async () => {
    const { page, complaints } = await open(browser, laptop, 'light', 'no-preference');
    async function showsWrite(value: number): Promise<void> {
        await page.locator('[data-place="client x"]').getByText(`x = ${value}`).waitFor();
        await page.locator('[data-reason=client]').getByText('At risk.').waitFor();
        await expect
            .poll(() => page.locator('.trail em').allTextContents(), polling)
            .toEqual(['write', 'append', 'OK']);
        await expectArrows(page);
    }
    await visitLive(page, own.address, '#/lab/wal/chapter/by-hand/sim');
    await button(page, 'Add 1 to x').click({ clickCount: 3 });
    await page.locator('[data-place="client x"]').getByText('x = 3').waitFor();
    await button(page, 'Add 1 to x').click();
    await showsWrite(4);
    await button(page, 'Add 1 to y').click();
    await page.locator('.handview[data-commands="5"]').waitFor();
    await button(page, 'Undo').click();
    await idle(page);
    expect(await page.locator('.trail.flying').count()).toBe(0);
    await showsWrite(4);

    const run = await runOf(page);
    const recording = recordingOf(run);
    own.orrery('end', '--run', run);
    await go(page, `#/recording/${recording}`);
    await button(page, 'Previous move').waitFor();
    await showsWrite(4);
    expect(complaints).toEqual([]);
});

it('loses no quick click, undoes moves from anywhere, and keeps its place after a reload', async () => {
    const { page, complaints } = await open(browser, laptop, 'dark');
    const shows = (...values: number[]): Promise<void> =>
        expect.poll(() => counters(page), polling).toEqual(values.map(String));
    await visitLive(page, own.address, '#/lab/lamport-clock/chapter/by-hand?puzzle=skip');
    await button(page, 'Take an order').click({ clickCount: 5 });
    await inCard(page, 'Store', 'Send to Billing');
    await inCard(page, 'Store', 'Send to Billing');
    await button(page, 'Deliver 7 from Store to Billing').click();
    await shows(7, 8, 0);
    await page.getByText('Billing went from 0 to 8').waitFor();

    const beforeUndo = recordings();
    own.orrery('kill', 'n3', '--run', await runOf(page));
    await journal(page).getByText('Shipping was killed.').waitFor();
    await button(page, 'Ship').click({ force: true });
    await page.getByText('Shipping is down.').waitFor();
    await button(page, 'Undo').click();
    await idle(page);
    await button(page, 'Kill Shipping').waitFor();
    await shows(7, 8, 0);
    await expect.poll(() => recordings().length, polling).toBe(beforeUndo.length);
    expect(recordings().filter((file) => !beforeUndo.includes(file))).toHaveLength(1);
    // The move is given while Undo is still at work, and the message is the one that the picture shows.
    await button(page, 'Undo').click();
    await button(page, 'Step').click();
    await shows(7, 7, 0);

    await idle(page);
    await page.reload();
    await button(page, 'What happened').click();
    await page.getByText('Exercise 1 of').waitFor();
    await exercise(page).locator('header li.here.done').waitFor();
    await button(page, 'Open 7 from Store to Billing').click();
    await page.getByRole('row', { name: 'Timestamp 7' }).waitFor();
    await button(page, 'Drop').click();
    await journal(page).getByText('The message from Store to Billing was lost.').waitFor();

    await button(page, 'Start over').click();
    await idle(page);
    await shows(0, 0, 0);
    await openTab(page, 'Sandbox');
    await button(page, 'What happened').click();
    await page.locator('.sandbox-dials').waitFor();
    expect(complaints).toEqual([]);
});

it('repeats no race between real processes, for Undo or on a later visit', async () => {
    const { page } = await open(browser, laptop, 'dark');
    await visitLive(page, own.address, '#/lab/gossip/chapter/by-hand?puzzle=fanout');
    await button(page, 'Start over').click();
    for (const move of ['Message limit 1', 'Publish', 'Anti-entropy']) {
        await idle(page);
        await button(page, move).click();
    }
    await page.getByText('32 of 32 informed').waitFor();
    await idle(page);
    await button(page, 'Undo').click({ force: true });
    await page.getByText('The processes have raced each other').waitFor();

    await openTab(page, 'Exercises');
    await page.locator('.exercise-list a').first().click();
    await page.getByText('Exercise 1 of').waitFor();
    await idle(page);
    await go(page, '#/lab/gossip/chapter/by-hand?puzzle=fanout');
    await page.getByText(/^1 of 32 informed/).waitFor();
    await idle(page);
    expect(await page.getByText(/^1 of 32 informed/).count()).toBe(1);
    own.orrery('end', '--run', await runOf(page));
});

it('marks a puzzle as solved only when the picture has shown the solving move', async () => {
    rmSync(join(own.folder, 'orrery/notebook'), { force: true });
    const { page } = await open(browser, laptop, 'light', 'no-preference');
    await visitLive(page, own.address, '#/lab/exactly-once/chapter/by-hand/sim');
    const boardAtCheckMark = page.waitForFunction(
        () =>
            document.querySelector('.exercise li.done') && {
                ...document.querySelector<HTMLElement>('.board')!.dataset,
            },
    );
    for (let step = 0; step < 2; step++) {
        await idle(page);
        await button(page, 'Step').click();
    }
    expect(await (await boardAtCheckMark).jsonValue()).toEqual({ moving: 'false' });
});

// Chromium treats all :has() rules as one, so a single `.a:has(.b) > *` restyles the whole page after every insertion.
it('restyles only a few elements when one is added to a board', async () => {
    const { page } = await openPrivate(browser, laptop, 'light');
    await visitLive(page, own.address, '#/lab/raft/chapter/by-hand/sim');
    await idle(page);
    await browser.startTracing(page, { categories: ['devtools.timeline'] });
    await page.locator('.board').evaluate((board) => {
        board.getBoundingClientRect();
        console.timeStamp();
        board.insertAdjacentHTML('beforeend', '<p><span>A reason</span></p>');
        board.getBoundingClientRect();
        console.timeStamp();
    });
    const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as {
        traceEvents: { name: string; ts: number; args: { elementCount: number } }[];
    };
    const [start, end] = traceEvents.filter(({ name }) => name === 'TimeStamp').map(({ ts }) => ts);
    const restyled = traceEvents
        .filter(({ name, ts }) => name === 'UpdateLayoutTree' && ts > start! && ts < end!)
        .reduce((sum, { args }) => sum + args.elementCount, 0);
    expect(restyled).toBeGreaterThan(0);
    expect(restyled).toBeLessThan(30);
});

it('shows the same picture from a link and from a recording, and gives no credit for them', async () => {
    const { page, complaints } = await open(browser, laptop, 'light');
    const shows = (...values: number[]): Promise<void> =>
        expect.poll(() => counters(page), polling).toEqual(values.map(String));
    rmSync(join(own.folder, 'orrery/notebook'), { force: true }); // Earlier tests have solved these puzzles.
    await visitLive(page, own.address, '#/lab/lamport-clock/chapter/by-hand/sim?seed=4242&puzzle=wall-clock');
    await inCard(page, 'Store', 'Send to Billing');
    await button(page, 'Step').click();
    await shows(1, 2, 0);
    const run = await runOf(page);
    const link = own.orrery('share', run).trim();
    const recording = recordingOf(run);
    own.orrery('end', '--run', run);

    await go(page, `#/recording/${recording}`);
    await shows(1, 2, 0);
    await button(page, 'Previous move').click();
    await shows(1, 0, 0);
    await go(page, `#/link/${link}?puzzle=skip`);
    await page.getByText('Billing went from 0 to 2').waitFor();
    await page.getByText('Exercise 1 of').waitFor();
    await button(page, 'Undo').click();
    await idle(page);
    await shows(1, 0, 0);
    expect(await doneMarks(page).count()).toBe(0);
    expect(complaints).toEqual([]);
});
