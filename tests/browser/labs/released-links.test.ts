// Links that earlier releases made still open with their picture, controls and results. Each entry of
// released-links.json has what that release showed, so never regenerate an entry with a later version.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, expect, it } from 'vitest';
import { ownObserver } from '../support/observer';
import { browse, desk, go, open, runOf, visitLive } from '../support/page';
import { button, idle, solvedMark } from '../support/puzzles';
import { missed, walk } from '../support/reader';

interface ReleasedLink {
    version: string;
    name: string;
    route: string;
}
interface ReleasedLinks {
    chapters: ReleasedLink[];
    experiments: (ReleasedLink & { results: string[][] })[];
    puzzles: (ReleasedLink & { commands: number })[];
    taskReviews: ReleasedLink[];
    taskRuns: ReleasedLink[];
}

const links = JSON.parse(readFileSync(new URL('released-links.json', import.meta.url), 'utf8')) as ReleasedLinks;
const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

async function checkLinks<Link extends ReleasedLink>(
    all: Link[],
    check: (page: Page, link: Link) => Promise<void>,
    motion?: Parameters<typeof open>[3],
): Promise<void> {
    const { page, complaints } = await open(browser, desk, 'dark', motion);
    const errors = page.locator('.toast.bad').or(page.getByText('The run could not be started'));
    const view = page.locator('.picture-frame, .handview, .say[data-scene]').or(errors).first();
    await visitLive(page, own.address, '#/notebook');
    for (const link of all) {
        console.log(`Opening ${link.name} from ${link.version}`);
        await go(page, link.route);
        await view.waitFor();
        expect(await errors.allTextContents()).toEqual([]);
        await check(page, link);
        const run = await runOf(page);
        await go(page, '#/notebook');
        await view.waitFor({ state: 'detached' });
        own.orrery('end', '--run', run);
    }
    expect(complaints).toEqual([]);
}

/** In the page: the cells of each result, without the marks that compare it with the row above. */
const readResults = (rows: Element[]): string[][] =>
    rows.map((row) =>
        [...row.querySelectorAll('td')].map((cell) =>
            (cell.firstChild?.textContent ?? '').replace(/\s/g, ' ').trim().replace(/^–$/, ''),
        ),
    );

it('has a link for every walkthrough, sandbox and board with an earlier revision', () => {
    const files = readdirSync(join(process.env.ORRERY_ROOT ?? '', 'labs'), { recursive: true, encoding: 'utf8' });
    const revised = files.flatMap((file) => /^(.+)\/earlier(\/.+)-\d+\.yaml$/.exec(file)?.slice(1).join('') ?? []);
    const plans = readFileSync(join(process.env.ORRERY_ROOT ?? '', 'tests/labs/released-plans.txt'), 'utf8');
    const linked = [
        ...(plans.match(/^[\w-]+\/[\w-]+/gm) ?? []), // An editable figure is pinned by the plans that solve it.
        ...links.chapters.map(({ name }) => (name.includes('/') ? name : `${name}/core`)),
        ...links.experiments.map(({ name }) => `${name}/sandbox`),
        ...links.puzzles.map(({ name }) => `${name}/by-hand`),
    ];
    expect(revised).not.toEqual([]);
    const isWhatIf = (name: string): boolean => name.includes('/what-if'); // tests/labs/what_if.py pins those links.
    expect(revised.filter((name) => !linked.includes(name) && !isWhatIf(name))).toEqual([]);
});

it('plays chapters to their end, with the steps that they had then and a picture for every caption', () =>
    checkLinks(
        links.chapters,
        async (page, { name }) => {
            await page.locator('.say[data-scene]').waitFor();
            // A link's notice covers part of the page for a few real seconds, but this reader skips ahead in time.
            await page.locator('.toast').evaluateAll((all) => all.forEach(({ style }) => (style.display = 'none')));
            const walked = await walk(page);
            expect.soft([...walked.lost, ...missed(walked)], name).toEqual([]);
            expect.soft(walked.scenes.length, name).toBeGreaterThan(0);
            await page.locator('.drawn svg.picture text').first().waitFor();
        },
        'no-preference',
    ));

it('opens experiments with their picture, panel and results', () =>
    checkLinks(links.experiments, async (page, { name, version, results }) => {
        const rows = page.locator('.attempt-results tbody tr:not(.note)');
        await page.locator('.picture-frame svg text').first().waitFor({ state: 'attached' });
        await page.locator('.experiments').waitFor({ state: 'attached' });
        await rows.nth(results.length - 1).waitFor();
        const shown = await rows.evaluateAll(readResults);
        // The link may end during one more attempt.
        expect.soft(shown.slice(0, results.length), `${name} from ${version}`).toEqual(results);
    }));

it('opens puzzles with their board and moves', () =>
    checkLinks(links.puzzles, (page, { commands }) =>
        page.locator(`.handview[data-commands="${commands}"] .board button:enabled`).first().waitFor(),
    ));

it('undoes a move on the cluster of an earlier revision, and leads to the current puzzles', () =>
    checkLinks([links.puzzles.find(({ name }) => name.startsWith('gossip'))!], async (page, { commands }) => {
        const nodeCount = async (): Promise<number> =>
            (JSON.parse(own.orrery('status', '--json', '--run', await runOf(page))) as { nodes: unknown[] }).nodes
                .length;
        await page.locator(`.handview[data-commands="${commands}"]`).waitFor();
        await button(page, 'Undo').click();
        await idle(page);
        expect(await nodeCount()).toBe(8);
        await page.getByRole('link', { name: 'Open the exercises' }).click();
        await button(page, 'Hint').waitFor();
        expect(await nodeCount()).toBe(32);
    }));

it('opens the reviews of solved tasks', () => checkLinks(links.taskReviews, (page) => solvedMark(page).waitFor()));

it('opens the runs of tasks', () =>
    checkLinks(links.taskRuns, (page) => page.locator('[data-node-button]').first().waitFor()));
