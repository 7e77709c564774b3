<!-- Draws the last log records with their headers and bytes, beside each write's request and reply. -->
<script module lang="ts">
    export const parts = ['headers', 'stored', 'torn', 'torn-header', 'computed', 'unanswered'];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import { drawCard } from '../../shared/sketch/shapes';
    import {
        bottom,
        center,
        inset,
        right,
        sliceColumns,
        sliceRows,
        titleStyle,
        type Box,
        type Sketch,
        type Tone,
    } from '../../shared/sketch/sketch';
    import Sketched from '../../shared/sketch/Sketched.svelte';
    import { newestChanges, slots } from '../picture/layout';
    import { bytesOnDisk, crc32c, headerBytes, hex } from '../record';
    import type { LogRecord, Store, Wal } from '../wal';

    const props: PictureProps<Wal> = $props();

    const formatChecksum = (n: number): string => n.toString(16).padStart(8, '0');

    function drawField(s: Sketch, box: Box, name: string, value: string, tone: Tone): void {
        const { x, y } = center(box);
        s.rect(box, { tone, fill: 0.14, stroke: 1.2 });
        s.text(x, y - s.font * 0.62, name, { size: 0.8, tone: tone === 'fault' ? tone : 'soft' });
        s.text(x, y + s.font * 0.62, value, { size: 0.9, mono: true, tone: 'ink' });
    }

    /** Draws the data's first and last bytes. A torn record is divided where its lost disk block begins. */
    function drawData(s: Sketch, box: Box, record: LogRecord, bytes: Uint8Array): void {
        const count = Math.max(1, Math.floor((box.width / 2 - s.font) / s.textWidth('00 ', { size: 0.9, mono: true })));
        const [start, end] = [hex(bytes.subarray(headerBytes, headerBytes + count)), hex(bytes.subarray(-count))];
        const tone = record.floor === 'disk' || record.taken.length > 0 ? 'green' : 'orange';
        // Recovery sees only the bytes, so the lost block is unmarked while the reader takes its point of view.
        const isUnmarked = props.asking || props.beads.at(-1)?.at === 'torn-header';
        if (record.taken.length === 0 || isUnmarked) return drawField(s, box, 'data', `${start} … ${end}`, tone);
        drawField(s, sliceColumns(box, 0, 0.5), s.small ? 'saved' : 'in a saved block', `${start}…`, tone);
        drawField(s, sliceColumns(box, 0.5, 1), s.small ? 'lost' : 'in a lost block', `…${end}`, 'fault');
        s.subject('torn', box);
    }

    function drawRequest(s: Sketch, box: Box, record: LogRecord): void {
        const { x, y } = center(box);
        const gap = s.font * 0.4;
        s.arrow({ x: box.x, y: y - gap }, { x: right(box), y: y - gap }, { tone: 'blue', stroke: 2 });
        s.text(x, y - gap * 3, `SET ${record.change?.key}`, { tone: 'blue', size: 0.9 });
        if (record.heard)
            s.arrow({ x: right(box), y: y + gap }, { x: box.x, y: y + gap }, { tone: 'green', stroke: 2 });
        else s.subject('unanswered', inset(box, -gap, 0));
        s.text(x, y + gap * 3, record.heard ? 'OK' : 'no reply', {
            tone: record.heard ? 'green' : 'fault',
            size: 0.9,
            bold: true,
        });
    }

    function drawCoverage(s: Sketch, box: Box, checksum: Box): void {
        const [left, top] = [right(checksum) + 8, bottom(box) + 3];
        const [stem, turn] = [left + s.font * 2, { x: center(checksum).x, y: top + s.font * 1.8 }];
        s.path(`M${left} ${top}v8H${right(box)}v-8M${stem} ${top + 8}V${turn.y}H${turn.x}`, { tone: 'blue' });
        s.arrow(turn, { ...turn, y: top + 4 }, { tone: 'blue' });
        s.text(stem + 8, top + s.font * 1.4, 'covers these bytes', { tone: 'blue', align: 'start' });
    }

    function drawRecord(s: Sketch, box: Box, store: Store, record: LogRecord): void {
        if (!record.bytes) return;
        const bytes = bytesOnDisk(record.bytes, record.taken);
        const header = sliceColumns(box, 0, s.small ? 0.52 : 0.4);
        const checksum = sliceColumns(header, 0, 0.48);
        drawField(s, checksum, 'checksum', formatChecksum(new DataView(bytes.buffer).getUint32(0, true)), 'blue');
        drawField(s, sliceColumns(header, 0.48, 0.78), 'length', `${record.size - headerBytes}`, 'faint');
        drawField(s, sliceColumns(header, 0.78, 1), 'LSN', `${record.lsn}`, 'faint');
        drawData(s, inset(box, 0, 0, 0, header.width), record, bytes);
        s.subject(record.taken.length > 0 ? 'torn-header' : 'headers', header);
        s.subject('stored', checksum);
        const torn = store.half?.lsn === record.lsn ? store.half : undefined;
        if (props.beads.at(-1)?.at === 'stored') drawCoverage(s, box, checksum);
        if (!torn && !record.replayed) return;

        const tone = torn ? 'fault' : 'green';
        const computed = { ...checksum, y: bottom(box) + s.font * 0.4, height: s.font * 2.6 };
        const [left, { y }] = [right(checksum) + 4, center(computed)];
        const stem = { x: left + s.font * 2, y };
        drawField(s, computed, 'computed', formatChecksum(torn?.computed ?? crc32c(bytes.subarray(4))), tone);
        s.path(
            `M${left} ${bottom(box) + 3}V${computed.y + 3}H${right(box)}V${bottom(box) + 3}M${stem.x} ${computed.y + 3}V${y}`,
            { tone },
        );
        s.arrow(stem, { x: left, y }, { tone });
        s.text(stem.x + s.font * 0.7, y + 3, torn ? '✗ mismatch, so discarded' : '✓ match, so replayed', {
            tone,
            align: 'start',
            bold: true,
        });
        s.subject('computed', { ...checksum, height: bottom(computed) - box.y });
    }

    function draw(s: Sketch): void {
        const [store] = Object.values(props.state.stores);
        if (!store) return;
        const client = { ...s.area, width: s.font * 1.6 };
        const log = inset(s.area, 0, 0, 0, s.font * (s.small ? 5.8 : 7.5));
        const isDark = store.life === 'powerless';
        drawCard(s, client);
        s.text(center(client).x, center(client).y, 'client', { ...titleStyle, upright: true });
        drawCard(s, log, { fill: 0.03, ...(isDark && { tone: 'fault' }) });
        const rows = inset(log, s.font * 2.4, s.font * 0.6, 0);
        s.text(rows.x, log.y + s.font * 1.1, 'Write-ahead log', { ...titleStyle, align: 'start' });
        if (isDark)
            s.text(right(rows), log.y + s.font * 1.1, 'power failure', { tone: 'fault', align: 'end', bold: true });
        newestChanges(store).forEach((record, i) => {
            const row = { ...sliceRows(rows, i / slots, 1), height: s.font * (s.small ? 2.8 : 3.6) };
            drawRequest(s, { ...row, x: right(client) + 3, width: log.x - right(client) - 6 }, record);
            drawRecord(s, row, store, record);
        });
    }
</script>

<Sketched {props} {draw} />
