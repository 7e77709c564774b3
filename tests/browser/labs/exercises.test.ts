// Hint and Show me in each kind of exercise. observer/ui/tests/exercises.test.ts checks that every exercise has both.
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { verdict } from '../support/design';
import { ownObserver } from '../support/observer';
import { browse, desk, go, open, runOf, visitLive } from '../support/page';
import { button, exercise } from '../support/puzzles';

const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

const itemsOf = (lab: string): { name: string; state: string }[] =>
    JSON.parse(own.orrery('labs', lab, '--json')) as { name: string; state: string }[];
const stateOf = (name: string): string | undefined =>
    itemsOf(name.split('/')[0]!).find((item) => item.name === name)?.state;

async function openAt(route: string): Promise<Page> {
    const { page, complaints, close } = await open(browser, desk, 'light');
    onTestFinished(async () => {
        await close();
        expect(complaints).toEqual([]);
    });
    await visitLive(page, own.address, route);
    return page;
}

it('plays the solution of a task without credit, and records it as shown instead of as hints', async () => {
    const page = await openAt('#/task/heartbeat/mutual-suspicion');
    await page.getByText('3 of 5 met').waitFor();
    await button(page, 'Show me').click();
    await page.getByText('That is one way.').waitFor();
    await page.getByRole('list', { name: 'Commands' }).getByText('cut n').waitFor();
    await button(page, 'Try it yourself').click();
    await page.getByText('3 of 5 met').waitFor();
    await button(page, 'Hint').click();
    await page.getByText('Hint 1.').waitFor();
    expect(await page.getByText('Hint 2.').count()).toBe(0);

    await go(page, '#/task/heartbeat/fast-and-accurate');
    await page.getByText('the results with the starting settings').waitFor();
    await button(page, 'Show me').click();
    await page.getByText('That is one way.').waitFor();
    expect(await page.getByLabel('Heartbeat interval (ms)').inputValue()).toBe('40');
    expect(['heartbeat/mutual-suspicion', 'heartbeat/fast-and-accurate'].map(stateOf)).toEqual(['shown', 'shown']);
    const file = join(own.folder, 'handed-in');
    own.orrery('notebook', '--save', file);
    const grades = own.orrery('grade', file, '--page', join(own.folder, 'grades.html'));
    expect(grades).toContain(', 1 hint');
    expect(grades).toContain('pressed Show me in heartbeat/mutual-suspicion');
});

it('reproduces a hidden bug in the same example for every student, and names no cause', async () => {
    const page = await openAt('#/tasks');
    const commands = new Set<string>();
    // These two names have different bugs.
    for (const student of ['Student 3', 'Student 4']) {
        await go(page, '#/tasks');
        await page.getByLabel('Your name or student ID').fill(student);
        await page.getByRole('link', { name: /Suspected for no reason/ }).click();
        await page.getByText(`You are working as ${student}`).waitFor();
        await button(page, 'Show me').click();
        await page.getByText('That is one way.').waitFor();
        commands.add(await page.getByRole('list', { name: 'Commands' }).innerText());
        expect(await page.getByText('is measured with the wall clock').count()).toBe(0);
    }
    expect(commands.size).toBe(1);
    expect(stateOf('heartbeat/false-suspicions')).toBe('shown');
});

it('speeds through the long wait of a solution', async () => {
    const page = await openAt('#/task/raft/vanishing-write');
    await page.getByText('1 of 3 met').waitFor();
    await button(page, 'Show me').click();
    await page.getByText('That is one way.').waitFor();
    const run = await runOf(page);
    expect(own.orrery('timeline', '--from', '1', '--pattern', 'operator', '--run', run)).toMatch(/pace 20.*pace 1\b/s);
});

it('gives a design a hint before its first test, and asks before Show me forfeits it', async () => {
    const page = await openAt('#/task/heartbeat/design');
    await button(page, 'Hint').click();
    await exercise(page).getByText('Review the idea').waitFor();
    await button(page, 'Show me').dblclick();
    await button(page, 'Cancel').click();
    expect(await page.getByText('Worked solution').count()).toBe(0);
    await button(page, 'Show me').click();
    await button(page, 'Show me anyway').click();
    await verdict(page, 'This situation no longer counts');
    expect(await page.getByRole('main').innerText()).not.toMatch(/\d,\d{3}/);
});

it('explains a generated problem, which then does not count', async () => {
    const page = await openAt('#/guide/clocks?section=practice');
    await button(page, 'Hint').click();
    await exercise(page).getByText('The round-trip delay is').waitFor();
    await button(page, 'Show me').click();
    const feedback = page.getByRole('group', { name: 'Feedback' });
    const [, delay] = /remaining (\d+) ms\./.exec(await feedback.innerText()) ?? [];
    expect(await page.getByRole('textbox').first().inputValue()).toBe(delay);
    await page.getByText('Correct in a row: 0.').waitFor();
    expect(await button(page, 'Show me').isDisabled()).toBe(true);
    await button(page, 'Another problem').click();
    expect(await page.getByRole('textbox').first().inputValue()).toBe('');
});

it('shows what goes wrong without a rule', async () => {
    const page = await openAt('#/lab/paxos?rules');
    await button(page, 'Show me').click();
    const steps = Number(/of (\d+)/.exec(await page.getByText(/^Step 1 of/).innerText())?.[1]);
    for (let step = 1; step < steps; step++) await button(page, 'Next step').click();
    await page.getByText('That is one way.').waitFor();
    await page.getByRole('status').getByText('A delayed request').waitFor();
    await expect.poll(() => stateOf('paxos/break-a-rule')).toBe('shown');
});

it('lists every program, reveals its hints in turn, and shows its idea instead of its code', async () => {
    const page = await openAt('#/lab/raft?overview');
    const programs = page.getByRole('link', { name: /Write the code/ });
    await programs.nth(5).waitFor();
    await programs.first().click();
    await button(page, 'Hint').click();
    await page.getByText('A heartbeat every 100 ms').waitFor();
    expect(await page.getByText('Restart the election timer').count()).toBe(0);
    await button(page, 'Show me').click();
    await button(page, 'Show me anyway').click();
    await page.getByText('Electing a new leader').first().waitFor();
});

it('offers an experiment that repeats a puzzle only in a problem set', async () => {
    const problemSet = '#/tasks?item=experiment:wal/lose:2';
    const page = await openAt(problemSet);
    await page
        .getByRole('main')
        .getByRole('link', { name: /2 points/ })
        .click();
    await button(page, 'Hint').click();
    await exercise(page).getByText('Until fsync returns').waitFor();
    await go(page, '#/lab/wal?overview');
    await page.locator('a[href*="experiment=no-fsync"]').first().waitFor();
    expect(await page.locator('.exercise-list a[href*="experiment=lose"]').count()).toBe(0);
});
