// The learner's moves, and how far the latest rumor has spread.
import { isRunning, type HandState } from '../../../hand/state';
import { isDead } from '../../../model/processes';
import { memberList, type Delivery, type Gossip } from '../gossip';

export type State = HandState<Gossip>;

/** How the node got the latest rumor. A node keeps rumors only in memory, so it has none after a crash. */
export function deliveryAt(s: State, node: number): Delivery | undefined {
    const [delivery, member] = [s.stage.rumors.at(-1)?.deliveries[node], s.stage.nodes[node]];
    return delivery && member && delivery.at >= member.startedAt && !isDead(member.life) ? delivery : undefined;
}

export const nodesOf = (s: State): number[] => memberList(s.stage).map(({ node }) => node);
export const uninformed = (s: State): number[] => nodesOf(s).filter((node) => !deliveryAt(s, node));
export const informed = (s: State): number => nodesOf(s).length - uninformed(s).length;
export const pushes = (s: State): number => s.stage.rumors.at(-1)?.pushes ?? 0;
export const duplicates = (s: State): number => s.stage.rumors.at(-1)?.duplicates ?? 0;
export const sentBy = (s: State, node: number): number => deliveryAt(s, node)?.pushes ?? 0;

/** The nodes that still pass the rumor on. The first one has sent it least often, so its turn is next. */
export function spreaders(s: State): number[] {
    const active = nodesOf(s).filter(
        (node) => isRunning(s, node) && deliveryAt(s, node) && !deliveryAt(s, node)?.retired,
    );
    return active.sort((a, b) => sentBy(s, a) - sentBy(s, b));
}

export const publisher = (s: State): number => nodesOf(s).find((node) => isRunning(s, node)) ?? 1;
export const publish = (s: State): string => `do n${publisher(s)} tell update`;
export const exchange = (node: number): string => `do n${node} exchange`;
export const setFanout = (peers: number): string => `set all fanout=${peers}`;
export const setLimit = (messages: number): string => `set all calls=${messages}`;

export const pushTo =
    (peer: number) =>
    (s: State): string | undefined => {
        const [sender] = spreaders(s);
        return sender && sender !== peer ? `do n${sender} round n${peer}` : undefined;
    };

/** Only the nodes that have the rumor now take part, so that it travels one hop in each round. */
export function round(s: State): string | undefined {
    const senders = spreaders(s).sort((a, b) => a - b);
    return senders.length > 0 ? `do ${senders.map((node) => `n${node}`).join()} round` : undefined;
}

const commandsSincePublishing = (s: State): string[] =>
    s.commands.filter(({ event }) => event > (s.stage.rumors.at(-1)?.event ?? Infinity)).map(({ line }) => line);
export const roundsRun = (s: State): number =>
    commandsSincePublishing(s).filter((line) => line.endsWith(' round')).length;
export const movesMade = (s: State): number =>
    commandsSincePublishing(s).filter((line) => / (round|exchange)/.test(line)).length;
export const exchangesRun = (s: State): number =>
    commandsSincePublishing(s).filter((line) => line.endsWith(' exchange')).length;
export const wasSteered = (s: State): boolean =>
    commandsSincePublishing(s).some((line) => / (round n|exchange)/.test(line));
export const wasDisturbed = (s: State): boolean =>
    commandsSincePublishing(s).some((line) => /^(kill|power|restart) /.test(line));

/** Whether every message that a node can still receive has arrived and taken effect. */
export const isQuiet = (s: State): boolean =>
    s.stage.packets.every(({ arrived, lost, to, sent, rumorKeys }) => {
        if (lost || !isRunning(s, to) || sent <= (s.stage.nodes[to]?.startedAt ?? 0)) return true;
        return arrived && (deliveryAt(s, to) ?? !rumorKeys.includes(s.stage.rumors.at(-1)?.key ?? ''));
    });

export const hasDiedOut = (s: State): boolean =>
    s.stage.rumors.length > 0 &&
    isQuiet(s) &&
    nodesOf(s).every((node) => !deliveryAt(s, node) || deliveryAt(s, node)?.retired);

/** Whether the latest command was a round, and all of its messages have taken effect. */
export function hasFinishedRound(s: State): boolean {
    const { line = '', before = s } = s.commands.at(-1) ?? {};
    const hasSent = (node: number): boolean =>
        sentBy(s, node) > sentBy(before, node) || deliveryAt(s, node)?.retired === true;
    return (
        line.endsWith(' round') &&
        isQuiet(s) &&
        spreaders(before).every((node) => !line.split(/[ ,]/).includes(`n${node}`) || hasSent(node))
    );
}
