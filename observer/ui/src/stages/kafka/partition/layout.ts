// The layout of a Kafka partition as a row of records, oldest on the left, with the offset under each record.
// A picture calls layoutRow(), draws the result with PartitionRow.svelte, and uses centerOf() and edgeOf() to place
// its own markers and arrows. All positions are in the picture's pixels.

export type RecordState =
    | 'highlighted'
    | 'faded' // already read, or replaced by a newer record
    | 'offline' // on a broker that is down
    | 'uncommitted'
    | 'aborted'
    | 'duplicate'
    | 'lost'
    | 'deleted' // like removed, but its contents are still shown
    | 'removed'; // leaves a gap in the offsets

export interface RowRecord {
    offset: number;
    key?: string;
    value?: string; // for a transaction marker: COMMIT or ABORT
    kind?: 'tombstone' | 'marker';
    state?: RecordState;
    color?: string; // a CSS color that identifies the key; see keyColor()
    collapse?: number; // from 0 to 1: how far its slot has closed; the other records can then use the room
    note?: string; // a word under the offset, such as "duplicate"
}

export type Side = 'above' | 'below';
export type Tone = 'plain' | 'accent' | 'fault' | 'ok';

/** Kafka's positions name the next record, so a pointer stands at the left edge of its offset. */
export interface Pointer {
    offset: number;
    label: string;
    shape?: 'arrow' | 'flag' | 'line'; // a consumer's position (default), a committed offset, the high watermark
    side?: Side; // default: below
    tone?: Tone;
}

/** A labeled bracket over the offsets from `from` up to, but not including, `to`. */
export interface Span {
    from: number;
    to: number;
    label: string;
    side?: Side; // default: above
    tone?: Tone;
}

export interface RowOptions {
    x: number;
    y: number; // of the records' top edge; labels above the row need LANE pixels for each line
    width: number;
    height?: number; // of a record
    label?: string;
    labelWidth?: number; // puts the label in a column of this width on the left, instead of above the row
    start?: number; // the first offset that gets a slot; default: that of the first record, or 0
    older?: boolean; // marks the offsets before `start` as elided
    end?: number; // reserves slots up to this offset, so that records do not move while the row grows
    first?: number; // the first offset to show if the row is too narrow; default: show the newest records
    minPitch?: number; // records are elided rather than drawn closer together than this
    maxPitch?: number;
    collapse?: number; // from 0 to 1: how far the slots of removed records have closed
    offsets?: boolean; // false hides the numbers
    segments?: readonly number[]; // the base offset of each segment; a gap separates them
    pointers?: readonly Pointer[];
    spans?: readonly Span[];
}

export interface Slot {
    offset: number;
    x: number; // left edge
    width: number;
    record?: RowRecord;
}

/** The middle of a label's baseline. */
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
    top: number; // of everything that is drawn, including labels
    bottom: number;
    pitch: number;
    fontSize: number;
    offsets: boolean;
    label?: Label; // starts at its x
    slots: Slot[];
    elided: { x: number; count: number; side: 'older' | 'newer' }[];
    boundaries: number[]; // the x of each boundary between two segments
    pointers: (Pointer & { x: number; caption: Label })[];
    spans: (Span & { x1: number; x2: number; y: number; caption: Label })[];
}

export const LANE = 18;
export const STUB = 30; // the width of the mark that stands for elided records
const SEGMENT_GAP = 10;

/** An estimate that is good enough to keep labels apart, because a pure module cannot measure text. */
export const textWidth = (text: string, fontSize: number): number => text.length * fontSize * 0.5;

const keyColors = ['--k-request', '--k-data', '--k-vote', '--k-control', '--k-beat'];
export const keyColor = (index: number): string => `var(${keyColors[index % keyColors.length] ?? '--ink'})`;

const clamp = (value: number, low: number, high: number): number => Math.max(low, Math.min(high, value));

function layoutSlots(records: readonly RowRecord[], options: RowOptions, left: number, right: number) {
    const { minPitch = 34, maxPitch = 72, collapse = 0, segments = [] } = options;
    const start = options.start ?? records[0]?.offset ?? 0;
    const written = Math.max(start, (records.at(-1)?.offset ?? -1) + 1);
    const end = Math.max(written, options.end ?? 0);
    const gapsIn = (from: number, to: number) => segments.filter((base) => base > from && base < to).length;

    let [from, to] = [start, end];
    const oldest = options.older ? 0 : start;
    const closed = records.reduce((sum, record) => sum + (record.collapse ?? 0), 0);
    let room = right - left - gapsIn(from, to) * SEGMENT_GAP - (start > oldest ? STUB : 0);
    let pitch = Math.min(maxPitch, room / Math.max(1, end - start - closed));
    if (pitch < minPitch) {
        room = right - left - STUB * (options.first === undefined ? 1 : 2);
        let count = Math.max(1, Math.floor(room / minPitch));
        from = clamp(options.first ?? written - count, start, end - count);
        room -= gapsIn(from, from + count) * SEGMENT_GAP;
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
    let x = left + (from > oldest ? STUB : 0);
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
    if (from > oldest) elided.push({ x: left + STUB / 2, count: from - oldest, side: 'older' });
    if (to < written) elided.push({ x: x + STUB / 2, count: written - to, side: 'newer' });
    return { slots, boundaries, elided, pitch };
}

type Slots = Pick<Row, 'slots' | 'elided' | 'left' | 'y' | 'height'>;

/** The x of an offset's left edge. An elided offset is at the mark that stands for it. */
export function edgeOf(row: Slots, offset: number): number {
    const [first, last] = [row.slots[0], row.slots.at(-1)];
    if (!first || !last) return row.left;
    const stub = (side: string) => row.elided.find((mark) => mark.side === side)?.x;
    if (offset < first.offset) return stub('older') ?? first.x;
    if (offset > last.offset + 1) return stub('newer') ?? last.x + last.width;
    return row.slots[offset - first.offset]?.x ?? last.x + last.width;
}

/** The center of the record at an offset, or of the slot that it will occupy. */
export function centerOf(row: Slots, offset: number): { x: number; y: number } {
    const slot = row.slots.find((one) => one.offset === offset);
    return { x: slot ? slot.x + slot.width / 2 : edgeOf(row, offset), y: row.y + row.height / 2 };
}

export function layoutRow(records: readonly RowRecord[], options: RowOptions): Row {
    const { y, height = 40, labelWidth = 0, offsets = true } = options;
    const [left, right] = [options.x + labelWidth, options.x + options.width];
    const fontSize = options.width < 480 ? 12 : 14;
    const base = { ...layoutSlots(records, options, left, right), left, right, y, height };
    const under = y + height + (offsets ? LANE : 0) + (records.some((record) => record.note) ? LANE - 3 : 0);
    const baseline = (side: Side, lane: number) => (side === 'above' ? y - 15 - lane * LANE : under + 21 + lane * LANE);

    // Each label takes the first free place: centered on its mark, beside it, or one line further from the row.
    const taken: { side: Side; lane: number; from: number; to: number }[] = [];
    function place(text: string, x: number, side: Side, shifts: readonly number[], inset = 4): Label {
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

    const marks = (options.pointers ?? []).map((pointer) => ({ ...pointer, x: edgeOf(base, pointer.offset) }));
    const pointers = marks.map((pointer, i) => {
        const side = pointer.side ?? 'below';
        const reach = (other: Pointer) => textWidth(pointer.label + other.label, fontSize) / 2 + 8;
        const near = marks.find(
            (o, j) => j !== i && (o.side ?? 'below') === side && Math.abs(o.x - pointer.x) < reach(o),
        );
        const away = near && near.x >= pointer.x ? -1 : 1;
        // Two pointers at the same offset share a stem, with one label on each side of it.
        if (near?.x === pointer.x) return { ...pointer, caption: place(pointer.label, pointer.x, side, [-1, 1], -5) };
        return { ...pointer, caption: place(pointer.label, pointer.x, side, near ? [away, 0] : [0, 1, -1]) };
    });
    const spans = (options.spans ?? []).flatMap((span) => {
        const side = span.side ?? 'above';
        const last = base.slots.find((slot) => slot.offset === span.to - 1);
        const [x1, x2] = [edgeOf(base, span.from), last ? last.x + last.width : edgeOf(base, span.to)];
        if (x2 - x1 < 8) return [];
        const caption = place(span.label, (x1 + x2) / 2, side, [0, 1, -1]);
        return [{ ...span, x1: x1 + 2, x2: x2 - 2, y: side === 'above' ? y - 9 : under + 6, caption }];
    });

    let label: Label | undefined;
    if (options.label) {
        const crowded = taken.some((o) => o.side === 'above');
        const above = crowded ? place(options.label, options.x, 'above', [0]).y : y - 8;
        label = { text: options.label, x: options.x, y: labelWidth > 0 ? y + height / 2 + 5 : above };
    }
    const lines = [...pointers, ...spans].map((one) => one.caption.y).concat(label ? [label.y] : []);
    const top = Math.min(y, ...lines.map((line) => line - fontSize));
    const bottom = Math.max(under, ...lines.map((line) => line + 4));
    return { ...base, top, bottom, fontSize, offsets, label, pointers, spans };
}
