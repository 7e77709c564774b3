// The state and the moves of a consumer group by hand.
import { extend } from '../../../hand/extend';
import { isRunning, type HandState } from '../../../hand/state';
import { doneBy } from '../../../model/commands';
import type { Happening } from '../../../model/happening';
import { isDead } from '../../../model/processes';
import type { GaveBack } from '../../../wire/gen/consumer_pb';
import { Group_State as Phase, Member_What as What, type Member as MemberEvent } from '../../../wire/gen/kafka_pb';
import { findProgress, type Session } from '../../kafka/groups';
import { broker, clientOf, clientsAreReady, producer, withClients, type Clients } from '../../kafka/hand/clients';
import { keyColor } from '../../kafka/partition/layout';
import { logEndOffset, topics, type ConsumedRecord, type Topics } from '../../kafka/topics';

export const strategies = ['eager', 'cooperative'] as const;
type Strategy = (typeof strategies)[number];
export const strategyOf = ({ cooperative }: Groups): Strategy => (cooperative ? 'cooperative' : 'eager');

/** Each partition's reader and lag during one step, or during one phase of a rebalance. */
export interface Period {
    cause: 'start' | 'step' | 'crash' | 'pause' | 'switch' | 'revoke' | 'resume';
    during: Strategy | false; // The kind of rebalance that was waiting for a member.
    event: number;
    readers: readonly number[]; // 0 if nobody can read the partition.
    lags: readonly number[];
}

interface Membership {
    joined: Readonly<Record<number, boolean>>; // Whether each running consumer has been told to join.
    departed: readonly string[]; // The member IDs that have left. A restarted coordinator may list them again.
    crashes: readonly { node: number; event: number }[];
    autoCommits: boolean;
    cooperative: boolean;
    switching: boolean; // The latest rebalance only changed the strategy.
    revoked: Partial<Record<Strategy, readonly number[]>>; // The partitions given up in the latest rebalance of each kind.
    reached: readonly number[]; // The position of each partition's latest reader.
    history: readonly Period[];
}

export type Groups = Topics & Clients & Membership;
export type State = HandState<Groups>;

export const consumers = [3, 4, 5];
export const partitions = [0, 1];
const [strategySetting, cooperativeStrategy] = ['partition_assignment_strategy', 'cooperative-sticky'];

function trackConsumers(s: Groups, h: Happening): Groups {
    const { body } = h.event;
    if (body.case === 'exit') {
        const { node } = body.value;
        return {
            ...s,
            switching: false,
            joined: { ...s.joined, [node]: false },
            crashes: [...s.crashes, { node, event: h.ordinal }],
        };
    }
    const change = h.type === 'kafka.Member' ? (h.message as MemberEvent) : undefined;
    if (change?.what === What.LEFT) return { ...s, departed: [...s.departed, change.member] };
    const settings = body.case === 'operator' ? doneBy(body.value).settings : [];
    const commits = settings.find(({ key }) => key === 'enable_auto_commit');
    if (commits) return { ...s, autoCommits: commits.value === 'true' };
    const strategy = settings.find(({ key }) => key === strategySetting);
    if (strategy) return { ...s, switching: true, cooperative: strategy.value === cooperativeStrategy };
    const verb = body.case === 'order' ? body.value.verb : '';
    const kind = strategyOf(s);
    if (h.type === 'consumer.GaveBack' && !s.switching) {
        const given = new Set(s.revoked[kind]).add((h.message as GaveBack).partition);
        return { ...s, revoked: { ...s.revoked, [kind]: [...given] } };
    }
    const revoked = s.groups.all[0]?.state === Phase.STABLE ? { ...s.revoked, [kind]: [] } : s.revoked;
    if (verb === 'expire') return { ...s, switching: false, revoked };
    if (verb !== 'join' && verb !== 'leave') return s;
    const joined = { ...s.joined, [h.node]: verb === 'join' };
    const isPartOfSwitch = s.switching && verb === 'leave' && Object.values(joined).includes(true);
    return isPartOfSwitch ? { ...s, joined } : { ...s, switching: false, revoked, joined };
}

function startsStep({ event: { body } }: Happening): boolean {
    const verb = body.case === 'operator' && !body.value.automatic ? body.value.command?.verb : undefined;
    return verb?.case === 'do' && verb.value.verb === 'send-to' && verb.value.words[0] === '0';
}

function trackLag(s: Groups, h: Happening): Groups {
    const isUp = (node: number): boolean => s.members[node]?.life === 'running';
    const positionOf = (node: number, p: number): number | undefined => s.clients[node]?.positions[p];
    const readers = partitions.map(
        (p) => consumers.find((node) => isUp(broker) && isUp(node) && positionOf(node, p) !== undefined) ?? 0,
    );
    const reached = readers.map((node, p) => positionOf(node, p) ?? s.reached[p] ?? 0);
    const lags = reached.map((position, p) => endOf({ stage: s }, p) - position);
    const last = s.history.at(-1);
    const newReader = readers.find((node, p) => node !== (last?.readers[p] ?? 0));
    const hasStalled = last?.readers.some((node) => node && !isUp(node));
    const stop = h.body === 'exit' ? 'crash' : hasStalled ? 'pause' : 'revoke';
    const start = s.history.length > 1 ? 'resume' : 'start';
    const switching = s.switching && !hasStalled;
    const change = switching ? 'switch' : newReader ? start : stop;
    const cause = startsStep(h) ? 'step' : newReader !== undefined && change !== last?.cause && change;
    const isWaiting = s.groups.all[0]?.state === Phase.PREPARING;
    const during = isWaiting && strategyOf(s);
    if (cause)
        return {
            ...s,
            switching,
            reached,
            history: [...s.history, { cause, during, event: h.ordinal, readers, lags }],
        };
    return { ...s, reached, history: last ? s.history.with(-1, { ...last, readers, lags }) : [] };
}

export const reducer = extend<Topics & Clients, Membership>(withClients(topics), {
    kinds: ['order'],
    initial: {
        joined: {},
        departed: [],
        crashes: [],
        autoCommits: false,
        cooperative: false,
        switching: false,
        revoked: {},
        reached: [],
        history: [],
    },
    apply: (s, h) => trackLag(trackConsumers(s, h), h),
});

export const shortName = (node: number): string => (node ? `C${consumers.indexOf(node) + 1}` : 'external');
export const hueOf = (node = 0): string => (node ? keyColor(consumers.indexOf(node)) : 'var(--fault)');
export const partitionList = (list: readonly number[]): string => list.map((p) => `P${p}`).join(', ') || 'none';
export const lagOf = (s: State, partition: number): number => s.stage.history.at(-1)?.lags[partition] ?? 0;

/** Whether a member that can still work had a partition in the latest assignment. */
export const hasHealthyOwner = (s: State): boolean =>
    membersOf(s).some(({ silent, partitions }) => !silent && partitions.length > 0);

/** How much the total lag grew in the latest step that ran while a rebalance of this kind was waiting. Without a healthy
 * owner, nothing is read under either strategy, so such a step does not count. */
export function lagAddedDuring({ stage: { history }, commands }: State, strategy: Strategy): number | undefined {
    const index = history.findLastIndex(
        ({ cause, during, event }) =>
            cause === 'step' &&
            during === strategy &&
            commands.some((command) => command.event === event && hasHealthyOwner(command.before)),
    );
    const totalAt = (i: number): number => history[i]?.lags.reduce((sum, lag) => sum + lag) ?? 0;
    return index < 0 ? undefined : Math.max(0, totalAt(index) - totalAt(index - 1));
}

export const phaseOf = (s: State): Phase => s.stage.groups.all[0]?.state ?? Phase.EMPTY;
export const generationOf = (s: State): number => s.stage.groups.all[0]?.generation ?? 0;
export const hasJoined = (s: State, node: number): boolean => !!s.stage.joined[node];

export type Member = Session & { node: number; crashed: boolean; silent: boolean };

export const membersOf = (s: State): Member[] =>
    (s.stage.groups.all[0]?.sessions ?? []).map((session) => {
        const node = consumers.find((one) => s.stage.members[one]?.name === session.client) ?? 0;
        const crashed = s.stage.crashes.some((crash) => crash.node === node && crash.event > session.event);
        const hasLeft = !hasJoined(s, node) || s.stage.departed.includes(session.id);
        return { ...session, node, crashed, silent: crashed || hasLeft || !isRunning(s, node) };
    });
export const silentSessions = (s: State): Member[] => membersOf(s).filter(({ silent }) => silent);

/** The next offset in each partition that the consumer believes it owns. */
export const positionsOf = (s: State, node: number): Readonly<Record<number, number>> =>
    isDead(s.cluster.processes[node]?.life) || s.cluster.processes[node]?.life === 'starting'
        ? {}
        : clientOf(s, node).positions;
export const ownedBy = (s: State, node: number): number[] => Object.keys(positionsOf(s, node)).map(Number);
export const ownerOf = (s: State, partition: number): number | undefined =>
    consumers.find((node) => isRunning(s, node) && ownedBy(s, node).includes(partition));

export function committedIn(s: State, partition: number): number {
    const [group] = s.stage.groups.all;
    return Math.max(0, (group && findProgress(group, 'clicks', partition)?.committedOffset) ?? 0);
}

export function endOf(s: Pick<State, 'stage'>, partition: number): number {
    const p = s.stage.partitions[partition];
    return p ? logEndOffset(p) : 0;
}

export const readsOf = (s: State, { partition, offset }: { partition: number; offset: number }): ConsumedRecord[] =>
    s.stage.consumed.filter((read) => read.partition === partition && read.offset === offset);

/** Whether every running member has its assignment in the current generation. */
export function isStable(s: State): boolean {
    const members = membersOf(s);
    const hasAssignment = (node: number): boolean => {
        const session = members.findLast((one) => one.node === node && !one.silent);
        return session?.generation === generationOf(s) && session.partitions.join() === ownedBy(s, node).join();
    };
    return (
        phaseOf(s) === Phase.STABLE &&
        // The first half of a cooperative rebalance leaves a partition without an owner.
        members.flatMap((member) => member.partitions).length >= partitions.length &&
        consumers.filter((node) => isRunning(s, node) && hasJoined(s, node)).every(hasAssignment)
    );
}

export const isBlocked = (s: State): boolean => phaseOf(s) !== Phase.STABLE && silentSessions(s).length > 0;

export function isSettled(s: State): boolean {
    if (!isRunning(s, broker)) return true;
    const before = s.commands.at(-1)?.before ?? s;
    const mustRejoin = before.stage.cooperative !== s.stage.cooperative && isStable(before);
    if (mustRejoin && generationOf(before) === generationOf(s)) return false;
    if (s.stage.switching && silentSessions(s).length > 0) return false; // The other members are still leaving.
    const hasRevoked = s.stage.cooperative || partitions.every((partition) => !ownerOf(s, partition));
    const isEmpty = phaseOf(s) === Phase.EMPTY && !consumers.some((node) => isRunning(s, node) && hasJoined(s, node));
    return clientsAreReady(s) && (isStable(s) || (hasRevoked && (isBlocked(s) || isEmpty)));
}

export const join = (node: number): string => `do n${node} join`;
export const leave = (node: number): string => `do n${node} leave`;
export const commit = (node: number): string => `do n${node} commit`;
export const poll = (node: number, partition: number): string => `do n${node} poll ${partition}`;
export const expire = (node: number): string => `do n${broker} expire analytics n${node}`;
const setOnConsumers = `set ${consumers.map((node) => `n${node}`).join()}`;
export const autoCommit = `${setOnConsumers} enable_auto_commit=true auto_commit_interval_ms=0`;
export const setCooperative = (cooperative: boolean): string =>
    `${setOnConsumers} ${strategySetting}=${cooperative ? cooperativeStrategy : 'range'}`;

/** All members must agree on the strategy, so the group starts again with one member. */
export const switchStrategy = (s: State): string[] => [
    setCooperative(!s.stage.cooperative),
    ...consumers
        .filter((node) => hasJoined(s, node))
        .slice(1)
        .map(leave),
];

export const recordsMax = 30; // A longer log would not fit on the board.
export const isFull = (s: State): boolean => partitions.some((p) => endOf(s, p) >= recordsMax);

/** The producer appends a record to each partition, and each consumer processes one from its longest backlog. */
export function step(s: State): string[] | undefined {
    if (isFull(s) || !isRunning(s, broker) || !isSettled(s)) return undefined;
    const polls = consumers.flatMap((node) =>
        partitions
            .filter((p) => ownerOf(s, p) === node && lagOf(s, p) > 0)
            .sort((a, b) => lagOf(s, b) - lagOf(s, a))
            .slice(0, 1)
            .map((p) => poll(node, p)),
    );
    return [...partitions.map((p) => `do n${producer} send-to ${p} - click`), ...polls];
}
