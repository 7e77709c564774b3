<!-- A message in flight, drawn as a labeled arrow that grows from `from` toward `to`. -->
<script lang="ts">
    import { sendMark, type Route } from './flights';
    import { distance, pointBetween, textWidth, type Point } from './geometry';

    interface Props {
        from: Point;
        to: Point;
        progress: number; // The fraction of the distance traveled, from 0 to 1.
        label?: string;
        lost?: boolean; // If true, a cross replaces the arrowhead once the message is halfway.
        color?: string;
        dashed?: boolean;
        filled?: boolean; // Fills the label's background to emphasize it.
        fontSize?: number;
        labelAt?: number; // The label follows the arrowhead up to this fraction of the distance.
        subject?: string | undefined; // The names by which captions refer to the message.
        arrivedNs?: number | undefined; // The message fades once the captions move past this time, or the one in `sent`.
        route?: string | undefined; // For screen readers, such as "from Bob to the coordinator".
        sent?: Route & { label?: string; ended?: number; arrived?: number }; // The message's send event, and its label if that is drawn elsewhere.
    }

    let {
        from,
        to,
        progress,
        label = '',
        lost = false,
        color = 'var(--k-request)',
        dashed = false,
        filled = false,
        fontSize = 14,
        labelAt = 0.5,
        subject,
        arrivedNs,
        route,
        sent,
    }: Props = $props();

    const tip = $derived(pointBetween(from, to, progress));
    const angle = $derived((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI);
    const box = $derived({ width: textWidth(label, fontSize) + 12, height: fontSize + 8 });
    // The distance from the label's center to its border, as a fraction of the line's length. It is used to keep the
    // label from covering the arrowhead.
    const reach = $derived.by(() => {
        const [dx, dy] = [Math.abs(to.x - from.x) || 1e-6, Math.abs(to.y - from.y) || 1e-6];
        return Math.min(box.width / 2 / dx, box.height / 2 / dy);
    });
    const behindTip = $derived(progress - reach - 14 / (distance(from, to) || 1));
    const center = $derived(pointBetween(from, to, Math.min(labelAt, Math.max(reach, behindTip))));
</script>

<g
    class="message"
    class:filled
    style:--hue={color}
    data-message={label || (sent?.label ?? '')}
    data-send={sent && sendMark(sent)}
    data-subject={subject}
    data-arrived={arrivedNs ?? sent?.ended ?? sent?.arrived}
    data-description={route && `Message ${route}`}
>
    <path class="trail" class:dashed d={`M${from.x} ${from.y}L${tip.x} ${tip.y}`} />
    {#if lost && progress >= 0.5}
        <path class="cross" d={`M${tip.x - 7} ${tip.y - 7}l14 14m0 -14l-14 14`} />
    {:else}
        <path class="head" transform={`translate(${tip.x} ${tip.y}) rotate(${angle})`} d="M1 0L-11 -6V6Z" />
    {/if}
    {#if label}
        <rect
            x={center.x - box.width / 2}
            y={center.y - box.height / 2}
            width={box.width}
            height={box.height}
            rx={box.height / 2}
        />
        <text x={center.x} y={center.y + fontSize * 0.35} font-size={fontSize} text-anchor="middle">{label}</text>
    {/if}
</g>

<style>
    .trail {
        fill: none;
        stroke: var(--hue);
        stroke-width: 2.2;
    }
    .dashed {
        stroke-dasharray: 6 4;
    }
    .head {
        fill: var(--hue);
    }
    .cross {
        fill: none;
        stroke: var(--fault);
        stroke-width: 3;
    }
    rect {
        fill: var(--bg-1);
        stroke: var(--hue);
        stroke-width: 1.4;
    }
    .message text {
        fill: var(--ink);
        font-weight: 500;
    }
    .filled rect {
        fill: var(--hue);
    }
    .message.filled text {
        fill: var(--bg-1);
    }
</style>
