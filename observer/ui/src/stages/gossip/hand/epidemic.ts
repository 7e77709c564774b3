// Follows the latest update round by round, and keeps the results of the updates that have finished spreading.
import { extend } from '../../../hand/extend';
import type { Happening } from '../../../model/happening';
import { isDead } from '../../../model/processes';
import type { Do } from '../../../wire/gen/command_pb';
import type { Heard } from '../../../wire/gen/gossip_pb';
import { clusterReducer, linkFault, type ClusterState } from '../../shared/cluster';
import { gossip, type Delivery, type Gossip } from '../gossip';
import { rumorKey } from '../packets';

export type Outcome = 'new' | 'duplicate' | 'lost';

/** A gossip message that carries the update. */
export interface Push {
    send: number;
    from: number;
    to: number;
    end?: { outcome: Outcome; event: number };
}

export interface Round {
    kind: 'gossip' | 'chosen peer' | 'anti-entropy';
    senders: readonly number[];
    settings: { fanout: number; limit: number; loss: number };
    pushes: readonly Push[];
    informed: number;
}

export interface Run {
    update: number; // Counts the published updates.
    rounds: readonly Round[];
    hadCrash: boolean;
}

interface Runs {
    run: Run;
    finished: readonly Run[]; // Oldest first.
    busy: Readonly<Record<number, 'commanded' | 'sending' | undefined>>;
    links: ClusterState;
}
export type Epidemic = Gossip & Runs;

/** How the node got the latest update. A node keeps updates only in memory, so it has none after a crash. */
export function deliveryAt(s: Gossip, node: number): Delivery | undefined {
    const [delivery, member] = [s.rumors.at(-1)?.deliveries[node], s.nodes[node]];
    const remembers = member && !isDead(member.life) && member.life !== 'starting';
    return remembers && delivery && delivery.at >= member.startedAt ? delivery : undefined;
}

const isUp = (s: Gossip, node: number): boolean => s.nodes[node]?.life === 'running';
export const nodesOf = (s: Gossip): number[] => Object.keys(s.nodes).map(Number);
export const runningNodes = (s: Gossip): number[] => nodesOf(s).filter((node) => isUp(s, node));
export const informed = (s: Gossip): number => nodesOf(s).filter((node) => deliveryAt(s, node)).length;
export const staleNodes = (s: Gossip): number[] => runningNodes(s).filter((node) => !deliveryAt(s, node));
export const spreaders = (s: Gossip): number[] =>
    runningNodes(s).filter((node) => deliveryAt(s, node) && !deliveryAt(s, node)?.retired);

export function settingsOf(s: Epidemic): Round['settings'] {
    const { fanout = 1, limit = 0 } = s.nodes[runningNodes(s)[0] ?? 1] ?? {};
    return { fanout, limit, loss: linkFault(s.links, 'loss', 0, 0) };
}

export const countPushes = (rounds: readonly Round[], outcome?: Outcome): number =>
    rounds.flatMap(({ pushes }) => pushes).filter(({ end }) => !outcome || end?.outcome === outcome).length;
export const countExchanges = ({ rounds }: Run): number =>
    rounds.filter(({ kind }) => kind === 'anti-entropy').flatMap(({ senders }) => senders).length;
export const reachOf = ({ rounds }: Run): number => rounds.at(-1)?.informed ?? 1;
/** The round in which the update reached its last node. */
export const roundsNeeded = ({ rounds }: Run): number =>
    rounds.findLastIndex((round, i) => round.informed > (rounds[i - 1]?.informed ?? 1)) + 1;

/** Whether every message of the latest round has been sent, and has then taken effect or been lost. */
export const isQuiet = (s: Epidemic): boolean =>
    runningNodes(s).every((node) => !s.busy[node]) &&
    (s.run.rounds.at(-1)?.pushes ?? []).every(({ end, to }) => end ?? !isUp(s, to)) &&
    s.packets.every(({ arrived, to, sent }) => arrived || !isUp(s, to) || sent <= (s.nodes[to]?.startedAt ?? 0));

export const hasStopped = (s: Epidemic): boolean =>
    s.run.update > 0 && nodesOf(s).every((node) => !deliveryAt(s, node) || deliveryAt(s, node)?.retired) && isQuiet(s);

function startRound(s: Epidemic, { verb, words }: Do, senders: readonly number[]): Epidemic {
    if (verb !== 'round' && verb !== 'exchange') return s;
    const kind = verb === 'exchange' ? 'anti-entropy' : words.length > 0 ? 'chosen peer' : 'gossip';
    const round: Round = { kind, senders, settings: settingsOf(s), pushes: [], informed: informed(s) };
    const busy = Object.fromEntries(senders.map((node) => [node, 'commanded' as const]));
    return { ...s, busy, run: { ...s.run, rounds: [...s.run.rounds, round] } };
}

function updatePushes(s: Epidemic, h: Happening, pushes: readonly Push[]): readonly Push[] {
    const { body } = h.event;
    const key = s.rumors.at(-1)?.key ?? '';
    const finish = (outcome: Outcome, matches: (push: Push) => boolean, all = pushes): Push[] =>
        all.map((push) => (!push.end && matches(push) ? { ...push, end: { outcome, event: h.ordinal } } : push));
    if (body.case === 'drop') return finish('lost', ({ send }) => send === h.cause);
    if (body.case === 'receive' && deliveryAt(s, h.node)) return finish('duplicate', ({ send }) => send === h.cause);
    if (h.type === 'gossip.Heard' && rumorKey(h.message as Heard) === key)
        return finish('new', ({ from, to }) => to === h.node && from === (h.message as Heard).from);
    const sent = s.packets.filter(
        ({ send, name, rumorKeys }) => send === h.ordinal && name === 'Call' && rumorKeys.includes(key),
    );
    // No event reports the loss of a message to a dead node.
    return finish('lost', ({ to }) => isDead(s.nodes[to]?.life), [...pushes, ...sent]);
}

function follow(s: Epidemic, h: Happening): Epidemic {
    const { body } = h.event;
    if (h.type === 'gossip.Told') {
        const hadCrash = runningNodes(s).length < nodesOf(s).length;
        return { ...s, run: { update: s.run.update + 1, rounds: [], hadCrash } };
    }
    if (body.case === 'operator') {
        const { command, nodes } = body.value;
        if (command?.verb.case === 'do') return startRound(s, command.verb.value, nodes);
        return { ...s, links: clusterReducer.apply(s.links, h) };
    }
    // A node reports its state as soon as it has carried out a command.
    if (body.case === 'order' && s.busy[h.node]) return { ...s, busy: { ...s.busy, [h.node]: 'sending' } };
    if (body.case === 'start' || (body.case === 'view' && s.busy[h.node] === 'sending'))
        return { ...s, busy: { ...s.busy, [h.node]: undefined } };
    const run = body.case === 'exit' ? { ...s.run, hadCrash: true } : s.run;
    const round = run.rounds.at(-1);
    if (!round) return { ...s, run };
    const count = h.type === 'gossip.Heard' ? informed(s) : round.informed;
    const rounds = run.rounds.with(-1, { ...round, pushes: updatePushes(s, h, round.pushes), informed: count });
    return { ...s, run: { ...run, rounds } };
}

/** An update that anti-entropy has repaired gets a second result, so that the two can be compared. */
function apply(state: Epidemic, h: Happening, before: Epidemic): Epidemic {
    const s = follow(state, h);
    if (!hasStopped(s) || hasStopped(before) || s.run.rounds.length === 0) return s;
    const others = s.finished.filter(
        (run) => run.update !== s.run.update || (countExchanges(run) === 0 && countExchanges(s.run) > 0),
    );
    return { ...s, finished: [...others, s.run] };
}

export const reducer = extend<Gossip, Runs>(gossip, {
    kinds: ['order'],
    initial: { run: { update: 0, rounds: [], hadCrash: false }, finished: [], busy: {}, links: clusterReducer.initial },
    apply,
});
