// Chromium ends a sideways drag with a fling even where nothing can scroll, and it ignores a tap during that fling.

/** Keeps sideways drags on the pictures in this element from the browser. Other drags still scroll the page. */
export function preventFlings(element: HTMLElement): void {
    let start: Touch | undefined;
    let isSideways = false;
    function begin({ target, touches }: TouchEvent): void {
        start = target instanceof SVGElement && touches.length === 1 ? touches[0] : undefined;
        isSideways = false;
    }
    function move(event: TouchEvent): void {
        const touch = event.touches[0];
        if (!start || !touch) return;
        isSideways ||= Math.abs(touch.clientX - start.clientX) > Math.max(8, Math.abs(touch.clientY - start.clientY));
        if (isSideways && event.cancelable) event.preventDefault();
    }
    element.addEventListener('touchstart', begin, { passive: true });
    element.addEventListener('touchmove', move, { passive: false });
}
