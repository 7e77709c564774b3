<!-- The producer with its partitioner's arithmetic, each partition beside its consumer, and the lamps. -->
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
    import LampCard from './LampCard.svelte';
    import {
        consumers,
        describeBacklog,
        keys,
        lampsOf,
        nextValue,
        partitionerOf,
        poll,
        positionIn,
        send,
        storedRecords,
        usePartitioner,
        waitingRecords,
        type Partitioning,
    } from './model';

    let { s }: BoardProps<Partitioning> = $props();

    const partitioners = { murmur2: 'Hash the key', 'round-robin': 'Round-robin' };
    const hueOf = (key: string): string | undefined => (keys.includes(key) ? keyColor(keys.indexOf(key)) : undefined);

    const all = $derived(storedRecords(s));
    const latest = $derived(s.stage.produced.at(-1));
    const noBroker = $derived(whyNoBroker(s));
    const waiting = $derived(waitingRecords(s));
    const lags = $derived(consumers.map((_, index) => waiting.filter(({ partition }) => partition === index).length));
    const cellsOf = (partition: number): Cell[] =>
        all
            .filter((record) => record.partition === partition)
            .map(({ offset, key, value, serial }) => {
                const look = offset < positionIn(s, partition) ? 'faded' : undefined;
                return { offset, title: key || 'no key', value: `#${serial} ${value}`, hue: hueOf(key), look };
            });
</script>

<Stack>
    <NodeBox node={producer} note="uses the lamp as the key">
        <div class="controls">
            {#each keys as key (key)}
                <MoveButton move={send(key)} why={noBroker}
                    >Turn <b style:color={hueOf(key)}>{key}</b> {nextValue(s, key)}</MoveButton
                >
            {/each}
            <Choice label="Partitioner" options={partitioners} value={partitionerOf(s)} move={usePartitioner} />
        </div>
        <p class="rule">
            {#if latest?.how === How.BY_MURMUR2 || latest?.how === How.BY_CRC32}
                hash({latest.key}) mod {latest.partitions} = {grouped(latest.hash)} mod {latest.partitions} = {latest.partition},
                so the record went to
                <b>partition {latest.partition}</b>.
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
            {@const lag = lags[index] ?? 0}
            <div class="consumer" style:--row={index + 2}>
                <NodeBox {node}>
                    <div class="controls">
                        <MoveButton
                            move={poll(index)}
                            why={noBroker || (lag <= 0 && `Partition ${index} has no unread record.`)}
                            label="Process next record in partition {index}">Process next</MoveButton
                        >
                        <small
                            >{#if lag > 0}lag <b>{lag}</b>{:else}idle{/if}</small
                        >
                    </div>
                </NodeBox>
            </div>
        {/each}
    </div>
    <p class="rule">{describeBacklog(s)}</p>
    <div class="columns" style:--column="160px">
        {#each lampsOf(s) as lamp (lamp.key)}<LampCard {lamp} hue={hueOf(lamp.key)} />{/each}
    </div>
</Stack>

<style>
    .topic {
        --slot: 62px;
        --tall: 42px;
        display: grid;
        grid-template: auto repeat(var(--rows), auto) / minmax(0, 1fr) 190px;
        gap: 6px 22px;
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
        border-top: 1px solid var(--line-2);
    }
    .consumer {
        position: relative;
        grid-area: var(--row) / 2;
        align-self: center;
    }
    .consumer::before {
        content: '→' / '';
        position: absolute;
        top: calc(50% - 12px);
        left: -18px;
    }
    @container board (max-width: 600px) {
        .topic {
            grid-template-columns: minmax(0, 1fr) 140px;
        }
        .partition {
            display: block;
        }
    }
</style>
