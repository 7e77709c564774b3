<!-- Draws a partition, and below it the records that a read_uncommitted consumer and a read_committed consumer have
     received. -->
<script lang="ts">
    import type { Bead } from '../../../walk/picture';
    import Canvas from '../../kafka/diagram/Canvas.svelte';
    import { formatRoughDuration } from '../../kafka/diagram/shapes';
    import { partitionKey, transactionOutcome } from '../../kafka/client-traffic';
    import type { Frame } from '../../kafka/partition/frame';
    import { layoutRow, type Pointer, type RowRecord, type Span } from '../../kafka/partition/layout';
    import PartitionRow from '../../kafka/partition/PartitionRow.svelte';
    import { logRecords, topicPartitions } from '../../kafka/topics';
    import { clamp, textWidth } from '../../shared/geometry';
    import { findNodes, topicRecords, type Pipeline } from '../pipeline';
    import { withTransactionNote } from './labels';

    interface Props {
        state: Pipeline;
        last: Pipeline;
        frame: Frame;
        stable: boolean; // Whether to draw the last stable offset.
        fetched: boolean; // Whether to mark the offsets in the latest Fetch response.
        beads: readonly Bead[];
        onbead: (n: number) => void;
    }

    let { state: s, last, frame, stable, fetched, beads, onbead }: Props = $props();
    const { small, width, height } = $derived(frame);
    const topic = $derived(s.members[findNodes(s, 'consumer')[0] ?? 0]?.topic ?? '');
    const records = $derived(topicRecords(s, topic));
    const pitch = $derived((height - 24) / 3);
    const cell = $derived(clamp(24, pitch - 66, small ? 48 : 70));
    const end = $derived(Math.max(4, (topicRecords(last, topic).at(-1)?.offset ?? 0) + 1));
    const shape = $derived({
        x: 6,
        width: width - 12,
        height: cell,
        start: Math.max(0, end - (small ? 6 : 10)),
        end,
        maxPitch: 150,
    });
    const withTransactionColor = (record: RowRecord): RowRecord =>
        !record.kind && transactionOutcome(s.traffic, topic, 0, record.offset)
            ? { ...record, color: 'var(--k-vote)' }
            : record;
    const log = $derived.by(() => {
        const offset =
            s.traffic.lastStableOffsets[partitionKey(topic, 0)] ??
            records.find((r) => r.state === 'uncommitted')?.offset;
        const pointers: Pointer[] =
            stable && offset !== undefined
                ? [{ offset, label: 'last stable offset', shape: 'line', side: 'above', subject: 'stable' }]
                : [];
        const response = fetched && s.traffic.messages.findLast(({ kind }) => kind === 'fetch');
        const spans: Span[] = response
            ? [
                  {
                      from: response.offset,
                      to: response.end,
                      label: 'sent to the new consumer',
                      tone: 'accent',
                      subject: 'fetched',
                  },
              ]
            : [];
        return layoutRow(records.map(withTransactionNote).map(withTransactionColor), {
            ...shape,
            y: 50,
            pointers,
            spans,
        });
    });

    function recordsReceivedBy(node: number | undefined): RowRecord[] {
        const p = topicPartitions(s, topic)[0];
        const readings = s.consumed.filter((reading) => reading.node === node);
        return (p ? logRecords(p) : []).flatMap(({ offset, key, value, at }): RowRecord[] => {
            const reading = readings.find((one) => one.offset === offset);
            const skipped = readings.some((one) => one.offset > offset);
            if (!reading) return skipped ? [{ offset, state: 'removed', note: 'skipped' }] : [];
            const repeated = readings.some((one) => one.offset < offset && one.key === key && one.value === value);
            const record = { offset, value, note: `${small ? '' : 'after '}${formatRoughDuration(reading.to - at)}` };
            return [repeated ? { ...record, value: small ? value : `${value} again`, state: 'duplicate' } : record];
        });
    }
    const consumers = $derived(
        ['uncommitted', 'committed'].map((level, i) => {
            const received = recordsReceivedBy(findNodes(s, 'consumer', 'isolation_level', `read-${level}`)[0]);
            const row = layoutRow(received.map(withTransactionColor), {
                ...shape,
                y: 66 + (i + 1) * pitch - i * 14,
                offsets: pitch > 150,
            });
            const aborted = records.find((record) => record.state === 'aborted');
            const redone = records.findLast((record) => record !== aborted && record.value === aborted?.value);
            const finished = aborted && received.some((record) => record.offset === redone?.offset);
            const twice = received.some((record) => record.state === 'duplicate');
            const times = received.filter((record) => record.value === aborted?.value).length;
            const repeated = times > 2 ? `${times} times` : 'twice';
            const verdict = finished ? `got ${aborted.value} ${twice ? repeated : 'once'}` : '';
            return { level, title: `read_${level} consumer`, row, verdict, twice };
        }),
    );
    const besideTitle = (title: string, y: number) => ({ x: textWidth(title, small ? 14 : 17) + 22, y });
    const spots = $derived({
        log: besideTitle(`The ${topic} log`, stable ? 13 : 34),
        delay: { x: width - (small ? 14 : 50), y: (consumers[1]?.row.y ?? 0) + cell + 14 },
        stable: log.pointers[0] && { x: log.pointers[0].caption.x + 70, y: 31 },
        ...Object.fromEntries(consumers.map(({ level, title, row }) => [level, besideTitle(title, row.y - 15)])),
    });
</script>

<Canvas {frame} {spots} {beads} {onbead}>
    <text class="title" x="6" y={stable || fetched ? 11 : 40}>The {topic} log</text>
    <PartitionRow row={log} subject="log" />
    <text x={width - 6} y="14" text-anchor="end" style:fill="var(--k-vote)">■ written in a transaction</text>
    {#each consumers as { level, title, row, verdict, twice } (level)}
        <text class="title" data-subject={level} x="6" y={row.y - 10}>{title}</text>
        <text class={twice ? 'fault-text' : 'ok-text'} x={width - 6} y={row.y - 10} text-anchor="end">{verdict}</text>
        <PartitionRow {row} subject={level} />
    {/each}
    <text x={width - 6} y={height - 5} font-size={small ? 12 : 15} text-anchor="end"
        >Times run from write to delivery{s.delay && `, on links slowed to ${s.delay}`}.</text
    >
</Canvas>
