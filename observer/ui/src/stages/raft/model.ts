// The state from which Raft's picture is drawn. raft.ts computes it for the built-in Raft, and reported.ts for a user's
// program. Times are in nanoseconds of cluster time.
import { newProcess, type Process } from '../../model/processes';
import type { FollowerView, Members } from '../../wire/gen/raft_pb';
import type { Cuts } from '../shared/links';
import type { Campaign } from './campaign';
import type { ClientRequest } from './client-requests';
import type { Flight } from './flights';
import { emptyLog, type Log } from './log';
import type { Replication } from './replication';

export const roles = ['follower', 'pre-candidate', 'candidate', 'leader'] as const;
export const [follower, preCandidate, candidate, leader] = [0, 1, 2, 3];

/** An election timer, which started at `began` and expires after `lasts`. */
export interface Wait {
    began: number;
    lasts: number;
}

export interface Member extends Process {
    node: number;
    role: number;
    term: number;
    votedFor: number; // 0 if it has not voted
    leader: number; // 0 if it knows no leader
    led: number; // the last term that it led
    // The message that made this server step down or truncate its log. It is forgotten when the server campaigns.
    overruledBy: Flight | undefined;
    received?: Flight | undefined; // The message that this server handled last.
    wait: Wait | undefined;
    log: Log;
    logs: { vote: number; log: number }; // their indices among the instance's logs
    members: Members | undefined;
    followers?: FollowerView[]; // A leader's nextIndex and matchIndex, as it last reported them.
    keys: number;
    waiting: number; // requests of its clients
    carries: boolean; // true if it has received entries that it has not acknowledged
    flaws: string[];
    reportedRole?: string; // From the optional `role` event of a user's program.
    storedIndex?: number | undefined; // From its optional `stored` event.
}

/** A successful election. */
export interface Won {
    leader: number;
    term: number;
    granted: number[];
    event: number;
    at: number; // ns
}

export interface Raft {
    // True for a user's program, whose timers, roles and unapplied entries are unknown unless it reports them.
    reported?: boolean;
    nodes: Record<number, Member>;
    campaigns: Campaign[];
    won: Won[]; // the newest last
    asks: ClientRequest[];
    flights: Flight[];
    newest: readonly Flight[]; // The messages that a walkthrough may still draw long after they have arrived.
    replications: Replication[];
    cuts: Cuts;
    delays: Record<string, number>; // the delay that has been set for each link "a>b"
    usual: number; // how long the last messages took
    told: number; // the time of the newest known event
}

export const wonMax = 32;

export const initial: Raft = {
    nodes: {},
    campaigns: [],
    won: [],
    asks: [],
    flights: [],
    newest: [],
    replications: [],
    cuts: new Set(),
    delays: {},
    usual: 1e6,
    told: 0,
};

export function fresh(node: number): Member {
    return {
        ...newProcess,
        node,
        role: follower,
        term: 0,
        votedFor: 0,
        leader: 0,
        led: 0,
        overruledBy: undefined,
        wait: undefined,
        log: emptyLog,
        logs: { vote: 0, log: 1 },
        members: undefined,
        keys: 0,
        waiting: 0,
        carries: false,
        flaws: [],
    };
}

export const memberList = (s: Raft): Member[] => Object.values(s.nodes).sort((a, b) => a.node - b.node);

export function put(s: Raft, node: number, change: Partial<Member>): Raft {
    return { ...s, nodes: { ...s.nodes, [node]: { ...(s.nodes[node] ?? fresh(node)), ...change } } };
}
