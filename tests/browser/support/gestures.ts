// Single gestures on an editable run. They aim at what is drawn, and work with a mouse or with a finger.
import type { Locator } from 'playwright-core';
import { pointIn, type Point } from './editable';

export interface Hand {
    /** Scrolls until the whole element is in the window. */
    reveal: (element: Locator) => Promise<void>;
    /** A click or a tap, if both points are the same. */
    drag: (from: Point, to: Point) => Promise<void>;
}
export type Gesture = (figure: Locator, hand: Hand) => Promise<void>;
type Place = (figure: Locator) => Promise<Point>;

/** A moment on a lane, read from the time axis. Row 0.5 is the gap below the top lane. */
export const at =
    (row: number, ms: number): Place =>
    async (figure) => {
        const lanes = figure.locator('.lifeline');
        const [[left, top], [, second]] = [await pointIn(lanes.nth(0), 0), await pointIn(lanes.nth(1))];
        const tick = figure.locator('.run-diagram .tick').nth(1);
        const tickMs = Number((await tick.textContent())?.replace(/\D/g, ''));
        return [left + (((await pointIn(tick))[0] - left) * ms) / tickMs, top + row * (second - top)];
    };
export const part =
    (selector: string): Place =>
    (figure) =>
        pointIn(figure.locator(selector).last());
/** A point at a share of an arrow's length. By default it is near the tip, because the middle may lie on a lane. */
export const arrow =
    (name: string, share?: number): Place =>
    (figure) =>
        figure.locator(`[data-message="${name}"] .line`).evaluate((line: SVGPathElement, share): Point => {
            const length = line.getTotalLength();
            const { x, y } = line.getPointAtLength(share ? share * length : length - 16);
            const point = new DOMPoint(x, y).matrixTransform(line.getScreenCTM() ?? undefined);
            return [point.x, point.y];
        }, share);
export const [bar, end, never] = [part('.outage .span'), part('.grip.end'), part('.run-diagram .later')];

export const drag =
    (from: Place, to: Place): Gesture =>
    async (figure, hand) => {
        await hand.reveal(figure.locator('.run-diagram'));
        await hand.drag(await from(figure), await to(figure));
    };
export const click = (place: Place): Gesture => drag(place, place);

async function clickOn(control: Locator, hand: Hand): Promise<void> {
    await hand.reveal(control);
    const point = await pointIn(control);
    await hand.drag(point, point);
}

export const press =
    (name: string): Gesture =>
    (figure, hand) =>
        clickOn(figure.getByRole('button', { name, exact: true }), hand);

/** The list of a menu is drawn by the browser, outside the page, so only the menu itself can be aimed at. */
export const choose =
    (rule: string, label: string): Gesture =>
    async (figure, hand) => {
        const menu = figure.getByRole('combobox', { name: rule });
        await clickOn(menu, hand);
        await menu.and(figure.locator(':focus')).selectOption({ label });
        await menu.blur(); // This closes the list, as a choice in it would.
    };
