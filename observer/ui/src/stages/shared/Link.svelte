<!-- Draws the network link between two nodes, and shows whether it is cut, delayed or losing messages. -->
<script lang="ts">
    import { roundDuration } from './labels';
    import { linkState, type ClusterState } from './cluster';
    import { pointBetween, type Point } from './geometry';
    import { faultMarkShare } from './links';

    interface Props {
        a: number;
        b: number;
        from: Point;
        to: Point;
        cluster: ClusterState | undefined;
        faint?: boolean;
        labelAt?: Point | undefined; // By default, the delay and the loss are written on the link.
    }

    let { a, b, from, to, cluster, faint = false, labelAt }: Props = $props();
    const link = $derived(cluster && linkState(cluster, a, b));
    const mark = $derived(pointBetween(from, to, faultMarkShare));
    const label = $derived(
        [link?.delayNs && `+${roundDuration(link.delayNs)}`, link?.loss && `${Math.round(link.loss * 100)}% loss`]
            .filter(Boolean)
            .join(', '),
    );
</script>

<path
    class="link"
    class:faint
    class:cut={link?.cut}
    class:slow={label}
    data-link={`${a} ${b}`}
    d={`M${from.x} ${from.y}L${to.x} ${to.y}`}
/>
{#if link?.cut}
    <path class="break" d={`M${mark.x - 6} ${mark.y + 6}l6 -12m0 12l6 -12`} />
{:else if label}
    <text class="halo" x={(labelAt ?? mark).x} y={(labelAt ?? mark).y + 4} font-size="12" text-anchor="middle"
        >{label}</text
    >
{/if}

<style>
    .link {
        stroke: var(--line-2);
        stroke-width: 1.5;
    }
    .faint {
        stroke: var(--line);
    }
    .slow {
        stroke: var(--edge);
        stroke-dasharray: 9 4;
    }
    .cut {
        stroke: var(--fault);
        stroke-dasharray: 2 6;
        opacity: 0.7;
    }
    .break {
        stroke: var(--fault);
        stroke-width: 2;
    }
</style>
