// Reads a walkthrough from caption to caption, on a clock that only the reader advances. It checks that each sentence
// and its marker in the picture are on the screen when the sentence appears, and still are 1.4 seconds later.
// The site benchmark loads this file by itself, so it imports only types.
import type { Page } from 'playwright-core';

export interface Scene {
    key: string; // "3" is the third beat, and "3?0" is the first question, asked after that beat
    ms: number; // how long it lasts for a reader who does not interrupt it
    caption: string;
    headline: string; // the result of a question
    unseen: string[]; // what was not on the screen for long enough
}
export interface Walked {
    scenes: Scene[];
    lost: string[]; // scenes whose expected events did not happen
    hidden: string[]; // what could not be seen while a question was open
}
interface Stop {
    key: string;
    phase: string;
    scenes: Scene[];
}
interface Hooks {
    readerFrameMs: number; // see walker.svelte.ts
    drawFrame?: () => Promise<void>; // see page.ts
}

/** Stops the reader's clock in every document that the page loads from now on. */
export async function stopReaderClock(page: Page): Promise<void> {
    await page.addInitScript(() => void Object.assign(window, { readerFrameMs: 0 }));
}

/** Runs in the page until the walkthrough reaches one of the phases in `until`, other than the stop that it `left`. */
async function readOn({ until, left, deadline }: { until: string[]; left: string; deadline: number }): Promise<Stop> {
    const hooks = window as unknown as Hooks;
    const [glanceMs, restMs] = [1400, 1e6];
    const find = (selector: string) => document.querySelector<HTMLElement>(selector);
    const press = (key: string) => document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    const nextTask = () => new Promise((done) => setTimeout(done));
    const nextFrame = () => new Promise((done) => requestAnimationFrame(done));

    async function advance(ms: number, frame: () => Promise<unknown> = hooks.drawFrame ?? nextFrame): Promise<void> {
        hooks.readerFrameMs = ms;
        await frame();
        hooks.readerFrameMs = 0;
        await nextTask(); // Resize observers run after the frame's callbacks.
    }

    function isOnScreen(element: Element | null, within: Element | null): boolean {
        if (!element || !within) return false;
        const [box, frame] = [element.getBoundingClientRect(), within.getBoundingClientRect()];
        const top = document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
        const fitsAcross = box.left >= frame.left - 1 && box.right <= Math.min(frame.right + 1, innerWidth);
        const fitsDown = box.top >= frame.top - 1 && box.bottom <= Math.min(frame.bottom + 1, innerHeight);
        const isOnTop = top !== null && (element.contains(top) || top.contains(element) || top.matches('.node-target'));
        return box.width > 0 && fitsAcross && fitsDown && isOnTop;
    }

    /** Whether each of the sentences that have appeared so far, its marker and the heading can be seen. */
    function look(): [string, boolean][] {
        return [...document.querySelectorAll('.told li.before, .told li.now')].flatMap((sentence, i, all) => {
            const isVisible = getComputedStyle(sentence.querySelector('span') ?? sentence).visibility === 'visible';
            const fits = [document.documentElement, find('.say')].some((within) => isOnScreen(sentence, within));
            // An attempt's sentences appear in quick succession, so only its last marker stays.
            const marker = find(`.drawn [data-bead="${find('.hands-on') ? all.length : i + 1}"]`);
            const hasMarker = isOnScreen(marker, find('.drawn'));
            const hasHeading = isOnScreen(find('.say h1'), find('.say'));
            return [
                [`the heading above sentence ${i + 1}`, hasHeading],
                [`sentence ${i + 1}`, isVisible && fits],
                [`the marker of sentence ${i + 1}`, hasMarker],
            ] as [string, boolean][];
        });
    }

    function summarize(key: string, unseen: string[]): Scene {
        if (find('.say .answer.true')?.checkVisibility() === false) unseen.push('the correct answer');
        if (innerWidth === 390) {
            const answer = find('.say .answer.true');
            if (answer && !isOnScreen(answer, find('.say'))) unseen.push('all of the correct answer');
            const scale = Number(find('.drawn')?.style.getPropertyValue('--fit'));
            if (scale < 0.83) unseen.push(`a legible picture (its scale was ${scale})`); // 12 px would shrink below 10.
        }
        if (find('.hands-on') && !find('.hands-on-goal.reached')) unseen.push('the success of Show me');
        if (find('.hands-on') && !isOnScreen(find('.hands-on'), find('.pic'))) unseen.push('the control');
        const [caption = '', headline = ''] = ['.told', '.ask .outcome b'].map((selector) => find(selector)?.innerText);
        return { key, ms: Number(find('.say')?.dataset.ms), caption, headline, unseen };
    }

    const scenes: Scene[] = [];
    let [seen, seenLast] = [new Set<string>(), new Set<string>()];
    let hasPressedShowMe = false;
    let awaited = '';
    for (;;) {
        const { scene: key = '', phase = '' } = find('.say')?.dataset ?? {};
        if (Date.now() > deadline) throw new Error(`The walkthrough is stuck in scene "${key}", phase "${phase}".`);
        if (until.includes(phase) && `${key} ${phase}` !== left) return { key, phase, scenes };
        if (phase === 'choosing' && !hasPressedShowMe) {
            hasPressedShowMe = true;
            find('.hands-on-goal button')?.click();
        }
        const isPlaying = phase === 'again' || (phase === 'held' && scenes.at(-1)?.key !== key);
        if (!isPlaying) {
            // One frame usually ends the phase. If it did not, the run or a recording has yet to deliver.
            await advance(phase === 'live' ? 3000 : 0, awaited === key + phase ? nextFrame : undefined);
            awaited = key + phase;
            continue;
        }
        const busy = find('.drawn[aria-busy="true"]');
        if (busy) {
            await new Promise((done) => {
                const observer = new MutationObserver(() => done(observer.disconnect()));
                observer.observe(busy, { attributeFilter: ['aria-busy'] });
            });
            continue;
        }
        const visible = look();
        // A held picture does not change, so one look at it is enough.
        for (const [what, is] of visible) if (is && (phase === 'held' || seenLast.has(what))) seen.add(what);
        const unseen = visible.map(([what]) => what).filter((what) => !seen.has(what));
        seenLast = new Set(visible.filter(([, is]) => is).map(([what]) => what));
        if (phase === 'held') {
            scenes.push(summarize(key, unseen));
            [seen, seenLast] = [new Set(), new Set()];
            if (find('.dock u')) await advance(restMs);
            else press(' '); // Without a progress bar, the scene waits for the reader.
        } else if (unseen.length > 0) await advance(glanceMs);
        else if (find('.told li:not(.before, .now)')) {
            press('ArrowRight'); // This jumps to the next sentence and pauses there.
            press(' ');
            await advance(0);
        } else await advance(restMs);
    }
}

/** Runs in the page. Lists the parts of an open question and of its picture that are cut off or covered. */
async function hiddenByQuestion(): Promise<string[]> {
    const drawFrame = (window as unknown as Hooks).drawFrame ?? (() => new Promise(requestAnimationFrame));
    const frame = document.querySelector('.drawn')!;
    do {
        await drawFrame();
        await new Promise((done) => setTimeout(done)); // Resize observers run after the frame's callbacks.
    } while (frame.matches('[aria-busy="true"]'));

    const isInside = (box: DOMRect, outer: DOMRect): boolean =>
        Math.max(outer.left - box.left, box.right - outer.right, outer.top - box.top, box.bottom - outer.bottom) <= 2;
    function isUncovered(part: Element): boolean {
        const { x, top, width, bottom } = part.getBoundingClientRect();
        return [top + 2, bottom - 2].every((y) => part.contains(document.elementFromPoint(x + width / 2, y)));
    }
    function overlaps(a: Element, b: Element): boolean {
        const [p, q] = [a.getBoundingClientRect(), b.getBoundingClientRect()];
        const [across, down] = [
            Math.min(p.right, q.right) - Math.max(p.left, q.left),
            Math.min(p.bottom, q.bottom) - Math.max(p.top, q.top),
        ];
        return across > 3 && down > Math.min(p.height, q.height) / 3; // A text's box is taller than its letters.
    }
    const labels = [...frame.querySelectorAll('text')].filter(
        (label) => label.textContent.trim() && label.checkVisibility({ visibilityProperty: true }),
    );
    const overprinted = labels.filter((a) => labels.some((b) => a !== b && overlaps(a, b)));
    const cropped = [...frame.querySelectorAll(':scope > svg'), ...labels].filter(
        (part) => !isInside(part.getBoundingClientRect(), frame.getBoundingClientRect()),
    );
    const covered = [frame, ...document.querySelectorAll('.situation:not(:empty), .ask h1, .answer')].filter(
        (part) => !isUncovered(part),
    );
    return [...cropped, ...overprinted, ...covered].map((part) =>
        part.matches('.drawn, svg') ? 'the whole picture' : `"${part.textContent.trim()}"`,
    );
}

/** Reads to the end of the walkthrough. It presses Show me, and answers each question with its first choice. */
export async function walk(
    page: Page,
    timeoutMs = 300_000,
    onQuestion?: (key: string) => Promise<void>,
): Promise<Walked> {
    const walked: Walked = { scenes: [], lost: [], hidden: [] };
    const deadline = Date.now() + timeoutMs;
    for (let left = ''; ;) {
        const { key, phase, scenes } = await page.evaluate(readOn, {
            until: ['asking', 'lost', 'end'],
            left,
            deadline,
        });
        walked.scenes.push(...scenes);
        left = `${key} ${phase}`;
        if (phase === 'end') return walked;
        if (phase === 'asking') {
            const hidden = await page.evaluate(hiddenByQuestion);
            walked.hidden.push(...hidden.map((what) => `question ${key}: ${what} was not visible`));
            await onQuestion?.(key);
            await page.locator('.answer, .ask .pri').first().click();
        } else {
            walked.lost.push(`scene ${key}: ${await page.locator('.say').innerText()}`);
            await page.locator('.dock .main').last().click();
        }
    }
}

/** Reads until the walkthrough is in this phase, and leaves it there. */
export async function readUntil(page: Page, phase: 'asking' | 'held'): Promise<string> {
    return (await page.evaluate(readOn, { until: [phase], left: '', deadline: Date.now() + 300_000 })).key;
}

/** Everything that a reader would have missed. */
export function missed(walked: Walked): string[] {
    const inScenes = walked.scenes.flatMap(({ key, unseen }) =>
        unseen.map((what) => `scene ${key}: ${what} was not visible`),
    );
    return [...inScenes, ...walked.hidden];
}

export const questionsOf = (walked: Walked): Scene[] => walked.scenes.filter((scene) => scene.key.includes('?'));
