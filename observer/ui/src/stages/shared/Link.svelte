<!-- Draws the network link between two nodes, and shows whether it is cut, delayed or losing messages. -->
<script lang="ts">
    import { linkState, type ClusterState } from './cluster';
    import { distance, pointBetween, type Point } from './geometry';
    import { linkLabel, linkLabelSize, type LabelPlace } from './link-labels';
    import { faultMarkShare } from './links';

    interface Props {
        a: number;
        b: number;
        from: Point;
        to: Point;
        cluster: ClusterState | undefined;
        faint?: boolean;
        labeled?: boolean;
        labelAt?: LabelPlace | undefined; // By default, the label runs along the link, clear of its messages.
    }

    let { a, b, from, to, cluster, faint = false, labeled = true, labelAt }: Props = $props();
    const link = $derived(cluster && linkState(cluster, a, b));
    const mark = $derived(pointBetween(from, to, faultMarkShare));
    const label = $derived(link && labeled ? linkLabel(link, labelAt ? labelAt.room : distance(from, to) - 20) : '');
    const transform = $derived.by(() => {
        if (labelAt) return `translate(${labelAt.x} ${labelAt.y + 4})`;
        const { x, y } = pointBetween(from, to, 0.5);
        const degrees = (Math.atan((to.y - from.y) / (to.x - from.x)) * 180) / Math.PI;
        return `translate(${x} ${y}) rotate(${degrees}) translate(0 17)`;
    });
</script>

<path
    class="link"
    class:faint
    class:cut={link?.cut}
    class:slow={link?.delayNs || link?.loss}
    data-link={`${a} ${b}`}
    d={`M${from.x} ${from.y}L${to.x} ${to.y}`}
/>
{#if link?.cut}
    <path class="break" d={`M${mark.x - 6} ${mark.y + 6}l6 -12m0 12l6 -12`} />
{:else if label}
    <text class="halo" {transform} font-size={linkLabelSize} text-anchor={labelAt?.anchor ?? 'middle'}>{label}</text>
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
