// Tracks each node's latest vote, and the event that reported it.
import type { Reducer } from '../../model/fold';
import type { Happening } from '../../model/happening';
import type { Voted } from '../../wire/gen/election_pb';

export interface Election {
    votes: Record<number, { node: number; term: number; candidate: number; event: number }>;
}

function apply(s: Election, h: Happening): Election {
    if (h.type !== 'election.Voted') return s;
    const { term, candidate } = h.message as Voted;
    return { votes: { ...s.votes, [h.node]: { node: h.node, term: Number(term), candidate, event: h.ordinal } } };
}

export const election: Reducer<Election> = { kinds: ['election.Voted'], initial: { votes: {} }, apply };
