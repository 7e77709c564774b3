// The state and the moves of a consumer group by hand.
import { extend } from '../../../hand/extend';
import { isRunning, type HandState } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import { isDead } from '../../../model/processes';
import {
    Group_State as Phase,
    Member_What as What,
    type Group,
    type Member,
    type Plan,
} from '../../../wire/gen/kafka_pb';
import { findProgress } from '../../kafka/groups';
import {
    broker,
    clientOf,
    clientsAreReady,
    countCommands,
    producer,
    withClients,
    type Clients,
} from '../../kafka/hand/clients';
import { logEndOffset, topics, type ConsumedRecord, type Topics } from '../../kafka/topics';

/** A member as the coordinator sees it. A consumer that restarts and joins again has two until the older one expires. */
export interface Session {
    id: string;
    node: number;
    event: number;
    generation: number;
    partitions: readonly number[];
}

interface Membership {
    sessions: readonly Session[];
    stored: readonly Session[]; // The members at the end of the latest rebalance, which a restarted coordinator loads.
    joined: Readonly<Record<number, number>>; // The event at which each running consumer was told to join, or 0.
    readers: readonly (readonly number[])[]; // Each partition's successive readers, with 0 for a pause.
    crashes: readonly { node: number; event: number }[];
}

export type Groups = Topics & Clients & Membership;
export type State = HandState<Groups>;

export const consumers = [3, 4, 5];
export const partitions = [0, 1];

function onMember(s: Groups, h: Happening, { member: id, client, what }: Member): Groups {
    if (what !== What.JOINED) return { ...s, sessions: s.sessions.filter((session) => session.id !== id) };
    if (s.sessions.some((session) => session.id === id)) return s;
    const node = consumers.find((one) => s.members[one]?.name === client) ?? 0;
    return { ...s, sessions: [...s.sessions, { id, node, event: h.ordinal, generation: -1, partitions: [] }] };
}

function onCommand(s: Groups, h: Happening): Groups {
    const { body } = h.event;
    const verb = body.case === 'order' ? body.value.verb : '';
    if (verb !== 'join' && verb !== 'leave') return s;
    return { ...s, joined: { ...s.joined, [h.node]: verb === 'join' ? s.joined[h.node] || h.ordinal : 0 } };
}

function apply(s: Groups, h: Happening): Groups {
    const { body } = h.event;
    if (body.case === 'exit') {
        const { node } = body.value;
        return { ...s, joined: { ...s.joined, [node]: 0 }, crashes: [...s.crashes, { node, event: h.ordinal }] };
    }
    if (body.case === 'start' && h.node === broker) return { ...s, sessions: s.stored };
    if (h.type === 'kafka.Member') return onMember(s, h, h.message as Member);
    if (h.type === 'kafka.Group' && (h.message as Group).state === Phase.EMPTY) return { ...s, stored: [] };
    if (h.type !== 'kafka.Plan') return onCommand(s, h);
    const { member, generation, partitions } = h.message as Plan;
    const sessions = s.sessions.map((one) => (one.id === member ? { ...one, generation, partitions } : one));
    return { ...s, sessions, stored: sessions };
}

function trackReaders(s: Groups): Groups {
    const readers = partitions.map((partition) => {
        const reads = (node: number): boolean =>
            !!s.joined[node] && s.clients[node]?.positions[partition] !== undefined;
        const [past, reader] = [s.readers[partition] ?? [], consumers.find(reads) ?? 0];
        return reader === (past.at(-1) ?? 0) ? past : [...past, reader];
    });
    return { ...s, readers };
}

export const reducer = extend<Topics & Clients, Membership>(withClients(topics), {
    kinds: ['order'],
    initial: { sessions: [], stored: [], joined: {}, readers: [], crashes: [] },
    apply: (s, h) => trackReaders(apply(s, h)),
});

export const phaseOf = (s: State): Phase => s.stage.groups.all[0]?.state ?? Phase.EMPTY;
export const generationOf = (s: State): number => s.stage.groups.all[0]?.generation ?? 0;
export const hasJoined = (s: State, node: number): boolean => !!s.stage.joined[node];

/** The members whose consumers have stopped sending heartbeats. */
export const silentSessions = (s: State): Session[] =>
    s.stage.sessions.filter(({ node, event }) => !isRunning(s, node) || event < (s.stage.joined[node] || Infinity));

/** The next offset in each partition that the consumer believes it owns. */
export const positionsOf = (s: State, node: number): Readonly<Record<number, number>> =>
    isDead(s.cluster.processes[node]?.life) ? {} : clientOf(s, node).positions;
export const ownedBy = (s: State, node: number): number[] => Object.keys(positionsOf(s, node)).map(Number);
export const ownerOf = (s: State, partition: number): number | undefined =>
    consumers.find((node) => isRunning(s, node) && ownedBy(s, node).includes(partition));

export function committedIn(s: State, partition: number): number {
    const [group] = s.stage.groups.all;
    return Math.max(0, (group && findProgress(group, 'clicks', partition)?.committedOffset) ?? 0);
}

export function endOf(s: State, partition: number): number {
    const p = s.stage.partitions[partition];
    return p ? logEndOffset(p) : 0;
}

export const readsOf = (s: State, { partition, offset }: { partition: number; offset: number }): ConsumedRecord[] =>
    s.stage.consumed.filter((read) => read.partition === partition && read.offset === offset);

/** Whether every running member has its assignment in the current generation. */
export function isStable(s: State): boolean {
    const silent = silentSessions(s);
    const hasAssignment = (node: number): boolean => {
        const session = s.stage.sessions.findLast((one) => one.node === node && !silent.includes(one));
        return session?.generation === generationOf(s) && session.partitions.join() === ownedBy(s, node).join();
    };
    return (
        phaseOf(s) === Phase.STABLE &&
        consumers.filter((node) => isRunning(s, node) && hasJoined(s, node)).every(hasAssignment)
    );
}

export function isSettled(s: State): boolean {
    if (!isRunning(s, broker)) return true;
    const unowned = partitions.every((partition) => !ownerOf(s, partition));
    const isBlocked = phaseOf(s) !== Phase.STABLE && silentSessions(s).length > 0;
    const isEmpty = phaseOf(s) === Phase.EMPTY && !consumers.some((node) => isRunning(s, node) && hasJoined(s, node));
    return clientsAreReady(s) && (isStable(s) || (unowned && (isBlocked || isEmpty)));
}

export const join = (node: number): string => `do n${node} join`;
export const leave = (node: number): string => `do n${node} leave`;
export const commit = (node: number): string => `do n${node} commit`;
export const poll = (node: number, partition: number): string => `do n${node} poll ${partition}`;
export const expire = (node: number): string => `do n${broker} expire analytics n${node}`;
export const send = (partition: number) => (s: State) =>
    `do n${producer} send-to ${partition} - ${'xy'[partition]}${3 + countCommands(s, `do n${producer} send-to ${partition} `)}`;
