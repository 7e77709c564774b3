// Chooses the request and the response to draw between a follower and its leader.
import { logRecords } from '../../kafka/topics';
import type { Acks } from '../acks';
import { callsFrom, fetchesAround, type CallOf } from '../calls';

export interface Arrow {
    name: string;
    meaning: string;
    sent: number | undefined;
    arrived: number | undefined;
}

export interface Exchange {
    request?: Arrow;
    response?: Arrow;
}

/** Returns the response that carried the producer's newest record, and the request that confirms its arrival. */
export function fetchExchange(s: Acks, last: Acks, follower: number): Exchange | undefined {
    const p = s.partitions[0];
    const served = p?.responses.findLast(({ to, ns }) => to === follower && ns >= (s.produced.at(-1)?.ns ?? 0));
    if (!p || !served) return undefined;
    const { answered, next } = fetchesAround(last.calls, follower, served.ns);
    if (answered?.to !== p.leader) return undefined;
    const values = logRecords(p)
        .filter(({ offset }) => offset >= served.offset && offset < served.end)
        .map(({ value }) => value)
        .join(', ');
    const isStalled = !answered.completed && s.members[follower]?.life === 'paused';
    return {
        response: {
            name: 'Fetch response',
            meaning: isStalled ? `${values} is not received` : `record ${values}`,
            sent: served.ns,
            arrived: answered.completed,
        },
        request: next && {
            name: `Next Fetch: offset ${next.offset}`,
            meaning: `“I have ${values}.”`,
            sent: next.sent,
            arrived: next.received,
        },
    };
}

/** Returns the first epoch comparison since a follower restarted that did not fail. */
export function epochCall(last: Acks, follower: number): CallOf<'epoch'> | undefined {
    const { boot = 1, since = 0 } = last.members[follower] ?? {};
    return callsFrom(last.calls, follower, 'epoch').find(
        ({ sent, to, endOffset }) => boot > 1 && sent >= since && to === last.partitions[0]?.leader && endOffset !== -1,
    );
}

export const epochExchange = ({ epoch, endOffset, sent, received, replied, completed }: CallOf<'epoch'>): Exchange => ({
    request: { name: 'OffsetForLeaderEpoch', meaning: `“Where does epoch ${epoch} end?”`, sent, arrived: received },
    response: { name: 'Response', meaning: `“Before offset ${endOffset}.”`, sent: replied, arrived: completed },
});

/** Returns when the leader last received a Fetch request that showed the follower to have the whole log. */
export function caughtUpAt(s: Acks, follower: number): number | undefined {
    const log = s.partitions.slice(0, 1).flatMap(logRecords);
    return callsFrom(s.calls, follower, 'fetch').findLast(
        ({ offset, received }) => received && !log.some((record) => record.offset >= offset && record.at <= received),
    )?.received;
}
