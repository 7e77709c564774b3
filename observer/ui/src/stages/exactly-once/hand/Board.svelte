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
        start: guarantee === 'exactly-once' ? 'Register and resume' : 'Look up the offset',
        [Next.FETCH]: 'Read an order',
        [Next.PRODUCE]: 'Write the bill',
        [Next.COMMIT_OFFSET]: guarantee === 'exactly-once' ? 'Add the offset to the transaction' : 'Commit the offset',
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
    const held = $derived(heldOrder(s));
    const orderMarkers = $derived([
        { offset: committed, label: 'committed offset' },
        { offset: s.stage.pendingOffset ?? -1, label: 'offset in transaction' },
        { offset: held ? held.offset + 1 : (s.stage.position ?? -1), label: 'next read', hue: 'var(--ink-2)' },
    ]);
    const looks: Record<string, Cell['look']> = { aborted: 'removed', uncommitted: 'tentative', duplicate: 'wrong' };
    const billCells = $derived(
        topicRecords(s.stage, 'bills').map(({ offset, value = '', kind, state = '', note }): Cell =>
            kind === 'marker'
                ? { offset, title: value.toLowerCase(), note: 'marker', look: 'faded' }
                : {
                      offset,
                      title: value,
                      note: state === 'uncommitted' ? state : note,
                      hue: hueOf(value),
                      look: looks[state],
                  },
        ),
    );
    const received = $derived(
        orders
            .map((order) => ({ order, count: receivedFor(s, order).length }))
            .filter(({ order, count }) => count > 0 || wasSkipped(s, order)),
    );

    const [runsShown, stepsShown] = [4, 6];
    const runs = $derived(
        s.stage.runs
            .map((run, i) => ({ ...run, number: i + 1 }))
            .filter(({ steps }) => steps.length > 0)
            .slice(-runsShown),
    );
    function pastStep(done: Next, offset: number, transactional: boolean): string {
        if (done === Next.COMMIT_TRANSACTION) return 'committed both';
        if (done === Next.COMMIT_OFFSET) return `${transactional ? 'added' : 'committed'} offset ${offset + 1}`;
        return done === Next.FETCH ? `read ${orders[offset]?.value}` : 'wrote the bill';
    }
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
            label="Guarantee (a change restarts the worker)"
            options={guarantees}
            value={guarantee}
            move={restartWith}
            why={hasOpenTransaction(s) &&
                'A transaction is still open. Commit it, or let a restarted worker register, which aborts it.'}
        />
        {#each runs as run (run.number)}
            <div class="controls past-steps">
                <small>Run {run.number}, {run.guarantee}</small>
                {#if run.steps.length > stepsShown}…{/if}
                {#each run.steps.slice(-stepsShown) as { step: done, offset }, i (i)}
                    <span class="token" style:border-color={keyColor(offset)}
                        >{pastStep(done, offset, run.guarantee === 'exactly-once')}</span
                    >
                {/each}
                {#if run.killed}<span class="token bad">killed</span>{/if}
            </div>
        {/each}
    </NodeBox>
    <div class="columns">
        <NodeBox node={producer}>
            <div class="controls"><MoveButton move={placeOrder} why={noBroker}>Place an order</MoveButton></div>
        </NodeBox>
        <NodeBox node={consumer} note="reads bills with read_committed">
            <div class="controls">
                {#each received as { order, count } (order.offset)}
                    <span class="token" class:bad={count !== 1}
                        >{order.value}: <b>{count} {count === 1 ? 'bill' : 'bills'}</b></span
                    >
                {:else}<small>It has not received a bill.</small>{/each}
            </div>
        </NodeBox>
    </div>
</Stack>

<style>
    .topic {
        --slot: 74px;
        --tall: 42px;
        display: grid;
        grid-template-columns: 52px minmax(0, 1fr);
        min-height: 104px;
    }
    .bills {
        min-height: 0;
    }
    .topic > small {
        padding-top: 28px;
    }
    .past-steps {
        padding-top: 6px;
        border-top: 1px solid var(--line);
    }
    .past-steps small {
        width: 140px;
    }
</style>
