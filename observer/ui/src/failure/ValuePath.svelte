<!-- Draws how far a lost value traveled, and which nodes returned it at the end. -->
<script lang="ts">
    import { clamp, distance, isNarrow, lineBetweenDiscs, textWidth } from '../stages/shared/geometry';
    import Message from '../stages/shared/Message.svelte';
    import {
        IncidentMessage_Emphasis as Emphasis,
        IncidentMessage_Fate as Fate,
        type Incident,
        type LostValue,
    } from '../wire/gen/incident_pb';
    import { columnsByDistance, placeColumns, toEdges } from './layout';

    interface Props {
        incident: Incident;
        lost: LostValue;
        nodes: number[];
        at: number;
        nameOf: (node: number) => string;
    }
    let { incident, lost, nodes, at, nameOf }: Props = $props();

    let width = $state(800);
    let height = $state(200);
    const edges = $derived(toEdges(lost.links));
    const columns = $derived(columnsByDistance(lost.origin, nodes, edges, Math.max(3, Math.floor(height / 36))));
    const left = $derived(isNarrow(width) ? 0 : 110);
    const places = $derived(placeColumns(columns, left, width, height));
    const rows = $derived(Math.max(...columns.map((column) => column.length)));
    const radius = $derived(clamp(12, Math.min((0.44 * height) / rows, (0.3 * (width - left)) / columns.length), 36));
    const hops = $derived(incident.messages.filter((m) => m.emphasis !== Emphasis.FAINT && m.sentNs <= at));
    const origin = $derived(places.get(lost.origin));
    const client = $derived({ x: 68, y: height / 2 });

    function lineBetween(a: number, b: number): ReturnType<typeof lineBetweenDiscs> | undefined {
        const [from, to] = [places.get(a), places.get(b)];
        return from && to && lineBetweenDiscs(from, radius, to, radius + 2);
    }
</script>

<div class="path" bind:clientWidth={width} bind:clientHeight={height}>
    <svg {width} {height} role="img" aria-label="The path of the value {lost.value}" text-anchor="middle">
        {#each edges as [a, b], i (i)}
            {@const line = lineBetween(a, b)}
            {#if line}<path class="link" d="M{line.from.x} {line.from.y}L{line.to.x} {line.to.y}" />{/if}
        {/each}
        {#if origin && left}
            <rect x="1" y={client.y - 17} width="66" height="34" rx="3" />
            <text x="34" y={client.y + 5} font-size="14">client</text>
            <Message {...lineBetweenDiscs(client, 0, origin, radius + 2)} progress={1} label={String(lost.value)} />
        {/if}
        {#each hops as hop, i (i)}
            {@const line = lineBetween(hop.from, hop.to)}
            {#if line}
                {@const arrived = hop.fate === Fate.DELIVERED}
                {@const progress = arrived ? 1 : 0.7}
                {@const label = arrived ? hop.label : hop.fate === Fate.DROPPED ? 'dropped' : 'never arrived'}
                {@const fits = hops.length < 10 && textWidth(label, 13) + 30 < progress * distance(line.from, line.to)}
                <Message
                    {...line}
                    {progress}
                    lost={!arrived}
                    label={fits ? label : ''}
                    color={arrived ? 'var(--k-data)' : 'var(--fault)'}
                    dashed={!arrived}
                    fontSize={13}
                />
            {/if}
        {/each}
        {#each places as [node, { x, y }] (node)}
            {@const read = lost.reads.find((one) => one.node === node)}
            {@const verb = !read ? '' : read.missing.includes(lost.value) ? 'lacks' : 'has'}
            <g class={verb} transform="translate({x} {y})">
                <circle r={radius} />
                <text y={radius > 24 ? -3 : 4} font-size={radius > 24 ? 16 : 12} font-weight="500">{nameOf(node)}</text>
                {#if radius > 24}<text y="13" font-size="12">{verb ? `${verb} ${lost.value}` : 'no reply'}</text>{/if}
            </g>
        {/each}
    </svg>
</div>

<style>
    .path {
        flex: 1;
        min-height: 150px;
        contain: strict;
    }
    text {
        fill: var(--ink);
    }
    .link,
    rect,
    circle {
        fill: var(--bg-2);
        stroke: var(--line-2);
        stroke-width: 1.5;
    }
    .has circle {
        fill: color-mix(in srgb, var(--k-data) 22%, var(--bg-2));
        stroke: var(--k-data);
    }
    .lacks circle {
        stroke: var(--fault);
        stroke-dasharray: 5 3;
    }
    .lacks text + text {
        fill: var(--fault);
    }
</style>
