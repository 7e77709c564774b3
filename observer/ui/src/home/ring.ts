// The geometry of the home page's cluster: where its servers, links and messages are drawn. The painter's worker gets a
// copy of every module that this one imports, so none of them may need Protocol Buffers.
import type { Flight } from '../stages/raft/flights';
import { lineBetweenDiscs, pointBetween, type Point } from '../stages/shared/geometry';
import { homeRun, latencyNs } from './run';

export const viewBox = { x: -330, y: -332, width: 660, height: 636 };
// A frame's cost grows with the canvas's area, so it leaves out the sides and the bottom, where nothing moves.
export const canvasBox = { x: -286, y: viewBox.y, width: 572, height: 585 };
export const orbit = 236;
export const rim = 58; // The radius of the election timer around a server.
export const ground = rim + 7; // Messages disappear beneath a disc of this radius.
export const voteRadius = 13;
export const nodes = Array.from({ length: homeRun.nodes }, (_, i) => i + 1);

export function placeOf(node: number): Point {
    const angle = ((node - 1) * 2 * Math.PI) / nodes.length - Math.PI / 2;
    return { x: orbit * Math.cos(angle), y: orbit * Math.sin(angle) };
}

const lineBetween = (a: number, b: number): { from: Point; to: Point } =>
    lineBetweenDiscs(placeOf(a), rim + 4, placeOf(b), rim + 4);

export const links = nodes.flatMap((a) => nodes.filter((b) => b > a).map((b) => ({ a, b, ...lineBetween(a, b) })));

export interface Comet {
    flight: Flight;
    head: Point;
    radius: number;
    trail: Point[]; // A triangle that tapers toward the sender.
    opacity: number;
}

export interface Traffic {
    flights: Flight[];
    dead: number[];
}

export const arrivalNs = (flight: Flight): number => (!flight.lost && flight.arrived) || flight.sent + latencyNs;

/** The messages that are in flight at this instant. A message to a dead server fades on its way. */
export function cometsAt({ flights, dead }: Traffic, ns: number): Comet[] {
    return flights.flatMap((flight) => {
        const arrived = arrivalNs(flight);
        if (ns < flight.sent || ns > arrived) return [];
        const { from, to } = lineBetween(flight.from, flight.to);
        const share = (ns - flight.sent) / Math.max(1, arrived - flight.sent);
        const head = pointBetween(from, to, share);
        const tail = pointBetween(from, to, Math.max(0, share - (flight.reply ? 0.14 : 0.26)));
        const radius = flight.kind === 'vote' ? voteRadius : flight.reply ? 4 : 8;
        const scale = (0.8 * radius) / Math.hypot(to.x - from.x, to.y - from.y);
        const [dx, dy] = [(to.y - from.y) * scale, (from.x - to.x) * scale];
        const trail = [tail, { x: head.x + dx, y: head.y + dy }, { x: head.x - dx, y: head.y - dy }];
        return [{ flight, head, radius, trail, opacity: dead.includes(flight.to) ? 1 - share : 1 }];
    });
}
