<!-- Draws one rate limiter's decisions on a time axis, together with the time windows in which it counts requests. -->
<script lang="ts">
    import { byClock } from '../limits';
    import { crossPath } from '../../shared/scale';
    import type { AxisLayout } from './layout';
    import { busiestWindow, forwardedRequests, rejectedRequests, stackNearbyTimes, type Track } from './requests';

    interface Props {
        track: Track;
        axis: AxisLayout;
        at: number;
        since: number;
        font: number;
        plain: boolean; // draw only the requests that reach the server
        seconds: number; // Count the requests in each of this many seconds after the burst.
        marksBusiest: boolean;
        firstSecond: boolean; // Highlight the first second of the burst instead of searching for the busiest interval.
        explains: boolean; // Label which requests used saved tokens and which used newly added tokens.
        namesParameters: boolean; // Label the tokens with the bucket's capacity and refill rate.
        counts: boolean; // draw the sliding window
        current: boolean; // True if the current caption is about this limiter.
    }
    let {
        track,
        axis,
        at,
        since,
        font,
        plain,
        seconds,
        marksBusiest,
        firstSecond,
        explains,
        namesParameters,
        counts,
        current,
    }: Props = $props();

    const { limiter, lane, requests } = $derived(track);
    const { box, x, y, top, r } = $derived(axis);
    const { period, count: limit } = $derived(lane.rule);
    const isVisible = (ns: number): boolean => x(ns) < box.x + box.w;
    const times = $derived(forwardedRequests(requests, at).map((v) => v.out));
    const dots = $derived(stackNearbyTimes(times.filter(isVisible), period * 0.06));
    // Returns the time at which to draw a rejected request, so that it lines up under the accepted requests of its
    // burst.
    const columnTime = (ns: number): number =>
        dots.findLast((dot) => dot.ns <= ns && ns - dot.ns < period * 0.06)?.ns ?? ns;
    const crosses = $derived(
        plain
            ? []
            : stackNearbyTimes(
                  rejectedRequests(requests, at)
                      .map((v) => columnTime(v.at))
                      .filter(isVisible),
                  period * 0.06,
              ),
    );
    const refills = $derived(dots.filter((dot) => dot.row === 0).slice(1));
    const delayed = $derived(plain ? [] : requests.filter((v) => v.fate === 'shp' && v.at <= at));
    const best = $derived(busiestWindow(times, period));
    const clock = $derived(byClock(lane, at));
    const countInWindow = (from: number): number => times.filter((t) => t >= from && t < from + period).length;
    const rowY = (row: number): number => y - r * (1.3 + 2.2 * row);
    const [benefit, drawback] = $derived.by(() => {
        if (limiter === 'window')
            return [`accepts at most ${limit} in any one-second window`, 'needs memory for timestamps'];
        if (limiter === 'leaky') {
            const longest = Number(((lane.rule.burst * period) / limit / 1e9).toFixed(1));
            return ['keeps bursts away from the server', `delays requests by up to ${longest} s`];
        }
        return [`passes up to ${lane.rule.burst} requests at once`, `can briefly exceed ${limit} per second`];
    });
    const fixed = $derived(
        !plain && (limiter === 'fixed' || limiter === 'counter')
            ? [0, 1].map((i) => (Math.floor(since / period) + i) * period)
            : [],
    );
</script>

{#snippet frame(kind: string, from: number, to: number)}
    <rect
        class={kind}
        x={x(from) - (fixed.length > 0 ? 0 : r)}
        y={top}
        width={x(to) - x(from)}
        height={y - top}
        rx="3"
    />
{/snippet}

{#each fixed as from, i (from)}
    {@const active = from === clock.from}
    {@render frame(active && limiter === 'fixed' && !marksBusiest ? 'window' : 'outline', from, from + period)}
    {#if !marksBusiest}
        <text
            class:strong={active}
            x={(x(from) + x(from + period)) / 2}
            y={top - font * 0.5}
            font-size={font}
            text-anchor="middle"
        >
            {#if limiter === 'fixed'}window {i + 1}: {countInWindow(from)} of {limit}
            {:else if from <= clock.from}{active ? 'current' : 'previous'} window: {countInWindow(from)}{/if}
        </text>
    {/if}
{/each}
{#if seconds}
    <text class="rejected" x={box.x + box.w} y={top - font * 0.5} font-size={font} text-anchor="end">{drawback}</text>
    {#each { length: seconds }, i (i)}
        {@const from = since + i * period}
        {@render frame(current ? 'window' : 'interval', from, from + period)}
        <text x={x(from + period / 2)} y={top + font * 1.6} font-size={font} text-anchor="middle">
            <tspan class="strong" font-size={font * 1.3}>{countInWindow(from)}</tspan> passed
        </text>
    {/each}
{:else if marksBusiest}
    {#if best.count > 0}
        {@const [left, right] = [
            x(best.from) - r * 1.5,
            firstSecond ? x(since + period) : x(best.from + period) - r * 1.1,
        ]}
        <rect class={current ? 'window' : 'interval'} x={left} y={top} width={right - left} height={y - top} rx="3" />
        <text x={right} y={top - font * 0.4} font-size={font} text-anchor="end">
            <tspan class="strong" font-size={font * (plain ? 1.2 : 1.5)}>{best.count}</tspan>
            {#if firstSecond}{limiter === 'leaky' ? 'released' : 'accepted'} in the first second{:else}in one second{/if}
        </text>
        {#if firstSecond && plain}
            <text class="benefit" x={left + r * 4.5} y={top + font * 1.4} font-size={font}>+ {benefit}</text>
            <text class="rejected" x={left + r * 4.5} y={top + font * 2.8} font-size={font}>− {drawback}</text>
        {/if}
    {/if}
{:else if limiter === 'window' && !plain && counts}
    <!-- Shift the window by one dot radius, so that no request is drawn on its edge. -->
    {@const [left, right] = [x(at - period) + r * 1.1, x(at) + r * 1.1]}
    <rect class="window" x={left} y={top} width={right - left} height={y - top} rx="3" />
    <text class="note" x={Math.max(right, box.x + font * 17.5)} y={top - font * 0.5} font-size={font} text-anchor="end">
        window: {countInWindow(at - period + 1)} accepted in the past second
    </text>
{:else if limiter === 'counter' && !plain && clock.previous > 0}
    {@render frame('overlap', at - period, clock.from)}
    {#each { length: clock.previous }, i (i)}
        {@const ns = clock.from - period * (1 - (i + 0.5) / clock.previous)}
        <circle class={ns > at - period ? 'arrival' : 'empty'} cx={x(ns)} cy={y + r * 4.5} r={r * 0.8} />
    {/each}
    <text x={x(clock.from - period / 2)} y={y + r * 5.5 + font} font-size={font} text-anchor="middle"
        >assumed even spread</text
    >
    <path class="message" d="M{x(at - period)} {top - font * 1.7}v-6H{x(at)}v6" />
    <text class="note" x={x(at - period / 2) - r} y={top - font * 2.6} font-size={font} text-anchor="middle"
        >last second</text
    >
{/if}

<path class="wire" d="M{box.x} {y}h{box.w}" />
{#each delayed as v, i (v.number)}
    {@const done = v.out > 0 && v.out <= at}
    {@const [left, right, level] = [
        x(dots[0]?.ns ?? v.at),
        x(done ? v.out : at),
        rowY(Math.min(lane.rule.burst, 11, i + 1)),
    ]}
    <path class="waiting" d="M{left} {level}H{right}{done ? `V${rowY(0)}` : ''}" />
    <circle class="arrival" cx={left} cy={level} r={r - 1} />
    {#if done && i === delayed.length - 1}
        <text class="note" x={(left + right) / 2} y={level - font * 0.6} font-size={font} text-anchor="middle"
            >waited about {Number(((v.out - v.at) / 1e9).toFixed(1))} s</text
        >
    {/if}
{/each}
{#if explains && dots[0] && dots.length >= lane.rule.burst}
    <text
        class="note"
        x={x(dots[0].ns) + r * 2}
        y={rowY(Math.min(lane.rule.burst, 12) - 1) + font * 0.35}
        font-size={font}
        >{namesParameters
            ? `burst: limited by the capacity of ${lane.rule.burst}`
            : `${dots.length - refills.length} saved tokens`}</text
    >
    {#if refills.length > 1}
        {@const [left, right] = [x(refills[0]?.ns ?? 0), x(refills.at(-1)?.ns ?? 0)]}
        <path class="message" d="M{left} {rowY(1) + r * 0.6}v{-r * 0.7}H{right}v{r * 0.7}" />
        <text class="note" x={left} y={rowY(1) - font * 0.55} font-size={font}
            >{namesParameters ? 'afterward: limited by the refill rate' : `${refills.length} new tokens`}</text
        >
    {/if}
{/if}
{#each dots as dot, i (i)}<circle class="request" cx={x(dot.ns)} cy={rowY(dot.row)} {r} />{/each}
{#each crosses as mark, i (i)}<path
        class="cross"
        d={crossPath({ x: x(mark.ns), y: y + r * (1.3 + 1.7 * mark.row) }, r * 0.55)}
    />{/each}
