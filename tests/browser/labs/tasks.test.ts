// A student solves one task of each kind by clicking and hands in a file, and the teacher grades it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { ownObserver, startObserver } from '../support/observer';
import { actOn, axe, browse, desk, expectDrawn, go, hand, open, visit, visitLive } from '../support/page';
import { continueLink, solvedMark } from '../support/puzzles';
import { paused, type Simulation } from '../support/simulation';

const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

const [cause, tune, diagnose] = ['mutual-suspicion', 'fast-and-accurate', 'false-suspicions'].map(
    (name) => `heartbeat/${name}`,
);

/** Waits until a command from the page has reached the run. */
const received = (run: Simulation, command: string): Promise<void> =>
    expect
        .poll(() => run.orrery('timeline', '--from', '1', '--pattern', 'operator'), { timeout: 120_000 })
        .toContain(command);

describe('tasks', () => {
    it('resume an unfinished attempt in its own revision, and scroll a phone to its evidence', async () => {
        // Version 1.4.0 saved this attempt, in which the short timeout expired without any jitter.
        const saved = JSON.stringify([{ student: '', packed: 'GhoI2r30zzYSEmNsb2NrIG4xIC0tc2tldyAxcyCAxKvQNlABWAc=' }]);
        const fresh = await startObserver([]);
        onTestFinished(fresh.end);
        const { page, complaints } = await open(browser, hand, 'light');
        await visitLive(page, fresh.address, '#/tasks');
        await page.evaluate(({ key, value }) => localStorage.setItem(key, value), {
            key: `orrery-attempts-${diagnose}`,
            value: saved,
        });
        await page.reload();
        await visitLive(page, fresh.address, '#/tasks');
        await page.getByRole('link', { name: /Suspected for no reason/ }).click();
        await page.getByText('3 of 3 met').waitFor();
        await page.getByText('Show this moment').last().click();
        const picture = page.getByRole('region', { name: 'Cluster', exact: true });
        await expect
            .poll(() => picture.evaluate((figure) => figure.getBoundingClientRect().bottom - innerHeight), {
                timeout: 120_000,
            })
            .toBeLessThan(1);
        expect(complaints).toEqual([]);
    });

    it('are solved in the page, remembered, and graded by replay', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        const panel = page.getByRole('complementary', { name: 'Exercise' });
        const solved = solvedMark(page);
        const prepared = panel.getByText(/does not suspect/).first();
        const assignment = `#/exercises?title=Week+1&item=${cause}:2&item=${tune}:3&item=${diagnose}:1`;
        await visit(page, own.address, assignment);
        await page.getByLabel('Your name or student ID').fill('Student 3'); // This name's hidden bug is the wall clock.
        await page.getByRole('link', { name: /^Exercise Two servers suspect/ }).click();

        await prepared.waitFor();
        const first = await paused(own, page);
        const [, from = '', to = ''] = /Make (server \w) and (server \w)/.exec(await panel.innerText()) ?? [];
        const [fromId = '', toId = ''] = [from, to].map((name) => `n${'ABC'.indexOf(name.slice(-1)) + 1}`);
        await actOn(page, fromId, 'Kill');
        await received(first, `kill ${fromId}`);
        await first.runUntil(() => panel.getByText('Choose Start over to try again').waitFor());
        await panel.getByRole('button', { name: 'Hint' }).click();
        await panel.getByText('Hint 1.').waitFor();
        await panel.getByRole('button', { name: 'Start over' }).click();
        await panel.getByText('3 of 5 met').waitFor();
        await panel.getByText('Choose Start over to try again').waitFor({ state: 'detached' });
        await panel.getByText('Hint 1.').waitFor();
        await prepared.waitFor();
        const second = await paused(own, page);
        await page.getByLabel('Target node').selectOption({ label: from });
        await page.getByLabel(/Cut the link/).selectOption({ label: to });
        await received(second, `link ${fromId} ${toId}`);
        await second.runUntil(() => solved.waitFor());
        await expectDrawn(page, 'task-solved');
        expect(await axe(page)).toEqual([]);

        await continueLink(page).click();
        await panel.getByText('the results with the starting settings').waitFor();
        await panel.getByLabel('Heartbeat interval (ms)').fill('40');
        await panel.getByLabel('Timeout (ms)').fill('480');
        await panel.getByRole('button', { name: 'Test these settings' }).click();
        await solved.waitFor();

        await continueLink(page).click();
        await panel.getByText('Try one of the controls').waitFor();
        await page.getByRole('tab', { name: /^Node/ }).click();
        expect(await page.getByText(/Injected bug/).count()).toBe(0);
        const third = await paused(own, page);
        expect(third.orrery('share'), 'a link would name the bug').toBe('');
        await third.runTo(third.pause());
        expect(await panel.innerText()).toContain('Try one of the controls'); // Changing the speed is not a test.
        await page.getByRole('slider', { name: /Clock offset/ }).fill('5');
        await received(third, '--skew 5s');
        third.orrery('pace', '1');
        await panel.getByRole('button', { name: /does not clear a suspicion/ }).click();
        await panel.getByText('That is not the cause').waitFor();
        await page.reload(); // The attempt continues, and the wrong diagnosis still counts.
        await panel.getByText('You are working as Student 3').waitFor();
        await panel.getByRole('button', { name: /measured with the wall clock/ }).click();
        await solved.waitFor();

        await panel.locator('footer').getByRole('link').click();
        await page.getByText('Solved, 1 hint, 2 points').waitFor();
        const saving = page.waitForEvent('download');
        await page.getByRole('button', { name: 'Save a file to hand in' }).click();
        const file = join(own.folder, 'handed-in');
        await (await saving).saveAs(file);
        const table = own.orrery('grade', file, '--csv', '--page', join(own.folder, 'grades.html'));
        expect(table.split('\n')[1]).toBe(`"Student 3","${file}",1,1,1,3,1,"",1`);
        const grades = readFileSync(join(own.folder, 'grades.html'), 'utf8');
        await go(page, /#\/task\/heartbeat\/false-suspicions[^"]+/.exec(grades)?.[0] ?? '');
        await panel.getByText('the attempt that Student 3 handed in').waitFor();
        await panel.getByRole('list', { name: 'Commands' }).getByText('--skew 5s').waitFor();
        await solved.waitFor();
        await go(page, '#/lab/heartbeat?overview');
        await page.getByRole('main').getByRole('img', { name: 'Done' }).nth(2).waitFor();
        expect(complaints).toEqual([]);
    });

    it('show the failing moment of a test, and link to their chapters', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        const panel = page.getByRole('complementary', { name: 'Exercise' });
        const account = page.locator('.account');
        await visitLive(page, own.address, '#/task/quorum/quorum-sizes?set=w=2&set=r=4');
        const staleRead = account.getByText(/v1/).first();
        await page.getByText(/^Replay, step/).waitFor();
        await staleRead.waitFor();
        await page.getByRole('button', { name: 'Back to live' }).click();
        await staleRead.waitFor({ state: 'detached' });
        await panel.locator('.checks .bad').getByText('Show this moment').first().click();
        await staleRead.waitFor();

        expect(await panel.innerText()).not.toMatch(/\b[en]\d+\b/);
        expect(await page.locator('.scenery > .chart').count()).toBe(0);
        await page.getByRole('button', { name: 'Timeline', exact: true }).click();
        await page.locator('.scenery > .chart').waitFor();

        await page.evaluate(() => (location.hash = '#/task/wal/bad-recovery'));
        await panel.locator('a[href="#/lab/wal/chapter/torn-write"]').waitFor();
        expect(complaints).toEqual([]);
    });

    it('show the symptom of a hidden bug in the picture and the narration', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        await visitLive(page, own.address, '#/tasks');
        await page.getByLabel('Your name or student ID').fill('s2'); // With this name's bug, a participant aborts alone.
        await page.getByRole('link', { name: /The balances do not add up/ }).click();
        await page.getByText('No participant has voted yet').waitFor();
        const run = await paused(own, page);
        await page.getByLabel('Crash the coordinator before').selectOption('send Commit');
        await page.getByRole('button', { name: 'Send a payment' }).click();
        await received(run, 'pay Amy');
        await run.skip(12.5);
        await page.locator('.measurements').getByText('$300').waitFor();
        await page.getByRole('button', { name: 'Timeline', exact: true }).click();
        await page
            .getByText(/committed on the coordinator but was rolled back/)
            .first()
            .waitFor();
        expect(await page.getByText('but the client was not told').count()).toBe(0);
        expect(complaints).toEqual([]);
    });

    it('use the names of their lab, but send commands with node IDs', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        await visitLive(page, own.address, '#/task/attention/wrong-weights');
        await page.getByText('No check has failed yet').waitFor();
        const run = await paused(own, page);
        await page.getByRole('button', { name: 'B', exact: true }).click();
        await page.getByRole('button', { name: 'zora', exact: true }).first().click();
        await received(run, 'do n2 look');
        for (const [task, name] of [
            ['quorum/sloppy-quorum', 'replica A'],
            ['kafka-partitioning/split-key', 'producer 2'],
        ] as const) {
            await go(page, `#/task/${task}`);
            await page.locator('.live-picture svg').getByText(name).first().waitFor();
            expect(await page.locator('.live-picture').innerText()).not.toMatch(/\bn\d/);
        }
        expect(complaints).toEqual([]);
    });

    it('fit a phone', async () => {
        const { page, complaints } = await open(browser, hand, 'light');
        await visit(page, own.address, `#/exercises?item=${tune}:1`);
        await page.getByRole('link', { name: /^Exercise Detect quickly/ }).waitFor();
        await expectDrawn(page, 'exercises-phone');
        expect(await axe(page)).toEqual([]);
        await page.getByRole('link', { name: /^Exercise Detect quickly/ }).click();
        await page.getByText('the results with the starting settings').waitFor();
        await expectDrawn(page, 'task-phone');
        expect(await axe(page)).toEqual([]);
        expect(complaints).toEqual([]);
    });
});
