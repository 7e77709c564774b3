<!-- Draws a log and its segments. Each record is drawn a second time in a separate row for its key, so that the key's
     latest record is easy to find. -->
<script lang="ts">
    import { many } from '../../../model/format';
    import { recordCenter, textWidth } from '../../kafka/partition/layout';
    import PartitionRow from '../../kafka/partition/PartitionRow.svelte';
    import RecordBox from '../../kafka/partition/RecordBox.svelte';
    import { clamp } from '../../shared/geometry';
    import type { LogLayout } from '../layout';
    import { laneColor, type Segment } from '../scene';

    interface Props {
        layout: LogLayout;
        keys: readonly string[];
        cleaner: number | undefined; // The offset that the cleaner is processing.
        namesDirty: boolean; // Labels each closed segment as clean or dirty.
        small: boolean;
        subject?: string;
    }

    let { layout, keys, cleaner, namesDirty, small, subject }: Props = $props();
    const row = $derived(layout.row);
    const size = $derived(small ? 12 : 14);

    function segmentLabel({ kind, name, width, from, to }: Segment & { width: number }): string[] {
        const stored = layout.input.records.filter(
            ({ offset, state, collapse }) =>
                offset >= from &&
                offset < to &&
                !['removed', 'deleted', 'lost'].includes(state ?? '') &&
                collapse !== 1,
        );
        if (kind === 'clean' && !namesDirty && width > 220)
            return [`compacted segment (${many(stored.length, 'record')})`];
        if (kind === 'clean' && !namesDirty && width > 120) return ['compacted segment'];
        const words =
            name || kind === 'active' || kind === 'deleted' || namesDirty ? [name ?? kind, 'segment'] : ['segment'];
        if (name && width < 28) return [];
        if (width < 50) return words.slice(0, 1);
        return textWidth(words.join(' '), size) < width ? [words.join(' ')] : words;
    }
</script>

{#if layout.input.title}<text class="title" x={layout.x} y={layout.top + 15} font-size={small ? 14 : 16}
        >{layout.input.title}</text
    >{/if}
{#each layout.segments as segment (segment.from)}
    {@const lines = segmentLabel(segment)}
    <g class="segment {segment.kind}" data-subject={segment.kind === 'active' ? 'active-segment' : 'segments'}>
        <rect x={segment.x} y={segment.y} width={segment.width} height={segment.height} rx="5" />
        {#each lines as line, i (i)}
            <text
                x={segment.x + segment.width / 2}
                y={segment.y + (lines.length > 1 ? 13 + i * 12 : 19)}
                font-size={lines.length > 1 ? 12 : size}>{line}</text
            >
        {/each}
    </g>
{/each}
{#if layout.lanes.length > 0}
    <text class="key" x={layout.x} y={layout.top + 22} font-size={size}
        >{layout.segments.length > 0 ? 'by key' : 'The records of the log, with one row for each key'}</text
    >
    <text class="key" x={layout.x} y={row.y + row.height + 14} font-size={size}>offset</text>
{/if}
{#each layout.lanes as y, i (i)}
    <path class="lane" d="M{row.left} {y}H{row.right}" />
    <text class="key" x={layout.x} y={y + 4} font-size={small ? 13 : 16} style:fill={laneColor(i)}
        >{keys[i]?.slice(0, 7)}</text
    >
{/each}
{#each row.slots as { offset, x, width, record } (offset)}
    {@const y = layout.lanes[keys.indexOf(record?.key ?? '')]}
    {#if record && record.state !== 'removed' && y !== undefined && width > 6}
        <!-- A faded record is translucent, and the lane's line would seem to strike it out. -->
        <path d="M{x + 2} {y}h{width - 4}" stroke="var(--bg-2)" stroke-width="3" />
        <RecordBox
            record={{ ...record, key: '' }}
            x={x + width / 2}
            {y}
            width={width - 4}
            height={layout.laneHeight - 5}
        />
        {#if record.kind === 'tombstone' && width > 60}
            <!-- The segment's title is directly above the first lane. -->
            {@const shift = y === layout.lanes[0] ? layout.laneHeight / 2 + 11 : -layout.laneHeight / 2 - 3}
            <text class="key" x={x + width / 2} y={y + shift} font-size={size} text-anchor="middle">tombstone</text>
        {/if}
    {/if}
{/each}
<g class:framed={layout.segments.length > 0}><PartitionRow {row} {subject} /></g>
{#if layout.input.hops}
    {@const { label, from: start, offsets } = layout.input.hops}
    {@const y = row.y + row.height + 25}
    <g class="hops">
        {#each offsets as offset, i (offset)}
            {@const previous = offsets[i - 1] ?? start}
            {@const from = previous === undefined ? row.left + 4 : recordCenter(row, previous).x + 4}
            {@const to = recordCenter(row, offset).x - 2}
            <path d="M{from} {y}C{from} {y + 16} {to} {y + 18} {to} {y + 4}" />
            <path class="head" d="M{to} {y - 2}l-5 8h9z" />
        {/each}
        <text x={start === undefined ? row.left : recordCenter(row, start).x} y={y + 27} font-size={size}>{label}</text>
    </g>
{/if}
{#if cleaner !== undefined}
    {@const x = recordCenter(row, cleaner).x}
    {@const top = (layout.lanes[0] ?? row.y + layout.laneHeight / 2) - layout.laneHeight / 2}
    {@const y = row.y + row.height + 28}
    {@const middle = clamp(row.left + 44, x, row.right - 44)}
    <g class="cleaner" data-subject="cleaner" data-cleaner={cleaner}>
        <rect class="beam" x={x - row.pitch / 2} y={top} width={row.pitch} height={y - top} />
        <rect x={middle - 44} {y} width="88" height="22" rx="11" />
        <text x={middle} y={y + 15.5} font-size="14">log cleaner</text>
    </g>
{/if}

<style>
    text.title {
        fill: var(--ink);
        font-weight: 500;
    }
    .segment rect {
        fill: var(--bg-2);
        stroke: var(--edge);
    }
    .segment text {
        font-family: var(--cond);
        text-anchor: middle;
    }
    .active rect {
        stroke: var(--ink);
        stroke-width: 1.6;
    }
    .segment.active text {
        fill: var(--ink);
        font-weight: 500;
    }
    .deleted rect {
        fill: none;
        stroke: var(--fault);
        stroke-dasharray: 5 3;
    }
    .segment.deleted text {
        fill: var(--fault);
    }
    /* When segments have frames, hide the row's background and segment dividers, which would be redundant. */
    .framed :global(:is(.track, .boundary)) {
        display: none;
    }
    /* A pointer goes below the frames, where it cannot merge with a segment's border. */
    .framed :global([data-pointer] path:not(.head)) {
        display: none;
    }
    .framed :global([data-pointer] .head) {
        transform: translateY(21px);
    }
    .framed :global([data-pointer] text) {
        transform: translateY(4px);
    }
    .lane {
        stroke: var(--line-2);
    }
    .hops path {
        fill: none;
        stroke: var(--brass-g);
        stroke-width: 1.6;
    }
    .hops .head,
    .hops text {
        fill: var(--brass);
        stroke: none;
        font-weight: 500;
    }
    .key {
        font-family: var(--cond);
        font-weight: 500;
    }
    .cleaner rect {
        fill: var(--ink);
    }
    .cleaner .beam {
        opacity: 0.13;
    }
    .cleaner text {
        fill: var(--bg-1);
        font-weight: 500;
        text-anchor: middle;
    }
</style>
