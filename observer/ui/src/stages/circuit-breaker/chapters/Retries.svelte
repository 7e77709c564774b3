<!-- Draws the trace of one purchase. Each call is a bar on its service's lane, below the call that caused it. -->
<script module lang="ts">
    export const parts = ['backoff'];
</script>

<script lang="ts">
    import { many } from '../../../model/format';
    import type { PictureProps } from '../../../walk/picture';
    import {
        Outcome,
        State,
        type Left,
        type Seated,
        type Stopped,
        type TriesAgain,
    } from '../../../wire/gen/breaker_pb';
    import { eventsOf, type Logged } from '../../shared/event-log';
    import { roundDuration } from '../../shared/labels';
    import { Lanes } from '../../shared/sketch/lanes';
    import { drawCross } from '../../shared/sketch/shapes';
    import {
        bottom,
        center,
        inset,
        right,
        sliceColumns,
        sliceRows,
        titleStyle,
        type Box,
        type Sketch,
    } from '../../shared/sketch/sketch';
    import Sketched from '../../shared/sketch/Sketched.svelte';
    import { chainServices, serviceNames, type Chains } from '../breaker';

    const props: PictureProps<Logged<Chains>> = $props();
    const { state: run, at } = $derived(props);

    const chains = $derived([0, 1].filter((chain) => props.show.has(chain === 0 ? 'plain' : 'protected')));
    const started = $derived(eventsOf<Seated>(run.eventLog, 'breaker.Seated'));
    const fromNs = $derived(started.find((one) => one.number === started.at(-1)?.number)?.ns ?? at);
    const final = $derived((props.end?.()?.state ?? run).eventLog);
    const spanNs = $derived(Math.max(0.45e9, (final.events.at(-1)?.ns ?? 0) - fromNs) * 1.01);
    const isAt =
        (node: number) =>
        (one: { node: number; ns: number }): boolean =>
            one.node === node && one.ns >= fromNs;

    function drawCalls(s: Sketch, lanes: Lanes, node: number, isDatabase: boolean): void {
        const calls = started.filter(isAt(node));
        const results = eventsOf<Left>(run.eventLog, 'breaker.Left').filter(isAt(node));
        calls.forEach((call, i) => {
            const result = results[i];
            const tone = !result ? 'blue' : result.outcome === Outcome.ANSWERED ? 'green' : 'fault';
            const bar = lanes.period(node, call.ns, result?.ns ?? at, Math.min(s.font * 1.3, lanes.pitch * 0.42));
            s.rect(bar, { tone, fill: isDatabase ? 0.8 : 0.2, stroke: isDatabase ? 0 : 1.2, opaque: true });
            if (!result) return;
            const { x, y } = center(bar);
            if (!isDatabase) {
                if (bar.width > s.font * 3)
                    s.text(right(bar) - 4, y, tone === 'green' ? 'OK' : 'error', { tone, size: 0.8, align: 'end' });
            } else if (tone === 'fault') drawCross(s, { x, y: bottom(bar) + s.font * 0.5 }, s.font * 0.2);
            else s.text(x, bottom(bar) + s.font * 0.6, 'OK', { tone, size: 0.8 });
        });
        s.text(right(s.area), lanes.point(node, 0).y, many(calls.length, 'call'), {
            tone: 'ink',
            align: 'end',
            bold: isDatabase,
        });
    }

    function drawBackoffs(s: Sketch, lanes: Lanes, node: number): void {
        for (const { ns, waitNs } of eventsOf<TriesAgain>(run.eventLog, 'breaker.TriesAgain').filter(isAt(node))) {
            if (waitNs === 0n) continue;
            const period = lanes.period(node, ns, ns + Number(waitNs), s.font * 1.2);
            const box = { ...period, y: period.y + lanes.pitch / 2 };
            const wordings = [
                `waits ${roundDuration(Number(waitNs))}`,
                roundDuration(Number(waitNs)),
                `${Number(waitNs) / 1e6}`,
            ];
            s.chip(box, wordings.find((text) => s.textWidth(text, { size: 0.8 }) < box.width) ?? '', 'orange', {
                size: 0.8,
            });
            s.subject('backoff', box);
        }
    }

    function drawBreaker(s: Sketch, lanes: Lanes, box: Box): void {
        const { circuit, node = 0 } = chainServices(run, 1)[2] ?? {};
        if (!circuit) return;
        const isOpen = circuit.state === State.OPEN;
        const cells = sliceColumns(box, 0.52, 1);
        s.text(box.x, center(box).y, `Breaker ${isOpen ? 'open' : 'closed'}, last ${circuit.window} calls:`, {
            align: 'start',
            tone: isOpen ? 'fault' : 'ink',
        });
        for (let i = 0; i < circuit.window; i++) {
            const [cell, result] = [
                sliceColumns(cells, i / circuit.window, (i + 0.88) / circuit.window),
                circuit.results[i],
            ];
            s.chip(cell, !result ? '' : result.good ? '✓' : '✗', !result ? 'faint' : result.good ? 'green' : 'fault');
        }
        s.subject('breaker', box);
        for (const { ns } of eventsOf<Stopped>(run.eventLog, 'breaker.Stopped').filter(isAt(node))) {
            const { x, y } = lanes.point(node, ns);
            s.path(`M${x} ${y}v${lanes.pitch * 0.75}m-7 0h14`, { tone: 'fault', stroke: 3 });
            s.text(x + 8, y + lanes.pitch / 2, 'rejected', {
                tone: 'fault',
                align: 'start',
                size: 0.9,
            });
        }
    }

    function drawChain(s: Sketch, chain: number, box: Box): Lanes {
        const services = chainServices(run, chain).map(({ node }, i) => ({ node, name: serviceNames[i] ?? '' }));
        const area = inset(box, s.font * 1.4, s.font * 4.2, 0, 0);
        const lanes = new Lanes(s, area, services, fromNs, spanNs);
        const title =
            chain === 0
                ? 'Immediate retries in every service'
                : chains.length > 1
                  ? 'With backoff, and a breaker at inventory'
                  : 'The calls of one purchase';
        s.text(box.x, box.y + s.font * 0.7, title, { ...titleStyle, align: 'start' });
        for (const flight of props.asking ? [] : run.eventLog.flights)
            if (flight.sent >= fromNs && lanes.connects(flight))
                s.line(lanes.route(flight, at, final.flights), {
                    tone: flight.from < flight.to ? 'blue' : 'faint',
                    stroke: s.small ? 0.8 : 1.5,
                });
        services.forEach(({ node }, i) => {
            const isDatabase = i === services.length - 1;
            const lane = lanes.period(node, fromNs, fromNs + spanNs, Math.min(s.font * 2.4, lanes.pitch * 0.6));
            if (props.asking)
                return s.chip(
                    lane,
                    isDatabase ? 'will fail every call' : 'makes up to 3 attempts per call',
                    isDatabase ? 'fault' : 'blue',
                );
            drawCalls(s, lanes, node, isDatabase);
            drawBackoffs(s, lanes, node);
            s.subject(isDatabase ? 'database' : (serviceNames[i] ?? ''), {
                ...lane,
                y: lane.y + (isDatabase ? 7 : 0),
                x: box.x,
                width: box.width,
            });
        });
        return lanes;
    }

    function draw(s: Sketch): void {
        const area = inset(s.area, 0, 0, s.font * (chains.length > 1 ? 4 : 1.6), 0);
        const lanes = chains
            .map((chain, i) => drawChain(s, chain, sliceRows(area, i / chains.length, (i + 0.97) / chains.length)))
            .at(-1);
        if (!props.asking) lanes?.axis(s.small && spanNs > 1e9 ? 5e8 : 2e8, s.font * 0.4);
        if (lanes && chains.length > 1)
            drawBreaker(s, lanes, { ...s.area, y: bottom(s.area) - s.font * 1.7, height: s.font * 1.5 });
    }
</script>

<Sketched {props} {draw} />
