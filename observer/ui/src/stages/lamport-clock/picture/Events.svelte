<!-- Draws the events on their processes' lanes, and the messages between them. -->
<script lang="ts">
    import type { ClusterState } from '../../shared/cluster';
    import Message from '../../shared/Message.svelte';
    import { clamp, lineBetweenDiscs, pointBetween, textWidth, type Point } from '../../shared/geometry';
    import type { LamportClock } from '../lamport-clock';
    import { messagePairs, isLockReply, type ClockEvent } from '../causality';
    import type { Diagram } from './diagram';
    import {
        delayLabels,
        laneColor,
        hybridLabel,
        wallSecondsLabel,
        wallTimeLabel,
        eventLabel,
        undeliveredLabel,
    } from './labels';

    let {
        state: s,
        marks,
        at,
        diagram,
        show,
        chain,
        half,
        cluster,
    }: {
        state: LamportClock;
        marks: readonly ClockEvent[];
        at: number;
        diagram: Diagram;
        show: ReadonlySet<string>;
        chain: readonly ClockEvent[]; // the events to highlight
        half: Point; // half the size of an event
        cluster?: ClusterState | undefined; // If set, messages show their delay, or why they have not arrived.
    } = $props();
    const { small, font } = $derived(diagram);
    const eventPosition = (m: ClockEvent): Point => diagram.spots.get(m.id) ?? { x: 0, y: 0 };
    const past = $derived(marks.filter((m) => m.ns <= at));
    const pairs = $derived(messagePairs(marks));
    const arrows = $derived(
        pairs
            .filter(([send]) => send.ns <= at)
            .map(([send, receive]) => {
                const gap = half.y + 4;
                const { from, to } = lineBetweenDiscs(eventPosition(send), gap, eventPosition(receive), gap);
                // Start the first message's arrow at 85% of its length. The replay pauses when this message is sent,
                // and the arrow must already be long enough for its timestamp label.
                const least = show.has('carried') && send === marks[0] ? 0.85 : 0.2;
                const share = clamp(least, (at - send.ns) / Math.max(1, receive.ns - send.ns), 1);
                const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
                const isLong = Math.abs(receive.node - send.node) > 1;
                const token = pointBetween(from, to, clamp(0.2, share - 0.15, isLong ? 0.75 : 0.48));
                const ignored = show.has('hybrid') && share === 1 && receive.hybrid[0] < send.hybrid[0];
                return {
                    send,
                    receive,
                    from,
                    head: pointBetween(from, to, share),
                    token,
                    angle,
                    ignored,
                };
            }),
    );

    const undelivered = $derived(
        past.flatMap((send) =>
            (send.to ?? []).flatMap((node) => {
                if (!cluster || s.events.some((m) => m.from === send.id && m.node === node)) return [];
                const start = eventPosition(send);
                const end = { x: Math.min(diagram.width, start.x + 5 * half.x), y: diagram.lanes.get(node) ?? 0 };
                return {
                    ...lineBetweenDiscs(start, half.y + 4, end, 0),
                    why: undeliveredLabel(cluster, send, node, at),
                };
            }),
        ),
    );
    /** A restarted process continues from the upper bound that it had saved. */
    const followsRestart = (m: ClockEvent): boolean =>
        m.counterBefore >
        (s.events.findLast((other) => other.node === m.node && other.id < m.id)?.timestamp ?? Infinity);

    /** Each attempt runs a new backup and audit. Numbering them shows that no earlier timestamp has changed. */
    function repetition(m: ClockEvent): string {
        if (!show.has('last-backup') || m.kind !== 'note') return '';
        return ` #${s.events.filter((other) => other.word === m.word && other.id <= m.id).length}`;
    }

    function eventLabels(m: ClockEvent): string[] {
        const room = diagram.width / (marks.length * font);
        const omitted = cluster && room < 6.5 ? 'hh:'.length : 0;
        const clock = show.has('hybrid') ? `clock ${wallSecondsLabel(m)}` : wallTimeLabel(m, s.epochMs).slice(omitted);
        const time = show.has('clocks') ? [clock] : [];
        if (m.kind !== 'receive') return isLockReply(m) && small ? [] : [eventLabel(m) + repetition(m), ...time];
        if (cluster && room < 7.5) return room < 5.3 ? [] : time;
        const isLatest = m === marks.findLast((other) => other.kind === 'receive');
        return show.has('sums') || (show.has('last-sum') && isLatest)
            ? [
                  `max(${m.counterBefore}, ${m.receivedTimestamp}) + 1`,
                  ...(!cluster ? [] : followsRestart(m) ? ['jumped at restart'] : time),
              ]
            : [];
    }

    /** Whether an event's label goes above its lane. The label sits on the opposite side from the event's message
     * arrow. */
    function isLabelAboveLane(m: ClockEvent): boolean {
        if (m.node === s.nodes[0] || m.node === s.nodes.at(-1)) return m.node === s.nodes[0];
        const other = pairs.find((pair) => pair.includes(m))?.find((end) => end !== m);
        return (other?.node ?? (cluster && m.to?.[0]) ?? 0) > m.node;
    }

    /** Returns the x coordinate of a label's center. To avoid overlaps on a small screen, the label of a receive event
     * moves left, and a long label of a local event moves right. */
    function labelX(m: ClockEvent, line: string): number {
        const room = textWidth(line, font) / 2;
        const side = m.kind === 'receive' ? -1 : m.kind === 'note' && room > 2.5 * half.x ? 1 : 0;
        const x = eventPosition(m).x + (small ? side * (room - half.x - 6) : 0);
        return Math.min(x, diagram.width - room - 2);
    }
</script>

{#each chain.slice(1) as m, i (m.id)}
    {@const [a, b] = [eventPosition(chain[i] ?? m), eventPosition(m)]}
    <path class="chain" d={`M${a.x} ${a.y}L${b.x} ${b.y}`} stroke-width={2 * half.y + (small ? 8 : 14)} />
{/each}
{#each arrows as a (a.receive.id)}
    <g class="message" class:wrong={a.ignored} class:aside={isLockReply(a.send)}>
        <path d={`M${a.from.x} ${a.from.y}L${a.head.x} ${a.head.y}`} stroke-width={small ? 1.6 : 2.6} />
        <path
            class="head"
            transform={`translate(${a.head.x} ${a.head.y}) rotate(${a.angle}) scale(${small ? 0.7 : 1.2})`}
            d="M2 0L-11 -5V5Z"
        />
        {#if a.ignored}
            <text class="halo" x={a.token.x - font} y={a.token.y + font / 2} font-size={font} text-anchor="end"
                >too far ahead: ignored</text
            >
        {:else if cluster}
            {#each delayLabels(a.send, a.receive, small) as line, i (i)}
                <text
                    class="halo"
                    x={a.token.x - font * 0.7}
                    y={a.token.y + font * (0.7 + i)}
                    font-size={small ? 12 : 16}
                    text-anchor="end">{line}</text
                >
            {/each}
        {:else if show.has('carried')}
            {@const text = small ? `${a.send.timestamp}` : `timestamp ${a.send.timestamp}`}
            {@const room = small ? 9 : 56}
            <rect x={a.token.x - room} y={a.token.y - font * 0.7} width={2 * room} height={font * 1.4} rx="4" />
            <text class="carried" x={a.token.x} y={a.token.y + font * 0.32} font-size={small ? 12 : 17}>{text}</text>
        {/if}
    </g>
{/each}
{#each undelivered as { from, to, why }, i (i)}
    {@const tip = pointBetween(from, to, 0.7)}
    {@const flipped = tip.x > diagram.width * 0.6}
    <Message {from} {to} progress={0.7} dashed color={why ? 'var(--fault)' : 'var(--ink-2)'} />
    <text
        class="call halo"
        x={tip.x + (flipped ? -font : font)}
        y={tip.y}
        font-size={small ? 12 : 16}
        text-anchor={flipped ? 'end' : 'start'}>{why}</text
    >
{/each}
{#each past as m (m.id)}
    {@const news = past.find((other) => other.id === m.phoned)}
    {#if news}
        {@const { from, to } = lineBetweenDiscs(eventPosition(news), half.y + 4, eventPosition(m), half.y + 4)}
        {@const label = pointBetween(from, to, 0.25)}
        <Message {from} {to} progress={1} dashed color="var(--fault)" />
        <text class="call halo" x={label.x + font} y={label.y} font-size={font}>phone call</text>
    {/if}
{/each}
{#each past as m (m.id)}
    {@const p = eventPosition(m)}
    {@const lines = eventLabels(m)}
    <g class="event" style:color={laneColor(s.nodes, m.node)}>
        {#if show.has('vectors')}
            {@const row = (2 * half.y) / m.vector.length}
            {#each m.vector as entry, i (i)}
                <rect
                    x={p.x - half.x}
                    y={p.y - half.y + i * row}
                    width={2 * half.x}
                    height={row - 1}
                    rx="2"
                    style:color={laneColor(s.nodes, s.nodes[i] ?? 0)}
                />
                <text class="stamp" x={p.x} y={p.y - half.y + (i + 0.76) * row} font-size={font}>{entry}</text>
            {/each}
        {:else if show.has('timestamps') || show.has('hybrid')}
            <rect x={p.x - half.x} y={p.y - half.y} width={2 * half.x} height={2 * half.y} rx={half.y} />
            {@const size = show.has('hybrid') || m.timestamp > 99 ? font : font * 1.25}
            <text class="stamp" x={p.x} y={p.y + size * 0.35} font-size={size}
                >{show.has('hybrid') ? hybridLabel(m) : m.timestamp}</text
            >
        {:else}
            <circle cx={p.x} cy={p.y} r={half.y * (m.kind === 'receive' ? 0.55 : 0.9)} />
        {/if}
        {#each lines as line, i (i)}
            {@const y = isLabelAboveLane(m)
                ? p.y - half.y - font * (0.7 + 1.15 * (lines.length - 1 - i))
                : p.y + half.y + font * (1.4 + 1.15 * i)}
            <text class="label halo" class:time={i > 0} x={labelX(m, line)} {y} font-size={font}>{line}</text>
        {/each}
    </g>
{/each}

<style>
    .chain {
        stroke: color-mix(in srgb, var(--brass-g) 30%, var(--bg-1));
        stroke-linecap: round;
    }
    .message {
        color: var(--ink-2);
    }
    .message.aside {
        color: var(--edge);
        stroke-dasharray: 5 4;
    }
    .message.wrong {
        color: var(--fault);
    }
    .message path {
        stroke: currentColor;
    }
    .message .head {
        fill: currentColor;
        stroke: none;
    }
    .message rect {
        fill: var(--bg-2);
        stroke: var(--edge);
    }
    .message text {
        fill: currentColor;
        font-weight: 500;
    }
    .message .carried {
        fill: var(--ink);
        text-anchor: middle;
    }
    text.call {
        fill: var(--fault);
    }
    .event rect,
    .event circle {
        fill: currentColor;
    }
    .event text {
        font-weight: 500;
        text-anchor: middle;
    }
    .event .stamp {
        fill: var(--bg-1);
    }
    .event .label {
        fill: var(--ink);
    }
    .event .time {
        fill: currentColor;
    }
</style>
