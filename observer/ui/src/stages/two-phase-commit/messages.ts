// Builds the labels for the messages of two-phase commit.
import type { Question } from '../../wire/gen/event_pb';
import { Choice, Verb, type Message, type Operation } from '../../wire/gen/twopc_pb';

export interface MessageDetails {
    transaction: number; // 0 for a client's request
    kind: 'work' | 'prepare' | 'vote' | 'decision' | 'inquiry' | 'ack';
    label: string;
    writes?: boolean;
    aborts?: boolean; // True for a "no" vote or an abort decision.
    amount?: number; // the amount that the request adds to a balance
}

const utf8 = new TextDecoder();
const votes: Record<Choice, string> = { [Choice.NO]: 'VOTE NO', [Choice.YES]: 'VOTE YES', [Choice.READ]: 'READ ONLY' };
const colors = { work: 'request', prepare: 'vote', vote: 'data', inquiry: 'vote', decision: 'data', ack: 'data' };

export const messageColor = ({ kind, aborts }: MessageDetails): string =>
    aborts ? 'var(--fault)' : `var(--k-${colors[kind]})`;

function describeWork(transaction: number, operation: Operation | undefined): MessageDetails {
    const label = `${operation?.verb === Verb.GET ? 'read' : 'write'} ${utf8.decode(operation?.key)}`;
    const amount = operation?.verb === Verb.ADD ? { amount: Number(operation.number) } : {};
    return { transaction, kind: 'work', label, writes: operation?.verb !== Verb.GET, ...amount };
}

/** Returns the label and details of a protocol message, or undefined if the picture does not draw that kind of
 * message. */
export function describeMessage({ kind }: Message): MessageDetails | undefined {
    switch (kind.case) {
        case 'work':
            return describeWork(kind.value.transaction, kind.value.operations[0]);
        case 'prepare':
            return { transaction: kind.value.transaction, kind: 'prepare', label: 'PREPARE' };
        case 'vote':
            return {
                transaction: kind.value.transaction,
                kind: 'vote',
                label: votes[kind.value.vote],
                aborts: kind.value.vote === Choice.NO,
            };
        case 'commit':
        case 'abort':
            return {
                transaction: kind.value.transaction,
                kind: 'decision',
                label: kind.case.toUpperCase(),
                aborts: kind.case === 'abort',
            };
        case 'ack':
            return { transaction: kind.value.transaction, kind: 'ack', label: 'ACK' };
        case 'question':
            return { transaction: kind.value.transaction, kind: 'inquiry', label: 'DECISION?' };
        default:
            return undefined;
    }
}

/** Returns the label and amount of a client's INCRBY or DECRBY request. Other requests are not drawn, so it returns
 * undefined for them. */
export function describeRequest(ask: Question): MessageDetails | undefined {
    const words = utf8.decode(ask.body).split('\r\n');
    const [verb = '', key = '', amount = ''] = words.filter((line) => line !== '' && !/^[*$]/.test(line));
    const sign = { INCRBY: 1, DECRBY: -1 }[verb];
    if (ask.answer || !sign) return undefined;
    return { transaction: 0, kind: 'work', label: `write ${key}`, amount: sign * Number(amount) };
}
