// What an event looks like on a board. A board names its elements with `data-place`, and a trip refers to those names.
import type { HandState } from './state';

/** Something that travels between two places and leaves an arrow behind. */
export interface Trip {
    from: string; // A name such as "log 2/7" stands for "log 2" while the board has no such element.
    to: string;
    label: string; // What travels, in a word or two.
    hue?: string;
    /** The trips of a move that share this name travel together. By default, those of one account do. */
    step?: string;
    held?: boolean; // It ends where its message waits. The picture does not lag behind such a trip.
    halfway?: boolean; // Its message was waiting between the two places, so the flight begins there.
    toward?: string; // The arrow bows toward this place, such as the center of a ring, instead of finding its own way.
    stressed?: boolean; // The arrow stays thick among many.
    lost?: boolean; // The arrow ends in a cross before it arrives.
}

/** Lets the journal merge the sentences of a move that differ only in a name. */
export interface Plural {
    name: string;
    text: (names: string) => string; // The sentence for several names, such as "C, D and E".
}

export interface Account {
    text?: string; // What happened and why. The journal shows it, and so does the <Reason> that `at` names.
    plural?: Plural;
    at?: string;
    headline?: string; // The outcome in up to three words, such as "Vote refused".
    tone?: 'good' | 'bad';
    trips?: readonly Trip[];
}

/** A string is an account that has only a text. */
export type Explanation = string | Account | readonly Account[] | undefined;

export interface DatedAccount<S> extends Account {
    id: string;
    event: number;
    before: HandState<S> | undefined; // The picture shows this state until the trips have arrived.
}

export interface DatedTrip extends Trip {
    id: string;
    event: number;
}

export const accountsOf = (explanation: Explanation): readonly Account[] =>
    typeof explanation === 'string' ? [{ text: explanation }] : [explanation ?? []].flat();

function groupBy<T>(items: readonly T[], keyOf: (item: T) => string | undefined): T[][] {
    const groups = new Map<string | undefined, T[]>();
    for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
    return [...groups.values()];
}

const linkOf = ({ from, to, lost }: Trip): string => `${from}${lost ? '×' : '>'}${to}`;

function merged(trips: readonly DatedTrip[]): DatedTrip[] {
    const labels = [...new Set(trips.map(({ label }) => label))];
    const label = labels.length > 2 ? `${labels[0]} … ${labels.at(-1)}` : labels.join(', ');
    return trips.slice(0, 1).map((first) => ({ ...first, label }));
}

const tripsOf = <S>(accounts: readonly DatedAccount<S>[]): DatedTrip[] =>
    accounts.flatMap(({ id, event, trips = [] }) =>
        trips.map((trip, i) => ({ ...trip, step: trip.step ?? id, id: `${id}.${i}`, event })),
    );

/** Groups a move's trips into the steps in which they travel. Within a step, two places get only one arrow. */
export const stepsOf = <S>(accounts: readonly DatedAccount<S>[]): DatedTrip[][] =>
    groupBy(tripsOf(accounts), ({ step }) => step).map((step) => groupBy(step, linkOf).flatMap(merged));

/** Running timers cause trips without end, so they form a single step with the latest trip on each link. */
export function latestStep<S>(accounts: readonly DatedAccount<S>[]): DatedTrip[][] {
    const latest = new Map(tripsOf(accounts).map((trip) => [`${trip.from}>${trip.to}`, trip]));
    return latest.size > 0 ? [[...latest.values()]] : [];
}

export function findPlace<T>(places: ReadonlyMap<string, T>, name: string): T | undefined {
    return places.get(name) ?? places.get(name.split('/')[0] ?? '');
}
