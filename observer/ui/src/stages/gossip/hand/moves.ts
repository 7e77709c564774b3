// The learner's moves.
import { series } from '../../../hand/hand';
import type { HandState } from '../../../hand/state';
import { deliveryAt, informed, isQuiet, runningNodes, spreaders, staleNodes, type Epidemic } from './epidemic';

export type State = HandState<Epidemic>;

const longestSeries = 60; // Anti-entropy would never finish across a network partition.
const commandTo = (nodes: number[], verb: string): string => `do ${nodes.map((node) => `n${node}`).join()} ${verb}`;

export const publish = (s: State): string => `do n${runningNodes(s.stage)[0] ?? 1} tell update`;
export const exchange = (node: number): string => commandTo([node], 'exchange');
export const setFanout = (peers: number): string => `set all fanout=${peers}`;
export const setLimit = (messages: number): string => `set all calls=${messages}`;
export const setLoss = (share: number): string => `link all all --loss ${Math.round(share * 100)}%`;

/** The sender is the node that has passed the update on least often. */
export const pushTo =
    (peer: number) =>
    ({ stage }: State): string | undefined => {
        const sentBy = (node: number): number => deliveryAt(stage, node)?.pushes ?? 0;
        const [sender] = spreaders(stage)
            .filter((node) => node !== peer)
            .sort((a, b) => sentBy(a) - sentBy(b));
        return sender && isQuiet(stage) ? `do n${sender} round n${peer}` : undefined;
    };

/** Only the nodes that have the update now take part, so that it travels one hop in each round. */
export const round = ({ stage }: State): string | undefined =>
    isQuiet(stage) && spreaders(stage).length > 0 ? commandTo(spreaders(stage), 'round') : undefined;

const repeatedly = (move: (s: State) => string | undefined) =>
    series<Epidemic>((s, start) => {
        const isOver =
            s.stage.run.update !== start.stage.run.update || s.commands.length - start.commands.length >= longestSeries;
        if (isOver) return null;
        return isQuiet(s.stage) ? (move(s) ?? (s === start ? undefined : null)) : undefined;
    });

export const runToEnd = repeatedly(round);

export const needsRepair = ({ stage }: State): boolean => informed(stage) > 0 && staleNodes(stage).length > 0;

/** No node knows whether it is stale, so all of them take part. The repaired nodes then gossip like any others. */
export const runAntiEntropy = repeatedly((s) =>
    needsRepair(s) ? commandTo(runningNodes(s.stage), 'exchange') : round(s),
);
