<!-- Plots two writes by their real order and their timestamps, on the clocks of the replicas that accepted them. -->
<script module lang="ts">
    export const parts = ['second', 'first-write', 'second-write', 'jump', 'titles'];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import type { Changed, Merged } from '../../../wire/gen/eventual_pb';
    import { eventsOf, type Logged } from '../../shared/event-log';
    import { lineBetweenDiscs, pointBetween, type Point } from '../../shared/geometry';
    import { roundDuration } from '../../shared/labels';
    import { Plot } from '../../shared/sketch/plot';
    import { drawCard, drawCross, drawLines } from '../../shared/sketch/shapes';
    import {
        bottom,
        centeredBox,
        inset,
        right,
        sliceColumns,
        type Sketch,
        type Tone,
    } from '../../shared/sketch/sketch';
    import Sketched from '../../shared/sketch/Sketched.svelte';
    import type { Eventual } from '../eventual';
    import { decodeText } from '../key-state';

    interface Write {
        node: number;
        ns: number;
        title: string;
        timestamp: number;
    }

    const props: PictureProps<Logged<Eventual>> = $props();
    const { state: run } = $derived(props);

    // The writes are milliseconds apart and the clocks are a minute apart, so the plot preserves only their order.
    const columns = { first: 0.17, seen: 0.4, second: 0.66, resent: 0.82, healed: 0.97 };
    const fastClock = (x: number): number => 0.62 + 0.36 * x;
    const slowClock = (x: number): number => 0.02 + 0.36 * x;
    const ticksMax = 1000; // A hybrid clock's tick is one nanosecond.

    const isHybrid = $derived(props.show.has('second'));
    const members = $derived(isHybrid ? run.secondCluster : run.members);
    const [a = 0, b = 0] = $derived(members);
    const writes = $derived(
        eventsOf<Changed>(run.eventLog, 'eventual.Changed').flatMap(({ node, ns, added, lost }): Write[] =>
            [...added, ...lost].map((one) => ({ node, ns, title: decodeText(one.value), timestamp: Number(one.time) })),
        ),
    );
    const first = $derived(writes.findLast(({ node }) => node === a));
    const firstNs = $derived(first?.ns ?? Infinity);
    const second = $derived(writes.find(({ node, ns }) => node === b && ns >= firstNs));
    const arrival = $derived(
        eventsOf<Merged>(run.eventLog, 'eventual.Merged').find(
            ({ node, added }) => node === b && Number(added[0]?.time) === first?.timestamp,
        ),
    );
    const update = $derived(run.eventLog.flights.find((f) => f.from === a && f.to === b && f.sent >= firstNs));
    const titleAt = (node: number): string => run.states[node]?.title?.value ?? '';
    const toneOf = (node: number | undefined): Tone => (node === a ? 'blue' : 'orange');

    /** Returns how many ticks a hybrid clock added to the timestamp of an earlier write. */
    function ticksOf({ timestamp }: Write): number {
        const base = writes.find((one) => one.timestamp <= timestamp && timestamp - one.timestamp < ticksMax);
        return timestamp - (base?.timestamp ?? timestamp);
    }

    function drawWrite(s: Sketch, write: Write, spot: Point, subject: string): void {
        const ticks = ticksOf(write);
        const stamp = `${(write.timestamp / 1e9).toFixed(1)} s${ticks ? ` + ${ticks} tick${ticks > 1 ? 's' : ''}` : ''}`;
        const hasLost = titleAt(write.node) !== write.title;
        const tone = toneOf(write.node);
        const middle = { x: spot.x, y: spot.y + (write === first || !isHybrid ? -2.4 : 3) * s.font };
        const card = centeredBox(middle, s.font * 7.8, s.font * 2.8);
        drawCard(s, card, { tone: hasLost ? 'fault' : tone, dashed: hasLost });
        drawLines(s, card, [`“${write.title}” ${hasLost ? 'loses' : `at ${props.nameOf(write.node)}`}`, stamp]);
        s.circle(spot, s.font * 0.42, { tone, fill: 1 });
        s.subject(subject, card);
    }

    function drawClocks(s: Sketch, plot: Plot): void {
        const origin = { x: plot.box.x, y: bottom(plot.box) };
        s.arrow(origin, plot.at(0, 1), { tone: 'faint' });
        s.arrow(origin, plot.at(1, 0), { tone: 'faint' });
        s.text(origin.x - s.font, plot.at(0, 0.5).y, 'timestamp (not to scale)', { upright: true, size: 0.9 });
        s.text(right(plot.box), origin.y + s.font, 'real time (not to scale)', { align: 'end', size: 0.9 });
        for (const [node, clock, side] of [
            [a, fastClock, -1],
            [b, slowClock, 3.6],
        ] as const) {
            const [tone, end] = [toneOf(node), plot.at(1, clock(1))];
            s.line([plot.at(0, clock(0)), end], { tone, stroke: 2.5, opacity: isHybrid && node === b ? 0.4 : 1 });
            s.text(end.x, end.y + side * s.font, `${props.nameOf(node)}’s wall clock`, {
                tone,
                align: 'end',
                bold: true,
            });
        }
        const [low, high] = [plot.at(0.03, slowClock(0.03) + 0.02), plot.at(0.03, fastClock(0.03) - 0.02)];
        const label = centeredBox({ x: low.x + s.font * 2, y: plot.at(0, 0.3).y }, s.font * 3, s.font * 2.6);
        s.line([low, high], { dashed: true, stroke: 1 });
        drawLines(s, label, [roundDuration(run.skews[a] ?? 0), 'skew']);
    }

    /** Draws B's hybrid clock, and returns the height of B's write. */
    function drawHybridClock(s: Sketch, plot: Plot): number {
        const hasJumped = isHybrid && arrival && !update?.lost;
        if (!hasJumped && !(second && ticksOf(second))) return slowClock(columns.second);
        const level = hasJumped ? fastClock(columns.first) : fastClock(0) - 0.12;
        const corner = plot.at(hasJumped ? columns.seen : 0, level);
        const style = { tone: 'orange', stroke: 3 } as const;
        const ticked = second ? [plot.at(columns.second, level + 0.03)] : [];
        s.line([corner, plot.at(columns.second, level), ...ticked], style);
        const label = { x: plot.at(columns.second, 0).x - s.font * 0.8, y: corner.y - s.font * 0.8 };
        s.text(label.x, label.y, 'B’s hybrid clock', { ...style, align: 'end', bold: true, size: 0.9, halo: true });
        if (hasJumped) {
            const foot = plot.at(columns.seen, slowClock(columns.seen));
            s.line([plot.at(0, slowClock(0)), foot], style);
            s.arrow(foot, corner, style);
            s.subject('jump', { x: corner.x - 6, y: corner.y, width: 12, height: foot.y - corner.y });
        }
        if (update?.lost && arrival) {
            const foot = plot.at(columns.healed, level + 0.03);
            s.line([plot.at(columns.second, level + 0.03), foot], style);
            s.arrow(foot, plot.at(columns.healed, fastClock(columns.first)), style);
        }
        return level + 0.03;
    }

    function drawUpdate(s: Sketch, start: Point, end: Point, lost: boolean, label: string): void {
        const { from, to } = lineBetweenDiscs(start, s.font * 0.6, end, 4);
        const middle = pointBetween(from, to, 0.55);
        if (lost) {
            s.line([from, middle], { dashed: true });
            drawCross(s, middle, s.font * 0.4);
        } else s.arrow(from, to);
        s.text(middle.x, middle.y + (lost ? s.font * 1.2 : 0), label, {
            tone: lost ? 'fault' : 'ink',
            size: 0.9,
            halo: true,
        });
    }

    function drawTitles(s: Sketch): void {
        const row = { ...s.area, y: bottom(s.area) - s.font * 3, height: s.font * 2.8 };
        members.forEach((node, i) => {
            const card = inset(sliceColumns(row, i / 3, (i + 1) / 3), 0, 4);
            const writer = run.states[node]?.title?.entries[0]?.by;
            drawCard(s, card, writer ? { tone: toneOf(writer) } : {});
            drawLines(s, card, [writer ? `“${titleAt(node)}”` : 'no title', `replica ${props.nameOf(node)}`]);
        });
        s.subject('titles', row);
    }

    function draw(s: Sketch): void {
        const plot = new Plot(s, inset(s.area, s.font * 1.6, 4, s.font * 5.2, s.font * 1.6), [0, 1], [0, 1]);
        const onFast = (x: number): Point => plot.at(x, fastClock(x));
        const onSlow = (x: number): Point => plot.at(x, slowClock(x));
        drawClocks(s, plot);
        drawTitles(s);
        if (!first) return;
        const start = onFast(columns.first);
        s.line([start, { ...start, x: right(plot.box) }], { tone: 'blue', dashed: true, stroke: 1 });
        const level = drawHybridClock(s, plot);
        const target = update?.lost ? plot.at(columns.seen, level) : onSlow(columns.seen);
        if (update?.ended) drawUpdate(s, start, target, update.lost, update.lost ? 'partition' : `“${first.title}”`);
        if (update?.lost && arrival?.from === a)
            drawUpdate(s, onFast(columns.resent), plot.at(columns.healed - 0.01, level), false, `“${first.title}”`);
        drawWrite(s, first, start, 'first-write');
        if (second) drawWrite(s, second, plot.at(columns.second, level), 'second-write');
    }
</script>

<Sketched {props} {draw} />
