<!-- Draws the sandbox's limiter, and below it the latest requests on a moving time axis. -->
<script lang="ts">
    import Numeral from '../../../walk/Numeral.svelte';
    import type { Bead, PictureProps } from '../../../walk/picture';
    import { linkState, processLabel } from '../../shared/cluster';
    import { isNarrow, type Point } from '../../shared/geometry';
    import Link from '../../shared/Link.svelte';
    import { crossPath, pictureScale, placeMarkers } from '../../shared/scale';
    import type { Verdict } from '../limits';
    import type { RateLimit } from '../ratelimit';
    import Flow from './Flow.svelte';
    import { interpolateClamped, layoutAxis, layoutFlow } from './layout';
    import { buildTrack, busiestWindow, forwardedRequests, rejectedRequests, stackNearbyTimes } from './requests';

    type Props = Pick<
        PictureProps<RateLimit>,
        'state' | 'at' | 'width' | 'height' | 'attempt' | 'sandbox' | 'cluster' | 'beads' | 'onbead'
    >;
    let { state: s, at, width, height, attempt, sandbox, cluster, beads, onbead }: Props = $props();

    const usualDelayNs = 1e8; // The sandbox adds this delay itself, so that requests can be seen on their way.
    const togetherNs = 6e7;

    const scale = $derived(pictureScale(width, height));
    const { font, unit, page } = $derived(scale);
    const track = $derived(
        (['bucket', 'leaky', 'window', 'fixed'] as const).flatMap((kind) => buildTrack(kind, s, s, undefined) ?? [])[0],
    );
    const link = $derived(cluster && track && linkState(cluster, 1, track.node));
    const faultyLink = $derived(!!link && (link.cut || link.delayNs > usualDelayNs || link.loss > 0));
    const flowParts = $derived(
        new Set(['sandbox', 'name', 'refill', 'capacity', 'axis', faultyLink ? 'faulty-link' : '']),
    );
    const queues = $derived(track?.limiter === 'leaky');
    const { period = 1e9 } = $derived({ ...track?.lane.rule });
    const seconds = $derived(isNarrow(width) ? 4 : 8);
    const since = $derived(at - seconds * 1e9);
    const deliveries = $derived(
        s.deliveries.filter(({ verdict, lostAt }) => (lostAt || (verdict ? leftAt(verdict) : at)) >= since),
    );
    const requests = $derived(deliveries.flatMap((one) => one.verdict ?? []));
    const pending = $derived(deliveries.filter((one) => !one.verdict && !one.lostAt));
    const lostAt = (request: Verdict): number => deliveries.find((one) => one.verdict === request)?.lostAt ?? 0;
    // A restarted limiter knows nothing about earlier requests.
    const lastSecond = $derived(track?.lane.verdicts.filter((v) => !lostAt(v) && leftAt(v) > at - period) ?? []);
    const passed = $derived(forwardedRequests(requests, at).map((v) => v.out));
    const columns = $derived(stackNearbyTimes(passed, togetherNs));
    // Each peak covers exactly one attempt, including any part that has scrolled away, so that it equals the attempt's row.
    const peaks = $derived.by(() => {
        const decided = s.deliveries.flatMap((one) => one.verdict ?? []);
        const times = forwardedRequests(decided, at).map((v) => v.out);
        return [...(sandbox?.earlier.slice(-1) ?? []), ...(attempt?.value ? [attempt] : [])]
            .map(({ fromNs, toNs }) => times.filter((ns) => ns >= fromNs && (!toNs || ns <= toNs)))
            .map((during) => busiestWindow(during, period))
            .filter(({ count, from }) => count >= (track?.lane.rule.count ?? 1) && from >= since)
            .filter(({ from }, i, all) => from + period < (all[i + 1]?.from ?? Infinity));
    });

    /** Returns when a request left the limiter, or the displayed time if it is still queued. */
    function leftAt(request: Verdict): number {
        return request.fate === 'rej' ? request.at : request.out || at;
    }

    // A phone's controls can cover the bottom of the picture, so the chart with the result comes first there.
    const isChartFirst = $derived(isNarrow(width));
    const chartBottom = $derived(page.y + page.h * (isChartFirst ? 0.42 : 1));
    const flow = $derived(
        layoutFlow({ ...page, y: (isChartFirst ? chartBottom : page.y) + 4 * unit, h: page.h * 0.55 }, scale, queues),
    );
    const axis = $derived.by(() => {
        const y = isChartFirst ? page.y : flow.gate.y + 46 * unit;
        const box = { ...page, y, h: chartBottom - font * 1.3 - y };
        const rows = Math.max(11, ...columns.map(({ row }) => row + 1));
        return layoutAxis(box, since, at + 1e8, rows, 3, Math.min(17 * unit, page.w / seconds / 7), scale);
    });
    const { x, r } = $derived(axis);
    const rowY = (row: number): number => axis.y - r * (1.3 + 2.2 * row);
    const rejections = $derived(
        stackNearbyTimes(
            rejectedRequests(requests, at).map((v) => v.at),
            togetherNs,
        ).filter((mark, i, all) => all[i + 1]?.ns !== mark.ns),
    );
    const delayed = $derived(requests.filter((v) => v.fate === 'shp' && v.at <= at));

    function markerPosition(bead: Bead): Point {
        const { machine, client, server, inlet } = flow;
        if (bead.at === 'client') return { x: client.x, y: client.y };
        const peak = peaks.at(-1);
        if (bead.at === 'busiest' && peak) return { x: x(peak.from) - r * 1.2 - font, y: axis.top + font };
        if (bead.at === 'server' || bead.at === 'busiest') return { x: server.x, y: server.y };
        if (bead.at === 'link') return { x: client.x + client.w + 22, y: inlet.y - 18 };
        if (bead.at === 'rejected') return { x: x(bead.ns) - r - font * 2.2, y: axis.y + r * 2 };
        return { x: machine.x + (queues ? machine.w * 0.18 : 0) - 18, y: machine.y + machine.h * 0.6 };
    }
</script>

{#if track}
    {@const from = { x: flow.client.x + flow.client.w, y: flow.inlet.y }}
    {@const middle = (from.x + flow.machine.x) / 2}
    <Link a={1} b={track.node} {from} to={flow.inlet} {cluster} labelAt={{ x: middle + 14, y: from.y - 12 }} />
    <Flow
        track={{ ...track, requests: lastSecond }}
        stopped={processLabel(s.gateways[track.node])}
        burst={{ key: '', at: 0, from: 0, to: 0, boundary: 0, event: 0 }}
        {flow}
        {scale}
        {at}
        show={flowParts}
    />
    {#each [{ node: 1, box: flow.client }, { node: track.node, box: flow.machine }] as { node, box } (node)}
        {@const fault = processLabel(s.gateways[node])}
        <rect
            data-anchor={node}
            x={box.x}
            y={box.y}
            width={box.w}
            height={box.h}
            fill="var(--bg-1)"
            stroke="var(--bg-1)"
            stroke-width="4"
            opacity={fault ? 0.6 : 0}
        />
    {/each}
    <text
        class="rejected"
        x={flow.client.x + flow.client.w / 2}
        y={flow.client.y - font * 0.7}
        font-size={font}
        text-anchor="middle">{processLabel(s.gateways[1])}</text
    >

    {#each pending as { send, sentAt } (send)}
        {@const spot = interpolateClamped(from, flow.inlet, (at - sentAt) / Math.max(1, link?.delayNs ?? 0))}
        <circle class="arrival" cx={spot.x} cy={spot.y} r={flow.r} />
    {/each}

    <g font-size={font}>
        {#each peaks as peak, i (i)}
            {@const left = x(peak.from) - r * 1.2}
            <rect
                class="interval"
                x={left}
                y={axis.top}
                width={x(peak.from + period) - x(peak.from)}
                height={axis.y - axis.top}
                rx="3"
            />
            <text class="strong" x={Math.min(left, width - font * 4.5)} y={axis.top - font * 0.45}
                >{peak.count} in 1 s</text
            >
        {/each}
        {#each { length: track.limiter === 'fixed' ? seconds : 0 }, i (i)}
            {@const reset = (Math.floor(at / period) - i) * period}
            {#if reset > (track.lane.verdicts[0]?.at ?? at)}<path
                    class="outline"
                    d="M{x(reset)} {axis.top}V{axis.y}"
                />{/if}
        {/each}
        <path class="wire" d="M{page.x} {axis.y}h{page.w}" />
        <g font-size={font - 1} transform="translate(0 {chartBottom - 2})">
            <text class="soft" x={page.x}>{seconds} s ago</text>
            <text x={page.x + page.w / 2} text-anchor="middle">
                <tspan class="accepted">●</tspan> forwarded
                <tspan class="rejected" dx={font}>×</tspan> rejected
                {#if delayed.length > 0}<tspan class="accepted" dx={font}>- -</tspan> queued{/if}
            </text>
            <text class="soft" x={page.x + page.w} text-anchor="end">now</text>
        </g>
        {#each delayed as request (request.event)}
            {@const [start, end] = [x(request.at), x(lostAt(request) || leftAt(request))]}
            {@const y = rowY(1 + Math.min(9, (3 * request.wait) / period))}
            <path class="waiting" d="M{start} {y}H{end}{request.out ? `V${rowY(0)}` : ''}" opacity="0.6" />
            <circle class="arrival" cx={start} cy={y} r={r * 0.35} />
            {#if lostAt(request)}<path class="cross" d={crossPath({ x: end, y }, r * 0.3)} />{/if}
        {/each}
        {#each columns as { ns, row }, i (i)}<circle class="request" cx={x(ns)} cy={rowY(row)} {r} />{/each}
        {#each rejections as { ns, row }, i (i)}
            <path class="cross" d={crossPath({ x: x(ns), y: axis.y + r * 2 }, r * 0.65)} />
            {#if row > 0}<text class="rejected" x={x(ns)} y={axis.y + r * 2.8 + font * 0.8} text-anchor="middle"
                    >{row + 1}</text
                >{/if}
        {/each}
    </g>
    {#each placeMarkers(width, height, beads, markerPosition) as marker (marker.bead.n)}
        <Numeral {...marker} r={isNarrow(width) ? 10.5 : 13} {onbead} />
    {/each}
{:else}
    <text x={width / 2} y={height / 2} text-anchor="middle"
        >{s.gateways[2]?.rule ? 'Open Details to see this algorithm.' : ''}</text
    >
{/if}
