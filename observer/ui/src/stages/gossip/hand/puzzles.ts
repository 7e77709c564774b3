import type { Puzzle } from '../../../hand/hand';
import { isRunning } from '../../../hand/state';
import { many } from '../../../model/format';
import type { Gossip } from '../gossip';
import {
    duplicates,
    exchange,
    hasDiedOut,
    hasFinishedRound,
    informed,
    publish,
    pushes,
    pushTo,
    round,
    roundsRun,
    setFanout,
    setLimit,
    uninformed,
    wasDisturbed,
    wasSteered,
} from './spread';

const dieOut = [setLimit(1), publish, ...[2, 3, 4, 5, 6, 7, 1].map(pushTo)];

export const puzzles: Puzzle<Gossip>[] = [
    {
        name: 'spread',
        goal: 'Publish an update, and get it to a second node.',
        hint: 'After you publish, click a node or run a round.',
        solved: (s) =>
            informed(s) > 1 &&
            'Every informed node passes the update on, so their number can double in each round. Run more rounds, and watch the curve.',
        solution: [publish, round],
    },
    {
        name: 'fanout',
        goal: 'Get a new update to all eight nodes within three rounds. Leave the choice of peers to chance.',
        hint: 'The fanout is the number of peers in each round. A node must also be allowed to send that many messages.',
        solved: (s) =>
            uninformed(s).length === 0 &&
            !wasSteered(s) &&
            hasFinishedRound(s) &&
            roundsRun(s) <= 3 &&
            (duplicates(s) < 2
                ? 'Every node has the update, but no node can tell that the work is done. Any further message is a duplicate.'
                : `Gossip is fast, but ${duplicates(s)} of the ${pushes(s)} messages were duplicates. No node can tell which of its peers already know.`),
        missed(s) {
            if (!hasFinishedRound(s)) return false;
            if (wasSteered(s)) return 'You helped this update along. Publish again, and only run rounds.';
            if (hasDiedOut(s) && uninformed(s).length > 0)
                return 'The nodes stopped too early. Allow more messages, and publish again.';
            return roundsRun(s) >= 3 && 'Three rounds were not enough. Change a setting, and publish again.';
        },
        // The second node has seven messages left for the last round, so no choice of peers can miss a node.
        solution: [setLimit(8), publish, round, round, setFanout(7), round],
    },
    {
        name: 'die-out',
        goal: 'Make an update die out with exactly one node uninformed. You may choose the peers yourself, but do not kill any node.',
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
        goal: 'After an update has died out, get it to every node that it missed. Do not publish it again.',
        hint: 'In an exchange, a node compares everything that it knows with a random peer.',
        solved: (s) =>
            uninformed(s).length === 0 &&
            s.commands.some(
                ({ event, before }) =>
                    event > (s.stage.rumors.at(-1)?.event ?? 0) && hasDiedOut(before) && uninformed(before).length > 0,
            ) &&
            'An anti-entropy exchange works even after the gossip has stopped. The two nodes compare all of their data, so real systems do this less often.',
        missed: (s) =>
            uninformed(s).length === 0 && 'This update reached every node before it died out. Publish again.',
        solution: [...dieOut, exchange(8)],
    },
];
