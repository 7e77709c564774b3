// Lays out the partitioning picture, with producers on the left, a row for each partition, and consumers on the right.
// The example's records switch lamps on and off, and those lamps are at the bottom. A second topic can be drawn above
// the first for comparison.
import type { Frame } from '../kafka/partition/frame';
import { layoutRow, type Row, type RowRecord } from '../kafka/partition/layout';
import { clamp } from '../shared/geometry';
import type { Lane } from './scene';

export interface Box {
    x: number;
    y: number;
    width: number;
    height: number;
}

export interface TopicInput {
    lanes: readonly Lane[];
    slots: number; // The most records that any row will hold.
    minPitch?: number | undefined; // The narrowest slot, if the records have short labels.
    notes?: boolean; // True if each record has a note in place of its offset.
    laneRecords: (lane: Lane) => RowRecord[];
}

export interface TopicLayout {
    box: Box;
    alone?: boolean; // True for a single partition, with its producer above it and its consumer below it.
    // `wire` is the y coordinate of the line from a consumer to its position in the row.
    rows: { lane: Lane; row: Row; consumer: Box; wire: number }[];
}

export interface Layout {
    topics: TopicLayout[];
    producers: Box[];
    lamps?: Box;
}

const TITLE = 24;
const ARROW = 16; // The height of the arrow below the consumers.

/** Lays out a topic that has only one partition. The producer goes above the row of records and the consumer below it,
 * so the row can use the whole width. */
export function layoutSinglePartition(frame: Frame, topic: TopicInput, lane: Lane, bracket: boolean): Layout {
    const { small, width, height } = frame;
    const margin = small ? 12 : 24;
    const cell = clamp(30, height * 0.15, small ? 52 : 84);
    const [boxWidth, boxHeight] = [small ? 130 : 180, clamp(36, height * 0.13, 70)];
    const gap = clamp(44, height * 0.22, 88);
    const y = (height - cell) / 2;
    const row = layoutRow(topic.laneRecords(lane), {
        x: margin,
        y,
        width: width - 2 * margin,
        height: cell,
        start: lane.start,
        older: true,
        end: lane.start + topic.slots + 1, // Add one empty slot for the producer's arrow to point at.
        minPitch: lane.entries.some((entry) => entry.key) ? 34 : 18,
        spans: bracket
            ? [{ from: lane.position, to: lane.position + lane.lag, label: 'consumer lag', tone: 'fault' }]
            : [],
    });
    const box = { x: (width - boxWidth) / 2, width: boxWidth, height: boxHeight };
    const consumer = { ...box, y: y + cell + gap };
    return {
        topics: [
            {
                alone: true,
                // This box represents the broker.
                box: { x: margin - 8, y: y - gap + 20, width: width - 2 * margin + 16, height: cell + gap + 6 },
                rows: [{ lane, row, consumer, wire: consumer.y - 16 }],
            },
        ],
        producers: [{ ...box, y: y - gap - boxHeight }],
    };
}

export function layoutTopics(frame: Frame, topics: readonly TopicInput[], producers: number, lamps: boolean): Layout {
    const { small, width, height } = frame;
    const margin = small ? 4 : 12;
    const lampHeight = small ? 56 : 80;
    const producerHeight = small ? 40 : 84;
    const strip = small ? producerHeight + 8 : 0;
    const count = Math.max(
        1,
        topics.reduce((sum, topic) => sum + topic.lanes.length, 0),
    );
    const fixed = 2 * margin + strip + (lamps ? lampHeight + ARROW : 0) + topics.length * (TITLE + 6);
    const pitch = clamp(16, (height - fixed) / count, small ? 96 : 112);
    // Hide the offsets if the rows are crowded. On a phone, also move each row's label to its left.
    const offsets = pitch >= 58 || topics.some((topic) => topic.notes);
    const labelAbove = small && pitch >= 78;
    const under = offsets ? 28 : 10;
    const cell = clamp(10, pitch - under - (labelAbove ? 18 : 0) - (small ? 0 : pitch * 0.1), 58);

    const left = small ? 16 : Math.min(width * 0.27, 226);
    const consumerWidth = small ? 68 : 110;
    const consumerX = width - margin - 6 - consumerWidth;
    let y = margin + Math.max(0, height - fixed - pitch * count) / 2;
    let stripY = y;

    const placed = topics.map((topic, t): TopicLayout => {
        if (t === topics.length - 1) {
            stripY = y;
            y += strip;
        }
        const top = y;
        y += TITLE;
        const rows = topic.lanes.map((lane) => {
            const rowY = y + pitch - under - cell;
            y += pitch;

            const row = layoutRow(topic.laneRecords(lane), {
                x: left + 6,
                y: rowY,
                width: consumerX - left - (small ? 12 : 20),
                height: cell,
                label: small && !labelAbove ? `P${lane.partition}` : `partition ${lane.partition}`,
                labelWidth: labelAbove ? 0 : small ? 22 : 80,
                start: lane.start,
                older: offsets && !topic.notes,
                end: lane.start + topic.slots,
                minPitch: topic.minPitch ?? (lane.entries.some((entry) => entry.key) ? (small ? 28 : 42) : 18),
                maxPitch: 84,
                offsets: offsets && !topic.notes,
            });
            const boxHeight = small ? cell : Math.max(cell, Math.min(30, pitch - 4));
            const consumer = {
                x: consumerX,
                y: rowY + (cell - boxHeight) / 2,
                width: consumerWidth,
                height: boxHeight,
            };
            return { lane, row, consumer, wire: rowY + cell + (offsets ? 23 : 6) };
        });
        y += 6;
        return { box: { x: left, y: top, width: consumerX - left - (small ? 3 : 8), height: y - top - 4 }, rows };
    });

    const main = placed.at(-1)?.rows ?? [];
    const middle = ((main[0]?.row.y ?? y) + (main.at(-1)?.row.y ?? y) + cell) / 2;
    const share = (width - 2 * margin + 6) / Math.max(1, producers);
    return {
        topics: placed,
        producers: Array.from({ length: producers }, (_, i) =>
            small
                ? { x: margin + i * share, y: stripY, width: share - 6, height: producerHeight }
                : {
                      x: margin,
                      y: middle + (i - producers / 2) * (producerHeight + 24) + 12,
                      width: left - margin - 44,
                      height: producerHeight,
                  },
        ),
        lamps: lamps
            ? {
                  x: small ? margin : left,
                  y: y + ARROW,
                  width: width - margin - 2 - (small ? margin : left),
                  height: lampHeight,
              }
            : undefined,
    };
}

/** Returns the center and radius of the bulb of lamp number `index`, leaving room for text on its right. */
export function bulbPosition(box: Box, index: number, count: number): { x: number; y: number; r: number } {
    const width = Math.min(190, box.width / Math.max(1, count));
    const r = box.height * 0.26;
    const left = box.x + (box.width - width * count) / 2;
    return { x: left + width * index + r * 1.4, y: box.y + box.height / 2, r };
}
