<!-- The same requests and the same partition on one cluster, or on two clusters side by side. -->
<script module lang="ts">
    export const parts = [
        // The clusters to draw:
        'ap',
        'cp',
        'single-primary',
        'two-cases', // the AP cluster before and after the write that its isolated replica missed
        // Additions:
        'guarantees',
        'latency',
        'quorums',
        'reached', // how many replicas the last request to the CP cluster has reached
        'writes', // clients show their last write
        // Places for a sentence's marker, in the first or the second column:
        'title',
        'title-2',
        'alice',
        'alice-2',
        'bob',
        'bob-2',
        'partition',
        'footer',
        'footer-2',
        'replica-b',
    ] as const;
</script>

<script lang="ts">
    import { anchored, around } from '../../../walk/beads';
    import Numeral from '../../../walk/Numeral.svelte';
    import type { Bead, PictureProps } from '../../../walk/picture';
    import { Way } from '../../../wire/gen/cap_pb';
    import { isNarrow, textWidth, type Point } from '../../shared/geometry';
    import { heldBy, holdsOld, titles, type Cap, type Store, type Talk } from '../cap';
    import Cluster from '../Cluster.svelte';
    import Guarantees from '../Guarantees.svelte';
    import { layOut, rowHeight } from '../layout';
    import { atPartition, quorumOf } from '../scene';
    import Quorums from './Quorums.svelte';

    let { state: s, end, at, width, height, show, beads, asking, nameOf, onbead }: PictureProps<Cap> = $props();
    const narrow = $derived(isNarrow(width));
    const partOf = { [Way.ALWAYS]: 'ap', [Way.SURE]: 'cp', [Way.PRIMARY]: 'single-primary' };
    const twoCases = $derived(show.has('two-cases'));
    const footerRows = $derived(['guarantees', 'latency', 'two-cases'].some((part) => show.has(part)) ? 2 : 0);
    const panels = $derived.by(() => {
        const stores = s.stores.filter((store) => show.has(partOf[store.way]));
        const views = stores.flatMap((store) =>
            twoCases
                ? [
                      { store, state: atPartition(s), title: 'Before Alice’s update' },
                      { store, state: s, title: 'After Alice’s update' },
                  ]
                : [{ store, state: s, title: stores.length > 1 || show.has('reached') ? titles[store.way] : '' }],
        );
        const margin = narrow ? 0 : 16;
        const column = {
            width: (width - 2 * margin) / views.length,
            height: height - margin,
            titled: views.some((view) => view.title),
            footerRows,
        };
        return views.map((view, i) => ({
            ...view,
            layout: layOut(view.store.members, { ...column, left: margin + i * column.width }),
        }));
    });
    const known = $derived(end?.()?.state.flights);

    const lastOf = (state: Cap, store: Store): Talk | undefined =>
        state.talks.findLast((t) => store.members.includes(t.replica));
    const waited = (t: Talk | undefined): number => (t ? (t.told || at) - t.asked : 0);
    const longest = $derived(Math.max(1, ...panels.map((p) => waited(lastOf(end?.()?.state ?? s, p.store)))));

    function markerOf(bead: Bead): Point {
        const [place, second] = bead.at.split('-2');
        const own = panels.findIndex((p) => p.store.members.includes(bead.node));
        const panel = panels[second === undefined ? (place ? 0 : Math.max(0, own)) : 1] ?? panels[0];
        if (!panel) return { x: width / 2, y: 0 };
        const { layout, store, title } = panel;
        const k = layout.scale;
        const [alice, bob] = layout.clients;
        if (place === 'title') return { x: layout.x - textWidth(title, 14 * k) / 2 - 12, y: layout.title - 5 * k };
        if (place === 'partition')
            return { x: layout.x + Math.min(layout.width / 2 - 20 * k, 190 * k), y: layout.partition };
        if (place === 'footer') return { x: layout.x - 82 * k, y: layout.footer + rowHeight * k };
        const client = place === 'alice' ? alice : place === 'bob' ? bob : undefined;
        if (client)
            return {
                x: client.x + client.width / 2 - 12 * k,
                y: client.y + (narrow ? Math.sign(layout.partition - client.y) * 18 : 0),
            };
        const box = layout.replicas.get(place === 'replica-b' ? (store.members[1] ?? 0) : bead.node) ?? alice;
        if (box.y > layout.partition) return { x: box.x - box.width / 2 - 14, y: box.y + 4 * k };
        return {
            x: box.x + Math.sign(box.x - layout.x) * (box.width / 2 - (narrow ? 8 : 0)),
            y: box.y - box.height / 2 - (narrow ? 8 : 0),
        };
    }
    const frame = $derived({ small: narrow, width, height });
    const markers = $derived(
        anchored(frame, beads, (bead) =>
            around(frame, markerOf(bead), [
                [-1, 0],
                [1, 0],
                [0, 1],
            ]),
        ),
    );
</script>

<svg class="picture" {width} {height} aria-hidden="true">
    {#if panels.length > 1}<path class="divider" d={`M${width / 2} 6V${height - 6}`} />{/if}
    {#each panels as { state, store, layout, title }, i (i)}
        {@const k = layout.scale}
        {@const request = lastOf(state, store)}
        {@const asked = request && layout.replicas.get(request.replica)}
        {#if show.has('quorums')}<Quorums {state} {store} {layout} />{/if}
        <Cluster
            {state}
            {at}
            {store}
            {layout}
            {title}
            {known}
            {nameOf}
            writesOnly={show.has('writes')}
            quiet={asking}
        />
        {#if twoCases}
            {@const isolated = store.members.at(-1) ?? 0}
            {@const stale = i > 0 && holdsOld(s, isolated)}
            {@const bar = layout.clients[1]}
            {@const top = layout.partition + 22 * k}
            <rect
                class="view"
                x={bar.x - bar.width / 2 - 3}
                y={top}
                width={bar.width + 6}
                height={layout.footer - top}
                rx={10 * k}
            />
            {#each ['What', `${nameOf(isolated)} sees`] as line, row (row)}
                <text
                    class="seen"
                    x={bar.x + bar.width / 2 - 5 * k}
                    y={top + (17 + 15 * row) * k}
                    font-size={12 * k}
                    text-anchor="end">{line}</text
                >
            {/each}
            <text
                class={stale ? 'bad' : 'good'}
                x={layout.x}
                y={layout.footer + 27 * k}
                font-size={15 * k}
                text-anchor="middle"
            >
                “{heldBy(state, isolated)}” is {stale ? 'stale' : 'correct'}
            </text>
        {/if}
        {#if show.has('reached') && store.way === Way.SURE && request && asked && !asking && request.asked >= (s.episodes.at(-1)?.at ?? 0)}
            {@const low = asked.y > layout.partition}
            {#each [`has ${quorumOf(s, request).length} of ${store.members.length}`, `needs ${Math.floor(store.members.length / 2) + 1}`] as line, row (row)}
                <text
                    class="seen"
                    x={asked.x + (low ? asked.width / 2 + 4 * k : 30 * k)}
                    y={asked.y + (low ? -2 * k : -asked.height / 2 - 22 * k) + 15 * k * row}
                    font-size={(narrow ? 12 : 13) * k}>{line}</text
                >
            {/each}
        {/if}
        {#if show.has('guarantees')}<Guarantees {state} {store} {layout} />{/if}
        {#if show.has('latency') && request}
            <text class="strong" x={layout.x} y={layout.footer + 20 * k} font-size={15 * k} text-anchor="middle">
                {request.told ? 'Latency' : 'Waiting'}: {Math.round(waited(request) / 1e6)} ms
            </text>
            <rect
                class="bar"
                x={layout.x - 66 * k}
                y={layout.footer + 28 * k}
                width={132 * k * Math.min(1, waited(request) / longest)}
                height={10 * k}
            />
        {/if}
    {/each}
    {#each markers as { x, y, bead } (bead.n)}<Numeral {x} {y} {bead} r={narrow ? 10.5 : 13} {onbead} />{/each}
</svg>

<style>
    .divider {
        stroke: var(--line-2);
    }
    .view {
        fill: none;
        stroke: var(--brass-g);
        stroke-width: 2;
    }
    .bar {
        fill: var(--k-request);
    }
    .picture text {
        font-weight: 500;
    }
    .picture .seen {
        fill: var(--brass);
    }
    .picture .strong {
        fill: var(--ink);
    }
    .picture .good {
        fill: var(--ok);
    }
    .picture .bad {
        fill: var(--fault);
    }
</style>
