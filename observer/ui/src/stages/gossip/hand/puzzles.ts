import type { Puzzle } from '../../../hand/hand';
import { many } from '../../../model/format';
import {
    countExchanges,
    countPushes,
    hasStopped,
    informed,
    nodesOf,
    roundsNeeded,
    staleNodes,
    type Epidemic,
    type Run,
} from './epidemic';
import { publish, runAntiEntropy, runToEnd, setFanout, setLimit } from './moves';

const fast = { nodes: 24, rounds: 4, messages: 128 };
const cheapMessages = 64;

const earlyReach = ({ rounds }: Run): number => rounds.slice(0, fast.rounds).at(-1)?.informed ?? 1;
function reachBeforeRepair({ rounds }: Run): number {
    const first = rounds.findIndex(({ kind }) => kind === 'anti-entropy');
    return (first < 0 ? rounds.at(-1) : rounds[first - 1])?.informed ?? 1;
}
const isPureGossip = ({ rounds }: Run): boolean => rounds.every(({ kind }) => kind === 'gossip');

/** Judges an update only after it has stopped spreading, because its cost is not known before then. */
function whenStopped(
    shortfall: (s: Epidemic) => string | false,
    lesson: (s: Epidemic) => string,
): Pick<Puzzle<Epidemic>, 'solved' | 'missed'> {
    return {
        solved: ({ stage }) => hasStopped(stage) && !shortfall(stage) && lesson(stage),
        missed: ({ stage }) => hasStopped(stage) && shortfall(stage),
    };
}

const overBudget = ({ rounds }: Run, budget: number): string | false =>
    countPushes(rounds) > budget && `The nodes sent ${countPushes(rounds)} gossip messages before they stopped.`;

export const puzzles: Puzzle<Epidemic>[] = [
    {
        name: 'spread',
        goal: 'Publish an update, and run rounds until the gossip stops. It must reach most of the nodes.',
        hint: 'The nodes keep sending even when all of them have the update, because no node can know that.',
        ...whenStopped(
            (s) => informed(s) <= nodesOf(s).length / 2 && 'The update died out too early. Publish another one.',
            (s) =>
                `The update reached ${informed(s)} nodes in ${many(roundsNeeded(s.run), 'round')}, because every informed node helped to spread it. The price was ${many(countPushes(s.run.rounds, 'duplicate'), 'duplicate message')}.`,
        ),
        solution: [publish, runToEnd],
    },
    {
        name: 'fanout',
        goal: `Inform ${fast.nodes} nodes within ${fast.rounds} rounds. When the gossip stops, it must have cost at most ${fast.messages} messages.`,
        hint: 'One setting decides how fast an update spreads, and another one decides what it costs.',
        ...whenStopped(
            ({ run }) => {
                if (!isPureGossip(run)) return 'You helped this update along. Publish again, and only run rounds.';
                if (earlyReach(run) >= fast.nodes) return overBudget(run, fast.messages);
                return `Only ${many(earlyReach(run), 'node')} had the update by round ${fast.rounds}.`;
            },
            ({ run }) =>
                `${earlyReach(run)} nodes knew by round ${fast.rounds}, and the update cost ${countPushes(run.rounds)} messages. A higher fanout sends the same messages sooner, while the message limit sets the total cost.`,
        ),
        solution: [setFanout(4), setLimit(4), publish, runToEnd],
    },
    {
        name: 'die-out',
        goal: 'Make an update die out before it has reached every node. Do not kill any node.',
        hint: 'Duplicates and lost messages also count toward a node’s message limit.',
        ...whenStopped(
            (s) => {
                if (s.run.hadCrash) return 'A node was killed. Publish again while all nodes are running.';
                return staleNodes(s).length === 0 && 'This update reached every node.';
            },
            (s) =>
                `The gossip missed ${many(staleNodes(s).length, 'node')}, and no node can know that. More messages make a miss less likely, but they never rule it out.`,
        ),
        solution: [setLimit(1), publish, runToEnd],
    },
    {
        name: 'anti-entropy',
        goal: `Inform at least half of the nodes by gossip, and then guarantee that the rest catch up. Send at most ${cheapMessages} gossip messages.`,
        hint: 'Cheap gossip leaves some nodes stale. A stale node can catch up by comparing its data with a peer.',
        ...whenStopped(
            (s) => {
                const reach = reachBeforeRepair(s.run);
                if (reach < nodesOf(s).length / 2)
                    return `Gossip alone informed only ${many(reach, 'node')}, which leaves most of the work to costly exchanges.`;
                const missed = nodesOf(s).length - informed(s);
                if (missed > 0) return `The update has not reached ${many(missed, 'node')}.`;
                const wasLucky =
                    countExchanges(s.run) === 0 && 'It worked this time, but gossip alone is no guarantee.';
                return overBudget(s.run, cheapMessages) || wasLucky;
            },
            ({ run }) =>
                `Anti-entropy repaired the stale nodes with ${many(countExchanges(run), 'exchange')}. In an exchange, two nodes compare all their data, so real systems gossip first and run anti-entropy less often.`,
        ),
        solution: [setLimit(2), publish, runToEnd, runAntiEntropy],
    },
];
