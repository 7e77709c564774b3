<!-- A window over the marks of what passed. The log's window slides, and each request that counts holds a
     slot; a window by the clock stands until its end; the counter weighs the one before. -->
<script lang="ts">
    import { duration, sp } from '../../model/format';
    import FateMark from './FateMark.svelte';
    import { byClock, fixedWindow, inWindow, slidingCounter, slidingLog, slots, type Lane, type Verdict } from './limits';

    let { lane, at }: { lane: Lane; at: number } = $props();
    const xNow = 372, width = 200, rail = 232, slotsMax = 16;
    const scale = $derived(width / lane.rule.period);
    const X = (t: number): number => xNow - (at - t) * scale;
    const log = $derived(lane.algorithm === slidingLog);
    const counted = $derived(inWindow(lane, at));
    const clock = $derived(byClock(lane, at));
    const count = $derived(log ? counted.reduce((n, v) => n + v.quantity, 0) : lane.algorithm === fixedWindow ? clock.current : clock.sum);
    const places = $derived(lane.rule.count <= slotsMax ? slots(lane, at) : []);
    const pitch = $derived(Math.min(46, 372 / Math.max(1, places.length)));
    const next = $derived.by(() => {
        const first = counted[0];
        if (log) return first && count >= lane.rule.count ? first.out + lane.rule.period - at : 0;
        if (lane.algorithm === fixedWindow) return count >= lane.rule.count ? clock.from + lane.rule.period - at : 0;
        const last = lane.verdicts.findLast(v => v.fate === 'rej' && v.at <= at);
        return count + 1 > lane.rule.count && last ? Math.max(0, last.at + last.retry - at) : 0;
    });
    const free = $derived(Math.max(0, Math.floor(lane.rule.count - count + 1e-9)));
    const shown = $derived(lane.verdicts.filter(v => v.at <= at && X(v.fate === 'rej' ? v.at : v.out || v.at) > 8));
    const period = $derived(duration(lane.rule.period));
    // Windows by the clock that are in sight.
    const clocks = $derived(log ? [] : [clock.from, clock.from - lane.rule.period].filter(t => X(t + lane.rule.period) > 10));
    function gone(v: Verdict): boolean {
        if (log) return (v.out || v.at) <= at - lane.rule.period;
        return (v.out || v.at) < clock.from - (lane.algorithm === slidingCounter ? lane.rule.period : 0);
    }
    function stringTo(i: number, v: Verdict): string {
        const x = 16 + (i + 0.5) * pitch;
        return `M${x} 92C${x} 150 ${X(v.out)} ${rail - 84} ${X(v.out)} ${rail - 5}`;
    }
</script>

<svg class="fig inst" viewBox="0 8 404 316" role="img" aria-label={`${count.toFixed(1)} of ${lane.rule.count} requests counted in the window; ${free} remaining`}>
    <text x="16" y="30">limit {lane.rule.count} in {log ? 'any' : 'a window of'} {period}</text>
    <text class="b" x="16" y="46">{next > 0 ? `full for another ${duration(next)}` : `${free} remaining`}</text>
    <text class="big" x="312" y="46" text-anchor="end">{Number.isInteger(count) ? count : count.toFixed(1)}</text><text x="320" y="45">of {lane.rule.count} used</text>

    {#if log}
        <rect class="frame" x={xNow - width} y={rail - 22} {width} height="58" /><text class="ft" x={xNow - width + 6} y={rail - 27}>window, {period}</text>
        {#each places as v, i (i)}
            <rect class="slot" class:on={v} x={16 + i * pitch + 3} y="66" width={Math.max(6, pitch - 6)} height="26" />
            {#if v}{#if pitch >= 26 && v.number > 0}<text class="m" x={16 + (i + 0.5) * pitch} y="83" text-anchor="middle">{v.number}</text>{/if}<path class="string" d={stringTo(i, v)} />{/if}
        {/each}
    {:else}
        {#each clocks as from, i (from)}
            {@const left = Math.max(8, X(from))}
            <rect class="frame" class:past={i > 0} x={left} y={rail - 22} width={Math.max(0, Math.min(396, X(from + lane.rule.period)) - left)} height="58" />
            <path class="bound" d={`M${X(from)} ${rail - 34}V${rail + 40}`} opacity={X(from) > 8 ? 1 : 0} />
            <text class="m" x={left + 6} y={rail - 27}>{i === 0 ? clock.current : clock.previous}{sp}{i === 0 ? 'current' : 'previous'}</text>
        {/each}
        {#if lane.algorithm === slidingCounter}
            <rect class="weigh" x={Math.max(8, xNow - width)} y={rail + 44} width={Math.max(0, X(clock.from) - Math.max(8, xNow - width))} height="6" />
            <text x="16" y="92" class="sum">{clock.previous} × {clock.share.toFixed(2)} + {clock.current} = <tspan class="b">{clock.sum.toFixed(2)}</tspan></text>
            <text x="16" y="112">previous count × its overlap with the last {period}</text><text x="16" y="127">+ current count</text>
        {:else}
            <text x="16" y="92">The counter resets to zero</text><text x="16" y="107">at each window boundary.</text>
        {/if}
    {/if}
    <path class="hairl2" d={`M10 ${rail}H${xNow}`} />
    {#each [0, 0.5, 1, 1.5] as k (k)}
        <path class="hairl2" d={`M${xNow - k * width} ${rail + 54}v5`} /><text class="m" x={xNow - k * width} y={rail + 72} text-anchor="middle">{k ? `−${duration(k * lane.rule.period)}` : 'now'}</text>
    {/each}
    {#each shown as v (v.event)}
        <g opacity={gone(v) ? 0.4 : 1}>
            {#if v.fate === 'rej'}<FateMark fate="rej" x={X(v.at)} y={rail + 17 + (v.number % 2) * 10} r={3.4} />
            {:else}<FateMark fate={v.fate} x={X(v.out || v.at)} y={rail} r={4.4} />{/if}
        </g>
    {/each}
    <path class="needle" d={`M${xNow} ${rail - 30}V${rail + 50}`} />
</svg>
