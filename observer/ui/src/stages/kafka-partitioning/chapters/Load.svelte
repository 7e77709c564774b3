<!-- Draws a design's records, either in their partitions or in the order in which they were processed. A record's
     value names its source, such as item 1 of group A. -->
<script module lang="ts">
    // Records must stay in order if their values begin with this many equal characters.
    const SCOPES = { 'order-all': 0, 'order-group': 1, 'order-item': 2 };
    export const parts = ['load', ...Object.keys(SCOPES)];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import Canvas from '../../kafka/diagram/Canvas.svelte';
    import Limit from '../../kafka/diagram/Limit.svelte';
    import { canvasFrame } from '../../kafka/diagram/shapes';
    import type { History } from '../../kafka/history';
    import { keyColor } from '../../kafka/partition/layout';
    import RecordBox from '../../kafka/partition/RecordBox.svelte';
    import { logRecords } from '../../kafka/topics';

    let { state: s, end, width, height, show, evidence, beads, onbead }: PictureProps<History> = $props();
    const [LEFT, HEAD, FOOT, MIN_SLOTS] = [28, 30, 22, 8];
    const frame = $derived(canvasFrame(width, height));
    const last = $derived(end?.()?.state ?? s);
    const scope = $derived(
        last.consumed.length === 0 ? undefined : Object.entries(SCOPES).find(([part]) => show.has(part))?.[1],
    );
    const sent = $derived(
        last.partitions
            .flatMap((p) => logRecords(p).map((record) => ({ ...record, partition: p.index })))
            .sort((a, b) => a.event - b.event)
            .map((record, i) => ({ ...record, number: i + 1 })),
    );
    const lookUp = (partition: number, offset: number) =>
        sent.filter((one) => one.partition === partition && one.offset === offset);

    const partitionRows = () =>
        s.partitions.map((p) => ({
            name: `P${p.index}`,
            length: sent.filter(({ partition }) => partition === p.index).length,
            records: logRecords(p)
                .flatMap(({ offset }) => lookUp(p.index, offset))
                .map((one) => ({ ...one, isWrong: !!evidence?.limitLabel && one.offset >= evidence.limit })),
        }));

    function orderRow(prefix: string) {
        const related = sent.filter(({ value }) => value.startsWith(prefix));
        const done = s.consumed.flatMap((r) => lookUp(r.partition, r.offset)).filter((one) => related.includes(one));
        const records = done.map((one, i) => ({
            ...one,
            isWrong: related.some((other) => other.number < one.number && !done.slice(0, i).includes(other)),
        }));
        return { name: prefix || 'All', length: related.length, records };
    }

    const rows = $derived(
        scope === undefined
            ? partitionRows()
            : [...new Set(sent.map(({ value }) => value.slice(0, scope)))].map(orderRow),
    );
    const lengths = $derived(rows.map(({ length }) => length));
    const pitch = $derived((frame.width - LEFT - 8) / Math.max(MIN_SLOTS, evidence?.limit ?? 0, ...lengths));
    const line = $derived(Math.min(64, (frame.height - HEAD - FOOT) / Math.max(1, rows.length)));
    const top = $derived((HEAD + frame.height - FOOT - line * rows.length) / 2);
    const bottom = $derived(top + line * rows.length);
    const faultLabel = $derived(scope === undefined ? 'overloaded' : 'out of order');
</script>

<Canvas {frame} spots={{}} {beads} {onbead}>
    {#each rows as { name, records }, row (name)}
        {@const y = top + (row + 0.5) * line}
        {@const x = LEFT + records.length * pitch + 6}
        <text x="4" y={y + 4}>{name}</text>
        <path class="rule" d="M{LEFT} {y + line / 2}H{frame.width - 8}" />
        {#each records as { value, partition, number, isWrong }, i (number)}
            <RecordBox
                record={{
                    key: scope === undefined ? value : `${pitch > 40 ? 'via ' : ''}P${partition}`,
                    value: `#${number}`,
                    color: keyColor(value.charCodeAt(0) - 'A'.charCodeAt(0)),
                    state: isWrong ? 'lost' : undefined,
                }}
                x={LEFT + (i + 0.5) * pitch}
                {y}
                width={pitch - 3}
                height={Math.max(30, line - 14)}
            />
        {/each}
        {#if records.some(({ isWrong }) => isWrong) && x + 70 < frame.width}
            <text class="fault-text" {x} y={y + 4}>{faultLabel}</text>
        {/if}
    {/each}
    {#if scope === undefined}
        <text x="4" y={bottom + 17}>Records are numbered in the order in which they were sent.</text>
    {:else}
        <text x={LEFT} y={top - 8}>processing order (P0’s records had to wait) →</text>
        <text x="4" y={bottom + 17}>Each row holds records that depend on each other.</text>
    {/if}
    {#if evidence?.limitLabel}
        <Limit label={evidence.limitLabel} x={LEFT + evidence.limit * pitch} {top} {bottom} {frame} />
    {/if}
</Canvas>
