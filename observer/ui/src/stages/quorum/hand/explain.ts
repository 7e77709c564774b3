// Says what each event did to a request or to a replica.
import type { Account, Explanation } from '../../../hand/account';
import { nameOf } from '../../../hand/state';
import { list, many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import { Purpose, type Message } from '../../../wire/gen/quorum_pb';
import { valuesIn, type Request } from '../quorum';
import {
    hueOf,
    isWaiting,
    missedWrite,
    newestOf,
    quorumOf,
    reader,
    replicas,
    requestsOf,
    writer,
    type State,
} from './register';

function explainRead(s: State, read: Request): Account {
    const value = newestOf(s.stage, read.values);
    if (read.values.length > 1)
        return {
            headline: 'Siblings',
            text: `The read found ${list([...read.values])}, because the writer forgot its earlier writes when it restarted.`,
        };
    const missed = missedWrite(s.stage, read);
    return missed
        ? {
              headline: 'Stale read',
              tone: 'bad',
              text: `The read returned ${value}, because no replica in its quorum had ${missed.values.join()}.`,
          }
        : { headline: `Returned ${value}`, tone: 'good', text: `The newest value in the read quorum was ${value}.` };
}

function explainRequest(h: Happening, s: State, request: Request): Account | undefined {
    const { write, needed, values, counted } = request;
    const value = newestOf(s.stage, values);
    const quorum = write ? many(needed, 'acknowledgment') : many(needed, 'reply', 'replies');
    switch (h.type) {
        case 'quorum.Asked':
            return {
                headline: 'Waiting',
                text: `The ${write ? `writer sent ${value} to` : 'reader queried'} all replicas, and needs ${quorum}.`,
            };
        case 'quorum.Confirmed':
            return {
                headline: 'Acknowledged',
                tone: 'good',
                text: `The write of ${value} succeeded, because W = ${many(needed, 'replica')} stored it.`,
            };
        case 'quorum.Answered':
            return explainRead(s, request);
        case 'quorum.Failed':
            return {
                headline: 'Failed',
                tone: 'bad',
                text: write
                    ? `The write of ${value} needed ${quorum}, but it got ${counted.length}.`
                    : 'The read timed out.',
            };
        default:
            return undefined;
    }
}

/** A reply that completes its quorum needs no reason, because the request's outcome follows it. */
function explainReply(s: State, from: number, request: Request | undefined): Account {
    if (!request) return {};
    const [at, name, count] = [`n${request.coordinator}`, nameOf(s, from), quorumOf(request).length];
    if (request.finishedAt)
        return { at, headline: 'Not counted', text: `${name} replied after that request had finished.` };
    const missing = many(request.needed - count, 'more reply', 'more replies');
    return count < request.needed
        ? { at, headline: `${count} of ${request.needed}`, text: `${nameOf(s, request.coordinator)} needs ${missing}.` }
        : {};
}

function explainArrival(s: State, from: number, to: number, { kind }: Message): Explanation {
    if (kind.case === 'store' || kind.case === 'fetch') {
        if (replicas.includes(from)) return undefined; // A command from a terminal can make a replica the coordinator.
        const label = kind.case === 'store' ? newestOf(s.stage, valuesIn(kind.value.versions)) : 'read';
        return { trips: [{ from: `n${from}`, to: `n${to}`, label, hue: hueOf(from), step: 'request', halfway: true }] };
    }
    if (kind.case !== 'found' && kind.case !== 'done') return undefined;
    const label =
        kind.case === 'found'
            ? newestOf(s.stage, valuesIn(kind.value.versions))
            : kind.value.refused
              ? 'refused'
              : 'ack';
    const request = requestsOf(s.stage).findLast(
        ({ coordinator, call }) => coordinator === to && call === Number(kind.value.call),
    );
    return {
        ...explainReply(s, from, request),
        trips: [{ from: `n${from}`, to: `n${to}`, label, hue: hueOf(to), step: 'reply' }],
    };
}

function explainSend(s: State, node: number, { kind }: Message): Explanation {
    if (kind.case !== 'found' && kind.case !== 'store') return undefined;
    const [at, value] = [`n${node}`, newestOf(s.stage, valuesIn(kind.value.versions))];
    if (kind.case === 'found') return { at, text: `${nameOf(s, node)} replied with ${value}.` };
    return kind.value.purpose === Purpose.REPAIR
        ? { at, headline: 'Read repair', text: `The replies differ, so the reader first writes ${value} back.` }
        : undefined;
}

function explainLoss(h: Happening, s: State): Explanation {
    const lost = s.lost.find(({ event }) => event === h.ordinal);
    if (!lost) return undefined;
    const { from, to, kind } = lost;
    if (kind === 'Fetch' && !isWaiting(s.stage, reader))
        return `The previous read had finished, so its request to ${nameOf(s, to)} was dropped.`;
    return {
        text: `The message from ${nameOf(s, from)} to ${nameOf(s, to)} was lost.`,
        trips: [{ from: `n${from}`, to: `n${to}`, label: 'lost', lost: true }],
    };
}

export function explain(h: Happening, s: State, before: State): Explanation {
    const { w, r, repairs, stored } = s.stage;
    const [at, { body }] = [`n${h.node}`, h.event];
    if (w !== before.stage.w) return { at: `n${writer}`, text: `The next write will wait for ${many(w, 'replica')}.` };
    if (r !== before.stage.r) return { at: `n${reader}`, text: `The next read will wait for ${many(r, 'replica')}.` };
    if (repairs !== before.stage.repairs) return `Read repair is now ${repairs ? 'on' : 'off'}.`;
    if (body.case === 'operator') return explainLoss(h, s);
    if (body.case === 'held')
        return {
            trips: [
                {
                    from: at,
                    to: `link ${h.node} ${body.value.to}`,
                    label: 'sent',
                    hue: hueOf(h.node),
                    step: 'send',
                    held: true,
                },
            ],
        };
    if (h.type === 'quorum.Stored') {
        const isNew = stored[h.node] !== before.stage.stored[h.node];
        return {
            at,
            text: `${nameOf(s, h.node)} ${isNew ? 'stored' : 'already had'} ${stored[h.node] ?? 'the value'}.`,
        };
    }
    const request = requestsOf(s.stage).findLast(({ event }) => event === h.ordinal);
    const outcome = request && explainRequest(h, s, request);
    if (outcome) return { ...outcome, at };
    if (h.message?.$typeName !== 'quorum.Message') return undefined;
    if (body.case === 'receive') return explainArrival(s, body.value.from, h.node, h.message as Message);
    return body.case === 'send' ? explainSend(s, h.node, h.message as Message) : undefined;
}
