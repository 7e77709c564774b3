// Measures an update's spread in gossip rounds. In this lab, all nodes start a round at each multiple of the gossip
// interval.
import { isDead } from '../../../model/processes';
import type { Delivery, Member, Rumor } from '../gossip';

/** Returns the number of the round at time `ns`. Round 1 is the first that starts after the update was published. */
export const roundAt = (update: Rumor, ns: number, interval: number): number =>
    Math.floor(ns / interval) - Math.floor(update.at / interval);

/** Returns when a node first received the update. A later restart does not change this history. */
const arrivalTime = (delivery: Delivery): number => delivery.firstAt ?? delivery.at;

/** Returns the number of informed nodes after each round, from round 0 until all nodes are informed. The current round
 * is included once it has informed a node or is half over. */
export function informedByRound(
    update: Rumor,
    nodes: number,
    at: number,
    interval: number,
    arrivals = Object.values(update.deliveries).map(arrivalTime),
): number[] {
    const rounds = arrivals.map((ns) => roundAt(update, ns, interval));
    const newest = Math.max(0, ...rounds);
    const last = rounds.length >= nodes ? newest : Math.max(newest, roundAt(update, at - interval / 2, interval));
    return Array.from({ length: last + 1 }, (_, round) => rounds.filter((one) => one <= round).length);
}

/** Returns a sandbox's curve as it was at `at`, without the rounds that were spent waiting for the learner. If the
 * update has stalled, the curve ends ten rounds later. */
export function sandboxCurve(update: Rumor, nodes: number, at: number, interval: number): number[] {
    const arrived = Object.values(update.deliveries).filter((one) => arrivalTime(one) <= at);
    const arrivals = arrived.map((one) => arrivalTime(one) - (one.idleRounds ?? 0) * interval);
    const sinceLast = Math.min(at - Math.max(update.at, ...arrived.map(arrivalTime)), 10 * interval);
    return informedByRound(update, nodes, Math.max(update.at, ...arrivals) + sinceLast, interval, arrivals);
}

/** Counts the nodes in each condition. Updates live in memory, so a node loses them when it goes down. */
export function countNodes(members: Member[], update: Rumor | undefined): { informed: number; down: number } {
    const running = members.filter(({ life }) => !isDead(life));
    const informed = running.filter(({ node }) => update?.deliveries[node]).length;
    return { informed, down: members.length - running.length };
}

/** Returns the expected number of rounds for push gossip with a fanout of one to reach every node (Pittel, 1987). */
export const expectedRounds = (nodes: number): number => Math.round(Math.log2(nodes) + Math.log(nodes) + 1.18);
