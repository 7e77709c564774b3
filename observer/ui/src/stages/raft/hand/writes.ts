// The learner's moves, and what has become of each write.
import { countGiven, type HandState } from '../../../hand/state';
import { needOf } from '../campaign';
import { isWrite } from '../entry';
import { cellAt, type Cell } from '../log';
import { leader, memberList, type Member, type Raft } from '../model';

export type State = HandState<Raft>;

export interface Write {
    cell: Cell;
    holders: readonly number[]; // The servers that store it, whether or not they are running.
    committed: boolean;
    acknowledged: boolean; // A later leader can commit a write whose client never gets an answer.
}

export const letterOf = (node: number): string => String.fromCharCode(64 + node);

export const timeOut = (node: number): string => `do n${node} campaign`;
export const heartbeat = (node: number): string => `do n${node} heartbeat`;
/** Every write has a value of its own. */
export const write =
    (node: number) =>
    (s: State): string =>
        `do n${node} ask SET x ${countGiven(s, 'ask', 'SET') + 1}`;

const mostPendingWrites = 8; // A server answers only this many of its latest `ask` commands.

export function whyNoWrite(s: State, node: number): string | false {
    const server = s.stage.nodes[node];
    if (server?.role !== leader) return 'Only a leader accepts writes.';
    const pending = writesOf(s).filter(({ cell, committed }) => cell.term === server.term && !committed);
    return (
        pending.length >= mostPendingWrites &&
        `The client is already waiting for ${pending.length} writes. Commit them first.`
    );
}

export const stores = (m: Member | undefined, { index, term }: Pick<Cell, 'index' | 'term'>): boolean =>
    m !== undefined && cellAt(m.log, index)?.term === term;

/** A server that has just started is still reading its log, and starts its timer only afterward. */
export const isRecovering = (m: Member): boolean => m.life === 'running' && m.role !== leader && !m.wait;

export const majority = (s: State): number => needOf(memberList(s.stage).map(({ node }) => node));

/** The entries that the latest message to this server made it delete. */
export function justDeleted(s: State, { node, log: { cut } }: Member): Cell[] {
    const delivered = s.commands.findLast(({ delivery }) => delivery?.message.to === node);
    return cut && cut.event > (delivered?.event ?? 0) ? cut.cells : [];
}

export function outcomeOf({ holders, committed, acknowledged }: Write): string {
    if (committed) return acknowledged ? 'Acknowledged' : 'Committed, but not acknowledged';
    return holders.length === 0 ? 'Lost' : 'Uncommitted';
}

const known = new WeakMap<State, Write[]>();

/** Every write that a leader has accepted. A restart forgets the commit index, so earlier states count too. */
export function writesOf(s: State): Write[] {
    let writes = known.get(s);
    if (writes) return writes;
    const before = s.commands.at(-1)?.before;
    const earlier = before ? writesOf(before) : [];
    const servers = memberList(s.stage);
    const all = [...earlier.map(({ cell }) => cell), ...servers.flatMap((m) => m.log.cells)];
    const cells = new Map(
        all.filter(({ short }) => isWrite(short)).map((cell) => [`${cell.index} ${cell.term}`, cell]),
    );
    writes = [...cells.values()].map((cell, i) => {
        const holders = servers.filter((m) => stores(m, cell));
        const committed = earlier[i]?.committed || holders.some((m) => m.log.commit >= cell.index);
        const acknowledged =
            earlier[i]?.acknowledged ||
            s.stage.asks.some(({ label, result }) => label === cell.short && result === 'OK');
        return { cell, holders: holders.map(({ node }) => node), committed, acknowledged };
    });
    known.set(s, writes);
    return writes;
}
