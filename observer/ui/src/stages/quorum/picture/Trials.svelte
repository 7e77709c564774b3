<!-- One row for each batch of trials: its quorum sizes, and either every read or the measured tradeoff. -->
<script lang="ts">
    import { sizeOf, type Quorum } from '../quorum';
    import type { Table } from './layout';

    let { state: s, table, show }: { state: Quorum; table: Table; show: ReadonlySet<string> } = $props();

    const { font, left, width, top, pitch } = $derived(table);
    const tradeoff = $derived(show.has('tradeoff'));
    const started = $derived(s.batches.filter((batch) => batch.stale.length > 0).slice(-3));
    const batches = $derived(tradeoff ? started.toSorted((a, b) => a.w - b.w) : started);
    const perRow = 15;

    function latencyOf(w: number): number {
        const took = s.took[sizeOf(w, s.rules.n)];
        return took ? took.sum / took.writes : 0;
    }
    function crashesToStop(quorum: number): string {
        const crashes = s.rules.n - quorum + 1;
        return `${crashes} ${crashes === 1 ? 'crash' : 'crashes'}`;
    }
    const longest = $derived(Math.max(1, ...batches.map((batch) => latencyOf(batch.w))));
</script>

<g font-size={font}>
    <text x={left} y={font * 1.3}>
        {tradeoff
            ? `${s.rules.n} replicas, with disks slowed down for this test`
            : 'Each square is a read that follows a write.'}
    </text>
    {#each batches as { w, r, wait, stale }, row (row)}
        {@const y = top + row * pitch}
        {@const count = stale.filter(Boolean).length}
        {@const [x, inner, height] = [left + font * 0.8, width - font * 1.6, pitch - font * 0.7]}
        {@const title = y + Math.max(font * 1.5, height * 0.25)}
        <rect
            class="panel"
            class:chosen={show.has('majority') && w === r && w * 2 > s.rules.n}
            x={left}
            {y}
            {width}
            {height}
            rx="8"
        />
        <text class="strong" {x} y={title} font-size={font * 1.2}>
            <tspan class="write">W = {w}</tspan>, <tspan class="read">R = {r}</tspan>{#if wait > 0}, wait {wait} ms{/if}{#if tradeoff && w === r && w * 2 > s.rules.n}&nbsp;(majorities){/if}
        </text>
        <text class={count > 0 ? 'bad' : 'strong'} x={x + inner} y={title} text-anchor="end"
            >{count} of {stale.length} reads stale</text
        >
        {#if tradeoff}
            {@const bar = Math.max(3, ((inner - font * 10.5) * latencyOf(w)) / longest)}
            <rect class="latency" {x} y={y + height * 0.52 - font * 0.65} width={bar} height={font * 1.3} />
            <text class="strong" x={x + bar + font * 0.5} y={y + height * 0.52 + font * 0.35}
                >{Math.round(latencyOf(w) / 1e6)} ms write latency</text
            >
            <text class={w === s.rules.n ? 'bad' : 'strong'} {x} y={y + height * 0.86}
                >Writes stop after {crashesToStop(w)}</text
            >
            <text class="strong" x={x + inner} y={y + height * 0.86} text-anchor="end"
                >Reads stop after {crashesToStop(r)}</text
            >
        {:else}
            {@const size = Math.min(inner / perRow, (y + height - title - font) / 2)}
            {#each stale.slice(0, 2 * perRow) as isStale, i (i)}
                {@const [sx, sy] = [x + (i % perRow) * size, title + font * 0.7 + Math.floor(i / perRow) * size]}
                <rect
                    class="trial"
                    class:stale={isStale}
                    x={sx}
                    y={sy}
                    width={size * 0.84}
                    height={size * 0.84}
                    rx="3"
                />
                {#if isStale}<path
                        class="crossed"
                        d={`M${sx + size * 0.22} ${sy + size * 0.22}l${size * 0.4} ${size * 0.4}m0 ${-size * 0.4}l${-size * 0.4} ${size * 0.4}`}
                    />{/if}
            {/each}
        {/if}
    {/each}
</g>
