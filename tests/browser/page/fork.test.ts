// Fork here: the past of a simulated run once more, another fault, and both futures side by side.
import { renameSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Page } from 'playwright-core';
import { ownObserver, startObserver } from '../support/observer';
import { axe, browse, chooseFromMenu, desk, expectDrawn, go, hand, open, openPrivate, seed, silent, visit } from '../support/page';
import { killByKeys, paused, pausedHeartbeats } from '../support/simulation';

const [live, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

async function fork(page: Page, line: string): Promise<void> {
    await page.keyboard.press('f');
    const sheet = page.getByRole('dialog');
    await sheet.getByRole('button', { name: 'kill n1' }).waitFor(); // what else might be done
    await sheet.getByLabel(/Command to run at this point/).fill(line);
    await sheet.getByText(line ? `--command '${line}'` : 'orrery fork').waitFor();
    await sheet.getByRole('button', { name: 'Fork' }).click();
}

describe('fork here', () => {
    it('shows both futures, of a run that goes on', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        await visit(page, live.address, '#/sandbox/heartbeat/sim/3');
        const run = await pausedHeartbeats(live, page);
        await killByKeys(run, page, 'n2');
        await fork(page, 'kill n3');
        const said = page.getByRole('status').filter({ hasText: 'This fork is identical to' });
        await said.waitFor();
        const was = page.getByRole('region', { name: /Stage of the original run/ });
        const now = page.getByRole('main', { name: 'Stage' });
        run.orrery('pace', '1');
        await (await paused(live, page)).runUntil(async () => {
            await said.getByText(/The runs diverge at e\d+: .*kill n3/).waitFor();
            await now.getByRole('article', silent('n3')).waitFor();
            await was.getByRole('article', silent('n2')).waitFor();
        });
        run.pause();
        await was.getByRole('article', { name: /n3: .*trusted/ }).waitFor();
        expect(await page.getByRole('region', { name: /^Timeline/ }).count()).toBe(2);
        await expectDrawn(page, 'fork-dark');
        expect(await axe(page)).toEqual([]);
        // What parts them is an event like another; and whoever comes back finds both again.
        await said.getByRole('button', { name: /^e\d+$/ }).click();
        await page.getByRole('heading', { name: /kill n3/ }).waitFor();
        await page.reload();
        await said.getByText(/The runs diverge at/).waitFor();
        await was.getByRole('article', { name: /n3: .*trusted/ }).waitFor();
        expect(complaints).toEqual([]);
    });

    it('forks at the present of a run that was paused before the page noticed', async () => {
        const { page, complaints } = await openPrivate(browser, desk, 'dark');
        // Without its periodic status requests, the page does not learn of the pause and its clock runs ahead.
        await page.addInitScript(() => Object.assign(window, { setInterval: () => 0 }));
        await visit(page, live.address, '#/sandbox/heartbeat/sim/3');
        await page.getByRole('article', { name: /n3: phi/ }).waitFor(); // The page has its first status and watches events.
        const present = (await paused(live, page)).pause();
        await page.waitForFunction(s => parseFloat(document.querySelector('.time .clock')?.textContent ?? '') > s, present + 0.1);
        await fork(page, 'kill n3');
        await page.getByText(/This fork is identical to|has not reached/).waitFor();
        expect(await page.locator('body').innerText()).toContain(`up to ${present.toFixed(3)} s.`);
        await page.getByText(/The runs diverge at e\d+: .*kill n3/).waitFor();
        expect(complaints).toEqual([]);
    });

    it('survives a typo, leaves a frozen original, and finds it again among its namesakes', async () => {
        const own = await startObserver([]); // No other test's run may be left here.
        onTestFinished(own.end);
        const { page, complaints } = await open(browser, desk, 'light');
        await visit(page, own.address, '#/sandbox/heartbeat/sim/5');
        const original = await pausedHeartbeats(own, page);
        await fork(page, 'kil n3');
        await page.getByRole('dialog').getByRole('alert').getByText('kil').waitFor();
        await page.getByLabel(/Command to run at this point/).fill('kill n3');
        await page.keyboard.press('Enter');
        const said = page.getByRole('status').filter({ hasText: 'This fork is identical to' });
        await said.waitFor();
        const { name } = await paused(own, page);
        expect(own.orrery('recordings', '--json').match(/\.orr"/g)).toHaveLength(2);
        expect(own.orrery('status')).toContain(`${name}: heartbeat`);
        await page.getByRole('button', { name: 'Unfreeze' }).click();
        await page.getByRole('main', { name: 'Stage' }).getByRole('article', silent('n3')).waitFor();
        const was = page.getByRole('region', { name: /Stage of the original run/ });
        await was.getByText(/frozen at [\d.]+ s/).waitFor();
        await expectDrawn(page, 'fork-frozen');

        original.orrery('end');
        await chooseFromMenu(page, 'End this run');
        await page.getByRole('status').getByText(`The run ${name} has ended. You can still look at it`).waitFor();
        const file = new RegExp(`${original.name}-[\\d-]+\\.orr`).exec(own.orrery('recordings', '--json'))?.[0] ?? '';
        const library = join(own.folder, 'orrery', 'recordings');
        renameSync(join(library, file), join(library, 'renamed.orr'));
        await page.reload();
        await page.getByRole('link', { name: 'Open its recording', exact: true }).click();
        await page.waitForURL(/recording.*\?at=/);
        const recording = await page.evaluate(() => location.hash);
        await go(page, '#/sandbox/heartbeat/sim/3');
        expect((await pausedHeartbeats(own, page)).name).toBe(original.name); // Names come from seeds.
        await go(page, recording);
        await said.getByText(/The runs diverge at e\d+: .*kill n3/).waitFor();
        await page.getByText(/s before the end/).first().waitFor(); // The playhead has moved to the address's time.
        await page.keyboard.press('l');
        await was.getByText(/ended at [\d.]+ s/).waitFor();
        await was.getByRole('article', { name: /n5: .*trusted/ }).waitFor(); // The shutdown is no crash.
        await expectDrawn(page, 'fork-recorded');

        await page.keyboard.press('ArrowLeft');
        await page.keyboard.press('Shift+ArrowLeft');
        await page.waitForURL(/event=/);
        await page.keyboard.press('f');
        await page.getByRole('heading', { name: /^Fork at e\d+$/ }).waitFor();
        expect(complaints).toEqual([]);
    });

    it('keeps its layout when the original run is unavailable', async () => {
        const [original, file] = [join(live.folder, 'original.orr'), join(live.folder, 'orphan.orr')];
        live.orrery('sandbox', 'heartbeat', '--sim', '--seed', seed, '--headless', '--for', '2s', '--record', original);
        live.orrery('fork', original, '--headless', '--at', '1s', '--for', '1s', '--command', 'kill n1', '--record', file);
        live.orrery('recordings', 'add', file);
        const { page, complaints } = await open(browser, desk, 'dark');
        await visit(page, live.address, '#/recording/orphan.orr');
        const notice = page.getByRole('status').filter({ hasText: 'no longer available' });
        expect(await notice.textContent()).not.toContain('not diverged');
        expect((await page.getByRole('main', { name: 'Stage' }).boundingBox())?.width).toBeGreaterThan(desk.width / 2);
        await expectDrawn(page, 'fork-alone');
        expect(complaints).toEqual([]);
    });

    it('is passed on as a link, and is there again', async () => {
        const { page, complaints } = await open(browser, desk, 'light');
        await visit(page, live.address, '#/sandbox/heartbeat/sim/3');
        await killByKeys(await pausedHeartbeats(live, page), page, 'n2');
        await chooseFromMenu(page, 'Share');
        const sheet = page.getByRole('dialog');
        const fragment = (await sheet.getByText(/^#\/link\//).textContent()) ?? '';
        expect(await sheet.textContent()).not.toContain('token');
        expect(await axe(page)).toEqual([]);
        await expectDrawn(page, 'share');
        await page.keyboard.press('Escape');
        await go(page, fragment);
        await page.getByText(/Simulated, seed \d+\. The first .* s replay the shared run exactly/).waitFor();
        await page.getByRole('article', silent('n2')).waitFor();
        await page.getByRole('article', { name: /n3: .*trusted/ }).waitFor();
        await go(page, '#/link/calm-otter');
        await page.getByText('this is not a complete link to a run').waitFor();
        expect(complaints).toEqual([]);
    });

    it('forks a recording in the hand, and says what cannot be forked', async () => {
        // A recording that is cut short has no shutdown, so a fork never differs from it.
        // It must be long enough to have several chunks, because only whole chunks can be read.
        const file = join(live.folder, 'forked.orr');
        live.orrery('sim', 'heartbeat', '--seed', seed, '--nodes', '3', '--seconds', '60', '--set', 'interval_ms=100', '--record', file);
        truncateSync(file, Math.floor(statSync(file).size * 0.6));
        live.orrery('recordings', 'add', file);
        const { page, complaints } = await open(browser, hand, 'light');
        await visit(page, live.address, '#/recordings');
        await page.getByRole('link', { name: 'forked.orr' }).click();
        await page.waitForURL(/\?at=/); // The playhead has found its first position.
        await page.keyboard.press('f');
        await page.getByRole('dialog').waitFor();
        await expectDrawn(page, 'fork-sheet-hand');
        expect(await axe(page)).toEqual([]);
        await page.keyboard.press('Escape');
        await page.locator('dialog').waitFor({ state: 'detached' }); // A closed dialog keeps the focus until then.
        await page.keyboard.press('l'); // its end
        await fork(page, '');
        const outcome = page.getByRole('status').filter({ hasText: 'The runs did not diverge' });
        expect(await outcome.textContent()).toMatch(/up to [1-9][\d.]* s/);
        expect(await axe(page)).toEqual([]);
        await expectDrawn(page, 'fork-hand', true);
        // A line that cannot be is said as it is; real processes have but one future.
        await page.evaluate(() => void (location.hash = location.hash.replace('run', 'fork') + '?at=1&act=kill+n99'));
        await page.getByText('there is no node n99').waitFor();
        await go(page, '#/sandbox/heartbeat/3');
        await page.getByRole('article', { name: /n3: phi .*trusted/ }).waitFor();
        expect(await page.getByRole('button', { name: /^Fork/ }).count()).toBe(0);
        expect(complaints).toEqual([]);
    });
});
