// What the monitor believes about each server, beside the truth that only the learner sees.
import { isRunning, type HandState } from '../../../hand/state';
import { isDead } from '../../../model/processes';
import { isCut } from '../../shared/links';
import { monitor, rulesOf } from '../heartbeat';
import type { Monitoring } from './silences';

export type State = HandState<Monitoring>;

export const [serverA, serverB] = [2, 3];
export const servers = [serverA, serverB];

// The server comes first, because the timeline highlights the heartbeats of that node.
export const cutLink = (node: number): string => `link n${node} n${monitor} --cut`;
export const repairLink = (node: number): string => `link n${node} n${monitor} --no-cut`;
// The second setting is the timeout for a server from which a restarted monitor has never heard.
export const setTimeoutTo = (seconds: number): string =>
    `set n${monitor} timeout_ms=${seconds * 1000} dead_after_ms=${seconds * 1000}`;

export const seconds = (ns: number): string => `${Number((ns / 1e9).toFixed(1))}\u00a0s`;
export const letterOf = (node: number): string => (node === serverA ? 'A' : 'B');
export const timeoutNs = (s: State): number => rulesOf(s.stage, monitor).timeout;
export const hasCrashed = (s: State, node: number): boolean => isDead(s.cluster.processes[node]?.life);
export const isPaused = (s: State, node: number): boolean => s.cluster.processes[node]?.life === 'paused';
export const isLinkCut = (s: State, node: number): boolean => isCut(s.cluster.cuts, monitor, node);
export const isHealthy = (s: State, node: number): boolean => isRunning(s, node) && !isLinkCut(s, node);
export const isSuspected = (s: State, node: number): boolean =>
    s.stage.current[node]?.suspicions.some(({ to }) => to === undefined) ?? false;

/** Whether a heartbeat has arrived since the server's latest fault. */
export function isHeard(s: State, node: number): boolean {
    const silence = s.stage.current[node];
    return !!silence?.followsHeartbeat && silence.causes.length === 0;
}

/** The state has no clock, so this is the time at which the latest heartbeat left any node. */
export const latestNs = (s: State): number => Math.max(0, ...s.stage.flights.map(({ sent }) => sent));
export const silenceNs = (s: State, node: number): number => latestNs(s) - (s.stage.current[node]?.from ?? Infinity);
