// Acting on the picture with a mouse, a finger and the keyboard, and the picture of every sandbox after a kill.
import type { Locator, Page } from 'playwright-core';
import { afterAll, describe, expect, it } from 'vitest';
import { ownObserver } from '../support/observer';
import { axe, browse, desk, expectDrawn, hand, open, visitLive } from '../support/page';
import { choose, nodeButton } from '../support/picture';
import { paused, type Simulation } from '../support/simulation';

const [own, browser] = await Promise.all([ownObserver(['--watch']), browse()]);
afterAll(() => browser.close());

const polling = { timeout: 120_000 };
const button = (page: Page, name: string): Locator =>
    page.locator('.live-picture').getByRole('button', { name, exact: true });
const item = (page: Page, name: string): Locator => page.getByRole('menuitem', { name, exact: true });
const received = (run: Simulation, command: string): Promise<void> =>
    expect.poll(() => run.orrery('timeline', '--from', '1', '--pattern', 'operator'), polling).toContain(command);

async function sandbox(page: Page, route: string): Promise<Simulation> {
    await visitLive(page, own.address, `#/sandbox/${route}?fast`);
    // The run is paused before the picture has loaded, because a slow page would fall ever further behind the traffic.
    const run = await paused(own, page);
    await run.skip(1);
    run.orrery('traffic', 'off');
    await run.skip(1);
    await nodeButton(page, 'n1').waitFor();
    return run;
}

/** In the page: the labels that reach beyond the picture's box. */
function clippedLabels(frame: Element): (string | null)[] {
    const box = frame.getBoundingClientRect();
    const isClipped = ({ left, right, top, bottom, width }: DOMRect): boolean =>
        width > 0 && Math.max(box.left - left, right - box.right, box.top - top, bottom - box.bottom) > 3;
    return [...frame.querySelectorAll('text')]
        .filter((text) => isClipped(text.getBoundingClientRect()))
        .map((text) => text.textContent);
}

describe('the picture', () => {
    it('takes every fault and its repair from the mouse', async () => {
        const { page, complaints } = await open(browser, desk, 'dark');
        const run = await sandbox(page, 'heartbeat/sim/4');
        await nodeButton(page, 'n2').click();
        await page.getByText('$ orrery kill n2').waitFor();
        await expectDrawn(page, 'node-menu');
        expect(await axe(page)).toEqual([]);
        await item(page, 'Kill').click();
        await run.runUntil(() => nodeButton(page, 'n1', 'considers n2 dead').waitFor());
        await button(page, 'Restart').click();
        await run.runUntil(() => nodeButton(page, 'n1', 'suspects no one').waitFor());

        for (const [fault, label, repair] of [
            ['Pause', 'paused', 'Resume'],
            ['Isolate', 'isolated', 'Heal'],
        ] as const) {
            await choose(page, 'n3', fault);
            await nodeButton(page, 'n3', label).waitFor();
            await choose(page, 'n3', repair);
            await nodeButton(page, 'n3', label).waitFor({ state: 'detached' });
        }

        const link = (await page.locator('[data-link-target="n1 n2"]').boundingBox())!;
        for (const [action, looks] of [
            ['Slow down', '.slow'],
            ['Cut link', '.cut'],
            ['Heal', ':not(.slow, .cut)'],
        ] as const) {
            await page.mouse.click(link.x + link.width / 2, link.y + link.height / 2);
            await item(page, action).click();
            await page.locator(`[data-link="1 2"]${looks}`).waitFor({ state: 'attached' });
        }
        expect(complaints).toEqual([]);
    });

    it('is split and healed by taps', async () => {
        const { page, complaints } = await open(browser, hand, 'light');
        const run = await sandbox(page, 'heartbeat/sim/5');
        await button(page, 'Split network').tap();
        expect(await button(page, 'Split').isDisabled()).toBe(true);
        for (const node of ['n2', 'n5']) await nodeButton(page, node).tap();
        await page.getByText('$ orrery cut n2,n5/n1,n3,n4').waitFor();
        await expectDrawn(page, 'partition');
        await button(page, 'Split').tap();
        await run.runUntil(() => nodeButton(page, 'n1', 'considers n2 and n5 dead').waitFor());
        await nodeButton(page, 'n5', 'partitioned').waitFor();
        await button(page, 'Heal').tap();
        await run.runUntil(() => nodeButton(page, 'n1', 'suspects no one').waitFor());
        expect(complaints).toEqual([]);
    });

    it('reaches nodes and links from the keyboard, also in the compact view', async () => {
        const { page, complaints } = await open(browser, desk, 'light');
        const run = await sandbox(page, 'lamport/sim/7');
        await page.locator('.compact-view').waitFor();
        await nodeButton(page, 'n1').focus();
        const cancel = ['Enter', 'Escape'];
        const cutFirstLink = ['Enter', 'ArrowLeft', 'Enter', 'Enter', 'Enter'];
        for (const key of [...cancel, 'Tab', ...cutFirstLink, 'Tab', 'Enter', 'Enter']) await page.keyboard.press(key);
        await received(run, 'link n2 n1 --cut');
        await nodeButton(page, 'n3', 'killed').waitFor();
        await expectDrawn(page, 'compact');
        expect(complaints).toEqual([]);
    });

    it('offers a spectator nothing, and a task only its own commands', async () => {
        const { page } = await open(browser, desk, 'dark');
        await visitLive(page, own.address, '#/task/heartbeat/mutual-suspicion');
        await choose(page, 'server A', 'Links…');
        await item(page, 'server B').click();
        expect((await page.getByRole('menuitem').allInnerTexts()).map((label) => label.trim())).toEqual(['Cut link']);

        const run = await paused(own, page);
        const { page: spectator } = await open(browser, desk, 'dark');
        await visitLive(spectator, own.lookingAddress, `#/run/${run.name}`);
        await nodeButton(spectator, 'server A').click();
        expect(
            await spectator.locator('[role="menu"], [data-link-target]').or(button(spectator, 'Split network')).count(),
        ).toBe(0);
    });

    it('has the requests that a task needs', async () => {
        const { page } = await open(browser, { width: 1366, height: 768 }, 'dark');
        await visitLive(page, own.address, '#/task/quorum/sloppy-quorum');
        await page.locator('.live-picture').getByText('acknowledged').waitFor();
        await button(page, 'Write').click();
        await nodeButton(page, 'replica A', 'with v2').waitFor();
        await expectDrawn(page, 'task-requests');
    });

    it('keeps the writer and the reader of the quorum sandbox on their nodes, and shows their values', async () => {
        const { page } = await open(browser, desk, 'dark');
        const picture = page.locator('.live-picture');
        await visitLive(page, own.address, '#/sandbox/quorum/sim');
        await picture.getByText('Background key bg').waitFor();
        const run = await paused(own, page);
        await choose(page, 'n1', 'Kill');
        await button(page, 'Write').click();
        await received(run, 'ask n4 SET x 1');
        await run.runUntil(() => picture.getByText('x = 1 (v1)').waitFor());
        await run.runFor(1);
        await button(page, 'Read').click();
        await received(run, 'ask n5 GET x');
        await run.runUntil(() => picture.getByText('x = 1 (v1)').nth(1).waitFor());
        await expectDrawn(page, 'quorum-requests');
        run.orrery('end');
    });

    it('keeps its timeline live after a crash has scrolled out of it', async () => {
        const { page } = await open(browser, desk, 'dark');
        await visitLive(page, own.address, '#/sandbox/gossip/sim');
        await page.locator('.live-picture').getByText('8 of 8 nodes').waitFor();
        const run = await paused(own, page);
        await expectDrawn(page, 'gossip-informed');
        await choose(page, 'n2', 'Kill');
        await run.runUntil(() => page.locator('.kicker', { hasText: 'detected' }).waitFor());
        await expectDrawn(page, 'gossip-after-crash');
        await page.getByLabel('Cluster speed').selectOption('0.02'); // The timeline now spans only the last 0.2 s.
        await page
            .getByRole('region', { name: 'Timeline' })
            .getByText(/^\d+\.\d\d s$/)
            .first()
            .waitFor();
        run.pause();
        await page.getByText('Frozen', { exact: true }).waitFor();
        expect(await page.getByLabel('Cluster speed').count()).toBe(1);
        await page.locator('.account li button').last().click();
        await page.getByRole('region', { name: 'Sequence diagram' }).waitFor();
        await expectDrawn(page, 'gossip-diagram');
        run.orrery('end');
    });

    it('stays on the transaction that a crash after the votes has blocked', async () => {
        const { page } = await open(browser, desk, 'dark');
        const run = await sandbox(page, 'twopc/sim');
        await choose(page, 'n1', 'Kill after the votes');
        await received(run, 'break');
        run.orrery('traffic', 'on');
        await run.runUntil(() => nodeButton(page, 'n1', 'killed').waitFor());
        await run.runFor(3);
        await page.locator('.live-picture [data-status="in doubt"]').first().waitFor();
        await page.locator('.live-picture').getByText('no decision', { exact: true }).waitFor();
    });

    const protocols = 'heartbeat raft twopc gossip quorum kafka cap breaker eventual hashing lamport limiter kv'.split(
        ' ',
    );
    it.each(protocols)('of %s fits every screen after a kill', async (protocol) => {
        const { page, complaints } = await open(browser, desk, 'dark');
        const run = await sandbox(page, `${protocol}/sim`);
        await choose(page, 'n1', 'Kill');
        await nodeButton(page, 'n1', 'killed').waitFor();
        await run.runFor(1);
        for (const size of [desk, { width: 1366, height: 768 }, hand]) {
            await page.setViewportSize(size);
            await expectDrawn(page, `${protocol}-killed-${size.width}`);
            expect(await page.locator('.picture-frame').evaluate(clippedLabels), `at ${size.width} px`).toEqual([]);
        }
        expect(complaints).toEqual([]);
    });
});
