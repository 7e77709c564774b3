/** Replaces the page with advice if the browser is too old for it. Returns whether it did so. */
export function refuseOldBrowser(): boolean {
    // Popovers are the newest feature that the page needs, in all three browser engines.
    if ('popover' in HTMLElement.prototype) return false;
    const advice = document.createElement('p');
    advice.className = 'wrap';
    advice.textContent =
        'This browser is too old for Orrery. Use Safari 17 or later, or a current version of Chrome or Firefox.';
    document.body.replaceChildren(advice);
    return true;
}
