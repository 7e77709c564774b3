<!-- Compares how long a tombstone stayed in the log with how long the consumer read nothing. -->
<script lang="ts">
    import { formatRoughDuration, type Rect } from '../../kafka/diagram/shapes';
    import type { History } from '../../kafka/history';
    import type { LogRecord } from '../../kafka/topics';
    import { topicLogs } from '../scene';

    interface Props {
        state: History;
        tombstone: LogRecord;
        at: number;
        box: Rect;
        small: boolean;
    }

    let { state: s, tombstone, at, box, small }: Props = $props();
    const SPAN_MIN_NS = 4.2e9;
    const from = $derived(tombstone.at);
    const removedAt = $derived(
        topicLogs(s)[0]?.cleaner.removed.find((one) => one.offset === tombstone.offset)?.removedAt,
    );
    const returnedAt = $derived(s.consumed.find((read) => read.offset >= tombstone.offset)?.to);
    const bars = $derived([
        {
            name: 'tombstone',
            ns: (removedAt ?? at) - from,
            note: removedAt ? 'removed after' : 'still in the log after',
            color: 'var(--k-request)',
        },
        {
            name: 'consumer',
            ns: (returnedAt ?? at) - from,
            note: returnedAt ? 'read a new record after' : 'nothing new read for',
            color: 'var(--brass-g)',
        },
    ]);
    const left = $derived(box.x + (small ? 66 : 90));
    const room = $derived(box.x + box.width - left);
    const span = $derived(Math.max(SPAN_MIN_NS, ...bars.map(({ ns }) => ns)));
</script>

<g font-size={small ? 12 : 15}>
    <text class="strong" x={box.x} y={box.y + 14}>Time since the deletion</text>
    {#if !removedAt && !small}
        <text x={box.x + box.width} y={box.y + 14} text-anchor="end" font-size="13"
            >Here, the cleaner runs only after new records are written.</text
        >
    {/if}
    {#each bars as { name, ns, note, color }, i (name)}
        {@const y = box.y + 26 + 32 * i}
        <text x={box.x} y={y + 18}>{name}</text>
        <rect x={left} {y} width={room} height="26" rx="3" fill="var(--bg-0)" stroke="var(--line)" />
        <rect
            x={left}
            {y}
            width={(room * Math.max(0, ns)) / span}
            height="26"
            rx="3"
            fill={color}
            fill-opacity="0.35"
        />
        <text class="strong" x={left + 8} y={y + 18}>{note} {formatRoughDuration(ns)}</text>
    {/each}
</g>

<style>
    text.strong {
        fill: var(--ink);
        font-weight: 500;
    }
</style>
