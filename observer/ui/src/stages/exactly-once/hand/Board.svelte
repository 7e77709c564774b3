<!-- The worker's steps between the producer and the consumer, above what the broker stores: orders, offset and bills. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import Reason from '../../../hand/Reason.svelte';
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
        hueOf,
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

    let { s, seen }: BoardProps<Billing> = $props();

    const guarantees = {
        'at-most-once': 'At most once',
        'at-least-once': 'At least once',
        'exactly-once': 'Exactly once',
    };
    const writes: Record<string, Step[]> = {
        'at-most-once': [Next.COMMIT_OFFSET, Next.PRODUCE],
        'at-least-once': [Next.PRODUCE, Next.COMMIT_OFFSET],
        'exactly-once': [Next.PRODUCE, Next.COMMIT_OFFSET, Next.COMMIT_TRANSACTION],
    };
    const guarantee = $derived(guaranteeOf(s));
    const labels = $derived<Record<Step, string>>({
        start: guarantee === 'exactly-once' ? 'Register and resume' : 'Look up the offset',
        [Next.FETCH]: 'Read an order',
        [Next.PRODUCE]: 'Write the bill',
        [Next.COMMIT_OFFSET]: guarantee === 'exactly-once' ? 'Add the offset' : 'Commit the offset',
        [Next.COMMIT_TRANSACTION]: 'Commit both',
    });
    const transactional = $derived(guarantee === 'exactly-once');
    const noBroker = $derived(whyNoBroker(s));

    const orders = $derived(recordsIn(seen, 'orders'));
    const committed = $derived(committedOffset(seen.stage, worker));
    const orderCells = $derived(
        orders.map((order): Cell => {
            const cell = { offset: order.offset, title: order.value, hue: hueOf(seen, order.value) };
            if (wasSkipped(seen, order)) return { ...cell, look: 'wrong', note: 'skipped' };
            return { ...cell, look: order.offset < committed ? 'faded' : undefined };
        }),
    );
    const held = $derived(heldOrder(seen));
    const orderMarkers = $derived([
        { offset: committed, label: 'committed' },
        { offset: held ? held.offset + 1 : (seen.stage.position ?? -1), label: 'next read', hue: 'var(--ink-2)' },
    ]);
    const looks: Record<string, Cell['look']> = { aborted: 'removed', uncommitted: 'tentative', duplicate: 'wrong' };
    const billCells = $derived(
        topicRecords(seen.stage, 'bills').map(({ offset, value = '', kind, state = '', note }): Cell =>
            kind === 'marker'
                ? { offset, title: value, note: 'marker', look: 'faded' }
                : {
                      offset,
                      title: value,
                      note: state === 'uncommitted' ? state : note,
                      hue: hueOf(seen, value),
                      look: looks[state],
                  },
        ),
    );
    const received = $derived(
        orders
            .map((order) => ({ order, count: receivedFor(seen, order).length }))
            .filter(({ order, count }) => count > 0 || wasSkipped(seen, order)),
    );

    const [runsShown, stepsShown] = [3, 5];
    const runs = $derived(
        seen.stage.runs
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

{#snippet stepButton(one: Step)}
    {@const isNext = one === s.stage.next}
    <MoveButton
        move={() => (isNext ? step : undefined)}
        why={noBroker ||
            (isNext ? hasNoOrder(s) && 'There is no new order.' : `The next step is “${labels[s.stage.next]}”.`)}
        class={isNext ? 'pri' : ''}>{labels[one]}</MoveButton
    >
{/snippet}

<Stack>
    <div class="billing">
        <div class="producer">
            <NodeBox node={producer}><MoveButton move={placeOrder} why={noBroker}>Place an order</MoveButton></NodeBox>
        </div>
        <div class="worker">
            <NodeBox node={worker} note={held ? `holds the ${held.value} order in memory` : ''}>
                <Choice
                    label="Restart with"
                    options={guarantees}
                    value={guarantee}
                    move={restartWith}
                    why={hasOpenTransaction(s) &&
                        'A transaction is still open. Commit it, or let a restarted worker register, which aborts it.'}
                />
                <div class="controls">
                    {@render stepButton('start')} <span aria-hidden="true">→</span>
                    {@render stepButton(Next.FETCH)} <span aria-hidden="true">→</span>
                </div>
                <fieldset
                    class="controls"
                    class:transactional
                    class:open={hasOpenTransaction(seen)}
                    data-place="transaction"
                >
                    <legend
                        >{!transactional
                            ? 'Two separate writes'
                            : hasOpenTransaction(seen)
                              ? 'Open transaction'
                              : 'One transaction'}</legend
                    >
                    {#each writes[guarantee] ?? [] as one, i (one)}
                        {#if i > 0}<span aria-hidden="true">→</span>{/if}
                        {@render stepButton(one)}
                    {/each}
                </fieldset>
                <Reason at="n{worker}" />
            </NodeBox>
        </div>
        <div class="consumer">
            <NodeBox node={consumer}>
                <small>uses read_committed</small>
                <div class="controls received">
                    {#each received as { order, count } (order.offset)}
                        <span class="token" class:bad={count !== 1}
                            >{order.value}: <b>{count} {count === 1 ? 'bill' : 'bills'}</b></span
                        >
                    {:else}<span class="token awaited">no bills yet</span>{/each}
                </div>
                <Reason at="n{consumer}" />
            </NodeBox>
        </div>
        <div class="broker">
            <NodeBox node={broker}>
                <div class="topics">
                    <div>
                        <small>Orders</small>
                        <Log
                            label="Orders"
                            place="orders"
                            cells={orderCells}
                            end={orders.length}
                            markers={orderMarkers}
                        />
                    </div>
                    <p class="offsets" data-place="offsets">
                        <small>Committed offset</small>
                        <b>{committed}</b>
                        {#if seen.stage.pendingOffset !== undefined && transactional}<small class="open"
                                >{seen.stage.pendingOffset} is uncommitted</small
                            >{/if}
                    </p>
                    <div class="bills">
                        <small>Bills</small>
                        <Log label="Bills" place="bills" cells={billCells} end={billCells.length} />
                    </div>
                </div>
                <Reason at="n{broker}" lines={1} />
            </NodeBox>
        </div>
    </div>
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
</Stack>

<style>
    .billing {
        display: grid;
        grid-template: 'producer worker consumer' 'broker broker broker' / 180px minmax(0, 1fr) 250px;
        gap: 52px 20px;
    }
    .producer {
        grid-area: producer;
        align-self: end;
    }
    .worker {
        grid-area: worker;
    }
    .consumer {
        display: grid;
        grid-area: consumer;
    }
    .consumer .received {
        flex: 1;
        gap: 3px;
        align-content: start;
        font-family: var(--cond);
    }
    .broker {
        grid-area: broker;
    }
    fieldset {
        margin: 0;
        padding: 2px 8px 8px;
        border: 2px solid transparent;
        border-radius: 8px;
    }
    legend {
        padding: 0 4px;
        color: var(--ink-2);
        font-size: 14px;
    }
    .transactional {
        border-color: var(--edge);
    }
    /* Everything in the open transaction has the same outline. */
    .open,
    .bills :global(.record.tentative) {
        border: 2px dashed var(--brass);
        background: var(--brass-bg);
        color: var(--ink);
    }
    .topics {
        --slot: 60px;
        --tall: 40px;
        display: grid;
        grid-template-columns: minmax(0, 5fr) 124px minmax(0, 7fr);
        gap: 6px 12px;
        min-height: 114px;
    }
    .bills {
        --slot: 82px;
    }
    .offsets {
        display: grid;
        align-self: start;
        padding: 4px;
        border: 1.5px solid var(--edge);
        border-radius: 6px;
        font-family: var(--cond);
        text-align: center;
    }
    .offsets b {
        color: var(--brass);
        font: 400 30px/1.2 var(--sans);
    }
    .past-steps small {
        width: 140px;
    }
    @container board (max-width: 780px) {
        .billing {
            grid-template: 'worker worker' 'broker broker' 'producer consumer' / 140px minmax(0, 1fr);
            gap: 14px 6px;
        }
        .billing :global(.nodebox) {
            gap: 2px;
        }
        .billing :global(.b.b) {
            padding: 0 5px;
            font-family: var(--cond);
        }
        .topics {
            grid-template-columns: minmax(0, 1fr) 80px;
        }
        .bills {
            --slot: 68px;
            grid-column: 1 / -1;
        }
    }
</style>
