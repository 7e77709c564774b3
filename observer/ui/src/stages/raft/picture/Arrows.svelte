<!-- Draws the messages between the servers. Each arrow grows as its message travels. -->
<script lang="ts">
    import { sendMark } from '../../shared/flights';
    import { pointBetween, textWidth, type Point } from '../../shared/geometry';
    import { shortenedLine, type Layout } from './layout';
    import type { Arrow } from './scene';

    let { arrows, layout }: { arrows: readonly Arrow[]; layout: Layout } = $props();
    const small = $derived(layout.small);
    const drawn = $derived(
        arrows.flatMap((arrow) => {
            const [from, to] = [layout.places.get(arrow.from), layout.places.get(arrow.to)];
            if (!from || !to) return [];
            // A request and its reply are shifted apart so that they do not overlap.
            const lane = arrow.paired ? (small ? 5 : 9) / Math.hypot(to.x - from.x, to.y - from.y) : 0;
            const shift = (p: Point): Point => ({ x: p.x + (to.y - from.y) * lane, y: p.y - (to.x - from.x) * lane });
            const line = shortenedLine(shift(from), shift(to), layout.rim + 4);
            const head = pointBetween(
                line.a,
                line.b,
                Math.max(arrow.share, arrow.token && !small ? 0.1 + 34 / line.length : 12 / line.length),
            );
            const token = pointBetween(line.a, line.b, Math.max(0.1, arrow.share - 34 / line.length));
            const middle = pointBetween(line.a, line.b, 0.5);
            // Put the label on the side of the arrow that faces away from the ring's center. Leave a larger gap if a
            // log entry is drawn on the arrow.
            const turn = (line.upright * Math.PI) / 180;
            const above = arrow.paired
                ? line.upright === line.angle
                : (middle.x - layout.center.x) * Math.sin(turn) > (middle.y - layout.center.y) * Math.cos(turn);
            const gap = small ? 5 : arrow.token ? 34 + 2 * Math.abs(Math.sin(turn)) : 10;
            // On a small screen, omit a label that is longer than its arrow, because it would cover the servers.
            const fits = !small || textWidth(arrow.label, 12) < line.length + (arrow.kind === 'request' ? -8 : 20);
            return [
                {
                    arrow,
                    label: fits ? arrow.label : '',
                    ...line,
                    head,
                    token,
                    middle,
                    offset: above ? -gap : gap + (small ? 9 : 12),
                },
            ];
        }),
    );
</script>

{#each drawn as { arrow, label, a, b, head, token, middle, angle, upright, offset }, i (i)}
    <g
        class={arrow.kind}
        class:small
        class:surplus={arrow.surplus}
        data-message={arrow.label}
        data-send={sendMark(arrow)}
        data-arrived={arrow.arrived}
    >
        {#if arrow.kind === 'heartbeat'}
            <circle cx={head.x} cy={head.y} r={small ? 3 : 7} />
            {#if !small}
                <path class="route" d={`M${a.x} ${a.y}L${b.x} ${b.y}`} />
                <text
                    class="halo"
                    transform={`translate(${middle.x} ${middle.y}) rotate(${upright})`}
                    y={offset}
                    font-size="17">{label}</text
                >
            {/if}
        {:else}
            <path class="route" d={`M${a.x} ${a.y}L${b.x} ${b.y}`} />
            <path class="trail" d={`M${a.x} ${a.y}L${head.x} ${head.y}`} />
            <path
                class="head"
                transform={`translate(${head.x} ${head.y}) rotate(${angle}) scale(${small ? 0.7 : 1})`}
                d="M3 0L-13 -7V7Z"
            />
            <text
                class="halo"
                transform={`translate(${middle.x} ${middle.y}) rotate(${upright})`}
                y={offset}
                font-size={small ? 12 : 17}>{label}</text
            >
            {#if arrow.token && arrow.share < 1 && !small}
                <g transform={`translate(${token.x} ${token.y})`}>
                    <rect x="-22" y="-12" width="44" height="24" rx="5" />
                    <text class="token" y="5" font-size="16">{arrow.token}</text>
                </g>
            {/if}
        {/if}
    </g>
{/each}

<style>
    .heartbeat {
        color: var(--k-beat);
    }
    .entry {
        color: var(--k-request);
    }
    .ack,
    .granted {
        color: var(--k-data);
    }
    .request {
        color: var(--k-vote);
    }
    .refused {
        color: var(--fault);
    }
    .surplus {
        color: var(--ink-3);
        stroke-dasharray: 3 6;
    }
    circle,
    rect,
    .head {
        fill: currentColor;
    }
    .route {
        stroke: currentColor;
        stroke-dasharray: 2 5;
        opacity: 0.6;
    }
    .trail {
        stroke: currentColor;
        stroke-width: 3;
    }
    .small .trail {
        stroke-width: 2;
    }
    g text {
        fill: currentColor;
        font-weight: 500;
        text-anchor: middle;
    }
    g .token {
        fill: var(--bg-1);
    }
</style>
