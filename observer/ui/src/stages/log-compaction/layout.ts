// Lays out the compaction picture, with one or two logs above the consumers' tables. Above its row of records, a log
// can have an extra row (a lane) for each key.
import type { Frame } from '../kafka/partition/frame';
import { layoutRow, type Pointer, type Row, type RowRecord, type Span } from '../kafka/partition/layout';
import { clamp } from '../shared/geometry';
import type { Segment } from './scene';

export interface LogInput {
    title: string;
    records: readonly RowRecord[];
    segments: readonly Segment[];
    pointers: readonly Pointer[];
    spans?: readonly Span[];
    hops?: { label: string; from?: number; offsets: readonly number[] }; // The records that a consumer has read.
    slots?: number; // The number of records that the row is sized for.
    minPitch?: number; // The oldest records are left out if the slots would be narrower than this.
    header?: number; // The space above the segments, for brackets.
    breaks?: readonly number[]; // The offsets that have a space before them. By default, each segment has one.
    lanes: number;
    footer: number; // The height in pixels to reserve below the log for the arrows that mark consumer positions.
}

export interface LogLayout {
    input: LogInput;
    top: number;
    x: number;
    row: Row;
    lanes: number[]; // The y coordinate of each key's lane.
    laneHeight: number;
    segments: (Segment & { x: number; y: number; width: number; height: number })[];
}

export interface TableLayout {
    x: number; // The left edge of the values. The row names are to the left of it.
    y: number; // The top of the first row. The keys are above it.
    left: number;
    cellWidth: number;
    rowHeight: number;
}

const USUAL_SLOTS = 9;
const TITLE = 22;
const SEGMENT_HEAD = 32;
const TABLE_HEAD = 26;

/** Returns the newest records that fit in the row. Fully collapsed records take no space. */
function newestThatFit(records: readonly RowRecord[], slots: number): readonly RowRecord[] {
    let used = 0;
    const tooOld = records.findLastIndex((record) => (used += 1 - (record.collapse ?? 0)) > slots);
    return records.slice(tooOld + 1);
}

export function layoutLogsAndTable(
    frame: Pick<Frame, 'small' | 'width' | 'height'>,
    logs: readonly LogInput[],
    keys: number,
    tableRows: number,
): { logs: LogLayout[]; table: TableLayout } {
    const { small, width, height } = frame;
    const margin = small ? 4 : 16;
    const headerHeight = (log: LogInput) =>
        (log.title ? TITLE : 0) + (log.header ?? 0) + (log.lanes > 0 || log.segments.length > 0 ? SEGMENT_HEAD : 4);
    const fixed = logs.reduce(
        (sum, log) => sum + headerHeight(log) + 24 + log.footer,
        16 + (tableRows > 0 ? TABLE_HEAD : 0),
    );
    const units = logs.reduce((sum, log) => sum + 1.25 + log.lanes * 0.85, tableRows);
    const unit = clamp(20, (height - fixed) / Math.max(1, units), small ? 50 : 62);
    let y = 4 + Math.max(0, height - fixed - unit * units) / 2;

    const placed = logs.map((input): LogLayout => {
        const top = y;
        const boxTop = y + (input.title ? TITLE : 0) + (input.header ?? 0);
        y += headerHeight(input);
        const laneHeight = unit * 0.85;
        const lanes = Array.from({ length: input.lanes }, (_, i) => y + laneHeight * (i + 0.5) - 3);
        y += laneHeight * input.lanes + (input.lanes > 0 ? 6 : 0);
        const labelWidth = logs.some((log) => log.lanes > 0) ? (small ? 40 : 62) : 0;
        const room = width - 2 * margin - labelWidth - 2;
        const records = newestThatFit(input.records, Math.floor(room / (input.minPitch ?? (small ? 25 : 44))));
        const row = layoutRow(records, {
            x: margin,
            y,
            width: room + labelWidth,
            height: unit * 1.25,
            label: input.lanes > 0 ? 'log' : undefined,
            labelWidth,
            older: records.length < input.records.length,
            minPitch: 1,
            maxPitch: (room - 20) / (input.slots ?? USUAL_SLOTS),
            segments: input.breaks ?? input.segments.map((segment) => segment.from),
            pointers: input.pointers,
            spans: input.spans,
        });
        // Move the brackets clear of the segments' frames.
        for (const span of input.segments.length > 0 ? row.spans : []) {
            const shift = span.side === 'below' ? 7 : -SEGMENT_HEAD;
            span.y += shift;
            span.caption.y += shift;
        }
        y += row.height + 24;
        const segments = input.segments.flatMap((segment) => {
            const slots = row.slots.filter((slot) => slot.offset >= segment.from && slot.offset < segment.to);
            const [first, final] = [slots[0], slots.at(-1)];
            if (!first || !final || slots.every((slot) => slot.width <= 0)) return [];
            return [
                {
                    ...segment,
                    x: first.x - 2,
                    y: boxTop,
                    width: final.x + final.width - first.x + 4,
                    height: y - boxTop - 1,
                },
            ];
        });
        y += input.footer;
        return { input, top, x: margin, row, lanes, laneHeight, segments };
    });

    const names = !small ? 150 : keys > 4 ? 78 : 104;
    const cellWidth = Math.min(124, (width - 2 * margin - names) / Math.max(1, keys));
    const left = (width - names - cellWidth * keys) / 2;
    return { logs: placed, table: { left, x: left + names, y: y + TABLE_HEAD, cellWidth, rowHeight: unit } };
}
