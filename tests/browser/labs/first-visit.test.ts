// What a newcomer sees first: the route on the home page, a sandbox, a puzzle, a task and an assignment.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { ownObserver } from '../support/observer';
import { browse, chooseFromMenu, desk, go, open, openTab, unsound, visitLive } from '../support/page';
import { button, doneMarks } from '../support/puzzles';

const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

it('leads along the route, and opens an assignment under its own title', async () => {
    const { page, complaints } = await open(browser, desk, 'light');
    await visitLive(page, own.address, '#/');
    await page.getByRole('link', { name: 'the short route to Raft', exact: true }).click();
    const steps = page.locator('.course .toc-card');
    await steps.last().waitFor();
    expect((await steps.allInnerTexts()).join()).toMatch(/Heartbeats.*Log.*Quorum.*Raft.*Unique IDs/s);
    await steps.last().click();
    await page.getByText('Milestones', { exact: true }).waitFor();
    expect(await page.getByRole('main').innerText()).toMatch(
        /^Unique IDs(?!.*You have earned).*orrery new.*Faults and targets/s,
    );
    await page.getByText('Milestones', { exact: true }).click();
    await page.getByText('You have earned 0%').waitFor();
    await page.getByRole('link', { name: 'Programming assignment 1 of' }).click();
    await page.getByText(/JavaScript.*Rust/).waitFor();
    await visitLive(page, own.address, '#/lab/heartbeat/chapter/by-hand/sim');
    await page.getByRole('link', { name: 'The short route to Raft', exact: true }).waitFor();
    await page.getByText('What really happens').waitFor();
    expect(await button(page, 'Test this timeout').count()).toBe(0);
    await openTab(page, 'Exercises');
    await page.getByRole('link', { name: /^4 Choose a timeout/ }).click();
    await button(page, 'Test this timeout').waitFor();
    expect(complaints).toEqual([]);
});

it('draws each node of a quorum sandbox once, and leads back to it from the menu', async () => {
    const { page, complaints } = await open(browser, desk, 'dark');
    await visitLive(page, own.address, '#/sandbox/quorum/5/sim');
    await page.getByText('background requests').waitFor();
    await button(page, 'Write').click();
    await page.locator('.quorumpic').getByText('x = 1 (v1)').waitFor();
    for (const node of [1, 2, 3, 4, 5])
        expect(await page.locator(`.quorumpic [data-anchor="${node}"]`).count()).toBe(1);
    await go(page, '#/glossary');
    await chooseFromMenu(page, /^Running: quorum/);
    await page.locator('.quorumpic').waitFor();
    expect(complaints).toEqual([]);
});

it('disables a task’s button, with a reason, until its target suits it', async () => {
    const { page, complaints } = await open(browser, desk, 'light');
    await visitLive(page, own.address, '#/task/byzantine/too-many-liars');
    const group = page.getByRole('group', { name: 'Actions on the selected node' });
    await group.getByText('Select a target other than replica A').waitFor();
    expect(await group.getByRole('button').isDisabled()).toBe(true);
    await group.getByLabel('Target node').selectOption({ label: 'replica F' });
    await group.getByRole('button', { name: 'Show replica F the other twins' }).click();
    await page.getByText('sees Bob').first().waitFor();
    expect(await unsound(page)).toEqual([]);
    expect(complaints).toEqual([]);
});

it('heads an experiment with its own lab, and saves a replay link for the grade', async () => {
    const { page, complaints } = await open(browser, desk, 'dark');
    await visitLive(page, own.address, '#/lab/consistency-models/chapter/sandbox/sim?experiment=break-both');
    await page.getByRole('heading', { level: 1, name: 'Consistency Models' }).waitFor({ state: 'attached' });
    await page.getByRole('group', { name: "Bob's second" }).getByRole('button', { name: 'F2' }).click();
    await page.getByRole('slider').press('End');
    await button(page, 'Run the clients').click();
    await doneMarks(page).waitFor();
    await go(page, '#/tasks');
    await page.getByLabel('Your name or student ID').fill('Student 1');
    const [handIn, problemSet] = [join(own.folder, 'work.notebook'), join(own.folder, 'set.yaml')];
    const [download] = await Promise.all([
        page.waitForEvent('download'),
        button(page, 'Save a file to hand in').click(),
    ]);
    await download.saveAs(handIn);
    writeFileSync(problemSet, 'items: [{experiment: consistency-models/break-both}]');
    expect(
        own.orrery('grade', handIn, '--problem-set', problemSet, '--csv', '--page', join(own.folder, 'grades.html')),
    ).toContain('#/link/');
    expect(complaints).toEqual([]);
});
