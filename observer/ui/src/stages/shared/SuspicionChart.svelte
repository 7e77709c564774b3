<!-- One fault: a bar for each suspicion, on an axis that begins at the fault. Many bars merge into a curve. -->
<script lang="ts">
    import { duration, grouped } from '../../model/format';
    import EventLink from '../../shell/EventLink.svelte';
    import type { SuspicionGroup } from '../../wire/gen/incident_pb';
    import { chartWidth, labeledRowsMax, rowsAt, spanOf, strokesOf } from './suspicion-chart';

    interface Props {
        group: SuspicionGroup;
        at: number;
        live: boolean;
        nameOf: (node: number) => string;
        onjump: (ordinal: number) => void;
    }
    let { group, at, live, nameOf, onjump }: Props = $props();
    const span = $derived(spanOf(group));
    // Once the playhead has left the chart, nothing in it needs to be drawn again.
    const until = $derived(Math.min(at, group.atNs + span));
    const rows = $derived(rowsAt(group, until));
    const isLabeled = $derived(rows.length <= labeledRowsMax);
    const withNames = (text: string): string => text.replace(/\bn(\d+)\b/g, (_, node: string) => nameOf(Number(node)));
    const delay = (ns: number): string => (ns < group.atNs ? 'earlier' : duration(ns - group.atNs));
</script>

<li>
    <h3>
        {withNames(group.title)}
        {#if group.event}<EventLink id={group.event} {onjump} />{/if}
    </h3>
    {#if rows.length > 0}
        <div class="chart" class:merged={!isLabeled}>
            <div class="labels">
                {#each isLabeled ? rows : [] as { observer, suspicion }, i (i)}
                    <div class="row">
                        <span
                            >{nameOf(observer)}{suspicion && suspicion.peer !== group.node
                                ? ` → ${nameOf(suspicion.peer)}`
                                : ''}</span
                        >
                        {#if suspicion}
                            {#if suspicion.isFalse}<b>false</b>{/if}
                            <EventLink id={suspicion.event} text={delay(suspicion.fromNs)} {onjump} />
                        {:else}<span class="sidenote">no suspicion</span>{/if}
                    </div>
                {:else}
                    <span>1st</span>
                    <span class="sidenote">one line per<br />suspicion</span>
                    <span
                        >{grouped(rows.length)}{group.unlisted
                            ? ` of ${grouped(rows.length + group.unlisted)}`
                            : ''}</span
                    >
                {/each}
            </div>
            <div class="bars">
                <svg viewBox={`0 0 ${chartWidth} ${rows.length}`} preserveAspectRatio="none" aria-hidden="true">
                    {#each strokesOf(rows, group.atNs, span, until) as { isDead, isFalse, path }, i (i)}
                        <path d={path} class:isDead class:isFalse />
                    {/each}
                </svg>
            </div>
            <div class="axis" aria-hidden="true">
                <span>0</span><span>{duration(span / 2)}</span><span>{duration(span)}</span>
            </div>
        </div>
    {/if}
    <!-- The sentence describes the present, so it would be wrong at an earlier time. -->
    {#if live || at >= group.changedNs}<p>{group.sentence}</p>{/if}
</li>

<style>
    li {
        min-width: 0;
    }
    h3 {
        margin: 0 0 3px;
        font: 500 13px/1.4 var(--sans);
        font-variant-ligatures: none;
        overflow-wrap: anywhere;
    }
    p {
        margin: 2px 0 0;
        color: var(--ink-2);
        font: 400 13px/1.35 var(--sans);
    }
    .chart {
        display: grid;
        grid-template-columns: fit-content(60%) minmax(0, 1fr);
        column-gap: 8px;
        font: 400 12px/1.2 var(--cond);
    }
    .labels {
        min-width: 0;
    }
    .row {
        display: flex;
        gap: 6px;
        align-items: center;
        min-height: 24px;
        white-space: nowrap;
    }
    .row > :first-child {
        overflow: hidden;
        margin-right: auto;
        text-overflow: ellipsis;
    }
    b {
        color: var(--fault);
        font-weight: 500;
    }
    .sidenote,
    .axis {
        color: var(--ink-3);
    }
    .merged .labels {
        display: flex;
        flex-direction: column;
        justify-content: space-between;
        height: 84px;
        text-align: right;
    }
    .bars {
        position: relative;
        border: solid var(--edge);
        border-width: 0 0 1px 1px;
    }
    svg {
        position: absolute;
        width: 100%;
        height: 100%;
    }
    path {
        stroke: var(--ink-2);
        stroke-width: 0.12;
    }
    .isDead {
        stroke-width: 0.5;
    }
    .isFalse {
        stroke: var(--fault);
        stroke-dasharray: 16 7;
    }
    .merged path {
        stroke-width: 1;
    }
    .merged path:not(.isDead) {
        opacity: 0.45;
    }
    .axis {
        display: flex;
        grid-column: 2;
        justify-content: space-between;
        padding-top: 2px;
    }
</style>
