<!-- Draws one node's failure detector. Each peer has a bar that shows the time since its last heartbeat, as a fraction
     of the timeout. -->
<script lang="ts">
    import type { Box } from '../../shared/scale';
    import { rulesOf, type Heartbeats } from '../heartbeat';
    import { detectorThresholdLabel, peerRows } from './suspicions';

    interface Props {
        state: Heartbeats;
        node: number;
        at: number;
        box: Box;
        nameOf: (node: number) => string;
    }

    let { state: s, node, at, box, nameOf }: Props = $props();
    const barStart = 46;
    const rows = $derived(peerRows(s, node, at));
    const limit = $derived(detectorThresholdLabel(rulesOf(s, node)));
    const header = $derived(box.h / s.nodes.length > 26 ? 36 : 24);
    const pitch = $derived((box.h - header * 1.2) / Math.max(1, s.nodes.length - 1));
    const font = $derived(pitch > 20 ? 15 : 13);
    const barWidth = $derived(box.w - barStart - 94);
</script>

<g transform="translate({box.x} {box.y})" font-size={font}>
    <rect class="panel" width={box.w} height={box.h} rx="8" />
    <text x="14" y={header * 0.72} font-size={font - 1}>{nameOf(node)}’s timers</text>
    {#each rows as row, i (row.peer)}
        <g
            class:suspected={row.suspected}
            data-subject={row.suspected ? 'suspicion' : undefined}
            transform="translate(0 {header + (i + 0.5) * pitch})"
        >
            <text class="peer" x="14" y={font * 0.35}>{nameOf(row.peer)}</text>
            <rect class="track" x={barStart} y={-pitch / 4} width={barWidth} height={pitch / 2} rx="2" />
            <rect class="silence" x={barStart} y={-pitch / 4} width={barWidth * row.share} height={pitch / 2} rx="2" />
            <text class="verdict" x={box.w - 14} y={font * 0.35} text-anchor="end">{row.text}</text>
        </g>
    {/each}
    {#if limit}
        <text class="limit" x={Math.max(128, barStart + barWidth - 26)} y={header * 0.72} font-size="13">{limit}</text>
        <path d="M{barStart + barWidth} {header - 2}v{rows.length * pitch + 2}" />
    {/if}
</g>

<style>
    .panel {
        fill: var(--bg-2);
        stroke: var(--line-2);
    }
    .track {
        fill: var(--bg-3);
    }
    .silence {
        fill: var(--k-data);
    }
    g .peer {
        fill: var(--ink);
        font-weight: 500;
    }
    g .verdict {
        fill: var(--ink-3);
        font-variant-numeric: tabular-nums;
    }
    .suspected .silence,
    g .suspected .verdict {
        fill: var(--fault);
        font-weight: 500;
    }
    g .limit {
        fill: var(--brass);
    }
    path {
        stroke: var(--brass-g);
        stroke-width: 1.5;
        stroke-dasharray: 3 3;
    }
</style>
