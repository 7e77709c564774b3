// A browser moves the focus to the top of the page when the focused control disappears.
import type { Action } from 'svelte/action';

const isRendered = (element: Element): boolean => element.getClientRects().length > 0;

/** Keeps the focus in `root`. It goes to the nearest remaining container, or to the goal (`data-goal`) if the lost
 * control was on the goal's card. It never goes to another button, where a repeated key press would make a move. */
export const keepFocus: Action = (root) => {
    let trail: HTMLElement[] = []; // The element that had the focus last, followed by its ancestors.

    function focusIfLost(target: HTMLElement | null | undefined): void {
        if (!target || document.activeElement !== document.body) return;
        if (target.tabIndex < 0) target.tabIndex = -1;
        target.focus({ preventScroll: true });
    }
    function remember(event: FocusEvent): void {
        trail = event.composedPath().filter((node) => node instanceof HTMLElement);
    }
    const observer = new MutationObserver(() => {
        const [last] = trail;
        if (!last || document.activeElement !== document.body || isRendered(last)) return;
        const goal = root.querySelector<HTMLElement>('[data-goal]');
        focusIfLost(trail.some((element) => element === goal?.parentElement) ? goal : trail.find(isRendered));
    });

    root.addEventListener('focusin', remember);
    observer.observe(root, { childList: true, subtree: true });
    focusIfLost(root.querySelector<HTMLElement>('[data-goal]')); // Continue has led here from another page.
    return { destroy: () => observer.disconnect() };
};
