// Follows one key, which the writer and the reader access through three replicas.
import { extend } from '../../../hand/extend';
import { deliver } from '../../../hand/hand';
import { countGiven, nameOf, type HandState } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import type { Answered, Message, NodeView, Stored } from '../../../wire/gen/quorum_pb';
import { quorum, valuesIn, type Quorum, type Request } from '../quorum';

interface Added {
    stored: Readonly<Record<number, string>>; // The newest value at each replica.
    // The values of each request, by coordinator and number. A replica that has received them may fail to store them.
    received: Readonly<Record<string, readonly string[] | undefined>>;
    repairedReads: readonly number[]; // The final events of the reads that had to wait for a repair.
    // The settings of the writer and the reader. Those of the replicas have no effect.
    w: number;
    r: number;
    repairs: boolean;
}
export type Register = Quorum & Added;
export type State = HandState<Register>;

export const replicas = [1, 2, 3];
export const [writer, reader] = [4, 5];
const key = 'x';
const utf8 = new TextDecoder();

export const requestsOf = (s: Quorum): Request[] => s.requests.filter((request) => request.key === key);
export const writesOf = (s: Quorum): Request[] => requestsOf(s).filter((request) => request.write);
export const readsOf = (s: Quorum): Request[] => requestsOf(s).filter((request) => !request.write);
export const hasSucceeded = (request: Request): boolean => request.finishedAt > 0 && !request.failed;
export const latestAt = (s: Quorum, node: number): Request | undefined =>
    s.requests.findLast((request) => request.coordinator === node);
export const isWaiting = (s: Quorum, node: number): boolean => latestAt(s, node)?.finishedAt === 0;

/** Returns the position of the newest of these values among all writes, counted from 1. */
export const rank = (s: Quorum, values: readonly string[]): number =>
    writesOf(s).findLastIndex((write) => values.includes(write.values[0] ?? '')) + 1;
export const newestOf = (s: Quorum, values: readonly string[]): string =>
    writesOf(s)[rank(s, values) - 1]?.values[0] ?? values[0] ?? 'nothing';

/** The learner's requests, which follow the lab's first write. */
export const historyOf = (s: Quorum): Request[] => requestsOf(s).slice(1);
export const hueOf = (coordinator: number): string => (coordinator === writer ? 'var(--k-data)' : 'var(--k-request)');

/** The replicas whose replies have counted toward the request's quorum. */
export const quorumOf = (request: Request | undefined): readonly number[] =>
    !request || request.finishedAt
        ? (request?.counted ?? [])
        : request.exchanges.filter((one) => one.replyReceivedAt > 0).map(({ node }) => node);

export function replyOf(s: State, request: Request, node: number): string {
    const values = request.exchanges.find((one) => one.node === node)?.values ?? [];
    return `${nameOf(s, node).slice(-1)}: ${request.write ? 'ack' : newestOf(s.stage, values)}`;
}

/** Returns the last write that had been acknowledged when the read began, if the read returned something older. */
export function missedWrite(s: Quorum, read: Request): Request | undefined {
    const write = writesOf(s).findLast((one) => hasSucceeded(one) && one.finishedAt <= read.startedAt);
    return write && hasSucceeded(read) && rank(s, read.values) < rank(s, write.values) ? write : undefined;
}

/** Returns an earlier read that returned a newer value than this one did. */
export const newerEarlierRead = (s: Quorum, read: Request): Request | undefined =>
    readsOf(s).findLast(
        (earlier) =>
            hasSucceeded(read) &&
            hasSucceeded(earlier) &&
            earlier.finishedAt <= read.startedAt &&
            rank(s, earlier.values) > rank(s, read.values),
    );

/** The lab itself wrote v1. */
export const nextValue = (s: State): string => `v${countGiven(s, 'ask', 'SET') + 2}`;
export const write = (s: State): string => `do n${writer} ask SET ${key} ${nextValue(s)}`;
/** A link delivers in order, so the leftover requests of a finished read are dropped to make way for the new ones. */
export function read(s: State): string[] {
    const drops = replicas.flatMap((to) => deliver({ from: reader, to, kind: 'Fetch' }, '--drop')(s) ?? []);
    return [...(isWaiting(s.stage, reader) ? [] : drops), `do n${reader} ask GET ${key}`];
}
export const timeout = (node: number): string => `do n${node} timeout`;
export const setW = (w: number): string => `set n${writer} w=${w}`;
export const setR = (r: number): string => `set n${reader} r=${r}`;
export const setRepair = (on: boolean): string => `set n${reader} read_repair=${on}`;

function withSettings(s: Register, node: number, settings: readonly { key: string; value: string }[]): Partial<Added> {
    const given = (name: string): string | undefined =>
        settings.findLast((one) => one.key.replaceAll('-', '_') === name)?.value;
    if (node === writer) return { w: Number(given('w') ?? s.w) };
    if (node !== reader) return {};
    return { r: Number(given('r') ?? s.r), repairs: (given('read_repair') ?? String(s.repairs)) === 'true' };
}

function apply(s: Register, h: Happening): Partial<Register> | undefined {
    const { body } = h.event;
    const store = (values: readonly string[]): Partial<Register> => ({
        stored: { ...s.stored, [h.node]: newestOf(s, values) },
    });
    if (body.case === 'start') return withSettings(s, h.node, body.value.instances[0]?.settings ?? []);
    if (body.case === 'setting') return withSettings(s, h.node, body.value.settings);
    if (h.type === 'quorum.Answered' && (h.message as Answered).repaired.length > 0)
        return { repairedReads: [...s.repairedReads, h.ordinal] };
    if (h.type === 'quorum.Stored') {
        const { coordinator, call } = h.message as Stored;
        const values = s.received[`${coordinator} ${call}`];
        return values && store([...values, s.stored[h.node] ?? '']);
    }
    if (body.case === 'view') {
        const versions = (h.message as NodeView).keys.find((one) => utf8.decode(one.key) === key)?.versions;
        return versions && store(versions.map(({ value }) => utf8.decode(value)));
    }
    const kind = (h.message as Message | undefined)?.kind;
    if (body.case !== 'receive' || kind?.case !== 'store') return undefined;
    const values = utf8.decode(kind.value.key) === key ? valuesIn(kind.value.versions) : undefined;
    return { received: { ...s.received, [`${body.value.from} ${kind.value.call}`]: values } };
}

export const register = extend<Quorum, Added>(quorum, {
    initial: { stored: {}, received: {}, repairedReads: [], w: 2, r: 2, repairs: false },
    apply,
});
