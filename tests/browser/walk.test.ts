// Every lab there is, walked by a reader to its end: done live, then shown, with each thing that a caption names
// in the picture while the caption stands; first on a cluster, then from its recording at other sizes.
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, Page } from 'playwright-core';
import { axe, browse, desk, hand, open, picture, runOf, unsound, visit, type Size } from './page';
import { address, own, state } from './own';
import { haste, hurry, lasted, missed, walk } from './reader';

let browser: Browser;
/* Every second lab is seen on a phone, too, and every tenth on one of these: what they change is mostly the page around it.
   All labs on a phone would not fit into the whole run's time; those that ORRERY_LAB names are, one or "all". */
const others = [['1024', { width: 1024, height: 768 }], ['150 %', { width: 960, height: 600 }]] as const;
const sizes = (lab: string, i: number): (readonly [string, Size])[] => [...(only || lab === real || i % 2 === 0 ? [['390', hand] as const] : []), ...(i % 10 === 0 ? [others[(i / 10) % others.length] ?? others[0]] : [])];

beforeAll(async () => {
    browser = await browse();
});
afterAll(() => browser.close());
const orrery = (...words: string[]): string => own?.orrery(...words) ?? '';

async function reader(size: Size, theme: 'dark' | 'light'): Promise<Awaited<ReturnType<typeof open>>> {
    const opened = await open(browser, size, theme, 'no-preference');
    await hurry(opened.page);
    return opened;
}

interface Told {
    name: string;
    exercises: number;
    seconds: number;
}
const only = process.env.ORRERY_LAB; // while one works on it
const labs = (JSON.parse(orrery('labs', '--json') || '[]') as Told[]).filter(lab => !only || only === 'all' || lab.name === only);

/* One lab is of real processes, in real time. The others are simulated, and go faster than a reader would. */
const real = 'heartbeat';
const pace = '8';

/* What a processor may work on a lab's pages, in seconds: more labs are to come. */
const workMost = 30;

/* The run ends, and its recording is whole. */
async function recorded(page: Page): Promise<string> {
    const name = await runOf(page);
    orrery('end', '--run', name);
    const file = new RegExp(`"name":"(${name}[^"]*\\.orr)"`).exec(orrery('recordings', '--json'))?.[1];
    expect(file, 'a recording of the run').toBeDefined();
    return file ?? '';
}

/* What is wrong with the stage's view. */
async function instrument(page: Page): Promise<unknown[]> {
    await page.keyboard.press('i');
    await page.locator('main.stage > *').first().waitFor();
    return unsound(page);
}

/* How high the picture is beside the last shot, beside its reasons, and afterwards. */
async function besideReasons(page: Page): Promise<number[]> {
    const high = (): Promise<number> => page.locator('.drawn').evaluate(drawn => drawn.clientHeight);
    await page.getByRole('button', { name: 'One step back' }).click();
    await page.waitForFunction(() => {
        const held = document.querySelector<HTMLElement>('.say')?.dataset.phase === 'held';
        if (held) (window as unknown as { readerHaste: number }).readerHaste = 1; // or it goes on
        return held;
    });
    const before = await high();
    await page.keyboard.press('w');
    await page.locator('.why li').first().waitFor();
    const beside = await high();
    await page.keyboard.press('Escape');
    await page.locator('.told').waitFor();
    await page.evaluate(times => { (window as unknown as { readerHaste: number }).readerHaste = times; }, haste);
    return [before, beside, await high()];
}

async function walkLab(lab: Told, theme: 'dark' | 'light'): Promise<{ recording: string; work: number }> {
    const { context, page, complaints, worked } = await reader(desk, theme);
    await visit(page, address, `#/lab/${lab.name}${lab.name === real ? '' : '/sim'}`);
    if (lab.name !== real) orrery('pace', pace, '--run', await runOf(page));
    const walked = await walk(page);
    expect(walked.lost, lab.name).toEqual([]);
    expect(walked.found.length, lab.name).toBe(lab.exercises);
    expect(walked.found.join(), lab.name).not.toMatch(/undefined|NaN|…/);
    expect(walked.captions.join(' '), lab.name).not.toMatch(/…|\{|\}|\$|undefined|NaN/);
    expect(missed(walked), lab.name).toEqual([]);
    expect(Math.abs(lab.seconds / lasted(walked) - 1), `${lab.name} says ${lab.seconds} s, and takes ${lasted(walked)}`).toBeLessThan(0.2);
    expect(await axe(page)).toEqual([]);
    await picture(page, `walk-${lab.name}-end`);
    expect(await instrument(page), `${lab.name}, its instrument`).toEqual([]);
    const recording = await recorded(page);
    expect(complaints).toEqual([]);
    const work = await worked();
    await context.close();
    return { recording, work };
}

describe.runIf(own)('every lab is walked', () => {
    it.each(labs.map((lab, i) => [lab.name, lab, i] as const))('%s, to its end, with all that is told in the picture, at each of its sizes', async (_, lab, i) => {
        const themes = ['dark', 'light'] as const;
        const first = await walkLab(lab, themes[i % 2] ?? 'dark');
        const { context, page, complaints, worked } = await reader(hand, themes[(i + 1) % 2] ?? 'light');
        await visit(page, address, '#/recordings');
        for (const [width, size] of sizes(lab.name, i)) {
            await page.setViewportSize(size);
            await page.getByRole('heading', { name: 'Recordings' }).waitFor();
            await page.evaluate(to => void (location.hash = to), `#/recording/${first.recording}`);
            expect(missed(await walk(page)), `${lab.name} at ${width}`).toEqual([]);
            expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
            if (size === hand && lab.name === real) {
                const [before = 0, beside = 0, after = 0] = await besideReasons(page);
                expect(after, 'the picture behind "Why did this happen?"').toBe(before);
                expect(beside).toBeGreaterThan(0.8 * before);
            }
            if (size === hand) expect(await instrument(page), `${lab.name}, its instrument at ${width}`).toEqual([]);
            await page.evaluate(() => void (location.hash = '#/recordings'));
        }
        expect(complaints).toEqual([]);
        const work = first.work + (await worked());
        await context.close();
        expect(work, `${lab.name}: seconds of work that its page takes: draw less at once`).toBeLessThan(workMost);
    }, 400_000);

    it('and what was predicted and measured is in the notebook', async () => {
        const { context, page } = await open(browser, desk, 'dark');
        await visit(page, address, '#/notebook');
        const all = labs.reduce((sum, lab) => sum + lab.exercises, 0);
        await page.getByText(/\d+ predictions, \d+ met/).waitFor();
        expect(await page.locator('.entry').count()).toBeGreaterThanOrEqual(all); // a second chance predicts again
        expect(await axe(page)).toEqual([]);
        await picture(page, 'notebook');
        await context.close();
    });

    it('which is handed in with its run as one page, for who has no observer', async () => {
        const file = join(state, 'anna.html');
        expect(orrery('notebook', '--export', file, '--name', 'Anna <b>')).toContain('It opens in any browser');
        const { context, page, complaints } = await open(browser, hand, 'light');
        await page.goto(`file://${file}`);
        const heading = page.getByRole('heading', { name: 'Notebook of Anna <b>' });
        await heading.waitFor();
        expect(await page.locator('.entry').count()).toBeGreaterThan(0);
        expect(await axe(page)).toEqual([]);
        await picture(page, 'notebook-handed-in');
        await page.getByRole('link', { name: 'See the run' }).click();
        await page.locator('.say[data-scene]').waitFor();
        await page.goBack();
        await heading.waitFor();
        expect(complaints).toEqual([]);
        await context.close();
    });
});

describe.runIf(own)('the page', () => {
    it('shows the catalogue of the labs there are, soon', async () => {
        const { context, page, complaints } = await open(browser, desk, 'dark');
        await page.goto(address);
        await page.getByRole('heading', { name: 'Heartbeat & Failure Detection' }).waitFor();
        const weight = await page.evaluate(() => performance.getEntriesByType('resource').reduce((sum, r) => sum + (r as PerformanceResourceTiming).encodedBodySize, 0));
        expect(weight).toBeLessThan(400 * 1024);
        expect(page.url()).not.toContain('token');
        await picture(page, 'real-catalogue');
        expect(complaints).toEqual([]);
        await context.close();
    });
});
