<!-- Three replicas of one key, the messages between them, and how many acknowledged likes each merge rule has kept. -->
<script module lang="ts">
    export const parts = [
        ...['register', 'counter', 'tickets', 'title', 'set', 'majority'], // which key is shown
        ...['timestamps', 'tally', 'second'],
        ...['n1', 'n2', 'n3', 'links', 'status', 'merge'], // places for markers
    ] as const;
</script>

<script lang="ts">
    import './picture.css';
    import type { Bead, PictureProps } from '../../../walk/picture';
    import { inFlight, progress } from '../../shared/flights';
    import { pointBetween, type Point } from '../../shared/geometry';
    import { isCut } from '../../shared/links';
    import Markers from '../../shared/Markers.svelte';
    import Message from '../../shared/Message.svelte';
    import { flightsOf, isSettled, partOf, tallyOf } from '../boards';
    import type { Eventual, Flight } from '../eventual';
    import { heart } from '../plan';
    import { columnsOf, keys, timestampOf, type View } from './labels';
    import { layoutOf, linkOf } from './layout';
    import Merge from './Merge.svelte';
    import Replica from './Replica.svelte';

    let { state, at, width, height, show, beads, nameOf, onbead }: PictureProps<Eventual> = $props();

    const s = $derived(show.has('second') ? { ...state, members: state.rivals } : state);
    const view = $derived((Object.keys(keys) as View[]).find((name) => show.has(name)) ?? 'counter');
    const key = $derived(keys[view]);
    const nodes = $derived((view === 'majority' ? s.asks.members : s.members).slice(0, 3));
    const rules = $derived([
        { name: 'Last write wins', key: keys.register },
        ...(view === 'counter' ? [{ name: 'G-counter', key: keys.counter }] : []),
    ]);
    // The room for the tally is kept in every scene of the core, so that the replicas never move.
    const layout = $derived(layoutOf(width, height, ['register', 'counter', 'tickets'].includes(view) ? 2 : 0));
    const font = $derived(layout.font);
    const pairs = [
        [0, 1],
        [0, 2],
        [1, 2],
    ] as const;
    const cuts = $derived(pairs.map(([a, b]) => isCut(s.cuts, nodes[a] ?? 0, nodes[b] ?? 0)));
    // Once every link is back, the triangle returns to show the remaining messages.
    const merging = $derived(cuts.some(Boolean) ? beads.slice(-1).find((bead) => bead.at === 'merge') : undefined);

    const status = $derived.by(() => {
        if (cuts.filter(Boolean).length > 1) return { text: 'network partition', tone: 'bad' };
        if (view === 'majority' || !s.copies[nodes[0] ?? 0]?.[key]) return { text: '', tone: '' };
        if (view === 'tickets' && isSettled(s, key) && Number(s.copies[nodes[0] ?? 0]?.[key]?.says) > 1)
            return { text: 'converged, but oversold', tone: 'bad' };
        return isSettled(s, key) ? { text: 'converged', tone: 'good' } : { text: 'replicas differ', tone: '' };
    });

    function labelOf(flight: Flight): string {
        const places = flight.places[key] ?? [];
        if (view === 'counter' || view === 'tickets') return `(${columnsOf(s, places).join(', ')})`;
        if (view === 'set') return flight.whole ? 'anti-entropy' : places.length > 0 ? 'add' : 'remove';
        if (!places[0]) return '';
        if (view === 'title') return places[0].word;
        return show.has('timestamps')
            ? `${places[0].word}, t = ${timestampOf(s, key, places[0])}`
            : `likes = ${places[0].word}`;
    }

    const messages = $derived(
        view === 'majority'
            ? inFlight(s.asks.flights, at)
                  .filter((f) => !isCut(s.cuts, f.from, f.to))
                  .map((f) => ({ ...f, id: `${f.send} ${f.to}`, share: progress(f, at, s.asks.flights) }))
            : flightsOf(s, key, at).map((f) => ({ ...f, label: labelOf(f), share: partOf(s, f, at) })),
    );

    function markerAt(bead: Bead): Point {
        if (merging) return { x: width / 2, y: Math.max(font, height / 2 - font * 10.5) };
        if (bead.at === 'status') return { x: layout.center.x, y: layout.center.y - font * 2 };
        if (bead.at === 'tally') return { x: layout.tally.x + font * 27.4, y: layout.tally.y + font * 1.35 };
        if (bead.at === 'links') return { x: layout.center.x, y: layout.cards[1].y + layout.cards[1].height * 0.85 };
        const card = layout.cards[{ n1: 0, n2: 1, n3: 2 }[bead.at] ?? nodes.indexOf(bead.node)] ?? layout.cards[0];
        return { x: card.x + card.width - font * 1.1, y: card.y + font * 1.1 };
    }
</script>

<svg class="picture eventualpic" {width} {height} aria-hidden="true">
    <g font-size={font}>
        {#if merging}
            <Merge state={s} node={merging.node} {width} {height} {font} {nameOf} />
        {:else}
            {#each pairs as [a, b], i (i)}
                {@const { from, to } = linkOf(layout, a, b)}
                {@const { x, y } = pointBetween(from, to, 0.5)}
                <path class="wire" class:cut={cuts[i]} d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />
                {#if cuts[i]}<path class="cross" d={`M${x - 8} ${y - 8}l16 16m0 -16l-16 16`} />{/if}
            {/each}
            <text class={status.tone} {...layout.center} font-size={font * 1.1} text-anchor="middle">{status.text}</text
            >
            {#each nodes as node, i (node)}
                <Replica
                    state={s}
                    {view}
                    {node}
                    box={layout.cards[i] ?? layout.cards[0]}
                    {font}
                    noteAbove={i === 0}
                    timestamps={show.has('timestamps')}
                    {nameOf}
                />
            {/each}
            {#each messages as { id, from, to, label, share } (id)}
                {@const shared = messages.some((other) => other.from === to && other.to === from)}
                {#if nodes.includes(from) && nodes.includes(to)}
                    <Message
                        {...linkOf(layout, nodes.indexOf(from), nodes.indexOf(to), shared ? font : 0)}
                        progress={0.42 + 0.58 * share}
                        {label}
                        fontSize={font}
                    />
                {/if}
            {/each}
            {#each show.has('tally') ? rules : [] as rule, row (rule.key)}
                {@const { confirmed, lost } = tallyOf(s, rule.key)}
                {@const [x, y] = [layout.tally.x, layout.tally.y + (row + 2 - rules.length) * font * 1.7]}
                <text class="strong" {x} {y}>{view === 'counter' || lost > 0 ? rule.name : 'Likes accepted'}</text>
                {#each { length: Math.min(confirmed, 7) }, i (i)}
                    <path
                        class="heart"
                        class:lost={i >= confirmed - lost}
                        d={heart(x + font * (8.8 + i * 1.55), y - font * 0.35, font * 0.55)}
                    />
                {/each}
                <text class={lost > 0 ? 'bad' : 'good'} x={x + font * 19.6} {y}>
                    {isSettled(s, rule.key) && confirmed > 1
                        ? `keeps ${confirmed - lost} of ${confirmed}`
                        : `${confirmed} in total`}
                </text>
            {/each}
        {/if}
    </g>
    <Markers {beads} {width} {height} spotOf={markerAt} {onbead} />
</svg>
