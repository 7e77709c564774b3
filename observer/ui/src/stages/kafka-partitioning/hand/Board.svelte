<!-- The producer with its partitioner's arithmetic, each partition beside its consumer, and the order of processing. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import { grouped } from '../../../model/format';
    import { Chose_How as How } from '../../../wire/gen/producer_pb';
    import Choice from '../../kafka/hand/Choice.svelte';
    import { broker, producer, whyNoBroker } from '../../kafka/hand/clients';
    import Log, { type Cell } from '../../kafka/hand/Log.svelte';
    import Stack from '../../kafka/hand/Stack.svelte';
    import { keyColor } from '../../kafka/partition/layout';
    import { logEndOffset } from '../../kafka/topics';
    import {
        consumers,
        keys,
        nameOfRecord,
        overtakenBy,
        partitionerOf,
        poll,
        positionIn,
        send,
        storedRecords,
        usePartitioner,
        type Partitioning,
    } from './model';

    let { s }: BoardProps<Partitioning> = $props();

    const partitioners = { murmur2: 'Hash the key', 'round-robin': 'Round-robin' };
    const hueOf = (key: string): string | undefined => (keys.includes(key) ? keyColor(keys.indexOf(key)) : undefined);

    const all = $derived(storedRecords(s));
    const latest = $derived(s.stage.produced.at(-1));
    const noBroker = $derived(whyNoBroker(s));
    const done = $derived(
        all.filter(({ processed }) => processed < Infinity).sort((a, b) => a.processed - b.processed),
    );
    const cellsOf = (partition: number): Cell[] =>
        all
            .filter((record) => record.partition === partition)
            .map(({ offset, key, value }) => {
                const look = offset < positionIn(s, partition) ? 'faded' : undefined;
                return { offset, title: key || 'no key', value, hue: hueOf(key), look };
            });
</script>

<Stack>
    <NodeBox node={producer} note="numbers its records in the order in which it sends them">
        <div class="controls">
            {#each keys as key (key)}
                <MoveButton move={send(key)} why={noBroker} label="Send {key}"
                    >Send <b style:color={hueOf(key)}>{key}</b></MoveButton
                >
            {/each}
            <Choice label="Partitioner" options={partitioners} value={partitionerOf(s)} move={usePartitioner} />
        </div>
        <p class="rule">
            {#if latest?.how === How.BY_MURMUR2 || latest?.how === How.BY_CRC32}
                hash({latest.key}) = {grouped(latest.hash)}, and {grouped(latest.hash)} mod {latest.partitions} =
                <b>partition {latest.partition}</b>
            {:else if latest}The producer ignored the key “{latest.key}” and chose <b>partition {latest.partition}</b>.
            {:else}The partitioner chooses a partition for each record.{/if}
        </p>
    </NodeBox>
    <div class="topic" style:--rows={s.stage.partitions.length}>
        <div class="broker">
            <NodeBox node={broker}>
                {#each s.stage.partitions as p (p.index)}
                    <div class="partition">
                        <small>Partition {p.index}</small>
                        <Log
                            label="Partition {p.index}"
                            cells={cellsOf(p.index)}
                            end={logEndOffset(p)}
                            markers={[{ offset: positionIn(s, p.index), label: 'next' }]}
                        />
                    </div>
                {/each}
            </NodeBox>
        </div>
        {#each consumers as node, index (node)}
            {@const p = s.stage.partitions[index]}
            {@const lag = (p ? logEndOffset(p) : 0) - positionIn(s, index)}
            <div class="consumer" style:--row={index + 2}>
                <NodeBox {node}>
                    <div class="controls">
                        <MoveButton
                            move={poll(index)}
                            why={noBroker || (lag <= 0 && `Partition ${index} has no unread record.`)}
                            label="Process next record in partition {index}">Process next</MoveButton
                        >
                        <small>lag <b>{lag}</b></small>
                    </div>
                </NodeBox>
            </div>
        {/each}
    </div>
    <div class="controls" aria-label="Order of processing" role="list">
        <small role="listitem">{done.length > 0 ? 'Order of processing' : 'No record has been processed yet.'}</small>
        {#each done as record (record.event)}
            {@const early = overtakenBy(all, record).some(({ key }) => key === record.key)}
            <span class="done" class:early role="listitem" style:border-color={hueOf(record.key)}
                >{nameOfRecord(record)}{early ? ', too early' : ''}</span
            >
        {/each}
    </div>
</Stack>

<style>
    .topic {
        display: grid;
        grid-template: auto repeat(var(--rows), auto) / minmax(0, 1fr) 220px;
        gap: 6px 10px;
    }
    /* The broker's card shares the rows, so that each consumer stands beside its partition. */
    .broker,
    .broker > :global(section) {
        display: grid;
        grid-row: 1 / -1;
        grid-template: subgrid / minmax(0, 1fr);
    }
    .partition {
        display: grid;
        grid-template-columns: 68px minmax(0, 1fr);
        align-items: center;
    }
    .consumer {
        grid-area: var(--row) / 2;
        align-self: center;
    }
    .done {
        padding: 1px 6px;
        border: 1.5px solid var(--line-2);
        border-radius: 4px;
        font-size: 14px;
    }
    .early {
        background: var(--fault-bg);
        color: var(--fault);
    }
    @container board (max-width: 600px) {
        .topic {
            --slot: 60px;
            grid-template-columns: minmax(0, 1fr) 140px;
            column-gap: 6px;
        }
        .partition {
            display: block;
        }
    }
</style>
