<!-- Draws the design problem's outage on one time axis: the frontend's threads, the breaker and the database. -->
<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import {
        Kind,
        Outcome,
        State,
        type Ended,
        type Left,
        type Seated,
        type Turned,
    } from '../../../wire/gen/breaker_pb';
    import { commandTimes, eventsOf, type Logged } from '../../shared/event-log';
    import { pictureScale } from '../../shared/scale';
    import { Lanes } from '../../shared/sketch/lanes';
    import { drawCross } from '../../shared/sketch/shapes';
    import { inset, sliceColumns, sliceRows, type Box, type Sketch, type Tone } from '../../shared/sketch/sketch';
    import Sketched from '../../shared/sketch/Sketched.svelte';
    import { chainServices, type Chains } from '../breaker';
    import { chainHeight, chainLayout } from '../picture/layout';
    import Services from '../picture/Services.svelte';

    const props: PictureProps<Logged<Chains>> = $props();
    const { state: run, at, width, height } = $derived(props);

    const rows = { views: 0, failures: 1, breaker: 2, calls: 3, database: 4 };
    const rowNames = ['page views', 'failures', 'breaker', 'DB calls', 'database'];
    const legend = [
        ['■ purchase', 'blue'],
        ['■ timed out', 'orange'],
        ['■ page view', 'green'],
        ['× rejected', 'fault'],
        ['| fail fast', 'violet'],
    ] as const;
    const scale = $derived(pictureScale(width, 300));
    const poolHeight = 52;
    const log = $derived(run.eventLog);
    const [frontend, , inventory, database] = $derived(chainServices(run, 0));
    // The problem's latency is normal for its database, so the chain must not mark it as a fault.
    const withUsualLatency = $derived(
        database ? { ...run, nodes: { ...run.nodes, [database.node]: { ...database, latencyMs: 0 } } } : run,
    );
    const seated = $derived(eventsOf<Seated>(log, 'breaker.Seated').filter(({ node }) => node === frontend?.node));
    const outageNs = $derived(commandTimes(log, 'pause')[0] ?? Infinity);
    const fromNs = $derived(seated[0]?.ns ?? at);
    const spanNs = $derived(Math.max(5e9, (props.end?.()?.at ?? at) - fromNs));

    function drawThreads(s: Sketch, box: Box): void {
        const count = frontend?.poolSize ?? 0;
        const threads = Array.from({ length: count }, (_, i) => ({ node: i + 1, name: '' }));
        const lanes = new Lanes(s, box, threads, fromNs, spanNs);
        const results = eventsOf<Left>(log, 'breaker.Left').filter(({ node }) => node === frontend?.node);
        [`${count} frontend`, 'threads'].forEach((line, i) =>
            s.text(box.x, box.y + box.height / 2 + (i - 0.5) * s.font, line, { align: 'start', size: 0.9 }),
        );
        for (const { number, kind, seat, ns } of seated) {
            const result = results.find((one) => one.number === number);
            if (result?.outcome === Outcome.NO_SEAT || result?.outcome === Outcome.STOPPED) continue;
            const tone = kind === Kind.LOOK ? 'green' : result?.outcome === Outcome.LATE ? 'orange' : 'blue';
            const period = lanes.period(seat, ns, result?.ns ?? at, lanes.pitch * 0.7);
            const wasHealthy = result?.outcome === Outcome.LATE && result.ns < outageNs;
            s.rect(period, wasHealthy ? { tone: 'fault', fill: 1, stroke: 3 } : { tone, fill: 0.55, stroke: 1 });
        }
    }

    function drawStates(s: Sketch, lanes: Lanes, row: number, states: (readonly [number, string, Tone])[]): void {
        states.forEach(([ns, name, tone], i) => {
            const box = lanes.period(row, ns, states[i + 1]?.[0] ?? at, lanes.pitch * 0.8);
            s.chip(box, s.textWidth(name, { size: 0.85 }) < box.width ? name : '', tone, { size: 0.85 });
        });
    }

    /** Circles the purchases that failed before the outage, which are easy to miss among the later ones. */
    function drawEarlyFailures(s: Sketch, lanes: Lanes): void {
        const failures = eventsOf<Ended>(log, 'breaker.Ended').filter(
            ({ kind, outcome, ns }) => kind === Kind.BUY && outcome !== Outcome.ANSWERED && ns < outageNs,
        );
        for (const { ns } of failures)
            s.circle(lanes.point(rows.failures, ns), s.font * 0.5, { tone: 'fault', stroke: 2 });
    }

    function drawOutcomes(s: Sketch, lanes: Lanes): void {
        const tick = (row: number, ns: number, tone: Tone): void =>
            s.rect(lanes.period(row, ns, ns, lanes.pitch * 0.6), { tone, fill: 1, stroke: 0 });
        for (const { kind, outcome, ns } of eventsOf<Ended>(log, 'breaker.Ended')) {
            if (outcome === Outcome.NO_SEAT)
                drawCross(
                    s,
                    lanes.point(kind === Kind.LOOK ? rows.views : rows.failures, ns),
                    kind === Kind.LOOK ? 6 : 2.5,
                );
            else if (kind === Kind.LOOK) tick(rows.views, ns, 'green');
            else if (outcome === Outcome.STOPPED) tick(rows.failures, ns, 'violet');
            else if (outcome === Outcome.LATE) tick(rows.failures, ns, 'orange');
        }
        for (const { to, sent } of log.flights) if (to === database?.node) tick(rows.calls, sent, 'blue');
    }

    function draw(s: Sketch): void {
        s.reserveTop(chainHeight(poolHeight, scale));
        const key = inset(s.reserveTop(s.font * 1.5), 0, 0, 0, width < 600 ? 0 : s.font * 5.2);
        const area = inset(s.area, 0, 0, s.font * 1.2);
        const lanes = new Lanes(
            s,
            sliceRows(area, 0.5, 1),
            rowNames.map((name, node) => ({ node, name })),
            fromNs,
            spanNs,
        );
        legend.forEach(([text, tone], i) =>
            s.text(sliceColumns(key, i * 0.212, 1).x, key.y + s.font / 2, text, { tone, align: 'start', size: 0.9 }),
        );
        drawThreads(s, sliceRows(area, 0, 0.48));
        lanes.axis(spanNs / lanes.box.width > 4e7 ? 5e9 : 2e9);
        if (seated.length === 0) return;
        drawOutcomes(s, lanes);
        drawEarlyFailures(s, lanes);
        drawStates(s, lanes, rows.breaker, [
            [fromNs, inventory?.circuit ? 'closed' : 'no breaker', 'faint'],
            ...eventsOf<Turned>(log, 'breaker.Turned').map(({ ns, state }): [number, string, Tone] =>
                state === State.OPEN
                    ? [ns, 'open', 'violet']
                    : state === State.HALF_OPEN
                      ? [ns, 'trials', 'accent']
                      : [ns, 'closed', 'faint'],
            ),
        ]);
        drawStates(s, lanes, rows.database, [
            [fromNs, 'healthy', 'green'],
            ...commandTimes(log, 'pause').map((ns) => [ns, 'hung', 'fault'] as const),
            ...commandTimes(log, 'resume').map((ns) => [ns, 'healthy', 'green'] as const),
        ]);
    }
</script>

<svg class="picture chains" {width} {height}>
    <Services
        state={withUsualLatency}
        chain={0}
        layout={chainLayout({ ...scale.page, y: 4 }, poolHeight, !!inventory?.circuit, scale)}
        {scale}
        {at}
        hasStopwatch={false}
    />
</svg>
<Sketched {props} {draw} />
