// What the painter needs to know about the messages of the home page's cluster.
import { isDead } from '../model/processes';
import type { Raft } from '../stages/raft/model';
import { arrivalNs, nodes, type Traffic } from './ring';

/** The messages that can be seen from this instant on, and the servers that cannot receive them. */
export const trafficOf = (s: Raft, ns: number): Traffic => ({
    flights: s.flights.filter((flight) => ns <= arrivalNs(flight)),
    dead: nodes.filter((node) => isDead(s.nodes[node]?.life)),
});
