<!-- A bucket that fills and drains. Of a token bucket: tokens drip in, requests on the rail below take
     them out. Of a leaky bucket: requests pour in and wait, and drip out one by one. -->
<script lang="ts">
    import { duration } from '../../model/format';
    import FateMark from './FateMark.svelte';
    import { levelAt, tokenBucket, tokensIn, type Lane, type Verdict } from './limits';
    import { isQueue } from './ratelimit';

    let { lane, at, stalled }: { lane: Lane; at: number; stalled: boolean } = $props();
    const x0 = 158, w = 88, top = 46, bottom = 226, rail = 276, cx = x0 + w / 2;
    const speed = 250 / 1e9; // pixels a nanosecond along the rail
    const coinsMax = 12;
    const token = $derived(lane.algorithm === tokenBucket);
    const queue = $derived(isQueue(lane));
    const cap = $derived(Math.max(1, lane.rule.burst));
    const level = $derived(queue ? lane.waiting : levelAt(lane, at));
    const rate = $derived((lane.rule.count / lane.rule.period) * 1e9);
    const pitch = $derived((bottom - top) / cap);
    const step = $derived(Math.max(1, Math.ceil(cap / 6)));
    const full = $derived(level >= cap - 1e-6);
    const waiting = $derived(lane.verdicts.filter(v => v.fate === 'shp' && (v.out === 0 || v.out > at)));
    const places = $derived(Math.min(5, lane.rule.queue));
    const entry = $derived(token ? cx - 33 - places * 20 : cx - 20);
    const passed = $derived(lane.verdicts.filter(v => v.out > 0 && v.out <= at && (at - v.out) * speed < 384 - cx));
    const refused = $derived(lane.verdicts.filter(v => v.fate === 'rej' && at - v.at < 340e6 && v.at <= at));
    const status = $derived.by(() => {
        if (stalled) return 'not running';
        if (token) return full ? 'the bucket is full' : `next token in ${duration(tokensIn(lane, Math.floor(level) + 1, at))}`;
        if (queue) return lane.waiting > 0 ? `${lane.waiting} queued` : 'empty';
        return level > 0 ? 'draining' : 'empty';
    });
    function outX(v: Verdict): number {
        return cx + (at - v.out) * speed;
    }
    function fall(v: Verdict): number {
        return (at - v.at) / 1e9;
    }
</script>

<svg class="fig inst" viewBox="0 8 404 316" role="img" aria-label={`${token ? 'Token' : 'Leaky'} bucket: ${level.toFixed(1)} of ${cap}; ${status}`}>
    <path class="vessel" d={`M${x0 - 8} ${top - 8}h8V${bottom}h${w / 2 - 12}v14M${x0 + w + 8} ${top - 8}h-8V${bottom}h${-(w / 2 - 12)}v14`} />
    {#each Array.from({ length: Math.floor(cap / step) + 1 }, (_, i) => i * step) as mark (mark)}
        <path class="hairl2" d={`M${x0 - 14} ${bottom - mark * pitch}h8`} /><text class="m" x={x0 - 20} y={bottom - mark * pitch + 4} text-anchor="end">{mark}</text>
    {/each}
    {#if token}
        {#if cap <= coinsMax}
            {#each Array.from({ length: cap }, (_, i) => i) as i (i)}
                {@const part = Math.max(0, Math.min(1, level - i))}
                {@const y = bottom - (i + 1) * pitch + 3}
                {#if part > 0 && part < 1}<rect class="coin ghost" x={x0 + 5} {y} width={w - 10} height={pitch - 6} rx={Math.min(11, pitch / 2 - 3)} />{/if}
                {#if part > 0}<rect class="coin" class:part={part < 1} x={x0 + 5} y={y + (pitch - 6) * (1 - part)} width={w - 10} height={(pitch - 6) * part} rx={part < 1 ? Math.min(3, pitch / 4) : Math.min(11, pitch / 2 - 3)} />{/if}
            {/each}
        {:else}<rect class="coin" x={x0 + 4} y={bottom - level * pitch} width={w - 8} height={Math.max(0, level * pitch - 2)} />{/if}
        <path class="pipe" d={`M${cx - 30} 10h25v18M${cx + 30} 10h-25v18`} />
        {#if !full && !stalled}<circle class="drop" {cx} cy={20 + (bottom - Math.ceil(level + 0.001) * pitch - 22) * (level % 1)} r="3.4" />{/if}
    {:else if queue}
        {#each waiting.slice(0, cap) as v, i (v.event)}
            <rect class="slot on" x={x0 + 5} y={bottom - (i + 1) * pitch + 2} width={w - 10} height={Math.max(2, pitch - 4)} />
            {#if pitch >= 14}<FateMark fate="shp" x={x0 + 20} y={bottom - (i + 0.5) * pitch} r={Math.min(6, pitch / 2 - 3)} /><text class="m" x={x0 + 34} y={bottom - (i + 0.5) * pitch + 4}>{v.number}</text>{/if}
        {/each}
        <path class="pipe" d={`M${cx - 30} 10h25v18M${cx + 30} 10h-25v18`} />
    {:else}<rect class="water" x={x0 + 2} y={bottom - level * pitch} width={w - 4} height={level * pitch} />{/if}
    <text x={x0 + w + 20} y="30">{token ? 'refills' : 'drains'} {rate.toFixed(rate < 10 ? 1 : 0)} per second</text><text class="b" x={x0 + w + 20} y="46">{status}</text>
    <text class="big" x={x0 + w + 20} y={bottom - 18}>{queue ? level : level.toFixed(1)}</text><text x={x0 + w + 20} y={bottom - 2}>{token ? `of ${cap} tokens` : queue ? `of ${cap} queue slots` : `of ${cap}`}</text>

    <path class="hairl2" d={`M14 ${rail}H390M384 ${rail - 4}l6 4l-6 4`} />
    <text x="14" y={rail - 9}>arrivals</text><text x="388" y={rail + 20} text-anchor="end">to the server</text>
    {#if token}
        {#each Array.from({ length: places }, (_, i) => i) as k (k)}<rect class="slot" x={cx - 33 - k * 20} y={rail - 9} width="18" height="18" />{/each}
        {#if places > 0}<text x={cx - 12} y={rail + 28} text-anchor="end">queue of {lane.rule.queue}</text>{/if}
        {#each waiting.slice(0, places) as v, k (v.event)}<FateMark fate="shp" x={cx - 24 - k * 20} y={rail} r={6} />{/each}
        <path class="gate" d={`M${cx - 9} ${rail - 11}v22M${cx + 9} ${rail - 11}v22`} />
    {/if}
    {#each passed as v (v.event)}<FateMark fate={v.fate} x={outX(v)} y={rail} />{/each}
    {#each refused as v (v.event)}<g opacity={Math.max(0, 1 - fall(v) * 2.6)}><FateMark fate="rej" x={entry - 14 - fall(v) * 20} y={rail + 8 + fall(v) * 110} r={4.6} /></g>{/each}
    <text x={entry - 24} y={rail + 40} text-anchor="end">rejected</text><text class="m rejt" x={entry - 16} y={rail + 40}>{lane.rej}</text>
</svg>
