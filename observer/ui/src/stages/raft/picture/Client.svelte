<!-- Draws a client and the replication progress of its write. -->
<script lang="ts">
    import type { ClientRequest } from '../client-requests';
    import type { Raft } from '../raft';
    import { clientCardPosition, shortenedLine, type Layout } from './layout';
    import { serversStoring } from './scene';

    let {
        state: s,
        ask,
        layout,
        subject,
    }: { state: Raft; ask: ClientRequest; layout: Layout; subject: string } = $props();
    const { small, card } = $derived(layout);
    const corner = $derived(clientCardPosition(layout, ask.node));
    const replicas = $derived(serversStoring(s, ask.label).length);
    const done = $derived(ask.completedAt > 0);
    const lost = $derived(!!s.nodes[ask.node]?.log.cut?.cells.some((c) => c.short === ask.label));
    // Draw the client's arrow only to a server in the upper half of the ring, so that it crosses no other server.
    const isNear = $derived((layout.places.get(ask.node)?.y ?? 0) <= layout.center.y);
    const line = $derived.by(() => {
        const server = layout.places.get(ask.node) ?? layout.center;
        const x = Math.max(corner.x + 12, Math.min(corner.x + card.width, server.x));
        const start = { x, y: corner.y + (x === corner.x + card.width ? card.height * 0.7 : card.height) };
        return done ? shortenedLine(server, start, layout.rim + 4, 6) : shortenedLine(start, server, 3, layout.rim + 6);
    });
</script>

<g class:done class:lost class:small>
    {#if !lost && isNear}
        <path d={`M${line.a.x} ${line.a.y}L${line.b.x} ${line.b.y}`} />
        <path class="head" transform={`translate(${line.b.x} ${line.b.y}) rotate(${line.angle})`} d="M2 0L-9 -5V5Z" />
    {/if}
    <g data-subject={subject} transform={`translate(${corner.x + card.width / 2} ${corner.y})`}>
        <rect x={-card.width / 2} width={card.width} height={card.height} rx="6" />
        <text class="title" y={card.height * 0.31}>Client writes {ask.label}</text>
        <text y={card.height * 0.59}>stored on {replicas} of {layout.places.size}</text>
        <text class="outcome" y={card.height * 0.87}
            >{done ? '✓ acknowledged' : lost ? 'not acknowledged' : 'waiting'}</text
        >
    </g>
</g>

<style>
    g {
        color: var(--k-request);
    }
    g g {
        color: inherit;
    }
    .done {
        color: var(--k-data);
    }
    .lost {
        color: var(--fault);
    }
    rect {
        fill: var(--bg-2);
        stroke: currentColor;
        stroke-width: 1.5;
    }
    path {
        stroke: currentColor;
        stroke-width: 2;
    }
    .head {
        fill: currentColor;
    }
    text {
        font-size: 18px;
        text-anchor: middle;
    }
    .small text {
        font-size: 12px;
    }
    g .title {
        fill: var(--ink);
        font-weight: 500;
    }
    g .outcome {
        fill: currentColor;
        font-weight: 500;
    }
</style>
