// Follows each request from the client to a single limiter, including requests that the limiter never checks.
import type { Happening } from '../../model/happening';
import type { Message } from '../../wire/gen/limiter_pb';
import type { Verdict } from './limits';

export interface Delivery {
    number: number;
    send: number; // The number of the send event.
    to: number;
    sentAt: number;
    lostAt: number; // When the request was dropped or its limiter went down, or 0.
    verdict: Verdict | undefined;
}

const deliveriesMax = 256;
const isPending = ({ verdict, lostAt }: Delivery): boolean =>
    lostAt === 0 && (!verdict || (verdict.fate === 'shp' && verdict.out === 0));

export function trackDeliveries(all: Delivery[], h: Happening): Delivery[] {
    const body = h.event.body;
    if (body.case === 'drop' || body.case === 'exit')
        return all.map((one) =>
            isPending(one) && (body.case === 'drop' ? one.send === h.cause : one.to === body.value.node)
                ? { ...one, lostAt: h.ns }
                : one,
        );
    const kind = h.message?.$typeName === 'limiter.Message' ? (h.message as Message).kind : undefined;
    if (body.case !== 'send' || kind?.case !== 'request' || body.value.to.length !== 1) return all;
    const [number, to] = [Number(kind.value.number), body.value.to[0] ?? 0];
    return [
        ...all.slice(1 - deliveriesMax),
        { number, send: h.ordinal, to, sentAt: h.ns, lostAt: 0, verdict: undefined },
    ];
}

/** Request numbers start again when the client restarts, so only the newest match is updated. */
export function recordVerdict(all: Delivery[], verdict: Verdict | undefined): Delivery[] {
    const match = all.findLast(({ number }) => verdict?.client === 0 && number === verdict.number);
    return match ? all.map((one) => (one === match ? { ...one, verdict, lostAt: 0 } : one)) : all;
}
