// Provides the labels and colors of the events in the picture.
import { isDead } from '../../../model/processes';
import { travelTime, type ClusterState } from '../../shared/cluster';
import { roundDuration } from '../../shared/labels';
import type { ClockEvent } from '../causality';

const colors = ['var(--k-request)', 'var(--k-control)', 'var(--k-data)'];

export const laneColor = (nodes: readonly number[], node: number): string =>
    colors[nodes.indexOf(node) % colors.length] ?? 'var(--ink)';

/** Turns a role into a title. For example, "the store" becomes "Store". */
export function roleTitle(role: string): string {
    const name = role.replace(/^the /, '');
    return name.charAt(0).toUpperCase() + name.slice(1);
}

/** Maps the lock protocol's event names to the terms that the captions use. */
const lockWords: Record<string, string> = { asks: 'request', answers: 'reply', enters: 'acquire', leaves: 'release' };

export const eventLabel = (m: ClockEvent): string =>
    m.kind === 'receive'
        ? 'receive'
        : m.kind === 'call'
          ? 'gets the call'
          : (lockWords[m.word] ?? m.word.replaceAll('-', ' '));

/** Says how long a message took. A noticeable wait for the sender's disk is listed on its own line. */
export function delayLabels(send: ClockEvent, receive: ClockEvent, small: boolean): string[] {
    const departed = send.departedNs;
    if (departed === undefined) return [`${roundDuration(receive.ns - send.ns)}${small ? '' : ' later'}`];
    return [`disk ${roundDuration(departed - send.ns)}`, `then ${roundDuration(receive.ns - departed)}`];
}

/** Says why a message has not arrived. The label is empty until the message is overdue. */
export function undeliveredLabel(cluster: ClusterState, send: ClockEvent, to: number, at: number): string {
    const life = cluster.processes[to]?.life;
    if (isDead(life)) return 'receiver is down';
    if (cluster.cuts.has(`${send.node}>${to}`)) return 'link is cut';
    if (life === 'paused') return 'receiver is paused';
    return at - send.ns > travelTime(cluster, send.node, to) + 500e6 ? 'not delivered' : '';
}

/** The time of day to a tenth of a second, such as "09:41:03.2". */
const timeOfDay = (ms: number): string => new Date(ms).toISOString().slice(11, 21);

export const wallTimeLabel = (m: ClockEvent, epochMs: number): string => timeOfDay(epochMs + (m.wallNs ?? m.ns) / 1e6);

/** Counts from the start of the run, because the seconds of the time of day would wrap around within a scene. */
const runSeconds = (ms: number): string => (Math.floor(ms / 100) / 10).toFixed(1);

export const wallSecondsLabel = (m: ClockEvent): string => `${runSeconds((m.wallNs ?? m.ns) / 1e6)} s`;

/** The seconds of the hybrid clock, followed by its counter, such as "3.2, 1". */
export const hybridLabel = (m: ClockEvent): string => `${runSeconds(m.hybrid[0])}, ${m.hybrid[1]}`;
