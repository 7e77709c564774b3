import type { Hand } from '../../../hand/hand';
import { isRunning, nameOf } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import { heartbeat, monitor, type Heartbeats } from '../heartbeat';
import { puzzles } from './puzzles';
import {
    beliefIn,
    detectionLimitNs,
    hasCrashed,
    isLinkCut,
    isSuspected,
    longSilenceNs,
    seconds,
    serversOf,
    silenceNs,
    timeoutNs,
    verdictsOn,
    type State,
} from './servers';

function describeServer(h: Happening, s: State, before: State, node: number): string | undefined {
    const name = nameOf(s, node);
    const verdict = verdictsOn(s, node).at(-1);
    if (verdict?.event === h.ordinal && verdict.suspected)
        return `The monitor heard nothing from ${name} for ${seconds(verdict.silent)}, so it suspects that server.`;
    if (verdict?.event === h.ordinal) return `The monitor no longer suspects ${name}.`;
    if (isLinkCut(s, node) !== isLinkCut(before, node))
        return `The link to ${name} ${isLinkCut(s, node) ? 'now drops every heartbeat' : 'works again'}.`;
    const isLong = (state: State): boolean => silenceNs(state, node) >= longSilenceNs;
    if (isLong(s) && !isLong(before) && isRunning(s, monitor) && timeoutNs(s) > silenceNs(s, node))
        return `${name} has been silent for ${seconds(longSilenceNs)}, and the monitor is still waiting.`;
    return undefined;
}

export default {
    reducer: heartbeat,
    puzzles,
    explain(h, s, before) {
        if (timeoutNs(s) !== timeoutNs(before) && h.body === 'operator')
            return `The monitor now tolerates ${seconds(timeoutNs(s))} of silence.`;
        return serversOf(s)
            .map((node) => describeServer(h, s, before, node))
            .find(Boolean);
    },
    // Under a short timeout, the verdicts soon agree with what gets through.
    settled: (s) =>
        !isRunning(s, monitor) ||
        serversOf(s).every((node) =>
            isRunning(s, node) && !isLinkCut(s, node)
                ? !isSuspected(s, node) && beliefIn(s, node)?.heardAt && silenceNs(s, node) < 1e9
                : isSuspected(s, node) ||
                  timeoutNs(s) > (hasCrashed(s, node) ? detectionLimitNs : longSilenceNs) ||
                  !beliefIn(s, node)?.heardAt,
        ),
    timersRun: () => true,
} satisfies Hand<Heartbeats>;
