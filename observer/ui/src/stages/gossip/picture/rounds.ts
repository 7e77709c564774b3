// Measures an update's spread in gossip rounds. In this lab, all nodes start a round at each multiple of the gossip
// interval.
import type { Rumor } from '../gossip';

/** Returns the number of the round at time `ns`. Round 1 is the first that starts after the update was published. */
export const roundAt = (update: Rumor, ns: number, interval: number): number =>
    Math.floor(ns / interval) - Math.floor(update.at / interval);

/** Returns when each node first received the update. A node that restarts later does not change this history. */
const arrivalTimes = (update: Rumor): number[] => Object.values(update.deliveries).map((one) => one.firstAt ?? one.at);

/** Returns the number of informed nodes after each round, from round 0 until all nodes are informed. The current round
 * is included once it has informed a node or is half over. */
export function informedByRound(
    update: Rumor,
    nodes: number,
    at: number,
    interval: number,
    until = Infinity,
): number[] {
    const rounds = arrivalTimes(update)
        .filter((ns) => ns <= until)
        .map((ns) => roundAt(update, ns, interval));
    const newest = Math.max(0, ...rounds);
    const last = rounds.length >= nodes ? newest : Math.max(newest, roundAt(update, at - interval / 2, interval));
    return Array.from({ length: last + 1 }, (_, round) => rounds.filter((one) => one <= round).length);
}

/** Returns a sandbox's curve as it was at `at`. If the update has stalled, the curve ends ten rounds later. */
export function sandboxCurve(update: Rumor, nodes: number, at: number, interval: number): number[] {
    const last = Math.max(...arrivalTimes(update).filter((ns) => ns <= at));
    return informedByRound(update, nodes, Math.min(at, last + 10 * interval), interval, at);
}

/** Returns the expected number of rounds for push gossip with a fanout of one to reach every node (Pittel, 1987). */
export const expectedRounds = (nodes: number): number => Math.round(Math.log2(nodes) + Math.log(nodes) + 1.18);
