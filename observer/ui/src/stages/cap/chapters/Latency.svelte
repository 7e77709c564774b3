<!-- Draws the same requests in an AP and a CP cluster, as two space-time diagrams with one time scale. -->
<script module lang="ts">
    export const parts = ['ap-replicas', 'ap-read', 'cp-write', 'cp-read', 'reads'];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import { Way, type Kept, type Message } from '../../../wire/gen/cap_pb';
    import { eventsOf, type Logged, type LoggedFlight } from '../../shared/event-log';
    import { pointBetween } from '../../shared/geometry';
    import { roundDuration } from '../../shared/labels';
    import { Lanes } from '../../shared/sketch/lanes';
    import {
        bottom,
        center,
        inset,
        right,
        sliceRows,
        titleStyle,
        type Box,
        type Sketch,
        type Tone,
    } from '../../shared/sketch/sketch';
    import Sketched from '../../shared/sketch/Sketched.svelte';
    import type { Cap, ClientRequest, Store } from '../cap';
    import { describeMessage } from '../messages';

    const props: PictureProps<Logged<Cap>> = $props();
    const { state: run } = $derived(props);

    const utf8 = new TextDecoder();
    // The first write only sets the scene. The diagram starts with the second write, or else with the latest read.
    const write = $derived(run.requests.find((one) => one.isWrite && one.newest !== ''));
    const fromNs = $derived((write ?? run.requests.at(-1))?.startedAt ?? 0);
    const requests = $derived(run.requests.filter((one) => one.startedAt >= fromNs));
    const at = $derived(Math.max(fromNs, ...requests.map((one) => one.finishedAt || props.at)));
    const spanNs = $derived(Math.max(write ? 0.7e9 : 0.87e9, (at - fromNs) * 1.04));
    const toneOf = (value: string | undefined): Tone =>
        !value ? 'blue' : value === run.values[0] ? 'orange' : 'green';

    function drawValues(s: Sketch, lanes: Lanes, node: number): void {
        const versions = eventsOf<Kept>(run.eventLog, 'cap.Kept').filter((one) => one.node === node);
        versions.forEach(({ ns, value }, i) => {
            const period = lanes.period(node, ns, versions[i + 1]?.ns ?? at, s.font * 0.5);
            const tone = toneOf(utf8.decode(value));
            s.rect(period, { tone, fill: 0.4, stroke: 0 });
            if (i === versions.length - 1)
                s.text(right(lanes.box) + 6, center(period).y, utf8.decode(value), {
                    tone,
                    align: 'start',
                    bold: true,
                });
        });
    }

    function drawDistances(s: Sketch, lanes: Lanes, store: Store): void {
        const { flights } = (props.end?.()?.state ?? run).eventLog;
        const delayNs = Math.max(0, ...flights.map(({ sent, ended }) => ended - sent));
        for (const node of store.members.slice(1)) {
            const { x, y } = lanes.point(node, fromNs + spanNs / 2);
            s.path(`M${x - 4} ${y - 6}h8m-4 0v${12 - lanes.pitch}m-4 0h8`, { stroke: 1 });
            s.text(x + 10, y - lanes.pitch / 2, `${roundDuration(Math.round(delayNs / 5e7) * 5e7)} apart`, {
                align: 'start',
                size: 0.9,
            });
        }
    }

    function drawMessage(s: Sketch, lanes: Lanes, store: Store, flight: LoggedFlight): void {
        const message = flight.event.message as Message | undefined;
        const isInternal = store.members.includes(flight.from) && store.members.includes(flight.to);
        const details = isInternal && message ? describeMessage(message) : undefined;
        // An acknowledgment matters only to a replica that waits for a quorum.
        const isAck = isInternal && !details;
        if (isAck && (store.mode !== Way.SURE || flight.to !== store.members[0])) return;
        const tone = toneOf(details?.kind === 'replicate' ? details.value : undefined);
        const ends = lanes.message(flight, at, (props.end?.()?.state ?? run).eventLog.flights, { tone });
        if (!ends || !isInternal || Math.abs(flight.from - flight.to) < 2) return;
        const isReply = isAck || details?.reply;
        if (isReply && s.small && write) return;
        const label = !details
            ? 'ack'
            : details.kind === 'replicate'
              ? details.label
              : details.reply
                ? 'reply'
                : 'query';
        const spot = pointBetween(...ends, flight.ended ? (isReply ? 0.25 : 0.75) : 1);
        const style = { tone, size: 0.85, halo: true, bold: true };
        if (flight.ended) s.text(spot.x, spot.y, label, style);
        else if (tone !== 'blue') s.text(spot.x + 6, spot.y, `“${label}” is on its way`, { ...style, align: 'start' });
    }

    function drawRequest(s: Sketch, lanes: Lanes, request: ClientRequest, cluster: string): void {
        const { client, startedAt, finishedAt, isWrite, value, stale } = request;
        const bar = lanes.period(client, startedAt, finishedAt || at, s.font * 0.5);
        const action = isWrite ? `write “${value}”` : write && finishedAt ? `read “${value}”` : 'read';
        const took = roundDuration((finishedAt || at) - startedAt);
        const text = `${action}${stale ? ' (stale)' : ''}: ${finishedAt ? took : 'waiting'}`;
        const width = s.textWidth(text);
        const x = Math.min(bar.x, right(s.area) - width);
        s.rect(bar, { tone: stale ? 'fault' : 'blue', fill: 1, stroke: 0 });
        const y = center(bar).y + (isWrite ? -1 : 1) * s.font * 0.95;
        s.text(x, y, text, { tone: stale ? 'fault' : 'ink', align: 'start', bold: true });
        const top = isWrite ? y - s.font * 0.55 : bar.y - lanes.pitch * 0.6;
        const box = {
            x,
            y: top,
            width: Math.max(width, bar.width),
            height: Math.max(bottom(bar), y + s.font * 0.5) - top,
        };
        s.subject(`${cluster}-${isWrite ? 'write' : 'read'}`, box);
        if (!isWrite) s.subject('reads', box);
    }

    function drawCluster(s: Sketch, store: Store, box: Box): Lanes {
        const cluster = store.mode === Way.SURE ? 'cp' : 'ap';
        const clients = Object.entries(run.clientNames).map(([node, name]) => ({ node: Number(node), name }));
        const replicas = store.members.map((node) => ({ node, name: `replica ${props.nameOf(node)}` }));
        const area = inset(box, s.font * 1.2, s.font * 2.6, s.font * 0.9, 0);
        const lanes = new Lanes(s, area, clients.toSpliced(1, 0, ...replicas), fromNs, spanNs);
        s.text(box.x, box.y + s.font * 0.7, cluster.toUpperCase(), { ...titleStyle, size: 1.3, align: 'start' });
        s.subject(`${cluster}-replicas`, { ...sliceRows(area, 0.22, 0.78), width: box.width });
        if (!write && store.mode === Way.ALWAYS) drawDistances(s, lanes, store);
        for (const node of store.members) drawValues(s, lanes, node);
        for (const flight of run.eventLog.flights)
            if (flight.sent >= fromNs && lanes.connects(flight)) drawMessage(s, lanes, store, flight);
        for (const request of requests)
            if (store.members.includes(request.replica)) drawRequest(s, lanes, request, cluster);
        return lanes;
    }

    function draw(s: Sketch): void {
        const area = inset(s.area, 0, 0, s.font * 1.4, 0);
        const diagrams = run.stores.map((store, i) =>
            drawCluster(s, store, sliceRows(area, i * 0.51, i * 0.51 + 0.49)),
        );
        diagrams.at(-1)?.axis(spanNs > 1.2e9 ? 1e9 : 2e8, s.font * 0.7);
    }
</script>

<Sketched {props} {draw} />
