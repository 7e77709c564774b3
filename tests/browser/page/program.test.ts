// A test of a user's program in the page: the nodes' state, a message's body, and the failure at the end.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { bin, startObserver } from '../support/observer';
import { browse, desk, open, seed } from '../support/page';

const browser = await browse();
afterAll(() => browser.close());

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
    onTestFinished(async () => {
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

// The nodes exchange heartbeats. They answer echo requests wrongly after ten heartbeats, or never answer if silent.
const chatty = `
let beats = 0;
const send = (src, dest, body) => console.log(JSON.stringify({ src, dest, body }));
require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
    const { src, dest, body } = JSON.parse(line);
    if (body.type === 'init') {
        send(dest, src, { type: 'init_ok', in_reply_to: body.msg_id });
        setInterval(() => send(dest, dest === 'n1' ? 'n2' : 'n1', { type: 'beat', beats }), 50);
    } else if (body.type === 'beat') beats += 1;
    else if (process.argv[2] !== 'silent')
        send(dest, src, { type: 'echo_ok', in_reply_to: body.msg_id, echo: beats < 10 ? body.echo : 'wrong' });
});`;

it.each([
    ['wrong', 'These are the messages that led to the failure.', 'Show the whole run', 'This is the whole run.'],
    ['silent', 'This is the whole run.', 'Show only the failure', 'Other messages are hidden.'],
])('opens a %s program at its failure, and switches to the other view', async (mode, first, button, second) => {
    const folder = mkdtempSync(join(tmpdir(), 'orrery-program-'));
    const [source, recording] = [join(folder, 'node.js'), join(folder, 'run.orr')];
    writeFileSync(source, chatty);
    const flags = '--nodes 2 --for 2s --rate 5 --faults none --set timeout_ms=200 --sim --seed 1 --headless'.split(' ');
    const env = { ...process.env, XDG_RUNTIME_DIR: folder, XDG_STATE_HOME: folder };
    const workload = mode === 'silent' ? 'unique-ids' : 'echo';
    const words = ['try', workload, ...flags, '--verbose', '--record', recording, '--', process.execPath, source, mode];
    const report = spawnSync(join(bin, 'orrery'), words, { env, encoding: 'utf8' }).stdout;
    const observer = await startObserver(
        ['replay', recording, '--page', '--at', /--at (e\d+)/.exec(report)?.[1] ?? report],
        folder,
    );
    onTestFinished(observer.end);
    const { page, complaints } = await open(browser, desk, 'dark');
    await page.goto(observer.address);
    await page.getByRole('button', { name: 'What happened' }).click();
    const diagram = page.getByRole('region', { name: 'Sequence diagram' });
    await diagram.getByText(first).waitFor();
    if (mode === 'wrong')
        await diagram
            .getByText(/^beat ×\d+$/)
            .first()
            .waitFor();
    await diagram.getByRole('button', { name: button }).click();
    await diagram.getByText(second).waitFor();
    expect(complaints).toEqual([]);
});
