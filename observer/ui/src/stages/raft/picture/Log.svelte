<!-- Draws one server's log. Each entry shows its write and the term in which a leader created it. -->
<script lang="ts">
    import { fitText } from '../../shared/labels';
    import type { Member, Raft } from '../raft';
    import { type Layout, type Place } from './layout';
    import { knowsCommitted, type DrawnEntry } from './scene';

    let {
        state: s,
        server,
        entries,
        place,
        layout,
        name,
    }: {
        state: Raft;
        server: Member;
        entries: readonly (DrawnEntry | undefined)[];
        place: Place;
        layout: Layout;
        name: string;
    } = $props();
    const { width, height, step } = $derived(layout.cell);
    const shown = $derived(entries.slice(-layout.slots));
    const endsEarlier = $derived(layout.low && server.log.last > 0 && !shown.some(Boolean));
    const isBehind = $derived(Object.values(s.nodes).some(({ log }) => log.last > server.log.last));
</script>

<g
    data-subject={isBehind ? 'behind' : server.life === 'running' ? 'ahead' : undefined}
    class:low={layout.low}
    transform={`translate(${place.log.x} ${place.log.y})`}
>
    {#if layout.small && !layout.low}<text x="-6" y={height / 2 + 4} font-size="13" text-anchor="end">{name}’s log</text
        >{/if}
    {#each { length: layout.slots }, i (i)}
        {@const entry = shown[i]}
        <g
            class:entry={entry && !entry.unknown}
            class:committed={entry && !entry.unknown && knowsCommitted(s, server, entry)}
            transform={`translate(${i * step} 0)`}
        >
            {#if !endsEarlier}<rect {width} {height} rx={layout.small ? 3 : 5} />{/if}
            {#if entry?.unknown}
                <text x={width / 2} y={height / 2 + 5} font-size="14" text-anchor="middle">{entry.short}</text>
            {:else if entry}
                {@const write = entry.short}
                <!-- A program may report an entry without its term, which is then 0. -->
                {@const term = entry.term ? `term ${entry.term}` : ''}
                {#if layout.low}
                    {@const size = height > 30 ? 14 : 12}
                    <!-- Allow 10% more width, because this font is narrower than fitText() assumes. -->
                    <text class="write" x={width / 2} y={height * 0.44} font-size={size} text-anchor="middle"
                        >{fitText(width * 1.1, size, write)}</text
                    >
                    <text class="term" x={width / 2} y={height * 0.85} font-size="12" text-anchor="middle"
                        >{fitText(width * 1.1, 12, term, `${entry.term}`)}</text
                    >
                    <text class="index" x={width / 2} y={height + 11} font-size="12" text-anchor="middle"
                        >{fitText(width * 1.1, 12, `entry ${entry.index}`, `#${entry.index}`)}</text
                    >
                {:else if layout.small}
                    <text class="write" x="4" y={height / 2 + 4.5} font-size="13">{write}</text>
                    <text class="term" x={width - 4} y={height / 2 + 4.5} font-size="12" text-anchor="end">{term}</text>
                {:else}
                    <text class="write" x={width / 2} y={height * 0.47} font-size={height * 0.4} text-anchor="middle"
                        >{write}</text
                    >
                    <text class="term" x={width / 2} y={height * 0.84} font-size="15" text-anchor="middle">{term}</text>
                {/if}
            {:else if i === 0 && !layout.small && !layout.low}
                <text x={width / 2} y={height / 2 + 5} font-size="16" text-anchor="middle">log</text>
            {/if}
        </g>
    {/each}
    {#if endsEarlier}
        <text class="halo" x={(layout.slots * step - 4) / 2} y={height / 2 + 4} font-size="12" text-anchor="middle"
            >log ends at entry {server.log.last}</text
        >
    {/if}
</g>

<style>
    rect {
        fill: none;
        stroke: var(--line-2);
    }
    text {
        font-family: var(--cond);
    }
    .entry rect {
        fill: var(--bg-2);
        stroke: var(--k-request);
        stroke-width: 2;
        stroke-dasharray: 5 3;
    }
    .entry .write {
        fill: var(--ink);
        font-weight: 500;
    }
    .committed rect {
        fill: var(--k-data);
        stroke: none;
    }
    .committed .write,
    .committed .term {
        fill: var(--bg-1);
    }
    .low .committed rect {
        fill: color-mix(in srgb, var(--k-data) 22%, var(--bg-2));
    }
    .low .committed text {
        fill: var(--ink);
    }
    .low .entry text.index {
        fill: var(--ink-3);
    }
</style>
