<!-- Draws a node as a card, with its name at the top and its latest log record at the bottom. -->
<script lang="ts">
    import { bottom, centerX, logHeight, type Box, type Layout } from './layout';

    interface Props {
        layout: Layout;
        box: Box;
        title: string;
        node?: number;
        emptyLog?: string | undefined;
        crashed?: boolean;
        inDoubt?: boolean;
        log?: string | undefined; // The latest log record. Pass '' for an empty log, or undefined to hide the log.
        logTitle?: string;
        subject?: string;
        logSubject?: string;
    }

    let {
        layout,
        box,
        title,
        node,
        emptyLog,
        crashed = false,
        inDoubt = false,
        log,
        logTitle = 'Write-ahead log',
        subject,
        logSubject,
    }: Props = $props();
    const k = $derived(layout.scale);
    const logTop = $derived(bottom(box) - logHeight(layout));
</script>

<g class="card" class:crashed class:in-doubt={inDoubt} text-anchor="middle">
    <rect class="body" data-anchor={node} data-subject={subject} {...box} rx={6 * k} />
    <text
        class="title"
        x={layout.wide ? box.x + 11 * k : centerX(box)}
        text-anchor={layout.wide ? 'start' : 'middle'}
        y={box.y + 18 * k}
        font-size={13 * k}>{title}</text
    >
    {#if log !== undefined}
        <rect
            class="log"
            data-subject={logSubject}
            x={box.x + 3}
            y={logTop}
            width={box.width - 6}
            height={logHeight(layout) - 3}
            rx={4 * k}
        />
        {#if layout.wide}<text
                class="empty"
                x={box.x + 11 * k}
                y={bottom(box) - 3 - 5 * k}
                font-size={Math.max(12, 11 * k)}
                text-anchor="start">{logTitle}</text
            >
        {:else if !layout.compact}
            <text x={centerX(box)} y={logTop + 13 * k} font-size={Math.max(12, 10 * k)}>{logTitle}</text>
        {/if}
        <text
            class="record"
            class:empty={!log}
            class:decision={log === 'COMMIT'}
            x={layout.wide ? box.x + box.width - 11 * k : centerX(box)}
            text-anchor={layout.wide ? 'end' : 'middle'}
            y={bottom(box) - 3 - 5 * k}
            font-size={(log === 'COMMIT' ? 15 : 12) * k}
        >
            {log || (emptyLog ?? 'no record')}
        </text>
    {/if}
</g>

<style>
    .body {
        fill: var(--bg-2);
        stroke: var(--edge);
        stroke-width: 1.6;
    }
    .in-doubt .body {
        stroke: var(--k-vote);
        stroke-width: 2.6;
    }
    .crashed .body {
        fill: var(--fault-bg);
        stroke: var(--fault);
        stroke-width: 2.2;
        stroke-dasharray: 7 5;
    }
    .log {
        fill: var(--cell);
    }
    .card .title,
    .card .record {
        fill: var(--ink);
        font-weight: 500;
    }
    .card .decision {
        fill: var(--ok);
    }
    .card .empty {
        fill: var(--ink-3);
        font-weight: 400;
    }
</style>
