// Words the labels of slow and lossy links, and decides which links have room for one.
import { linkState, type ClusterState, type LinkState } from './cluster';
import { textWidth, type Point } from './geometry';
import { roundDuration } from './labels';

export interface LabelPlace extends Point {
    anchor?: 'start' | 'end'; // By default, the label is centered.
    room?: number; // The widest label that fits there.
}

export const linkLabelSize = 12;

/** Returns the most detailed description of a link's delay and loss that fits in `room` pixels, or '' if none fits. */
export function linkLabel({ delayNs, loss }: LinkState, room = Infinity): string {
    const wordings = [
        [delayNs && `+${roundDuration(delayNs)}`, loss && `${Math.round(loss * 100)}% loss`],
        [delayNs && 'slow', loss && 'lossy'],
    ].map((parts) => parts.filter(Boolean).join(', '));
    return wordings.find((text) => textWidth(text, linkLabelSize) <= room) ?? '';
}

/** Lists the links between nodes that stand in this order on a ring. Of two slow or lossy links that cross, only one is
 * labeled, because their labels would cross too. */
export function ringLinks(
    nodes: readonly number[],
    cluster: ClusterState | undefined,
): { a: number; b: number; labeled: boolean }[] {
    const taken: [number, number][] = [];
    return nodes.flatMap((first, i) =>
        nodes.slice(i + 1).map((second, step) => {
            const j = i + 1 + step;
            const link = cluster && linkState(cluster, first, second);
            const isFree = taken.every(([start, end]) => !(start < i && i < end && end < j));
            const labeled = !!link && !link.cut && linkLabel(link) !== '' && isFree;
            if (labeled) taken.push([i, j]);
            return { a: Math.min(first, second), b: Math.max(first, second), labeled };
        }),
    );
}
