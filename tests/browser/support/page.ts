// A browser on the built page, as the observer serves it: same files, same policy.
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { extname, join, resolve } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { chromium, type Browser, type BrowserContext, type Page } from 'playwright-core';
import { reportTrafficOnDemand, stopReportingTraffic } from './traffic-reports';
import { stopReaderClock } from './reader';

export const policy =
    "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
const types: Record<string, string> = {
    '.html': 'text/html; charset=utf-8', '.js': 'text/javascript', '.css': 'text/css', '.woff2': 'font/woff2', '.svg': 'image/svg+xml',
};

export const artefacts = process.env.ORRERY_ARTEFACTS ?? 'artefacts';
const dist = process.env.ORRERY_DIST ?? 'dist';

/** The seed of every run that does not name another. */
export const seed = process.env.ORRERY_SEED ?? '7';

/* Pages live for seconds, so optimizing their code or running services in separate processes costs more than it saves. */
const chromiumFlags = [
    '--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking',
    '--disable-component-update', '--disable-sync', '--in-process-gpu', '--enable-features=NetworkServiceInProcess2',
    '--js-flags=--max-lazy --no-turbofan --no-maglev --single-threaded-gc --min-semi-space-size=32',
];

/* Playwright's signal handlers would keep an interrupted worker alive. Chromium exits when the worker's pipe closes. */
const endsWithWorker = { handleSIGINT: false, handleSIGTERM: false, handleSIGHUP: false };

export function browse(): Promise<Browser> {
    mkdirSync(artefacts, { recursive: true });
    return chromium.launch({ executablePath: process.env.ORRERY_CHROMIUM ?? '/usr/bin/chromium', args: chromiumFlags, ...endsWithWorker });
}

export interface Size {
    width: number;
    height: number;
}
export const desk: Size = { width: 1440, height: 900 };
export const hand: Size = { width: 390, height: 844 };

export interface Opened {
    context: BrowserContext;
    page: Page;
    complaints: string[]; // what the console said that it should not
    close: () => Promise<void>; // happens by itself when the test ends
}

/* In the page: at most five frames a second, because a live timeline at sixty fills a processor. `drawFrame` draws the
   next one at once. The timeline keeps its level of detail however long a frame takes. */
function limitFrameRate(): void {
    const request = requestAnimationFrame.bind(window);
    const callbacks = new Map<number, FrameRequestCallback>();
    let [last, timer] = [0, 0];
    let coming: Promise<void> | undefined;
    const drawFrame = (): Promise<void> => (coming ??= new Promise(drawn => request(ms => {
        clearTimeout(timer);
        [timer, coming] = [0, undefined];
        drawn();
        for (const id of [...callbacks.keys()]) {
            const callback = callbacks.get(id);
            callbacks.delete(id);
            try {
                callback?.(ms);
            } catch (error) {
                reportError(error);
            }
        }
    })));
    window.requestAnimationFrame = callback => {
        callbacks.set(++last, callback);
        timer ||= window.setTimeout(drawFrame, 200);
        return last;
    };
    window.cancelAnimationFrame = id => void callbacks.delete(id);
    Object.assign(window, { drawFrame, timelineBudgetMs: Infinity });
}

/* In the page: all is laid out and can be hit, and nothing is painted. Without a graphics card that is half of the work.
   CSS transitions run in real time, so they are turned off. */
function veil(): void {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('html:not([data-looked-at]) { opacity: 0 } * { transition: none !important; animation: none !important }');
    document.adoptedStyleSheets.push(sheet);
}

async function screenshot(page: Page, name: string, fullPage = false): Promise<string> {
    const path = resolve(artefacts, `${name.replace(/[^\w-]+/g, '-').slice(0, 100)}.png`);
    await page.evaluate(() => document.documentElement.toggleAttribute('data-looked-at', true));
    await page.screenshot({ path, fullPage });
    await page.evaluate(() => document.documentElement.toggleAttribute('data-looked-at', false));
    return path;
}

type Theme = 'dark' | 'light';
type Motion = 'reduce' | 'no-preference';
interface Tab {
    page: Page;
    hasTouch: boolean;
    complaints: string[];
}

async function newTab(browser: Browser, viewport: Size, hasTouch: boolean): Promise<Tab> {
    const context = await browser.newContext({ viewport, hasTouch });
    context.setDefaultTimeout(120_000); // a busy machine may take its time
    await context.addInitScript(veil);
    await context.addInitScript(() => void Object.assign(window, { startsInDetails: true })); // See visitLive().
    await context.addInitScript(limitFrameRate);
    const tab: Tab = { page: await context.newPage(), hasTouch, complaints: [] };
    await stopReaderClock(tab.page);
    reportTrafficOnDemand(tab.page);
    tab.page.on('console', m => {
        if (m.type() === 'error' || m.type() === 'warning') tab.complaints.push(m.text());
    });
    tab.page.on('pageerror', e => tab.complaints.push(String(e)));
    return tab;
}

/* Leaves a blank document and empty storage. The page navigates by itself, so that it keeps its process. */
async function clear(page: Page): Promise<void> {
    await Promise.all(page.context().pages().filter(other => other !== page).map(other => other.close()));
    if (page.url() === 'about:blank') return;
    await page.mouse.move(0, 0);
    await page.evaluate(() => {
        localStorage.clear();
        sessionStorage.clear();
        setTimeout(() => location.assign('about:blank'));
    });
    await page.waitForURL('about:blank');
}

/* Lends a tab to the running test. If the test fails, its error says where the page was and how it looked. */
async function lend(tab: Tab, theme: Theme, motion: Motion, giveBack: () => Promise<void>): Promise<Opened> {
    const { page } = tab;
    let closed: Promise<void> | undefined;
    const close = (): Promise<void> => (closed ??= giveBack());
    onTestFinished(async ({ task }) => {
        const error = task.result?.errors?.[0];
        if (!error || closed) return close();
        const file = await screenshot(page, `failed-${task.name}-${page.viewportSize()?.width}`).catch(() => 'none');
        addToError(error, `The page was at ${new URL(page.url()).hash || page.url()}. Screenshot: ${file}`);
        await page.context().close();
    });
    await page.emulateMedia({ colorScheme: theme, reducedMotion: motion });
    tab.complaints = [];
    return { context: page.context(), page, complaints: tab.complaints, close };
}

export function addToError(error: { message: string; stack?: string }, line: string): void {
    error.stack &&= error.stack.replace(error.message, () => `${error.message}\n${line}`);
    error.message += `\n${line}`;
}

const idleTabs = new WeakMap<Browser, Tab[]>();

/** A blank tab. An earlier test may have used it, which halves the cost of loading the page. */
export async function open(browser: Browser, size: Size, theme: Theme, motion: Motion = 'reduce'): Promise<Opened> {
    const hasTouch = size.width < 700;
    const idle = idleTabs.get(browser) ?? [];
    idleTabs.set(browser, idle);
    const at = idle.findIndex(tab => tab.hasTouch === hasTouch);
    const tab = at < 0 ? await newTab(browser, size, hasTouch) : idle.splice(at, 1)[0]!;
    await Promise.all([tab.page.setViewportSize(size), stopReportingTraffic(tab.page)]);
    return lend(tab, theme, motion, async () => {
        await clear(tab.page);
        idle.push(tab);
    });
}

/** A tab in a profile of its own, for a test that adds scripts to it or stores anything in IndexedDB. */
export async function openPrivate(browser: Browser, size: Size, theme: Theme, motion: Motion = 'reduce'): Promise<Opened> {
    const tab = await newTab(browser, size, size.width < 700);
    return lend(tab, theme, motion, () => tab.page.context().close());
}

/** Serves the built files at http://orrery.test, as the observer would. */
export async function serveDist(context: BrowserContext): Promise<void> {
    await context.route('http://orrery.test/**', route => {
        const path = new URL(route.request().url()).pathname;
        const file = join(dist, path === '/' ? 'index.html' : path);
        if (!existsSync(file)) return route.fulfill({ status: 404 });
        return route.fulfill({
            body: readFileSync(file),
            headers: { 'content-type': types[extname(file)] ?? 'application/octet-stream', 'content-security-policy': policy },
        });
    });
}

/* In the page: signs that it was drawn wrongly. */
function drawingFaults(): string[] {
    const isBlank = (canvas: HTMLCanvasElement): boolean => {
        if (canvas.width === 0 || canvas.height === 0) return true;
        const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d')!;
        copy.drawImage(canvas, 0, 0);
        const pixels = new Uint32Array(copy.getImageData(0, 0, canvas.width, canvas.height).data.buffer);
        return pixels.every(pixel => pixel === pixels[0]);
    };
    const markup = [...document.body.children].filter(el => el.tagName !== 'SCRIPT').map(el => el.outerHTML).join('');
    const wider = document.documentElement.scrollWidth - innerWidth;
    const isCutOff = (link: Element): boolean => {
        const [box, nav] = [link, link.parentElement!].map(el => el.getBoundingClientRect()) as [DOMRect, DOMRect];
        return box.width === 0 || box.right > Math.min(nav.right, innerWidth) + 1 || box.bottom > nav.bottom + 1;
    };
    return [
        ...[...document.querySelectorAll('.lab-tabs > a, .main-nav > a:not(.only-desk)')].filter(isCutOff).map(link => `The navigation entry "${link.textContent}" is hidden or cut off.`),
        ...(document.body.innerText.trim() === '' ? ['The page has no text.'] : []),
        ...(wider > 0 ? [`The page is ${wider} px wider than the screen.`] : []),
        ...[...markup.matchAll(/\b(undefined|NaN)\b|\[object \w+\]/g)].map(({ index }) => `A value is missing: ${markup.slice(Math.max(0, index - 60), index + 30)}`),
        ...[...document.fonts].filter(font => font.status === 'error').map(font => `The font ${font.family} did not load.`),
        ...[...document.querySelectorAll<HTMLCanvasElement>('.tlbox canvas')].filter(isBlank).map(() => 'The timeline is blank.'),
    ];
}

export const faultsOf = (page: Page): Promise<string[]> => page.evaluate(drawingFaults);

/** Checks how the page is drawn. If ORRERY_SCREENSHOTS is set, it also saves a screenshot under this name. */
export async function expectDrawn(page: Page, name: string, fullPage = false): Promise<void> {
    await page.evaluate(() => (window as unknown as { drawFrame: () => Promise<void> }).drawFrame());
    expect(await faultsOf(page), name).toEqual([]);
    if (process.env.ORRERY_SCREENSHOTS) await screenshot(page, name, fullPage);
}

/** The card of a node that has fallen silent. Some seconds after "suspected" it says "declared dead", and a busy machine may look that late. */
export const silent = (node: string): { name: RegExp } => ({ name: new RegExp(`${node}: .*(suspected|declared dead)`) });

export interface Finding {
    id: string;
    impact: string;
    nodes: string[];
}

interface Axe {
    _audit: { rules: { id: string; impact?: string }[] };
    run: (what: Document, options: object) => Promise<{
        violations: { id: string; impact: string | null; nodes: { html: string; failureSummary?: string }[] }[];
    }>;
}

/** What axe-core finds serious or worse. Rules of lesser impact are not run. */
export async function axe(page: Page): Promise<Finding[]> {
    if (await page.evaluate(() => !('axe' in window))) await page.evaluate(readFileSync(join('node_modules', 'axe-core', 'axe.min.js'), 'utf8'));
    const found = await page.evaluate(async () => {
        const axeCore = (window as unknown as { axe: Axe }).axe;
        const lesser = axeCore._audit.rules.filter(rule => rule.impact === 'minor' || rule.impact === 'moderate');
        const rules = Object.fromEntries(lesser.map(rule => [rule.id, { enabled: false }]));
        document.documentElement.toggleAttribute('data-looked-at', true); // It needs the real colors.
        const result = await axeCore.run(document, { resultTypes: ['violations'], selectors: false, preload: false, rules });
        document.documentElement.toggleAttribute('data-looked-at', false);
        return result.violations.map(v => ({ id: v.id, impact: v.impact ?? '', nodes: v.nodes.map(n => `${n.html.slice(0, 160)} ${n.failureSummary ?? ''}`) }));
    });
    return found.filter(f => f.impact === 'serious' || f.impact === 'critical');
}

/** What is wrong with any page: for a screen reader, for its width, and for fingers. */
export async function unsound(page: Page): Promise<unknown[]> {
    const drawn = await page.evaluate(() => {
        const small = innerWidth > 700 ? [] : [...document.querySelectorAll('button:not(.ev, .evt), select, summary, .b:not(svg *)')]
            .filter(el => el.getClientRects().length > 0 && !el.closest('.sr, table') && el.getBoundingClientRect().width > 2 && el.getBoundingClientRect().height < 39.5).map(el => el.outerHTML.slice(0, 110));
        const wider = document.documentElement.scrollWidth - innerWidth;
        return wider > 0 ? [...small, `${wider} px wider than the screen`] : small;
    });
    return [...(await axe(page)), ...drawn];
}

/** Adds the seed to a route that starts a run and names none. Unless it is `slow`, a sandbox gets the command line's defaults. */
export function seeded(route: string, slow = false): string {
    if (!slow && route.startsWith('#/sandbox/')) route += `${route.includes('?') ? '&' : '?'}fast`;
    if (!/^#\/(lab|sandbox)\/./.test(route) || /[?&]seed=/.test(route)) return route;
    return `${route}${route.includes('?') ? '&' : '?'}seed=${seed}`;
}

/** Goes to a route as a click on a link does. */
export async function go(page: Page, route: string): Promise<void> {
    await page.evaluate(to => new Promise(moved => {
        if (location.hash === to) return moved(undefined);
        addEventListener('hashchange', () => setTimeout(moved), { once: true });
        location.hash = to;
    }), seeded(route));
}

/** Loads a real observer's page at a route. */
export async function visit(page: Page, address: string, route: string): Promise<void> {
    await page.goto(`${address}&${seeded(route).slice(1)}`);
    await page.locator('.topbar').waitFor();
}

/** Opens a route as a user sees it: in the live view, and with a sandbox's watchable preset. */
export async function visitLive(page: Page, address: string, route: string): Promise<void> {
    await page.goto(address);
    await page.locator('.topbar').waitFor();
    await page.evaluate(to => {
        Object.assign(window, { startsInDetails: false });
        location.hash = to;
    }, seeded(route, true));
}

/** In Details, selects one of the nodes n1 to n9 and clicks one of its actions. */
export async function actOn(page: Page, node: string, action: string): Promise<void> {
    await page.keyboard.press(node.slice(1));
    await page.getByRole('group', { name: 'Node actions' }).getByRole('button', { name: action, exact: true }).click();
}

/** Opens the top bar's menu and clicks an entry, such as Share, Export, "End this run" or Notebook. */
export async function chooseFromMenu(page: Page, name: string | RegExp): Promise<void> {
    await page.getByRole('button', { name: 'Menu', exact: true }).click();
    const menu = page.locator('#runmenu');
    await menu.getByRole('button', { name }).or(menu.getByRole('link', { name })).click();
}

/** Clicks one of a lab's tabs. */
export const openTab = (page: Page, name: 'Walkthrough' | 'Guide' | 'Exercises' | 'Sandbox'): Promise<void> =>
    page.getByRole('navigation', { name: 'This lab' }).getByRole('link', { name }).click();

/** The name of the run that is shown, once there is one. */
export const runOf = async (page: Page): Promise<string> => String(await (await page.waitForFunction(() => document.querySelector('#runmenu > p .mono')?.textContent)).jsonValue());

/** In the instrument. A lab that goes on kills and starts nodes itself, before a test on a busy machine is through. */
export async function pauseLab(page: Page): Promise<void> {
    await page.locator('.rail').getByRole('button', { name: 'Pause', exact: true }).click();
    await page.locator('.rail').getByRole('button', { name: 'Continue', exact: true }).waitFor();
}
