// Positions the producer, the brokers and the arrows between them. On a phone, the producer is above the brokers.
import type { Rect } from '../../kafka/diagram/shapes';
import type { Frame } from '../../kafka/partition/frame';
import type { Point } from '../../shared/geometry';

export interface Layout {
    small: boolean;
    producer: Rect;
    controller: Rect;
    brokers: Rect[];
    labelWidth: number;
}

/** Positions the producer and the brokers. If `low` is true, no room is left above the brokers for the controller. */
export function layoutCluster({ small, width, height }: Frame, count: number, low = false): Layout {
    const top = small ? 104 : low ? 20 : 72;
    const pitch = Math.min(190, (height - top - (small ? 14 : 16)) / Math.max(1, count));
    const [left, right] = small ? [42, width - 36] : [Math.min(310, width * 0.385), width - 134];
    const gap = small ? 16 : 28;
    const brokers = Array.from({ length: count }, (_, i) => ({
        x: left,
        y: top + i * pitch + gap / 4,
        width: right - left,
        height: pitch - gap,
    }));
    return {
        small,
        brokers,
        labelWidth: small ? 70 : 100,
        producer: small
            ? { x: 4, y: 4, width: width - 138, height: 64 }
            : { x: 10, y: top + 7, width: left - 128, height: 170 },
        controller: small
            ? { x: width - 126, y: 4, width: 122, height: 64 }
            : { x: right - 250, y: 1, width: 250, height: 46 },
    };
}

/** Like layoutCluster(), but leaves room for labeled arrows between the brokers instead of beside them. */
export function layoutWithGaps(frame: Frame, count: number): Layout {
    const layout = layoutCluster(frame, count, true);
    const top = frame.small ? 108 : 18;
    const room = frame.height - top - (frame.small ? 24 : 34);
    const gap = (room / Math.max(1, count)) * 0.45;
    const height = (room + gap) / Math.max(1, count) - gap;
    const brokers = layout.brokers.map(({ x }, i) => ({
        x,
        y: top + i * (height + gap),
        width: frame.width - x - 10,
        height,
    }));
    return { ...layout, brokers };
}

/** Returns the path of a Produce request, or of its response if `back` is true. */
export function produceRequestPath({ small, producer }: Layout, broker: Rect, back = false): Point[] {
    const middle = broker.y + broker.height / 2;
    const points = ((): Point[] => {
        if (small) {
            const [x, y] = back ? [28, middle - 9] : [14, middle + 9];
            return [
                { x, y: producer.y + producer.height },
                { x, y },
                { x: broker.x, y },
            ];
        }
        const shift = back ? 18 : -18;
        const from = { x: producer.x + producer.width, y: producer.y + Math.min(78, broker.height / 2) + shift };
        const to = { x: broker.x, y: middle + shift };
        if (Math.abs(to.y - from.y) < 30) return [from, { x: to.x, y: from.y }];
        const corner = broker.x - (back ? 52 : 30);
        return [from, { x: corner, y: from.y }, { x: corner, y: to.y }, to];
    })();
    return back ? points.reverse() : points;
}

/** Returns the path of a Fetch response from the leader to a follower. */
export function fetchResponsePath({ small }: Layout, leader: Rect, follower: Rect): Point[] {
    const edge = leader.x + leader.width;
    const x = edge + (small ? 16 : 116);
    const [from, to] = [leader.y + leader.height / 2, follower.y + follower.height / 2];
    return [
        { x: edge, y: from },
        { x, y: from },
        { x, y: to },
        { x: edge, y: to },
    ];
}

/** Returns the path of a Fetch request from a follower to the leader. It runs around the response's path. */
export function fetchRequestPath(layout: Layout, leader: Rect, follower: Rect): Point[] {
    const [dx, dy] = [layout.small ? 6 : 14, Math.sign(follower.y - leader.y) * (layout.small ? 11 : 18)];
    return fetchResponsePath(layout, leader, follower)
        .map(({ x, y }, i) => ({ x: i === 1 || i === 2 ? x + dx : x, y: i < 2 ? y - dy : y + dy }))
        .reverse();
}

/** Returns an outline around each group of adjacent brokers that are in-sync replicas (the ISR). */
export function isrOutlines(brokers: readonly Rect[], inSync: readonly boolean[], margin: number): Rect[] {
    return brokers.flatMap((first, i) => {
        if (!inSync[i] || inSync[i - 1]) return [];
        const end = inSync.indexOf(false, i);
        const last = brokers.at(end < 0 ? -1 : end - 1) ?? first;
        const height = last.y + last.height - first.y + 2 * margin;
        return [{ x: first.x - margin, y: first.y - margin, width: first.width + 2 * margin, height }];
    });
}
