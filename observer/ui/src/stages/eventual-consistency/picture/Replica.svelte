<!-- Draws one replica, with the value that it would return above its internal state. -->
<script lang="ts">
    import { processLabel } from '../../shared/cluster';
    import type { Eventual } from '../eventual';
    import Columns from './Columns.svelte';
    import {
        countsPerReplica,
        keyOf,
        mergeNote,
        overwrittenNote,
        replicaNote,
        timestampLabel,
        displayedValue,
        type View,
    } from './labels';
    import type { Box } from './layout';

    interface Props {
        state: Eventual;
        view: View;
        node: number;
        box: Box;
        font: number;
        noteAbove: boolean;
        timestamps: boolean;
        sinceNs: number | undefined; // In a sandbox, the note describes only the merges since this time.
        latest: boolean; // Marks this replica's timestamp as the latest.
        merged: boolean; // Shows the effect of the last message that this replica received.
        nameOf: (node: number) => string;
    }

    let { state: s, view, node, box, font, noteAbove, timestamps, sinceNs, latest, merged, nameOf }: Props = $props();

    const copy = $derived(s.states[node]?.[keyOf(s, view)]);
    const { value, unit } = $derived(displayedValue(s, view, node));
    const fault = $derived(processLabel(s.processes[node]));
    const note = $derived.by(() => {
        if (fault) return { text: fault, tone: 'bad' };
        if (sinceNs !== undefined)
            return view === 'register' ? overwrittenNote(s, node, sinceNs, font >= 14) : undefined;
        if (latest) return { text: 'latest timestamp', tone: 'good' };
        return merged ? mergeNote(s, node) : replicaNote(s, view, node);
    });
    const hasState = $derived(timestamps || view === 'counter' || view === 'tickets' || view === 'set');
    const row = $derived({
        x: box.x + 5,
        y: box.y + box.height * 0.68,
        width: box.width - 10,
        height: box.height * 0.32 - (sinceNs === undefined ? 5 : 10),
    });
    const middle = $derived(box.x + box.width / 2);
    const size = $derived(Math.min(font * (unit ? 2.5 : 1.9), box.height * 0.37));
    const adds = $derived([...(copy?.removed ?? []), ...(copy?.entries ?? [])].slice(-2));
</script>

<rect class="replica" class:stopped={fault} data-anchor={node} {...box} rx="8" />
<text x={middle} y={box.y + font * 1.25} text-anchor="middle">replica {nameOf(node)}</text>
<text x={middle} y={box.y + box.height * (hasState ? 0.59 : 0.72)} text-anchor="middle">
    <tspan class="strong" class:bad={view === 'tickets' && Number(value) > 1} font-size={size}>{value}</tspan>{unit
        ? ` ${unit}`
        : ''}
</text>
{#if view === 'counter' || view === 'tickets'}
    <Columns box={row} {font} counts={countsPerReplica(s, copy?.entries)} names={s.members.map(nameOf)} />
{:else if view === 'set'}
    {#each adds as add, i (add.id)}
        {@const width = row.width / 2 - 2}
        {@const x = adds.length === 1 ? middle - width / 2 : row.x + i * (width + 4)}
        <g class={`column c${s.members.indexOf(add.by)}`} class:faded={!copy?.entries.includes(add)}>
            <rect {...row} {x} {width} rx="4" />
            <text class="strong tag" x={x + width / 2} y={row.y + row.height / 2 + font * 0.35} text-anchor="middle"
                >{add.word} {nameOf(add.by)}{add.count}</text
            >
        </g>
    {/each}
{:else if timestamps && copy?.entries[0]}
    <rect class="stamp" class:latest {...row} rx="4" />
    <text class="strong" x={middle} y={row.y + row.height / 2 + font * 0.35} text-anchor="middle">
        {view === 'register' ? 'written at' : 't ='}
        {timestampLabel(s, keyOf(s, view), copy.entries[0])}
    </text>
{/if}
{#if note}
    <text
        class={note.tone}
        x={middle}
        y={noteAbove ? box.y - font * 0.55 : box.y + box.height + font * (sinceNs === undefined ? 1.25 : 1.6)}
        text-anchor="middle">{note.text}</text
    >
{/if}
