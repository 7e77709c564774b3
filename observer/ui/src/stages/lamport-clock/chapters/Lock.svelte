<!-- Draws three services with their lock queues, and the latest messages on each channel in the order of sending. -->
<script module lang="ts">
    export const parts = ['requests', 'queues', 'holder', 'channels', 'releases'];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import { pointBetween, type Point } from '../../shared/geometry';
    import { drawCard } from '../../shared/sketch/shapes';
    import {
        bottom,
        center,
        centeredBox,
        inset,
        right,
        sliceColumns,
        sliceRows,
        titleStyle,
        type Box,
        type Sketch,
        type Tone,
    } from '../../shared/sketch/sketch';
    import Sketched from '../../shared/sketch/Sketched.svelte';
    import { counterAt, type ClockEvent } from '../causality';
    import type { LamportClock } from '../lamport-clock';
    import { eventLabel, roleTitle } from '../picture/labels';

    const props: PictureProps<LamportClock> = $props();
    const { state: run } = $derived(props);

    const [store = 0, billing = 0, shipping = 0] = $derived(run.nodes);
    const nameOf = (node: number): string => roleTitle(props.roleOf(node));
    const toneOf = (node: number): Tone => (node === store ? 'blue' : node === billing ? 'violet' : 'green');
    // The messages since the last release, or that release itself until a service requests the lock again.
    const sends = $derived.by(() => {
        const all = run.events.filter((one) => one.kind === 'send');
        const release = all.findLastIndex((one) => eventLabel(one) === 'release');
        return props.asking ? [] : all.slice(Math.min(release + 1, all.length - 1));
    });
    const hasArrived = (send: ClockEvent, to: number): boolean =>
        run.events.some((one) => one.node === to && one.from === send.id);

    /** Lists the first message from each peer whose timestamp is later than the service's own request. */
    function drawConditions(s: Sketch, node: number, box: Box): void {
        const own = run.queues[node]?.requests.find((one) => one.node === node);
        if (!own) return;
        run.nodes
            .filter((peer) => peer !== node)
            .forEach((peer, i) => {
                const heard = run.events.find(
                    (one) => one.node === peer && one.timestamp > own.number && hasArrived(one, node),
                );
                const text = heard
                    ? `✓ ${nameOf(peer)}: ${heard.timestamp} > ${own.number}`
                    : `waits for ${nameOf(peer)}`;
                s.text(center(box).x, box.y + ((i + 0.5) * box.height) / 2, text, {
                    size: 0.85,
                    tone: heard ? 'ink' : 'soft',
                });
            });
    }

    function drawService(s: Sketch, node: number, card: Box): void {
        const { requests = [], holdsLock = false } = run.queues[node] ?? {};
        const row = (from: number, to: number): Box => sliceRows(inset(card, 3, s.font * 0.4), from / 8, to / 8);
        const { x } = center(card);
        drawCard(s, card, { tone: toneOf(node), fill: holdsLock ? 0.14 : 0.03, stroke: holdsLock ? 3 : 1.5 });
        s.text(x, center(row(0, 1.2)).y, `${nameOf(node)} (ID ${node})`, { ...titleStyle, tone: toneOf(node) });
        s.text(x, center(row(1.2, 2.1)).y, `counter ${counterAt(run.events, node, props.at)}`, { size: 0.9 });
        for (const i of [0, 1]) {
            const [line, request] = [row(2.35 + i * 1.3, 3.5 + i * 1.3), requests[i]];
            const slot = inset(line, 0, 0, 0, s.font * 2);
            s.text(line.x, center(line).y, i ? '2nd' : '1st', { align: 'start', size: 0.85 });
            if (request)
                s.chip(slot, `${nameOf(request.node)}, ${request.number}`, toneOf(request.node), { size: 0.95 });
            else s.rect(slot, { tone: 'faint', dashed: true, stroke: 1 });
        }
        drawConditions(s, node, row(5, 6.9));
        if (holdsLock) {
            s.text(x, center(row(6.9, 8)).y, 'holds the lock', { ...titleStyle, tone: 'accent' });
            s.subject('holder', card);
        }
        s.subject('queues', row(2.35, 4.8));
    }

    /** A channel and its labels lie to the left of the direction of travel. A dashed arrow has not arrived yet. */
    function drawChannel(s: Sketch, sender: number, receiver: number, start: Point, end: Point): void {
        const side = { x: Math.sign(end.y - start.y), y: Math.sign(start.x - end.x) };
        const shift = (p: Point, x: number, y = x): Point => ({
            x: p.x + side.x * x * s.font,
            y: p.y + side.y * y * s.font,
        });
        const [from, to] = [shift(start, 0.5), shift(end, 0.5)];
        const messages = sends.filter((one) => one.node === sender && one.to?.includes(receiver));
        const latest = messages.at(-1);
        s.line([from, to], { tone: 'faint', stroke: 1, opacity: 0.5 });
        if (!latest) return;
        const [tone, isInFlight] = [toneOf(sender), !hasArrived(latest, receiver)];
        s.arrow(from, pointBetween(from, to, isInFlight ? 0.6 : 1), {
            tone,
            stroke: s.small ? 2 : 3,
            dashed: isInFlight,
        });
        const lines = messages.map((one, i) => `${i ? 'then ' : ''}${eventLabel(one)} (${one.timestamp})`);
        const width = Math.max(...lines.map((line) => s.textWidth(line, { size: 0.9 })));
        const middle = shift(pointBetween(from, to, 0.5), width / s.font / 2 + 0.55, lines.length * 0.6 + 0.6);
        const label = centeredBox(middle, width, lines.length * s.font * 1.2);
        lines.forEach((line, i) =>
            s.text(middle.x, label.y + (i + 0.5) * s.font * 1.2, line, { tone, size: 0.9, bold: true }),
        );
        s.subject(eventLabel(latest) === 'release' ? 'releases' : 'requests', label);
        if (run.queues[receiver]?.holdsLock) s.subject('channels', label);
    }

    function draw(s: Sketch): void {
        const top = sliceRows(s.area, 0.01, 0.4);
        const [left, far] = [sliceColumns(top, 0, 0.34), sliceColumns(top, 0.66, 1)];
        const low = sliceColumns(sliceRows(s.area, 0.6, 0.99), 0.21, 0.79);
        const [{ y }, x1, x2] = [center(top), low.x + s.font * 1.1, right(low) - s.font * 1.1];
        const links: [number, number, Point, Point][] = [
            [store, shipping, { x: right(left) + 3, y }, { x: far.x - 3, y }],
            [store, billing, { x: x1, y: bottom(top) + 3 }, { x: x1, y: low.y - 3 }],
            [shipping, billing, { x: x2, y: bottom(top) + 3 }, { x: x2, y: low.y - 3 }],
        ];
        for (const [a, b, p, q] of links) {
            drawChannel(s, a, b, p, q);
            drawChannel(s, b, a, q, p);
        }
        drawService(s, store, left);
        drawService(s, shipping, far);
        drawService(s, billing, low);
    }
</script>

<Sketched {props} {draw} />
