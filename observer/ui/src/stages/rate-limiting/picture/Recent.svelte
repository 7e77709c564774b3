<!-- Draws every rate limiter's recent decisions for one key, on a shared time axis that ends at the current time. -->
<script lang="ts">
    import Disc from '../../../walk/Disc.svelte';
    import { processLabel } from '../../shared/cluster';
    import { isNarrow, lerp } from '../../shared/geometry';
    import { fitText, roundDuration } from '../../shared/labels';
    import { crossPath } from '../../shared/scale';
    import { algorithms } from '../limits';
    import type { RateLimit } from '../ratelimit';
    import { forwardedRequests, listGateways, queuedRequests, rejectedRequests, stackNearbyTimes } from './requests';

    interface Props {
        state: RateLimit;
        at: number;
        width: number;
        height: number;
        nameOf: (node: number) => string;
    }

    let { state: s, at, width, height, nameOf }: Props = $props();
    const periods = 4;
    const legend = [
        ['request', 'accepted'],
        ['arrival', 'queued'],
        ['cross', 'rejected'],
    ] as const;
    const narrow = $derived(isNarrow(width));
    const gateways = $derived(listGateways(s));
    const key = $derived(s.bursts.at(-1)?.key ?? s.keys[0] ?? '');
    const period = $derived(gateways[0]?.rule?.period ?? 1e9);
    const from = $derived(at - periods * period);
    const pitch = $derived(Math.min(200, (height - 26) / Math.max(1, gateways.length)));
    const r = $derived(Math.min(pitch * 0.4, narrow ? 16 : 26));
    const dot = $derived(narrow ? 2.5 : pitch > 120 ? 6 : 4);
    const margin = $derived(narrow ? 8 : 28);
    const labelX = $derived(margin + 2 * r + 10);
    const left = $derived(narrow ? 176 : 280);
    const timeToX = (ns: number): number => lerp(left, width - margin, (ns - from) / (at - from));

    /** Returns the x coordinate of each request's mark. Overlapping marks are spread to the right, so that the user can
     * count the requests in a burst. */
    function markPositions(times: number[]): number[] {
        const size = (2 * dot * (at - from)) / (width - margin - left);
        return stackNearbyTimes(times, size)
            .filter(({ ns }) => ns >= from)
            .map(({ ns, row }) => Math.min(width - dot, timeToX(ns) + row * 1.6 * dot));
    }
</script>

{#snippet mark(kind: string, x: number, y: number)}
    {#if kind === 'cross'}<path class="cross" d={crossPath({ x, y }, dot * 0.8)} />{:else}<circle
            class={kind}
            cx={x}
            cy={y}
            r={dot}
        />{/if}
{/snippet}

<!-- The boundaries of the fixed windows. -->
{#each { length: periods }, i (i)}
    <path
        d="M{timeToX((Math.floor(at / period) - i) * period)} 0V{gateways.length * pitch}"
        stroke="var(--line-2)"
        stroke-dasharray="2 4"
    />
{/each}
{#each gateways as gateway, i (gateway.node)}
    {@const y = (i + 0.5) * pitch + 2}
    {@const { verdicts = [], acc = 0, shp = 0, rej = 0 } = gateway.lanes[key] ?? {}}
    {@const fault = processLabel(gateway)}
    {@const delegates =
        verdicts.length === 0 && s.asked.some((request) => request.key === key && request.verdicts[gateway.node])}
    <Disc x={margin + r} {y} {r} node={gateway.node} name={nameOf(gateway.node)} life={gateway.life} />
    <text class="strong" x={labelX} y={y - 2} font-size={narrow ? 12 : 15}>{algorithms[gateway.algorithm]}</text>
    <text x={labelX} y={y + 13} font-size="12" style:fill={fault ? 'var(--fault)' : undefined}
        >{fault ||
            (delegates
                ? 'shares a counter'
                : fitText(left - labelX, 12, `${acc + shp} accepted, ${rej} rejected`, `${rej} rejected`))}</text
    >
    <path d="M{left} {y}H{width - margin}" stroke="var(--line-2)" />
    {#each markPositions(forwardedRequests(verdicts, at).map((v) => v.out)) as x, k (k)}{@render mark(
            'request',
            x,
            y - dot - 2,
        )}{/each}
    {#each markPositions(queuedRequests(verdicts, at).map((v) => v.at)) as x, k (k)}{@render mark(
            'arrival',
            x,
            y - 3 * dot - 3,
        )}{/each}
    {#each markPositions(rejectedRequests(verdicts, at).map((v) => v.at)) as x, k (k)}{@render mark(
            'cross',
            x,
            y + dot + 3,
        )}{/each}
{/each}
<g transform="translate({margin} {gateways.length * pitch + 18})" font-size="12">
    {#each legend as [kind, label], i (kind)}{@render mark(kind, i * 76 + 4, -4)}<text x={i * 76 + 14}>{label}</text
        >{/each}
    <text x={width - 2 * margin} text-anchor="end"
        >{key ? `key ${fitText(50, 12, key)}, ` : ''}last {roundDuration(at - from)}</text
    >
</g>
