<!-- Draws one consumer's last seconds in its group: the coordinator's session timer, the requests that reach the
     coordinator, what the consumer does, and who reads its partition. -->
<script lang="ts">
    import Wire from '../../kafka/diagram/Wire.svelte';
    import type { Frame } from '../../kafka/partition/frame';
    import type { KafkaNode } from '../../kafka/topics';
    import { clamp, textWidth } from '../../shared/geometry';
    import type { Departure } from './departure';

    interface Props {
        departure: Departure;
        consumer: KafkaNode | undefined;
        at: number;
        frame: Frame;
        showsPollTimer: boolean;
        nameOf: (node: number) => string;
    }

    let { departure, consumer, at, frame, showsPollTimer, nameOf }: Props = $props();
    const [LEAD_NS, SPAN_NS] = [0.8e9, 5.2e9];
    const TITLES = { closed: 'closes cleanly', crashed: 'crashes', stuck: 'gets stuck' };
    const { node, partition, cause, stopped, hasLeft, successor, removed = Infinity } = $derived(departure);
    const { small, width, height } = $derived(frame);
    const { sessionMs = 1, maxPollMs = 0 } = $derived<Partial<KafkaNode>>(consumer ?? {});
    const font = $derived(small ? 12 : 15);
    const [left, right] = $derived([small ? 78 : 112, width - 6]);
    const start = $derived(stopped - LEAD_NS);
    const x = (ns: number): number => left + clamp(0, (ns - start) / SPAN_NS, 1) * (right - left);
    const [limitY, zeroY, consumerY, partitionY, barHeight] = $derived([
        height * 0.17,
        height * 0.43,
        height * 0.61,
        height * 0.78,
        height * 0.14,
    ]);
    const arrowAt = (ns: number) => [
        { x: x(ns), y: consumerY },
        { x: x(ns), y: zeroY + 1 },
    ];
    const seconds = (ns: number): string => `${(ns / 1e9).toFixed(1)} s`;

    const heartbeats = $derived(departure.heartbeats.filter((ns) => ns >= start && ns <= at));
    // The timer rises from each heartbeat until the next one resets it.
    const sessionTimer = $derived(
        heartbeats
            .map((from, i) => {
                const to = heartbeats[i + 1] ?? Math.min(at, removed);
                const rise = Math.min(1, (to - from) / (sessionMs * 1e6)) * (zeroY - limitY);
                return `M${x(from)} ${zeroY}H${x(to)}v${-rise}Z`;
            })
            .join(''),
    );
    const resumed = $derived(Math.min(at, successor?.from ?? at));
</script>

{#snippet bar(kind: string, y: number, from: number, to: number, labels: string[])}
    {@const room = x(Math.min(to, at)) - x(from)}
    {#if room > 0}
        <rect class={kind} x={x(from)} {y} width={room} height={barHeight} rx="3" />
        <text class="inside" x={x(from) + room / 2} y={y + barHeight / 2} dy="0.35em" text-anchor="middle"
            >{labels.find((label) => textWidth(label, font) < room)}</text
        >
    {/if}
{/snippet}

<text class="title" x="2" y={limitY - 6}>{nameOf(node)} {TITLES[cause]}</text>
<text x="2" y={(limitY + zeroY) / 2}>coordinator’s</text>
<text x="2" y={(limitY + zeroY) / 2 + font}>session timer</text>
<text x="2" y={(zeroY + consumerY) / 2} dy="0.35em" style:fill="var(--k-control)">heartbeats</text>
<text x="2" y={consumerY + barHeight / 2} dy="0.35em">{nameOf(node)}</text>
<text x="2" y={partitionY + barHeight / 2} dy="0.35em">partition {partition}</text>

<rect class="box" x={left} y={limitY} width={right - left} height={zeroY - limitY} />
<path class="limit" d="M{left} {limitY}H{right}" />
<text class="fault-text" x={right} y={limitY - 6} text-anchor="end">session timeout: {sessionMs / 1000} s</text>
<g data-subject="{cause}-session">
    <!-- The reader predicts the stuck consumer's session timer, so both of its timers appear with the answer. -->
    {#if cause !== 'stuck' || showsPollTimer}
        <path class="timer" d={sessionTimer} />
    {:else}
        <text class="title" x={x(stopped)} y={(limitY + zeroY) / 2} dy="0.35em">?</text>
    {/if}
    {#each heartbeats as ns, i (i)}<Wire points={arrowAt(ns)} color="var(--k-control)" />{/each}
</g>
{#if removed <= at}
    <g data-subject={hasLeft ? 'leave' : `${cause}-session`}>
        <text class="inside" x={x(removed) + 7} y={zeroY - 8}>{nameOf(node)} {hasLeft ? 'has left' : 'is removed'}</text
        >
        {#if hasLeft}
            <Wire points={arrowAt(removed)} color="var(--ok)" />
            <text class="ok-text" x={x(removed) + 7} y={(zeroY + consumerY) / 2} dy="0.45em">LeaveGroup</text>
        {/if}
    </g>
{/if}

{@render bar('working', consumerY, start, stopped, ['polls'])}
<g data-subject="{cause}-consumer">
    {#if cause !== 'stuck'}
        {#if stopped <= at}<text
                class:fault-text={cause === 'crashed'}
                x={x(stopped) + 7}
                y={consumerY + barHeight / 2}
                dy="0.35em">{cause}</text
            >{/if}
    {:else if showsPollTimer}
        {@const deadline = stopped + maxPollMs * 1e6}
        {@const elapsed = `no poll for ${seconds(Math.min(at, deadline) - stopped)}`}
        {@render bar('stuck', consumerY, stopped, deadline, [elapsed])}
        <rect class="limit" x={x(stopped)} y={consumerY} width={x(deadline) - x(stopped)} height={barHeight} rx="3" />
        <text class="fault-text" x={x(deadline) + 7} y={consumerY + barHeight / 2} dy="0.35em"
            >{small ? 'limit' : 'max poll interval'}: {maxPollMs / 1000} s</text
        >
    {:else}
        {@render bar('stuck', consumerY, stopped, at, ['stuck on one record', 'stuck'])}
    {/if}
</g>

{@render bar('working', partitionY, start, stopped, [`${nameOf(node)} reads`, nameOf(node)])}
<g data-subject="{cause}-partition">
    {@render bar('unread', partitionY, stopped, resumed, [
        `no progress for ${seconds(resumed - stopped)}`,
        seconds(resumed - stopped),
    ])}
    {#if successor}
        {@render bar('working', partitionY, successor.from, at, [
            `${nameOf(successor.node)} reads`,
            nameOf(successor.node),
        ])}
    {/if}
</g>

<style>
    .limit {
        fill: none;
        stroke: var(--fault);
        stroke-width: 2;
        stroke-dasharray: 6 4;
    }
    .timer {
        fill: color-mix(in srgb, var(--k-control) 35%, var(--bg-1));
        stroke: var(--k-control);
    }
    .working {
        fill: color-mix(in srgb, var(--k-request) 30%, var(--bg-1));
        stroke: var(--k-request);
    }
    .stuck {
        fill: var(--brass-bg);
        stroke: var(--brass-g);
    }
    .unread {
        fill: var(--fault-bg);
        stroke: var(--fault);
    }
    text.inside {
        fill: var(--ink);
    }
</style>
