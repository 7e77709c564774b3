<!-- Draws the sandbox's limiter, and below it the fate of each request on a time axis. -->
<script lang="ts">
    import { duration, many } from '../../../model/format';
    import Numeral from '../../../walk/Numeral.svelte';
    import type { Bead, PictureProps } from '../../../walk/picture';
    import { linkState, processLabel } from '../../shared/cluster';
    import { isNarrow, type Point } from '../../shared/geometry';
    import Link from '../../shared/Link.svelte';
    import { crossPath, pictureScale, placeMarkers } from '../../shared/scale';
    import type { Delivery } from '../deliveries';
    import type { Verdict } from '../limits';
    import type { RateLimit } from '../ratelimit';
    import Flow from './Flow.svelte';
    import { layoutAxis, layoutFlow } from './layout';
    import { buildTrack, busiestWindow, forwardedRequests, rejectedRequests, stackNearbyTimes } from './requests';

    type Props = Pick<
        PictureProps<RateLimit>,
        'state' | 'at' | 'width' | 'height' | 'attempt' | 'cluster' | 'beads' | 'onbead'
    >;
    let { state: s, at, width, height, attempt, cluster, beads, onbead }: Props = $props();

    // The traffic of the lab's action, which is previewed until a request arrives.
    const planned = { burst: 10, steady: 10, gapNs: 1e8 };
    const togetherNs = 7e7;

    const scale = $derived(pictureScale(width, height));
    const { font, unit, page } = $derived(scale);
    const track = $derived(
        (['bucket', 'leaky', 'window'] as const).flatMap((kind) => buildTrack(kind, s, s, undefined) ?? [])[0],
    );
    const link = $derived(cluster && track && linkState(cluster, 1, track.node));
    const faultyLink = $derived(!!link && (link.cut || link.delayNs > 0 || link.loss > 0));
    const flowParts = $derived(
        new Set(['sandbox', 'name', 'refill', 'capacity', 'axis', faultyLink ? 'faulty-link' : '']),
    );
    // Between attempts, a request that waited for a repair is drawn at the time of its arrival.
    const timeOf = (one: Delivery): number => (attempt?.value ? one.sentAt : (one.verdict?.at ?? one.sentAt));
    const recent = $derived(s.deliveries.filter((one) => timeOf(one) >= (attempt?.fromNs ?? 0)));
    const queues = $derived(track?.limiter === 'leaky');
    const { period = 1e9, count = 1, burst: capacity = 0 } = $derived({ ...track?.lane.rule });
    const span = $derived(1.15e9 + (queues ? (Math.min(15, capacity) * period) / count : 0));
    // Outside an attempt, the axis starts again whenever a request falls beyond its end.
    const since = $derived.by(() => {
        const times = recent.map(timeOf);
        return attempt?.value
            ? (times[0] ?? 0)
            : times.reduce((start, ns) => (ns - start > span ? ns : start), times[0] ?? 0);
    });
    const deliveries = $derived(recent.filter((one) => timeOf(one) >= since));
    const requests = $derived(deliveries.flatMap((one) => one.verdict ?? []));
    const unchecked = $derived(deliveries.filter((one) => !one.verdict));
    const lostAt = (request: Verdict): number => deliveries.find((one) => one.verdict === request)?.lostAt ?? 0;
    const shortfall = $derived(
        Object.entries({
            lost: unchecked.filter((one) => one.lostAt > 0).length,
            'not yet received': unchecked.filter((one) => one.lostAt === 0 && at - one.sentAt > togetherNs).length,
            'lost from the queue': requests.filter(lostAt).length,
        }).filter(([, n]) => n > 0),
    );
    const firstAt = $derived(requests[0]?.at ?? since);
    const passed = $derived(forwardedRequests(requests, at).map((v) => v.out));
    // A stack of dots means "at once", so it must not swallow a queue's evenly spaced releases.
    const columns = $derived(stackNearbyTimes(passed, queues ? period / count / 4 : togetherNs));
    const busiest = $derived(busiestWindow(passed, period));
    const lastNs = $derived(Math.max(busiest.from + period, ...requests.flatMap((v) => [v.at, v.out])));
    const length = $derived(Math.max(span, (lastNs - since) * 1.03));

    const flow = $derived(layoutFlow({ ...page, y: page.y + 4 * unit, h: page.h * 0.55 }, scale, queues));
    const axis = $derived.by(() => {
        const y = flow.gate.y + 46 * unit;
        const box = { ...page, y, h: page.y + page.h - font * 1.3 - y };
        return layoutAxis(
            box,
            since - length * 0.04,
            since + length,
            Math.max(planned.burst, ...columns.map(({ row }) => row + 1)),
            2,
            17 * unit,
            scale,
        );
    });
    const { x, r } = $derived(axis);
    const rowY = (row: number): number => axis.y - r * (1.3 + 2.2 * row);
    const rejections = $derived(
        stackNearbyTimes(
            rejectedRequests(requests, at).map((v) => (v.at - firstAt < togetherNs ? firstAt : v.at)),
            togetherNs,
        ).filter((mark, i, all) => all[i + 1]?.ns !== mark.ns),
    );
    const delayed = $derived(requests.filter((v) => v.fate === 'shp' && v.at <= at));
    const slowest = $derived(
        forwardedRequests(delayed, at)
            .sort((a, b) => a.out - a.at - (b.out - b.at))
            .at(-1),
    );
    const waitY = (i: number): number => rowY(1.3 + (7.4 * i) / Math.max(12, delayed.length));
    const saved = $derived(passed.filter((ns) => ns - firstAt < togetherNs).length);
    // Requests that were held up arrive together, and then the capacity limits them instead of the refill rate.
    const arrivesSteadily = $derived(requests.every((v, i) => v.at - (requests[i - 1] ?? v).at < 3 * planned.gapNs));
    const busiestLabelX = $derived(Math.max(0, Math.min(x(busiest.from) - r * 1.6, width - font * 22.5)));
    const burstY = $derived(rowY(Math.max(3.5, saved - 1.2)));
    const tickNs = $derived(length > 2.5e9 ? Math.ceil(length / 6e9) * 1e9 : length > 1.3e9 ? 5e8 : 2e8);

    function markerPosition(bead: Bead): Point {
        const { machine, rejects, client, server, inlet } = flow;
        if (bead.at === 'client') return { x: client.x, y: client.y };
        if (bead.at === 'server') return { x: server.x, y: server.y };
        if (bead.at === 'link') return { x: client.x + client.w + 22, y: inlet.y - 18 };
        if (bead.at === 'burst')
            return queues ? { x: x(firstAt) - 18, y: waitY(1) } : { x: x(firstAt) + r + 20, y: burstY };
        if (bead.at === 'busiest') return { x: busiestLabelX + font * 19.6 + r * 1.6, y: axis.top - font * 0.85 };
        if (bead.at === 'rejected') return { x: rejects.x + flow.r * 1.8 + font * 6.2, y: rejects.y };
        return { x: machine.x + (queues ? machine.w * 0.18 : 0) - 18, y: machine.y + machine.h * 0.6 };
    }
</script>

{#if track}
    {@const from = { x: flow.client.x + flow.client.w, y: flow.inlet.y }}
    {@const middle = (from.x + flow.machine.x) / 2}
    <Link a={1} b={track.node} {from} to={flow.inlet} {cluster} labelAt={{ x: middle + 14, y: from.y - 12 }} />
    {#each shortfall as [words, n], i (words)}
        <text class="rejected" x={from.x + 10} y={from.y + font * (1.5 + 1.2 * i)} font-size={font}>{n} {words}</text>
    {/each}
    <Flow
        track={{ ...track, requests: requests.filter((v) => !lostAt(v)) }}
        stopped={processLabel(s.gateways[track.node])}
        burst={requests.length > 0 ? { key: '', at: since, from: 0, to: 0, boundary: 0, event: 0 } : undefined}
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

    <g font-size={font}>
        {#if busiest.count > 0}
            {@const left = x(busiest.from) - r * 1.6}
            <rect
                class="interval"
                x={left}
                y={axis.top}
                width={x(busiest.from + period) - r * 1.2 - left}
                height={axis.y - axis.top}
                rx="3"
            />
            <text x={busiestLabelX} y={axis.top - font * 0.45}
                ><tspan class="strong" font-size={font * 1.35}>{busiest.count}</tspan> reached the server in the busiest second</text
            >
        {:else if !attempt?.value && deliveries.length === 0}
            {#each { length: planned.burst }, i (i)}<circle class="waiting" cx={x(0)} cy={rowY(i)} {r} />{/each}
            {#each { length: planned.steady }, i (i)}<circle
                    class="waiting"
                    cx={x((i + 1.5) * planned.gapNs)}
                    cy={rowY(0)}
                    {r}
                />{/each}
            <text x={x(0) + r * 3} y={rowY(planned.burst - 1) + font * 0.35}
                >The client will send {planned.burst} requests at once,</text
            >
            <text x={x(1.5 * planned.gapNs) - r} y={rowY(1) - font * 0.4}
                >and then one request every {duration(planned.gapNs)}.</text
            >
        {/if}
        <path class="wire" d="M{page.x} {axis.y}h{page.w}" />
        {#each { length: Math.floor(length / tickNs) + 1 }, i (i)}
            <text
                class="soft"
                x={x(since + i * tickNs)}
                y={page.y + page.h - 2}
                font-size={font - 1}
                text-anchor="middle">{(i * tickNs) / 1e9} s</text
            >
        {/each}
        {#each delayed as request, i (request.event)}
            {@const [from, to] = [x(request.at), x(request.out || lostAt(request) || at)]}
            <path
                class={request === slowest ? 'message' : 'waiting'}
                d="M{from} {waitY(i)}H{to}{request.out ? `V${rowY(0)}` : ''}"
                opacity={request === slowest ? 1 : 0.55}
            />
            <circle class="arrival" cx={from} cy={waitY(i)} r={r * 0.35} />
            {#if lostAt(request)}<path class="cross" d={crossPath({ x: to, y: waitY(i) }, r * 0.3)} />{/if}
        {/each}
        {#each stackNearbyTimes( unchecked.map((one) => one.sentAt), togetherNs ) as { ns, row }, i (i)}
            <circle
                class="outline"
                style:stroke={unchecked[i]?.lostAt ? 'var(--fault)' : undefined}
                cx={x(ns)}
                cy={rowY(row)}
                {r}
            />
        {/each}
        {#if !isNarrow(width) && (delayed.length > 0 || (unchecked.length > 0 && shortfall.length > 0))}
            <text class="soft" x={page.x + page.w} y={axis.top - font * 0.45} font-size={font - 3} text-anchor="end"
                >{busiest.from - since > length / 5
                    ? ''
                    : delayed.length > 0
                      ? 'Each line is one request’s time in the queue.'
                      : 'A dashed circle is a request that has not arrived.'}</text
            >
        {/if}
        {#if track.limiter === 'bucket' && beads.length > 0 && saved > 0}
            {@const empty = rejections.find(({ ns }) => ns > firstAt)?.ns}
            {@const left = x(firstAt) + r + 40}
            {#if left + font * 10 < width}
                <text class="note" x={left} y={burstY + font * 0.35}
                    >{many(saved, 'token')} spent{saved > 1 ? ' at once' : ''}</text
                >
            {/if}
            {@const right = x(requests.at(-1)?.at ?? firstAt) + r}
            {@const labelEnd = Math.min(right, x(firstAt + period) - r * 2)}
            {#if empty && arrivesSteadily && labelEnd - font * 15 > x(firstAt) + r}
                <path class="message" d="M{x(empty) - r} {rowY(1) + r * 0.6}v{-r * 0.7}H{right}v{r * 0.7}" />
                <text class="note" x={labelEnd} y={rowY(1) - font * 0.6} text-anchor="end"
                    >afterward: limited by the refill rate</text
                >
            {/if}
        {/if}
        {#if slowest}
            <text
                class="note halo"
                x={Math.max(x(slowest.out), page.x + font * 14)}
                y={waitY(delayed.length - 1) - font * 0.45}
                text-anchor="end"
                >longest wait{delayed.some((v) => !v.out) ? ' so far' : ''}: {Number(
                    ((slowest.out - slowest.at) / 1e9).toFixed(1),
                )} s</text
            >
        {/if}
        {#each columns as { ns, row }, i (i)}<circle class="request" cx={x(ns)} cy={rowY(row)} {r} />{/each}
        {#each rejections as { ns, row }, i (i)}
            <path class="cross" d={crossPath({ x: x(ns), y: axis.y + r * 2 }, r * 0.65)} />
            {#if row > 0}<text class="rejected" x={x(ns) - r * 1.3} y={axis.y + r * 2 + font * 0.35} text-anchor="end"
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
