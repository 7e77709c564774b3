// Solves a lab's puzzles in the page. It watches which buttons Show me points at, and then presses them itself.
import { create, toBinary } from '@bufbuild/protobuf';
import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { AskSchema } from '../../src/wire/gen/session_pb';

interface Press {
    name: string; // The button's label, with TIME for a timestamp, which differs between runs.
    index: number; // Among the buttons with that label.
    inMessage: string; // The button to press in the message that this opens.
    effects: number; // How many sentences and messages the earlier presses had caused.
    isSeries: boolean; // The button gives further commands, which it does not name.
}

export const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true });
/** The link that leads onward. It starts with Skip while an exercise is unsolved. */
export const continueLink = (page: Page): Locator =>
    page.getByRole('link', { name: /^(Continue|Next|Skip(?! to content))/ });
export const exercise = (page: Page): Locator => page.getByRole('region', { name: 'Exercise', exact: true });
export const solvedMark = (page: Page): Locator => exercise(page).getByText('Solved', { exact: true });
/** The marks in the frame's header for the exercises that the notebook has as solved. */
export const doneMarks = (page: Page): Locator => exercise(page).locator('header li.done');
export const idle = (page: Page): Promise<void> => page.locator('.handview[aria-busy=false]').waitFor();

/** Waits until every trip of the latest move has landed, and has left an arrow whose ends are both on the board. */
export async function expectArrows(page: Page): Promise<void> {
    const missing = (): Promise<number> =>
        page.locator('[data-moving=false] > .trails').evaluate((layer: HTMLElement) => {
            const margin = 8;
            const isOnBoard = ({ x, y }: DOMPoint): boolean =>
                Math.min(x, y, layer.clientWidth - x, layer.parentElement!.scrollHeight - y) > -margin;
            const whole = [...layer.querySelectorAll<SVGPathElement>('.trail-line')].filter((line) =>
                [0, line.getTotalLength()].every((length) => isOnBoard(line.getPointAtLength(length))),
            );
            return Number(layer.dataset.trips) - whole.length;
        });
    await expect.poll(missing, { timeout: 60_000, interval: 20, message: 'trips without an arrow' }).toBe(0);
}

/** Fixes the length of a simulated node's pauses, however late the page resumes it. They last four seconds, except that
 * the fourth one after a change of the timeout lasts seven. */
export function fixPauseLength(page: Page): Promise<void> {
    const act = (line: string, skipMs = 0): number[] => [
        ...toBinary(AskSchema, create(AskSchema, { kind: { case: 'act', value: { line, skipMs } } })),
    ];
    // At pace 0, a simulation cannot skip ahead.
    const pause = (ms: number): number[][] => [act('pace 0.001', ms), act('pace 0')];
    const followUps = { short: pause(4000), long: pause(7000), resume: [act('pace 1')] };
    return page.evaluate((followUps) => {
        let pauses = 0;
        function asksAfter(sent: string): number[][] {
            if (sent.includes('timeout_ms=')) pauses = 0;
            if (sent.includes('pause n')) return ++pauses === 4 ? followUps.long : followUps.short;
            return sent.includes('resume n') ? followUps.resume : [];
        }
        const handler: ProxyHandler<object> = {
            apply(send: () => void, channel: unknown, args: unknown[]) {
                Reflect.apply(send, channel, args);
                const sent = args[0] instanceof Uint8Array ? new TextDecoder().decode(args[0]) : '';
                for (const bytes of asksAfter(sent)) Reflect.apply(send, channel, [new Uint8Array(bytes)]);
            },
        };
        const intercept = (owner: object, method: string): boolean =>
            Reflect.set(owner, method, new Proxy(Reflect.get(owner, method) as object, handler));
        intercept(WebSocket.prototype, 'send');
        intercept(MessagePort.prototype, 'postMessage'); // The static site's observer runs in a worker.
    }, followUps);
}

/** In the page: presses Show me, steps through the solution, and returns the buttons that it points at. This fails if
 * a learner could not press one of them. */
async function stepThroughSolution(deadline: number): Promise<Press[]> {
    const count = (what: 'commands' | 'effects'): number =>
        Number(document.querySelector<HTMLElement>('.handview')?.dataset[what]);
    const visible = (selector: string): HTMLElement[] =>
        [...document.querySelectorAll<HTMLElement>(`.handview ${selector}`)].filter(
            (one) => one.checkVisibility({ visibilityProperty: true }) && one.getBoundingClientRect().width > 0,
        );
    const nameOf = (one: Element): string =>
        (one.getAttribute('aria-label') ?? one.textContent.trim()).replace(/\d+\.\d+\ss\b/, 'TIME');
    const isShown = (): boolean => visible('.remarks > p').some((one) => one.textContent.includes('That is one way.'));

    /** Like a learner, this sees only what a frame has drawn. */
    async function until(holds: () => boolean, what: string): Promise<void> {
        do {
            if (Date.now() > deadline) throw new Error(`Show me timed out waiting for ${what}.`);
            await new Promise(requestAnimationFrame);
        } while (!holds());
    }

    function click(name: string): void {
        const control = visible(':is(.exercise, .movebar) button').find((one) => nameOf(one) === name)!;
        const isOnTop = ({ x, y, width, height } = control.getBoundingClientRect()): boolean =>
            control.contains(document.elementFromPoint(x + width / 2, y + height / 2));
        if (!isOnTop()) control.scrollIntoView({ block: 'center', behavior: 'instant' });
        if (!isOnTop()) throw new Error(`The button "${name}" is covered.`);
        control.click();
    }

    function takesEnter(one: HTMLElement | undefined): boolean {
        one?.focus({ preventScroll: true });
        return (
            one === document.activeElement &&
            !one.matches('[aria-disabled=true], [data-move][aria-pressed=true], [aria-hidden=true] *') &&
            one.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }))
        );
    }

    const pointed = (): HTMLElement | undefined => visible(':is(.board, .movebar) button:is(.pointed, .pointed *)')[0];
    const presses: Press[] = [];
    click('Show me');
    await Promise.resolve(); // The page updates in a microtask.
    click('Pause');
    let given = -1; // The number of commands before the latest step.
    let expected = Infinity; // Their number once that step's button has given those that it names.
    for (;;) {
        const isDue = (): boolean => count('commands') > given && (isShown() || takesEnter(pointed()));
        await until(isDue, `a button that accepts Enter for move ${presses.length + 1}`);
        if (count('commands') > expected) presses.at(-1)!.isSeries = true;
        if (isShown()) return presses;
        const target = pointed()!;
        const namesakes = visible(':is(.board, .movebar) button').filter((one) => nameOf(one) === nameOf(target));
        presses.push({
            name: nameOf(target),
            index: namesakes.indexOf(target),
            inMessage: target.closest('.envelope.pointed')?.querySelector('.pointed')?.textContent.trim() ?? '',
            effects: count('effects'),
            isSeries: false,
        });
        given = count('commands');
        expected = given + (target.dataset.move ?? '').split('\n').length;
        click('Step');
    }
}

const atAnyTime = (name: string): string | RegExp =>
    name.includes('TIME') ? new RegExp(`^${name.replace('TIME', '[\\d.]+\\ss')}$`) : name;

async function repeatByHand(page: Page, presses: Press[], press: (one: Locator) => Promise<void>): Promise<void> {
    const isReady = (effects: number): boolean =>
        Number(document.querySelector<HTMLElement>('.handview[aria-busy=false]')?.dataset.effects) >= effects;
    const board = page.locator('.board, .movebar');
    await press(button(page, 'Try it yourself'));
    for (const { name, index, inMessage, effects } of presses) {
        await page.waitForFunction(isReady, effects, { polling: 10 });
        const namesakes = board.getByRole('button', { name: atAnyTime(name), exact: true }).filter({ visible: true });
        await press(namesakes.nth(index).and(page.locator('button:not([aria-disabled=true])')));
        if (inMessage) await press(page.locator(':popover-open').getByRole('button', { name: inMessage, exact: true }));
    }
    await solvedMark(page).waitFor();
}

/** Solves the open puzzle and those that follow it. `press` clicks a button, or uses the keyboard. After the first
 * `byHand` puzzles, a solution is repeated by hand only if Show me leaves something unproven: a button in a message,
 * or the rest of a series. */
export async function solvePuzzles(
    page: Page,
    press = (one: Locator): Promise<void> => one.click(),
    byHand = Infinity,
): Promise<void> {
    await button(page, 'Hint').waitFor();
    const board = /#\/lab\/[^/]+\/chapter\/by-hand/.exec(page.url())?.[0] ?? 'by-hand';
    for (let solved = 0; ; solved++) {
        await exercise(page).getByRole('button', { name: 'Show me' }).waitFor();
        const heading = await exercise(page).getByRole('link').first().innerText();
        const done = await doneMarks(page).count();
        const presses = await page.evaluate(stepThroughSolution, Date.now() + 120_000);
        await exercise(page).locator('header li.here:not(.shown, .done)').waitFor({ state: 'detached' });
        expect(await doneMarks(page).count(), 'credit for Show me').toBe(done);
        if (solved < byHand || presses.some(({ inMessage, isSeries }) => inMessage || isSeries)) {
            await repeatByHand(page, presses, press);
            await exercise(page).locator('header li.here:not(.done)').waitFor({ state: 'detached' });
        }
        await expectArrows(page);
        const outcome = page.locator('.exercise .remarks > p').first();
        expect((await outcome.boundingBox())?.y, 'the top of the outcome').toBeGreaterThan(0);
        if (!(await continueLink(page).getAttribute('href'))?.includes(board)) return;
        await press(continueLink(page));
        await exercise(page).getByText(heading, { exact: true }).waitFor({ state: 'detached' });
    }
}
