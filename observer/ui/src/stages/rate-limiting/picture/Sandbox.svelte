<!-- Draws the sandbox's limiter, and below it the fate of each request on a time axis. -->
<script lang="ts">
    import { duration, many } from '../../../model/format';
    import Numeral from '../../../walk/Numeral.svelte';
    import type { Bead, PictureProps } from '../../../walk/picture';
    import { processLabel } from '../../shared/cluster';
    import { isNarrow, type Point } from '../../shared/geometry';
    import { crossPath, pictureScale, placeMarkers } from '../../shared/scale';
    import type { RateLimit } from '../ratelimit';
    import Flow from './Flow.svelte';
    import { layoutAxis, layoutFlow } from './layout';
    import { buildTrack, busiestWindow, forwardedRequests, rejectedRequests, stackNearbyTimes } from './requests';

    type Props = Pick<PictureProps<RateLimit>, 'state' | 'at' | 'width' | 'height' | 'attempt' | 'beads' | 'onbead'>;
    let { state: s, at, width, height, attempt, beads, onbead }: Props = $props();

    // The traffic of the lab's action, which is previewed until a request arrives.
    const planned = { burst: 10, steady: 10, gapNs: 1e8 };
    const flowParts = new Set(['name', 'refill', 'capacity', 'axis']);
    const togetherNs = 7e7;

    const scale = $derived(pictureScale(width, height));
    const { font, unit, page } = $derived(scale);
    const track = $derived.by(() => {
        const found = (['bucket', 'leaky', 'window'] as const).flatMap(
            (kind) => buildTrack(kind, s, s, undefined) ?? [],
        )[0];
        const fromNs = attempt?.fromNs ?? 0;
        return found && { ...found, requests: found.lane.verdicts.filter((v) => v.number > 0 && v.at >= fromNs) };
    });
    const queues = $derived(track?.limiter === 'leaky');
    const { period = 1e9, count = 1, burst: capacity = 0 } = $derived({ ...track?.lane.rule });
    const span = $derived(1.15e9 + (queues ? (Math.min(15, capacity) * period) / count : 0));
    // Outside an attempt, the axis starts again whenever a request falls beyond its end.
    const since = $derived.by(() => {
        const times = track?.requests.map((v) => v.at) ?? [];
        return attempt?.value
            ? (times[0] ?? 0)
            : times.reduce((start, ns) => (ns - start > span ? ns : start), times[0] ?? 0);
    });
    const requests = $derived(track?.requests.filter((v) => v.at >= since) ?? []);
    const length = $derived(Math.max(span, ...requests.map((v) => (Math.max(v.at, v.out) - since) * 1.03)));

    const flow = $derived(layoutFlow({ ...page, y: page.y + 4 * unit, h: page.h * 0.55 }, scale, queues));
    const axis = $derived.by(() => {
        const y = flow.gate.y + 46 * unit;
        const box = { ...page, y, h: page.y + page.h - font * 1.3 - y };
        return layoutAxis(box, since - length * 0.04, since + length, planned.burst, 2, 17 * unit, scale);
    });
    const { x, r } = $derived(axis);
    const rowY = (row: number): number => axis.y - r * (1.3 + 2.2 * row);
    const passed = $derived(forwardedRequests(requests, at).map((v) => v.out));
    const busiest = $derived(busiestWindow(passed, period));
    const rejections = $derived(
        stackNearbyTimes(
            rejectedRequests(requests, at).map((v) => (v.at - since < togetherNs ? since : v.at)),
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
    const tickNs = $derived(length > 2.5e9 ? Math.ceil(length / 6e9) * 1e9 : length > 1.3e9 ? 5e8 : 2e8);

    function markerPosition(bead: Bead): Point {
        const { machine, rejects } = flow;
        if (bead.at === 'burst') return { x: x(since) + r + 20, y: axis.top + 18 };
        if (bead.at === 'busiest') return { x: x(busiest.from) + font * 19.6, y: axis.top - font * 0.85 };
        if (bead.at === 'rejected') return { x: rejects.x + flow.r * 1.8 + font * 6.2, y: rejects.y };
        return { x: machine.x - 18, y: machine.y + machine.h * 0.6 };
    }
</script>

{#if track}
    <Flow
        {track}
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
            opacity={fault ? 0.85 : 0}
        />
        <text
            class="rejected"
            x={box.x + box.w / 2}
            y={box.y + box.h / 2 + font * 0.35}
            font-size={font}
            text-anchor="middle">{fault}</text
        >
    {/each}
    <path data-link="1 {track.node}" d="M{flow.client.x + flow.client.w} {flow.inlet.y}H{flow.inlet.x}" />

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
            <text x={Math.min(left, width - font * 20)} y={axis.top - font * 0.45}
                ><tspan class="strong" font-size={font * 1.35}>{busiest.count}</tspan> reached the server in the busiest second</text
            >
        {:else if !attempt?.value && requests.length === 0}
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
            {@const [from, to] = [x(request.at), x(request.out || at)]}
            <path
                class={request === slowest ? 'message' : 'waiting'}
                d="M{from} {waitY(i)}H{to}{request.out ? `V${rowY(0)}` : ''}"
                opacity={request === slowest ? 1 : 0.55}
            />
            <circle class="arrival" cx={from} cy={waitY(i)} r={r * 0.35} />
        {/each}
        {#if track.limiter === 'bucket' && beads.length > 0}
            {@const saved = passed.filter((ns) => ns - since < togetherNs).length}
            {@const empty = rejections.find(({ ns }) => ns > since)?.ns}
            <text class="note" x={x(since) + r + 40} y={axis.top + 18 + font * 0.35}
                >the burst: {many(saved, 'saved token')}</text
            >
            {#if empty}
                {@const right = x(requests.at(-1)?.at ?? empty) + r}
                <path class="message" d="M{x(empty) - r} {rowY(1) + r * 0.6}v{-r * 0.7}H{right}v{r * 0.7}" />
                <text class="note" x={x(since + period) - r * 2} y={rowY(1) - font * 0.6} text-anchor="end"
                    >afterward: limited by the refill rate</text
                >
            {/if}
        {/if}
        {#if slowest}
            <text
                class="note halo"
                x={Math.max(x(slowest.out), page.x + font * 12)}
                y={waitY(delayed.length - 1) - font * 0.45}
                text-anchor="end">longest wait: {Number(((slowest.out - slowest.at) / 1e9).toFixed(1))} s</text
            >
        {/if}
        {#each stackNearbyTimes(passed, togetherNs) as { ns, row }, i (i)}<circle
                class="request"
                cx={x(ns)}
                cy={rowY(row)}
                {r}
            />{/each}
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
