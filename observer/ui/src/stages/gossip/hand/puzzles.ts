import type { Puzzle } from '../../../hand/hand';
import { isRunning } from '../../../hand/state';
import { many } from '../../../model/format';
import type { Gossip } from '../gossip';
import {
    deliveryAt,
    exchange,
    isInFlight,
    nodesOf,
    publish,
    pushTo,
    round,
    roundsRun,
    setFanout,
    setLimit,
    uninformed,
    wasDisturbed,
    type State,
} from './spread';

const informed = (s: State): number => nodesOf(s).length - uninformed(s).length;
const pushes = (s: State): number => s.stage.rumors.at(-1)?.pushes ?? 0;
/** A message that has just arrived takes a moment to inform its receiver. */
const isQuiet = (s: State): boolean =>
    !isInFlight(s) &&
    s.stage.packets.every(
        ({ newRumorKeys, to }) =>
            newRumorKeys.length === 0 ||
            s.stage.rumors.some((rumor) => newRumorKeys.includes(rumor.key) && rumor.deliveries[to]),
    );
const hasDiedOut = (s: State): boolean =>
    s.stage.rumors.length > 0 &&
    isQuiet(s) &&
    nodesOf(s).every((node) => !deliveryAt(s, node) || deliveryAt(s, node)?.retired);
const dieOut = [setLimit(1), publish, ...[2, 3, 4, 5, 6, 7, 1].map(pushTo)];

export const puzzles: Puzzle<Gossip>[] = [
    {
        name: 'spread',
        goal: 'Publish an update, and get it to a second node.',
        hint: 'After you publish, click a node or run a round.',
        solved: (s) =>
            informed(s) > 1 &&
            'Both nodes now pass the update on, so the number of informed nodes can double in every round.',
        solution: [publish, pushTo(2)],
    },
    {
        name: 'fanout',
        goal: 'Publish an update, and get it to five nodes with a single round and no other message.',
        hint: 'The fanout is the number of peers in each round. A node must also be allowed to send that many messages.',
        solved: (s) =>
            informed(s) >= 5 &&
            roundsRun(s) === 1 &&
            nodesOf(s).every((node) => node === s.stage.rumors.at(-1)?.origin || !deliveryAt(s, node)?.pushes) &&
            s.commands.at(-1)?.line.endsWith(' round') &&
            'A larger fanout saves rounds. Run one more round, and count how many messages reach a node that already knows.',
        missed: (s) =>
            roundsRun(s) > 0 &&
            isQuiet(s) &&
            `After ${many(roundsRun(s), 'round')}, ${many(informed(s), 'node has', 'nodes have')} the update. Change a setting, and publish again.`,
        solution: [setFanout(4), setLimit(8), publish, round],
    },
    {
        name: 'die-out',
        goal: 'Let an update die out with exactly one node uninformed. Do not kill any node.',
        hint: 'A node stops at its message limit, and a message to an informed node counts too. A low limit saves clicks.',
        solved: (s) =>
            hasDiedOut(s) &&
            uninformed(s).length === 1 &&
            uninformed(s).every((node) => isRunning(s, node)) &&
            !wasDisturbed(s) &&
            `All ${pushes(s)} messages missed node ${uninformed(s).join()}, and no node can know that. With random peers, this happens by chance.`,
        missed(s) {
            if (!hasDiedOut(s)) return false;
            if (wasDisturbed(s)) return 'A node was killed while this update spread. Publish again.';
            return `The update died out with ${many(uninformed(s).length, 'node')} uninformed. Publish again.`;
        },
        solution: dieOut,
    },
    {
        name: 'anti-entropy',
        goal: 'Repair that. Once an update has died out without reaching every node, get it to all of them without publishing again.',
        hint: 'In an exchange, a node compares everything that it knows with a random peer.',
        solved: (s) =>
            uninformed(s).length === 0 &&
            s.commands.some(
                ({ event, before }) =>
                    event > (s.stage.rumors.at(-1)?.event ?? 0) && hasDiedOut(before) && uninformed(before).length > 0,
            ) &&
            'Anti-entropy does not depend on anybody still spreading the update. It costs more, so real systems run it less often.',
        missed: (s) =>
            uninformed(s).length === 0 && 'This update reached every node before it died out. Publish again.',
        solution: [...dieOut, exchange(8)],
    },
];
