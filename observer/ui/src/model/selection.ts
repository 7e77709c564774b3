// Describes the selected event and its place in the happens-before order.
import type { Entries, Reach } from '../wire/gen/session_pb';
import type { Happening } from './happening';

export interface Selected {
    happening: Happening;
    because: Happening | undefined;
    past: number;
    future: number;
    neither: number;
    bounded: boolean; // There may be more events than were counted.
    bound: number; // How many nanoseconds the clocks of a message's two ends may differ, or 0 if it does not matter.
    reaches: Reach[];
}

/** `related` holds the answer's decoded events, and `total` is the number of events in the run. */
export function describeSelection(
    happening: Happening,
    related: Happening[],
    answer: Entries,
    total: number,
): Selected {
    const [past, future] = [Number(answer.past), Number(answer.future)];
    return {
        happening,
        because: related.find(({ ordinal }) => ordinal === (happening.cause || happening.previous)),
        past,
        future,
        neither: Math.max(0, total - 1 - past - future),
        bounded: answer.bounded,
        bound: answer.boundNs,
        reaches: answer.reaches,
    };
}
