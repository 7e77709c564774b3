<!-- Draws a table that compares quorum sizes, with one column of measured results for each choice of W and R. -->
<script lang="ts">
    import type { Batch, Quorum } from '../quorum';
    import { meanReplyTimes } from '../scene';
    import type { Table } from './layout';

    interface Props {
        state: Quorum;
        table: Table;
        height: number;
        show: ReadonlySet<string>;
    }

    interface Cell {
        text: string;
        tone: 'strong' | 'good' | 'bad';
        caveat?: string;
    }

    let { state: s, table, height, show }: Props = $props();

    const { font, left, width } = $derived(table);
    const n = $derived(s.settings.n);
    const batches = $derived(
        s.batches
            .filter(({ w, stale }) => stale.length > 0 && (w < n || show.has('write-all')))
            .slice(-3)
            .toSorted((a, b) => a.w - b.w),
    );
    const column = $derived(width / 3);
    const top = $derived(font * 5.8);
    const pitch = $derived(Math.min(font * 6.8, (height - top - font * 1.8) / 4));
    const rowTops = [0, 1.25, 2.5, 3.15]; // The latencies need more room than the other rows.
    const longest = $derived(Math.max(1, ...batches.flatMap((batch) => meanReplyTimes(s, batch, true))));

    const columnTitle = (w: number): string => (w === n ? 'Write all' : 2 * w > n ? 'Majorities' : 'Small quorums');
    const latencyCell = (ns: number): Cell => ({ text: `${Math.round(ns / 1e6)} ms`, tone: 'strong' });
    const writeLatency = (batch: Batch): Cell => latencyCell(meanReplyTimes(s, batch, true)[batch.w - 1] ?? 0);

    function staleReadsCell({ stale }: Batch): Cell {
        const count = stale.filter(Boolean).length;
        return { text: `${count} of ${stale.length}`, tone: count > 0 ? 'bad' : 'good' };
    }

    const crashAvailabilityCell = ({ w }: Batch): Cell =>
        w < n
            ? { text: 'still available', tone: 'good', caveat: w === 1 ? 'but can lose writes' : '' }
            : { text: 'writes blocked', tone: 'bad' };

    const rows = [
        { name: 'Mean write latency', side: 'write', cellOf: writeLatency },
        { name: 'Mean read latency', side: 'read', cellOf: (b: Batch) => latencyCell(b.reading / b.stale.length) },
        { name: 'Stale reads', side: '', cellOf: staleReadsCell },
        { name: 'After one crash*', side: '', cellOf: crashAvailabilityCell },
    ];
</script>

<g font-size={font}>
    <text x={left} y={font * 1.2}>Bars are mean reply times. Requests wait for the solid ones.</text>
    <text x={left} y={top + rows.length * pitch + font * 1.3} font-size={Math.max(12, font * 0.9)}
        >*Predicted. The rest is measured, with artificial delays.</text
    >
    {#each batches as batch, i (i)}
        {@const x = left + i * column + font * 0.6}
        {@const inner = column - font * 1.6}
        <rect
            class="panel"
            data-subject={batch.w === n ? 'write-all' : batch.w === 1 ? 'small' : undefined}
            x={left + i * column}
            y={font * 2.2}
            width={column - font * 0.4}
            height={top + rows.length * pitch - font * 2.2}
            rx="8"
        />
        <text class="strong" {x} y={font * 3.8} font-size={font * 1.15}>{columnTitle(batch.w)}</text>
        <text {x} y={font * 5.2}
            ><tspan class="write">W = {batch.w}</tspan>, <tspan class="read">R = {batch.r}</tspan></text
        >
        {#each rows as { name, side, cellOf }, row (name)}
            {@const { text, tone, caveat } = cellOf(batch)}
            {@const y = top + (rowTops[row] ?? 0) * pitch}
            <path class="wire" d={`M${x} ${y}h${inner}`} />
            <text {x} y={y + pitch * 0.24} font-size={Math.max(12, font * 0.9)}>{name}</text>
            <text class={tone} {x} y={y + pitch * 0.52} font-size={font * 1.25}>{text}</text>
            {#if caveat}<text class="bad" {x} y={y + pitch * 0.75} font-size={Math.max(12, font * 0.9)}>{caveat}</text
                >{/if}
            {#if side}
                {@const needed = side === 'write' ? batch.w : batch.r}
                {@const step = (pitch * 0.57) / n}
                {#each meanReplyTimes(s, batch, side === 'write') as ns, k (k)}
                    {@const length = (inner - font * 2) * Math.min(1, ns / longest)}
                    {@const barY = y + pitch * 0.63 + k * step}
                    <text {x} y={barY + step * 0.7} font-size={Math.max(12, font * 0.8)}
                        >{['1st', '2nd', '3rd'][k]}</text
                    >
                    <rect
                        class="latency {side}"
                        x={x + font * 2}
                        y={barY}
                        width={length}
                        height={step * 0.75}
                        opacity={k < needed ? 1 : 0.2}
                    />
                    {#if k + 1 === needed}
                        <path
                            d="M{x + font * 2 + length} {y + pitch * 0.6}v{pitch * 0.58}"
                            stroke="var(--ink)"
                            stroke-width="2"
                        />
                    {/if}
                {/each}
            {/if}
        {/each}
    {/each}
</g>
