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
        'unnamed', // the titles do not say AP or CP yet
        'uses', // an application that suits each cluster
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
    import { layOut, rowHeight, type Layout } from '../layout';
    import { atPartition, quorumOf } from '../scene';
    import Quorums from './Quorums.svelte';

    let { state: s, end, at, width, height, show, beads, asking, nameOf, onbead }: PictureProps<Cap> = $props();
    const narrow = $derived(isNarrow(width));
    const partOf = { [Way.ALWAYS]: 'ap', [Way.SURE]: 'cp', [Way.PRIMARY]: 'single-primary' };
    const twoCases = $derived(show.has('two-cases'));
    const showsAny = (...names: string[]): boolean => names.some((name) => show.has(name));
    const footerRows = $derived(
        showsAny('guarantees', 'latency') ? 2 : showsAny('two-cases', 'reached', 'writes') ? 1 : 0,
    );
    const plainTitles = { ...titles, [Way.ALWAYS]: 'Always answers', [Way.SURE]: 'Needs a quorum' };
    const panels = $derived.by(() => {
        const stores = s.stores.filter((store) => show.has(partOf[store.way]));
        const views = stores.flatMap((store) =>
            twoCases
                ? [
                      { store, state: atPartition(s), title: 'Before Alice’s update' },
                      { store, state: s, title: 'After Alice’s update' },
                  ]
                : [
                      {
                          store,
                          state: s,
                          title:
                              stores.length > 1 || show.has('reached')
                                  ? (show.has('unnamed') ? plainTitles : titles)[store.way]
                                  : '',
                      },
                  ],
        );
        const margin = narrow ? 2 : 16;
        const column = {
            width: (width - 2 * margin) / views.length,
            height: height - (narrow ? 6 : 16),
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
        if (place === 'title') return { x: layout.x - textWidth(title, 14 * k) / 2 - 15 * k, y: layout.title - 5 * k };
        if (place === 'partition')
            return { x: layout.x + Math.min(layout.width / 2 - 20 * k, 190 * k), y: layout.partition };
        if (place === 'footer')
            return {
                x: layout.x - (footerRows > 1 ? 82 : 72) * k,
                y: layout.footer + (footerRows > 1 ? rowHeight : 14) * k,
            };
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

{#snippet note(layout: Layout, tone: string, text: string)}
    <text
        class={tone}
        x={layout.x}
        y={layout.footer + 19 * layout.scale}
        font-size={14 * layout.scale}
        text-anchor="middle">{text}</text
    >
{/snippet}

<svg class="picture" {width} {height} aria-hidden="true">
    {#if panels.length > 1}<path class="divider" d={`M${width / 2} 6V${height - 6}`} />{/if}
    {#each panels as { state, store, layout, title }, i (i)}
        {@const k = layout.scale}
        {@const request = lastOf(state, store)}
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
            {@const y = bar.y - bar.height / 2 - 18 * k}
            <rect
                class="view"
                x={bar.x - bar.width / 2}
                y={top}
                width={bar.width}
                height={bar.y + bar.height / 2 - top}
                rx={13 * k}
            />
            <rect class="plate" x={bar.x - 76 * k} y={y - 11 * k} width={152 * k} height={22 * k} rx={4 * k} />
            <text class="seen" x={bar.x} y={y + 4.5 * k} font-size={13 * k} text-anchor="middle"
                >Replica {nameOf(isolated)} hears nothing</text
            >
            {@render note(
                layout,
                stale ? 'bad' : 'good',
                `“${heldBy(state, isolated)}” is ${stale ? 'stale' : 'correct'}`,
            )}
        {/if}
        {#if show.has('reached') && store.way === Way.SURE && request?.told && !asking}
            {@const count = `${quorumOf(s, request).length} of ${store.members.length}`}
            {@const verdict = request.refused ? 'has no quorum' : `has a quorum (${count} replicas)`}
            {@render note(layout, request.refused ? 'bad' : 'good', `Replica ${nameOf(request.replica)} ${verdict}`)}
        {/if}
        {#if show.has('uses')}
            {@render note(layout, 'strong', store.way === Way.SURE ? 'Good for bookings' : 'Good for feeds')}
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
    .plate {
        fill: var(--bg-2);
    }
    .bar {
        fill: var(--k-request);
    }
    .picture {
        text-rendering: geometricPrecision;
        word-spacing: 0.05em;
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
