<!-- Draws the design problem's three sites twice: while West is cut off, and while East is. -->
<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import type { Answered, Kept, Message, Refused } from '../../../wire/gen/cap_pb';
    import { commandTimes, eventsOf, type Logged } from '../../shared/event-log';
    import { drawCard, drawCross, drawLines } from '../../shared/sketch/shapes';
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
        type Tone,
    } from '../../shared/sketch/sketch';
    import Sketched from '../../shared/sketch/Sketched.svelte';

    interface Site {
        name: string;
        client?: string;
        nodes: number[];
    }
    interface Period {
        fromNs: number;
        toNs: number;
    }

    const props: PictureProps<Logged<object>> = $props();

    const tones: Record<string, Tone> = { v1: 'faint', v2: 'blue', v3: 'violet' };
    const decode = (value: Uint8Array | undefined): string => new TextDecoder().decode(value);
    const log = $derived(props.state.eventLog);
    const stored = $derived(eventsOf<Kept>(log, 'cap.Kept'));
    const replicas = $derived([...new Set(stored.map(({ node }) => node))].sort());
    // The first partition isolates West, whose replicas are numbered between those of East and Central.
    const [westNodes = []] = $derived(
        log.events.flatMap(({ event: { body } }) => {
            const verb = body.case === 'operator' ? body.value.command?.verb : undefined;
            return verb?.case === 'cut' ? [verb.value.a] : [];
        }),
    );
    const west = $derived({ name: 'West', client: 'Bob', nodes: westNodes });
    const east = $derived({
        name: 'East',
        client: 'Alice',
        nodes: replicas.filter((node) => node < Math.min(...westNodes)),
    });
    const central = $derived({ name: 'Central', nodes: replicas.filter((node) => node > Math.max(...westNodes)) });
    const usesQuorums = $derived(log.flights.some(({ event }) => (event.message as Message).kind.case === 'ask'));
    const isRunning = (node: number): boolean =>
        !log.events.some(({ event: { body } }) => body.case === 'exit' && body.value.node === node);
    const isIn = ({ fromNs, toNs }: Period, ns: number): boolean => ns >= fromNs && ns < toNs;

    function outcome({ nodes }: Site, period: Period): [string, Tone] {
        const answers = eventsOf<Answered>(log, 'cap.Answered').filter(({ ns }) => isIn(period, ns));
        const own = answers.find(({ node }) => nodes.includes(node));
        if (eventsOf<Refused>(log, 'cap.Refused').some(({ node, ns }) => nodes.includes(node) && isIn(period, ns)))
            return ['error', 'fault'];
        if (!own) return ['?', 'faint'];
        const value = decode(own.value);
        if (own.saves) return [`${value}: OK`, 'green'];
        return answers.some((one) => one.saves && decode(one.value) !== value)
            ? [`${value}: stale`, 'orange']
            : [`${value}: up to date`, 'green'];
    }

    function drawSite(s: Sketch, box: Box, site: Site, period: Period, action: string): void {
        const [card, reply] = [sliceRows(box, 0, 0.58), sliceRows(box, 0.66, 1)];
        const radius = Math.min(card.width / 8.6, card.height / 4.2);
        const { x } = center(card);
        drawCard(s, card, { dashed: site.nodes.length === 0 });
        s.text(x, card.y + s.font, site.name, titleStyle);
        site.nodes.forEach((node, i) => {
            const spot = { x: x + (i - (site.nodes.length - 1) / 2) * radius * 2.1, y: card.y + card.height * 0.65 };
            const value = decode(stored.findLast((one) => one.node === node && one.ns < period.toNs)?.value);
            s.circle(spot, radius, { tone: tones[value] ?? 'faint', fill: 0.3, dashed: !isRunning(node) });
            if (isRunning(node)) s.text(spot.x, spot.y, value, { tone: 'ink' });
            else drawCross(s, spot, radius / 2);
        });
        if (!site.client) return;
        const [text, tone] = outcome(site, period);
        s.line(
            [
                { x, y: bottom(card) },
                { x, y: reply.y },
            ],
            { tone },
        );
        drawCard(s, reply, { tone });
        drawLines(s, reply, [`${site.client} ${action}`, text], { tone, bold: true, size: 1 });
    }

    /** Draws what a client's replica sent toward Central, which lies between the other two sites. */
    function drawMessages(s: Sketch, gap: Box, site: Site, period: Period, isIsolated: boolean): void {
        const sent = log.flights.filter(
            (one) => one.from === site.nodes[0] && !site.nodes.includes(one.to) && isIn(period, one.sent),
        );
        const y = gap.y + gap.height * 0.35;
        const [near, far] = site === west ? [gap.x, right(gap)] : [right(gap), gap.x];
        if (isIsolated && sent.length > 0) {
            s.line(
                [
                    { x: near, y },
                    { x: center(gap).x, y },
                ],
                { tone: 'fault', stroke: 2 },
            );
            drawCross(s, { x: center(gap).x, y }, 6);
        } else if (sent.some(({ ended, lost }) => ended && !lost))
            s.arrow({ x: near, y }, { x: far, y }, { tone: 'green', stroke: 2.5 });
    }

    function drawPartition(s: Sketch, box: Box, isolated: Site, period: Period): void {
        const body = inset(box, s.font * 3.2, 0, 0);
        const column = (i: number): Box => sliceColumns(body, i * 0.36, i * 0.36 + 0.28);
        s.text(box.x, box.y + s.font * 0.6, `${isolated.name} is cut off`, { ...titleStyle, align: 'start' });
        [west, central, east].forEach((site, i) =>
            drawSite(s, column(i), site, period, site === isolated ? 'reads' : 'writes'),
        );
        [west, east].forEach((site, i) => {
            const gap = sliceColumns(body, 0.28 + i * 0.36, 0.36 + i * 0.36);
            const isIsolated = site === isolated;
            const reachable = [...site.nodes, ...(isIsolated ? [] : central.nodes)].filter(isRunning).length;
            const side = isIsolated ? column(2 * i) : sliceColumns(body, i * 0.36, i * 0.36 + 0.64);
            const hasMajority = 2 * reachable > replicas.length;
            const verdict = usesQuorums ? `: ${hasMajority ? 'a' : 'no'} majority` : ' replicas';
            const tone = usesQuorums && hasMajority ? 'green' : 'soft';
            s.path(`M${side.x} ${side.y - 3}v-4h${side.width}v4`, { tone });
            s.text(center(side).x, side.y - s.font * 1.15, `${reachable} of ${replicas.length}${verdict}`, { tone });
            if (isIsolated)
                s.path(`M${center(gap).x} ${gap.y - s.font}V${bottom(gap)}`, {
                    tone: 'fault',
                    dashed: true,
                    stroke: 3,
                });
            drawMessages(s, gap, site, period, isIsolated);
        });
    }

    function draw(s: Sketch): void {
        const [firstNs = Infinity, secondNs = Infinity] = commandTimes(log, 'cut');
        drawPartition(s, sliceRows(s.area, 0, 0.47), west, { fromNs: firstNs, toNs: secondNs });
        drawPartition(s, sliceRows(s.area, 0.53, 1), east, { fromNs: secondNs, toNs: Infinity });
    }
</script>

<Sketched {props} {draw} />
