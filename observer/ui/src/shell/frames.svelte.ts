// Runs all of the page's animations from one frame callback. Even an empty frame costs processor time, so no frame is
// requested while nothing moves.

interface Animation {
    /** Advances by one frame. `ms` is the page's clock, and `elapsedMs` leaves out any time in which nothing moved. */
    tick: (ms: number, elapsedMs: number) => void;
    /** While this returns true, every frame is drawn. */
    isMoving?: () => boolean;
    /** The reactive values that `tick` acts on. A change to any of them draws one more frame. */
    inputs?: () => readonly unknown[];
}

interface Entry extends Animation {
    sinceMs: number | undefined; // It is undefined while the animation needs no frame.
}

// The animations run in the order of their creation, so a page moves its playhead before its parts are drawn.
let entries: readonly Entry[] = [];
let isRequested = false;

function requestFrame(entry: Entry): void {
    entry.sinceMs ??= performance.now();
    if (!isRequested) requestAnimationFrame(drawFrame);
    isRequested = true;
}

function drawFrame(ms: number): void {
    isRequested = false;
    for (const entry of entries) {
        const { sinceMs } = entry;
        if (sinceMs === undefined || !entries.includes(entry)) continue; // A tick may remove a later component.
        entry.sinceMs = undefined;
        try {
            entry.tick(ms, Math.max(0, ms - sinceMs));
        } catch (error) {
            reportError(error); // The other animations continue.
        }
        if (!entry.isMoving?.()) continue;
        entry.sinceMs = ms;
        requestFrame(entry);
    }
}

/** Runs an animation for as long as the calling component exists. The returned function asks for one more frame. */
export function animate(animation: Animation): () => void {
    const entry: Entry = { ...animation, sinceMs: undefined };
    let before: readonly unknown[] = [];
    $effect(() => {
        entries = [...entries, entry];
        return () => (entries = entries.filter((other) => other !== entry));
    });
    $effect(() => {
        const inputs = [entry.isMoving?.(), ...(entry.inputs?.() ?? [])];
        if (inputs.length !== before.length || inputs.some((input, i) => input !== before[i])) requestFrame(entry);
        before = inputs;
    });
    return () => requestFrame(entry);
}
