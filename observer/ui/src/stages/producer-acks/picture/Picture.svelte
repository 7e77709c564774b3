<!-- Draws either a producer and the replicas of one partition, or a comparison of the three acks settings. -->
<script module lang="ts">
    import type { LiveView } from '../../../walk/picture';
    import { describeRole } from '../../kafka/roles';
    import { isNarrow } from '../../shared/geometry';
    import { replicaNodes, withWritesSince } from '../writes';

    export const parts = [
        ...['replicas', 'isr', 'acks', 'buffer', 'controller', 'watermark', 'minimum', 'epochs', 'memory', 'compare'],
        'latency', // Turns the comparison into a chart of waiting times.
        'crash', // Freezes the picture at the latest crash while the user predicts what happens next.
        'stranded', // Marks the followers outside the ISR, and the newest record if only crashed brokers have it.
        // These parts draw nothing. They name the places that a caption's marker can point at.
        ...['producer', 'produce', 'ack', 'fetch', 'lost', 'broker-1', 'broker-2', 'broker-3', 'risk'],
    ];

    export const liveView: LiveView<Acks> = {
        parts: () => ['replicas', 'isr', 'acks', 'buffer'],
        describe: describeRole,
        aboveDetails: true,
        minHeight: (s, width, shown) => (!shown ? 300 : isNarrow(width) ? 130 + 56 * replicaNodes(s).length : 400),
        labelsProcesses: true,
    };
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import { canvasFrame } from '../../kafka/diagram/shapes';
    import { latestAttemptStart } from '../../kafka/sandbox';
    import type { Acks } from '../acks';
    import Cluster from './Cluster.svelte';
    import Comparison from './Comparison.svelte';

    let {
        state,
        end,
        at,
        width,
        height,
        show,
        beads,
        asking,
        live,
        cluster,
        attempt,
        sandbox,
        nameOf,
        onbead,
    }: PictureProps<Acks> = $props();
    const frame = $derived(canvasFrame(width, height));
    // Freeze the picture at the crash during a prediction question, because the cluster's recovery would reveal the
    // answer.
    const crash = $derived(show.has('crash') && (asking || live) ? state.crash : undefined);
</script>

{#if show.has('compare')}
    <Comparison {state} {frame} latency={show.has('latency')} {beads} {onbead} />
{:else if sandbox}
    {@const { recent, start } = withWritesSince(state, latestAttemptStart({ attempt, sandbox }))}
    <Cluster
        state={recent}
        last={recent}
        chosenAcks={sandbox?.dials.acks}
        {cluster}
        {start}
        {at}
        {frame}
        {show}
        {beads}
        {onbead}
    />
{:else if crash}
    <Cluster state={crash.state} last={crash.state} at={crash.at} {frame} {show} {beads} {onbead} />
{:else}
    <Cluster {state} last={end?.()?.state ?? state} {at} nameOf={cluster && nameOf} {frame} {show} {beads} {onbead} />
{/if}
