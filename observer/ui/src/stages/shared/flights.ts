// Tracks messages in flight from send, receive and drop events. Times are nanoseconds of cluster time.
//
// A reducer subscribes to `flightKinds` and calls updateFlights(). A picture selects messages with inFlight(), and
// draws each with Message.svelte at the position that progress() returns.
import type { Happening } from '../../model/happening';
import type { BodyOf } from './events';
import { clamp } from './geometry';

/** One message to one recipient. A broadcast has a flight for each recipient. */
export interface Trip {
    send: number; // The number of the send event.
    from: number;
    to: number;
    sent: number;
    ended: number; // When the message was received or dropped, or 0 while it is in flight.
    lost: boolean;
}

/** A message's route and timing, plus protocol-specific details `T`, such as its label. */
export type Flight<T> = Trip & T;

export const flightKinds = ['send', 'receive', 'drop'];

const defaultLatency = 100e6; // The network delay to assume until the first message has arrived, in nanoseconds.
const lostAt = 0.5; // A lost message stops halfway.
const maxProgressInFlight = 0.95; // An arrow stops short of its target until the receive event occurs.

/**
 * Applies one event and keeps the newest `limit` flights, including those that have ended. `describe` returns
 * undefined for a message that the stage does not draw. The result is the same array if nothing has changed.
 */
export function updateFlights<T extends object>(
    flights: readonly Flight<T>[],
    h: Happening,
    describe: (send: BodyOf<'send'>) => T | undefined,
    limit = 160,
): readonly Flight<T>[] {
    const body = h.event.body;
    if (body.case === 'send') {
        const details = describe(body.value);
        if (!details) return flights;
        const trip = { send: h.ordinal, from: h.node, sent: h.ns, ended: 0, lost: false };
        const leaving = body.value.to.filter((to) => to !== h.node).map((to) => ({ ...trip, to, ...details }));
        return [...flights, ...leaving].slice(-limit);
    }
    if (body.case !== 'receive' && body.case !== 'drop') return flights;
    const to = body.case === 'drop' ? body.value.to : h.node;
    const index = flights.findLastIndex((f) => f.send === h.cause && f.to === to);
    const flight = flights[index];
    // A duplicate of a message that has already arrived changes nothing.
    if (!flight || (flight.ended > 0 && !flight.lost)) return flights;
    return flights.with(index, { ...flight, ended: Math.max(h.ns, flight.sent + 1), lost: body.case === 'drop' });
}

export type Route = Pick<Trip, 'send' | 'from' | 'to'>;

/** Returns the `data-send` attribute of a message's arrow, by which a test compares the arrow with its send event. */
export const sendMark = ({ send, from, to }: Route): string => `${send} ${from} ${to}`;

export const hasArrived = (flight: Trip): boolean => flight.ended > 0 && !flight.lost;

/** Returns the message's actual latency if it is known. Otherwise, uses the latest latency on the same link, or on any
 * link. */
export function estimateLatency(flight: Trip, known: readonly Trip[]): number {
    const arrived = known.filter(hasArrived);
    const sample = hasArrived(flight)
        ? flight
        : (arrived.find((f) => f.send === flight.send && f.to === flight.to) ??
          arrived.findLast((f) => f.from === flight.from && f.to === flight.to) ??
          arrived.at(-1));
    return sample ? sample.ended - sample.sent : defaultLatency;
}

/** Returns how far a message has traveled, from 0 to 1. Its latency is estimated from `known`. In a replay, pass the
 * flights from the end of the replay to get the exact latency. */
export function progress(flight: Trip, at: number, known: readonly Trip[]): number {
    const limit = flight.lost ? lostAt : flight.ended > 0 ? 1 : maxProgressInFlight;
    return clamp(0, (at - flight.sent) / estimateLatency(flight, known), limit);
}

/** The messages to draw: those in flight, and those that ended less than `linger` ago. */
export function inFlight<F extends Trip>(flights: readonly F[], at: number, linger = 0): F[] {
    return flights.filter((f) => {
        if (f.sent > at) return false;
        if (hasArrived(f)) return at < f.ended + linger;
        // Stop drawing a message that is long overdue, because a message to a crashed node has no receive or drop
        // event.
        return at < f.sent + estimateLatency(f, flights) * (f.lost ? 1 : 3) + linger;
    });
}
