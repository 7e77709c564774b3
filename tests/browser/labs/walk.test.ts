// A sample of the walkthroughs: three from recordings, one on a phone, and one live in the simulator.
// The files labs-*.test.ts walk the others.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import {
    defaultLabs,
    defaultPhoneLab,
    expectSoundExploreView,
    expectWholeWalk,
    labsOf,
    openRecording,
    phone,
    walkOnDesktop,
    type Lab,
} from '../support/labs';
import { ownObserver, startObserver } from '../support/observer';
import { axe, browse, desk, expectDrawn, faultsOf, go, open, runOf, visit } from '../support/page';
import { missed, readUntil, walk } from '../support/reader';

const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

const labs = labsOf(own);
const labNamed = (name: string): Lab => labs.find((lab) => lab.name === name)!;

describe('a walkthrough', () => {
    for (const [i, lab] of labs.entries()) {
        if (!defaultLabs.includes(lab.name)) continue;
        it(`${lab.name} shows everything that its captions name`, async () => {
            await walkOnDesktop(own, await open(browser, desk, i % 2 === 0 ? 'dark' : 'light', 'no-preference'), lab);
        });
    }

    it('skips from its last step to the ending, which leads back to the skipped question', async () => {
        const { page } = await open(browser, desk, 'dark');
        await visit(page, own.address, '#/lab/quorum/sim?step=5');
        await page.getByRole('heading', { name: 'When a replica fails' }).waitFor();
        await readUntil(page, 'asking');
        await page.getByText('What does this first read return?').first().waitFor();
        await page.keyboard.press(']');
        await page.waitForURL(/summary/);
        expect(await page.locator('.toast.bad').count()).toBe(0);
        await page.getByRole('button', { name: 'Answer the question in step 5' }).click();
        await page.getByRole('heading', { name: 'When a replica fails' }).waitFor();
        await readUntil(page, 'asking');
        await page.getByText('What does this first read return?').first().waitFor();
        own.orrery('end', '--run', await runOf(page));
    });

    it('waits for a picture that is slow to load', async () => {
        const { page } = await open(browser, desk, 'dark', 'no-preference');
        let deliver = (): void => undefined;
        const released = new Promise<void>((resolve) => (deliver = resolve));
        await page.route(/\/Picture-.*\.js$/, (route) => released.then(() => route.continue()));
        await openRecording(own, page, labNamed('wal'));
        await page.locator('.drawn[aria-busy="true"]').waitFor({ state: 'attached' });
        deliver();
        await readUntil(page, 'held');
        expect(await page.locator('.drawn [data-bead="1"]').count()).toBeGreaterThan(0);
    });

    it('fits a phone, and keeps its picture while it explains why something happened', async () => {
        const lab = labNamed(defaultPhoneLab);
        const { page, complaints } = await open(browser, phone, 'light', 'no-preference');
        await openRecording(own, page, lab);
        expectWholeWalk(lab, await walk(page));
        await expectDrawn(page, `walk-${lab.name}-end-${phone.width}`);

        const height = (): Promise<number> => page.locator('.drawn').evaluate((drawn) => drawn.clientHeight);
        await page.keyboard.press('[');
        await readUntil(page, 'held');
        const before = await height();
        await page.keyboard.press('w');
        await page.locator('.why li').first().waitFor();
        await expectDrawn(page, 'walk-why');
        expect(await height()).toBeGreaterThan(0.8 * before);
        await page.keyboard.press('Escape');
        await page.locator('.told').waitFor();
        await expectDrawn(page, 'walk-after-why');
        expect(await height()).toBe(before);

        await page.keyboard.press('i');
        await expectSoundExploreView(page, `explore-${lab.name}-${phone.width}`);
        expect(complaints).toEqual([]);
    });

    it('explains a wrong answer inside that option on a phone, waits after it, and remembers autoplay', async () => {
        const { page } = await open(browser, phone, 'light', 'no-preference');
        await openRecording(own, page, labNamed('wal'));
        await readUntil(page, 'asking');
        await page.locator('.answer').first().click();
        await readUntil(page, 'held');
        const wrong = await page.locator('.answer').evaluateAll((all) => all.findIndex((one) => !one.matches('.true')));

        await page.reload();
        await readUntil(page, 'held');
        expect(await page.locator('.pic > .badge').innerText()).not.toContain('paused');
        await readUntil(page, 'asking');
        const question = await page.locator('.ask h1:focus').innerText();
        await page.locator('.answer').nth(wrong).click();
        await readUntil(page, 'held');
        expect(await page.locator('.ask h1:focus').innerText()).toBe(question);
        expect(await page.locator('.pic > .badge').innerText()).toContain('paused');
        await page.getByRole('button', { name: 'Autoplay', pressed: true }).click();
        expect(await page.locator('.answer.mine .reason').innerText()).not.toBe('');
        await expectDrawn(page, 'walk-wrong-answer');
        expect(await axe(page)).toEqual([]);
        await page.reload();
        await page.getByRole('button', { name: 'Autoplay', pressed: false }).waitFor();
    });

    it('keeps the picture in view while a long question scrolls on a phone', async () => {
        const { page, complaints } = await open(browser, phone, 'dark');
        await visit(page, own.address, '#/lab/raft/sim?step=5');
        await readUntil(page, 'asking');
        await expectDrawn(page, 'walk-question');
        await page.locator('.situation').evaluate((text) => text.append(' A teacher may write much more.'.repeat(30)));
        await page.locator('.answer').last().scrollIntoViewIfNeeded();
        const [picture, answer] = await Promise.all(
            ['.drawn', '.answer >> nth=-1'].map((part) => page.locator(part).boundingBox()),
        );
        expect(picture!.y).toBe(0);
        expect(answer!.y).toBeGreaterThan(picture!.height);
        own.orrery('end', '--run', await runOf(page));
        expect(complaints).toEqual([]);
    });

    it('brings back the top bar that a later step has scrolled away on a phone', async () => {
        const { page, complaints } = await open(browser, phone, 'light');
        await visit(page, own.address, '#/lab/heartbeat/sim?step=3');
        await readUntil(page, 'asking');
        const topOfBar = async (): Promise<number> => (await page.locator('.topbar').boundingBox())!.y;
        expect(await topOfBar()).toBeLessThan(0);
        await page.getByRole('button', { name: 'Tabs and menu' }).click();
        expect(await topOfBar()).toBe(0);
        own.orrery('end', '--run', await runOf(page));
        expect(complaints).toEqual([]);
    });

    it('follows the two buttons of a presentation remote', async () => {
        const { page } = await open(browser, desk, 'dark', 'no-preference');
        await openRecording(own, page, labNamed('raft'));
        await readUntil(page, 'held');
        await page.getByRole('button', { name: 'Autoplay', pressed: true }).click();
        const current = page.locator('.told li:is(.now, .ahead)');
        for (const [key, sentence] of [
            ['PageUp', 2],
            ['PageUp', 1],
            ['PageDown', 2],
            ['PageDown', 3],
        ] as const) {
            await page.keyboard.press(key);
            await current.and(page.locator(`[data-sentence="${sentence}"]`)).waitFor();
        }
        await page.locator('.dock .main').focus();
        await page.keyboard.press('PageDown'); // The step's final frame.
        await page.keyboard.press('PageDown');
        await page.locator('.say[data-scene="2"]').waitFor();
        expect(await page.locator('.words :focus').count()).toBe(1);
    });

    it('draws a sequence diagram for a lab without a stage', async () => {
        const { page, complaints } = await open(browser, desk, 'light', 'no-preference');
        const file = join(own.folder, 'bare.yaml');
        const step =
            '{title: Crash, do: kill n3, until: [{event: exit}, {event: move to=suspected}], say: n3 is down.}';
        writeFileSync(
            file,
            'name: bare\ntitle: Bare\ngroup: ai\npromise: It is bare.\nstage: plain\n' +
                `groups: [{protocol: heartbeat, count: 3}]\nbeats: [${step}]\n`,
        );
        const recording = join(own.folder, 'orrery', 'recordings', 'bare.orr');
        expect(own.orrery('run', file, '--sim', '--headless', '--seed', '1', '--record', recording)).toContain(
            'passed',
        );
        await visit(page, own.address, '#/recording/bare.orr');
        await readUntil(page, 'held');
        const diagram = page.getByRole('img', { name: 'Sequence diagram of this step' });
        await diagram.getByText('killed').waitFor();
        await diagram.locator('path[stroke="var(--k-data)"]').first().waitFor({ state: 'attached' });
        await expectDrawn(page, 'walk-without-stage');
        expect(complaints).toEqual([]);
    });

    it('runs live in the simulator, and puts each prediction into a notebook that can be handed in', async () => {
        const lab = labNamed('wal');
        const observer = await startObserver([]); // Its notebook is empty.
        onTestFinished(observer.end);
        const { page, complaints } = await open(browser, desk, 'dark', 'no-preference');
        await visit(page, observer.address, `#/lab/${lab.name}/sim?seed=11`);
        const run = await runOf(page);
        expect(observer.orrery('status', '--run', run, '--json')).toMatch(/"seed":"?11\b/);
        observer.orrery('pace', '8', '--run', run);
        expectWholeWalk(lab, await walk(page));
        observer.orrery('end', '--run', run);

        await go(page, '#/notebook');
        await page.locator('.entry').first().waitFor();
        expect(await page.locator('.entry').count()).toBe(lab.exercises);
        await expectDrawn(page, 'notebook');
        expect(await axe(page)).toEqual([]);

        const file = join(observer.folder, 'anna.html');
        expect(observer.orrery('notebook', '--export', file, '--name', 'Anna <b>')).toContain('anna.html');
        await page.setViewportSize(phone);
        await page.emulateMedia({ colorScheme: 'light' });
        await page.goto(`file://${file}`);
        const heading = page.getByRole('heading', { name: 'Anna <b>' });
        await heading.waitFor();
        expect(await page.locator('.entry').count()).toBe(lab.exercises);
        await expectDrawn(page, 'notebook-handed-in');
        expect(await axe(page)).toEqual([]);
        await page.getByRole('link', { name: 'Open the run' }).click();
        await page.locator('.say[data-scene]').waitFor();
        await page.goBack();
        await heading.waitFor();
        expect(complaints).toEqual([]);
    });
});

describe('a chapter', () => {
    it('opens by its link but is not among the exercises, and the glossary opens the step that shows a term', async () => {
        const { page, complaints } = await open(browser, desk, 'light', 'no-preference');
        const lab = labNamed('heartbeat');
        await openRecording(own, page, lab);
        for (let step = 1; step <= lab.beats; step++) {
            await page.locator(`.say[data-scene^="${step}"]`).waitFor();
            await page.keyboard.press(']');
        }
        await page.locator('.takeaways').waitFor();
        expect(await page.locator('.takeaways tbody tr').count()).toBeGreaterThan(1);
        await page.locator('.takeaways .term', { hasText: 'failover' }).click();
        await page.locator('.takeaways .gloss').waitFor();
        await page.getByRole('link', { name: 'Open the lab' }).click();
        await page.waitForURL(/#\/lab\/heartbeat/);
        await go(page, '#/lab/raft?overview');
        await page.locator('.exercise-list a').first().waitFor();
        expect(await page.locator('main a[href*="/chapter/majority"]').count()).toBe(0);
        await go(page, '#/lab/raft/chapter/majority/sim');
        await page.locator('.say[data-scene^="1"]:not([data-phase="end"])').waitFor();
        own.orrery('end', '--run', await runOf(page));

        await go(page, '#/glossary');
        await page.getByText('refutation', { exact: true }).waitFor();
        await page.locator('dd a[href="#/guide/paxos"]').first().waitFor();
        await page.locator('dd a[href^="#/lab/producer-acks/chapter/isr-shrinks"]').first().waitFor();
        await page.getByRole('searchbox', { name: 'Filter the terms' }).fill('failover');
        await expectDrawn(page, 'glossary');
        expect(await axe(page)).toEqual([]);
        await page.locator('dd a[href^="#/lab/heartbeat/sim"]').first().click();
        const step = /step=(\d+)/.exec(page.url())?.[1];
        await page.locator(`.say[data-scene="${step}"]`).waitFor();
        await readUntil(page, 'held');
        expect(await page.locator('.told .term').allInnerTexts()).toContain('failover');
        own.orrery('end', '--run', await runOf(page));
        expect(complaints).toEqual([]);
    });
});

describe('the checks of these tests', () => {
    it('catch a hidden marker, a missing value, a page that is too wide, and unreadable text', async () => {
        const { page } = await open(browser, desk, 'dark', 'no-preference');
        await openRecording(own, page, labNamed('wal'));
        await page.evaluate(() => {
            const bugs = new CSSStyleSheet();
            bugs.replaceSync(
                '[data-bead="1"], .pic:has(.hands-on) [data-bead] { display: none } body { min-width: 1500px } .say h1 { color: #222 !important }',
            );
            document.adoptedStyleSheets.push(bugs);
        });
        const walked = await walk(page);
        const told = walked.scenes.filter((scene) => scene.caption !== '');
        const hidden = told.map((scene) => `scene ${scene.key}: the marker of sentence 1 was not visible`);
        expect(hidden.length).toBeGreaterThan(0);
        expect(missed(walked)).toEqual(expect.arrayContaining(hidden));
        await page.locator('.say h1').evaluate((heading) => heading.append(` ${NaN}`));
        expect(await faultsOf(page)).toEqual([expect.stringContaining('wider'), expect.stringContaining('NaN')]);
        expect((await axe(page)).map((finding) => finding.id)).toContain('color-contrast');
    });
});

describe('the catalog', () => {
    it('lists every lab, and its files are small', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        const fresh = await startObserver([]); // A first visit has no running clusters above the labs.
        onTestFinished(fresh.end);
        await page.goto(fresh.address);
        for (const lab of labs) await page.locator(`a[href^="#/lab/${lab.name}"]`).first().waitFor();
        const sizes = await page.evaluate(() =>
            performance
                .getEntriesByType('resource')
                .map((entry) => (entry as PerformanceResourceTiming).encodedBodySize),
        );
        const bytes = sizes.reduce((sum, size) => sum + size, 0);
        expect(bytes).toBeGreaterThan(0);
        expect(bytes).toBeLessThan(400 * 1024);
        expect(page.url()).not.toContain('token');
        await expectDrawn(page, 'real-catalogue');
        await page.setViewportSize({ width: 1366, height: 768 });
        for (const first of [page.locator('.begin .start'), page.locator('.live-cluster')])
            expect(await first.evaluate((element) => element.getBoundingClientRect().bottom)).toBeLessThan(768);
        expect(complaints).toEqual([]);
    });
});
