// Helps the Kafka sandboxes draw the learner's faults and their aftermath.
import type { PictureProps } from '../../walk/picture';
import { linkFault, linkState, processLabel, type ClusterState } from '../shared/cluster';
import { formatRoughDuration } from './diagram/shapes';

export interface Connection {
    broken: boolean; // No request can succeed, because the link is cut or one of its ends is not running.
    label: string; // The link's faults, separated by commas, or '' if it has none.
    color: string | undefined;
}

const USUAL_DELAY_MAX_NS = 100e6; // The sandboxes add delays up to this length themselves.

export function connection(cluster: ClusterState | undefined, a: number, b: number): Connection {
    if (!cluster || a === b) return { broken: false, label: '', color: undefined };
    const { cut, loss } = linkState(cluster, a, b);
    const delay = Math.max(linkFault(cluster, 'delayNs', a, b), linkFault(cluster, 'delayNs', b, a));
    const stopped = [a, b].some((node) => processLabel(cluster.processes[node]) !== '');
    const broken = cut || loss >= 1 || stopped;
    const slow = delay > USUAL_DELAY_MAX_NS ? `${formatRoughDuration(delay)} delay` : '';
    const lossy = loss > 0 ? `${Math.round(100 * loss)}% loss` : '';
    // Beside the mark of a stopped node's link, a delay or loss would look like the cause.
    const label = cut ? 'link cut' : stopped ? '' : [lossy, slow].filter(Boolean).join(', ');
    return { broken, label, color: broken ? 'var(--fault)' : label ? 'var(--brass)' : undefined };
}

/** Returns the start of the latest attempt. Its records stay in view, because a repair can still deliver them. */
export const latestAttemptStart = ({ attempt, sandbox }: Pick<PictureProps<unknown>, 'attempt' | 'sandbox'>): number =>
    attempt?.value ? attempt.fromNs : (sandbox?.earlier.at(-1)?.fromNs ?? 0);
