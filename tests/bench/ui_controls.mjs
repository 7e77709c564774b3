// The time from moving a control until the changed picture has been painted. It covers the slider of each hands-on step,
// and the designs whose pictures draw untested settings. The argument is "installed" or "site".
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { handsOnStep, load, quantile, say, sayLoad, startBrowser, startObserver } from './ui_observer.mjs';

const { ORRERY_ROOT: root, ORRERY_PAGE: built, ORRERY_BIN: bin, ORRERY_BENCH_LABS: chosen } = process.env;
const onSite = process.argv[2] === 'site';
const orrery = (...words) => execFileSync(join(bin, 'orrery'), words, { encoding: 'utf8' });
const isChosen = lab => !chosen || chosen.split(' ').includes(lab);
const hasSlider = lab => /^ {6}slider:/m.test(readFileSync(join(root, 'labs', lab, 'lab.yaml'), 'utf8'));
const previewingDesigns = ['attention', 'lamport-clock'];
const moves = 11;

/** Runs in the page. Gives the first control another value, without running an attempt or a test. */
async function timeMove({ form, picture, move }) {
    const drawing = () => document.querySelector(picture).innerHTML;
    const input = document.querySelector(`${form} :is([type=range], [type=radio]:not(:checked))`);
    const [before, began] = [drawing(), performance.now()];
    if (input.type === 'radio') input.checked = true;
    else input.value = move % 2 ? input.min : input.max;
    input.dispatchEvent(new Event('input', { bubbles: true }));
    do {
        if (performance.now() - began > 5000) throw new Error(`The picture of ${location.hash} ignores its control.`);
        await new Promise(requestAnimationFrame);
    } while (drawing() === before);
    await new Promise(done => setTimeout(done)); // This task runs after the frame has been painted.
    return performance.now() - began;
}

async function measure(browser, address, what, route, form, picture) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(`${address}/${route}`);
    await page.locator(`${form} input:enabled`).first().waitFor({ timeout: 120_000 });
    await page.locator(`${picture} svg text`).first().waitFor();
    const times = [];
    for (let move = 0; move < moves; move++) {
        await page.waitForTimeout(200);
        times.push(await page.evaluate(timeMove, { form, picture, move }));
    }
    say(`${what}: from a moved control to the changed picture, median`, quantile(times, 0.5), 'ms', 50);
    say(`${what}: the slowest of ${moves} moves`, Math.max(...times), 'ms');
    if (!onSite && route.startsWith('lab/')) orrery('end');
    await page.close();
}

const { serve } = await load(join(root, 'tests/browser/support/plain.ts'));
const server = await (onSite ? serve(join(built, 'site')) : startObserver());
const address = onSite ? `${server.address}#` : `${server.url}&`;
let browser;
try {
    browser = await startBrowser();
    for (const { name } of JSON.parse(orrery('labs', '--json')).filter(({ name }) => isChosen(name))) {
        if (hasSlider(name))
            await measure(browser, address, `${name} walkthrough`, `lab/${name}?step=${handsOnStep(name)}`, '.hands-on', '.drawn');
        if (previewingDesigns.includes(name))
            await measure(browser, address, `${name} design`, `task/${name}/design`, 'main.design form', '.evidence-panels');
    }
    sayLoad('the controls');
} finally {
    await browser?.close();
    await (onSite ? server.end() : server.stop());
}
