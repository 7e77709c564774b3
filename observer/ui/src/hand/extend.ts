// Adds the history that a lab's puzzles need to its stage's reducer, so that the other views do not have to keep it.
import type { Reducer } from '../model/fold';
import { isOf, type Happening } from '../model/happening';

interface Extension<S, Added> {
    kinds?: readonly string[]; // Those that the stage's reducer does not read.
    initial: Added;
    /** Returns the fields that the event changes. The stage's reducer has already applied the event to `s`. */
    apply: (s: S & Added, h: Happening, before: S & Added) => Partial<S & Added> | undefined;
}

export function extend<S extends object, Added extends object>(
    stage: Reducer<S>,
    extension: Extension<S, Added>,
): Reducer<S & Added> {
    return {
        kinds: [...stage.kinds, ...(extension.kinds ?? [])],
        initial: { ...stage.initial, ...extension.initial },
        apply(before, h) {
            const s = isOf(stage.kinds, h) ? { ...before, ...stage.apply(before, h) } : before;
            return { ...s, ...extension.apply(s, h, before) };
        },
    };
}
