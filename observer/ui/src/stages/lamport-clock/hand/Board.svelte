<!-- Three services with their counters, the events that they have counted, and two ways to sort those events. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import { nameOf } from '../../../hand/state';
    import '../../shared/tight-nodes.css';
    import type { ClockEvent } from '../causality';
    import { currentCounter, type LamportClock } from '../lamport-clock';
    import Diagram from './Diagram.svelte';
    import {
        billing,
        happensBefore,
        hueOf,
        latestSale,
        send,
        skew,
        sumOf,
        timeOfDay,
        titleOf,
        vectorOf,
        work,
    } from './events';
    import SortedLog from './SortedLog.svelte';
    import Vectors from './Vectors.svelte';

    let { s, seen, puzzle }: BoardProps<LamportClock> = $props();

    const actions = ['Take an order', 'Take a payment', 'Ship'];
    const skews = [
        { minutes: -10, label: '10 min slow' },
        { minutes: 0, label: 'Correct' },
        { minutes: 10, label: '10 min fast' },
    ];
    let vectors = $derived(puzzle === 'vector-clock');
    let chosen = $state.raw<ClockEvent[]>([]);
    const { events, nodes, skews: skewsNs } = $derived(seen.stage);
    const picked = $derived(events.filter((e) => chosen.includes(e)));
    const [first, second] = $derived(picked);
    // A delivered message stays in the diagram until it has arrived.
    const drawn = $derived(seen === s ? s : (s.commands.at(-1)?.before ?? s));

    function detailOf(e: ClockEvent): string {
        if (vectors) return vectorOf(e.vector);
        return puzzle === 'wall-clock' && e.kind === 'note' ? timeOfDay(s, e) : sumOf(e);
    }

    function pick(e: ClockEvent): void {
        chosen = picked.includes(e) ? [] : picked.length === 1 ? [...picked, e] : [e];
    }
</script>

<div class="clocks tight-nodes">
    <div class="skew" role="group" aria-label="Billing’s wall clock">
        <small>Billing’s wall clock</small>
        <span class="seg">
            {#each skews as { minutes, label } (minutes)}
                <MoveButton move={skew(minutes)} pressed={(skewsNs[billing] ?? 0) === minutes * 60e9}
                    >{label}</MoveButton
                >
            {/each}
        </span>
    </div>
    <div class="services">
        <div class="boxes">
            {#each nodes as node (node)}
                {@const counter = currentCounter(seen.stage, node, Infinity)}
                {@const last = events.findLast((e) => e.node === node && e.timestamp === counter)}
                <div class="service">
                    <p class="sum" data-place="sum {node}" style:--hue={hueOf(node)}>
                        {#if last?.kind === 'receive' && last === events.at(-1)}
                            {@const sender = events.find(({ id }) => id === last.from)?.node ?? 0}
                            max(<b>{last.counterBefore}</b>,
                            <b style:--hue={hueOf(sender)}>{last.receivedTimestamp}</b>) + 1
                        {:else}Lamport clock{/if}
                    </p>
                    <NodeBox {node} hue={hueOf(node)} note={vectors && last ? vectorOf(last.vector) : ''}>
                        <p class="counter moves">
                            <b>{counter}</b>
                            <MoveButton move={work(node)} class="pri">{actions[node - 1] ?? 'Work'}</MoveButton>
                        </p>
                        <div class="moves sends">
                            {#each nodes.filter((to) => to !== node) as to (to)}
                                <MoveButton move={send(node, to)}>Send to {nameOf(s, to)}</MoveButton>
                            {/each}
                        </div>
                    </NodeBox>
                </div>
            {/each}
        </div>
        <p class="rule" role="status">
            {#if first && second && happensBefore(s, first, second)}
                <b>{titleOf(s, first)} happens before {titleOf(s, second)},</b> because a chain leads from one to the other.
            {:else if first && second}
                <b>{titleOf(s, first)} and {titleOf(s, second)} are concurrent,</b> because no chain connects them.
            {:else if first}
                Solid rings mark the causes of {titleOf(s, first)}, and dashed rings mark its effects. Click a second
                event.
            {:else if events.length > 1}Time runs downward. Click two events to compare them.
            {:else}Every event adds 1. A receiver first takes the larger of its counter and the message’s timestamp.{/if}
        </p>
        <Diagram s={drawn} {detailOf} {picked} onpick={pick} />
    </div>
    <div class="sorted">
        {#if vectors}
            <Vectors s={seen} events={second ? picked : latestSale(seen)} />
        {:else}
            <SortedLog s={seen} by="wall clock" />
            <SortedLog s={seen} by="timestamp" />
        {/if}
        <button class="b" type="button" onclick={() => (vectors = !vectors)}
            >{vectors ? 'Hide' : 'Show'} vector clocks</button
        >
    </div>
</div>

<style>
    .clocks {
        display: grid;
        grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) 304px;
        gap: 12px;
        height: 100%;
    }
    .services {
        display: flex;
        grid-area: 1 / 1 / 3;
        flex-direction: column;
    }
    .boxes {
        display: grid;
        grid-auto-columns: minmax(0, 1fr);
        grid-auto-flow: column;
        gap: 8px;
        margin-top: 22px; /* A timestamp travels here. */
    }
    .service {
        display: grid;
        grid-template: auto 1fr / minmax(0, 1fr);
    }
    .sum {
        justify-self: center;
        padding: 0 8px;
        border: 1.5px solid var(--hue);
        border-bottom: 0;
        border-radius: 6px 6px 0 0;
        background: var(--bg-2);
        height: 28px;
        font: 400 17px/26px var(--cond);
        white-space: nowrap;
    }
    .sum b {
        color: var(--hue);
    }
    .counter {
        align-items: center;
    }
    .counter b {
        flex: none;
        min-width: 42px;
        border-radius: 21px;
        background: var(--hue);
        color: var(--bg-2);
        font: 500 22px/42px var(--sans);
        text-align: center;
    }
    .service .sends > :global(.b) {
        padding: 0;
        font: 500 14px/1.05 var(--cond);
        white-space: normal;
    }
    .rule {
        min-height: 34px;
        padding: 8px 0 4px;
        color: var(--ink-2);
        font-size: 14px;
    }
    .sorted {
        display: grid;
        grid-template: minmax(0, 1fr) auto / 5fr 4fr;
        gap: 14px 10px;
    }
    .skew {
        display: grid;
        gap: 4px;
        align-items: center;
    }
    .sorted > button {
        grid-column: 1 / -1;
    }
    .seg > :global(.b) {
        flex: 1;
    }
    @container board (max-width: 780px) {
        .clocks {
            display: block;
            height: auto;
        }
        .services {
            height: 530px;
        }
        .skew {
            grid-template-columns: 72px 1fr;
            margin-bottom: 6px;
        }
        .rule {
            order: 1; /* Its length varies, which would move the events. */
        }
        .sorted {
            max-height: 420px;
            margin-top: 12px;
        }
    }
</style>
