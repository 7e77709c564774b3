<!-- The two topics, the worker's steps in the order of its guarantee, and the bills that the consumer has received. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import { Stepped_Next as Next } from '../../../wire/gen/worker_pb';
    import Choice from '../../kafka/hand/Choice.svelte';
    import { broker, producer, whyNoBroker } from '../../kafka/hand/clients';
    import Log, { type Cell } from '../../kafka/hand/Log.svelte';
    import Stack from '../../kafka/hand/Stack.svelte';
    import { keyColor } from '../../kafka/partition/layout';
    import { committedOffset, topicRecords } from '../pipeline';
    import {
        consumer,
        guaranteeOf,
        hasNoOrder,
        hasOpenTransaction,
        heldOrder,
        placeOrder,
        receivedFor,
        recordsIn,
        restartWith,
        step,
        wasSkipped,
        worker,
        type Billing,
        type Step,
    } from './model';

    let { s }: BoardProps<Billing> = $props();

    const guarantees = {
        'at-most-once': 'At most once',
        'at-least-once': 'At least once',
        'exactly-once': 'Exactly once',
    };
    const loops: Record<string, Step[]> = {
        'at-most-once': [Next.FETCH, Next.COMMIT_OFFSET, Next.PRODUCE],
        'at-least-once': [Next.FETCH, Next.PRODUCE, Next.COMMIT_OFFSET],
        'exactly-once': [Next.FETCH, Next.PRODUCE, Next.COMMIT_OFFSET, Next.COMMIT_TRANSACTION],
    };
    const guarantee = $derived(guaranteeOf(s));
    const labels = $derived<Record<Step, string>>({
        start: 'Look up the offset',
        [Next.FETCH]: 'Read an order',
        [Next.PRODUCE]: 'Write the bill',
        [Next.COMMIT_OFFSET]: guarantee === 'exactly-once' ? 'Add the offset' : 'Commit the offset',
        [Next.COMMIT_TRANSACTION]: 'Commit the transaction',
    });
    const steps = $derived([...new Set<Step>(['start', ...(loops[guarantee] ?? []), s.stage.next])]);
    const noBroker = $derived(whyNoBroker(s));

    const orders = $derived(recordsIn(s, 'orders'));
    const committed = $derived(committedOffset(s.stage, worker));
    const hueOf = (item = ''): string =>
        keyColor(
            Math.max(
                0,
                orders.findIndex(({ value }) => value === item),
            ),
        );
    const orderCells = $derived(
        orders.map((order): Cell => {
            const cell = { offset: order.offset, title: order.value, hue: hueOf(order.value) };
            if (wasSkipped(s, order)) return { ...cell, look: 'wrong', note: 'skipped' };
            return { ...cell, look: order.offset < committed ? 'faded' : undefined };
        }),
    );
    const orderMarkers = $derived([
        { offset: committed, label: 'committed offset' },
        { offset: s.stage.position ?? -1, label: 'worker' },
        { offset: s.stage.pendingOffset ?? -1, label: 'pending' },
    ]);
    const looks: Record<string, Cell['look']> = { aborted: 'removed', uncommitted: 'tentative', duplicate: 'wrong' };
    const billCells = $derived(
        topicRecords(s.stage, 'bills').map(({ offset, value = '', kind, state = '', note }): Cell =>
            kind === 'marker'
                ? { offset, title: value.toLowerCase(), note: 'marker', look: 'faded' }
                : { offset, title: value, note, hue: hueOf(value), look: looks[state] },
        ),
    );
    const received = $derived(
        orders.map((order) => ({ order, count: receivedFor(s, order).length })).filter(({ count }) => count > 0),
    );
    const held = $derived(heldOrder(s));
</script>

<Stack>
    <NodeBox node={broker}>
        <div class="topic">
            <small>Orders</small>
            <Log label="Orders" cells={orderCells} end={orders.length} markers={orderMarkers} />
        </div>
        <div class="topic bills">
            <small>Bills</small>
            <Log label="Bills" cells={billCells} end={billCells.length} />
        </div>
    </NodeBox>
    <NodeBox node={worker} note={held ? `holds the order for ${held.value} in memory` : ''}>
        <div class="controls">
            {#each steps as one, i (one)}
                {@const isNext = one === s.stage.next}
                {#if i > 0}<span aria-hidden="true">→</span>{/if}
                <MoveButton
                    move={() => (isNext ? step : undefined)}
                    why={noBroker ||
                        (isNext
                            ? hasNoOrder(s) && 'There is no new order.'
                            : `The next step is “${labels[s.stage.next]}”.`)}
                    class={isNext ? 'pri' : ''}>{labels[one]}</MoveButton
                >
            {/each}
        </div>
        <Choice
            label="Restart with"
            options={guarantees}
            value={guarantee}
            move={restartWith}
            why={hasOpenTransaction(s) &&
                'A transaction is still open. Commit it, or abort it by starting the worker again.'}
        />
    </NodeBox>
    <div class="columns">
        <NodeBox node={producer}>
            <div class="controls"><MoveButton move={placeOrder} why={noBroker}>Place an order</MoveButton></div>
        </NodeBox>
        <NodeBox node={consumer} note="reads bills with read_committed">
            <div class="controls">
                {#each received as { order, count } (order.offset)}
                    <span class="bill" class:twice={count > 1} style:--hue={hueOf(order.value)}
                        >{order.value}: <b>{count} {count > 1 ? 'bills' : 'bill'}</b></span
                    >
                {:else}<small>It has not received a bill.</small>{/each}
            </div>
        </NodeBox>
    </div>
</Stack>

<style>
    .topic {
        display: grid;
        grid-template-columns: 52px minmax(0, 1fr);
        min-height: 92px;
    }
    .bills {
        min-height: 0;
    }
    .topic > small {
        padding-top: 28px;
    }
    .bill {
        padding: 3px 8px;
        border: 1.5px solid var(--hue);
        border-radius: 4px;
        font-size: 14px;
    }
    .twice {
        border-color: var(--fault);
        background: var(--fault-bg);
        color: var(--fault);
    }
</style>
