// The reducer for a test of a user's program. It tracks each node's state and log, the clients' progress, and service
// usage.
import type { Reducer } from '../../model/fold';
import type { Happening } from '../../model/happening';
import { updateProcesses, processKinds, newProcess, type Process } from '../../model/processes';
import { isRaftWorkload, parseObject } from '../../model/program';
import type { Event as Report, Message } from '../../wire/gen/external_pb';
import { Type, type Operation } from '../../wire/gen/workload_pb';
import { fresh, type Member } from '../raft/model';
import { applyReport } from '../raft/reported';
import { flightKinds } from '../shared/flights';
import { nothingObserved, observeMessage, observeOperation, observeTransaction, type Observed } from './observed';
import { noTraffic, updateTraffic, type Traffic } from './traffic';

export interface Line {
    text: string;
    event: number;
}

export interface Program extends Process {
    node: number;
    name: string; // The node ID used in messages. It is empty for clients and services.
    ready: boolean;
    // The latest state that the user's program reported by logging a line that starts with "@state".
    state: Line | undefined;
    before: string; // The previous state, for highlighting changes.
    log: Line[]; // Oldest first.
    mistake: Line | undefined;
    observed: Observed;
    raft: Member;
}

/** The fields of a workload.NodeView message. */
export interface Progress {
    phase: number;
    phaseBeganNs: bigint;
    phaseLastsMs: number;
    ok: bigint;
    fail: bigint;
    info: bigint;
}

/** The fields of a service.Usage message. */
export interface Usage {
    name: string;
    requests: bigint;
    keys: bigint;
    stale: bigint;
}

export interface Test {
    workload: string;
    groups: number; // The number of replica groups, or 0.
    movedTo: Record<number, number>; // For each shard that has moved, the group of its last successful move.
    traffic: Traffic;
    broadcasts: unknown[]; // The latest values that nodes have acknowledged.
    lastRead?: Operation;
    nodes: Record<number, Program>;
    progress: (Progress & { node: number; event: number }) | undefined;
    services: { list: Usage[]; event: number };
    problem: Line | undefined; // Why a client or service last rejected a message.
}

const logLines = 4;
const broadcastsMax = 8;

const initialProgram = (node: number): Program => ({
    ...newProcess,
    node,
    name: '',
    ready: false,
    state: undefined,
    before: '',
    log: [],
    mistake: undefined,
    observed: nothingObserved,
    raft: fresh(node),
});

function updateProgram(s: Test, node: number, update: (p: Program) => Partial<Program>): Test {
    const program = s.nodes[node] ?? initialProgram(node);
    return { ...s, nodes: { ...s.nodes, [node]: { ...program, ...update(program) } } };
}

function onSnapshot(p: Program, h: Happening): Partial<Program> {
    const { name, ready, state: text } = h.message as unknown as { name: string; ready: boolean; state: string };
    if (text === (p.state?.text ?? '')) return { name, ready };
    return { name, ready, before: p.state?.text ?? '', state: text ? { text, event: h.ordinal } : undefined };
}

/** Returns the nodes that run the program, in the order of their names. */
export const programList = (s: Test): Program[] =>
    Object.values(s.nodes)
        .filter((p) => p.name !== '')
        .sort((a, b) => byName.compare(a.name, b.name));
const byName = new Intl.Collator('en', { numeric: true });

function onMessage(before: Test, h: Happening): Test {
    const s = { ...before, traffic: updateTraffic(before.traffic, h, before.progress?.node ?? 0) };
    const { body } = h.event;
    if (body.case !== 'receive' || !s.nodes[h.node]?.observed.request || !h.message) return s;
    return updateProgram(s, h.node, (p) => ({
        observed: observeMessage(p.observed, body.value.from, h.message as Message),
    }));
}

/** A client that retries may get its reply from another node than the one that it asked first. */
function followRetries(s: Test, { id, node }: Operation): Test {
    const first = Object.values(s.nodes).find((p) => p.node !== node && p.observed.request?.operation.id === id);
    if (!first) return s;
    const { request, ...rest } = first.observed;
    const left = updateProgram(s, first.node, () => ({ observed: rest }));
    return updateProgram(left, node, (p) => ({
        observed: { ...p.observed, request: request && { ...request, round: '', repliers: [] } },
    }));
}

function onOperation(before: Test, operation: Operation, ns: number): Test {
    const s = updateProgram(followRetries(before, operation), operation.node, (p) => ({
        observed: observeOperation(p.observed, operation, ns, before.workload),
    }));
    if (operation.type !== Type.OK) return s;
    if (operation.f === 'move') {
        const { shard, to } = parseObject(operation.request);
        return { ...s, movedTo: { ...s.movedTo, [Number(shard)]: Number(to) } };
    }
    if (operation.f !== 'broadcast') return operation.f === 'read' ? { ...s, lastRead: operation } : s;
    return { ...s, broadcasts: [...s.broadcasts, parseObject(operation.request).message].slice(-broadcastsMax) };
}

function onReport(s: Test, p: Program, h: Happening): Partial<Program> {
    const { body } = h.message as Report;
    const nodeOf = (name: unknown): number => programList(s).find((other) => other.name === name)?.node ?? 0;
    if (s.workload === 'bank') return { observed: observeTransaction(p.observed, body, h.ns) };
    return isRaftWorkload(s.workload) ? { raft: applyReport(p.raft, body, h.ordinal, nodeOf) } : {};
}

/** A restart discards what was known about the node's memory. A prepared transaction stays in doubt. */
const onRestart = (p: Program): Partial<Program> => ({
    ready: false,
    mistake: undefined,
    observed: { inDoubt: p.observed.inDoubt },
    raft: { ...fresh(p.node), led: p.raft.led },
});

export function apply(before: Test, h: Happening): Test {
    if (flightKinds.includes(h.body)) return onMessage(before, h);
    const s = { ...before, nodes: updateProcesses(before.nodes, h, initialProgram) };
    const event = h.ordinal;
    if (h.body === 'logLine' && h.event.body.case === 'logLine') {
        const { text } = h.event.body.value;
        if (/^@(state|event) /.test(text)) return s;
        return updateProgram(s, h.node, (p) => ({ log: [...p.log, { text, event }].slice(-logLines) }));
    }
    if (h.body === 'start') return updateProgram(s, h.node, onRestart);
    if (!h.message) return s;
    const { text = '', why = '', late = false } = h.message as { text?: string; why?: string; late?: boolean };
    switch (h.type) {
        case 'external.NodeView':
            return updateProgram(s, h.node, (p) => onSnapshot(p, h));
        case 'external.Event':
            return updateProgram(s, h.node, (p) => onReport(s, p, h));
        case 'workload.Operation':
            return onOperation(s, h.message as Operation, h.ns);
        case 'external.Ready':
            return updateProgram(s, h.node, () => ({ ready: true }));
        case 'external.Mistake':
            return updateProgram(s, h.node, () => ({ mistake: { text, event } }));
        case 'workload.NodeView':
            return {
                ...s,
                workload: h.instance?.settings.find((pair) => pair.key === 'workload')?.value ?? '',
                groups: Number(h.instance?.settings.find((pair) => pair.key === 'groups')?.value ?? 0),
                progress: { ...(h.message as unknown as Progress), node: h.node, event },
            };
        case 'service.NodeView':
            return { ...s, services: { list: (h.message as unknown as { services: Usage[] }).services, event } };
        case 'workload.SetupFailed':
        case 'workload.Ignored':
        case 'service.Rejected':
            return late ? s : { ...s, problem: { text: why, event } };
        default:
            return s;
    }
}

export const external: Reducer<Test> = {
    kinds: [
        ...processKinds,
        ...flightKinds,
        'log_line',
        'external.Event',
        'workload.Operation',
        'external.Ready',
        'external.Mistake',
        'workload.SetupFailed',
        'workload.Ignored',
        'service.Rejected',
    ],
    initial: {
        workload: '',
        groups: 0,
        movedTo: {},
        traffic: noTraffic,
        broadcasts: [],
        nodes: {},
        progress: undefined,
        services: { list: [], event: 0 },
        problem: undefined,
    },
    apply,
};
