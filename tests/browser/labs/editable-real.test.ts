// Runs an editable figure on real processes from the page.
import { afterAll, expect, it } from 'vitest';
import { ownObserver } from '../support/observer';
import { browse, desk, open, visit } from '../support/page';

const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

it('shows the processes, says what was imposed, and stays out of the way of commands', async () => {
    const { page, complaints } = await open(browser, desk, 'dark');
    await visit(page, own.address, '#/guide/two-phase-commit');
    const figure = page.locator('figure[data-figure]').first();
    const start = figure.getByRole('button', { name: 'Run it on real processes' });
    await start.click();
    await figure.getByText('The processes run in slow motion').waitFor();
    expect(own.orrery('status', '--json')).not.toContain('twopc');
    await figure.getByRole('button', { name: 'Back to the simulation' }).click();

    await start.click();
    await figure.getByText(/Orrery imposed the same latencies/).waitFor();
    await figure.getByText('SIGKILL', { exact: true }).waitFor();
    expect(await figure.getByText(/^pid \d+$/).count()).toBeGreaterThanOrEqual(3);
    expect(complaints).toEqual([]);
});
