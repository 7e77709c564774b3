<!-- Draws the race between a read and the replication lag: first for one trial's replicas, and then for every trial. -->
<script module lang="ts">
    export const parts = ['example', 'lags', 'batch', 'heights'];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import { roundDuration } from '../../shared/labels';
    import { pictureScale } from '../../shared/scale';
    import type { Quorum } from '../quorum';
    import { exampleTrial, lagTrials } from './lag';

    let { state: s, at, width, height, show, nameOf }: PictureProps<Quorum> = $props();
    const spanNs = 750e6;
    const ticks = [0, 250e6, 500e6];
    const { font, page } = $derived(pictureScale(width, height));
    const batches = $derived(
        s.batches
            .map((batch, i) => ({ ...batch, trials: lagTrials(s, i, at) }))
            .filter(({ stale }) => stale.length > 0)
            .slice(-3),
    );
    const example = $derived(exampleTrial(batches.at(-1)?.trials ?? [], spanNs * 0.55));

    const left = $derived(page.x + font * 4.6);
    const x = (ns: number): number => left + (page.x + page.w - left) * Math.min(1, ns / spanNs);
    const top = $derived(page.y + font * 3);
    const pitch = $derived((page.h * (show.has('batch') ? 0.46 : 0.8) - font * 4.4) / 3);
    const chartTop = $derived(page.y + page.h * 0.5);
    const base = $derived(page.y + page.h - font * 3.2);
    // The lags would answer the chapter's question, so the bars start out equally tall.
    const hasHeights = $derived(show.has('heights'));
    const panelWidth = $derived((page.x + page.w - left) / 3);
    const barHeight = (ns: number): number => (base - chartTop - font * 4.4) * Math.min(1, ns / spanNs);
</script>

<svg class="picture" {width} {height}>
    <g font-size={font}>
        <text class="strong" x={page.x} y={page.y + font}
            >One write{show.has('example') ? ', followed by one read' : ''}</text
        >
        {#if example}
            {@const readX = x(Math.max(...example.replicas.map(({ readAfter }) => readAfter ?? 0)))}
            {#each example.replicas as { node, lag, isPending, readAfter, hadWrite }, i (node)}
                {@const [y, size] = [top + pitch * (i + 0.5), pitch * 0.8]}
                {@const [start, stop] = [x(lag), x(spanNs)]}
                <g data-subject="{lag > 0 ? 'lags' : ''} {readAfter === undefined ? '' : 'example'}">
                    <text x={page.x} y={y + font * 0.35}>replica {nameOf(node)}</text>
                    <rect class="lagging" x={left} y={y - size / 2} width={start - left} height={size} />
                    {#if start - left > font * 7}
                        <text class="strong" x={left + font * 1.3} y={y + font * 0.35}
                            >{show.has('lags') ? `lag: ${roundDuration(lag)}` : 'old value'}</text
                        >
                    {/if}
                    {#if !isPending}
                        <rect class="stored" x={start} y={y - size / 2} width={stop - start} height={size} />
                        {#if stop - start > font * 7.5}
                            <text class="strong" x={start + font * 1.3} y={y + font * 0.35}
                                >{lag > 0 ? 'has the write' : 'sent an ack'}</text
                            >
                        {/if}
                    {/if}
                </g>
                {#if readAfter !== undefined && show.has('example')}
                    <path class="read" d="M{x(readAfter)} {top - font * 1.2}V{y}" />
                    <circle class:stale={!hadWrite} cx={x(readAfter)} cy={y} r={font * 0.5} />
                {/if}
            {/each}
            {@const asked = example.replicas.flatMap(({ node, readAfter }) =>
                readAfter === undefined ? [] : nameOf(node),
            )}
            {#if show.has('example')}
                <text class="freshness" class:stale={example.stale} x={readX + 6} y={top - font * 0.5}
                    >{example.stale ? 'stale' : 'fresh'} read from {asked.join(' and ')}</text
                >
            {/if}
        {/if}
        {#each ticks as ns (ns)}
            <path d="M{x(ns)} {top + 2.9 * pitch}V{top + 3 * pitch + font * 0.35}" stroke="var(--ink-3)" />
            <text x={x(ns)} y={top + 3 * pitch + font * 1.3} text-anchor="middle"
                >{ns ? `+${roundDuration(ns)}` : 'acknowledged'}</text
            >
            {#if hasHeights}
                <text x={left - 14} y={base - barHeight(ns) + font * 0.35} text-anchor="end">{roundDuration(ns)}</text>
                <path d="M{left} {base - barHeight(ns)}H{page.x + page.w}" stroke="var(--line)" />
            {/if}
        {/each}

        {#if show.has('batch')}
            <text class="strong" x={page.x} y={chartTop + font}
                >Each bar is one read{hasHeights ? ', as tall as its freshest replica’s lag' : ''}.</text
            >
        {/if}
        {#if hasHeights}
            <text x={page.x} y={page.y + page.h}>Gray: the slowest replica’s lag. Dotted: the lag continues.</text>
        {/if}
        {#each show.has('batch') ? batches : [] as { w, r, wait, trials }, i (i)}
            {@const inner = panelWidth - font * 0.8}
            {@const step = inner / Math.max(30, trials.length)}
            {@const staleReads = trials.filter(({ stale }) => stale).length}
            {@const readY =
                base - barHeight(Math.min(spanNs, ...trials.map(({ freshest }) => freshest.readAfter ?? 0)))}
            <g
                transform="translate({left + i * panelWidth} 0)"
                data-subject={i === batches.length - 1 ? 'batch' : undefined}
            >
                <text y={chartTop + font * 2.7}>W = {w}, R = {r}</text>
                <text y={chartTop + font * 3.9}>{wait ? `wait ${wait} ms` : 'no wait'}</text>
                {#each trials.toSorted((a, b) => a.freshest.lag - b.freshest.lag) as { stale, freshest, replicas }, k (k)}
                    {@const size = barHeight(hasHeights ? freshest.lag : spanNs)}
                    {@const slowest = barHeight(Math.max(...replicas.map(({ lag }) => lag)))}
                    <rect x={k * step} y={base - slowest} width={step * 0.75} height={slowest} fill="var(--line-2)" />
                    <rect
                        class="lag-bar"
                        class:stale
                        x={k * step}
                        y={base - size}
                        width={step * 0.75}
                        height={size + 4}
                    />
                    {#if hasHeights && (freshest.isPending || freshest.lag > spanNs)}
                        <path class="unfinished" d="M{(k + 0.375) * step} {base - size}v{-font}" />
                    {/if}
                {/each}
                {#if hasHeights}
                    <path class="read" d="M0 {readY}h{inner}" />
                    <text class="halo" style:fill="var(--k-request)" y={readY - 6}>read</text>
                {/if}
                <text class="freshness" class:stale={staleReads > 0} y={base + font * 1.4}
                    >{staleReads} of {trials.length} stale</text
                >
            </g>
        {/each}
    </g>
</svg>

<style>
    .picture .strong {
        fill: var(--ink);
        font-weight: 500;
    }
    .lagging {
        fill: var(--fault-bg);
        stroke: var(--fault);
    }
    .stored {
        fill: color-mix(in srgb, var(--k-data) 28%, var(--bg-1));
    }
    .unfinished {
        stroke: var(--fault);
        stroke-width: 2;
        stroke-dasharray: 2 3;
    }
    .read {
        stroke: var(--k-request);
        stroke-width: 2;
    }
    circle,
    .lag-bar,
    .picture .freshness {
        fill: var(--k-data);
        font-weight: 500;
    }
    .picture .stale {
        fill: var(--fault);
    }
</style>
