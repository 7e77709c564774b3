<!-- Draws three replicas of one key and their messages, and counts the acknowledged writes ("likes") that each merge
     rule has preserved. -->
<script module lang="ts">
    import type { LiveView } from '../../../walk/picture';

    export const parts = [
        // Each of these parts selects the example key whose value the replicas display.
        ...['register', 'counter', 'tickets', 'title', 'set', 'majority', 'coordinated'],
        ...['timestamps', 'latest', 'tally', 'second', 'you', 'customers'],
        ...['orders', 'repeat'], // These parts list each replica's merges instead of drawing the cluster.
        ...['n1', 'n2', 'n3', 'links', 'status', 'merge'], // Places that a caption can point at.
    ] as const;

    export const liveView: LiveView<Eventual> = {
        parts: (s) => (s.members.length <= 8 ? [] : undefined),
        describe: (s, node) => valueLabel(s, currentKey(s), node),
        minHeight: (_, width, parts) => (parts && isNarrow(width) ? 360 : 210),
        labelsProcesses: true,
    };
</script>

<script lang="ts">
    import './picture.css';
    import { many } from '../../../model/format';
    import type { Bead, PictureProps } from '../../../walk/picture';
    import { processLabel } from '../../shared/cluster';
    import { inFlight, progress } from '../../shared/flights';
    import { isNarrow, pointBetween, type Point } from '../../shared/geometry';
    import { isCut } from '../../shared/links';
    import Link from '../../shared/Link.svelte';
    import Markers from '../../shared/Markers.svelte';
    import Message from '../../shared/Message.svelte';
    import { updatesInFlight, hasConverged, flightProgress, countLostUpdates } from '../state-grid';
    import type { Eventual, Flight } from '../eventual';
    import { heartPath } from '../layout';
    import Client from './Client.svelte';
    import {
        convergenceNote,
        countsPerReplica,
        currentKey,
        decisiveMessages,
        keyOf,
        keys,
        clientReply,
        overwrittenNote,
        timestampLabel,
        valueLabel,
        type View,
    } from './labels';
    import { layoutTriangle, linkEndpoints } from './layout';
    import Merge from './Merge.svelte';
    import MergeOrders from './MergeOrders.svelte';
    import Replica from './Replica.svelte';
    import Values from './Values.svelte';

    let {
        state,
        at,
        width,
        height,
        show,
        beads,
        attempt,
        action,
        sandbox,
        cluster,
        nameOf,
        onbead,
    }: PictureProps<Eventual> = $props();

    const s = $derived(show.has('second') ? { ...state, members: state.secondCluster } : state);
    const view = $derived(
        (Object.keys(keys) as View[]).find((name) => show.has(name) || keys[name] === sandbox?.dials.key) ?? 'counter',
    );
    const key = $derived(keyOf(s, view));
    const isStrong = $derived(view === 'majority' || view === 'coordinated');
    const nodes = $derived((isStrong ? s.majority.members : s.members).slice(0, 3));
    const [first = 0, second = 0] = $derived(nodes);
    // Give the strongly consistent store's nodes the same names as the other replicas, so that the two scenes are easy
    // to compare.
    const shownName = (node: number): string =>
        nameOf(view === 'coordinated' ? (s.members[nodes.indexOf(node)] ?? node) : node);
    const timestampAtReplica = (node: number): number => s.states[node]?.[key]?.entries[0]?.time ?? 0;
    const latest = $derived(
        show.has('latest') ? nodes.toSorted((x, y) => timestampAtReplica(x) - timestampAtReplica(y)).at(-1) : undefined,
    );
    const rules = $derived([
        { name: 'Last write wins', key: keys.register },
        ...(view === 'counter' ? [{ name: 'G-counter', key: keyOf(s, 'counter') }] : []),
    ]);
    // Reserve room for the count of likes in every scene of the main walkthrough, so that the replicas never move.
    const layout = $derived(
        layoutTriangle(
            width,
            height,
            !sandbox && ['register', 'counter', 'tickets', 'coordinated'].includes(view) ? 2 : 0,
            !!sandbox,
        ),
    );
    const font = $derived(layout.font);
    // Start each arrow at this fraction of its full length, so that it is long enough for its label from the beginning.
    const headStart = $derived(font < 14 ? 0.7 : 0.5);
    const pairs = [
        [0, 1],
        [0, 2],
        [1, 2],
    ] as const;
    const cuts = $derived(pairs.map(([a, b]) => isCut(s.cuts, nodes[a] ?? 0, nodes[b] ?? 0)));
    // The latest caption's marker, if it points at a merge during a partition. A close-up of that merge then replaces
    // the cluster diagram.
    const merging = $derived(cuts.some(Boolean) ? beads.slice(-1).find((bead) => bead.at === 'merge') : undefined);

    const status = $derived.by(() => {
        if (sandbox) {
            const note = convergenceNote(s, key);
            const { confirmed, lost } = countLostUpdates(s, key);
            const overwritten = nodes.some((node) => overwrittenNote(s, node, attempt?.fromNs ?? 0, false));
            // The register's first write only set it to 0.
            if (view === 'register' && lost > 1 && overwritten)
                return {
                    text: `${font < 14 ? '' : 'The total '}should be ${confirmed - 1}`,
                    tone: 'bad',
                };
            return font < 14 && note.text ? { ...note, text: hasConverged(s, key) ? 'converged' : 'diverged' } : note;
        }
        if (!attempt && cuts.filter(Boolean).length > 1) return { text: 'network partition', tone: 'bad' };
        if (isStrong || !s.states[nodes[0] ?? 0]?.[key]) return { text: '', tone: '' };
        if (view === 'tickets' && hasConverged(s, key) && Number(s.states[nodes[0] ?? 0]?.[key]?.value) > 1)
            return { text: 'converged, but oversold', tone: 'bad' };
        return hasConverged(s, key) ? { text: 'converged', tone: 'good' } : { text: 'replicas differ', tone: '' };
    });

    // A long wait for anti-entropy would otherwise look as if nothing were running.
    const countdown = $derived.by(() => {
        const intervalNs = Number(sandbox?.dials.interval ?? 0) * 1e6;
        const leftNs = (s.flights.findLast((f) => f.fullState)?.sent ?? 0) + intervalNs - at;
        return intervalNs > 1e9 && leftNs > 0 && !hasConverged(s, key)
            ? `next sync in ${(leftNs / 1e9).toFixed(1)} s`
            : '';
    });

    function messageLabel(flight: Flight): string {
        const entries = flight.entries[key] ?? [];
        if (view === 'counter' || view === 'tickets')
            return flight.fullState ? countsPerReplica(s, entries).join(', ') : 'counts';
        if (view === 'set') {
            const removed = flight.fullState ? (flight.senderStates[key]?.removed ?? []) : [];
            const tags = entries.map((add) => `${add.word} ${nameOf(add.by)}${add.count}`);
            const seen = removed.map((add) => `seen ${nameOf(add.by)}${add.count}`);
            return [...tags, ...seen].join(', ') || (flight.fullState ? 'no tags' : 'remove');
        }
        if (!entries[0]) return '';
        if (view === 'title') return entries[0].word;
        const likes = many(Number(entries[0].word), 'like');
        return sandbox && font >= 14 ? `${likes} at ${timestampLabel(s, key, entries[0], false)}` : likes;
    }

    // An attempt's message is drawn even if it carries nothing new, and it stays visible after it arrives.
    const updates = $derived(
        attempt && !sandbox
            ? s.flights.filter((f) => f.sent >= attempt.fromNs && !f.lost).slice(0, 1)
            : updatesInFlight(s, key, at),
    );
    // A sandbox keeps the messages that mattered in view, until a newer one takes the same link or a replica stops or
    // starts.
    const unchangedSince = $derived(Math.max(...nodes.map((node) => s.processes[node]?.since ?? 0)));
    const delivered = $derived(
        decisiveMessages(
            s,
            key,
            sandbox ? Math.max(attempt?.fromNs ?? 0, action?.atNs ?? 0, unchangedSince) : Infinity,
        ).filter(
            (f) => !isCut(s.cuts, f.from, f.to) && !updates.some((next) => next.from === f.from && next.to === f.to),
        ),
    );
    const messages = $derived(
        isStrong
            ? inFlight(s.majority.flights, at)
                  .filter((f) => !isCut(s.cuts, f.from, f.to))
                  .map((f) => ({ ...f, id: `${f.send} ${f.to}`, share: progress(f, at, s.majority.flights) }))
            : [...delivered, ...updates.filter((f) => !sandbox || !processLabel(s.processes[f.to]))].map((f) => ({
                  ...f,
                  label: messageLabel(f),
                  share: flightProgress(s, f, at),
              })),
    );

    function markerPosition(bead: Bead): Point {
        if (merging) return { x: width / 2, y: Math.max(font, height / 2 - font * 10.5) };
        if (show.has('orders'))
            return { x: Math.max(12, width / 2 - font * 14), y: font * (bead.at === 'repeat' ? 2.65 : 1.05) };
        if (bead.at === 'status' && sandbox) return { x: layout.center.x, y: layout.center.y + font * 1.7 };
        if (bead.at === 'status') return { x: layout.center.x, y: layout.center.y - font * 2 };
        if (bead.at === 'tally') return { x: layout.tally.x + font * 27.4, y: layout.tally.y + font * 1.35 };
        if (bead.at === 'links') return { x: layout.center.x, y: layout.cards[1].y + layout.cards[1].height * 0.85 };
        const card = layout.cards[{ n1: 0, n2: 1, n3: 2 }[bead.at] ?? nodes.indexOf(bead.node)] ?? layout.cards[0];
        return { x: card.x + card.width - font * 1.1, y: card.y + font * 1.1 };
    }
</script>

<svg class="picture eventualpic" {width} {height} aria-hidden="true">
    <g font-size={font}>
        {#if cluster && (!sandbox || s.members.length > 3)}<Values state={s} {at} {width} {height} {cluster} {nameOf} />
        {:else if merging}
            <g data-subject="merge"><Merge state={s} node={merging.node} {width} {height} {font} {nameOf} /></g>
        {:else if show.has('orders')}
            <MergeOrders
                state={s}
                {width}
                height={layout.tally.y - font * 1.6}
                {font}
                repeat={show.has('repeat')}
                {nameOf}
            />
        {:else}
            {#if show.has('you')}
                {@const reload = clientReply(s, view, second)}
                <Client
                    {layout}
                    side="left"
                    name="you"
                    card={reload ? 1 : 0}
                    reply={reload ?? clientReply(s, view, first)}
                />
            {:else if show.has('customers')}
                <Client {layout} side="right" name="customer" card={0} reply={clientReply(s, view, first)} />
                <Client {layout} side="left" name="customer" card={1} reply={clientReply(s, view, second)} />
            {/if}
            {#each pairs as [a, b], i (i)}
                {@const { from, to } = linkEndpoints(layout, a, b)}
                {@const { x, y } = pointBetween(from, to, 0.5)}
                {#if sandbox && !cuts[i]}
                    {@const labelAt =
                        a === 0 ? { x: x + (b === 1 ? -5 : 5) * font, y: y - font } : { x, y: y + font * 2.6 }}
                    <Link a={nodes[a] ?? 0} b={nodes[b] ?? 0} {from} {to} {cluster} {labelAt} />
                {:else}
                    <path
                        class="wire"
                        class:cut={cuts[i]}
                        data-link="{nodes[a]} {nodes[b]}"
                        d={`M${from.x} ${from.y}L${to.x} ${to.y}`}
                    />
                {/if}
                {#if cuts[i]}<path class="cross" d={`M${x - 8} ${y - 8}l16 16m0 -16l-16 16`} />{/if}
            {/each}
            <text
                data-subject="status"
                class="halo {status.tone}"
                {...layout.center}
                font-size={font * 1.1}
                text-anchor="middle">{status.text}</text
            >
            {#if countdown}<text class="halo" {...layout.center} dy={font * 1.5} text-anchor="middle">{countdown}</text
                >{/if}
            {#each nodes as node, i (node)}
                <g data-subject="n{i + 1}"
                    ><Replica
                        state={s}
                        {view}
                        {node}
                        box={layout.cards[i] ?? layout.cards[0]}
                        {font}
                        noteAbove={i === 0}
                        timestamps={show.has('timestamps') || !!sandbox}
                        sinceNs={sandbox && attempt?.fromNs}
                        latest={node === latest}
                        merged={!!attempt && updates.some((f) => f.to === node && f.arrived > 0)}
                        nameOf={shownName}
                    /></g
                >
            {/each}
            {#each messages as { id, from, to, label, share } (id)}
                {@const shared = messages.some((other) => other.from === to && other.to === from)}
                {#if nodes.includes(from) && nodes.includes(to)}
                    <Message
                        {...linkEndpoints(
                            layout,
                            nodes.indexOf(from),
                            nodes.indexOf(to),
                            shared || (sandbox && font >= 14) ? font : 0,
                        )}
                        progress={headStart + (1 - headStart) * share}
                        {label}
                        labelAt={sandbox ? 0.3 : 0.5}
                        fontSize={font}
                    />
                {/if}
            {/each}
        {/if}
        {#each show.has('tally') ? rules : [] as rule, row (rule.key)}
            {@const { confirmed, lost } = countLostUpdates(s, rule.key)}
            {@const [x, y] = [layout.tally.x, layout.tally.y + (row + 2 - rules.length) * font * 1.7]}
            <text class="strong" {x} {y}>{view === 'counter' || lost > 0 ? rule.name : 'Likes accepted'}</text>
            {#each { length: Math.min(confirmed, 7) }, i (i)}
                <path
                    class="heart"
                    data-subject="tally"
                    class:lost={i >= confirmed - lost}
                    d={heartPath(x + font * (8.8 + i * 1.55), y - font * 0.35, font * 0.55)}
                />
            {/each}
            <text class={lost > 0 ? 'bad' : 'good'} x={x + font * 19.6} {y}>
                {hasConverged(s, rule.key) && confirmed > 1
                    ? `keeps ${confirmed - lost} of ${confirmed}`
                    : `${confirmed} in total`}
            </text>
        {/each}
    </g>
    <Markers {beads} {width} {height} spotOf={markerPosition} {onbead} />
</svg>
