// What the monitor believes about each server, beside the truth that only the learner sees.
import { isRunning, type HandState } from '../../../hand/state';
import { isDead } from '../../../model/processes';
import { Detector } from '../../../wire/gen/heartbeat_pb';
import { isCut } from '../../shared/links';
import { monitor, rulesOf, type Belief, type Heartbeats, type Verdict } from '../heartbeat';

export type State = HandState<Heartbeats>;

export const [serverA, serverB] = [2, 3];
export const longSilenceNs = 3e9;
export const detectionLimitNs = 10e9;

// The server comes first, because the timeline highlights the heartbeats of that node.
export const cutLink = (node: number): string => `link n${node} n${monitor} --cut`;
export const repairLink = (node: number): string => `link n${node} n${monitor} --no-cut`;
export const setTimeoutTo = (seconds: number): string => `set n${monitor} timeout_ms=${seconds * 1000}`;

export const seconds = (ns: number): string => `${Number((ns / 1e9).toFixed(1))}\u00a0s`;
export const timeoutNs = (s: State): number => rulesOf(s.stage, monitor).timeout;
export const serversOf = (s: State): number[] => s.stage.nodes.filter((node) => node !== monitor);
export const beliefIn = (s: State, node: number): Belief | undefined => s.stage.beliefs[monitor]?.[node];
export const hasCrashed = (s: State, node: number): boolean => isDead(s.cluster.processes[node]?.life);
export const isLinkCut = (s: State, node: number): boolean => isCut(s.cluster.cuts, monitor, node);

/** The fixed timeout's changes of mind. The nodes also run other detectors, which decide nothing here. */
export const verdictsOn = (s: State, node: number): Verdict[] =>
    beliefIn(s, node)?.verdicts.filter(({ detector }) => detector === Detector.FIXED) ?? [];
export const isSuspected = (s: State, node: number): boolean =>
    isRunning(s, monitor) && verdictsOn(s, node).at(-1)?.suspected === true;

/** How long the server had been silent when the latest heartbeat left any node. */
export const silenceNs = (s: State, node: number): number =>
    Math.max(0, ...Object.values(s.stage.sent)) - (beliefIn(s, node)?.heardAt || Infinity);
