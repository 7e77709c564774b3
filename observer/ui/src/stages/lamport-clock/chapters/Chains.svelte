<!-- Draws the design problem's history, and colors everything that the backup or the refund happens before. -->
<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import { lineBetweenDiscs, type Point } from '../../shared/geometry';
    import { Lanes } from '../../shared/sketch/lanes';
    import { drawCard, drawLines } from '../../shared/sketch/shapes';
    import { bottom, inset, right, sliceColumns, type Box, type Sketch, type Tone } from '../../shared/sketch/sketch';
    import Sketched from '../../shared/sketch/Sketched.svelte';
    import { findCausalChain, messagePairs, type ClockEvent } from '../causality';
    import type { LamportClock } from '../lamport-clock';

    const props: PictureProps<LamportClock> = $props();

    const sources = [
        ['backup', 'orange'],
        ['refund', 'violet'],
    ] as const;
    const pairs = [
        ['backup', 'refund'],
        ['backup', 'audit'],
        ['refund', 'audit'],
    ] as const;
    const all = $derived((props.end?.()?.state ?? props.state).events);
    // The run begins with the given history, and a test repeats that history with the learner's message.
    const history = $derived(
        props.untested
            ? all.slice(0, all.findIndex(({ word }) => word === 'audit') + 1)
            : all.slice(all.findLastIndex(({ word }) => word === 'backup')),
    );
    const past = $derived(history.filter(({ ns }) => ns <= props.at));
    const services = $derived([...new Set(history.map(({ node }) => node))].sort());
    const named = (name: string): ClockEvent | undefined => past.find(({ word }) => word === name);
    const leadsTo = (cause: ClockEvent, effect: ClockEvent): boolean => !!findCausalChain(past, cause.id, effect.id);
    const place = (lanes: Lanes, event: ClockEvent): Point => lanes.point(event.node, history.indexOf(event));

    function drawCausalFuture(s: Sketch, lanes: Lanes, cause: ClockEvent, tone: Tone, shift: number): void {
        const ribbon = (...points: Point[]): void =>
            s.line(
                points.map(({ x, y }) => ({ x: x + shift, y: y + shift })),
                { tone, stroke: s.font * 0.45, opacity: 0.6 },
            );
        for (const node of services) {
            const first = past.find((event) => event.node === node && leadsTo(cause, event));
            if (first) ribbon(place(lanes, first), lanes.point(node, past.length - 0.6));
        }
        for (const [send, receive] of messagePairs(past))
            if (leadsTo(cause, send))
                ribbon(...[send, receive].map((end) => place(lanes, end)).map(({ x, y }) => ({ x, y: y - shift })));
    }

    function drawEvents(s: Sketch, lanes: Lanes): void {
        const radius = s.font * (s.small ? 0.85 : 1.05);
        for (const [send, receive] of messagePairs(past)) {
            const { from, to } = lineBetweenDiscs(place(lanes, send), radius, place(lanes, receive), radius);
            s.arrow(from, to, send.word === 'yours' ? { tone: 'blue', stroke: 4 } : { tone: 'ink' });
        }
        for (const event of past) {
            const { x, y } = place(lanes, event);
            const isLocal = event.kind === 'note';
            const tone =
                event.word === 'yours' ? 'blue' : (sources.find(([name]) => name === event.word)?.[1] ?? 'ink');
            const side = (event.to?.[0] ?? Infinity) < event.node ? 1 : -1;
            s.circle({ x, y }, radius, { tone, opaque: true, fill: isLocal ? 0.3 : 0, stroke: isLocal ? 3 : 1.5 });
            s.text(x, y, `${event.timestamp}`, { tone: 'ink', bold: true });
            // On a phone, the labels of neighboring events need different heights.
            const distance = radius + s.font * (s.width < 600 && history.indexOf(event) % 2 ? 1.7 : 0.7);
            if (event.kind !== 'receive')
                s.text(x, y + side * distance, event.word, { tone, bold: isLocal, halo: true });
        }
    }

    function drawPlannedMessage(s: Sketch, lanes: Lanes): void {
        const { sender, receiver, after } = props.untested ?? {};
        const [from, to] = [sender, receiver].map((service) => services[Number(service) - 1]);
        if (!from || !to || from === to) return;
        const step = history.findLastIndex(({ word }) => word === after) + 0.5;
        const [start, end] = [lanes.point(from, step), lanes.point(to, step)];
        s.arrow(start, end, { tone: 'blue', stroke: 4, dashed: true });
        s.text(start.x, start.y + Math.sign(start.y - end.y) * s.font * 1.2, 'yours', { tone: 'blue', halo: true });
    }

    function drawRelation(s: Sketch, box: Box, a: ClockEvent, b: ClockEvent): void {
        const sign = '<=>'[Math.sign(a.timestamp - b.timestamp) + 1] ?? '';
        const isOrdered = leadsTo(a, b);
        drawCard(s, box, { dashed: !isOrdered });
        drawLines(s, box, [
            `${a.word}${isOrdered ? ' →' : ','} ${b.word}`,
            isOrdered ? 'happens-before' : 'concurrent',
            props.untested ? 'without yours' : `timestamps ${a.timestamp} ${sign} ${b.timestamp}`,
        ]);
    }

    function draw(s: Sketch): void {
        const legend = s.reserveTop(s.font * 1.6);
        const cards = { ...s.area, y: bottom(s.area) - s.font * 4.4, height: s.font * 4.4 };
        const names = services.map((node, i) => ({ node, name: `service ${i + 1}` }));
        const lanes = new Lanes(s, inset(s.area, 0, 0, cards.height), names, -0.4, history.length);
        sources.forEach(([name, tone], i) => {
            const cause = named(name);
            s.text(i ? right(legend) : legend.x, legend.y + s.font / 2, `▬ knows of the ${name}`, {
                tone,
                align: i ? 'end' : 'start',
            });
            if (cause) drawCausalFuture(s, lanes, cause, tone, (i - 0.5) * s.font * 0.7);
        });
        drawEvents(s, lanes);
        drawPlannedMessage(s, lanes);
        pairs.forEach((pair, i) => {
            const [a, b] = pair.map(named);
            if (a && b) drawRelation(s, sliceColumns(cards, i * 0.337, i * 0.337 + 0.326), a, b);
        });
    }
</script>

<Sketched {props} {draw} />
