// The semester's page, as a student and a teacher use it.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { ownObserver } from '../support/observer';
import { browse, desk, expectDrawn, go, hand, open, openPrivate, unsound, visitLive } from '../support/page';
import { serve } from '../support/plain';
import { button } from '../support/puzzles';

const browser = await browse();
afterAll(() => browser.close());
const observer = await ownObserver();

const site = process.env.ORRERY_SITE ?? '';
const folder = join(process.env.ORRERY_ROOT ?? '', 'classes/semester');
const files = readdirSync(folder)
    .filter((name) => /^\d\d-.*\.yaml$/.test(name))
    .sort();
const link = (within: Page | Locator, name: string | RegExp): Locator => within.getByRole('link', { name });
const week = (page: Page, number: number): Locator => page.getByRole('listitem').filter({ hasText: `Week ${number}:` });
const queryOf = (address: string): string[] => [...new URLSearchParams(address.split('?')[1])].map(String).sort();

const gradedLinks = files.map(
    (file) => /#\/tasks\S+/.exec(observer.orrery('tasks', '--problem-set', join(folder, file)))?.[0] ?? '',
);

async function expectGradedProblemSets(page: Page): Promise<void> {
    for (const [i, printed] of gradedLinks.entries()) {
        const shown = await link(week(page, i + 1), 'Open the problem set').getAttribute('href');
        expect(queryOf(shown ?? ''), files[i]).toEqual(queryOf(printed));
    }
}

it.each(gradedLinks.map((link, i) => [i + 1, link] as const))('lists exactly 20 points in week %i', (_, printed) => {
    const points = [...printed.matchAll(/&(?:item|programming)=[^&]*:([\d.]+)/g)].map(([, share]) => Number(share));
    expect(points.reduce((sum, share) => sum + share)).toBeCloseTo(20, 6);
});

async function teachThirdWeek(page: Page): Promise<void> {
    const answer = page.getByText('The Lamport timestamp is 4');
    await week(page, 3).getByText('Written problems').click();
    await page.getByText('Which events are concurrent with d?').waitFor();
    expect(await answer.count()).toBe(0);
    expect(await page.locator('a[href*="semester/"]:not([href^=http])').count(), 'links to the answers').toBe(0);
    expect(await unsound(page)).toEqual([]);

    await link(page.getByRole('navigation', { name: 'Main' }), 'Teach').click();
    await link(week(page, 3), 'Plan and answers').click();
    await answer.waitFor();
    await expectDrawn(page, 'semester-plan', true);
    expect(await unsound(page)).toEqual([]);
    expect(await link(page, 'Share a lock').getAttribute('href')).toBe('#/guide/lamport-clock?section=share-a-lock');
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, /^Download/).click()]);
    expect(readFileSync(await download.path())).toEqual(readFileSync(join(folder, download.suggestedFilename())));
    await link(page, 'Slides: Lamport Clocks').click();
    await page.getByRole('dialog', { name: 'Slides: Lamport Clocks' }).waitFor();
}

it('opens a week, counts a solved puzzle, and shows the answers only to the teacher', async () => {
    const { page, complaints } = await open(browser, desk, 'dark');
    await visitLive(page, observer.address, '#/');
    await link(page, /^A semester/).click();
    await week(page, 3).getByText('0 of 8 items done').waitFor();
    await expectGradedProblemSets(page);

    await link(week(page, 3), 'Open the problem set').click();
    await page.getByText('You have completed 0 of 8').waitFor();
    expect(
        await link(page, /^Lamport, "Time, Clocks/)
            .first()
            .getAttribute('href'),
    ).toMatch(/^https:.*time-clocks\.pdf$/);
    await page.locator('main a[href*="puzzle=skip"]').click();
    await page
        .getByRole('region', { name: 'Store', exact: true })
        .getByRole('button', { name: 'Send to Billing' })
        .click();
    await button(page, /^Deliver/).click();
    await page.getByText('Solved', { exact: true }).waitFor();
    await go(page, '#/course/semester');
    await week(page, 3).getByText('1 of 8 items done').waitFor();
    await teachThirdWeek(page);

    await go(page, '#/course/semester/15');
    await page.getByText('There is no week 15.').waitFor();
    for (const reading of ['Notes javascript:alert(1)', 'Notes https://[', '[Notes](https://example.org) <b>']) {
        await go(page, `#/tasks?item=raft:1&reading=${encodeURIComponent(reading)}`);
        expect(await page.getByText(`Reading: ${reading}`).getByRole('link').count()).toBe(0);
        await page.getByText(`Reading: ${reading}`).waitFor();
    }
    expect(complaints).toEqual([]);
});

it.runIf(site)('shows the same weeks and plans on the static site, on a phone', async () => {
    const served = await serve(site);
    onTestFinished(served.end);
    const { page, complaints } = await openPrivate(browser, hand, 'light');
    await visitLive(page, served.address, '#/course/semester');
    await week(page, 3).getByText('0 of 8 items done').waitFor();
    await expectGradedProblemSets(page);
    await teachThirdWeek(page);
    expect(complaints).toEqual([]);
});
