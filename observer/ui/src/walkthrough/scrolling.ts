// Scrolls a walkthrough on a small screen to what the reader needs. On a large screen, there is nothing to scroll.

/** Moves the top bar out of the way. If a question is open, it scrolls on until the last answer is in view, but never
 * so far that the picture would be cut off. Returns a function that scrolls back. */
export function scrollToScene(walkthrough: HTMLElement): () => void {
    const [picture, question] = ['.drawn', '.ask:not(.locked)'].map((part) =>
        walkthrough.querySelector(part)?.getBoundingClientRect(),
    );
    const toLastAnswer = picture && question ? Math.min(picture.top, question.bottom - innerHeight) : -Infinity;
    scrollBy(0, Math.max(walkthrough.getBoundingClientRect().top, toLastAnswer));
    return () => scrollTo(0, 0);
}

/** Scrolls the captions' box down to caption `n` and, if `hasResult`, on to the answers. It never scrolls so far that
 * this caption slides under the heading. It sets --missing to the height by which the box is then too short. */
export function scrollToCaption(box: HTMLElement, n: number, hasResult: boolean): void {
    const caption = box.querySelector(`[data-sentence="${n}"]`);
    box.scrollTop = 0;
    box.style.removeProperty('--missing');
    if (!caption) return;
    const lines = [caption, ...(hasResult ? box.querySelectorAll('.answer.mine, .answer.true, .reason, .offer') : [])];
    const frame = box.getBoundingClientRect();
    const overflow = Math.max(...lines.map((line) => line.getBoundingClientRect().bottom)) + 6 - frame.bottom;
    const headingHeight = box.querySelector('h1')?.clientHeight ?? 0;
    const limit = caption.getBoundingClientRect().top - frame.top - headingHeight;
    if (overflow > limit) box.style.setProperty('--missing', `${overflow - limit}px`);
    box.scrollTop = Math.min(overflow, limit);
}
