// Reads a guide as a person does.
import { deepStrictEqual } from 'node:assert';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';

const folder = join(process.env.ORRERY_ROOT ?? '', 'labs');
export const guideNames = readdirSync(folder).filter((name) => existsSync(join(folder, name, 'guide.md')));

/** The names of a lab's editable runs, including those that its guide does not show. */
export const editableFiguresOf = (lab: string): string[] =>
    readdirSync(join(folder, lab), { recursive: true, encoding: 'utf8' })
        .flatMap((file) => /^figures\/(.*)\.yaml$/.exec(file)?.[1] ?? [])
        .filter((name) => /^editable:/m.test(readFileSync(join(folder, lab, 'figures', `${name}.yaml`), 'utf8')));

/* By default, Playwright checks once in each frame, and the tests' pages draw only five frames a second. */
const often = { polling: 25 };

/** Waits until every figure has been loaded, and returns them. */
export async function loadedFigures(page: Page): Promise<Locator[]> {
    await page.locator('nav[aria-label=Contents]').waitFor();
    await page.waitForFunction(() => !document.querySelector('figure[aria-busy=true]'), undefined, often);
    return page.locator('figure[data-figure]').all();
}

export async function expectEveryFigureDrawn(page: Page, guide: string): Promise<void> {
    const unfinished = [
        'figure[aria-busy=true]',
        '.figure-canvas:not(:has(.picture, [role=alert]))',
        'figure[data-kind=editable]:not(:has(.run-diagram))',
    ];
    const drawn = `.essay[data-guide="${guide}"]`;
    await page.waitForFunction(
        ([drawn, unfinished]) => document.querySelector(drawn) && !document.querySelector(unfinished),
        [drawn, unfinished.join()] as const,
        often,
    );
    deepStrictEqual(await page.locator('figure [role=alert]').allInnerTexts(), [], `${guide} has a broken figure`);
}

export const captionOf = (figure: Locator): Promise<string> =>
    figure.locator('.figure-captions [aria-live]').innerText();
export const choicesOf = (figure: Locator): Locator =>
    figure.getByRole('group', { name: 'Prediction' }).getByRole('button');

/** Presses Next until the last step, and answers a question with its first choice. Motion must be reduced. */
export async function stepToEnd(figure: Locator): Promise<void> {
    const steps = Number(await figure.locator('.narration').getAttribute('data-steps'));
    for (let step = Number(await figure.locator('.narration').getAttribute('data-step')); step < steps; step++) {
        const isAsked = (await choicesOf(figure).count()) > 0;
        await (isAsked ? choicesOf(figure).first() : figure.getByRole('button', { name: 'Next', exact: true })).click();
        await figure.locator(`.narration[data-step="${step + 1}"]`).waitFor();
    }
}

/** Drags a run's playhead toward a position, which counts steps. It uses a finger if the screen has touch. */
export async function dragPlayhead(figure: Locator, position: number): Promise<void> {
    const page = figure.page();
    const playhead = figure.getByRole('slider', { name: 'Playhead' });
    await playhead.scrollIntoViewIfNeeded();
    const track = (await figure.locator('.rail-line').boundingBox())!;
    const steps = Number(await playhead.getAttribute('max'));
    const pointAt = (at: number) => ({ x: track.x + (track.width * at) / steps, y: track.y });
    const [from, to] = [pointAt(Number(await playhead.inputValue())), pointAt(position)];
    if (await page.evaluate(() => navigator.maxTouchPoints === 0)) {
        await page.mouse.move(from.x, from.y);
        await page.mouse.down();
        await page.mouse.move(to.x, to.y, { steps: 4 });
        return page.mouse.up();
    }
    const screen = await page.context().newCDPSession(page);
    await screen.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
    for (const x of [(from.x + to.x) / 2, to.x])
        await screen.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ ...to, x }] });
    await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await screen.detach();
}
