// The labs' sandboxes in the page. tests/labs/sandboxes.py covers their measurements and captions.
import type { Page } from 'playwright-core';
import { afterAll, expect, it } from 'vitest';
import { defaultLabs, labsOf } from '../support/labs';
import { ownObserver } from '../support/observer';
import { browse, expectDrawn, go, hand, open, runOf, unsound, visitLive } from '../support/page';
import { paused } from '../support/simulation';

const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

const laptop = { width: 1366, height: 768 };
const polling = { timeout: 120_000 };
const routeOf = (lab: string): string => `#/lab/${lab}/chapter/sandbox/sim`;
const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
const rows = (page: Page): Promise<string[]> => page.locator('.attempt-results .label').allTextContents();

it('keeps its cluster, faults and results until Reset, which keeps only the results', async () => {
    const { page, complaints } = await open(browser, laptop, 'light');
    await visitLive(page, own.address, routeOf('rate-limiting'));
    await page.getByRole('button', { name: 'Send a burst' }).dblclick();
    await page.getByText('Experiment 2 of 3').waitFor();
    await page.getByRole('slider', { name: 'Capacity' }).fill('12');
    await press(page, 'Send a burst');
    await page.getByRole('row', { name: /Token bucket, capacity 12 3 better 16 worse/ }).waitFor();
    await page.locator('svg').getByText('17 accepted').waitFor();
    const [run, results] = [await runOf(page), await rows(page)];
    expect(results).toHaveLength(2);
    await page.setViewportSize(hand);
    await expectDrawn(page, 'sandbox-phone');
    expect(await unsound(page)).toEqual([]);
    await page.setViewportSize(laptop);

    await press(page, 'Details');
    await page.goBack();
    await page.getByText('Experiment 3 of 3').waitFor();
    await go(page, '#/sandbox/heartbeat/sim');
    await expect.poll(() => own.orrery('status'), polling).toContain('heartbeat');
    await page.goBack();
    await expect.poll(() => runOf(page), polling).toBe(run);
    await page.reload();
    await press(page, 'What happened');
    await page.getByText('Experiment 3 of 3').waitFor();
    expect([await runOf(page), await rows(page)]).toEqual([run, results]);

    expect(own.orrery('kill', 'n2')).toContain('kill n2');
    await page.getByText('You killed the limiter').waitFor();
    await press(page, 'Send a burst');
    await page.getByRole('row', { name: 'the limiter was down' }).waitFor();
    const link = own.orrery('share', run).trim();
    await press(page, 'Reset');
    await expect.poll(() => runOf(page), polling).not.toBe(run);
    await press(page, 'Send a burst');
    await page.getByRole('heading', { name: /The server got 12/ }).waitFor();
    expect(await rows(page)).toHaveLength(4);

    // A link replays the attempts. The browser version relies on this after a reload.
    await go(page, `#/link/${link}`);
    await press(page, 'What happened');
    await page.getByRole('heading', { name: 'No request reached the server' }).waitFor();
    expect(await rows(page)).toHaveLength(3);
    expect(complaints).toEqual([]);
});

it('lists the learner’s faults as they are now', async () => {
    const { page, complaints } = await open(browser, laptop, 'light');
    const faults = page.getByRole('region', { name: 'Your faults' });
    await visitLive(page, own.address, routeOf('quorum'));
    await faults.getByText('Click a node').waitFor();
    const run = await runOf(page); // Another test's page may still be watching its own run.
    own.orrery('cut', 'n1,n4/n2,n3,n5', '--run', run);
    await faults.getByText('replica A and the writer are partitioned from the other nodes').waitFor();
    await press(page, 'Heal');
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
    // The sandbox refuses the first text, and the model refuses the second.
    for (const [text, refusal] of [
        ['', page.locator('.sandbox-dials [role=alert]')],
        ['aunt', page.getByText('has no result')],
    ] as const) {
        await field.fill(text);
        await press(page, 'Predict');
        await refusal.waitFor();
        await dimmed.waitFor();
    }
    await field.fill('my aunt zora made pie so we thank aunt');
    await press(page, 'Predict');
    await page.getByRole('heading', { name: /copied “zora”/ }).waitFor();
    expect(await dimmed.count()).toBe(0);
    await press(page, 'Layer 1');
    await dimmed.waitFor();
    await press(page, 'None');
    await dimmed.waitFor({ state: 'detached' });
    await press(page, 'Append the top word');
    await expect.poll(() => field.inputValue(), polling).toBe('my aunt zora made pie so we thank aunt zora');
    expect(complaints).toEqual([]);
    own.orrery('end', '--run', await runOf(page));
});

// The suites open a few sandboxes. Running this file by name opens all of them.
const labs = process.env.ORRERY_SUITE ? defaultLabs : labsOf(own).map(({ name }) => name);

it.each(labs)('shows the picture, the controls and the first result together in %s', async (lab) => {
    const { page, complaints } = await open(browser, laptop, 'dark');
    await visitLive(page, own.address, routeOf(lab));
    await press(page, 'Show me');
    await page.locator('.account li').first().waitFor();
    const run = await paused(own, page);
    await expectDrawn(page, `sandbox-${lab}`);
    for (const part of ['.picture-frame > svg', '.sandbox-dials', '.account ol', '.attempt-results .label']) {
        const box = await page.locator(part).boundingBox();
        expect(box && box.y + box.height, part).toBeLessThan(laptop.height + 1);
    }
    expect(complaints).toEqual([]);
    run.orrery('end');
});
