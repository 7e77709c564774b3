// A student's name, tasks and programs survive reloads, resets, other tabs and an update of the site.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, Locator, Page } from 'playwright-core';
import { ownObserver } from '../support/observer';
import { browse, desk, openPrivate, unsound } from '../support/page';
import { serve, type Served } from '../support/plain';

const site = process.env.ORRERY_SITE ?? '';
const own = await ownObserver();
const problemSet = '#/exercises?title=Lesson&item=heartbeat:1&item=raft/vanishing-write:2.5';

const nameField = (page: Page): Locator => page.getByLabel('Your name or student ID').and(page.locator(':enabled'));
const press = (page: Page, name: string | RegExp): Promise<void> => page.getByRole('button', { name }).first().click();

async function handInAndGrade(page: Page, ...flags: string[]): Promise<string> {
    const [download] = await Promise.all([page.waitForEvent('download'), press(page, /^Save (a file to|without)/)]);
    const file = join(own.folder, 'work.notebook');
    await download.saveAs(file);
    return own.orrery('grade', file, '--page', join(own.folder, 'grades.html'), ...flags);
}

/** Runs in the page, and writes a notebook and a program where version 1.0 kept them. */
function storeAsVersion1(notebook: string): Promise<unknown> {
    localStorage.setItem('orrery-code-id-generator', '// my program');
    const opening = indexedDB.open('orrery', 1);
    opening.onupgradeneeded = () =>
        opening.result
            .createObjectStore('parts')
            .put({ bytes: new TextEncoder().encode(notebook), changed: 1 }, ['notebook', 0]);
    return new Promise((done) => (opening.onsuccess = () => done(true)));
}

describe.runIf(site !== '')('a student', () => {
    let browser: Browser;
    let served: Served;
    beforeAll(async () => {
        [browser, served] = [await browse(), await serve(site)];
    });
    afterAll(async () => {
        await browser.close();
        served.end();
    });

    it('keeps the name, the problem set and an unfinished task', async () => {
        const { page, context, complaints } = await openPrivate(browser, desk, 'dark');
        const written = (tab: Page): Promise<void> => tab.getByText('2 of 3 met').waitFor();
        await page.goto(served.address + problemSet);
        await press(page, 'Save a file to hand in');
        await page.getByText('You have not entered a name').waitFor();
        await nameField(page).pressSequentially('Student 1');
        await page.reload();
        await page.getByRole('link', { name: /^Walkthrough Heartbeats and/ }).click();
        await page.getByRole('link', { name: 'Lesson', exact: true }).click();
        await page.getByRole('link', { name: /2\.5 points/ }).click();
        await page.getByText('You are working as Student 1').waitFor();
        await page.getByText('Preparing the cluster').waitFor({ state: 'detached' });
        await press(page, 'Write');
        await written(page);
        await page.reload();
        await written(page);

        await press(page, 'Start over');
        await page.getByText('1 of 3 met').waitFor();
        await page.reload();
        await press(page, 'Restore my last attempt');
        await written(page);
        const other = await context.newPage();
        await other.goto(page.url());
        await written(other);

        const task = page.url();
        await page.goto(`${served.address}#/notebook`);
        const [backup] = await Promise.all([page.waitForEvent('download'), press(page, 'Save as a file')]);
        const { page: elsewhere } = await openPrivate(browser, desk, 'dark');
        await elsewhere.goto(page.url());
        await elsewhere.locator('input[type=file]:enabled').setInputFiles(await backup.path());
        await elsewhere
            .getByRole('link', { name: /Started/ })
            .first()
            .waitFor();
        await elsewhere.goto(task);
        await written(elsewhere);
        expect(complaints).toEqual([]);
    });

    it('keeps the code after correcting the name, and leaves none to the next student', async () => {
        const { page, complaints } = await openPrivate(browser, desk, 'dark');
        const editor = page.getByRole('textbox', { name: 'Your program' });
        async function openEditorAs(student: string): Promise<void> {
            await page.goto(`${served.address}#/exercises?title=Lesson&programming=id-generator:1`);
            await nameField(page).press('Control+a');
            await nameField(page).pressSequentially(student);
            await page.goto(`${served.address}#/assignment/id-generator`);
            await page.getByText(`Saved in this browser for ${student}`).waitFor();
        }
        await page.goto(`${served.address}#/assignment/id-generator`);
        await editor.press('Control+a');
        await editor.pressSequentially('// unnamed work');
        await openEditorAs('Student Onr');
        await editor.getByText('// unnamed work').waitFor();
        await openEditorAs('Student One');
        expect(await editor.innerText()).not.toContain('unnamed work');
        await page.goto(`${served.address}#/exercises?title=Lesson&programming=id-generator:1`);
        await press(page, 'Yes, I was Student Onr');
        await page.getByText('You now have the work that you did as Student Onr').waitFor();
        await page.goto(`${served.address}#/assignment/id-generator`);
        await editor.getByText('// unnamed work').waitFor();
        await openEditorAs('Student Two');
        await page.getByText(/This browser has code that was written as .*Student Onr/).waitFor();
        expect(await editor.innerText()).not.toContain('unnamed work');
        await press(page, 'Use the code of Student Onr');
        await editor.getByText('// unnamed work').waitFor();
        expect(complaints).toEqual([]);
    });

    it('keeps the points and the code that version 1.0 stored, and shares the computer', async () => {
        const { page, context } = await openPrivate(browser, desk, 'light');
        await context.route('**/blank', (request) => request.fulfill({ contentType: 'text/html', body: '' }));
        await page.goto(`${served.address}blank`);
        await page.evaluate(
            storeAsVersion1,
            readFileSync(join(process.env.ORRERY_ROOT ?? '', 'tests/labs/ada01ae8.notebook'), 'utf8'),
        );
        const other = await context.newPage();
        for (const tab of [page, other]) {
            await tab.goto(`${served.address}#/tasks`);
            await tab.getByText('You have completed 2 of').waitFor();
        }

        await nameField(page).fill('Student 2');
        await other.getByText('solved under the name Élève Un').first().waitFor();
        expect(await unsound(other)).toEqual([]);
        await press(page, 'Save a file to hand in');
        await page.getByText('will leave out the work that was done as Élève Un').waitFor();
        expect(await handInAndGrade(page)).not.toContain('heartbeat/');
        await press(page, 'Yes, I was Élève Un');
        await page.getByText('You now have the work').waitFor();
        await page.getByText('You have completed 2 of').waitFor();
        expect(await handInAndGrade(page)).toContain('3 of 3');

        await nameField(page).fill('élève un');
        await expect.poll(() => nameField(other).inputValue()).toBe('élève un');
        await other.getByText('You have completed 2 of').waitFor();
        await press(other, 'Save a file to hand in');
        await other.getByText('will leave out the work that was done as Student 2').waitFor();
        expect(await handInAndGrade(other, '--programs', own.folder)).toContain('3 of 3');
        expect(readFileSync(join(own.folder, 'work/id-generator.js'), 'utf8')).toBe('// my program');
    });
});
