// Finds the periods during which a group's partitions had no consumer, and chooses the time range to display.
import { isDead } from '../../../model/processes';
import type { PictureProps } from '../../../walk/picture';
import { Member_What as What } from '../../../wire/gen/kafka_pb';
import type { Ownership, Tenure } from '../ownership';

export interface Pause {
    from: number;
    to: number;
    orphaned: boolean; // True if the partition's consumer crashed or left the group, so the pause was unavoidable.
    unfinished: boolean;
}

const LEAD_NS = 0.9e9;
const SPAN_NS = 4.4e9;
const TAIL_NS = 0.6e9;
const JOIN_LEAD_NS = 0.3e9;
const JOIN_SPAN_NS = 2.4e9;

/** When a consumer crashed or left its group, or undefined if it has done neither. */
function departureTime(s: Ownership, node: number): number | undefined {
    const member = s.members[node];
    if (isDead(member?.life)) return member?.since;
    const members = s.groups.all.flatMap((g) => g.members);
    return members.find((r) => r.client === member?.name && r.leaveReason === What.LEFT)?.leftAt;
}

export function findPauses(s: Ownership, tenures: readonly Tenure[], at: number): Pause[] {
    return tenures.flatMap((tenure, i) => {
        const to = tenures[i + 1]?.from ?? at;
        const orphaned = tenure.crashed || !!tenure.stalled || (departureTime(s, tenure.node) ?? Infinity) <= to;
        // Periods overlap if a consumer keeps reading after the coordinator has removed it.
        const from = Math.max(...tenures.slice(0, i + 1).map((t) => t.to || Infinity));
        return to > from ? [{ from, to, orphaned, unfinished: i === tenures.length - 1 }] : [];
    });
}

/** When a group's consumer crashed, and when the coordinator removed it and began to rebalance. */
export function failoverTimes(s: Ownership, name: string, from: number): { crash?: number; rebalance?: number } {
    const crashed = s.tenures.find((t) => t.group === name && t.crashed && t.to >= from);
    const member = s.groups.all.find((g) => g.name === name)?.members.find((r) => r.client === crashed?.client);
    return { crash: crashed?.to, rebalance: member?.leaveReason === What.EXPIRED ? member.leftAt : undefined };
}

/** When a partition first lost its consumer after `from`, or `from` itself if none has. */
export function firstPauseTime(s: Ownership, from: number): number {
    const ends = s.tenures.map(({ to }) => to).filter((ns) => ns > from);
    return ends.length > 0 ? Math.min(...ends) : from;
}

const lastAssignmentTime = (s: Ownership, names: readonly string[]): number =>
    Math.max(0, ...s.tenures.filter((t) => names.includes(t.group)).map((t) => t.from));

/** Returns the start and end of each rebalance round after `from`. A round ends when the next one begins, and the last
 * round ends with the latest partition assignment. */
export function rebalanceRounds(s: Ownership, name: string, from: number, at: number): { from: number; to: number }[] {
    const starts = s.rounds.filter((round) => round.group === name && round.ns > from).map((round) => round.ns);
    const resumed = lastAssignmentTime(s, [name]);
    return starts.map((start, i) => ({ from: start, to: starts[i + 1] ?? (resumed > start ? resumed : at) }));
}

/**
 * Returns a time range that starts shortly before a consumer crashes, or the most recent period if none has crashed.
 */
export function crashTimeRange(s: Ownership, names: readonly string[], at: number): { from: number; to: number } {
    const nodes = Object.keys(s.members).map(Number);
    const departures = nodes
        .filter((node) => names.includes(s.members[node]?.group ?? ''))
        .map((node) => departureTime(s, node) ?? Infinity);
    const first = Math.min(...departures);
    if (first === Infinity) return { from: at - LEAD_NS, to: at - LEAD_NS + SPAN_NS };
    const resumed = lastAssignmentTime(s, names);
    const end = resumed > first ? Math.min(at, resumed + TAIL_NS) : at;
    return { from: first - LEAD_NS, to: Math.max(end, first - LEAD_NS + SPAN_NS) };
}

/** Returns a time range that covers the start of the groups' newest consumer and the rebalance that follows. */
export function joinTimeRange(s: Ownership, names: readonly string[]): { from: number; to: number } {
    const members = Object.values(s.members).filter((member) => names.includes(member.group));
    const from = Math.max(0, ...members.map((member) => member.since)) - JOIN_LEAD_NS;
    return { from, to: Math.max(from + JOIN_SPAN_NS, lastAssignmentTime(s, names) + JOIN_LEAD_NS) };
}

/** A stretch of one group's history that is drawn as its own timeline. */
export interface Period {
    title: string;
    from: number;
    until: number;
    isAttempt?: boolean;
}

/** Returns the periods that a sandbox compares: the previous attempt, and the current one or the last few seconds. */
export function sandboxPeriods({
    attempt,
    sandbox,
    at,
}: Pick<PictureProps<Ownership>, 'attempt' | 'sandbox' | 'at'>): Period[] {
    const previous = (sandbox?.earlier ?? []).slice(-1).map(({ label, fromNs, toNs }) => ({
        title: `Previous attempt (${label})`,
        from: fromNs,
        until: toNs,
        isAttempt: true,
    }));
    return [
        ...previous,
        attempt?.value
            ? { title: 'This attempt', from: attempt.fromNs, until: at, isAttempt: true }
            : { title: 'The last few seconds', from: at - 2 * SPAN_NS, until: at },
    ];
}
