// Messages between nodes: under way, and for a moment after they arrived, so that an eye can follow.
import type { Message } from '../../wire/gen/raft_pb';
import { isWrite, saidBy } from './entry';
import { Refusal } from '../../wire/gen/raft_pb';
import type { Kind } from '../../timeline/kinds';

export interface Flight {
    send: number; // the event; what is sent to several has a flight each
    from: number;
    to: number;
    sent: number; // ns
    arrived: number; // ns; 0: not yet
    receive: number; // the event
    lost: boolean;
    held: boolean; // by hand, beside its sender
    kind: Kind;
    reply: boolean;
    refusal: boolean;
    words: string; // at the stroke; empty for what comes by the dozen
    write: string; // the newest client write that it carries, if any
    lastIndex: number; // the index of the last entry that it carries
    content?: Message['kind'];
    request?: Flight | undefined; // The message that a refusal answers.
}

type Manner = Pick<Flight, 'kind' | 'reply' | 'refusal' | 'words' | 'write' | 'lastIndex'>;

export const refusals: Record<number, string> = {
    [Refusal.NOT_REFUSED]: 'refused', [Refusal.STALE_TERM]: 'refused: old term', [Refusal.VOTED]: 'refused: already voted',
    [Refusal.LOG_BEHIND]: 'refused: log is behind', [Refusal.LEADER_KNOWN]: 'refused: leader is alive',
};

const entriesRead = 8; // of a message, to know what it carries

const of = (kind: Kind, reply = false, refusal = false, words = ''): Manner => ({ kind, reply, refusal, words, write: '', lastIndex: 0 });

/** How a message is drawn. `carries`: entries were sent to its sender, so it may acknowledge them. */
export function mannerOf(m: Message, carries: boolean): Manner {
    const kind = m.kind;
    switch (kind.case) {
        case 'requestVote': return of('vote', false, false, kind.value.pre ? 'PreVote' : 'RequestVote');
        case 'vote': return of('vote', true, !kind.value.granted, kind.value.granted ? 'yes' : 'no');
        case 'appendEntries': {
            const { entries, prevIndex } = kind.value;
            const write = entries.slice(0, entriesRead).map(e => saidBy(e)?.short ?? '').findLast(isWrite) ?? '';
            return { ...of(entries.length > 0 ? 'data' : 'beat'), write, lastIndex: Number(prevIndex) + entries.length };
        }
        case 'appended': return of(carries || kind.value.refused ? 'data' : 'beat', true, kind.value.refused, kind.value.refused ? 'refused' : '');
        case 'installSnapshot': return of('data', false, false, 'snapshot');
        case 'snapshotReceived': return of('data', true);
        case 'timeoutNow': return of('control', false, false, 'TimeoutNow');
        case 'leaderOrder': return of('control');
        case 'forwardRefused': return of('request', true, true);
        case 'readIndexAnswer': return of('request', true, kind.value.refused);
        default: return of('request');
    }
}

const flightsMax = 160;
const lingers: Record<Kind, number> = { beat: 60e6, data: 160e6, request: 120e6, vote: 700e6, control: 700e6 };

/** How much of it is to be seen, 1 to 0: it fades once it arrived, or when it is so late that it never will. */
export function freshness(f: Flight, at: number, usual: number): number {
    if (f.held) return 1;
    if (f.arrived === 0 || f.arrived > at) return at - f.sent > 4 * usual + 300e6 ? 0 : 1;
    return Math.max(0, 1 - (at - f.arrived) / (lingers[f.kind] * (f.reply ? 1 : 0.5)));
}

/** Those that were sent now, after those that are still to be seen. */
export function depart(flights: readonly Flight[], more: readonly Flight[], at: number, usual: number): Flight[] {
    return [...flights.filter(f => freshness(f, at, usual) > 0).slice(-flightsMax), ...more];
}

export function end(flights: readonly Flight[], send: number, to: number, how: Partial<Flight>): Flight[] | undefined {
    const i = flights.findLastIndex(f => f.send === send && f.to === to);
    return i < 0 ? undefined : flights.map((f, k) => (k === i ? { ...f, ...how } : f));
}

/** Keeps the newest vote message and the newest data message in each direction of each link. */
export function keepNewest(kept: readonly Flight[], sent: readonly Flight[]): readonly Flight[] {
    // A held message arrives before its own retransmissions.
    const isResent = (f: Flight): boolean => f.lastIndex > 0 && kept.some(old => old.held && old.from === f.from && old.to === f.to && old.lastIndex === f.lastIndex);
    const added = sent.filter(f => (f.kind === 'vote' || f.kind === 'data') && !isResent(f));
    const isReplaced = (old: Flight): boolean => added.some(f => f.from === old.from && f.to === old.to && f.kind === old.kind);
    return added.length > 0 ? [...kept.filter(old => !isReplaced(old)), ...added].slice(-flightsMax) : kept;
}

export const latest = 0.93; // of its way, where nobody has told yet that it arrived

/** How far one is along its way, 0 to 1; `usual` is how long the last ones took. */
export function progress(f: Flight, at: number, usual: number): number {
    if (f.held) return 0;
    if (f.arrived > 0) return Math.min(1, Math.max(0, (at - f.sent) / Math.max(1, f.arrived - f.sent)));
    return Math.min(latest, Math.max(0, (at - f.sent) / Math.max(1, usual)));
}
