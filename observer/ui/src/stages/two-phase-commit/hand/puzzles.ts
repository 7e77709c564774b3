import { deliver, type Move, type Puzzle } from '../../../hand/hand';
import { nameOf } from '../../../hand/state';
import {
    amount,
    amy,
    coordinator,
    databases,
    decision,
    guess,
    isDown,
    isInDoubt,
    joe,
    partAt,
    pay,
    timeout,
    type Payments,
    type State,
} from './payment';

export const prepareBoth: Move<Payments>[] = [pay, deliver({ to: amy }), deliver({ to: joe })];
export const collectVotes: Move<Payments>[] = [...prepareBoth, deliver({ from: amy }), deliver({ from: joe })];
const commitAtAmy = [...collectVotes, deliver({ to: amy })];

/** Returns the outcomes at Amy's and Joe's database, if both are known and one of them is recent. */
function outcomes({ stage }: State, since: number): string {
    const parts = databases.map((node) => partAt(stage, node));
    const finished = parts.every((part) => part && part.outcome !== 'open');
    return finished && parts.some((part) => part && part.event >= since)
        ? parts.map((part) => part?.outcome).join()
        : '';
}

const hasGuess = ({ guessers }: Payments): boolean => guessers.length > 0;
const bothVotedYes = ({ stage }: State): boolean => databases.every((node) => partAt(stage, node)?.vote === 'yes');

function whyNotBlocked(s: State, since: number): string | undefined {
    const { stage } = s;
    if (outcomes(s, since)) return 'Both databases have finished this payment, so start another one.';
    if (stage.blockedAt > 0) return undefined;
    if (!isDown(stage, coordinator) || (stage.processes[coordinator]?.event ?? 0) < since) return undefined;
    return decision(stage)?.outcome === 'committed'
        ? 'No database has received COMMIT, and the undelivered messages died with the coordinator. Restart it.'
        : 'The coordinator crashed before the commit point, so this payment can only abort.';
}

export const puzzles: Puzzle<Payments>[] = [
    {
        name: 'in-doubt',
        goal: 'Start a payment, and deliver messages until one database is in doubt.',
        hint: 'A database is in doubt from its yes vote until it learns the decision. Deliver a PREPARE message.',
        solved(s, since) {
            const node = databases.find(
                (node) => isInDoubt(partAt(s.stage, node)) && (partAt(s.stage, node)?.event ?? 0) >= since,
            );
            return (
                node !== undefined &&
                `${nameOf(s, node)} has promised to commit if it is told to. It must keep its lock until it learns the decision.`
            );
        },
        solution: [pay, deliver({ to: amy })],
    },
    {
        name: 'abort',
        goal: 'Make the payment abort at both databases, even though both voted yes. Do not use the Guess buttons.',
        hint: 'A vote counts only if it reaches the coordinator in time.',
        solved: (s, since) =>
            outcomes(s, since) === 'undone,undone' &&
            bothVotedYes(s) &&
            !hasGuess(s.stage) &&
            'Two yes votes do not commit a transaction. Only the coordinator’s COMMIT record does, so a database in doubt cannot assume the outcome.',
        missed(s, since) {
            const decided = decision(s.stage);
            if (decided?.outcome === 'committed' && decided.event >= since)
                return 'This payment has passed the commit point, so it can no longer abort. Undo, or finish it and start another.';
            if (!outcomes(s, since)) return undefined;
            return hasGuess(s.stage)
                ? 'That was a guess. Let the coordinator decide to abort.'
                : 'The payment aborted before both databases had voted yes.';
        },
        solution: [...prepareBoth, timeout(coordinator), deliver({ to: amy }), deliver({ to: joe })],
    },
    {
        name: 'blocked',
        goal: 'Commit the payment at one database. Leave the other in doubt, with no running node that knows the decision.',
        hint: 'Deliver both votes, but only one COMMIT message. Then kill the two nodes that know the decision.',
        solved: ({ stage }, since) =>
            !hasGuess(stage) &&
            isDown(stage, coordinator) &&
            databases.some((node) => isDown(stage, node) && partAt(stage, node)?.outcome === 'committed') &&
            databases.some((node) => !isDown(stage, node) && isInDoubt(partAt(stage, node))) &&
            Object.values(stage.processes).some(({ event }) => event >= since) &&
            'The remaining database cannot tell whether the payment committed or aborted, so it must keep its lock and wait. This is why two-phase commit is called blocking.',
        missed(s, since) {
            if (hasGuess(s.stage)) return 'That was a guess, so start another payment.';
            if (!s.stage.blockedAt || outcomes(s, since)) return whyNotBlocked(s, since);
            const informed = databases.find(
                (node) => !isDown(s.stage, node) && partAt(s.stage, node)?.outcome === 'committed',
            );
            return (
                informed !== undefined &&
                `${nameOf(s, informed)} still knows the decision. Some implementations would let the other database ask it.`
            );
        },
        solution: [...commitAtAmy, `kill n${coordinator}`, `kill n${amy}`],
    },
    {
        name: 'guess',
        goal: `Break atomicity, so that $${amount} vanishes from the bank.`,
        hint: 'An operator can guess the decision for a database in doubt. Amy’s database must commit, and Joe’s must abort.',
        solved: (s, since) =>
            outcomes(s, since) === 'committed,undone' &&
            'Amy paid, but Joe received nothing. This is called a heuristic decision. It frees the lock, but a wrong guess breaks atomicity.',
        missed(s, since) {
            const ended = outcomes(s, since);
            if (ended === 'undone,committed')
                return `That created $${amount}, because Joe was paid although Amy paid nothing.`;
            return (
                ended && 'Both databases reached the same outcome, so the total did not change. Start another payment.'
            );
        },
        solution: [...commitAtAmy, guess(joe, 'abort')],
    },
    {
        name: 'recover',
        goal: 'Make the payment commit at both databases, although the coordinator goes down between the two commits. Do not use the Guess buttons.',
        hint: 'The decision is in the coordinator’s log, which survives a crash.',
        solved: (s, since) =>
            outcomes(s, since) === 'committed,committed' &&
            s.stage.blockedAt > 0 &&
            !hasGuess(s.stage) &&
            'The coordinator logged COMMIT before it told anyone, so it gave the same answer after its crash. Atomicity held, at the price of waiting.',
        missed: (s, since) =>
            hasGuess(s.stage) && outcomes(s, since)
                ? 'That was a guess. Start another payment, and let the coordinator finish it.'
                : whyNotBlocked(s, since),
        solution: [...commitAtAmy, `kill n${coordinator}`, `restart n${coordinator}`, deliver({ to: joe })],
    },
];
