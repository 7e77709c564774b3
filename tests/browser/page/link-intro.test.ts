// What the reader of a share link sees first, and what becomes of a run that the page has left.
import { afterAll, expect, it } from 'vitest';
import { ownObserver } from '../support/observer';
import { axe, browse, chooseFromMenu, desk, expectDrawn, go, open, runOf, visitLive } from '../support/page';

// Orrery 1.8.0 made this link to a two-phase commit with --bug abort-alone --set idle_ms=900.
const released =
    '#/link/23DI3LeNiNdSz0DMQSuVy42ItKc8vSBZgkbKEMoXEivMSC4oz8kvikypLUottDQ1MLEzNzYS4M1NyUuNzi20tDQykuBOT8otKdBNz8vNSFZi5xLnYk3MyU_NKigWYpDi42EpSc3JSixSYFRgNuCQYlfg4rvfO38QkxMbFwsHKwaYkznH43xkWIQEvPg5GAaCiKDbn_NzczBKgxNWT-zihEixIEvYcK-fu5xCSTpLkYBTiLkpNTs0sS1VwTM6WYuPgkWDUYHdglJJOKkpNzFbIM1TQ1U0sUVBHUqWupMmxfMlTfiGlRYzyQBNYfINdQ4QYE4WYLA2EGJOEmA0NTIUYk8G0RuOR89s4DRpYLB2umLuW2d3YCAAz';
const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

it('shows the bug, the settings and the author’s words first, and opens the chosen incident', async () => {
    const { page, complaints } = await open(browser, desk, 'light');
    const intro = page.getByRole('region', { name: 'About this link' });
    const account = page.getByRole('article', { name: 'Incident' });
    await visitLive(page, own.address, released);
    await intro.getByText('Injected bug: abort-alone').waitFor();
    await account.waitFor();
    const first = await runOf(page);
    await chooseFromMenu(page, 'Share');
    await page.getByLabel('Title').fill('May a participant <b>abort</b> alone?');
    await page.getByLabel('Note').fill('No.\nOnce it has voted yes, it must wait for the decision.');
    const crash = await page
        .getByRole('option', { name: /^Crash/ })
        .first()
        .getAttribute('value');
    await page.getByLabel('Open at').selectOption(crash);
    await page.getByRole('button', { name: 'Copy', disabled: false }).first().waitFor();
    expect(await axe(page)).toEqual([]);
    await expectDrawn(page, 'share-with-note');
    const fragment = (await page.getByText(/^#\/link\//).textContent()) ?? '';
    await page.keyboard.press('Escape');

    await page.setViewportSize({ width: 390, height: 664 });
    await go(page, fragment);
    await account.getByText('The author killed n5 and n6').waitFor({ state: 'attached' });
    expect(await intro.innerText()).toMatch(
        /abort-alone[^]*Changed setting: idle_ms=900[^]*author of this link wrote: May a participant <b>abort<\/b> alone\? · No\. Once/,
    );
    expect((await intro.boundingBox())?.y).toBeLessThan(100);
    await expectDrawn(page, 'link-intro-phone');
    const second = await runOf(page);
    own.orrery('end', '--run', first);
    const recording = new RegExp(`${first}-[\\d-]+\\.orr`).exec(own.orrery('recordings', '--json'))?.[0] ?? '';
    await go(page, `#/recording/${recording}`);
    await page.getByRole('navigation', { name: 'Breadcrumb' }).getByText(recording).waitFor();
    own.orrery('end', '--run', second);
    expect(complaints).toEqual([]);
});

it('neither lists nor selects an exercise’s cluster once the page has left it', async () => {
    const { page, complaints } = await open(browser, desk, 'dark');
    await visitLive(page, own.address, '#/sandbox/heartbeat/sim/3');
    const sandbox = await runOf(page);
    await go(page, '#/lab/lamport-clock/chapter/by-hand/sim?puzzle=wall-clock');
    await page.locator('.handview').waitFor();
    const exercise = await runOf(page);
    expect(own.orrery('status')).toContain(exercise);
    await go(page, '#/');
    await page.getByRole('main').getByRole('link', { name: sandbox }).waitFor();
    await expect.poll(() => page.getByText(exercise).count()).toBe(0);
    own.orrery('end', '--run', sandbox);
    expect(own.orrery('status')).toBe('');
    await page.goBack();
    expect(await runOf(page)).toBe(exercise);
    expect(own.orrery('status')).toContain(exercise);
    expect(complaints).toEqual([]);
});
