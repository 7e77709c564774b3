<!-- Draws a worker between its input topic (orders) and its output topic (bills), with its progress on the current
     order. -->
<script lang="ts">
    import { isDead } from '../../../model/processes';
    import { travelProgress, type Rect } from '../../kafka/diagram/shapes';
    import Wire from '../../kafka/diagram/Wire.svelte';
    import { findBatch } from '../../kafka/client-traffic';
    import { layoutRow, type Pointer, type RowRecord } from '../../kafka/partition/layout';
    import PartitionRow from '../../kafka/partition/PartitionRow.svelte';
    import type { KafkaNode } from '../../kafka/topics';
    import { committedOffset, shortProducerId, topicRecords, topicTitle, type Pipeline } from '../pipeline';
    import { workerLayout } from './panels';

    interface Props {
        state: Pipeline;
        last: Pipeline;
        at: number;
        node: number;
        panel: Rect;
        small: boolean;
    }

    let { state: s, last, at, node, panel, small }: Props = $props();
    const { worker, ...places } = $derived(workerLayout(panel, small));
    const { topic = '', results = '', life } = $derived<Partial<KafkaNode>>(s.members[node] ?? {});
    const down = $derived(isDead(life) || life === 'starting');
    const work = $derived(s.working[node]);
    const committed = $derived(committedOffset(s, node));
    const sends = $derived(
        last.traffic.messages.filter(
            (l) => l.kind === 'produce' && l.node === node && l.sentAt >= (s.started[node] ?? 0),
        ),
    );
    const send = $derived(work && sends.find((l) => l.sentAt >= work.ns && l.sentAt <= at));
    const done = $derived.by(() => {
        if (!work) return 0;
        return committed > work.offset ? 3 : send?.arrivedAt && send.arrivedAt <= at ? 2 : 1;
    });

    const orders = $derived.by(() => {
        const pointers: Pointer[] = [
            { offset: committed, label: 'committed offset', shape: 'flag', tone: 'ok', subject: 'offset' },
        ];
        const highlightCurrent = (one: RowRecord): RowRecord =>
            one.offset === work?.offset && done < 3 ? { ...one, state: 'highlighted' } : one;
        return layoutRow(topicRecords(s, topic).map(highlightCurrent), {
            ...places.orders,
            end: 2,
            pointers,
            minPitch: 44,
            maxPitch: 170,
        });
    });
    const bills = $derived.by(() => {
        const withProducerNote = (one: RowRecord): RowRecord => {
            const batch = findBatch(s.traffic, results, 0, one.offset);
            const value = `${one.value ?? ''} bill${one.state === 'duplicate' ? ' again' : ''}`;
            return batch
                ? { ...one, value, note: `ID ${shortProducerId(last, batch.producer)}, seq ${batch.sequence}` }
                : one;
        };
        return layoutRow(topicRecords(s, results).map(withProducerNote), {
            ...places.bills,
            end: 3,
            maxPitch: 300,
            minPitch: 50,
            offsets: false, // Hide the output's offsets, which could be mistaken for offsets in the input topic.
        });
    });
    const order = $derived(orders.slots.find((slot) => slot.offset === work?.offset)?.record?.value);
    const steps = $derived([`read ${order ? `the ${order}` : 'an'} order`, 'write the bill', 'save the offset']);
    const line = $derived(worker.height / 4.4);
    const size = $derived(small ? 12 : 18);
    const middle = $derived(orders.y + orders.height / 2);
    const outputX = $derived(worker.x + worker.width * 0.6);
    const output = $derived([
        { x: outputX, y: worker.y + worker.height },
        { x: outputX, y: bills.y - 3 },
    ]);
</script>

<text class="title" x={orders.left} y={orders.y - 10}>{topicTitle(topic)} log</text>
<PartitionRow row={orders} />
<text class="title" x={bills.left} y={bills.y - 10}>{topicTitle(results)} log</text>
<PartitionRow row={bills} subject="log" />

<rect class="box" data-subject="worker" class:down {...worker} rx="6" />
<text x={worker.x + 9} y={worker.y + line} font-size={size}>
    <tspan class="title">Worker</tspan>
    {#if down}
        <tspan class="fault-text" dx="4">crashed</tspan>
    {:else if sends[0]}
        <tspan class="accent-text" dx="4">producer ID {shortProducerId(last, sends[0].producer)}</tspan>
    {:else if (s.members[node]?.boot ?? 1) > 1}
        <tspan class="accent-text" dx="4">restarted</tspan>
    {/if}
</text>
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
    {#if send}<Wire
            points={output}
            progress={travelProgress(send.sentAt, send.arrivedAt, at)}
            arrivedNs={send.arrivedAt}
        />{/if}
{/if}
