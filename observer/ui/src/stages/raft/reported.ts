// Computes Raft's state from the events that a user's program reports. The reports may be wrong, so they are shown as
// they are: two nodes may lead one term, and applied entries may differ.
import { isRecord, parseObject } from '../../model/program';
import { processLabel } from '../shared/cluster';
import { noOp } from './entry';
import { cellAt, type Cell } from './log';
import { candidate, follower, leader, type Member } from './model';

const cellsMax = 128;

const toCount = (value: unknown): number | undefined =>
    typeof value === 'number' && Number.isSafeInteger(value) && value >= 0 ? value : undefined;

/** Returns a short label for an entry's command, which can be any JSON value. */
export function commandLabel(command: unknown): string {
    if (command === null || command === undefined) return noOp;
    if (!isRecord(command)) return typeof command === 'string' ? command : JSON.stringify(command);
    const { type, key, value, from, to, delta } = command;
    const [name, text] = [`k${JSON.stringify(key)}`, JSON.stringify];
    if (key !== undefined && (type === 'read' || type === 'get')) return `${type} ${name}`;
    if (key !== undefined && type === 'add') return `${name}+${text(delta)}`;
    if (key !== undefined && type === 'write') return `${name}=${text(value)}`;
    if (key !== undefined && type === 'cas') return `${name} ${text(from)}→${text(to)}`;
    return typeof type === 'string' ? type : 'entry';
}

/** A node that mentions a later term has left its earlier one, along with its vote and its role. */
const enterTerm = (m: Member, term: number): Member =>
    term > m.term ? { ...m, term, role: follower, votedFor: 0, reportedRole: '' } : m;

function applyEntry(m: Member, cell: Cell): Member {
    // A log has no gaps, so it starts again after an entry that was applied out of order.
    const earlier = m.log.cells.at(-1)?.index === cell.index - 1 ? m.log.cells.slice(1 - cellsMax) : [];
    const log = { ...m.log, cells: [...earlier, cell], commit: cell.index, applied: cell.index };
    return { ...enterTerm(m, cell.term), log: { ...log, last: Math.max(log.last, cell.index) } };
}

/** Applies one `@event` line. `nodeOf` returns the number of the node with a name, or 0. */
export function applyReport(m: Member, json: string, event: number, nodeOf: (name: unknown) => number): Member {
    const report = parseObject(json);
    const [term, index] = [toCount(report.term), toCount(report.index ?? report.last_index)];
    const log = { ...m.log, last: index ?? m.log.last };
    if (report.type === 'stored' && index !== undefined) return { ...m, log, storedIndex: index };
    if (report.type === 'applied' && index !== undefined) {
        const short = commandLabel(report.command);
        return applyEntry(m, { index, term: toCount(report.entry_term) ?? 0, short, long: short, event });
    }
    if (term === undefined) return m;
    const next = { ...enterTerm(m, term), term };
    switch (report.type) {
        case 'voted':
            return { ...next, votedFor: nodeOf(report.for) };
        case 'elected':
            return { ...next, log, role: leader, led: term, reportedRole: '' };
        case 'recovered':
            return { ...next, log, votedFor: nodeOf(report.voted_for) };
        case 'role':
            // The interface of MIT's lab does not distinguish followers from candidates.
            if (report.role !== 'follower' && report.role !== 'candidate' && report.role !== 'non-leader') return m;
            return { ...next, role: report.role === 'candidate' ? candidate : follower, reportedRole: report.role };
        default:
            return m;
    }
}

/** Returns alternative labels for what a node has last reported, longest first. */
export function reportedLabels(m: Member, latestTerm: number, nameOf: (node: number) => string): string[] {
    const fault = processLabel(m);
    if (fault) return m.role === leader ? [`${fault}, led term ${m.led}`, fault] : [fault];
    if (m.role === leader && m.led < latestTerm) return [`won the older term ${m.led}`, `won term ${m.led}`];
    if (m.role === leader) return [`leader of term ${m.led}`, 'leader'];
    const vote = m.votedFor ? `voted for ${m.votedFor === m.node ? 'itself' : nameOf(m.votedFor)}` : '';
    if (m.reportedRole) return [vote ? `${m.reportedRole}, ${vote}` : m.reportedRole, m.reportedRole];
    return vote ? [vote] : ['no vote reported', 'no vote'];
}

/** Returns the entry to draw at an index. Only the contents of applied entries are known. */
export function reportedEntry(m: Member, index: number): (Cell & { unknown?: boolean }) | undefined {
    const applied = cellAt(m.log, index);
    if (applied || index > (m.storedIndex ?? Infinity)) return applied;
    return { index, term: 0, short: m.storedIndex === undefined ? '?' : 'stored', long: '', event: 0, unknown: true };
}
