<!-- Draws the links and every message that is in flight. Heartbeats are drawn as dots. Votes stay visible briefly after
     they arrive, so that the user can count them. -->
<script lang="ts">
    import { isDead } from '../../../model/processes';
    import { travelTime, type ClusterState } from '../../shared/cluster';
    import { distance, lineBetweenDiscs, pointBetween, textWidth } from '../../shared/geometry';
    import { isCut } from '../../shared/links';
    import Mesh from '../../shared/Mesh.svelte';
    import Message from '../../shared/Message.svelte';
    import { progress, type Flight } from '../flights';
    import type { Raft } from '../raft';
    import { pointBeforeCut, type Layout } from './layout';

    let {
        state: s,
        at,
        layout,
        cluster,
    }: { state: Raft; at: number; layout: Layout; cluster: ClusterState } = $props();
    const lingerNs = 60e6;
    const fontSize = $derived(layout.small ? 12 : 14);

    function messageLabel(flight: Flight): string {
        if (flight.words || flight.kind !== 'data') return flight.words;
        return flight.reply ? 'stored' : flight.write || 'AppendEntries';
    }

    const visible = $derived(
        s.flights.flatMap((flight) => {
            const [a, b] = [layout.places.get(flight.from), layout.places.get(flight.to)];
            const latency = travelTime(cluster, flight.from, flight.to) || s.usual;
            const end = (!flight.lost && flight.arrived) || flight.sent + latency;
            const routine = flight.kind === 'beat';
            if (!a || !b || flight.held || at < flight.sent || at > end + (routine ? 0 : lingerNs)) return [];
            const line = lineBetweenDiscs(a, layout.rim + 3, b, layout.rim + 3);
            const cut = (flight.lost || !flight.arrived) && isCut(cluster.cuts, flight.from, flight.to);
            const lost = flight.lost || cut || (!flight.arrived && isDead(s.nodes[flight.to]?.life));
            const share = progress(lost ? { ...flight, arrived: 0 } : flight, at, latency);
            if (routine && flight.lost && share > 0.4) return [];
            const to = cut ? pointBeforeCut(line.from, line.to, flight.from < flight.to) : line.to;
            return [{ flight, routine, cut, lost, share, from: line.from, to }];
        }),
    );
    // Keep only the newest message between each pair of servers. A request stays visible until its reply has traveled a
    // fifth of the way back. A cut link has room for one message on each side of the cut.
    const arrows = $derived(
        new Map(
            visible
                .filter(({ routine }) => !routine)
                .sort((a, b) => Number(a.share > 0.2) - Number(b.share > 0.2))
                .map((one) => [[one.flight.from, one.flight.to].sort((a, b) => (one.cut ? 0 : a - b)).join(), one]),
        ),
    );
    // A link's label gives way to a message's label. A phone has room only for the messages.
    const hidesLabel = (a: number, b: number): boolean => layout.small || arrows.has(`${a},${b}`);
</script>

<Mesh places={layout.places} radius={layout.rim} {cluster} {hidesLabel} faint />
{#each visible.filter(({ routine }) => routine) as { flight, from, to, share }, i (i)}
    {@const { x, y } = pointBetween(from, to, share)}
    <circle cx={x} cy={y} r={flight.reply ? 2.5 : 4.5} fill="var(--k-data)" opacity={flight.reply ? 0.5 : 0.9} />
{/each}
{#each arrows as [link, { flight, from, to, share, lost }] (link)}
    {@const label = messageLabel(flight)}
    {@const fits = textWidth(label, fontSize) + 20 < distance(from, to) * share}
    <Message
        {from}
        {to}
        progress={share}
        lost={lost && share > 0.9}
        label={fits && !lost ? label : ''}
        color="var(--k-{flight.kind})"
        dashed={flight.refusal}
        filled={flight.kind === 'vote' && flight.reply && !flight.refusal}
        {fontSize}
    />
{/each}
