import type { Puzzle } from '../../../hand/hand';
import { isRunning } from '../../../hand/state';
import { list, many } from '../../../model/format';
import {
    checkpoint,
    cutPower,
    increment,
    kill,
    node,
    restart,
    restartWith,
    sync,
    type Database,
    type Recovery,
    type State,
} from './database';

const [x, y] = [increment('x'), increment('y')];

const recovery = ({ stage }: State, since: number): Recovery | undefined =>
    stage.recovery && stage.recovery.event >= since ? stage.recovery : undefined;

/** Says why a recovery does not show `needed` new writes surviving a power failure, or returns '' if it does. */
function whyNotSurvived({ powerFailed, writes, lost }: Recovery, needed: number): string {
    if (!powerFailed) return 'Only the process stopped. Cut the power instead.';
    if (lost.length > 0) return `The power failure erased ${list([...lost])} from the page cache.`;
    return writes < needed ? `You made ${many(writes, 'write')} before that power failure.` : '';
}

/** Builds the test of a puzzle about a recovery. `flaw` says what the recovery lacks, or returns '' if it is right. */
function afterRecovery(
    flaw: (r: Recovery, s: State) => string,
    lesson: (r: Recovery) => string,
): Pick<Puzzle<Database>, 'solved' | 'missed'> {
    return {
        solved(s, since) {
            const r = recovery(s, since);
            return r && !flaw(r, s) && lesson(r);
        },
        missed(s, since) {
            const r = recovery(s, since);
            return r && isRunning(s, node) && flaw(r, s);
        },
    };
}

export const puzzles: Puzzle<Database>[] = [
    {
        name: 'redo',
        goal: 'Change a value, kill the database, and make recovery redo your write from the log.',
        hint: 'Add 1 to x, kill the process, and restart it.',
        ...afterRecovery(
            (r, s) => {
                const restarted = s.commands.findLast(({ verb, event }) => verb.case === 'restart' && event < r.event);
                if (restarted && isRunning(restarted.before, node))
                    return 'The database restarted, but you have not killed it.';
                return r.redone > 0 ? '' : 'Recovery found no log record that the data file lacked.';
            },
            () =>
                'The dirty page was lost with the buffer pool. Recovery loaded the old page and applied the log to it.',
        ),
        solution: [x, kill, restart],
    },
    {
        name: 'lose',
        goal: 'Lose a write after the client has received OK.',
        hint: 'The page cache belongs to the operating system, so it outlives the process.',
        ...afterRecovery(
            (r) => {
                if (r.lost.length > 0) return '';
                return r.powerFailed
                    ? 'Every acknowledged write was already on the disk.'
                    : 'Killing the process does not erase the operating system’s page cache.';
            },
            (r) =>
                `The client was told ${list([...r.lost])}, but the page cache is only memory. Replying before fsync violates durability.`,
        ),
        solution: [x, cutPower, restart],
    },
    {
        name: 'one-fsync',
        goal: 'Change both x and y. Make both writes survive a power failure with a single fsync.',
        hint: 'An fsync of the log saves every record that has been written to that file so far.',
        ...afterRecovery(
            (r) => {
                const syncs = r.policy === 'manual' ? r.syncs : r.writes;
                if (r.keysWritten === 1) return 'You changed only one of the two values.';
                if (whyNotSurvived(r, 2)) return whyNotSurvived(r, 2);
                if (r.steps.some(({ redone }) => redone.length === 0))
                    return 'A checkpoint syncs the data file as well as the log. Save both writes with the log alone.';
                return syncs > 1 ? `The log was synced ${syncs} times.` : '';
            },
            () =>
                'The log is one sequential file, so one fsync covers writes to many pages. Group commit builds on this: it holds back several replies until their shared fsync.',
        ),
        solution: [x, y, sync, cutPower, restart],
    },
    {
        name: 'checkpoint',
        goal: 'Make two writes survive a power failure. Recovery must redo exactly one of them.',
        hint: 'A checkpoint puts a write into the data file. The other write must reach the disk through the log.',
        ...afterRecovery(
            (r) => whyNotSurvived(r, 2) || (r.redone === 1 ? '' : `Recovery redid ${many(r.redone, 'record')}.`),
            () =>
                'Recovery skips the records that the data file already includes. Checkpoints are what keep recovery short.',
        ),
        solution: [x, checkpoint, y, sync, cutPower, restart],
    },
    {
        name: 'durable',
        goal: 'Make it impossible to lose an acknowledged write. Then show that a new write survives a power failure.',
        hint: 'Choose “Before each OK”, which restarts the database. Then write, cut the power, and restart.',
        ...afterRecovery(
            (r) => {
                const waited = r.policy !== 'manual' && r.policy !== 'never';
                if (!r.powerFailed && r.writes === 0) return 'Now make a write, cut the power, and restart.';
                return waited ? whyNotSurvived(r, 1) : 'Before that restart, the database did not wait for fsync.';
            },
            () =>
                'The record now reaches the disk before the client gets OK, so every acknowledged write is durable. The price is a wait for the disk on every write.',
        ),
        solution: [restartWith('each'), x, cutPower, restart],
    },
];
