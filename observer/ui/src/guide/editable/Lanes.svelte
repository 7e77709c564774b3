<!-- What each node does over time: its states, timers and locks. -->
<script lang="ts">
    import { Mark_Kind, type Mark, type Picture } from '../../wire/gen/edit_pb';
    import { path } from './geometry';
    import { bandHeight, half, type Scale } from './scale';
    import { boxesOf } from './scene';
    import { labelOf, toneClass } from './words';

    let { picture, scale }: { picture: Picture; scale: Scale } = $props();

    const stripes = $derived(boxesOf(scale, picture, Mark_Kind.STRIPE));
    const depthOf = ({ node, fromMs }: Mark, index: number): number =>
        stripes.slice(0, index).filter(({ mark }) => mark.node === node && mark.toMs > fromMs).length % 3;

    /** The wedge has a corner where the picture begins and where the axis is compressed. */
    function wedge({ node, fromMs, toMs, share }: Mark): string {
        const base = scale.y(node) + half;
        const times = [Math.max(0, fromMs), scale.figure.spanMs, Math.min(toMs, scale.horizon), toMs];
        const rise = (at: number): number => (bandHeight * Math.min(1, share) * (at - fromMs)) / (toMs - fromMs);
        const slope = times.filter((at) => at >= fromMs && at <= toMs);
        return `${path(slope.map((at) => [scale.x(at), base - rise(at)]))}V${base}H${scale.x(Math.max(0, fromMs))}z`;
    }

    /* Every heartbeat restarts a timer, so there can be hundreds, and they share two elements. */
    const timers = $derived(boxesOf(scale, picture, Mark_Kind.TIMER).filter(({ mark }) => mark.toMs < Infinity));
    const wedges = (expires: boolean): string =>
        timers.map(({ mark }) => (mark.share >= 1 === expires ? wedge(mark) : '')).join('');
</script>

{#each boxesOf(scale, picture, Mark_Kind.BAND) as { mark, x, y, width }, i (i)}
    <rect
        class="band {toneClass(mark.tone)}"
        data-final={mark.toMs === Infinity && mark.labels[0]
            ? `${labelOf(scale.figure, mark.node)} ${mark.labels[0]}`
            : undefined}
        x={x + 0.5}
        {y}
        width={Math.max(1, width - 1)}
        height={bandHeight}
        rx="3"
    />
{/each}
<path class="timer" d={wedges(false)} />
<path class="timer expires" d={wedges(true)} />
{#each stripes as { mark, x, y, width }, i (i)}
    <rect class="stripe {toneClass(mark.tone)}" {x} y={y + bandHeight - 3 - 4 * depthOf(mark, i)} {width} height="3" />
{/each}

<style>
    .band {
        fill: color-mix(in srgb, var(--c) 27%, var(--bg-1));
    }
    .band.t-beat {
        fill: color-mix(in srgb, var(--k-request) 12%, var(--bg-3));
    }
    .band.t-idle {
        fill: var(--bg-3);
    }
    .timer {
        fill: var(--k-vote);
        opacity: 0.2;
    }
    .timer.expires {
        opacity: 0.36;
    }
    .stripe {
        fill: var(--c);
    }
</style>
