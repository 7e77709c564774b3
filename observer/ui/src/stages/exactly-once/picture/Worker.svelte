<!-- A worker between its orders and its bills, with the steps that it has completed for the current order. -->
<script lang="ts">
    import { isDead } from '../../../model/processes';
    import { traveled, type Rect } from '../../kafka/diagram/shapes';
    import Wire from '../../kafka/diagram/Wire.svelte';
    import { batchOf } from '../../kafka/letters';
    import { layoutRow, type Pointer, type RowRecord } from '../../kafka/partition/layout';
    import PartitionRow from '../../kafka/partition/PartitionRow.svelte';
    import type { Member } from '../../kafka/topics';
    import { committedOf, shortIdOf, recordsOf, settingOf, titleOf, type Pipeline } from '../pipeline';
    import { labeled } from './labels';
    import { workerLayout } from './panels';

    interface Props {
        state: Pipeline;
        last: Pipeline;
        at: number;
        node: number;
        panel: Rect;
        small: boolean;
        titled: boolean;
    }

    let { state: s, last, at, node, panel, small, titled }: Props = $props();
    const { worker, ...places } = $derived(workerLayout(panel, small));
    const { topic = '', results = '', group = '', life } = $derived<Partial<Member>>(s.members[node] ?? {});
    const transactional = $derived(settingOf(s, node, 'processing_guarantee') === 'exactly-once');
    const down = $derived(isDead(life) || life === 'starting');
    const work = $derived(s.working[node]);
    const committed = $derived(committedOf(s, node));
    const sends = $derived(
        last.letters.all.filter((l) => l.kind === 'records' && l.node === node && l.from >= (s.started[node] ?? 0)),
    );
    const send = $derived(work && sends.find((l) => l.from >= work.ns && l.from <= at));
    const done = $derived.by(() => {
        if (!work) return 0;
        return committed > work.offset ? 3 : send?.to && send.to <= at ? 2 : 1;
    });

    const orders = $derived.by(() => {
        const pending = s.pending[group];
        const pointers: Pointer[] = [{ offset: committed, label: 'committed offset', shape: 'flag', tone: 'ok' }];
        const waiting = pending !== undefined && pending > committed;
        if (waiting)
            pointers.push({ offset: pending, label: 'pending offset', shape: 'line', side: 'above', tone: 'plain' });
        const current = (one: RowRecord): RowRecord =>
            one.offset === work?.offset && done < 3 && !waiting ? { ...one, state: 'highlighted' } : one;
        return layoutRow(recordsOf(s, topic).map(current), {
            ...places.orders,
            end: 2,
            pointers,
            minPitch: 44,
            maxPitch: 170,
        });
    });
    const bills = $derived.by(() => {
        const signed = (one: RowRecord): RowRecord => {
            const batch = batchOf(s.letters, results, 0, one.offset);
            const value = one.state === 'duplicate' ? `${one.value} again` : one.value;
            return batch
                ? { ...one, value, note: `ID ${shortIdOf(last, batch.producer)}, seq ${batch.sequence}` }
                : one;
        };
        const records = recordsOf(s, results);
        const options = { ...places.bills, end: transactional ? 6 : 3, maxPitch: small ? 110 : 200, minPitch: 50 };
        return layoutRow(transactional ? records.map(labeled) : records.map(signed), options);
    });
    const repeated = $derived(recordsOf(s, results).find((bill) => bill.state === 'duplicate')?.value);
    const order = $derived(orders.slots.find((slot) => slot.offset === work?.offset)?.record?.value ?? 'an order');
    const recovered = $derived(done === 3 && recordsOf(s, results).some((bill) => bill.state === 'aborted'));
    const steps = $derived([
        `consume ${order}`,
        'produce the bill',
        transactional ? 'commit the bill and offset' : 'commit the offset',
    ]);
    const line = $derived(worker.height / 4.4);
    const size = $derived(small ? 12 : 18);
    const middle = $derived(orders.y + orders.height / 2);
    // After an abort, the arrow points past the marker, to where the new bill is appended.
    const outputX = $derived(
        bills.slots.some((slot) => slot.record?.state === 'aborted')
            ? places.bills.x + places.bills.width * 0.75
            : worker.x + (small ? 56 : 24),
    );
    const output = $derived([
        { x: outputX, y: worker.y + worker.height },
        { x: outputX, y: bills.y - 3 },
    ]);
</script>

{#if titled}<text class="title" x={panel.x} y={panel.y + (small ? 16 : 26)}
        >{transactional ? 'With' : 'Without'} a transaction{#if repeated}<tspan class="accent-text"
                >: {repeated} was billed twice</tspan
            >{:else if recovered}<tspan class="ok-text">: {order} was billed once</tspan>{/if}</text
    >{/if}
<text x={orders.left} y={orders.y - 8}>{titleOf(topic)}</text>
<PartitionRow row={orders} />
<text x={bills.left} y={bills.y - 7}>{titleOf(results)}</text>
<PartitionRow row={bills} />

<rect class="box" class:down {...worker} rx="6" />
<text x={worker.x + 9} y={worker.y + line} font-size={size}>
    <tspan class="title">Worker</tspan>
    {#if down}
        <tspan class="fault-text" dx="4">crashed</tspan>
    {:else if transactional}
        <tspan class="accent-text" dx="4">transactional ID: {settingOf(s, node, 'transactional_id')}</tspan>
    {:else if sends[0]}
        <tspan class="accent-text" dx="4">producer ID {shortIdOf(last, sends[0].producer)}</tspan>
    {:else if (s.members[node]?.boot ?? 1) > 1}
        <tspan class="accent-text" dx="4">restarted</tspan>
    {/if}
</text>
{#if transactional}
    <rect
        x={worker.x + 4}
        y={worker.y + line * 2.5 - size * 0.35}
        width={worker.width - 8}
        height={line * 1.9 + size * 0.35 - 3}
        rx="4"
        fill="none"
        stroke="currentColor"
        stroke-dasharray="4 3"
    />
    <text x={worker.x + worker.width - 10} y={worker.y + line * 3} font-size={small ? 12 : 14} text-anchor="end"
        >transaction</text
    >
{/if}
{#each steps as step, i (i)}
    {@const failed = down && i === done}
    <text
        class:ok-text={i < done}
        class:fault-text={failed}
        x={worker.x + 9}
        y={worker.y + line * (i + 2)}
        font-size={size}
    >
        <tspan>{i < done ? '✓' : failed ? '✕' : '–'}</tspan><tspan x={worker.x + 9 + size * 1.4}>{step}</tspan>
    </text>
{/each}
{#if work && !down}
    <Wire
        points={[
            { x: orders.right + 2, y: middle },
            { x: worker.x - 1, y: middle },
        ]}
    />
    {#if send}<Wire points={output} progress={traveled(send.from, send.to, at)} />{/if}
{/if}
