// Remembers the requests that the learner sent to the replicas, and the messages that carried their values.
import { extend } from '../../../hand/extend';
import type { Row } from '../../../hand/lanes';
import { isRunning, type Command, type HandState } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import { Way, type Answered, type Asked, type Kept, type Message, type Refused } from '../../../wire/gen/cap_pb';
import { isCut, type Cuts } from '../../shared/links';
import { cap, type Cap } from '../cap';
import { describeMessage } from '../messages';
import { palette } from '../scene';

export interface Operation {
    began: number; // This and `ended` are event numbers.
    ended: number; // Zero while the request waits.
    node: number;
    call: bigint;
    write: boolean;
    value: string; // What was written or read.
    hue: string; // The color of a write's value.
    restores: boolean; // This write restores the initial value before the learner's moves are repeated.
    failed: boolean;
    refused?: boolean; // The replica returned an error. A request also fails if its replica crashes.
    consistent: boolean; // Whether the store was in CP mode.
    cuts: Cuts;
    local: string; // For a read, the replica's value at the start. For a write, the value that it replaced there.
    replaced?: number | undefined; // When the write of that replaced value began.
    storedAt: readonly number[]; // The replicas that have ever stored a write's value.
}

interface Added {
    operations: readonly Operation[];
    messages: readonly Row[];
    sent: Readonly<Record<number, string>>; // The label of each query and value that was sent, by its send event.
    sources: Readonly<Record<number, number | undefined>>; // When the write that each replica holds began.
    changed: number; // The latest event that changed a replica's value.
}
export type Operations = Cap & Added;
export type State = HandState<Operations>;

export const replicas = [1, 2, 3];
export const links = [
    [1, 2],
    [1, 3],
    [2, 3],
] as const;
const key = 'x';
const places = ['park', 'zoo', 'cafe', 'beach', 'museum', 'pier', 'mall', 'gym'];
const utf8 = new TextDecoder();

export const valueAt = (s: Cap, node: number): string => s.held[node]?.[key] ?? '';
export const agree = (s: Cap): boolean => replicas.every((node) => valueAt(s, node) === valueAt(s, 1));
export const isConsistent = (s: Cap): boolean => s.stores[0]?.mode === Way.SURE;
export const writesOf = (s: Operations): Operation[] => s.operations.filter((one) => one.write);
/** Repeated moves write the same values again, so a value belongs to its latest write before a given event. */
export const writeOf = (s: Operations, value: string, before = Infinity): Operation | undefined =>
    s.operations.findLast((one) => one.write && one.value === value && one.began < before);
export const hueOf = (s: Operations, value = ''): string => writeOf(s, value)?.hue ?? 'var(--k-request)';
export const hasSucceeded = (one: Operation): boolean => one.ended > 0 && !one.failed;
export const waitingAt = (s: Operations, node: number): Operation | undefined =>
    s.operations.find((one) => one.node === node && one.ended === 0);

export const hasQuorum = (s: State, node: number): boolean =>
    replicas.some((peer) => peer !== node && isRunning(s, peer) && !isCut(s.stage.cuts, node, peer));

const isWrite = ({ verb }: Command<Operations>): boolean =>
    verb.case === 'do' && verb.value.words[0]?.toUpperCase() === 'SET';
export const setsMode = ({ verb }: Command<Operations>): boolean =>
    verb.case === 'set' && verb.value.settings.some((pair) => ['mode', 'way'].includes(pair.split('=')[0] ?? ''));
export const changedLinks = (s: Cap, before: Cap): (typeof links)[number][] =>
    links.filter(([a, b]) => isCut(s.cuts, a, b) !== isCut(before.cuts, a, b));

/** Returns an unused value. Commands are counted, because a quick click may precede the last write's event. */
export function nextValue({ commands }: State): string {
    const n = new Set([places[0], ...commands.filter(isWrite).map(({ line }) => line.split(' ').at(-1))]).size;
    return `${places[n % places.length] ?? ''}${n < places.length ? '' : Math.floor(n / places.length) + 1}`;
}

/** Whether a write began after that of the value read had finished, and was acknowledged before the read began. */
export function isStale(s: Operations, read: Operation): boolean {
    const source = writeOf(s, read.value, read.ended);
    return (
        source !== undefined &&
        hasSucceeded(source) &&
        hasSucceeded(read) &&
        writesOf(s).some((later) => hasSucceeded(later) && later.began > source.ended && later.ended < read.began)
    );
}

/** Whether a write was acknowledged, and no writer who had seen it has replaced it. */
export const shouldSurvive = (s: Operations, one: Operation): boolean =>
    hasSucceeded(one) && !s.operations.some(({ replaced }) => replaced === one.began);

export const discardedWrites = (s: Operations): Operation[] =>
    writesOf(s).filter((one) => shouldSurvive(s, one) && !replicas.some((node) => s.sources[node] === one.began));

export function responseTo(s: Operations, one: Operation): { text: string; tone?: 'good' | 'bad' } {
    if (!one.ended) return { text: 'waiting' };
    if (one.failed) return { text: one.refused ? 'error' : 'no response', tone: 'bad' };
    if (one.write)
        return discardedWrites(s).includes(one) ? { text: 'OK, then lost', tone: 'bad' } : { text: 'OK', tone: 'good' };
    return isStale(s, one) ? { text: `“${one.value}”, stale`, tone: 'bad' } : { text: `“${one.value}”`, tone: 'good' };
}

export const write =
    (node: number, value?: string) =>
    (s: State): string =>
        `do n${node} ask SET ${key} ${value ?? nextValue(s)}`;
export const read = (node: number): string => `do n${node} ask GET ${key}`;
export const timeout = (node: number): string => `do n${node} timeout`;
export const resend = (node: number): string => `do n${node} sync`;
export const cut = (a: number, b: number): string => `link n${a} n${b} --cut`;
export const heal = (a: number, b: number): string => `link n${a} n${b} --no-cut`;
/** A replica reads its mode only when it starts. The links heal first, so that the replicas catch up, because a
 * quorum could miss a write that AP has left on one replica. */
export const restartAs = (mode: 'always' | 'sure'): string[] => ['heal', `set n1-n3 mode=${mode}`, 'restart n1-n3'];

function update(
    s: Operations,
    matches: (one: Operation) => boolean,
    change: (one: Operation) => Partial<Operation>,
): Pick<Added, 'operations'> {
    return { operations: s.operations.map((one) => (matches(one) ? { ...one, ...change(one) } : one)) };
}

/** Chooses a color for a new value that no other replica shows, so that replicas which differ also look different. */
function freeHue(s: Operations, node: number): string {
    const taken = replicas.map((one) => hueOf(s, valueAt(s, one)));
    return palette.find((hue) => !taken.includes(hue)) ?? hueOf(s, valueAt(s, node));
}

function onAsked(s: Operations, h: Happening, { call, saves, value }: Asked): Partial<Added> {
    const request = { began: h.ordinal, ended: 0, node: h.node, call, write: saves, value: utf8.decode(value) };
    const context = { consistent: isConsistent(s), cuts: s.cuts, local: valueAt(s, h.node) };
    const isFirstInMode = s.operations.at(-1)?.consistent !== context.consistent;
    const restores = saves && isFirstInMode && writeOf(s, request.value) !== undefined;
    const hue = restores ? hueOf(s, request.value) : freeHue(s, h.node);
    return { operations: [...s.operations, { ...request, ...context, hue, restores, failed: false, storedAt: [] }] };
}

function onKept(s: Operations, h: Happening, { from }: Kept, before: Operations): Partial<Added> {
    const source = writeOf(s, valueAt(s, h.node));
    const stored = (one: Operation): Partial<Operation> => ({
        storedAt: [...new Set([...one.storedAt, h.node])],
        local: from === h.node ? valueAt(before, h.node) : one.local,
        replaced: from === h.node ? s.sources[h.node] : one.replaced,
    });
    // A value that has arrived counts as ignored until the replica reports that it has stored it.
    const arrival = s.messages.findLast(
        ({ node, message }) => node === h.node && message?.from === from && !message.lost,
    );
    const messages = s.messages.map((row) =>
        row === arrival ? { ...row, title: `stores “${valueAt(s, h.node)}”` } : row,
    );
    const sources = { ...s.sources, [h.node]: source?.began };
    return from === 0 ? {} : { changed: h.ordinal, sources, messages, ...update(s, (one) => one === source, stored) };
}

export const kindOf = (h: Happening): Message['kind'] | undefined =>
    h.message?.$typeName === 'cap.Message' ? (h.message as Message).kind : undefined;

export const messageHue = (s: Operations, h: Happening): string =>
    hueOf(s, kindOf(h) && describeMessage(h.message as Message)?.value);

export function labelOf(h: Happening): string | undefined {
    const kind = kindOf(h);
    if (kind?.case === 'ask') return 'query';
    return kind?.case === 'news' || kind?.case === 'found' ? `“${utf8.decode(kind.value.copy?.value)}”` : undefined;
}

function linkRow(s: Cap, event: number, [a, b]: readonly [number, number]): Row {
    return isCut(s.cuts, a, b)
        ? { event, node: 0, title: `Link ${a}–${b} is cut`, tone: 'bad' }
        : { event, node: 0, title: `Link ${a}–${b} is healed`, tone: 'good' };
}

/** Returns the row of a message. An acknowledgment is drawn only if a request is waiting for it. */
function messageRow(s: Operations, h: Happening): Row | undefined {
    const { body } = h.event;
    const kind = kindOf(h);
    if (body.case === 'drop') {
        const message = { from: h.node, send: h.cause, lost: true };
        return s.sent[h.cause] ? { event: h.ordinal, node: body.value.to, title: '', message } : undefined;
    }
    if (body.case !== 'receive' || !kind) return undefined;
    const row = {
        event: h.ordinal,
        node: h.node,
        tone: 'faint',
        message: { from: body.value.from, send: h.cause, hue: messageHue(s, h) },
    } as const;
    if (kind.case === 'ask') return { ...row, title: 'query' };
    if (kind.case === 'have') return waitingAt(s, h.node) && { ...row, title: 'ack' };
    if (kind.case !== 'news' && kind.case !== 'found') return undefined;
    const value = utf8.decode(kind.value.copy?.value);
    if (kind.case === 'found') return { ...row, title: `reply “${value}”` };
    return value === valueAt(s, h.node) ? undefined : { ...row, title: `ignores “${value}”` };
}

function apply(s: Operations, h: Happening, before: Operations): Partial<Operations> | undefined {
    const { body } = h.event;
    if (body.case === 'exit') {
        const { node } = body.value;
        const fail = (): Partial<Operation> => ({ ended: h.ordinal, failed: true });
        return update(s, (one) => one.node === node && !one.ended, fail);
    }
    if (body.case === 'operator')
        return { messages: [...s.messages, ...changedLinks(s, before).map((link) => linkRow(s, h.ordinal, link))] };
    const label = body.case === 'send' && labelOf(h);
    if (label) return { sent: { ...s.sent, [h.ordinal]: label } };
    const row = messageRow(s, h);
    if (row) return { messages: [...s.messages, row] };
    if (body.case !== 'trace' || utf8.decode((h.message as Asked | undefined)?.key) !== key) return undefined;
    if (h.type === 'cap.Asked') return onAsked(s, h, h.message as Asked);
    if (h.type === 'cap.Kept') return onKept(s, h, h.message as Kept, before);
    const isThis = (one: Operation): boolean =>
        one.node === h.node && !one.ended && one.call === (h.message as Answered | Refused).call;
    if (h.type === 'cap.Refused') return update(s, isThis, () => ({ ended: h.ordinal, failed: true, refused: true }));
    if (h.type !== 'cap.Answered') return undefined;
    return update(s, isThis, () => ({ ended: h.ordinal, value: utf8.decode((h.message as Answered).value) }));
}

export const operations = extend<Cap, Added>(cap, {
    kinds: ['cap.Asked', 'cap.Answered'],
    initial: { operations: [], messages: [], sent: {}, sources: {}, changed: 0 },
    apply,
});
