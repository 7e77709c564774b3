// For everybody: by keys alone and by keys of one's own, by fingers, without motion; and every page as a
// screen reader, a phone and both themes meet it.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser, Page } from 'playwright-core';
import { Fake, openFake } from '../support/fake';
import { ownObserver } from '../support/observer';
import { axe, browse, desk, expectDrawn, go, hand, open, runOf, unsound, visit, visitLive, type Opened, type Size } from '../support/page';
import { paused } from '../support/simulation';

const own = await ownObserver();
const { address } = own;

let browser: Browser;
beforeAll(async () => {
    browser = await browse();
});
afterAll(() => browser.close());

async function heartbeat(size: Size, fake = new Fake('heartbeat', 5.5)): Promise<Opened> {
    const opened = await openFake(browser, fake, 'lab=heartbeat?instrument', size);
    await opened.page.getByRole('article', { name: /n3: phi/ }).waitFor();
    return opened;
}
const needle = async (page: Page): Promise<number> => parseFloat(await page.locator('.time .clock').innerText());

describe('keys', () => {
    it('can be changed, are shown on their controls, and are kept', async () => {
        const { page, complaints } = await heartbeat(desk);
        await page.keyboard.press('?');
        const sheet = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
        await sheet.getByRole('button', { name: 'Heal the network' }).click();
        await page.keyboard.press('p');
        await sheet.getByText('Change that shortcut first').waitFor();
        await page.keyboard.press('j');
        await sheet.locator('li', { hasText: 'Heal the network' }).getByText('J', { exact: true }).waitFor();
        expect(await axe(page)).toEqual([]);
        await expectDrawn(page, 'keys-changed');
        await page.keyboard.press('Escape');
        await page.locator('.ctl .b kbd', { hasText: 'J' }).first().waitFor();
        await page.keyboard.press('h');
        await page.keyboard.press('j');
        await page.getByText('Done: heal').waitFor();
        await page.reload();
        await page.locator('.ctl .b kbd', { hasText: 'J' }).first().waitFor();
        await page.keyboard.press('?');
        await sheet.getByRole('button', { name: 'Restore defaults' }).click();
        await page.keyboard.press('Escape');
        await page.locator('.ctl .b kbd', { hasText: 'H' }).first().waitFor();
        expect(complaints).toEqual([]);
    });

    it('can be turned off, except for those with Ctrl', async () => {
        const { page } = await heartbeat(desk);
        await page.keyboard.press('?');
        await page.getByRole('dialog').getByRole('button', { name: 'Search' }).click();
        await page.keyboard.press('Control+j');
        await page.getByLabel('Use single-key shortcuts').uncheck();
        await page.reload();
        await page.locator('.b kbd', { hasText: 'Ctrl+J' }).first().waitFor();
        await page.keyboard.press('?');
        await page.keyboard.press('Control+j');
        await page.getByRole('searchbox', { name: 'Find events' }).waitFor();
        expect(await page.getByRole('dialog').count()).toBe(0);
    });

    it('reach everything, in the order of the page, and one sees where', async () => {
        const { page } = await heartbeat(desk);
        await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
        const met: string[] = [];
        const unseen: string[] = [];
        for (let i = 0; i < 140; i++) {
            await page.keyboard.press('Tab');
            const [where, seen, what] = await page.evaluate(() => {
                const el = document.activeElement as HTMLElement;
                const style = getComputedStyle(el);
                const label = el.closest('[aria-label="Walkthrough"],main,[aria-label="Timeline"],[aria-label="Cluster controls"],#inspector');
                const box = el.getBoundingClientRect();
                return [label?.id || label?.getAttribute('aria-label') || '', style.outlineStyle !== 'none' || box.width <= 1, el.outerHTML.slice(0, 90)] as const;
            });
            if (where && met[met.length - 1] !== where) met.push(where);
            if (where && !seen) unseen.push(what);
            if (where === 'inspector') break;
        }
        expect(met).toEqual(['Walkthrough', 'main', 'Timeline', 'Cluster controls', 'inspector']);
        expect(unseen).toEqual([]);
    });

    it('go one event on where motion is to be reduced', async () => {
        const { page } = await heartbeat(desk); // it is, in all these tests
        await page.keyboard.press(' ');
        await page.getByText(/behind live/).waitFor();
        const stepBy = async (key: string): Promise<void> => {
            const event = (await page.locator('.insp h2 .mono').allTextContents())[0] ?? '';
            await page.keyboard.press(key);
            await page.waitForFunction(was => (document.querySelector('.insp h2 .mono')?.textContent ?? was) !== was, event);
        };
        for (let i = 0; i < 5; i++) await stepBy('ArrowLeft');
        const before = await needle(page);
        await stepBy(' ');
        const after = await needle(page);
        expect(after).toBeGreaterThanOrEqual(before);
        expect(await page.getByRole('button', { name: /^Play/ }).count()).toBeGreaterThan(0); // it stands still again
        expect(await needle(page)).toBe(after);
    });
});

describe('fingers', () => {
    it('pinch to zoom, two pan, one moves the needle', async () => {
        const { context, page } = await heartbeat(hand, new Fake('heartbeat', 5, Infinity)); // its time goes on: a needle is never beyond it
        const canvas = page.locator('.tlbox canvas');
        await canvas.scrollIntoViewIfNeeded();
        await page.touchscreen.tap((await canvas.boundingBox())!.x + 20, (await canvas.boundingBox())!.y + 200); // to replay, so that the paper is still
        await page.getByText(/behind live/).waitFor();
        const box = (await canvas.boundingBox())!;
        const cdp = await context.newCDPSession(page);
        const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...at: [number, number][]): Promise<unknown> =>
            cdp.send('Input.dispatchTouchEvent', { type, touchPoints: at.map(([x, y], id) => ({ x: box.x + x, y: box.y + y, id })) });
        /** Seconds between two places of the paper, as a tap on each tells. */
        const span = async (): Promise<[number, number]> => {
            const out: number[] = [];
            for (const y of [120, 320]) {
                await page.touchscreen.tap(box.x + 20, box.y + y);
                out.push(await needle(page));
            }
            return out as [number, number];
        };
        const [a, b] = await span();
        await touch('touchStart', [180, 200], [180, 260]);
        for (const by of [10, 20, 30, 40]) await touch('touchMove', [180, 200 - by], [180, 260 + by]);
        await touch('touchEnd');
        const [c, d] = await span();
        expect(d - c).toBeLessThan((b - a) * 0.7);
        await touch('touchStart', [180, 200], [240, 200]);
        for (const by of [15, 30, 45, 60]) await touch('touchMove', [180, 200 + by], [240, 200 + by]);
        await touch('touchEnd');
        const [e] = await span();
        expect(e).toBeLessThan(c);
        await touch('touchStart', [20, 150]);
        for (const y of [170, 190, 210]) await touch('touchMove', [20, y]);
        await touch('touchEnd');
        expect(await needle(page)).toBeGreaterThan(e);
    });
});

async function readPicture(page: Page, expected: string | RegExp): Promise<void> {
    await page.getByText('Read the picture as text').press('Enter');
    await page.getByRole('list', { name: 'Contents of the picture' }).getByText(expected).first().waitFor();
}

describe('a picture', () => {
    it('lists the tokens and their IDs as text', async () => {
        const { page } = await open(browser, desk, 'dark');
        await visitLive(page, address, '#/lab/tokenization-embeddings/chapter/sandbox/sim');
        await readPicture(page, 'Token 2 is “␣king”, with ID 5822.');
        own.orrery('end', '--run', await runOf(page));
    });

    it('stays in view with its captions and controls at 200% zoom, and can be read as text', async () => {
        const zoomed = { width: 683, height: 384 };
        const { page } = await open(browser, zoomed, 'dark');
        await visit(page, address, '#/lab/raft/sim');
        for (const part of ['.say', '.drawn > svg', '.dock .main']) {
            const box = (await page.locator(part).first().boundingBox())!;
            expect(box.y + box.height, part).toBeLessThanOrEqual(zoomed.height);
        }
        await readPicture(page, /^(leader|running); /);
        own.orrery('end', '--run', await runOf(page));
    });
});

/* Pages that no other test looks at with a screen reader's eyes; the instrument of each lab is looked at behind its walk. */
const pages: [string, string, string][] = [
    ['marks', '#/marks', 'main.sheet canvas'], ['choose', '#/sandbox', '.chooser .protocols'], ['notebook', '#/notebook', 'main.notebook'],
    ['one', '#/sandbox/heartbeat/sim/1', '.dials .empty'], ['hundred', '#/sandbox/heartbeat/sim/100', '.roster button'], ['missing', '#/recording/nothing.orr', 'main.alone .b'],
];

describe('every page', () => {
    it.each([['1440', desk, 'dark'], ['390', hand, 'light']] as const)('is sound at %s, %o %s', async (_, size, theme) => {
        const { page, complaints } = await open(browser, size, theme);
        await visit(page, address, '#/');
        for (const [name, route, sign] of pages) {
            await go(page, route);
            if (route.includes('/sim/')) {
                await page.waitForURL(/run=/); // Until then, the page may still show the previous run.
                await (await paused(own, page)).skip(1);
            }
            await page.locator(sign).first().waitFor();
            await expectDrawn(page, `${name}-${size.width}`);
            expect(await unsound(page), name).toEqual([]);
        }
        expect(complaints.filter(text => !text.includes('nothing.orr'))).toEqual([]);
    });
});
