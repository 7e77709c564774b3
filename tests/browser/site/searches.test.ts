// The static site searches editable runs in workers of their own, which must agree with the installed program.
import type { Page } from 'playwright-core';
import { afterAll, expect, it } from 'vitest';
import { centerDiagram, planOf, pointIn } from '../support/editable';
import { ownObserver } from '../support/observer';
import { browse, desk, openPrivate, visit } from '../support/page';
import { serve } from '../support/plain';

const site = process.env.ORRERY_SITE ?? '';
const route = '#/what-if/two-phase-commit';
const own = await ownObserver();
const browser = await browse();
const served = await serve(site);
afterAll(() => browser.close().finally(served.end));

/** Crashes the coordinator, and then attacks a wrong rule. */
async function search(page: Page) {
    const figure = page.locator('main');
    await centerDiagram(figure);
    await page.mouse.click(...(await pointIn(figure.locator('.lifeline').nth(1), 0.3)));
    const map = await figure.locator('.case-map[data-runs] svg').getAttribute('aria-label');
    await figure.locator('.rules select').first().selectOption({ index: 1 });
    await figure.getByRole('button', { name: /^Attack my/ }).click();
    const attack = await figure.locator('.attack .broken').innerText();
    return { map, attack, plan: await planOf(figure) };
}

it.runIf(site !== '')('finds the same map and the same attack as the installed program', async () => {
    const [here, there] = [await openPrivate(browser, desk, 'dark'), await openPrivate(browser, desk, 'dark')];
    await here.page.goto(served.address + route);
    await visit(there.page, own.address, route);
    const found = await search(here.page);
    expect(found).toEqual(await search(there.page));
    expect(found.map).toMatch(/Coordinator: .*;.*;/i);
    expect(here.page.workers().length, 'a searcher runs beside the observer').toBeGreaterThan(1);
    expect([...here.complaints, ...there.complaints]).toEqual([]);
});
