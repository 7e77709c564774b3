// Repeats the learner's moves in the other mode, so that the two modes' responses can be compared.
import type { Move } from '../../../hand/hand';
import { isRunning, type Command } from '../../../hand/state';
import { isCut } from '../../shared/links';
import {
    isConsistent,
    isWrite,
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
    return stage.operations.filter(({ began }) => start && began > start.event && began <= last);
}

/** Waits for a request's response, and lets it time out if no other replica can reply. */
const finishRequest =
    (node: number): Move<Operations> =>
    (s) => {
        if (!waitingAt(s.stage, node)) return null;
        const hasQuorum = replicas.some(
            (peer) => peer !== node && isRunning(s, peer) && !isCut(s.stage.cuts, node, peer),
        );
        return hasQuorum ? undefined : timeout(node);
    };

function repeat(command: Command<Operations>): Move<Operations>[] {
    const {
        verb,
        line,
        nodes: [node = 0],
    } = command;
    if (verb.case !== 'do' || verb.value.verb === 'sync') return [line];
    return verb.value.verb === 'ask' ? [isWrite(command) ? write(node) : line, finishRequest(node)] : [];
}

/** Returns no moves if the present mode has had no request. A move that returns null is to be skipped. */
export function replayInOtherMode({ commands, stage }: State): Move<Operations>[] {
    const switched = commands.findLastIndex(setsMode);
    const moves = switched < 0 ? commands : commands.slice(switched + 2); // A restart follows the setting.
    if (!moves.some(({ verb }) => verb.case === 'do' && verb.value.verb === 'ask')) return [];
    return [restartAs(isConsistent(stage) ? 'always' : 'sure'), ...moves.flatMap(repeat)];
}
