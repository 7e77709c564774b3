// Measures how soon Continue reaches a usable item, how soon a design is retested, and how soon the home page appears with a full notebook.
// The argument is "installed" or "site".
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { load, quantile, say, sayLoad, startBrowser, startObserver } from './ui_observer.mjs';

const { ORRERY_ROOT: root, ORRERY_PAGE: built, ORRERY_BIN: bin, ORRERY_BENCH_LABS: chosen } = process.env;
const onSite = process.argv[2] === 'site';
const folder = (process.env.XDG_STATE_HOME = mkdtempSync(join(tmpdir(), 'orrery-path-')));
const { create, toBinary } = createRequire(join(built, 'package.json'))('@bufbuild/protobuf');
const { NotebookEntrySchema } = await load(join(built, 'src/wire/gen/lab_pb.ts'));
const { serve } = await load(join(root, 'tests/browser/support/plain.ts'));
const orrery = (...words) => execFileSync(join(bin, 'orrery'), words, { encoding: 'utf8' });
const labs = JSON.parse(orrery('labs', '--json'));
const usable = {
    walkthrough: '.say[data-scene]',
    puzzle: '.handview[aria-busy=false]',
    experiment: '.liveview:not(:has(.attempt-progress .waiting)) .picture-frame > svg',
    design: 'main.design[aria-busy=false]',
};

function crc32c(bytes) {
    let crc = ~0;
    for (const byte of bytes) {
        crc ^= byte;
        for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
    }
    return ~crc >>> 0;
}

/** The notebook entries that complete an item, with texts of a typical length. */
function entriesFor({ kind, name, title }) {
    const [id, measured, attempt] = [`${kind}:${name}`, 'x'.repeat(200), { passed: true, link: 'x'.repeat(400) }];
    if (kind === 'task' || kind === 'assignment') return [{ lab: name, attempt }];
    if (kind === 'design') return [1, 2].map(situation => ({ lab: name, attempt: { passed: true, design: { situation, answer: String(situation) } } }));
    const completion = { lab: id, exercise: id, ask: title, measured, attempt };
    if (kind !== 'walkthrough' && kind !== 'chapter') return [completion];
    const file = kind === 'chapter' ? name.replace('/', '/chapters/') : `${name}/lab`;
    const [questions = ''] = /^exercises:\n(?:[ #].*\n|\n)*/m.exec(readFileSync(join(root, 'labs', `${file}.yaml`), 'utf8')) ?? [];
    return [completion, ...[...questions.matchAll(/^ {2}- name: (\S+)/gm)].map(([, exercise]) => ({ lab: name, exercise, measured }))];
}

let written = 0n;
async function complete(page, items) {
    const lines = items.flatMap(entriesFor).map(entry => {
        const wallNs = BigInt(Date.now()) * 1_000_000n + written++;
        const bytes = Buffer.from(toBinary(NotebookEntrySchema, create(NotebookEntrySchema, { ...entry, wallNs, version: '1.5.0' })));
        return `${crc32c(bytes).toString(16).padStart(8, '0')} ${bytes.toString('base64')}\n`;
    });
    const file = join(folder, `${written}.notebook`); // The page may still be reading the previous file.
    writeFileSync(file, lines.join(''));
    await page.evaluate(() => void (location.hash = '#/notebook'));
    if (!onSite) return orrery('notebook', '--add', file);
    await page.locator('input[type=file]').setInputFiles(file);
    await page.getByText(`Added ${lines.length} of`).waitFor();
}

/** Runs in the page. */
async function timeContinue(selector) {
    const began = performance.now();
    document.querySelector('.path-continue').click();
    while (!document.querySelector(selector)) {
        if (performance.now() - began > 60_000) throw new Error(`${location.hash} did not become usable.`);
        await new Promise(requestAnimationFrame);
    }
    return performance.now() - began;
}

/** Times a design's second test, from the key that changes a setting to the verdict. */
async function timeRetest(page) {
    await page.getByRole('button', { name: 'Test my design' }).click();
    await page.getByRole('button', { name: 'Skip' }).click();
    const began = performance.now();
    await page.locator('form :is([type=range], :checked)').first().press('ArrowRight');
    await page.locator(usable.design).waitFor();
    return performance.now() - began;
}

async function measureContinue(page) {
    const retests = [];
    for (const [kind, selector] of Object.entries(usable)) {
        const times = [];
        for (const { name, checklist } of labs.filter(lab => !chosen || chosen.split(' ').includes(lab.name))) {
            const items = checklist.filter(item => item.core && item.kind === kind);
            if (items.length === 0) continue;
            await page.evaluate(hash => void (location.hash = hash), `#/lab/${name}?overview`);
            await page.locator('.path-continue b', { hasText: kind === 'walkthrough' ? 'Walkthrough' : `Exercise ${checklist.filter(item => item.core).indexOf(items[0])}` }).waitFor();
            times.push(await page.evaluate(timeContinue, selector));
            if (kind === 'design') retests.push(await timeRetest(page));
            else if (!onSite) orrery('end');
            await complete(page, items);
        }
        if (times.length > 0) say(`Continue: slowest ${kind} to become usable`, Math.max(...times), 'ms', 2000);
    }
    if (retests.length > 0) say('design: slowest result of a changed setting', Math.max(...retests), 'ms', onSite ? 2000 : 1000);
}

async function measureHome(page, what) {
    const times = [];
    await page.evaluate(() => void (location.hash = '#/'));
    for (let i = 0; i < 5; i++) {
        await page.reload({ waitUntil: 'commit' });
        const appeared = await page.waitForFunction(count => document.querySelectorAll('.toc-card .complete').length >= count && performance.now(), labs.length);
        times.push(await appeared.jsonValue());
    }
    say(`home page with ${what}, median of five`, quantile(times, 0.5), 'ms', 1000);
}

const server = await (onSite ? serve(join(built, 'site')) : startObserver());
let browser;
try {
    browser = await startBrowser();
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(server.address ?? server.url);
    await measureContinue(page);
    const everything = labs.flatMap(({ checklist }) => checklist);
    await complete(page, everything);
    await measureHome(page, 'everything completed');
    await complete(page, Array(9).fill(everything).flat());
    await measureHome(page, 'everything completed ten times');
    sayLoad('the path');
} finally {
    await browser?.close();
    await (onSite ? server.end() : server.stop());
    rmSync(folder, { recursive: true });
}
