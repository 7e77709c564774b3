<!-- Draws the design problem's partition: each replica's value over time, the messages, and the result of merging. -->
<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import type { Answered, Kept, Refused } from '../../../wire/gen/cap_pb';
    import type { Changed, Merged } from '../../../wire/gen/eventual_pb';
    import { commandTimes, eventsOf, type Logged } from '../../shared/event-log';
    import { pointBetween } from '../../shared/geometry';
    import { Lanes } from '../../shared/sketch/lanes';
    import { drawCard, drawCross, drawLines } from '../../shared/sketch/shapes';
    import {
        bottom,
        center,
        inset,
        sliceColumns,
        sliceRows,
        type Box,
        type Sketch,
        type Tone,
    } from '../../shared/sketch/sketch';
    import Sketched from '../../shared/sketch/Sketched.svelte';
    import type { Eventual } from '../eventual';
    import { decodeText } from '../key-state';

    interface Version {
        node: number;
        ns: number;
        value: string;
        counts: number[]; // A G-counter's count for each replica.
    }

    const props: PictureProps<Logged<Eventual>> = $props();
    const { state: run, at } = $derived(props);

    const tones: Tone[] = ['faint', 'blue', 'orange', 'violet'];
    const log = $derived(run.eventLog);
    const updates = $derived(eventsOf<Changed>(log, 'eventual.Changed'));
    const isStrong = $derived(updates.length === 0);
    const [a = 0, b = 0, c = 0] = $derived(isStrong ? run.majority.members : run.members);
    const replicas = $derived([
        { node: a, name: 'replica A' },
        { node: c, name: 'replica C' },
        { node: b, name: 'replica B' },
    ]);
    // The first link command only sets the delay.
    const [, cutNs, healedNs] = $derived(commandTimes(log, 'link'));
    const splitNs = $derived(cutNs ?? at);
    const spanNs = $derived(((props.end?.()?.at ?? at) - splitNs) * 1.12 || 4e9);
    const versions = $derived.by((): Version[] => {
        if (isStrong)
            return eventsOf<Kept>(log, 'cap.Kept').map((kept) => ({
                ...kept,
                value: decodeText(kept.value),
                counts: [],
            }));
        return [...updates, ...eventsOf<Merged>(log, 'eventual.Merged').filter(({ added }) => added.length > 0)]
            .sort((x, y) => x.ns - y.ns)
            .map(({ node, ns, now }) => ({
                node,
                ns,
                value: `${now?.number}`,
                counts: [a, b, c].map((replica) => Number(now?.places.find((one) => one.node === replica)?.sum ?? 0)),
            }));
    });
    const toneOf = (value: string | undefined): Tone =>
        tones[[...new Set(versions.map((one) => one.value))].indexOf(value ?? '')] ?? 'faint';
    const versionsAt = (node: number): Version[] => versions.filter((one) => one.node === node);

    function drawMessages(s: Sketch, lanes: Lanes): void {
        for (const flight of log.flights.filter((one) => one.sent >= splitNs && lanes.connects(one))) {
            const [from, to] = lanes.route(flight, at, log.flights);
            if (flight.lost) {
                if (flight.from !== b) continue;
                const wall = { ...from, y: from.y - lanes.pitch / 2 };
                s.line([from, wall], { tone: 'fault', stroke: 1 });
                drawCross(s, wall, 3.5);
            } else if (versionsAt(flight.to).some(({ ns }) => ns === flight.ended)) {
                const tone = toneOf(versionsAt(flight.from).findLast(({ ns }) => ns <= flight.sent)?.value);
                s.arrow(from, pointBetween(from, to, 1 - s.font / Math.abs(to.y - from.y)), { tone, stroke: 2.5 });
            } else s.line([from, to], { tone: 'faint', stroke: 1, opacity: 0.6 });
        }
    }

    function drawReplies(s: Sketch, lanes: Lanes): void {
        const replies = [
            ...updates.map((one) => ({
                ...one,
                text: one.counts ? `add ${one.by}: OK` : `set ${one.now?.number}: OK`,
                tone: 'ink' as const,
            })),
            ...eventsOf<Answered>(log, 'cap.Answered').map((one) => ({
                ...one,
                text: one.saves ? 'OK from a majority' : '',
                tone: 'ink' as const,
            })),
            ...eventsOf<Refused>(log, 'cap.Refused').map((one) => ({
                ...one,
                text: 'error: no majority',
                tone: 'fault' as const,
            })),
        ];
        for (const { node, ns, text, tone } of replies.filter((one) => one.ns > splitNs && one.text)) {
            const [{ x, y }, side] = [lanes.point(node, ns), node === a ? -s.font : s.font];
            s.line(
                [
                    { x, y: y + side * 0.9 },
                    { x, y: y + side * 1.4 },
                ],
                { tone },
            );
            s.text(x, y + side * 1.9, text, { tone, bold: true });
        }
    }

    function explain(node: number): string {
        const own = versionsAt(node);
        if (updates[0]?.counts)
            return (
                own
                    .at(-1)
                    ?.counts.map((count, i) => `${'ABC'[i]}:${count}`)
                    .join(' + ') ?? ''
            );
        if (own.length === 1) return 'the initial value';
        if (isStrong) return 'the majority’s value';
        if (own.length > 2) return `${own.at(-2)?.value} is overwritten`;
        return updates.some((one) => one.node === node && one.ns === own.at(-1)?.ns)
            ? 'its latest write'
            : 'a copied write';
    }

    function drawReplica(s: Sketch, lanes: Lanes, node: number, name: string, card: Box): void {
        const own = versionsAt(node);
        own.forEach(({ ns, value }, i) => {
            const box = lanes.period(node, ns, own[i + 1]?.ns ?? at + spanNs * 0.1, s.font * 1.8);
            s.chip(box, box.width > s.font ? value : '', toneOf(value), { bold: true });
        });
        drawCard(s, card, { tone: toneOf(own.at(-1)?.value) });
        drawLines(s, card, [`${name}: ${own.at(-1)?.value ?? ''}`, explain(node)]);
    }

    function draw(s: Sketch): void {
        const cards = { ...s.area, y: bottom(s.area) - s.font * 3.4, height: s.font * 3.4 };
        const lanes = new Lanes(s, inset(s.area, 0, 0, cards.height + s.font * 2), replicas, splitNs, spanNs);
        if (at > splitNs) {
            const period = lanes.period(b, splitNs, healedNs ?? at, s.font * 1.5);
            const wall = { ...period, y: period.y - lanes.pitch / 2 - s.font * 0.6 };
            s.rect(wall, { tone: 'fault', fill: 0.12, dashed: true, stroke: 1 });
            s.text(center(wall).x, center(sliceRows(wall, 0, 0.8)).y, 'partition', { tone: 'fault', size: 0.9 });
        }
        lanes.axis(spanNs > 6e9 ? 2e9 : 1e9);
        drawMessages(s, lanes);
        for (const { node, name } of replicas)
            drawReplica(s, lanes, node, name, sliceColumns(cards, (node - a) * 0.337, (node - a) * 0.337 + 0.326));
        drawReplies(s, lanes);
    }
</script>

<Sketched {props} {draw} />
