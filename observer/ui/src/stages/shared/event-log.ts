// Adds a log of events and messages to a stage's state, for chapters that draw a whole exchange at once.
import type { Reducer } from '../../model/fold';
import { isOf, type Happening } from '../../model/happening';
import { flightKinds, updateFlights, type Flight } from './flights';

export type LoggedFlight = Flight<{ event: Happening }>;

export interface EventLog {
    events: readonly Happening[];
    flights: readonly LoggedFlight[];
}

export type Logged<S> = S & { eventLog: EventLog };

// The limit keeps long runs of the same stage cheap. It must cover every chapter and design, of which the circuit
// breaker's design with the longest cooldown has the most events.
const entriesMax = 4000;

function append(log: EventLog, h: Happening, kinds: readonly string[]): EventLog {
    if (isOf(kinds, h)) return log.events.length < entriesMax ? { ...log, events: [...log.events, h] } : log;
    if (!isOf(flightKinds, h) || log.flights.length >= entriesMax) return log;
    return { ...log, flights: updateFlights(log.flights, h, () => ({ event: h }), entriesMax) };
}

/** Logs the first messages of a run, and its first events of the given kinds. */
export function withEventLog<S extends object>(stage: Reducer<S>, kinds: readonly string[]): Reducer<Logged<S>> {
    return {
        kinds: [...new Set([...stage.kinds, ...flightKinds, ...kinds])],
        initial: { ...stage.initial, eventLog: { events: [], flights: [] } },
        apply(before, h) {
            const state = isOf(stage.kinds, h) ? stage.apply(before, h) : before;
            const eventLog = append(before.eventLog, h, kinds);
            return state === before && eventLog === before.eventLog ? before : { ...state, eventLog };
        },
    };
}

/** Returns the fields of each event of one type, together with its node and time. */
export const eventsOf = <M extends { $typeName: string }>(
    log: EventLog,
    type: M['$typeName'],
): (M & { node: number; ns: number })[] =>
    log.events.filter((h) => h.type === type).map((h) => ({ ...(h.message as M), node: h.node, ns: h.ns }));

/** Returns the times of the commands with this verb. The log must include operator events. */
export const commandTimes = (log: EventLog, verb: string): number[] =>
    log.events.flatMap(({ event: { body }, ns }) =>
        body.case === 'operator' && body.value.command?.verb.case === verb ? ns : [],
    );
