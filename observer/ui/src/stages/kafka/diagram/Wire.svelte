<!-- Draws an arrow along a polyline. The arrow grows as its message travels, and stays after the message has
     arrived. -->
<script lang="ts">
    import { textWidth, type Point } from '../../shared/geometry';
    import { truncatePolyline, polylinePath } from './shapes';

    interface Props {
        points: readonly Point[];
        progress?: number;
        color?: string;
        lost?: boolean; // If true, a cross replaces the arrowhead.
        cargo?: string; // A label that moves with the tip while the message is in flight.
        label?: string;
        labelAt?: Point; // The center of `label`, which does not move with the message.
        fontSize?: number;
        subject?: string; // The parts by which a caption can refer to the label.
        arrivedNs?: number | undefined; // The arrow fades once a caption describes a later event.
    }

    let {
        points,
        progress = 1,
        color = 'var(--k-request)',
        lost = false,
        cargo = '',
        label = '',
        labelAt,
        fontSize = 14,
        subject,
        arrivedNs,
    }: Props = $props();
    const visiblePoints = $derived(truncatePolyline(points, Math.max(0.001, progress)));
    const tip = $derived(visiblePoints.at(-1) ?? { x: 0, y: 0 });
    const before = $derived(visiblePoints.at(-2) ?? tip);
    const angle = $derived((Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI);
    const half = $derived(textWidth(cargo, fontSize) / 2 + 6);
</script>

<g class="wire" style:color data-wire={label} data-arrived={arrivedNs} font-size={fontSize} text-anchor="middle">
    <path class="line" d={polylinePath(visiblePoints)} />
    {#if lost}
        <path class="cross" d="M{tip.x - 7} {tip.y - 7}l14 14m0 -14l-14 14" />
    {:else if cargo && progress < 1}
        <rect x={tip.x - half} y={tip.y - 11} width={2 * half} height="22" rx="3" />
        <text class="cargo" x={tip.x} y={tip.y + fontSize * 0.35}>{cargo}</text>
    {:else}
        <path class="head" transform="translate({tip.x} {tip.y}) rotate({angle})" d="M1 0L-9 -5V5Z" />
    {/if}
    {#if label && labelAt}<text class="halo" data-subject={subject} x={labelAt.x} y={labelAt.y + fontSize * 0.35}
            >{label}</text
        >{/if}
</g>

<style>
    .line,
    .cross {
        fill: none;
        stroke: currentColor;
        stroke-width: 2;
        stroke-linejoin: round;
    }
    .cross {
        stroke: var(--fault);
        stroke-width: 3;
    }
    .head,
    .wire text {
        fill: currentColor;
        font-weight: 500;
    }
    rect {
        fill: var(--bg-1);
        stroke: currentColor;
        stroke-width: 1.6;
    }
    .wire .cargo {
        fill: var(--ink);
    }
</style>
