// Tracks the Produce, Fetch and OffsetForLeaderEpoch requests from their send and receive events. The fields that the
// pictures show are read from the bytes that were sent. Times are in nanoseconds.
import type { Happening } from '../../model/happening';

type Request = { api: 'produce'; acks: number } | { api: 'fetch'; offset: number } | { api: 'epoch'; epoch: number };

/** A request and its response. A step that has not happened is undefined. */
export type Call = Request & {
    id: number;
    from: number;
    to: number;
    sent: number;
    received?: number;
    replied?: number;
    completed?: number;
    endOffset?: number; // Where the requested epoch ends, according to the response.
};
export type CallOf<Api> = Extract<Call, { api: Api }>;

const CALLS_MAX = 128;
const API_KEYS = { produce: 0, fetch: 1, epoch: 23 };

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** Reads the first partition of a request, in the version that Orrery's nodes send. */
function decodeRequest(bytes: Uint8Array): Request | undefined {
    const view = viewOf(bytes);
    const afterString = (at: number): number => at + 2 + Math.max(0, view.getInt16(at));
    // A topic list has a count and a name, followed by a count, a partition index and the current leader epoch.
    const afterPartition = (at: number): number => afterString(at + 4) + 12;
    const [clientIdAt, fetchOptionsSize] = [12, 25];
    try {
        const body = afterString(clientIdAt);
        switch (view.getInt16(4)) {
            case API_KEYS.produce:
                return { api: 'produce', acks: view.getInt16(afterString(body)) };
            case API_KEYS.fetch:
                return { api: 'fetch', offset: Number(view.getBigInt64(afterPartition(body + fetchOptionsSize))) };
            case API_KEYS.epoch:
                return { api: 'epoch', epoch: view.getInt32(afterPartition(body)) };
            default:
                return undefined;
        }
    } catch {
        return undefined; // The event omits the bytes, or they are not a Kafka request.
    }
}

/** The end offset is the last field of an OffsetForLeaderEpoch response. It is -1 after an error. */
const decodeEndOffset = (bytes: Uint8Array): number =>
    bytes.length < 8 ? -1 : Number(viewOf(bytes).getBigInt64(bytes.length - 8));

export const callsFrom = <Api extends Call['api']>(calls: readonly Call[], node: number, api: Api): CallOf<Api>[] =>
    calls.filter((call): call is CallOf<Api> => call.from === node && call.api === api);

/** An idle follower repeats its request. Only the first one and the latest one are of interest. */
function withoutIdleFetch(calls: readonly Call[], follower: number): readonly Call[] {
    const [first, middle, latest] = callsFrom(calls, follower, 'fetch').slice(-3);
    const isRepeated = latest && first?.offset === latest.offset && first.to === latest.to;
    return isRepeated ? calls.filter((call) => call !== middle) : calls;
}

export function updateCalls(calls: readonly Call[], { node, ns, event: { body } }: Happening): readonly Call[] {
    if ((body.case !== 'send' && body.case !== 'receive') || !body.value.ask) return calls;
    const { answer: isResponse, body: bytes } = body.value.ask;
    const id = Number(body.value.ask.id);
    const [sender, recipient] = body.case === 'send' ? [node, body.value.to[0] ?? 0] : [body.value.from, node];
    const [from, to] = isResponse ? [recipient, sender] : [sender, recipient];
    if (body.case === 'send' && !isResponse) {
        const request = decodeRequest(bytes);
        return request ? [...calls, { ...request, id, from, to, sent: ns }].slice(-CALLS_MAX) : calls;
    }
    const index = calls.findLastIndex((call) => call.id === id && call.from === from && call.to === to);
    const call = calls[index];
    if (!call) return calls;
    // A restarted node reuses its IDs, so a time that is already known is never replaced.
    if (!isResponse) return withoutIdleFetch(calls.with(index, { received: ns, ...call }), from);
    if (body.case === 'receive') return calls.with(index, { completed: ns, ...call });
    return calls.with(index, {
        replied: ns,
        ...(call.api === 'epoch' && { endOffset: decodeEndOffset(bytes) }),
        ...call,
    });
}

/** Returns the Fetch request that the leader answered with records at time `ns`, and the follower's next one. */
export function fetchesAround(
    calls: readonly Call[],
    follower: number,
    ns: number,
): { answered?: CallOf<'fetch'>; next?: CallOf<'fetch'> } {
    const fetches = callsFrom(calls, follower, 'fetch');
    const answered = fetches.findLast(({ received = Infinity }) => received <= ns);
    const next =
        answered && fetches.find((one) => one.sent > ns && one.to === answered.to && one.offset > answered.offset);
    return { answered, next };
}
