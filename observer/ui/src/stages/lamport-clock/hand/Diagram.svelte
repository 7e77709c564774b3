<!-- The space-time diagram. Time runs downward, and each event has a row of its own. -->
<script lang="ts">
    import Envelope from '../../../hand/Envelope.svelte';
    import { faultRows, lostRow } from '../../../hand/lanes';
    import { usePlay } from '../../../hand/play.svelte';
    import type { Message } from '../../../hand/state';
    import type { Message as Sent } from '../../../wire/gen/lamport_pb';
    import { causalRelation, findCausalChain, messagePairs, type ClockEvent } from '../causality';
    import { hueOf, labelOf, titleOf, type State } from './events';

    interface Props {
        s: State;
        detailOf: (e: ClockEvent) => string;
        picked: ClockEvent[];
        onpick: (e: ClockEvent) => void;
    }
    let { s, detailOf, picked, onpick }: Props = $props();

    const { shown } = usePlay();
    let scroller = $state<HTMLElement>();
    let width = $state(600);
    const { events, nodes } = $derived(s.stage);
    const narrow = $derived(width < 500);
    const row = 42;
    // The outer lanes leave room for their labels, which face outward.
    const inset = $derived(Math.max(108, width / nodes.length / 2));
    const x = (node: number): number =>
        inset + (nodes.indexOf(node) * (width - 2 * inset)) / Math.max(1, nodes.length - 1);
    const faults = $derived([...s.commands.flatMap(faultRows), ...s.lost.map((m) => lostRow(m, 'message lost'))]);
    const ids = $derived(new Set([...events.map(({ id }) => id), ...faults.map(({ event }) => event)]));
    const rows = $derived(new Map([...ids].sort((a, b) => a - b).map((id, i) => [id, i])));
    const y = ({ id }: { id: number }): number => 28 + (rows.get(id) ?? 0) * row;
    const waitingY = (i: number): number => 34 + rows.size * row + i * (narrow ? 48 : 38);
    const height = $derived(waitingY(s.held.length) - 16);

    /** A label stays clear of its event's arrow. */
    const labelIsLeft = (e: ClockEvent): boolean =>
        e.node === nodes[0] || (e.to?.[0] ?? events.find(({ id }) => id === e.from)?.node ?? 0) > e.node;

    const sendOf = ({ from, sent }: Message): ClockEvent | undefined =>
        events.find(
            (e) => e.node === from && e.timestamp === Number((sent?.message as Sent | undefined)?.stamp?.number),
        );

    /** An arrow is straight, unless it has to bow around an event in the middle lane. */
    function route(from: ClockEvent, to: number, endY: number): string {
        const side = Math.sign(to - from.node);
        const [midX, midY] = [(x(from.node) + x(to)) / 2, (y(from) + endY) / 2];
        const inTheWay = events.find((e) => Math.abs(x(e.node) - midX) < 1 && Math.abs(y(e) - midY) < row / 2);
        const line = inTheWay ? `Q${midX} ${2 * y(inTheWay) + row + 4 - midY} ` : 'L';
        return `M${x(from.node)} ${y(from)}${line}${x(to) - side * 19} ${endY - 8}`;
    }

    // One event lights up its causes and effects, and two events light up a chain between them.
    const lit = $derived.by((): readonly ClockEvent[] => {
        const [a, b] = picked;
        if (!a) return [];
        if (b) return findCausalChain(events, a.id, b.id) ?? picked;
        return events.filter((e) => causalRelation(events, a.id, e.id) !== 'concurrent');
    });
    $effect(() => scroller?.scrollTo({ top: height }));
</script>

<div class="diagram" class:narrow bind:this={scroller} bind:clientWidth={width}>
    <svg {width} {height} aria-hidden="true">
        <marker id="clock-arrow" viewBox="0 0 10 10" refX="8" refY="5" markerWidth="6" markerHeight="6" orient="auto">
            <path d="M0 0L10 5L0 10z" fill="var(--ink-2)" />
        </marker>
        {#each nodes as node (node)}<line x1={x(node)} x2={x(node)} y2="100%" stroke={hueOf(node)} />{/each}
        {#each messagePairs(events) as [from, to] (to.id)}
            <path class="gap" d={route(from, to.node, y(to))} />
            <path
                class="arrow"
                stroke={hueOf(from.node)}
                class:lit={lit.includes(from) && lit.includes(to)}
                d={route(from, to.node, y(to))}
            />
        {/each}
        {#each s.held as message, i (message.event)}
            {@const from = sendOf(message)}
            {#if from}<path class="waiting" stroke={hueOf(from.node)} d={route(from, message.to, waitingY(i))} />{/if}
        {/each}
        {#each s.lost as message, i (i)}
            {@const from = sendOf(message)}
            {#if from}<path
                    class="waiting"
                    stroke="var(--fault)"
                    d={route(from, message.to, y({ id: message.event }))}
                />{/if}
        {/each}
    </svg>
    {#each faults as { event, node, title, tone }, i (i)}
        <p class="moment" style:left="{x(node)}px" style:top="{y({ id: event })}px">
            <span style:color={tone === 'bad' ? 'var(--fault)' : undefined}>{title}</span>
        </p>
    {/each}
    {#each events as e (e.id)}
        <p
            class="moment"
            class:left={labelIsLeft(e)}
            style:left="{x(e.node)}px"
            style:top="{y(e)}px"
            style:--hue={hueOf(e.node)}
        >
            <button
                type="button"
                class="ev"
                class:lit={lit.includes(e)}
                class:effect={lit.includes(e) && picked.every(({ id }) => id < e.id)}
                aria-label="{titleOf(s, e)}, {labelOf(e)}"
                aria-pressed={picked.includes(e)}
                onclick={() => onpick(e)}>{e.timestamp}</button
            >
            <span
                ><b class:named={e.kind === 'note'}>{labelOf(e)}</b>
                <small>{detailOf(e)}</small></span
            >
        </p>
    {/each}
    {#each s.held as message, i (message.event)}
        <div
            class="held"
            style:left="{x(message.to) - 18}px"
            style:top="{waitingY(i)}px"
            style:--hue={hueOf(message.from)}
        >
            {#if shown().held.some(({ event }) => event === message.event)}<Envelope {message} />{/if}
        </div>
    {/each}
</div>

<style>
    .diagram {
        position: relative;
        flex: 1 1 0;
        min-height: 170px;
        overflow: hidden auto;
        scrollbar-width: thin;
    }
    svg {
        display: block;
        min-height: 100%;
    }
    line {
        stroke-width: 2;
        opacity: 0.5;
    }
    .arrow,
    .waiting {
        fill: none;
        stroke-width: 1.6;
        stroke-linejoin: round;
    }
    .gap {
        fill: none;
        stroke: var(--bg-1);
        stroke-width: 9;
    }
    .arrow {
        marker-end: url(#clock-arrow);
    }
    .arrow.lit {
        stroke: var(--brass-g);
        stroke-width: 2.4;
    }
    .waiting {
        stroke-dasharray: 5 5;
    }
    .moment,
    .held {
        position: absolute;
        margin-top: -16px;
    }
    .moment {
        display: flex;
        gap: 6px;
        align-items: center;
        height: 32px;
        margin-left: -16px;
        white-space: nowrap;
    }
    button {
        min-width: 32px;
        height: 32px;
        padding: 0 4px;
        border: 0;
        border-radius: 16px;
        background: var(--hue);
        color: var(--bg-2);
        font: 500 17px var(--sans);
        cursor: pointer;
    }
    button.lit {
        box-shadow:
            0 0 0 2px var(--bg-1),
            0 0 0 4px var(--brass-g);
    }
    button.effect:not(:focus-visible) {
        box-shadow: none;
        outline: 2px dashed var(--brass-g);
        outline-offset: 2px;
    }
    button[aria-pressed='true'] {
        box-shadow:
            0 0 0 2px var(--bg-1),
            0 0 0 7px var(--brass-g);
    }
    span {
        padding: 0 3px;
        border-radius: 3px;
        background: color-mix(in srgb, var(--bg-1) 50%, transparent);
        font: 400 14px/1.1 var(--cond);
    }
    .narrow span small {
        font-size: 13px;
    }
    span small {
        display: block;
        color: var(--ink-2);
    }
    span b:not(.named) {
        color: var(--ink-2);
        font-weight: 400;
    }
    .left {
        flex-direction: row-reverse;
        margin-left: 16px;
        text-align: right;
        translate: -100%;
    }
</style>
