<!-- A producer and the replicas of one partition, or a comparison of the three acks settings. -->
<script module lang="ts">
    export const parts = [
        ...['replicas', 'isr', 'acks', 'buffer', 'controller', 'watermark', 'minimum', 'epochs', 'memory', 'compare'],
        // These parts only place a sentence's marker.
        ...['producer', 'produce', 'ack', 'lost', 'broker-1', 'broker-2', 'broker-3', 'risk', 'losses', 'latency'],
    ];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import { canvasOf } from '../../kafka/diagram/shapes';
    import type { Acks } from '../acks';
    import Cluster from './Cluster.svelte';
    import Comparison from './Comparison.svelte';

    let { state, end, at, width, height, show, beads, onbead }: PictureProps<Acks> = $props();
    const frame = $derived(canvasOf(width, height));
</script>

{#if show.has('compare')}
    <Comparison {state} {frame} {beads} {onbead} />
{:else}
    <Cluster {state} last={end?.()?.state ?? state} {at} {frame} {show} {beads} {onbead} />
{/if}
