// Solves every challenge of one guide by touch alone, and of another with the keyboard alone, without Show me.
import type { Locator, Page } from 'playwright-core';
import { afterAll, expect, it } from 'vitest';
import { planOf, pointIn, swipe } from '../support/editable';
import { arrow, at, bar, choose, click, drag, end, never, part, press } from '../support/gestures';
import type { Gesture, Hand } from '../support/gestures';
import { ownObserver } from '../support/observer';
import { browse, desk, expectDrawn, open, visit } from '../support/page';

const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

/** The steps for each challenge, under the name "figure/challenge", in the order of the guide. */
type Solutions<Step> = Record<string, Step[]>;

async function solveAll<Step>(
    page: Page,
    solutions: Solutions<Step>,
    perform: (step: Step, figure: Locator) => Promise<void>,
): Promise<void> {
    for (const [name, steps] of Object.entries(solutions)) {
        const [figureName, challengeName] = name.split('/');
        const figure = page.locator(`figure[data-figure="${figureName}"]`);
        for (const step of steps) {
            await perform(step, figure);
            await planOf(figure);
        }
        await figure.locator('[role=status][aria-busy=true]').waitFor({ state: 'detached' }); // An attack is over.
        const state = await figure.locator(`[data-challenge="${challengeName}"]`).getAttribute('data-state');
        await expectDrawn(page, `${page.viewportSize()?.width}-${name}`);
        expect.soft(state, `${name} with '${await planOf(figure)}'`).toBe('Solved');
    }
    expect(await page.locator('[data-challenge]').count()).toBe(Object.keys(solutions).length);
}

const attack = press('Attack my rule');
const byTouch: Solutions<Gesture> = {
    'just-commit/lose-money': [drag(bar, at(2, 260))],
    'vote-no/vote-no': [drag(part('.asked rect'), at(0, 0))],
    'vote-no/spend-twice': [drag(part('.asked rect'), at(0, 560))],
    'prepared/break-promise': [drag(bar, at(2, 430))],
    'prepared/keep-promise': [choose('YES', 'after it has written its vote and update to disk'), attack],
    'timeouts/late-vote': [drag(part('.knob'), at(1, 720))],
    'timeouts/late-prepare': [press('Reset'), drag(arrow('1>3:Prepare#1'), at(1.5, 480))],
    'decision/forget-decision': [drag(bar, at(1, 590))],
    'decision/keep-decision': [choose('COMMIT', 'after it has written its decision to disk'), attack],
    'commit-point/commit-point': [drag(bar, at(1, 605))],
    'blocked/stay-down': [drag(end, never)],
    'blocked/abort-alone': [choose('in doubt', 'aborts on its own'), drag(at(1, 700), at(1, 785))],
    'blocked/commit-alone': [choose('in doubt', 'commits on its own'), drag(at(1, 785), at(1, 475))],
    'break-it/block': [press('cut the network'), drag(at(1.5, 520), never)],
    'break-it/create-money': [press('Reset'), press('crash it'), choose('YES', 'from memory'), click(at(0, 350))],
    'break-it/never-told': [press('Reset'), choose('in doubt', 'waits in silence'), click(at(1, 500))],
};

it('solves the two-phase commit guide by touch on a small phone', async () => {
    const phone = { width: 390, height: 664 };
    const { page, complaints, context } = await open(browser, phone, 'light');
    await visit(page, own.address, '#/guide/two-phase-commit');
    const [, barBottom] = await pointIn(page.getByRole('navigation', { name: 'This lab' }), 0, 1);
    const input = await context.newCDPSession(page);
    const touch = (type: 'touchStart' | 'touchMove', y: number): Promise<unknown> =>
        input.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x: 4, y }] });

    /** Swipes along the margin until the element is clear of the top bar and the lower edge. */
    async function reveal(element: Locator): Promise<void> {
        for (let swipes = 0; ; swipes++) {
            const { top, bottom } = await element.evaluate((it) => it.getBoundingClientRect().toJSON() as DOMRect);
            if (top > barBottom && bottom < phone.height) return;
            expect(swipes, 'a finger can scroll to the element').toBeLessThan(40);
            const distance = Math.max(-520, Math.min(520, (phone.height + barBottom - top - bottom) / 2));
            const scroll = await page.evaluateHandle(() => ({
                ended: new Promise((done) => addEventListener('scrollend', done, { once: true })),
            }));
            const from = distance < 0 ? 650 : 120;
            await touch('touchStart', from);
            await touch('touchMove', from + distance / 2);
            await touch('touchMove', from + distance);
            await input.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] }); // Avoids a fling.
            await scroll.evaluate(({ ended }) => ended);
        }
    }
    const finger: Hand = { reveal, drag: (from, to) => swipe(page, from, to) };
    await solveAll(page, byTouch, async (gesture, figure) => {
        if ((await figure.locator('.editable').count()) === 0) await reveal(figure.locator('figcaption'));
        await gesture(figure, finger);
    });
    expect(complaints).toEqual([]);
});

/* A step names a control, which Tab must reach, and the keys to press there. "Left*3" presses an arrow three times. */
const run = (keys: string): [string, string] => ['.run-diagram', keys];
const rule = (keys: string, index = 0): [string, string] => [`.blank select >> nth=${index}`, keys];
const reset: [string, string] = ['button:text-is("Reset")', 'Enter'];
const repair = (keys: string): [string, string][] => [rule(keys), ['.attack > button', 'Enter']];
const byKeys: Solutions<[control: string, keys: string]> = {
    'no-leader/sell-twice': [run('Shift+Left*4')],
    'no-leader/repair': repair('Down'),
    'takeover/two-leaders': [run('Shift+Right*3')],
    'takeover/repair': repair('Down'),
    'split-vote/no-winner': [run('Shift+Left*2')],
    'split-vote/repair': repair('End'),
    'forgotten-vote/two-leaders': [run('Shift+Right*8')],
    'forgotten-vote/repair': repair('Down'),
    'commit/sell-twice': [run('Shift+Left*2')],
    'commit/repair': repair('End'),
    'commit/no-answer': [run('Right*5')],
    'write/lose-copy': [run('m*2 l')],
    'write/lose-replies': [run('m l')],
    'consistency/sell-twice': [run('Shift+Left*4')],
    'consistency/repair': repair('Down'),
    'stale-candidate/sell-twice': [run('Shift+Left*3')],
    'stale-candidate/repair': repair('Down'),
    'inherited/sell-twice': [run('Shift+Left*6')],
    'inherited/repair': repair('Down'),
    'inherited/no-op': repair('Down'),
    'break-it/stall': [run('2 e End 3 e End')],
    'break-it/two-faults': [reset, rule('End', 1), run('c Down Shift+Left*3 Right*3 2 Shift+Left e Shift+Left')],
    'stale-read/stale': [run('Home Shift+Right')],
    'stale-read/repair': repair('Down'),
    'broken-link/depose': [run('End')],
    'broken-link/repair': repair('Down'),
};

it('solves the Raft guide with the keyboard', async () => {
    const { page, complaints } = await open(browser, { width: 1366, height: 768 }, 'dark');
    await visit(page, own.address, '#/guide/raft');
    await page.locator('.run-diagram').first().waitFor();

    /** Presses Tab or Shift+Tab, whichever `keyFor` returns in the page, until it returns nothing. */
    async function tabUntil(goal: Locator, keyFor: (goal: Element) => string): Promise<void> {
        for (let presses = 0, key; (key = await goal.evaluate(keyFor)); presses++) {
            expect(presses, `Tab reaches ${String(goal)}`).toBeLessThan(100);
            await page.keyboard.press(key);
        }
    }
    await solveAll(page, byKeys, async ([control, keys], figure) => {
        await tabUntil(figure, (it) => (it.getBoundingClientRect().top > innerHeight ? 'Tab' : '')); // It loads there.
        await tabUntil(figure.locator(control), (it) => {
            const order = it.compareDocumentPosition(document.activeElement ?? it);
            return order === 0 ? '' : order & Node.DOCUMENT_POSITION_PRECEDING ? 'Tab' : 'Shift+Tab';
        });
        if (control === '.run-diagram') {
            const [, bottom] = await pointIn(figure.getByRole('list', { name: 'Keys' }), 0, 1);
            expect.soft(bottom, 'the keys are in view').toBeLessThan(769);
        }
        for (const word of keys.split(' ')) {
            const [key = '', times = 1] = word.replace(/Left|Right|Up|Down/, 'Arrow$&').split('*');
            for (let i = 0; i < Number(times); i++) await page.keyboard.press(key).then(() => planOf(figure));
        }
    });
    expect(complaints).toEqual([]);
});

it('lets the keyboard choose any request, and keeps the focus when a fault changes its kind', async () => {
    const { page } = await open(browser, desk, 'dark');
    await visit(page, own.address, '#/what-if/two-phase-commit?plan=crash+n1+at+500&edition=11');
    await page.getByRole('button', { name: 'Pause instead' }).press('Enter');
    expect(await page.locator(':focus').allInnerTexts()).toEqual(['Crash instead']);
    await page.getByLabel('Add a request').press('ArrowDown');
    for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
    await page.locator('[data-plan*=request]').waitFor();
    expect((await planOf(page.getByRole('main'))).match(/request \d/g)).toEqual(['request 0', 'request 1']);
});
