// Editable runs, by mouse, by touch and by keyboard, and every shipped figure under random edits.
// observer/ui/tests/editor.test.ts has the rules about credit, attacks and Undo.
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, describe, expect, it } from 'vitest';
import { centerDiagram, drag, drawingFaultsOf, planOf, pointIn, swipe } from '../support/editable';
import { editableFiguresOf, expectEveryFigureDrawn, guideNames } from '../support/guides';
import { ownObserver } from '../support/observer';
import { browse, desk, go, hand, open, seed, unsound, visit, type Size } from '../support/page';

const shipped = join(process.env.ORRERY_ROOT ?? '', 'labs');
const labs = mkdtempSync(join(tmpdir(), 'orrery-editable-'));

/** Writes a guide that has only these figures of a lab, so that it loads quickly and includes unlisted figures. */
function writeGuide(name: string, lab: string, figures: string[]): void {
    cpSync(join(shipped, lab, 'figures'), join(labs, name, 'figures'), { recursive: true });
    writeFileSync(
        join(labs, name, 'guide.yaml'),
        `title: Figures\n${readFileSync(join(shipped, lab, 'guide.yaml'), 'utf8').replace(/^title:.*/m, '')}`,
    );
    writeFileSync(
        join(labs, name, 'guide.md'),
        ['# Figures', ...figures.map((one) => `> [A run.](figures/${one}.yaml)`)].join('\n\n'),
    );
}

const editable = guideNames.flatMap((lab) => {
    const [figures, text] = [editableFiguresOf(lab), readFileSync(join(shipped, lab, 'guide.md'), 'utf8')];
    const listed = figures.filter((name) => text.includes(`(figures/${name}.yaml)`));
    const unlisted = figures.filter((name) => !listed.includes(name));
    if (unlisted.length > 0) writeGuide(`unlisted-${lab}`, lab, unlisted);
    return figures.length > 0 ? { lab, listed, unlisted } : [];
});
for (const figure of ['just-commit', 'break-it', 'what-if']) writeGuide(figure, 'two-phase-commit', [figure]);
writeGuide('timeout', 'heartbeat', ['timeout']);
writeGuide('threshold', 'circuit-breaker', ['threshold']);

process.env.ORRERY_LABS = labs;
const own = await ownObserver();
delete process.env.ORRERY_LABS; // Other test files share this process.
const browser = await browse();
afterAll(async () => {
    await browser.close();
    rmSync(labs, { recursive: true });
});

async function show(page: Page, name: string): Promise<Locator> {
    const figure = page.locator(`figure[data-figure="${name}"]`);
    await centerDiagram(figure);
    return figure;
}

/** Opens a guide that has only the figure of the same name. */
async function read(name: string, size: Size): Promise<{ page: Page; figure: Locator; complaints: string[] }> {
    const opened = await open(browser, size, 'dark');
    await visit(opened.page, own.address, `#/guide/${name}`);
    return { ...opened, figure: await show(opened.page, name) };
}

const lane = (figure: Locator, row: number): Locator => figure.locator('.lifeline').nth(row);
const arrow = (figure: Locator, name: string): Locator => figure.locator(`[data-message="${name}"] .line`);
const verdict = (figure: Locator, word: string): Promise<void> =>
    figure.locator('.run-verdict', { hasText: new RegExp(`^${word}$`) }).waitFor();
const press = (figure: Locator, name: string): Promise<void> =>
    figure.getByRole('button', { name, exact: true }).click();

describe('with a mouse', () => {
    it('a challenge is solved by letting go on a solution, and nothing else moves meanwhile', async () => {
        const { page, figure } = await read('just-commit', desk);
        const [home, before] = [
            await pointIn(figure.locator('.invitation rect')),
            await pointIn(lane(figure, 2), 0, 0),
        ];
        await page.mouse.move(...home);
        await page.mouse.down();
        for (let x = home[0]; (await figure.locator('.run-verdict').innerText()) !== 'Unsafe'; await planOf(figure)) {
            expect((x -= 40)).toBeGreaterThan(before[0]);
            await page.mouse.move(x, (await pointIn(lane(figure, 2)))[1]);
        }
        expect(await pointIn(lane(figure, 2), 0, 0)).toEqual(before);
        const solution = await pointIn(figure.locator('.outage .span'));
        await page.mouse.move(...home);
        await page.mouse.up();
        await verdict(figure, 'Safe');
        expect(await figure.locator('[data-state=Solved]').count()).toBe(0);
        await drag(page, await pointIn(figure.locator('.outage .span')), solution);
        await figure.locator('[data-state=Solved]').waitFor();
    });

    it('adds, changes and removes every kind of fault, and an attack breaks a changed rule', async () => {
        const { page, figure, complaints } = await read('break-it', desk);
        const start = await planOf(figure);
        await page.mouse.click(...(await pointIn(lane(figure, 1), 0.36)));
        expect(await planOf(figure)).toMatch(/crash n1 at [45]\d\d for 300$/);
        await drag(page, await pointIn(figure.locator('.grip.end')), await pointIn(figure.locator('.later')));
        await verdict(figure, 'Stalled');
        expect(await planOf(figure)).toMatch(/crash n1 at \d+$/);
        await press(figure, 'Pause instead');
        expect(await planOf(figure)).toMatch(/pause n1 at \d+$/);
        await press(figure, 'Remove the pause');
        expect(await planOf(figure)).toBe(start);

        await page.mouse.click(...(await pointIn(arrow(figure, '3>1:Vote#1'))));
        expect(await planOf(figure)).toMatch(/lose 3>1:Vote#1$/);
        const [x, y] = await pointIn(arrow(figure, '1>2:Prepare#2'));
        await drag(page, [x + 8, y], [x + 60, y]);
        expect(await planOf(figure)).toMatch(/delay 1>2:Prepare#2 by \d\d$/);
        const [far, top] = await pointIn(lane(figure, 0), 0.69);
        await drag(page, [far, top + 40], [far + 80, top + 40]);
        expect(await planOf(figure)).toMatch(/cut n2 at \d+ for \d+$/);
        await press(figure, 'isolate it');
        await page.mouse.click(...(await pointIn(lane(figure, 2), 0.6)));
        expect(await planOf(figure)).toMatch(/isolate n3 at/);
        await press(figure, 'Undo');
        expect(await planOf(figure)).not.toMatch(/isolate/);

        await press(figure, 'Reset');
        await press(figure, 'cut the network');
        const [left, middle] = await pointIn(arrow(figure, '3>1:Vote#1'));
        await drag(page, [left, middle], [left + 80, middle]);
        await press(figure, 'crash it');
        await page.mouse.click(...(await pointIn(lane(figure, 0), 0.98)));
        expect(await planOf(figure), 'through an arrow, and too late').toMatch(/cut n1 at .*; crash n2 at 1000 for/);
        await drag(page, [far, top - 25], [far + 30, top - 25]);
        await figure.getByText('at the end', { exact: true }).waitFor();

        await figure.getByRole('combobox').first().selectOption({ label: 'from memory' });
        await figure.getByText('Your rule: A bank sends YES from memory.').waitFor();
        await press(figure, 'Attack my rules');
        await verdict(figure, 'Unsafe');
        await figure.locator('.outcome', { hasText: '$20 appears' }).waitFor();
        await press(figure, 'Reset');
        expect(await planOf(figure)).toMatch(/rules 0 0 0$/);
        expect(complaints).toEqual([]);
    });

    it('the threshold and the map both turn the dial', async () => {
        const { page, figure } = await read('timeout', desk);
        const dial = async (): Promise<number> => Number(/dial (\d+)/.exec(await planOf(figure))?.[1]);
        const [before, [x, y]] = [await dial(), await pointIn(figure.locator('.threshold'), 0.8)];
        await drag(page, [x, y], [x, y - 30]);
        expect(await dial()).toBeGreaterThan(before + 100);
        await page.mouse.click(...(await pointIn(figure.locator('.case-map .pending'), 0.02)));
        expect(await dial()).toBeLessThan(before);
    });
});

it('a finger drags a handle in any direction, and scrolls the page from anywhere else', async () => {
    const { page, figure } = await read('break-it', hand);
    const top = async (): Promise<number> => (await pointIn(lane(figure, 0)))[1];
    const [spot, before] = [await pointIn(lane(figure, 1), 0.3), await top()];
    await swipe(page, spot, spot);
    await figure.locator('.outage').waitFor();
    await swipe(page, await pointIn(figure.locator('.outage .span')), await pointIn(lane(figure, 2), 0.6));
    const plan = await planOf(figure);
    expect(plan).toMatch(/crash n3 at [67]\d\d for 300$/);
    expect(await top()).toBe(before);
    expect(await unsound(page)).toEqual([]);
    const [x, y] = await pointIn(lane(figure, 0), 0.6);
    await swipe(page, [x, y], [x, y - 150]);
    await expect.poll(top, { timeout: 60_000 }).toBeLessThan(before - 50);
    expect(await planOf(figure)).toBe(plan);
});

it('a tapped tool does not leave its explanation open', async () => {
    const { figure } = await read('break-it', hand);
    const tool = figure.getByRole('button', { name: 'pause it', exact: true });
    await tool.tap();
    await tool.and(figure.locator('[aria-pressed=true]')).waitFor();
    await expect.poll(() => tool.evaluate((it) => getComputedStyle(it, '::after').content)).toBe('none');
});

it('a long verdict fits its row when it is first drawn', async () => {
    const { figure } = await read('threshold', { width: 1366, height: 768 });
    const verdict = figure.locator('header:not(.narrow) > .outcome');
    await expect.poll(() => verdict.evaluate((it) => it.scrollHeight - it.clientHeight)).toBeLessThan(2);
});

it('every gesture has a key, and the keys appear on focus', async () => {
    const { page, figure } = await read('what-if', desk);
    await figure.locator('.run-diagram').focus();
    await page.keyboard.press('Shift+Tab');
    await page.keyboard.press('Tab');
    await figure.getByRole('list', { name: 'Keys' }).waitFor();
    const steps: [string, RegExp][] = [
        ['2 Home Shift+ArrowRight ArrowRight ArrowDown', /crash n3 at \d+0 for \d+$/],
        ['k e End', /pause n3 at \d+$/],
        ['Delete c ArrowDown', /\d; cut n1 at \d+ for \d+$/],
        ['Delete m l', /\d; lose 1>2:\S+$/],
        ['l m d ArrowRight', /\d; delay 1>3:\S+ by \d+$/],
        ['Delete r Home', /request 0 n1 at 0$/],
        ['z z', /^(?!.*request)/],
    ];
    for (const [keys, expected] of steps) {
        for (const key of keys.split(' ')) await page.keyboard.press(key).then(() => planOf(figure));
        expect(await planOf(figure), keys).toMatch(expected);
    }
});

describe(`random edits with the seed ${seed}`, () => {
    async function editAtRandom(page: Page, figure: Locator, random: () => number): Promise<void> {
        const grips = figure.locator('.invitation rect, .outage:not(.fixed) .grip, .asked:not(.fixed) path');
        const handles = random() < 0.7 && (await grips.count()) > 0 ? grips : grips.or(figure.locator('.flight .line'));
        const row = Math.floor(random() * (await figure.locator('.lifeline').count()));
        await page.mouse.click(...(await pointIn(lane(figure, row), random() * 0.7)));
        await planOf(figure);
        const handle = handles.nth(Math.floor(random() * (await handles.count())));
        await drag(page, await pointIn(handle), await pointIn(figure.locator('.run-diagram'), random(), random()));
        const rules = await figure.locator('.blank select:visible').all();
        await rules[Math.floor(random() * (rules.length + 1))]?.selectOption({ index: 1 });
    }

    async function checkInvitationToDragEnd(page: Page, figure: Locator, name: string): Promise<void> {
        const invitation = figure.locator('.invitation', { hasText: /\b(end|restart)\b/ }).locator('rect');
        if ((await invitation.count()) === 0) return;
        const before = await planOf(figure);
        const [x, y] = await pointIn(invitation);
        await drag(page, [x, y], [x + 30, y]);
        const after = await planOf(figure);
        expect(after, name).not.toBe(before);
        expect(after.match(/ at \d+/g), `${name} must move only the end`).toEqual(before.match(/ at \d+/g));
        await press(figure, 'Reset');
        await planOf(figure);
        await centerDiagram(figure);
    }

    /** In the page: what a figure says about its run. */
    function reportOf(figure: Element): { alerts: string[]; outcome: string; verdict: string; finals: unknown[] } {
        const all = (selector: string): HTMLElement[] => [...figure.querySelectorAll<HTMLElement>(selector)];
        return {
            alerts: all('[role=alert]').map(({ innerText }) => innerText),
            outcome: all('.outcome')[0]!.innerText.trim(),
            verdict: all('.run-verdict')[0]!.innerText.toLowerCase(),
            finals: all('[data-final]').map(({ dataset }) => dataset.final),
        };
    }

    /** A figure's own `shows` replaces that of its guide. */
    function showsOnlySentence(lab: string, name: string): boolean {
        const files = [`figures/${name}.yaml`, 'guide.yaml'].map((file) => join(shipped, lab, file));
        const text = files.map((file) => (existsSync(file) ? readFileSync(file, 'utf8') : '')).join('\n');
        return /^ {2}shows: .*/m.exec(text)?.[0].includes('sentence-only') ?? false;
    }

    async function checkFigures(page: Page, lab: string, names: string[], random: () => number): Promise<void> {
        const plans: string[] = [];
        for (const name of names) {
            const figure = await show(page, name);
            await checkInvitationToDragEnd(page, figure, name);
            await editAtRandom(page, figure, random);
            plans.push(await planOf(figure));
        }
        /* The observer has made the maps in the meantime. */
        await page.locator('.case-map[aria-busy=true]').first().waitFor({ state: 'detached' });
        const figures = names.map((name) => page.locator(`figure[data-figure="${name}"]`));
        for (const [i, figure] of figures.entries()) {
            const told = own.orrery('guide', lab, '--figure', names[i]!, '--plan', plans[i]!);
            const where = `${names[i]} with '${plans[i]}'`;
            const { alerts, outcome, verdict, finals } = await figure.evaluate(reportOf);
            expect.soft(await figure.evaluate(drawingFaultsOf), where).toEqual([]);
            expect(alerts, where).toEqual([]);
            expect(told.replace(/\s+/g, ' '), where).toContain(outcome);
            if (showsOnlySentence(lab, names[i]!)) expect(verdict, where).toBe('');
            else expect(told, where).toContain(`Verdict: ${verdict || 'safe'}`);
            for (const final of finals) expect(told.replace(/ +/g, ' '), where).toContain(` ms ${final}\n`);
        }
        await page.setViewportSize(hand);
        await page.locator('.editable > header:not(.narrow)').first().waitFor({ state: 'detached' });
        for (const [i, figure] of figures.entries())
            expect
                .soft(await figure.evaluate(drawingFaultsOf), `${names[i]} on a phone with '${plans[i]}'`)
                .toEqual([]);
    }

    /** In the page: how far each leader's ring lies within its picture. */
    const marginsOf = (rings: Element[]): number[] =>
        rings.map((ring) => ring.getBoundingClientRect().left - ring.closest('svg')!.getBoundingClientRect().left);

    it.each(editable)('draw what the terminal reports in $lab', async ({ lab, listed, unlisted }) => {
        let state = [...`${seed}${lab}`].reduce((hash, letter) => (hash * 31 + letter.charCodeAt(0)) % 2147483647, 1);
        const random = (): number => (state = (state * 48271) % 2147483647) / 2147483647;
        const { page, complaints } = await open(browser, desk, 'dark');
        await visit(page, own.address, `#/guide/${lab}`);
        await expectEveryFigureDrawn(page, lab);
        await checkFigures(page, lab, listed, random);
        if (lab === 'raft') {
            await page.locator('.crown').first().waitFor();
            const margins = await page.locator('.crown').evaluateAll(marginsOf);
            expect(Math.min(...margins), 'the whole ring of a leader on a phone').toBeGreaterThanOrEqual(0);
        }
        if (unlisted.length > 0) {
            await go(page, '#/notebook');
            await page.setViewportSize(desk);
            await go(page, `#/guide/unlisted-${lab}`);
            await expectEveryFigureDrawn(page, `unlisted-${lab}`);
            await checkFigures(page, lab, unlisted, random);
        }
        expect(complaints).toEqual([]);
    });
});
