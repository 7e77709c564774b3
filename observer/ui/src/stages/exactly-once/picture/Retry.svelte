<!-- Draws the messages that a producer and its broker exchange for the newest record. Time runs from top to bottom. -->
<script lang="ts">
    import { travelProgress, type Rect } from '../../kafka/diagram/shapes';
    import Wire from '../../kafka/diagram/Wire.svelte';
    import { layoutRow, type RowRecord } from '../../kafka/partition/layout';
    import PartitionRow from '../../kafka/partition/PartitionRow.svelte';
    import { findBatch, type ClientMessage } from '../../kafka/client-traffic';
    import { clamp } from '../../shared/geometry';
    import { shortProducerId, topicRecords, nodeSetting, topicTitle, type Pipeline } from '../pipeline';
    import { retryLayout } from './panels';

    interface Props {
        state: Pipeline;
        last: Pipeline;
        at: number;
        node: number;
        panel: Rect;
        small: boolean;
        titled: boolean;
        isSubject: boolean; // False if the panel is only there for comparison.
    }

    let { state: s, last, at, node, panel, small, titled, isSubject }: Props = $props();
    const subject = (parts: string): string | undefined => (isSubject ? parts : undefined);
    const { producer, broker, lineAt } = $derived(retryLayout(panel, small));
    const fontSize = $derived(small ? 12 : 15);
    const topic = $derived(s.members[node]?.topic ?? '');
    const record = $derived(last.produced.findLast((c) => c.node === node));
    const messages = $derived(
        last.traffic.messages
            .filter((l) => l.node === node && record && l.sentAt >= record.ns && l.sentAt <= at)
            .slice(0, 4),
    );
    const stored = $derived(s.traffic.batches.findLast((batch) => batch.topic === topic));
    const idempotent = $derived(nodeSetting(s, node, 'enable_idempotence') === 'true');
    const recognized = $derived(messages.some((l) => l.outcome === 'duplicate' && l.arrivedAt <= at));

    function withSequenceNote(one: RowRecord): RowRecord {
        const sequence = findBatch(s.traffic, topic, 0, one.offset)?.sequence ?? -1;
        return sequence < 0 ? one : { ...one, note: `seq ${sequence}` };
    }
    const cell = $derived(clamp(20, broker.height - (small ? 100 : 146), small ? 44 : 80));
    const row = $derived(
        layoutRow(topicRecords(s, topic).map(withSequenceNote), {
            x: broker.x + 6,
            y: broker.y + (broker.height - cell) / 2 - (small ? 20 : 24),
            width: broker.width - 12,
            height: cell,
            end: 3,
            offsets: false, // Hide the offsets, which could be mistaken for sequence numbers.
            maxPitch: 100,
        }),
    );

    function messageLabel(message: ClientMessage): string {
        if (message.kind === 'ack') return message.outcome === 'lost' && message.arrivedAt <= at ? 'ack lost' : 'ack';
        const request = `${message.attempt > 1 ? 'retry' : 'send'} ${record?.value ?? ''}`;
        if (message.producer < 0) return request;
        const numbers = `ID ${shortProducerId(last, message.producer)}, seq ${message.sequence}`;
        return small ? `${message.attempt > 1 ? 'retry' : record?.value}: ${numbers}` : `${request} (${numbers})`;
    }
</script>

{#if titled}<text class="title" x={panel.x} y={panel.y + (small ? 18 : 28)}
        >{idempotent ? 'With' : 'Without'} idempotence</text
    >{/if}
<rect class="box" data-subject={subject('producer')} {...producer} rx="6" />
<text class="title" x={producer.x + producer.width / 2} y={producer.y + producer.height / 2 - 4} text-anchor="middle"
    >Producer</text
>
{#if stored && stored.producer >= 0}
    <text
        class="accent-text"
        x={producer.x + producer.width / 2}
        y={producer.y + producer.height / 2 + 17}
        text-anchor="middle">{small ? '' : 'producer '}ID {shortProducerId(last, stored.producer)}</text
    >
{/if}

<rect class="box" data-subject={subject('log sequences')} {...broker} rx="6" />
<text x={broker.x + 8} y={broker.y + (small ? 17 : 24)}
    ><tspan class="title">Broker</tspan><tspan dx="8">{topicTitle(topic)} log</tspan></text
>
<PartitionRow {row} />
{#if stored && stored.producer >= 0}
    {@const y = broker.y + broker.height - (small ? 8 : 12)}
    <text class="accent-text" x={broker.x + 8} y={y - fontSize - 3}
        >last from ID {shortProducerId(last, stored.producer)}: seq {stored.sequence}</text
    >
    {#if recognized}<text class="ok-text" x={broker.x + 8} {y}>duplicate discarded</text>{/if}
{/if}

{#each messages as message, i (i)}
    {@const y = lineAt(i)}
    {@const ends = [
        { x: producer.x + producer.width, y },
        { x: broker.x, y },
    ]}
    {@const lost = message.outcome === 'lost'}
    <Wire
        points={message.kind === 'ack' ? ends.toReversed() : ends}
        progress={travelProgress(message.sentAt, message.arrivedAt, at) * (lost ? 0.65 : 1)}
        lost={lost && message.arrivedAt <= at}
        color={message.kind !== 'ack' ? undefined : lost && message.arrivedAt <= at ? 'var(--fault)' : 'var(--ok)'}
        subject={lost ? subject('ack') : undefined}
        label={messageLabel(message)}
        labelAt={{
            x: (producer.x + producer.width + broker.x) / 2 + (message.kind === 'ack' ? 14 : 0),
            y: y - fontSize,
        }}
        {fontSize}
    />
{/each}
