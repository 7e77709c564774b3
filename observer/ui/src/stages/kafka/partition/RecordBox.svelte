<!-- Draws one Kafka record, centered on (x, y). It is used both for records in a log and for records in flight. -->
<script lang="ts">
    import type { RowRecord } from './layout';

    interface Props {
        record: Omit<RowRecord, 'offset'>;
        x: number;
        y: number;
        width: number;
        height: number;
    }

    let { record, x, y, width, height }: Props = $props();
    const value = $derived(record.kind === 'tombstone' ? (width < 18 ? '–' : 'null') : record.value);
    const key = $derived(width < 18 ? record.key?.slice(0, 1) : record.key);
    const lines = $derived([key, value].filter((line): line is string => !!line));
    const largest = $derived(lines.length > 1 ? Math.min(20, height / 2.9, width / 2.8) : Math.min(20, height / 2));

    // Returns a font size at which the text fits the box, but at least 12 px. A character is about 0.47 em wide.
    const fontSizeFor = (text: string) => Math.max(12, Math.min(largest, (width - 6) / (text.length * 0.47)));
    const truncate = (text: string) => {
        const maxLength = Math.floor(width / 5);
        return text.length > maxLength ? `${text.slice(0, Math.max(1, maxLength - 1))}…` : text;
    };
</script>

<g class={['record', record.state, record.kind]} style:--key={record.color} class:keyed={record.color}>
    <rect x={x - width / 2} y={y - height / 2} {width} {height} rx="3" />
    {#if record.state !== 'removed' && width >= (lines.every((line) => line.length === 1) ? 7 : 14)}
        {#if record.kind === 'marker' && width < 42 && value}
            <text {x} y={y + 4} font-size="12" transform="rotate(-90 {x} {y})">{value}</text>
        {:else}
            {#each lines as line, i (i)}
                {@const size = fontSizeFor(line)}
                {@const middle = y + (i - (lines.length - 1) / 2) * Math.max(14, largest * 1.15)}
                <text class:key={i === 0 && record.key} {x} y={middle + size * 0.35} font-size={size}
                    >{truncate(line)}</text
                >
            {/each}
        {/if}
    {/if}
</g>

<style>
    rect {
        fill: var(--bg-3);
        stroke: var(--edge);
        stroke-width: 1.2;
    }
    .record text {
        fill: var(--ink);
        font-family: var(--cond);
        font-weight: 500;
        text-anchor: middle;
    }
    .keyed rect {
        fill: color-mix(in srgb, var(--key) 20%, var(--bg-1));
        stroke: var(--key);
    }
    .tombstone rect {
        fill: var(--bg-0);
        stroke-width: 2.5;
    }
    .tombstone text:not(.key) {
        font-style: italic;
    }
    .marker rect {
        fill: var(--ink-2);
        stroke: var(--ink-2);
    }
    .record.marker text {
        fill: var(--bg-0);
    }
    .highlighted rect {
        stroke: var(--brass-g);
        stroke-width: 3;
    }
    .faded {
        opacity: 0.5;
    }
    .offline rect {
        fill: var(--line-2);
        stroke: var(--line-2);
    }
    .record.offline text {
        fill: var(--ink-2);
    }
    .uncommitted rect {
        fill: color-mix(in srgb, var(--key, var(--bg-1)) 20%, var(--bg-1));
        stroke: var(--key, var(--ink));
        stroke-dasharray: 5 3;
    }
    .aborted rect,
    .deleted rect {
        fill: var(--bg-1);
        stroke: var(--edge);
        stroke-dasharray: 5 3;
    }
    .record.aborted text,
    .record.deleted text {
        fill: var(--ink-3);
        text-decoration: line-through;
    }
    .duplicate rect {
        fill: var(--brass-bg);
        stroke: var(--brass-g);
        stroke-width: 2.5;
    }
    .lost rect {
        fill: var(--fault-bg);
        stroke: var(--fault);
        stroke-width: 2;
    }
    .record.lost text {
        fill: var(--fault);
    }
    .removed rect {
        fill: none;
        stroke: var(--edge);
        stroke-dasharray: 2 4;
    }
</style>
