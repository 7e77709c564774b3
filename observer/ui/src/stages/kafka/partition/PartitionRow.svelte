<!-- Draws a partition that layoutRow() has laid out. It belongs inside a picture's <svg>. -->
<script lang="ts">
    import { LINE_HEIGHT, type Row } from './layout';
    import RecordBox from './RecordBox.svelte';

    let { row, subject }: { row: Row; subject?: string } = $props();
    const base = $derived(row.y + row.height);
    const gap = $derived(row.pitch < 24 ? 2 : 4);
    // When the slots are narrower than their numbers, only every second or fifth offset is labeled.
    const digits = $derived(String(row.slots.at(-1)?.offset ?? 0).length);
    const every = $derived([1, 2, 5].find((step) => step * row.pitch >= digits * row.fontSize * 0.5 + 3) ?? 10);
</script>

<g class="partition-row" font-size={row.fontSize} data-row={row.label?.text} data-subject={subject}>
    {#if row.label}<text class="name" x={row.label.x} y={row.label.y} font-size={row.fontSize + 1}
            >{row.label.text}</text
        >{/if}
    <rect class="track" x={row.left} y={row.y - 2} width={row.right - row.left} height={row.height + 4} rx="4" />
    {#each row.elided as mark (mark.side)}
        <text class="offset" x={mark.x} y={row.y + row.height / 2 + 2} font-size="18">…</text>
    {/each}
    {#each row.slots as { offset, x, width, record } (offset)}
        {#if record && width > gap + 2}
            {@const middle = x + width / 2}
            <g data-offset={offset} data-state={record.state} data-subject={record.subject}>
                <RecordBox {record} x={middle} y={row.y + row.height / 2} width={width - gap} height={row.height} />
                {#if row.offsets && offset % every === 0 && width > row.pitch * 0.7}
                    <text
                        class="offset"
                        class:gone={record.state === 'removed' || record.state === 'deleted'}
                        x={middle}
                        y={base + LINE_HEIGHT - 1}>{offset}</text
                    >
                {/if}
                {#if record.note}
                    <text
                        class="note {record.state}"
                        x={middle}
                        y={base + (row.offsets ? 2 * LINE_HEIGHT - 4 : LINE_HEIGHT - 1)}>{record.note}</text
                    >
                {/if}
            </g>
        {/if}
    {/each}
    {#each row.boundaries as x, i (i)}<path class="boundary" d="M{x} {row.y - 6}V{base + 6}" />{/each}
    {#each row.spans as span, i (i)}
        {@const tick = span.side === 'below' ? -5 : 5}
        <g class="mark {span.tone ?? 'plain'}" data-span={span.label} data-subject={span.subject}>
            <path d="M{span.x1} {span.y + tick}v{-tick}H{span.x2}v{tick}" />
            <text class="halo" x={span.caption.x} y={span.caption.y}>{span.label}</text>
        </g>
    {/each}
    {#each row.pointers as pointer, i (i)}
        {@const { x, caption, shape = 'arrow' } = pointer}
        {@const above = pointer.side === 'above'}
        {@const [near, far, out] = above ? [row.y - 1, base + 4, -1] : [base + 1, row.y - 4, 1]}
        {@const tail = above ? caption.y + 4 : caption.y - row.fontSize - 1}
        <g class="mark {pointer.tone ?? 'accent'}" data-pointer={pointer.label} data-at={pointer.offset}>
            <path class:dashed={shape === 'line'} d="M{x} {shape === 'arrow' ? near : far}V{tail}" />
            {#if shape === 'arrow'}<path class="head" d="M{x} {near}l-5 {out * 9}h10z" />{/if}
            {#if shape === 'flag'}<path class="head" d="M{x} {tail}l10 {-out * 4.5}l-10 {-out * 4.5}z" />{/if}
            <text class="halo" data-subject={pointer.subject} x={caption.x} y={caption.y}>{pointer.label}</text>
        </g>
    {/each}
</g>

<style>
    .partition-row .name {
        fill: var(--ink);
        font-weight: 500;
    }
    .track {
        fill: var(--bg-0);
        stroke: var(--line);
    }
    .partition-row .offset,
    .partition-row .note {
        fill: var(--ink-2);
        text-anchor: middle;
    }
    .partition-row .gone {
        fill: var(--ink-3);
        text-decoration: line-through;
    }
    .partition-row .note.duplicate,
    .partition-row .note.highlighted {
        fill: var(--brass);
    }
    .partition-row .note.lost {
        fill: var(--fault);
    }
    .boundary {
        stroke: var(--ink-2);
        stroke-width: 1.5;
    }
    .plain {
        color: var(--ink-2);
    }
    .accent {
        color: var(--brass);
    }
    .fault {
        color: var(--fault);
    }
    .ok {
        color: var(--ok);
    }
    .mark path {
        fill: none;
        stroke: currentColor;
        stroke-width: 1.6;
    }
    .mark .head {
        fill: currentColor;
        stroke: none;
    }
    .mark .dashed {
        stroke-width: 2;
        stroke-dasharray: 5 3;
    }
    .partition-row .mark text {
        fill: currentColor;
        font-weight: 500;
        text-anchor: middle;
    }
</style>
