// The challenges of editable runs as exercises, on slides and on paper.
// Their rules are in observer/ui/tests/editor.test.ts.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { loadedFigures } from '../support/guides';
import { startObserver, type Observer } from '../support/observer';
import { axe, browse, go, open, openPrivate, visit } from '../support/page';

const laptop = { width: 1366, height: 768 };
const browser = await browse();
afterAll(() => browser.close());

/** Each test has a notebook of its own. */
async function observerWithGuide(): Promise<Observer> {
    process.env.ORRERY_LABS = join(process.env.ORRERY_ROOT ?? '', 'tests/labs/editable');
    const own = await startObserver([]);
    delete process.env.ORRERY_LABS; // Other test files share this process.
    onTestFinished(own.end);
    return own;
}

const challenge = (page: Page, name: string, state = ''): Locator =>
    page.locator(`[data-challenge=${name}]${state && `[data-state=${state}]`}`);
const topOf = (element: Locator): Promise<number> => element.evaluate((it) => it.getBoundingClientRect().top + scrollY);

it('saves an assigned challenge with a plan that grade replays, and never moves the page', async () => {
    const own = await observerWithGuide();
    const { page, complaints } = await open(browser, laptop, 'dark');
    await visit(page, own.address, '#/exercises?title=Week&item=challenge:bank/doubt/lose-money:2');
    await page.getByRole('link', { name: /^Exercise Make the banks disagree/ }).click();
    await page.locator('[data-figure=doubt]:focus').waitFor();
    const [figure] = (await loadedFigures(page)) as [Locator];
    const summary = page.getByRole('heading', { name: 'Summary' });
    const diagram = figure.getByRole('application');
    await diagram.press('ArrowLeft'); // The first key opens the list of keys.
    const before = await topOf(summary);
    await page.getByText('solve 3 more challenges').waitFor();
    expect(await page.locator('.finding.veiled').count()).toBe(2);
    expect(await figure.getByRole('combobox').isVisible()).toBe(false);

    await challenge(page, 'lose-money').getByRole('button', { name: 'Hint' }).click();
    await figure.getByRole('status').getByText('between its two COMMIT messages').waitFor();
    for (const key of [...Array<string>(3).fill('Shift+ArrowLeft'), ...Array<string>(4).fill('ArrowLeft')])
        await diagram.press(key);
    await challenge(page, 'lose-money', 'Solved').waitFor();
    expect(await page.locator('.finding.veiled').count()).toBe(1);
    await figure.getByRole('combobox').selectOption('keeps asking');
    await figure.getByRole('button', { name: 'Attack my rule' }).click();
    await challenge(page, 'repair', 'Solved').waitFor();
    expect(await topOf(summary)).toBe(before);
    expect(await axe(page)).toEqual([]);
    await expect.poll(() => own.orrery('notebook')).toContain('solved challenge:bank/doubt/repair');
    expect(own.orrery('notebook')).not.toContain('guide:bank');

    await page.reload();
    await challenge(page, 'repair', 'Solved').waitFor();
    await challenge(page, 'block').getByRole('button', { name: 'Show me' }).click();
    await page.getByText('Your notebook records').waitFor();
    expect(own.orrery('notebook')).toContain('watched challenge:bank/blocked/block');
    const [handIn, problemSet] = [join(own.folder, 'ada.notebook'), join(own.folder, 'week.yaml')];
    const names = ['doubt/lose-money', 'doubt/repair', 'blocked/block'].map((name) => `challenge: bank/${name}`);
    writeFileSync(problemSet, `items: [${names.join(', ')}, guide: bank]`);
    own.orrery('notebook', '--save', handIn, '--student', 'ada');
    expect(own.orrery('grade', handIn, '--problem-set', problemSet, '--csv')).toMatch(/,1,1,0,1,3,.*only by Show me/);
    await go(page, '#/exercises?title=Week&item=challenge:bank/doubt/lose-money:2');
    await page.getByText('Solved, 2 points').waitFor();
    await go(page, '#/notebook');
    await page.getByText('Done, 2 of 3 challenges solved').waitFor();
    await go(page, '#/guide/bank');
    await challenge(page, 'block', 'Shown').waitFor();
    expect(complaints).toEqual([]);
});

it('plays each solution for a clicker, on a slide that fits and remembers nothing', async () => {
    const own = await observerWithGuide();
    const { page, complaints } = await open(browser, { width: 1280, height: 720 }, 'light');
    await visit(page, own.address, '#/guide/bank?slide=2');
    const slide = page.getByRole('dialog');
    await slide.getByRole('application').press('ArrowLeft');
    await slide.locator('.editable:not([data-plan$="at 900"])').waitFor();
    for (const [key, text] of [
        ['PageDown', 'Only one bank hears the decision.'],
        ['PageDown', 'A bank in doubt must wait.'],
        ['PageUp', 'Only one bank hears the decision.'],
        ['PageDown', 'A bank in doubt must wait.'],
    ] as const) {
        await page.keyboard.press(key);
        await slide.getByRole('status').getByText(text).waitFor();
    }
    const reset = slide.getByRole('button', { name: 'Reset' });
    expect(await reset.isVisible()).toBe(false);
    await slide.getByRole('button', { name: 'Show the controls' }).click();
    await reset.waitFor();
    const { y, height } = (await slide.getByText('Slide 2 of').boundingBox())!;
    expect(y + height).toBeLessThanOrEqual(720);
    await page.keyboard.press('PageDown');
    await slide.getByText('Slide 3 of').waitFor();
    await page.keyboard.press('ArrowUp');
    await slide.getByRole('application').click({ position: { x: 2, y: 2 } });
    await page.keyboard.press('ArrowDown'); // After a click, the keys still belong to the slides.
    await slide.getByText('Slide 3 of').waitFor();
    await page.setViewportSize({ width: 390, height: 664 });
    await slide.locator('.slide:not(.is-scaled)').waitFor();
    expect((await slide.getByRole('button', { name: 'Next step' }).boundingBox())?.height).toBe(44);
    expect(own.orrery('notebook')).not.toContain('challenge:');
    expect(complaints).toEqual([]);
});

it('lands on a section, returns to the reader’s place, and prints the starting pictures with the solutions', async () => {
    const own = await observerWithGuide();
    const { page, complaints } = await open(browser, laptop, 'dark');
    await visit(page, own.address, '#/guide/bank?section=partitions');
    await loadedFigures(page);
    const heading = page.locator('#section-partitions:focus');
    const margin = await heading.evaluate((it) => parseFloat(getComputedStyle(it).scrollMarginTop));
    await expect.poll(async () => Math.abs((await heading.boundingBox())!.y - margin)).toBeLessThan(1);

    const sectionTop = async (): Promise<number> =>
        Math.round((await page.locator('#section-partitions').boundingBox())!.y);
    await page.evaluate(() => new Promise((done) => (addEventListener('scroll', done), scrollBy(0, -200))));
    const left = await sectionTop();
    await page.reload();
    await loadedFigures(page);
    await expect.poll(async () => Math.abs((await sectionTop()) - left)).toBeLessThan(2);

    await challenge(page, 'block').getByRole('button', { name: 'Show me' }).click();
    await page.locator('.run-verdict', { hasText: 'Stalled' }).waitFor();
    await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
    await page.emulateMedia({ media: 'print' });
    const printed = await page.locator('main').innerText();
    for (const text of ['(aborts on its own / keeps asking)', 'Solution: At 555', 'A bank in doubt must wait.'])
        expect(printed).toContain(text);
    const pictures = await page.locator('figure .run-diagram:visible').allTextContents();
    expect(pictures.map((labels) => labels.includes('COMMIT'))).toEqual([true, true]);
    expect(await page.locator('main :is(button, select, .veiled):visible').count()).toBe(0);
    await page.emulateMedia({ media: null });
    expect(complaints).toEqual([]);
});

it('stays on a slide whose figure is still loading', async () => {
    const own = await observerWithGuide();
    const { page, complaints } = await openPrivate(browser, { width: 1280, height: 720 }, 'light');
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    await page.route(/EditableRun.*\.js$/, (route) => released.then(() => route.continue()));
    await visit(page, own.address, '#/guide/bank?slide=2');
    const slide = page.getByRole('dialog');
    await slide.locator('figure[aria-busy=true]').waitFor();
    await page.keyboard.press('ArrowRight');
    expect(await slide.getByText(/^Slide \d+ of/).innerText()).toMatch(/^Slide 2 of/);
    release();
    await slide.getByRole('application').waitFor();
    expect(complaints).toEqual([]);
});
