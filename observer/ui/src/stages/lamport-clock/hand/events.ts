// Names, arithmetic and moves that the board and the puzzles share.
import { nameOf, type HandState } from '../../../hand/state';
import { causalRelation, type ClockEvent } from '../causality';
import type { LamportClock } from '../lamport-clock';
import { laneColor } from '../picture/labels';

export type State = HandState<LamportClock>;

export const [store, billing, shipping] = [1, 2, 3];
const words: Record<number, string> = { [store]: 'ordered', [billing]: 'paid', [shipping]: 'shipped' };

export const work = (node: number): string => `do n${node} note ${words[node] ?? 'worked'}`;
export const send = (from: number, to: number): string => `do n${from} send n${to} news`;
export const skew = (minutes: number): string => `clock n${billing} --skew ${minutes * 60}s`;

export const sumOf = (e: ClockEvent): string =>
    `${e.kind === 'receive' ? `max(${e.counterBefore}, ${e.receivedTimestamp})` : e.counterBefore} + 1`;
export const equationOf = (e: ClockEvent): string => `${sumOf(e)} = ${e.timestamp}`.replaceAll(' ', '\u00a0');
export const vectorOf = (vector: readonly (number | bigint)[]): string => `[${vector.join(',\u00a0')}]`;
export const labelOf = (e: ClockEvent): string => (e.kind === 'note' ? e.word : e.kind);
export const titleOf = (s: State, e: ClockEvent): string => `${nameOf(s, e.node)} ${e.timestamp}`;
export const wallNs = (e: ClockEvent): number => e.wallNs ?? e.ns;
export const timeOfDay = (s: State, e: ClockEvent): string =>
    new Date(s.stage.epochMs + wallNs(e) / 1e6).toTimeString().slice(0, 8);

export const happensBefore = (s: State, a: ClockEvent, b: ClockEvent): boolean =>
    causalRelation(s.stage.events, a.id, b.id) === 'before';

/** Returns the latest payment, followed by the shipments since then. */
export function latestSale({ stage: { events } }: State): ClockEvent[] {
    const paid = events.findLast((e) => e.word === 'paid');
    return paid ? [paid, ...events.filter((e) => e.word === 'shipped' && e.id > paid.id)] : [];
}

/** Returns the IDs of the events that `sorted` puts ahead of one of their causes. `events` is in causal order. */
export function misplaced(events: readonly ClockEvent[], sorted: readonly ClockEvent[]): Set<number> {
    const position = new Map(sorted.map((e, i) => [e.id, i]));
    const furthest = new Map<number, number>(); // The last position of an event and its causes.
    const previous = new Map<number, number>();
    const found = new Set<number>();
    for (const e of events) {
        const own = position.get(e.id) ?? 0;
        const causes = Math.max(furthest.get(previous.get(e.node) ?? 0) ?? 0, furthest.get(e.from) ?? 0);
        if (causes > own) found.add(e.id);
        furthest.set(e.id, Math.max(own, causes));
        previous.set(e.node, e.id);
    }
    return found;
}

export const hueOf = (node: number): string => laneColor([store, billing, shipping], node);
