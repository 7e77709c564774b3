<!-- A producer, its broker, and every message about the producer's newest record, from top to bottom. -->
<script lang="ts">
    import { traveled, type Rect } from '../../kafka/diagram/shapes';
    import Wire from '../../kafka/diagram/Wire.svelte';
    import { layoutRow, type RowRecord } from '../../kafka/partition/layout';
    import PartitionRow from '../../kafka/partition/PartitionRow.svelte';
    import { batchOf, type Letter } from '../../kafka/letters';
    import { clamp } from '../../shared/geometry';
    import { shortIdOf, recordsOf, settingOf, titleOf, type Pipeline } from '../pipeline';
    import { retryLayout } from './panels';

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
    const { producer, broker, lineAt } = $derived(retryLayout(panel, small));
    const fontSize = $derived(small ? 12 : 15);
    const topic = $derived(s.members[node]?.topic ?? '');
    const record = $derived(last.choices.findLast((c) => c.node === node));
    const letters = $derived(
        last.letters.all.filter((l) => l.node === node && record && l.from >= record.ns && l.from <= at).slice(0, 4),
    );
    const stored = $derived(s.letters.batches.findLast((batch) => batch.topic === topic));
    const idempotent = $derived(settingOf(s, node, 'enable_idempotence') === 'true');
    const recognized = $derived(letters.some((l) => l.ends === 'known' && l.to <= at));

    function noted(one: RowRecord): RowRecord {
        const sequence = batchOf(s.letters, topic, 0, one.offset)?.sequence ?? -1;
        return sequence < 0 ? one : { ...one, note: `seq ${sequence}` };
    }
    const cell = $derived(clamp(20, broker.height - (small ? 100 : 146), small ? 44 : 80));
    const row = $derived(
        layoutRow(recordsOf(s, topic).map(noted), {
            x: broker.x + 6,
            y: broker.y + (broker.height - cell) / 2 - (small ? 20 : 24),
            width: broker.width - 12,
            height: cell,
            end: 3,
            offsets: false, // They would be mistaken for sequence numbers.
            maxPitch: 100,
        }),
    );

    function labelOf(letter: Letter): string {
        if (letter.kind === 'answer') return letter.ends === 'lost' && letter.to <= at ? 'ack lost' : 'ack';
        const request = `${letter.attempt > 1 ? 'retry' : 'send'} ${record?.value ?? ''}`;
        if (letter.producer < 0) return request;
        const numbers = `ID ${shortIdOf(last, letter.producer)}, seq ${letter.sequence}`;
        return small ? `${letter.attempt > 1 ? 'retry' : record?.value}: ${numbers}` : `${request} (${numbers})`;
    }
</script>

{#if titled}<text class="title" x={panel.x} y={panel.y + (small ? 18 : 28)}
        >{idempotent ? 'With' : 'Without'} idempotence</text
    >{/if}
<rect class="box" {...producer} rx="6" />
<text class="title" x={producer.x + producer.width / 2} y={producer.y + producer.height / 2 - 4} text-anchor="middle"
    >Producer</text
>
{#if stored && stored.producer >= 0}
    <text
        class="accent-text"
        x={producer.x + producer.width / 2}
        y={producer.y + producer.height / 2 + 17}
        text-anchor="middle">{small ? '' : 'producer '}ID {shortIdOf(last, stored.producer)}</text
    >
{/if}

<rect class="box" {...broker} rx="6" />
<text x={broker.x + 8} y={broker.y + (small ? 17 : 24)}
    ><tspan class="title">Broker</tspan><tspan dx="8">{titleOf(topic)} log</tspan></text
>
<PartitionRow {row} />
{#if stored && stored.producer >= 0}
    {@const y = broker.y + broker.height - (small ? 8 : 12)}
    <text class="accent-text" x={broker.x + 8} y={y - fontSize - 3}
        >last from ID {shortIdOf(last, stored.producer)}: seq {stored.sequence}</text
    >
    {#if recognized}<text class="ok-text" x={broker.x + 8} {y}>duplicate discarded</text>{/if}
{/if}

{#each letters as letter, i (i)}
    {@const y = lineAt(i)}
    {@const ends = [
        { x: producer.x + producer.width, y },
        { x: broker.x, y },
    ]}
    {@const lost = letter.ends === 'lost'}
    <Wire
        points={letter.kind === 'answer' ? ends.toReversed() : ends}
        progress={traveled(letter.from, letter.to, at) * (lost ? 0.65 : 1)}
        lost={lost && letter.to <= at}
        color={letter.kind !== 'answer' ? undefined : lost && letter.to <= at ? 'var(--fault)' : 'var(--ok)'}
        label={labelOf(letter)}
        labelAt={{
            x: (producer.x + producer.width + broker.x) / 2 + (letter.kind === 'answer' ? 14 : 0),
            y: y - fontSize,
        }}
        {fontSize}
    />
{/each}
