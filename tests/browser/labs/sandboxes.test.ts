// The labs' sandboxes in the page. tests/labs/sandboxes.py covers their measurements and captions.
import type { Page } from 'playwright-core';
import { afterAll, expect, it } from 'vitest';
import { labsOf } from '../support/labs';
import { ownObserver } from '../support/observer';
import {
    browse,
    chooseFromMenu,
    expectDrawn,
    go,
    hand,
    open,
    openTab,
    runOf,
    unsound,
    visitLive,
} from '../support/page';
import { exercise, solvedMark } from '../support/puzzles';
import { paused } from '../support/simulation';

const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

const laptop = { width: 1366, height: 768 };
const polling = { timeout: 120_000 };
const routeOf = (lab: string): string => `#/lab/${lab}/chapter/sandbox/sim`;
const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
const rows = (page: Page): Promise<string[]> => page.locator('.attempt-results .label').allTextContents();

it('keeps its cluster, faults and results until Start over, which keeps only the results', async () => {
    const { page, complaints } = await open(browser, laptop, 'light');
    const timeout = page.getByRole('slider', { name: 'Timeout' });
    const finished = (label: string): Promise<void> => page.getByText(`${label} timeout · Replay`).waitFor();
    await visitLive(page, own.address, routeOf('heartbeat'));
    await timeout.fill('1200');
    await press(page, 'Kill C and pause B');
    await finished('1.2 s');
    expect(await solvedMark(page).count()).toBe(0);
    await timeout.fill('200');
    await press(page, 'Kill C and pause B');
    await page.getByRole('row', { name: /200\sms timeout .* better 1 worse/ }).waitFor();
    await page.locator('svg').getByText('1 false positive').waitFor();
    const [run, results] = [await runOf(page), await rows(page)];
    expect(results).toHaveLength(2);
    // A long account scrolls instead of pushing the results out of the window.
    const account = page.locator('.account');
    await account.evaluate((element) => element.style.setProperty('min-height', '1000px'));
    const table = await page.locator('.attempt-results').boundingBox();
    expect(table && table.y + table.height).toBeLessThan(laptop.height + 1);
    await account.evaluate((element) => element.style.removeProperty('min-height'));
    await page.setViewportSize(hand);
    await expectDrawn(page, 'sandbox-phone');
    expect(await unsound(page)).toEqual([]);
    await page.setViewportSize(laptop);

    await chooseFromMenu(page, 'Details');
    await page.goBack();
    await exercise(page).waitFor();
    await go(page, '#/sandbox/raft/sim');
    await expect.poll(() => own.orrery('status'), polling).toContain('raft');
    await page.goBack();
    await expect.poll(() => runOf(page), polling).toBe(run);
    await page.reload();
    await press(page, 'What happened');
    await exercise(page).waitFor();
    expect([await runOf(page), await rows(page)]).toEqual([run, results]);

    expect(own.orrery('kill', 'n1')).toContain('kill n1');
    await page.getByText('You killed the monitor').waitFor();
    await press(page, 'Kill C and pause B');
    await page.getByRole('row', { name: 'When the monitor is down' }).waitFor();
    await page.locator('.attempt-results tbody button').nth(2).waitFor(); // Rows can be opened once the attempt ends.
    const link = own.orrery('share', run).trim();
    await chooseFromMenu(page, 'Start over');
    await expect.poll(() => runOf(page), polling).not.toBe(run);
    await timeout.fill('600');
    await press(page, 'Kill C and pause B');
    await finished('600 ms');
    await press(page, 'Show all 4');
    await solvedMark(page).waitFor();

    // A link replays the attempts. The browser version relies on this after a reload.
    await go(page, `#/link/${link}`);
    await press(page, 'What happened');
    await page.getByRole('row', { name: 'When the monitor is down' }).waitFor();
    expect(await rows(page)).toHaveLength(3);
    await openTab(page, 'Exercises');
    await page
        .getByRole('link', { name: /Cause a false positive/ })
        .last()
        .waitFor();
    expect(complaints).toEqual([]);
});

it('credits a goal only once the learner has seen its attempt end', async () => {
    const { page, complaints } = await open(browser, laptop, 'light', 'no-preference');
    const quorum = (name: RegExp, size: string): Promise<void> =>
        page.getByRole('group', { name }).getByRole('button', { name: size }).click();
    await visitLive(page, own.address, routeOf('quorum'));
    await exercise(page).waitFor();
    // Without frames, a playthrough advances only when it is skipped.
    await page.evaluate(() => void (window.requestAnimationFrame = () => 0));
    await press(page, 'Show me');
    await page.getByText(/W = 3, R = 1\s+· Skip/).waitFor();
    await quorum(/Read quorum/, '3');
    await page.getByText(/W = 3, R = 3\s+· Skip/).waitFor();
    expect(await rows(page)).toEqual([]);
    await press(page, 'Skip');
    await expect.poll(() => rows(page), polling).toHaveLength(1);
    expect(await page.locator('.experiments').innerText()).not.toContain('That is one way.');
    await press(page, 'Show me');
    await press(page, 'Skip');
    await page.getByText('That is one way.').waitFor();
    expect(complaints).toEqual([]);
    own.orrery('end', '--run', await runOf(page));
});

it('lists the learner’s faults as they are now', async () => {
    const { page, complaints } = await open(browser, laptop, 'light');
    const faults = page.getByRole('region', { name: 'Your faults' });
    await visitLive(page, own.address, `${routeOf('quorum')}?experiment=one-reply`);
    await faults.getByText('Click a node').waitFor();
    const run = await runOf(page);
    own.orrery('cut', 'n1,n4/n2,n3,n5', '--run', run);
    await faults.getByText('replica A and the writer are partitioned from the other nodes').waitFor();
    await page.locator('.account .kicker', { hasText: 'Network partition' }).waitFor(); // No attempt has started.
    expect(await rows(page)).toEqual([]);
    await faults.getByRole('button', { name: 'Heal' }).click();
    own.orrery('break', 'n1', '--at', 'receive', '--then', 'kill', '--run', run);
    await press(page, 'Show me');
    await faults.getByText('replica A is down').waitFor();
    expect(await faults.innerText()).not.toMatch(/breakpoint|partitioned/);
    expect(complaints).toEqual([]);
    own.orrery('end', '--run', run);
});

it('keeps the text field and the picture in agreement', async () => {
    const { page, complaints } = await open(browser, laptop, 'light');
    const [field, dimmed] = [page.getByLabel('Text', { exact: true }), page.locator('.picture-frame > .outdated')];
    await visitLive(page, own.address, routeOf('attention'));
    await page.getByRole('heading', { name: /copied “zora”/ }).waitFor();
    await field.fill('...');
    await page.getByText('has no result').waitFor();
    await dimmed.waitFor();
    await field.fill('The cat sat on the');
    await page.getByRole('heading', { name: /copied “cat”/ }).waitFor();
    await dimmed.waitFor({ state: 'detached' });
    await page.locator('.sketch-target').nth(3).click();
    await page.getByText('How “the” attends to “sat” in layer 2').waitFor();
    const softmaxStep = await page.locator('.picture-frame').evaluateHandle((frame) => {
        const seen = { vanished: false };
        const check = (): void => void (seen.vanished ||= !frame.textContent.includes('Softmax:'));
        new MutationObserver(check).observe(frame, { subtree: true, childList: true });
        return seen;
    });
    await page.locator('.sketch-target').nth(6).click(); // This is the prediction.
    await expect.poll(() => field.inputValue(), polling).toBe('The cat sat on the cat');
    await page.getByText('query: What came after “cat”?').waitFor();
    expect(await softmaxStep.jsonValue()).toEqual({ vanished: false }); // A half-finished pass is never drawn.
    expect(complaints).toEqual([]);
    own.orrery('end', '--run', await runOf(page));
});

// The extended suite opens only a few sandboxes.
const labsInCi = ['raft', 'consumer-groups', 'backpropagation'];
const labs = process.env.ORRERY_SUITE === 'extended' ? labsInCi : labsOf(own).map(({ name }) => name);

it.each(labs)('shows the picture, the controls and the first result together in %s', async (lab) => {
    const { page, complaints } = await open(browser, laptop, 'dark');
    await visitLive(page, own.address, routeOf(lab));
    await press(page, 'Show me');
    await page.locator('.account li').first().waitFor();
    await page.locator('.attempt-results .label').first().waitFor();
    const run = await paused(own, page);
    await expectDrawn(page, `sandbox-${lab}`);
    for (const part of ['.picture-frame > svg', '.sandbox-dials', '.account ol', '.attempt-results .label']) {
        const box = await page.locator(part).last().boundingBox();
        expect(box && box.y + box.height, part).toBeLessThan(laptop.height + 1);
    }
    expect(complaints).toEqual([]);
    run.orrery('end');
});
