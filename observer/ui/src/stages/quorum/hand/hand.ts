import type { Hand, MessageText } from '../../../hand/hand';
import { nameOf, type Message as Held } from '../../../hand/state';
import { list, many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import { Purpose, type Message } from '../../../wire/gen/quorum_pb';
import { valuesIn, type Request } from '../quorum';
import { puzzles } from './puzzles';
import {
    isWaiting,
    missedWrite,
    newestOf,
    reader,
    readsOf,
    register,
    requestsOf,
    type Register,
    type State,
} from './register';

function describeRequest(h: Happening, s: State, request: Request): string | undefined {
    const { write, needed, values } = request;
    const value = newestOf(s.stage, values);
    switch (h.type) {
        case 'quorum.Asked':
            return write
                ? `The writer sent ${value} to all replicas, and waits for ${many(needed, 'acknowledgment')}.`
                : `The reader asked all replicas, and waits for ${many(needed, 'reply', 'replies')}.`;
        case 'quorum.Confirmed':
            return `The write quorum is complete, so ${value} is acknowledged.`;
        case 'quorum.Answered':
            if (values.length > 1)
                return `The read found ${list([...values])} as siblings, because the writer forgot its earlier writes when it restarted.`;
            return missedWrite(s.stage, request)
                ? `No replica in the read quorum had the last acknowledged write, so the read returned ${value}. This is a stale read.`
                : `The read returned ${value}, the newest value in its quorum.`;
        case 'quorum.Failed':
            return write ? `The write of ${value} timed out, so the client got an error.` : 'The read timed out.';
        default:
            return undefined;
    }
}

function describe(h: Happening, s: State, before: State): string | undefined {
    const name = nameOf(s, h.node);
    const { w, r, repairs, stored } = s.stage;
    if (w !== before.stage.w) return `The next write will wait for ${many(w, 'replica')}.`;
    if (r !== before.stage.r) return `The next read will wait for ${many(r, 'replica')}.`;
    if (repairs !== before.stage.repairs) return `Read repair is now ${repairs ? 'on' : 'off'}.`;
    const { event, delivery } = s.commands.at(-1) ?? {};
    if (
        event === h.ordinal &&
        delivery?.how === '--drop' &&
        delivery.message.from === reader &&
        !isWaiting(s.stage, reader)
    )
        return `The last read’s leftover message to ${nameOf(s, delivery.message.to)} was dropped.`;
    const request = requestsOf(s.stage).findLast(({ event }) => event === h.ordinal);
    if (request) return describeRequest(h, s, request);
    const kind = h.message?.$typeName === 'quorum.Message' ? (h.message as Message).kind : undefined;
    if (h.body === 'receive' && kind?.case === 'store')
        return stored[h.node] === before.stage.stored[h.node]
            ? `${name} already had ${stored[h.node] ?? 'that value'}.`
            : `${name} stored ${stored[h.node] ?? 'the value'}.`;
    if (h.body !== 'send') return undefined;
    if (kind?.case === 'found') {
        const late = readsOf(s.stage).findLast(({ call }) => call === Number(kind.value.call))?.finishedAt;
        return `${name} replied with ${newestOf(s.stage, valuesIn(kind.value.versions))}${late ? ', but that read had already finished' : ''}.`;
    }
    return kind?.case === 'store' && kind.value.purpose === Purpose.REPAIR
        ? `The replies differ, so the reader writes ${newestOf(s.stage, valuesIn(kind.value.versions))} back. This is read repair.`
        : undefined;
}

function message({ sent, from, to, kind: name }: Held, { stage }: State): MessageText {
    const kind = (sent?.message as Message | undefined)?.kind;
    const current = ['The replica has', stage.stored[to] ?? 'nothing'] as const;
    if (kind?.case === 'store') {
        const value = newestOf(stage, valuesIn(kind.value.versions));
        const repairs = kind.value.purpose === Purpose.REPAIR;
        return {
            label: repairs ? `Repair ${value}` : value,
            name: repairs ? 'Read repair' : 'Write',
            rows: [['Value', value], current],
        };
    }
    if (kind?.case !== 'fetch') return { label: name, name, rows: [] };
    const reads = readsOf(stage);
    const index = reads.findLastIndex((read) => read.coordinator === from && read.call === Number(kind.value.call));
    const state = reads[index]?.finishedAt ? 'finished, so this reply will not count' : 'waiting for replies';
    return { label: `Read ${index + 1}`, name: 'Read', rows: [['The read is', state], current] };
}

export default { reducer: register, puzzles, explain: describe, message } satisfies Hand<Register>;
