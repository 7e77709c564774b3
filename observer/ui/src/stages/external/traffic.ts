// Tracks the messages between the nodes of a user's program, without knowing what they mean.
import type { Happening } from '../../model/happening';
import type { Message } from '../../wire/gen/external_pb';
import { updateFlights, type Flight } from '../shared/flights';

/** The latest message on one direction of a link. */
interface LastSend {
    shape: string; // Its body without the digits.
    ns: number;
    gapNs: number; // The time since the message before it.
}

export interface Traffic {
    flights: readonly Flight<{ type: string; periodic: boolean }>[];
    types: readonly string[]; // The types that have a color of their own, in order of appearance.
    sent: Record<number, Record<number, LastSend>>; // By sender, and then by receiver.
    heardNs: Record<number, Record<number, number>>; // By receiver, and then by sender.
}

export const noTraffic: Traffic = { flights: [], types: [], sent: {}, heardNs: {} };

const colors = ['data', 'control', 'request'];
const isVote = (type: string): boolean => /vote|prepare/.test(type); // The timeline colors votes by the same rule.
const shapeLength = 200;
const requestType = (type: string): string => type.replace(/_ok$/, '');

/** Returns a message type's color. A reply has the color of its request. */
export const typeColor = ({ types }: Traffic, type: string): string =>
    `var(--k-${isVote(type) ? 'vote' : (colors[types.filter((one) => !isVote(one)).indexOf(requestType(type))] ?? 'beat')})`;

function recordSend(traffic: Traffic, h: Happening, to: number): Traffic {
    const { type = '', body = '' } = (h.message as Message | undefined) ?? {};
    const last = traffic.sent[h.node]?.[to];
    const send = { shape: body.slice(0, shapeLength).replace(/\d+/g, ''), ns: h.ns, gapNs: h.ns - (last?.ns ?? 0) };
    // A message is periodic if it resembles the previous one on its link and keeps that link's rhythm.
    const periodic = last?.shape === send.shape && Math.abs(send.gapNs - last.gapNs) < 0.3 * last.gapNs;
    return {
        ...traffic,
        flights: updateFlights(traffic.flights, h, () => ({ type, periodic })),
        types: [...new Set([...traffic.types, requestType(type)])].slice(0, colors.length + 1),
        sent: { ...traffic.sent, [h.node]: { ...traffic.sent[h.node], [to]: send } },
    };
}

/** Applies a send, receive or drop event. Messages to and from the node `clients` are left out. */
export function updateTraffic(traffic: Traffic, h: Happening, clients: number): Traffic {
    const { body } = h.event;
    if (h.node === clients) return traffic;
    if (body.case === 'send')
        return body.value.to[0] === clients ? traffic : recordSend(traffic, h, body.value.to[0] ?? 0);
    const flights = updateFlights(traffic.flights, h, () => undefined);
    if (body.case !== 'receive' || body.value.from === clients) return { ...traffic, flights };
    const heard = { ...traffic.heardNs[h.node], [body.value.from]: h.ns };
    return { ...traffic, flights, heardNs: { ...traffic.heardNs, [h.node]: heard } };
}
