// Writes the lines beside each node in the picture of a user's program. They state only what the clients observed and
// what the node reported.
import { list, many } from '../../model/format';
import { isDead } from '../../model/processes';
import { isRecord, parseObject, shards } from '../../model/program';
import { Failure, Type, type Operation } from '../../wire/gen/workload_pb';
import { processLabel } from '../shared/cluster';
import { roundDuration } from '../shared/labels';
import { programList, type Program, type Test } from './external';
import { replyOf } from './observed';

export interface Caption {
    text: string;
    tone?: 'fault' | 'ok' | 'brass';
}

export const legends: Record<string, string> = {
    detector: 'Each node shows its last reply to a suspects request.',
    broadcast: 'Each node shows what its last read returned.',
    register: 'Orrery sees requests and replies, but not the replicas’ values.',
    bank: 'A node is in doubt from its yes vote until it reports the outcome.',
};

const envelope = ['type', 'msg_id', 'in_reply_to', 'client', 'seq'];
const toText = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));
const valuesOf = (body: Record<string, unknown>): string[] =>
    Object.entries(body).flatMap(([key, value]) => (envelope.includes(key) ? [] : [toText(value)]));
const namesOf = (programs: Program[]): string => list(programs.map(({ name }) => name));

function describeSuspects(s: Test, p: Program, at: number): Caption[] {
    const { suspects } = replyOf(p.observed.read);
    if (!Array.isArray(suspects)) return [];
    const peers = programList(s).filter((peer) => peer !== p);
    const wrong = peers.filter((peer) => peer.life === 'running' && suspects.includes(peer.name));
    const missed = peers.filter((peer) => isDead(peer.life) && !suspects.includes(peer.name));
    const heard = s.traffic.heardNs[p.node] ?? {};
    const silence = (peer: Program): number => Math.max(0, at - (heard[peer.node] ?? at));
    const [quietest] = peers.filter((peer) => heard[peer.node]).sort((a, b) => silence(b) - silence(a));
    const but = (nodes: Program[], state: string): Caption[] =>
        nodes.length > 0
            ? [{ text: `but ${namesOf(nodes)} ${nodes.length > 1 ? 'are' : 'is'} ${state}`, tone: 'fault' }]
            : [];
    return [
        { text: `suspects ${suspects.length > 0 ? list(suspects.map(toText)) : 'no node'}` },
        ...but(wrong, 'running'),
        ...but(missed, 'down'),
        ...(quietest ? [{ text: `longest silence: ${quietest.name}, ${roundDuration(silence(quietest))}` }] : []),
    ];
}

function describeValues(s: Test, p: Program): Caption[] {
    const { messages } = replyOf(p.observed.read);
    if (!Array.isArray(messages)) return [];
    const missing = s.broadcasts.filter((value) => !messages.includes(value));
    const count = { text: `returned ${many(messages.length, 'value')}` };
    if (missing.length > 0) return [count, { text: `without ${list(missing.map(toText))}`, tone: 'brass' }];
    return s.broadcasts.length > 0
        ? [count, { text: `including ${toText(s.broadcasts.at(-1))}`, tone: 'ok' }]
        : [count];
}

function describeAccount(s: Test, p: Program, at: number): Caption[] {
    const { inDoubt, outcome } = p.observed;
    const { balances } = replyOf(s.lastRead);
    const balance = isRecord(balances) ? balances[p.name] : undefined;
    return [
        ...inDoubt.slice(0, 1).map(({ txn, sinceNs }): Caption => ({
            text: `transaction ${txn} in doubt for ${roundDuration(Math.max(0, at - sinceNs))}`,
            tone: 'brass',
        })),
        ...(outcome && inDoubt.length === 0 ? [{ text: outcome }] : []),
        ...(balance === undefined ? [] : [{ text: `balance ${toText(balance)} when last read` }]),
    ];
}

function requestLabel(operation: Operation): string {
    const request = parseObject(operation.request);
    if (typeof request.txn === 'number') return `coordinator of transaction ${request.txn}`;
    if (operation.f === 'move') return `move shard ${toText(request.shard)}`;
    const { key, ...rest } = request;
    return [operation.f, ...(key === undefined ? [] : [`k${toText(key)}`]), ...valuesOf(rest)].join(' ');
}

function describeRequest(s: Test, p: Program, at: number): Caption[] {
    if (!p.observed.request) return [];
    const { operation, sentNs, round, repliers } = p.observed.request;
    const label = requestLabel(operation);
    const peers = programList(s).filter(({ node }) => repliers.includes(node));
    const replies = peers.length > 0 ? [{ text: `${round} from ${namesOf(peers)}` }] : [];
    if (operation.type === Type.INVOKE)
        return [{ text: `${label}, open for ${roundDuration(Math.max(0, at - sentNs))}`, tone: 'brass' }, ...replies];
    if (operation.type === Type.OK) {
        const result = s.workload === 'bank' ? '' : valuesOf(replyOf(operation)).join(', ');
        return [{ text: `${label} → ${result || 'ok'}` }, ...replies];
    }
    const error = operation.failure === Failure.ERROR_REPLY ? `error ${operation.errorCode}` : 'invalid reply';
    return [
        { text: `${label} → ${operation.failure === Failure.TIMEOUT ? 'timeout' : error}`, tone: 'fault' },
        ...replies,
    ];
}

function describeShards(s: Test, p: Program): Caption[] {
    if (s.groups < 2) return [];
    const group = Math.floor(((p.node - 1) * s.groups) / programList(s).length);
    const owned = shards.filter((shard) => (s.movedTo[shard] ?? shard % s.groups) === group);
    const names = owned.length > 0 ? `shard${owned.length > 1 ? 's' : ''} ${owned.join(', ')}` : 'no shard';
    return [{ text: `group ${group}: ${names}` }];
}

function describeState({ state }: Program): Caption[] {
    const fields = Object.entries(parseObject(state?.text ?? '')).map(([key, value]) => `${key}: ${toText(value)}`);
    return state ? [{ text: fields.join(', ') || state.text }] : [];
}

/** Returns the lines for a node, with the most important first. */
export function nodeCaptions(s: Test, p: Program, at: number): Caption[] {
    const fault = processLabel(p);
    if (fault) return [{ text: fault, tone: 'fault' }];
    if (!p.ready) return [{ text: 'has not answered init' }];
    if (s.workload === 'detector') return describeSuspects(s, p, at);
    if (s.workload === 'broadcast') return [...describeValues(s, p), ...describeState(p)];
    if (s.workload === 'bank') return [...describeRequest(s, p, at).slice(0, 1), ...describeAccount(s, p, at)];
    return [...describeShards(s, p), ...describeRequest(s, p, at), ...describeState(p)];
}
