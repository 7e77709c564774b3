// Practice problems of a guide, and the printable sheet.
import { afterAll, describe, expect, it } from 'vitest';
import { ownObserver } from '../support/observer';
import { browse, desk, go, hand, open, runOf, unsound, visit } from '../support/page';
import { pictureOf, solvePaxos } from '../support/practice';
import { solvedMark } from '../support/puzzles';

const own = await ownObserver();
const browser = await browse();
afterAll(() => browser.close());

describe('practice', () => {
    it('explains a mistake, never repeats a marked problem, and records three correct ones in a row', async () => {
        const { page, complaints } = await open(browser, hand, 'dark');
        const problemSet = '#/tasks?item=practice:paxos/paxos-ballots:2';
        await visit(page, own.address, problemSet);
        await page.getByRole('link', { name: /^Exercise .*Paxos ballots/ }).click();
        const practice = page.getByRole('region', { name: 'Paxos ballots' });
        await practice.getByRole('button', { name: 'Check my answers' }).click();
        await practice.getByText('“Ballot 2” needs an answer.').waitFor();

        const seen = await pictureOf(practice);
        await solvePaxos(page, practice, true);
        await practice.getByText(/Ballot 5 can propose \w+ if it hears from/).waitFor();
        await practice.getByText('Missed').first().waitFor();
        await practice.getByRole('checkbox', { name: /None\s*Should not be selected/ }).waitFor();
        const run = await practice.getByRole('link', { name: 'Open a run that shows this' }).getAttribute('href');
        expect(await unsound(page)).toEqual([]);
        await page.reload();
        expect(await pictureOf(practice)).not.toBe(seen);

        for (const solved of [1, 2, 3]) {
            await practice.getByText('Solve 3 problems in a row').waitFor();
            await solvePaxos(page, practice);
            await practice.getByText(`Correct in a row: ${solved}.`).waitFor();
            await page.keyboard.press('Tab');
            if (solved < 3) await page.keyboard.press('Enter');
        }
        await solvedMark(page).waitFor();
        await practice.getByRole('link', { name: 'Back to the problem set' }).click();
        await page.getByText(/You have completed\s+1 of 1/).waitFor();
        await page.getByText('Paxos, self-reported').waitFor();
        expect(own.orrery('notebook')).toContain('solved practice:paxos/paxos-ballots');

        await go(page, run ?? '');
        expect(own.orrery('status', '--run', await runOf(page))).toContain('paxos');
        expect(complaints).toEqual([]);
    });

    it('opens a run of the Raft election that refutes an answer', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        await visit(page, own.address, '#/guide/raft?section=practice');
        const practice = page.getByRole('region', { name: 'Raft elections' });
        await practice.getByRole('checkbox').first().waitFor();
        for (const none of await practice.getByRole('checkbox', { name: 'None' }).all()) await none.check();
        await practice.getByRole('button', { name: 'Check my answers' }).click();
        const run = await practice.getByRole('link', { name: 'Open a run that shows this' }).getAttribute('href');
        await go(page, run ?? '');
        expect(own.orrery('status', '--run', await runOf(page))).toContain('raft');
        expect(complaints).toEqual([]);
    });

    it('prints a sheet whose seed appears only on the key', async () => {
        const { page, complaints } = await open(browser, desk, 'light');
        await visit(page, own.address, '#/sheet');
        await page.getByRole('button', { name: 'Make the sheet' }).click();
        await page.getByText('Enter a seed.').waitFor();
        await page.getByRole('textbox', { name: 'Seed' }).fill('<i>hush</i>');
        await page.keyboard.press('Enter');
        await page.getByRole('heading', { name: 'Key for the seed “<i>hush</i>”' }).waitFor();
        expect(await page.getByRole('region', { name: 'Problems' }).getByRole('img').count()).toBe(8);
        expect(await unsound(page)).toEqual([]);

        await page.getByRole('checkbox', { name: 'Include the key' }).uncheck();
        await page.emulateMedia({ media: 'print' });
        expect(await page.getByRole('textbox', { name: 'Seed' }).isVisible()).toBe(false);
        expect([page.url(), await page.title(), await page.locator('body').innerText()].join()).not.toContain('hush');
        await page.emulateMedia({ media: null });
        expect(complaints).toEqual([]);
    });
});
