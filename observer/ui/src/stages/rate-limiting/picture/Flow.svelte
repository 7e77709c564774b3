<!-- Animates requests as they travel from the client through one rate limiter to the server. -->
<script lang="ts">
    import { duration, many } from '../../../model/format';
    import type { Point } from '../../shared/geometry';
    import { crossPath, type Scale } from '../../shared/scale';
    import { algorithms, byClock, type Verdict } from '../limits';
    import type { Burst } from '../ratelimit';
    import { interpolateClamped, layoutSlots, type FlowLayout } from './layout';
    import LimiterState from './LimiterState.svelte';
    import {
        forwardedRequests,
        decisionProgress,
        queuedRequests,
        rejectedRequests,
        tokensAt,
        type Track,
    } from './requests';

    interface Props {
        track: Track;
        burst: Burst | undefined;
        flow: FlowLayout;
        scale: Scale;
        at: number;
        show: ReadonlySet<string>;
        planned?: number; // The size of a burst that the reader has chosen but not sent.
        stopped?: string; // Why the limiter is not running, such as "paused".
    }
    let { track, burst, flow, scale, at, show, planned = 0, stopped = '' }: Props = $props();

    // These are fractions of a request's animation. The request reaches the limiter at 0.65, takes a token, and leaves
    // at 0.8.
    const [reaches, leaves] = [0.65, 0.8];
    const { limiter, lane } = $derived(track);
    // Hide the previous burst while the walkthrough explains how the bucket refills.
    const idle = $derived(show.has('refill') && !show.has('axis'));
    const requests = $derived(idle ? [] : track.requests);
    const { client, server, machine, inlet, gate, rejects, r } = $derived(flow);
    const { font, unit } = $derived(scale);
    const since = $derived(burst?.at ?? at);
    const interval = $derived(lane.rule.period / lane.rule.count);
    const slots = $derived(layoutSlots(limiter, machine, Math.min(20, lane.rule.burst)));
    const accepted = $derived(forwardedRequests(requests, at).length);
    const refused = $derived(rejectedRequests(requests, at).length);
    const waiting = $derived(queuedRequests(requests, at));
    const turn = $derived(decisionProgress(requests, since, at));
    const [index, phase] = $derived([Math.floor(turn), turn % 1]);
    const current = $derived(phase > 0.01 ? requests[index] : undefined);
    const burstSize = $derived(burst && !idle ? burst.to - burst.from : planned);
    const lined = $derived(Math.max(0, burstSize - index));
    // Shrink the waiting requests if the whole burst would not otherwise fit on the wire.
    const shrink = $derived(Math.min(1, (inlet.x - client.x - client.w - r * 2) / (Math.max(1, burstSize) * r * 2.25)));
    const rejecting = $derived(current?.fate === 'rej' && phase > reaches);
    const paying = $derived(limiter === 'bucket' && current?.fate === 'acc' && phase > reaches);
    const released = $derived(waiting[0]?.out ? 1 - (waiting[0].out - at) / (interval * 0.25) : 0);

    const serverRows = $derived(accepted > 15 ? 4 : 3);
    const acceptedPosition = (i: number): Point => ({
        x: server.x + server.w / 2 + ((i % 5) - 2) * server.w * 0.18,
        y: server.y + server.h * (0.08 + (0.84 * (Math.min(serverRows - 1, Math.floor(i / 5)) + 0.5)) / serverRows),
    });
    // A leaky bucket's rejected requests have room for only one cross, beside its inlet.
    const rejectedPosition = (i: number): Point => ({
        x: rejects.x - Math.min(i, limiter === 'leaky' ? 0 : 14) * r * 1.65,
        y: rejects.y,
    });
    const waitingPosition = (place: number): Point => ({
        x: inlet.x - (1.3 + (place - 1.3) * shrink) * r * 2.25,
        y: inlet.y,
    });

    function destination(v: Verdict): Point {
        if (v.fate === 'rej') return rejectedPosition(refused);
        return v.fate === 'acc' ? acceptedPosition(accepted) : (slots[waiting.length] ?? gate);
    }
    const moving = $derived.by(() => {
        if (!current) return undefined;
        const start = lined > 0 ? waitingPosition(1.3) : { x: client.x + client.w + r, y: inlet.y };
        if (phase < leaves) return interpolateClamped(start, inlet, phase / reaches);
        return interpolateClamped(inlet, destination(current), (phase - leaves) / (1 - leaves));
    });

    const title = $derived(
        limiter === 'bucket' && !show.has('name')
            ? 'rate limiter'
            : `${algorithms[lane.algorithm]}${show.has('sandbox') ? ' limiter' : ''}`,
    );
    const subtitle = $derived.by(() => {
        if (limiter === 'leaky') return `releases 1 request every ${duration(interval)}`;
        if (limiter === 'window') return 'timestamps of accepted requests';
        if (limiter === 'fixed')
            return `resets its counter in ${((lane.rule.period - (at % lane.rule.period)) / 1e9).toFixed(1)} s`;
        if (show.has('refill')) return `refill rate: 1 token every ${duration(interval)}`;
        return `${lane.rule.count} requests per second on average`;
    });
    const level = $derived.by(() => {
        if (stopped && stopped !== 'paused') return undefined;
        if (limiter === 'leaky') return [`${waiting.length - Number(released > 0)} of ${lane.rule.burst}`, 'queued'];
        if (limiter === 'window') return undefined;
        if (limiter === 'fixed') return [`${byClock(lane, at).current} of ${lane.rule.count}`, 'counted'];
        return [`${Math.max(0, Math.floor(tokensAt(lane, at)) - Number(paying))} of ${lane.rule.burst}`, 'tokens'];
    });
</script>

<text class="title" x={gate.x} y={flow.top - font * 2.2} font-size={font * 1.3} text-anchor="middle">{title}</text>
<text class:rejected={stopped} x={gate.x} y={flow.top - font * 0.8} font-size={font} text-anchor="middle"
    >{stopped || subtitle}</text
>
<path class="wire" d="M{gate.x} {machine.y + machine.h}V{gate.y}H{server.x - 2}m-8 -5l8 5l-8 5" />
{#if !show.has('faulty-link')}<path class="wire" d="M{client.x + client.w} {inlet.y}H{inlet.x}" />{/if}
{#if limiter === 'leaky'}
    <path class="wire" d="M{inlet.x} {inlet.y}V{machine.y}m-5 -8l5 8l5 -8" />
{:else}
    <rect class="node" x={gate.x - r * 1.5} y={gate.y - r * 1.5} width={r * 3} height={r * 3} rx="4" />
{/if}
<g data-subject={limiter}
    ><LimiterState
        {track}
        box={machine}
        {at}
        {since}
        {font}
        {r}
        leaving={paying || released > 0}
        refills={show.has('refill')}
    /></g
>
{#if level}
    {@const [x, y] = [machine.x + machine.w + 8 * unit, machine.y + machine.h * (limiter === 'leaky' ? 0.22 : 0.4)]}
    <text class="strong" {x} {y} font-size={font * 1.4}>{level[0]}</text>
    <text {x} y={y + font * 1.25} font-size={font}>{level[1]}</text>
{/if}
{#if show.has('capacity') && limiter === 'bucket'}
    <text class="note" x={machine.x - 6 * unit} y={machine.y + font} font-size={font} text-anchor="end"
        >capacity: {many(lane.rule.burst, 'token')}</text
    >
{/if}
{#if idle}
    <text x={client.x + client.w / 2} y={client.y + client.h + font * 1.2} font-size={font} text-anchor="middle"
        >idle</text
    >
{:else if limiter === 'leaky' && burstSize > 0}
    <text x={client.x} y={client.y + client.h + font * 1.2} font-size={font}>burst of {burstSize}</text>
{/if}

<rect class="node" data-subject="client" x={client.x} y={client.y} width={client.w} height={client.h} rx="6" />
<text class="strong" x={client.x + client.w / 2} y={inlet.y + font * 0.35} font-size={font} text-anchor="middle"
    >client</text
>
<rect class="node" data-subject="server" x={server.x} y={server.y} width={server.w} height={server.h} rx="6" />
<text class="strong" x={server.x + server.w / 2} y={server.y - font * 0.5} font-size={font} text-anchor="middle"
    >server</text
>

{#each { length: lined }, i (i)}
    {@const spot = waitingPosition(i + 1.3 - Math.min(1, phase / reaches))}
    {#if i > 0 || !current}<circle class="request" cx={spot.x} cy={spot.y} r={r * shrink} />{/if}
{/each}
{#if lined > 1 && index === 0 && phase < reaches && limiter !== 'leaky'}
    <text
        class="accepted"
        x={waitingPosition((lined + 1.6) / 2).x}
        y={gate.y + r + font * 1.3}
        font-size={font}
        text-anchor="middle">{lined} requests</text
    >
{/if}
{#each { length: Math.min(20, accepted) }, i (i)}
    <circle class="request" cx={acceptedPosition(i).x} cy={acceptedPosition(i).y} r={Math.min(r, server.w * 0.08)} />
{/each}
{#if accepted > 0}
    <text
        class="accepted"
        x={server.x + server.w / 2}
        y={server.y + server.h + font * 1.2}
        font-size={font}
        text-anchor="middle"
    >
        {accepted}
        {show.has('sandbox') ? 'in the last 1 s' : limiter === 'leaky' ? 'released' : 'accepted'}
    </text>
{/if}
{#each { length: refused }, i (i)}<path class="cross" d={crossPath(rejectedPosition(i), r * 0.55)} />{/each}
{#if refused > 0 || rejecting}
    <text class="rejected" data-subject="rejected" x={rejects.x + r * 1.8} y={rejects.y + font * 0.35} font-size={font}
        >{refused + Number(rejecting)} rejected{show.has('sandbox') ? '/s' : ''}</text
    >
{/if}

{#if paying && moving}
    {@const slot = slots[Math.max(0, Math.floor(current?.level ?? 1) - 1)] ?? { ...gate, r }}
    {@const spot = interpolateClamped(slot, moving, (phase - reaches) / (leaves - reaches))}
    <circle class="token" cx={spot.x} cy={spot.y} r={phase < leaves ? slot.r : r * 1.45} />
{/if}
{#if moving && rejecting}
    <path class="cross" d={crossPath(moving, r * 0.7)} />
{:else if moving}
    <circle class="request" cx={moving.x} cy={moving.y} r={lined > 0 ? r * shrink : r} />
{/if}
{#if released > 0}
    {@const spot =
        released < 0.3
            ? interpolateClamped(slots[0] ?? gate, gate, released / 0.3)
            : interpolateClamped(gate, acceptedPosition(accepted), (released - 0.3) / 0.7)}
    <circle class="request" cx={spot.x} cy={spot.y} {r} />
{/if}
