<!-- Compares a consumer that closes, one that crashes and one that gets stuck, on the same time scale. -->
<script module lang="ts">
    export const parts = [
        'departures',
        ...['closed', 'crashed', 'stuck'], // Each of these draws the consumer that stopped in that way.
        'poll-timer',
        ...['leave', 'closed-partition', 'crashed-session', 'stuck-consumer', 'stuck-session', 'stuck-partition'],
    ];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import Canvas from '../../kafka/diagram/Canvas.svelte';
    import { canvasFrame } from '../../kafka/diagram/shapes';
    import { groupNames, type Ownership } from '../ownership';
    import { findDeparture } from './departure';
    import DeparturePanel from './DeparturePanel.svelte';

    let { state, end, at, width, height, show, nameOf, onbead }: PictureProps<Ownership> = $props();
    const frame = $derived(canvasFrame(width, height));
    const last = $derived(end?.()?.state ?? state);
    const departures = $derived(
        groupNames(last)
            .flatMap((group) => findDeparture(last, group) ?? [])
            .filter(({ cause }) => show.has(cause))
            .sort((a, b) => a.cause.localeCompare(b.cause)),
    );
    const pitch = $derived(Math.min(380, (frame.height - 14) / Math.max(1, departures.length)));
    const top = $derived((frame.height - 14 - pitch * departures.length) / 2);
</script>

<Canvas {frame} spots={{}} beads={[]} {onbead}>
    {#each departures as departure, i (departure.node)}
        <g transform="translate(0 {top + i * pitch})">
            <DeparturePanel
                {departure}
                consumer={last.members[departure.node]}
                {at}
                frame={{ ...frame, height: pitch }}
                showsPollTimer={show.has('poll-timer')}
                {nameOf}
            />
        </g>
    {/each}
    <text x={frame.width - 6} y={frame.height - top - 4} text-anchor="end">time →</text>
</Canvas>
