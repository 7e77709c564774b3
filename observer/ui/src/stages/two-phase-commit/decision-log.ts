// Tracks how Raft replicates a transaction's outcome, when the coordinator keeps its decisions there.
import { fromBinary } from '@bufbuild/protobuf';
import type { Happening } from '../../model/happening';
import { CommandSchema } from '../../wire/gen/machine_pb';
import { EntrySchema, type Message } from '../../wire/gen/raft_pb';
import { wordsIn } from '../raft/entry';
import { updateFlights, type Flight } from '../shared/flights';

/** A proposed outcome in one node's Raft log. The first proposal that Raft commits is the decision. */
export interface Proposal {
    node: number;
    index: number;
    outcome: string; // "COMMIT" or "ABORT"
    event: number;
}

interface Replication {
    index: number;
    outcome: string;
    step: 'forward' | 'copy' | 'ack';
}

export interface DecisionLog {
    proposals: readonly Proposal[];
    flights: readonly Flight<Replication>[];
    elections: readonly { node: number; event: number }[];
}

export const emptyDecisionLog: DecisionLog = { proposals: [], flights: [], elections: [] };
export const decisionLogKinds = ['append', 'raft.Elected'];
const historyMax = 32;

/** A proposal is the command "SET T1 commit NX GET". */
function outcomeOf(packed: Uint8Array, isEntry: boolean): string {
    try {
        const [call] = fromBinary(CommandSchema, isEntry ? fromBinary(EntrySchema, packed).command : packed).calls;
        return (call && wordsIn(call.frame)[2]?.toUpperCase()) ?? '';
    } catch {
        return ''; // A recording may contain any bytes.
    }
}

/** Describes a proposal on its way to the Raft leader, its first copy to each node, and each first acknowledgment. */
function describe({ flights }: DecisionLog, from: number, to: number, { kind }: Message): Replication | undefined {
    const isNew = ({ index }: Replication): boolean =>
        !flights.some((f) => f.from === from && f.to === to && f.index === index);
    if (kind.case === 'forward')
        return kind.value.commands
            .map((command) => ({ index: 0, outcome: outcomeOf(command, false), step: 'forward' as const }))
            .find(({ outcome }) => outcome);
    if (kind.case === 'appendEntries')
        return kind.value.entries
            .map((entry, i) => ({
                index: Number(kind.value.prevIndex) + i + 1,
                outcome: outcomeOf(entry, true),
                step: 'copy' as const,
            }))
            .find((copy) => copy.outcome && isNew(copy));
    if (kind.case !== 'appended' || kind.value.refused) return undefined;
    const copy = flights.find(
        (f) => f.step === 'copy' && f.from === to && f.to === from && f.index <= kind.value.match && isNew(f),
    );
    return copy && { index: copy.index, outcome: copy.outcome, step: 'ack' };
}

export function updateDecisionLog(log: DecisionLog, h: Happening): DecisionLog {
    if (h.instance?.protocol !== 'raft') return log;
    const { body } = h.event;
    const source = { node: h.node, event: h.ordinal };
    if (h.type === 'raft.Elected') return { ...log, elections: [...log.elections, source].slice(-historyMax) };
    if (body.case === 'append' && h.instance.logs[body.value.log] === 'log') {
        const added = { ...source, index: Number(body.value.lsn), outcome: outcomeOf(body.value.body, true) };
        const kept = log.proposals.filter(({ node, index }) => node !== h.node || index < added.index);
        return { ...log, proposals: added.outcome ? [...kept, added].slice(-historyMax) : kept };
    }
    const message = h.type === 'raft.Message' ? (h.message as Message | undefined) : undefined;
    const flights = updateFlights(
        log.flights,
        h,
        ({ to }) => message && describe(log, h.node, to[0] ?? 0, message),
        historyMax,
    );
    return { ...log, flights };
}
