// A test of a user's program in the page: the nodes' state, a message's body, and the failure at the end.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';
import { bin } from '../support/observer';
import { browse, desk, open, seed } from '../support/page';

// Every node counts from 1, so two nodes generate the same IDs.
const program = `
let count = 0;
require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
    const { src, dest, body } = JSON.parse(line);
    const fields = body.type === 'generate' ? { id: ++count } : {};
    console.error('@state ' + JSON.stringify({ count }));
    console.error('<b>handled</b> ' + body.type);
    console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, ...fields } }));
});`;

it("shows a program's state and log, and opens its failure", async () => {
    const folder = mkdtempSync(join(tmpdir(), 'orrery-program-'));
    const flags = `--nodes 2 --n0 --for 10m --rate 10 --faults none --seed ${seed} --no-open --port 0`.split(' ');
    const words = [join(bin, 'orrery'), 'try', 'unique-ids', ...flags, '--', process.execPath, '-e', program];
    const env = { ...process.env, XDG_RUNTIME_DIR: folder, XDG_STATE_HOME: folder };
    const orrery = spawn('setpriv', ['--pdeathsig', 'TERM', ...words], { env, stdio: ['ignore', 'pipe', 'inherit'] });
    const exited = once(orrery, 'exit');
    const browser = await browse();
    onTestFinished(async () => {
        await browser.close();
        orrery.kill('SIGTERM');
        await exited;
        rmSync(folder, { recursive: true, force: true });
    });
    let address = '';
    for await (const line of createInterface({ input: orrery.stdout })) {
        address = /http:\S+/.exec(line)?.[0] ?? '';
        if (address) break;
    }
    orrery.stdout.resume();

    const { page, complaints } = await open(browser, desk, 'dark');
    await page.goto(address);
    for (const name of ['n0', 'n1'])
        await page
            .getByRole('group', { name: `State of ${name}` })
            .locator('mark')
            .waitFor();
    await page
        .getByRole('list', { name: 'Latest log lines of n0' })
        .getByText('<b>handled</b> generate')
        .first()
        .waitFor();
    await page.getByRole('button', { name: 'Finish and check' }).click();
    await page.getByRole('region', { name: 'Check results' }).locator('li.bad').first().waitFor();
    await page.locator('.insp .jsontree').getByText('"generate_ok"').first().waitFor();
    await page.getByRole('button', { name: 'What happened' }).click();
    await page.getByRole('heading', { name: /\bID/ }).waitFor();
    await page.getByRole('region', { name: 'Evidence' }).getByText('<b>handled</b> generate').last().waitFor();
    await page
        .getByRole('region', { name: 'Sequence diagram' })
        .getByText(/generate → \d/)
        .first()
        .waitFor();
    await page.getByRole('region', { name: 'Sequence diagram' }).getByText('generate_ok').first().waitFor();
    await page.getByRole('button', { name: 'Log', exact: true }).click();
    await page.getByRole('combobox', { name: 'Node' }).selectOption('n0');
    await page.getByRole('searchbox', { name: 'Search the log' }).fill('init');
    const lines = page.locator('.logview').getByRole('listitem');
    await lines.first().waitFor();
    expect(await lines.allInnerTexts()).toEqual([expect.stringMatching(/^[\d.]+\s+n0\s+<b>handled<\/b> init$/)]);
    expect(complaints).toEqual([]);
});
