<!-- Draws a program's messages in flight. Periodic messages are dots, and so are all messages in heavy traffic. -->
<script lang="ts">
    import { isDead } from '../../model/processes';
    import { inFlight, progress } from '../shared/flights';
    import { distance, lineBetweenDiscs, pointBetween, textWidth, type Point } from '../shared/geometry';
    import { faultMarkShare } from '../shared/links';
    import Message from '../shared/Message.svelte';
    import type { Test } from './external';
    import { typeColor } from './traffic';

    interface Props {
        test: Test;
        at: number;
        places: ReadonlyMap<number, Point>;
        radius: number;
    }
    let { test, at, places, radius }: Props = $props();
    const { traffic } = $derived(test);

    const arrowsMax = 12;
    const lingerNs = 15e6;
    const fontSize = 13;
    // Only the newest message between two nodes gets an arrow, so that a reply replaces its request.
    const latest = $derived(
        new Map(
            inFlight(traffic.flights, at, lingerNs)
                .filter(({ periodic }) => !periodic)
                .map((f) => [[f.from, f.to].sort().join(), f]),
        ),
    );
    const arrows = $derived(latest.size > arrowsMax ? [] : [...latest.values()]);
</script>

{#each new Set([...inFlight(traffic.flights, at), ...arrows]) as flight (flight)}
    {@const [a, b] = [places.get(flight.from), places.get(flight.to)]}
    {#if a && b}
        {@const { from, to } = lineBetweenDiscs(a, radius, b, radius)}
        {@const share = progress(flight, at, traffic.flights)}
        {@const color = typeColor(traffic, flight.type)}
        {#if arrows.includes(flight)}
            {@const fits = textWidth(flight.type, fontSize) + 24 < distance(from, to) * share}
            <Message
                {from}
                {to}
                progress={share}
                lost={flight.lost || (!flight.ended && share > 0.9 && isDead(test.nodes[flight.to]?.life))}
                label={fits && arrows.find(({ type }) => type === flight.type) === flight ? flight.type : ''}
                {color}
                {fontSize}
            />
        {:else if !flight.lost || share < faultMarkShare}
            {@const { x, y } = pointBetween(from, to, share)}
            <circle cx={x} cy={y} r="4" fill={color} />
        {/if}
    {/if}
{/each}
