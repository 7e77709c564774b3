// Tracks the members, assignments and offsets of consumer groups. It uses only the brokers' events, so it also works
// for external consumers. Times are in nanoseconds.
import {
    Group_State as State,
    Member_What as What,
    type Bookmark,
    type Group as GroupEvent,
    type Heard,
    type Member as MemberEvent,
    type Plan,
} from '../../wire/gen/kafka_pb';
import type { Happening } from '../../model/happening';

export interface GroupMember {
    client: string;
    memberId: string; // Assigned by the group coordinator.
    joinedAt: number; // When the member last joined or rejoined.
    heartbeatAt: number; // When the member's latest heartbeat arrived, or 0 if none has arrived since it joined.
    heartbeats: readonly number[]; // When its recent heartbeats arrived, including those before it rejoined.
    leaveReason: What | undefined; // Undefined while the member is in the group.
    leftAt: number;
    assignment: readonly { topic: string; partition: number }[];
    // The group generation (rebalance number) in which the member got its partitions, or -1 before its first
    // assignment.
    generation: number;
    event: number;
}

/** A period in which one consumer fetched from a partition without a pause. It starts at `ns` and `offset`. */
export interface FetchPeriod {
    client: string;
    ns: number;
    offset: number;
    event: number;
    pauseNs: number; // How long records had been waiting when the period started.
}

/** A group's progress in one partition. */
export interface PartitionProgress {
    topic: string;
    partition: number;
    fetchOffset: number; // The offset after the last delivered record, or -1 before the first delivery.
    fetchedAt: number;
    periods: readonly FetchPeriod[]; // Oldest first.
    committedOffset: number; // The consumer group's committed offset, or -1 before its first commit.
    event: number;
}

/** A member ID that the coordinator knows. A consumer that restarts and joins again has two until the older expires. */
export interface Session {
    id: string;
    client: string;
    event: number; // The event at which it first joined.
    generation: number;
    partitions: readonly number[];
}

type Membership = Pick<Group, 'state' | 'generation' | 'members' | 'sessions'>;

export interface Group {
    name: string;
    coordinator: number; // The broker that coordinates the group.
    state: State;
    generation: number;
    why: string;
    since: number; // When the group entered its current state.
    members: readonly GroupMember[]; // In order of joining, including members that have left.
    sessions: readonly Session[];
    stored: Membership; // The coordinator writes this to its log at the end of each rebalance.
    partitions: readonly PartitionProgress[]; // Sorted by topic and partition.
}

export interface Groups {
    all: readonly Group[];
}

/** A gap between fetches counts as a pause only if it is longer than this. */
const minPauseNs = 120e6;
const groupsMax = 32;
const membersMax = 64;
const periodsMax = 64;
const heartbeatsMax = 32;
const noMembers: Membership = { state: State.EMPTY, generation: 0, members: [], sessions: [] };
export const noGroups: Groups = { all: [] };

const updateGroup = (s: Groups, h: Happening, name: string, change: (g: Group) => Partial<Group>): Groups => {
    const at = s.all.findIndex((g) => g.name === name);
    const old: Group = s.all[at] ?? {
        name,
        coordinator: h.node,
        ...noMembers,
        stored: noMembers,
        why: '',
        since: h.ns,
        partitions: [],
    };
    const next = { ...old, coordinator: h.node, ...change(old) };
    const { state, generation, members, sessions } = next;
    if (h.type === 'kafka.Plan' || (h.type === 'kafka.Group' && state === State.EMPTY))
        next.stored = { state, generation, members, sessions };
    const all = at < 0 ? [...s.all, next].slice(-groupsMax) : s.all.with(at, next);
    return { all };
};

export const findProgress = (g: Group, topic: string, partition: number): PartitionProgress | undefined =>
    g.partitions.find((l) => l.partition === partition && l.topic === topic);

function updateProgress(
    g: Group,
    topic: string,
    partition: number,
    change: (l: PartitionProgress) => Partial<PartitionProgress>,
): readonly PartitionProgress[] {
    const old = findProgress(g, topic, partition);
    if (old) return g.partitions.map((l) => (l === old ? { ...l, ...change(l) } : l));
    const fresh: PartitionProgress = {
        topic,
        partition,
        fetchOffset: -1,
        fetchedAt: 0,
        periods: [],
        committedOffset: -1,
        event: 0,
    };
    return [...g.partitions, { ...fresh, ...change(fresh) }].sort((a, b) =>
        a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1,
    );
}

export const onGroupState = (s: Groups, h: Happening, m: GroupEvent): Groups =>
    updateGroup(s, h, m.group, () => ({ state: m.state, generation: m.generation, why: m.why, since: h.ns }));

/** A restarted coordinator forgets an unfinished rebalance, and gives each stored member a new session timeout. */
export function onCoordinatorStart(s: Groups, h: Happening): Groups {
    const recover = (g: Group): Group => ({
        ...g,
        ...g.stored,
        since: h.ns,
        members: g.stored.members.map((member) => ({ ...member, heartbeatAt: h.ns })),
    });
    return { all: s.all.map((g) => (g.coordinator === h.node ? recover(g) : g)) };
}

/** Records that a consumer has joined or left a group. A restarted consumer gets a new member ID, so its old entry is
 * found by client ID. Consumers outside the cluster may share a client ID, so they reuse an entry only if its member
 * has left. */
export function onMembershipChange(s: Groups, h: Happening, m: MemberEvent, isClusterNode: boolean): Groups {
    if (m.what === What.JOINED)
        return updateGroup(s, h, m.group, (g) => {
            const at = g.members.findIndex(
                (r) =>
                    r.memberId === m.member ||
                    (r.client === m.client && (isClusterNode || r.leaveReason !== undefined)),
            );
            const old = g.members[at];
            const member: GroupMember = {
                client: m.client,
                memberId: m.member,
                joinedAt: h.ns,
                heartbeatAt: 0,
                heartbeats: old?.heartbeats ?? [],
                leaveReason: undefined,
                leftAt: 0,
                assignment: old?.leaveReason === undefined ? (old?.assignment ?? []) : [],
                generation: old?.generation ?? -1,
                event: h.ordinal,
            };
            const session = { id: m.member, client: m.client, event: h.ordinal, generation: -1, partitions: [] };
            const isKnown = g.sessions.some(({ id }) => id === m.member);
            return {
                members: old ? g.members.with(at, member) : [...g.members, member].slice(-membersMax),
                sessions: isKnown ? g.sessions : [...g.sessions, session].slice(-membersMax),
            };
        });
    const departure = { leaveReason: m.what, leftAt: h.ns, assignment: [], event: h.ordinal };
    return updateGroup(s, h, m.group, (g) => ({
        members: g.members.map((r) => (r.memberId === m.member ? { ...r, ...departure } : r)),
        sessions: g.sessions.filter(({ id }) => id !== m.member),
    }));
}

export const onHeartbeat = (s: Groups, h: Happening, m: Heard): Groups =>
    updateGroup(s, h, m.group, (g) => ({
        members: g.members.map((r) =>
            r.memberId === m.member
                ? { ...r, heartbeatAt: h.ns, heartbeats: [...r.heartbeats, h.ns].slice(-heartbeatsMax) }
                : r,
        ),
    }));

export function onAssignment(s: Groups, h: Happening, m: Plan): Groups {
    const assigned = m.partitions.map((partition) => ({ topic: m.topic, partition }));
    return updateGroup(s, h, m.group, (g) => ({
        sessions: g.sessions.map((one) =>
            one.id === m.member ? { ...one, generation: m.generation, partitions: m.partitions } : one,
        ),
        members: g.members.map((r) =>
            r.memberId === m.member
                ? {
                      ...r,
                      generation: m.generation,
                      assignment:
                          r.generation === m.generation
                              ? [...r.assignment.filter((p) => p.topic !== m.topic), ...assigned]
                              : assigned,
                  }
                : r,
        ),
    }));
}

export const onOffsetCommit = (s: Groups, h: Happening, m: Bookmark): Groups =>
    updateGroup(s, h, m.group, (g) => ({
        partitions: updateProgress(g, m.topic, m.partition, () => ({
            committedOffset: Number(m.offset),
            event: h.ordinal,
        })),
    }));

/** Advances a group's progress when a broker delivers records to a member. `appendTime` returns when an offset was
 * written. */
export function onDelivery(
    s: Groups,
    h: Happening,
    client: string,
    m: { topic: string; partition: number; offset: bigint; count: number },
    appendTime: (next: number) => number,
): Groups {
    const group = s.all.find((g) => g.members.some((r) => r.client === client && r.leaveReason === undefined));
    if (!group || m.count === 0) return s;
    const offset = Number(m.offset);
    const change = (l: PartitionProgress): Partial<PartitionProgress> => {
        const waited = l.fetchOffset < 0 ? 0 : h.ns - Math.max(l.fetchedAt, appendTime(l.fetchOffset));
        const startsPeriod = l.periods.at(-1)?.client !== client || waited > minPauseNs;
        const period: FetchPeriod = {
            client,
            ns: h.ns,
            offset,
            event: h.ordinal,
            pauseNs: waited > minPauseNs ? waited : 0,
        };
        return {
            fetchOffset: Math.max(l.fetchOffset, offset + m.count),
            fetchedAt: h.ns,
            periods: startsPeriod ? [...l.periods, period].slice(-periodsMax) : l.periods,
        };
    };
    const partitions = updateProgress(group, m.topic, m.partition, change);
    return {
        all: s.all.map((g) => (g === group ? { ...g, partitions } : g)),
    };
}

export const isActiveMember = (r: GroupMember): boolean => r.leaveReason === undefined;
