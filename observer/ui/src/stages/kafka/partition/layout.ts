// Lays out a Kafka partition as a row of records, oldest on the left, with the offset under each record. A picture
// calls layoutRow(), draws the result with PartitionRow.svelte, and uses recordCenter() and offsetX() to place its own
// markers and arrows. All positions are in the picture's pixels.

export type RecordState =
    | 'highlighted'
    | 'faded' // The record has been read, or a newer record has replaced it.
    | 'offline' // The record is on a broker that is down.
    | 'uncommitted'
    | 'aborted'
    | 'duplicate'
    | 'lost'
    | 'deleted' // The record is gone, but its contents are shown struck through.
    | 'removed'; // The record is gone and leaves an empty slot.

export interface RowRecord {
    offset: number;
    key?: string;
    value?: string; // A transaction marker has the value COMMIT or ABORT.
    kind?: 'tombstone' | 'marker';
    state?: RecordState;
    color?: string; // A CSS color that identifies the key. See keyColor().
    collapse?: number; // Shrinks the record's slot, from 0 (full width) to 1 (hidden).
    note?: string; // A label under the offset, such as "duplicate".
    subject?: string; // The parts by which a caption can refer to the record.
}

export type Side = 'above' | 'below';
export type Tone = 'plain' | 'accent' | 'fault' | 'ok';

/**
 * Marks a position in the log. A Kafka position is the offset of the next record, so it is drawn at that record's left
 * edge.
 */
export interface Pointer {
    offset: number;
    label: string;
    // Use an arrow (the default) for a consumer's position, a flag for a committed offset, and a line for the high
    // watermark.
    shape?: 'arrow' | 'flag' | 'line';
    side?: Side; // The side of the row on which the pointer is drawn. The default is 'below'.
    tone?: Tone;
    subject?: string;
}

/** A labeled bracket over the offsets from `from` up to, but not including, `to`. */
export interface Span {
    from: number;
    to: number;
    label: string;
    side?: Side; // The side of the row on which the bracket is drawn. The default is 'above'.
    tone?: Tone;
    subject?: string;
}

export interface RowOptions {
    x: number;
    y: number; // The top edge of the records. Each line of labels above it needs LINE_HEIGHT pixels.
    width: number;
    height?: number; // The height of one record.
    label?: string;
    labelWidth?: number; // Puts the label in a column of this width on the left, instead of above the row.
    start?: number; // The first offset that gets a slot. Defaults to the first record's offset.
    older?: boolean; // Draws an ellipsis for the offsets before `start`.
    end?: number; // Reserves slots up to this offset, so that records do not move while the row grows.
    first?: number; // The first offset to show if the row is too narrow. By default, the newest records are shown.
    minPitch?: number; // The minimum slot width. Records that do not fit are elided.
    maxPitch?: number;
    collapse?: number; // Shrinks the slots of removed records, from 0 (full width) to 1 (hidden).
    offsets?: boolean; // Set this to false to hide the offsets.
    segments?: readonly number[]; // The base offset of each segment. A gap separates the segments.
    pointers?: readonly Pointer[];
    spans?: readonly Span[];
}

export interface Slot {
    offset: number;
    x: number; // The left edge.
    width: number;
    record?: RowRecord;
}

/** A label, positioned by the middle of its baseline. */
export interface Label {
    text: string;
    x: number;
    y: number;
}

export interface Row {
    left: number;
    right: number;
    y: number;
    height: number;
    top: number; // The top of the whole row, including its labels.
    bottom: number;
    pitch: number;
    fontSize: number;
    offsets: boolean;
    label?: Label; // The row's name. Its x coordinate is the left edge of the text, not the middle.
    slots: Slot[];
    elided: { x: number; count: number; side: 'older' | 'newer' }[];
    boundaries: number[]; // The x coordinate of each boundary between two segments.
    pointers: (Pointer & { x: number; caption: Label })[];
    spans: (Span & { x1: number; x2: number; y: number; caption: Label })[];
}

export const LINE_HEIGHT = 18;
const ELLIPSIS_WIDTH = 30;
const SEGMENT_GAP = 10;

/** Estimates the width of a text without using the DOM. It is accurate enough to keep labels apart. */
export const textWidth = (text: string, fontSize: number): number => text.length * fontSize * 0.5;

const keyColors = ['--k-request', '--k-data', '--k-vote', '--k-control', '--k-beat'];
export const keyColor = (index: number): string => `var(${keyColors[index % keyColors.length] ?? '--ink'})`;

const clamp = (value: number, low: number, high: number): number => Math.max(low, Math.min(high, value));

function layoutSlots(records: readonly RowRecord[], options: RowOptions, left: number, right: number) {
    const { minPitch = 34, maxPitch = 72, collapse = 0, segments = [] } = options;
    const start = options.start ?? records[0]?.offset ?? 0;
    const written = Math.max(start, (records.at(-1)?.offset ?? -1) + 1);
    const end = Math.max(written, options.end ?? 0);
    const countSegmentGaps = (from: number, to: number) => segments.filter((base) => base > from && base < to).length;

    let [from, to] = [start, end];
    const oldest = options.older ? 0 : start;
    const closed = records.reduce((sum, record) => sum + (record.collapse ?? 0), 0);
    let room = right - left - countSegmentGaps(from, to) * SEGMENT_GAP - (start > oldest ? ELLIPSIS_WIDTH : 0);
    let pitch = Math.min(maxPitch, room / Math.max(1, end - start - closed));
    if (pitch < minPitch) {
        room = right - left - ELLIPSIS_WIDTH * (options.first === undefined ? 1 : 2);
        let count = Math.max(1, Math.floor(room / minPitch));
        from = clamp(options.first ?? written - count, start, end - count);
        room -= countSegmentGaps(from, from + count) * SEGMENT_GAP;
        if (room / count < minPitch && count > 1) {
            count--;
            if (options.first === undefined && written - from > count) from++;
        }
        to = from + count;
        pitch = Math.min(maxPitch, room / count);
    }

    const byOffset = new Map(records.map((record) => [record.offset, record]));
    const slots: Slot[] = [];
    const boundaries: number[] = [];
    let x = left + (from > oldest ? ELLIPSIS_WIDTH : 0);
    for (let offset = from; offset < to; offset++) {
        if (offset > from && segments.includes(offset)) {
            boundaries.push(x + SEGMENT_GAP / 2);
            x += SEGMENT_GAP;
        }
        const record = byOffset.get(offset);
        const gone = record ? record.state === 'removed' : offset < written;
        const width = pitch * (1 - (record?.collapse ?? (gone ? collapse : 0)));
        slots.push({ offset, x, width, record });
        x += width;
    }
    const elided: Row['elided'] = [];
    if (from > oldest) elided.push({ x: left + ELLIPSIS_WIDTH / 2, count: from - oldest, side: 'older' });
    if (to < written) elided.push({ x: x + ELLIPSIS_WIDTH / 2, count: written - to, side: 'newer' });
    return { slots, boundaries, elided, pitch };
}

type Slots = Pick<Row, 'slots' | 'elided' | 'left' | 'y' | 'height'>;

/** Returns the x coordinate of the left edge of an offset's slot. If the offset does not fit in the row, returns the
 * position of the "…" that replaces it. */
export function offsetX(row: Slots, offset: number): number {
    const [first, last] = [row.slots[0], row.slots.at(-1)];
    if (!first || !last) return row.left;
    const ellipsisX = (side: string) => row.elided.find((mark) => mark.side === side)?.x;
    if (offset < first.offset) return ellipsisX('older') ?? first.x;
    if (offset > last.offset + 1) return ellipsisX('newer') ?? last.x + last.width;
    return row.slots[offset - first.offset]?.x ?? last.x + last.width;
}

/** Returns the center of the slot for an offset, even if the slot is still empty. */
export function recordCenter(row: Slots, offset: number): { x: number; y: number } {
    const slot = row.slots.find((one) => one.offset === offset);
    return { x: slot ? slot.x + slot.width / 2 : offsetX(row, offset), y: row.y + row.height / 2 };
}

export function layoutRow(records: readonly RowRecord[], options: RowOptions): Row {
    const { y, height = 40, labelWidth = 0, offsets = true } = options;
    const [left, right] = [options.x + labelWidth, options.x + options.width];
    const fontSize = options.width < 480 ? 12 : 14;
    const base = { ...layoutSlots(records, options, left, right), left, right, y, height };
    const under =
        y + height + (offsets ? LINE_HEIGHT : 0) + (records.some((record) => record.note) ? LINE_HEIGHT - 3 : 0);
    const baseline = (side: Side, lane: number) =>
        side === 'above' ? y - 15 - lane * LINE_HEIGHT : under + 21 + lane * LINE_HEIGHT;

    // The space that labels already occupy. To avoid an overlap, placeLabel() first shifts a new label sideways and
    // then moves it one line further from the row.
    const taken: { side: Side; lane: number; from: number; to: number }[] = [];
    function placeLabel(text: string, x: number, side: Side, shifts: readonly number[], inset = 4): Label {
        const half = textWidth(text, fontSize) / 2;
        for (let lane = 0; ; lane++) {
            for (const shift of shifts) {
                const middle = clamp(x + shift * (half - inset), options.x + half, right - half);
                const [from, to] = [middle - half - 4, middle + half + 4];
                if (taken.some((o) => o.side === side && o.lane === lane && o.from < to && from < o.to)) continue;
                taken.push({ side, lane, from, to });
                return { text, x: middle, y: baseline(side, lane) };
            }
        }
    }

    const marks = (options.pointers ?? []).map((pointer) => ({ ...pointer, x: offsetX(base, pointer.offset) }));
    const pointers = marks.map((pointer, i) => {
        const side = pointer.side ?? 'below';
        const reach = (other: Pointer) => textWidth(pointer.label + other.label, fontSize) / 2 + 8;
        const near = marks.find(
            (o, j) => j !== i && (o.side ?? 'below') === side && Math.abs(o.x - pointer.x) < reach(o),
        );
        const away = near && near.x >= pointer.x ? -1 : 1;
        // Two pointers at the same offset are drawn on top of each other, so put one label on the left and one on the
        // right.
        if (near?.x === pointer.x)
            return { ...pointer, caption: placeLabel(pointer.label, pointer.x, side, [-1, 1], -5) };
        return { ...pointer, caption: placeLabel(pointer.label, pointer.x, side, near ? [away, 0] : [0, 1, -1]) };
    });
    const spans = (options.spans ?? []).flatMap((span) => {
        const side = span.side ?? 'above';
        const last = base.slots.find((slot) => slot.offset === span.to - 1);
        const [x1, x2] = [offsetX(base, span.from), last ? last.x + last.width : offsetX(base, span.to)];
        if (x2 - x1 < 8) return [];
        const caption = placeLabel(span.label, (x1 + x2) / 2, side, [0, 1, -1]);
        return [{ ...span, x1: x1 + 2, x2: x2 - 2, y: side === 'above' ? y - 9 : under + 6, caption }];
    });

    let label: Label | undefined;
    if (options.label) {
        const crowded = taken.some((o) => o.side === 'above');
        const above = crowded ? placeLabel(options.label, options.x, 'above', [0]).y : y - 8;
        label = { text: options.label, x: options.x, y: labelWidth > 0 ? y + height / 2 + 5 : above };
    }
    const lines = [...pointers, ...spans].map((one) => one.caption.y).concat(label ? [label.y] : []);
    const top = Math.min(y, ...lines.map((line) => line - fontSize));
    const bottom = Math.max(under, ...lines.map((line) => line + 4));
    return { ...base, top, bottom, fontSize, offsets, label, pointers, spans };
}
