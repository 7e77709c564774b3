// Keeps what the clients have observed of one node, and what the node has reported about bank transactions.
import { parseObject } from '../../model/program';
import type { Message } from '../../wire/gen/external_pb';
import { Type, type Operation } from '../../wire/gen/workload_pb';

export interface Observed {
    // The node's latest request, apart from polls. `repliers` have sent it a reply of the type `round` since then.
    request?: { operation: Operation; sentNs: number; round: string; repliers: number[] };
    read?: Operation; // The latest successful `read` or `suspects` request.
    inDoubt: { txn: number; sinceNs: number }[];
    outcome?: string;
}

export const nothingObserved: Observed = { inDoubt: [] };
const inDoubtMax = 16;

export const replyOf = (operation: Operation | undefined): Record<string, unknown> =>
    parseObject(new TextDecoder().decode(operation?.reply));

export function observeOperation(before: Observed, operation: Operation, ns: number, workload: string): Observed {
    const reads = operation.f === 'read' || operation.f === 'suspects';
    const o = reads && operation.type === Type.OK ? { ...before, read: operation } : before;
    if (reads && (workload === 'detector' || workload === 'broadcast')) return o;
    if (operation.type === Type.INVOKE) return { ...o, request: { operation, sentNs: ns, round: '', repliers: [] } };
    return o.request?.operation.id === operation.id ? { ...o, request: { ...o.request, operation } } : o;
}

export function observeMessage(o: Observed, from: number, { type, body }: Message): Observed {
    const { request } = o;
    if (request?.operation.type !== Type.INVOKE || !body.includes('"in_reply_to"')) return o;
    const repliers = [...new Set([...(type === request.round ? request.repliers : []), from])];
    return { ...o, request: { ...request, round: type, repliers } };
}

export function observeTransaction(o: Observed, json: string, ns: number): Observed {
    const { type, txn } = parseObject(json);
    if (typeof txn !== 'number') return o;
    const others = o.inDoubt.filter((one) => one.txn !== txn);
    if (type === 'committed' || type === 'aborted')
        return { ...o, inDoubt: others, outcome: `${type} transaction ${txn}` };
    const isNew = type === 'prepared' && others.length === o.inDoubt.length;
    return isNew ? { ...o, inDoubt: [...others, { txn, sinceNs: ns }].slice(0, inDoubtMax) } : o;
}
