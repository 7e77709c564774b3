<!-- Draws a network link between every pair of nodes on a ring. -->
<script lang="ts">
    import type { ClusterState } from './cluster';
    import { lineBetweenDiscs, type Point } from './geometry';
    import { ringLinks } from './link-labels';
    import Link from './Link.svelte';

    interface Props {
        places: ReadonlyMap<number, Point>;
        radius: number;
        cluster: ClusterState | undefined;
        faint?: boolean;
        hidesLabel?: (a: number, b: number) => boolean; // `a` is the lower-numbered node.
    }

    let { places, radius, cluster, faint = false, hidesLabel }: Props = $props();
</script>

{#each ringLinks([...places.keys()], cluster) as { a, b, labeled } (`${a} ${b}`)}
    {@const [from, to] = [places.get(a), places.get(b)]}
    {#if from && to}<Link
            {a}
            {b}
            labeled={labeled && !hidesLabel?.(a, b)}
            {...lineBetweenDiscs(from, radius, to, radius)}
            {cluster}
            {faint}
        />{/if}
{/each}
