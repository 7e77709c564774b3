<!-- Draws the state inside a rate limiter: tokens in a bucket, requests in a queue, or a log of timestamps. -->
<script lang="ts">
    import { sectorPath, type Box } from '../../shared/scale';
    import { layoutSlots } from './layout';
    import { forwardedRequests, queuedRequests, tokensAt, type Track } from './requests';

    interface Props {
        track: Track;
        box: Box;
        at: number;
        since: number; // Timestamps are displayed relative to this time.
        font: number;
        r: number; // the radius of a queued request
        leaving?: boolean; // Omit one token or request, because the parent component draws it leaving.
        refills?: boolean; // Draw the next token partly filled while the bucket refills.
    }
    let { track, box, at, since, font, r, leaving = false, refills = true }: Props = $props();

    const { limiter, lane, requests } = $derived(track);
    const slots = $derived(
        layoutSlots(
            limiter,
            box,
            Math.min(20, limiter === 'window' || limiter === 'fixed' ? lane.rule.count : lane.rule.burst),
        ),
    );
    const [middle, bottom] = $derived([box.x + box.w / 2, box.y + box.h]);
    const tokens = $derived(tokensAt(lane, at) - Number(leaving));
    const waiting = $derived(queuedRequests(requests, at).length);
    const windowStart = $derived(at - (limiter === 'fixed' ? at % lane.rule.period : lane.rule.period));
    const log = $derived(forwardedRequests(requests, at).filter((v) => v.out > windowStart));
</script>

{#if limiter === 'bucket'}
    <path
        class="vessel"
        d="M{box.x} {box.y}L{box.x + box.w * 0.14} {bottom}H{box.x + box.w * 0.86}L{box.x + box.w} {box.y}"
    />
    {#each slots as slot, i (i)}
        <circle class={tokens >= i + 1 ? 'token' : 'empty'} cx={slot.x} cy={slot.y} r={slot.r} />
        {#if refills && tokens > i && tokens < i + 1}<path
                class="refilling"
                d={sectorPath(slot, slot.r, tokens - i)}
            />{/if}
    {/each}
{:else if limiter === 'leaky'}
    {#each [-1, 1] as side (side)}
        <path
            class="vessel"
            d="M{middle + side * box.w * 0.4} {box.y}L{middle + side * box.w * 0.26} {bottom}H{middle +
                side * (r + 3)}v6"
        />
    {/each}
    {#each slots as slot, i (i)}
        {@const isQueued = i < waiting - Number(leaving)}
        {@const half = box.w * (0.26 + (0.14 * (bottom - slot.y - slot.r)) / box.h) - 2}
        {#if isQueued && slot.y !== slots[i - 1]?.y}
            <rect class="entry" x={middle - half} y={slot.y - slot.r} width={2 * half} height={2 * slot.r - 1} />
        {/if}
        <circle class={isQueued ? 'arrival' : 'empty'} cx={slot.x} cy={slot.y} r={Math.min(r, slot.r - 1)} />
    {/each}
{:else}
    <rect class="vessel" x={box.x} y={box.y} width={box.w} height={box.h} rx="4" />
    {#each slots.toReversed() as slot, i (i)}
        {@const entry = log[i]}
        <rect
            class={entry ? 'entry' : 'empty'}
            x={box.x + 5}
            y={slot.y - slot.r + 1}
            width={box.w - 10}
            height={2 * slot.r - 2}
            rx="3"
        />
        {#if entry && limiter !== 'fixed' && slot.r >= 6.5}
            <text class="strong" x={middle} y={slot.y + (font - 1) * 0.35} font-size={font - 1} text-anchor="middle">
                {((entry.out - since) / 1e9).toFixed(3)} s
            </text>
        {/if}
    {/each}
{/if}
