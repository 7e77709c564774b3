// Repeats the learner's moves in the other mode, so that the two modes' responses can be compared.
import { series } from '../../../hand/hand';
import { isRunning, type Command } from '../../../hand/state';
import {
    agree,
    hasQuorum,
    isConsistent,
    replicas,
    restartAs,
    setsMode,
    timeout,
    waitingAt,
    write,
    type Operation,
    type Operations,
    type State,
} from './operations';

/** Returns the learner's requests from the latest period in a mode that had any. */
export function requestsIn({ stage, commands }: State, consistent: boolean): Operation[] {
    const last = stage.operations.findLast((one) => one.consistent === consistent)?.began ?? 0;
    const start = commands.findLast((one) => setsMode(one) && one.event < last) ?? commands[0];
    return stage.operations.filter(({ began, restores }) => !restores && start && began > start.event && began <= last);
}

const verbOf = ({ verb }: Command<Operations>): string | undefined =>
    verb.case === 'do' ? verb.value.verb : verb.case;
const isRequest = (command: Command<Operations>): boolean => verbOf(command) === 'ask';
const withoutTimeouts = (commands: State['commands']): State['commands'] =>
    commands.filter((command) => verbOf(command) !== 'timeout');

/** Returns the commands that were given in the present mode, after any write that restored the initial value. */
export function movesInMode({ commands, stage }: State): State['commands'] {
    const switched = commands.findLastIndex(setsMode);
    const restored = stage.operations.findLast(({ restores }) => restores)?.began ?? 0;
    const moves = switched < 0 ? commands : commands.slice(switched + 2); // A restart follows the setting.
    return withoutTimeouts(moves).filter(({ event }) => event > restored);
}

export const canRepeat = (s: State): boolean => movesInMode(s).some(isRequest);

/** A request times out if no other replica can reply. Any move by the learner ends the series. */
export const repeatInOtherMode = series<Operations>((s, start) => {
    const change = restartAs(isConsistent(start.stage) ? 'always' : 'sure');
    if (s.commands.length === start.commands.length) return canRepeat(s) ? change : null;
    const initialValue = requestsIn(start, isConsistent(start.stage))[0]?.local;
    const planned = [write(1, initialValue)(start), ...movesInMode(start).map(({ line }) => line)];
    const made = withoutTimeouts(s.commands.slice(start.commands.length + change.length));
    if (!made.every(({ line }, i) => line === planned[i])) return null;

    const [last, next] = [made.at(-1), planned[made.length]];
    const restarted = s.commands.findLast((command) => verbOf(command) === 'restart');
    const isStarting = (node: number): boolean =>
        !isRunning(s, node) || (s.cluster.processes[node]?.event ?? 0) < (restarted?.event ?? 0);
    if (restarted === s.commands.at(-1) && restarted?.nodes.some(isStarting)) return undefined;
    if (!last && !agree(s.stage)) return undefined;
    if (last && isRequest(last) && !s.stage.operations.some(({ began }) => began > last.event)) return undefined;
    if (made.length === 1 && s.stage.operations.at(-1)?.storedAt.length !== replicas.length) return undefined;
    const waiting = replicas.find((node) => waitingAt(s.stage, node));
    if (waiting) return hasQuorum(s, waiting) ? undefined : timeout(waiting);
    return next ?? null;
});
