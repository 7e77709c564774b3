// The search for the simplest failure, in a custom cluster and in the experiments that break a rule.
import type { Locator, Page } from 'playwright-core';
import { afterAll, describe, expect, it } from 'vitest';
import { ownObserver } from '../support/observer';
import { browse, desk, expectDrawn, hand, open, openPrivate, unsound, visitLive } from '../support/page';
import { serve } from '../support/plain';
import { button, exercise, solvedMark } from '../support/puzzles';

const site = process.env.ORRERY_SITE ?? '';
const [browser, own, served] = await Promise.all([browse(), ownObserver(), site ? serve(site) : undefined]);
afterAll(async () => {
    await browser.close();
    served?.end();
});

/** Removes a rule, makes a prediction, and steps to the end of the comparison. */
async function breakRule(page: Page, rule: string, prediction: string, byKey = false): Promise<void> {
    await page.getByRole('button', { name: rule }).click();
    const choice = page.getByRole('button', { name: prediction });
    if (byKey) await page.keyboard.press((await choice.getAttribute('aria-keyshortcuts'))!.toLowerCase());
    else await choice.click();
    await button(page, 'Find the simplest failure').click();
    const status = await page.getByText(/^Step 1 of|^The search failed|^No violation/).innerText();
    expect(status).toMatch(/^Step 1 of/);
    for (let step = 1; step < Number(/of (\d+)/.exec(status)?.[1]); step++) await button(page, 'Next step').click();
    await page.getByRole('region', { name: 'With the rule' }).getByText('No violation was found').waitFor();
}

describe.each([
    { place: 'an observer', address: own.address, size: desk },
    ...(served ? [{ place: 'the static site', address: served.address, size: hand }] : []),
])('with $place', ({ address, size }) => {
    it('stops a search, states the bounds of a pass, and opens a counterexample', async () => {
        const { page, complaints } = await openPrivate(browser, size, 'dark');
        const find = button(page, 'Find the simplest failure');
        await visitLive(page, address, '#/sandbox');
        await button(page, 'choose the settings').click();
        await page.getByRole('combobox', { name: 'Protocol' }).selectOption('raft');
        expect(await find.evaluate((element) => innerHeight - element.getBoundingClientRect().bottom)).toBeGreaterThan(
            0,
        );
        await find.click();
        await page.getByText('Runs so far').waitFor();
        await button(page, 'Stop the search').click();

        // These timeouts outlast every scenario, so nothing happens that a fault could disturb.
        await page.getByText(/^\d+ settings/).click();
        await page.getByLabel('election ms min').fill('60000');
        await find.click();
        await page.getByText(/^The search failed: .*election_ms_m/).waitFor();
        await page.getByLabel('election ms max').fill('70000');
        await find.click();
        await page.getByText(/up to 2 faults per run.*never exercised:.*raft\/leader-completeness/s).waitFor();

        await page.getByLabel('election ms min').clear();
        await page.getByLabel('election ms max').clear();
        await page.getByRole('checkbox', { name: 'vote-not-persisted' }).check();
        await find.click();
        await page.getByRole('heading', { name: 'A node forgot an earlier vote' }).waitFor();
        expect(await page.locator('.account li').nth(1).textContent()).toContain('cut the power to n1');
        expect(complaints).toEqual([]);
    });
});

/** Checks the comparison for the rule "Reads go through the leader". */
async function expectStaleRead(page: Page): Promise<void> {
    const run = (name: string): Locator => page.getByRole('region', { name });
    await run('Without the rule')
        .getByText(/^GET.* no value$/)
        .waitFor();
    await run('With the rule')
        .getByText(/^GET.* waiting$/)
        .waitFor();
    await exercise(page).locator('header li.here.done').waitFor();
    await expectDrawn(page, `break-a-rule-${page.viewportSize()?.width}`);
    expect(await unsound(page)).toEqual([]);
}

it.runIf(served)('compares a failure with the same run under the rule on the static site', async () => {
    const { page, complaints } = await openPrivate(browser, hand, 'light');
    await visitLive(page, served!.address, '#/lab/raft?overview');
    await page.getByRole('link', { name: /Break a rule/ }).click();
    await breakRule(page, 'Reads go through the leader', 'A read misses a write');
    await expectStaleRead(page);
    expect(complaints).toEqual([]);
});

it('finds every step of each rule in the real runs, and credits only a correct prediction', async () => {
    const rules = {
        'The election restriction': 'A new leader erases a write',
        'Durable votes': 'Two leaders are elected',
        'Durable entries': 'A server loses an entry',
        'Reads go through the leader': 'A read misses a write',
    };
    const { page, complaints } = await open(browser, desk, 'light');
    await visitLive(page, own.address, '#/lab/raft?rules');
    await page.getByText('Which rule').waitFor();
    expect(await page.locator('button.rule b').allInnerTexts()).toEqual(Object.keys(rules));
    await breakRule(page, 'Reads go through the leader', 'Nothing, because');
    await page.getByText('Your prediction was incorrect.').waitFor();
    await page.getByText('The correct answer is “A read misses a write').waitFor();
    expect(await solvedMark(page).count()).toBe(0);
    for (const [rule, prediction] of Object.entries(rules)) {
        await button(page, 'Choose another rule').click();
        await breakRule(page, rule, prediction, true);
        await page.getByText('Your prediction was correct.').waitFor();
        if (rule === 'The election restriction')
            await page
                .getByRole('region', { name: 'Without the rule' })
                .getByText(/lost (the )?(acknowledged )?x=/)
                .first()
                .waitFor();
    }
    await expectStaleRead(page);
    expect(complaints).toEqual([]);
});

it('draws two chosen values for each rule of Paxos that is removed', async () => {
    const rules = { 'Promises are binding': 'A delayed request', 'The highest ballot wins': 'An abandoned value' };
    const { page, complaints } = await open(browser, desk, 'dark');
    await visitLive(page, own.address, '#/lab/paxos?rules');
    for (const [rule, prediction] of Object.entries(rules)) {
        await breakRule(page, rule, prediction);
        const failure = page.getByRole('region', { name: 'Without the rule' });
        await failure.getByText(/(Oslo and Lima|Lima and Oslo) are chosen/).waitFor();
        expect(await failure.innerText()).not.toMatch(/\bn\d\b/);
        await page.getByText('Your prediction was correct.').waitFor();
        await button(page, 'Choose another rule').click();
    }
    expect(complaints).toEqual([]);
});
