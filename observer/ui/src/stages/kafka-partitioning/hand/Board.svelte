<!-- A record's way from left to right: its key, the partitioner, a partition, that partition's consumer and a lamp. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import Reason from '../../../hand/Reason.svelte';
    import { grouped } from '../../../model/format';
    import Choice from '../../kafka/hand/Choice.svelte';
    import { broker, producer, whyNoBroker } from '../../kafka/hand/clients';
    import Log, { type Cell } from '../../kafka/hand/Log.svelte';
    import Stack from '../../kafka/hand/Stack.svelte';
    import { logEndOffset } from '../../kafka/topics';
    import LampCard from './LampCard.svelte';
    import {
        addPartition,
        consumers,
        hueOf,
        isHashed,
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
        type State,
    } from './model';

    let { s, seen }: BoardProps<Partitioning> = $props();

    const partitioners = { murmur2: 'Hash the key', 'round-robin': 'Round-robin' };
    const present = $derived(consumers.filter((node) => s.names[node])); // An older recording has three.
    const all = $derived(storedRecords(seen));
    const latest = $derived(seen.stage.produced.at(-1));
    const noBroker = $derived(whyNoBroker(s));
    const lagIn = (state: State, index: number): number =>
        waitingRecords(state).filter(({ partition }) => partition === index).length;
    const cellsOf = (partition: number): Cell[] =>
        all
            .filter((record) => record.partition === partition)
            .map(({ offset, key, value, serial }) => {
                const look = offset < positionIn(seen, partition) ? 'faded' : undefined;
                return { offset, title: key || 'no key', value: `#${serial} ${value}`, hue: hueOf(key), look };
            });
</script>

<Stack>
    <div class="flow" style:--rows={present.length}>
        <div class="producer">
            <NodeBox node={producer}>
                <div class="switches">
                    {#each keys as key (key)}
                        <span data-place="n{producer}/{key}">
                            <MoveButton move={send(key)} why={noBroker}
                                >Turn <b style:color={hueOf(key)}>{key}</b> {nextValue(s, key)}</MoveButton
                            >
                        </span>
                    {/each}
                </div>
                <p class="partitioner" data-place="partitioner">
                    {#if latest && isHashed(latest)}
                        <span>hash(<b style:color={hueOf(latest.key)}>{latest.key}</b>) mod {latest.partitions}</span>
                        <small>= {grouped(latest.hash)} mod {latest.partitions}</small>
                        <b>= partition {latest.partition}</b>
                    {:else if latest}<span>next in turn</span> <b>= partition {latest.partition}</b>
                    {:else}<small>The partitioner chooses each record’s partition.</small>{/if}
                </p>
                <Reason at="partitioner" lines={5} />
                <Choice label="Partitioner" options={partitioners} value={partitionerOf(s)} move={usePartitioner} />
            </NodeBox>
        </div>
        <div class="broker">
            <NodeBox node={broker}>
                {#each s.stage.partitions as { index } (index)}
                    {@const p = seen.stage.partitions[index]}
                    <div class="partition">
                        <small>Partition {index}</small>
                        <Log
                            label="Partition {index}"
                            place="partition {index}"
                            cells={cellsOf(index)}
                            end={p ? logEndOffset(p) : 0}
                            markers={[{ offset: positionIn(seen, index), label: 'next' }]}
                        />
                    </div>
                {/each}
                {#if s.stage.partitions.length < present.length}
                    <div class="spare awaited"><MoveButton move={addPartition}>Add a partition</MoveButton></div>
                {/if}
            </NodeBox>
        </div>
        {#each present as node, index (node)}
            {@const assigned = index < s.stage.partitions.length}
            <div class="consumer" style:--row={index}>
                <NodeBox {node}>
                    <div class="controls">
                        {#if assigned}
                            <MoveButton
                                move={poll(index)}
                                why={noBroker || (lagIn(s, index) === 0 && `Partition ${index} has no unread record.`)}
                                label="Process next record in partition {index}">Process next</MoveButton
                            >
                            <small>lag <b>{lagIn(seen, index)}</b></small>
                        {:else}<small>has no partition</small>{/if}
                    </div>
                    <Reason at="n{node}" />
                </NodeBox>
            </div>
        {/each}
        <div class="lamps">
            <h2>The lamps</h2>
            {#each lampsOf(seen) as lamp (lamp.key)}<LampCard {lamp} hue={hueOf(lamp.key)} />{/each}
        </div>
    </div>
</Stack>

<style>
    .flow {
        --slot: 47px;
        --tall: 34px;
        --first-row: 2;
        display: grid;
        grid-template: auto repeat(var(--rows), minmax(142px, auto)) / 180px minmax(0, 1fr) 204px 146px;
        gap: 6px 30px;
    }
    .producer {
        grid-area: 1 / 1 / -1;
    }
    .switches {
        display: grid;
        grid-template-columns: 124px;
        gap: 6px;
    }
    .switches span {
        display: grid;
    }
    .partitioner {
        display: grid;
        align-content: center;
        height: 80px;
        margin-top: 44px;
        padding: 0 6px;
        border: 1.5px solid var(--edge);
        border-radius: 6px;
        font-family: var(--cond);
    }
    .producer :global(.b) {
        gap: 3px;
        padding: 0 4px;
        font-family: var(--cond);
    }
    /* The broker's card shares the rows, so that each consumer stands beside its partition. */
    .broker,
    .broker > :global(section) {
        display: grid;
        grid-row: 1 / -1;
        grid-template: subgrid / minmax(0, 1fr);
    }
    .partition {
        border-top: 1px solid var(--line-2);
    }
    .partition :global(.record.record > *) {
        font: 500 12px/14px var(--cond);
    }
    .spare {
        display: grid;
        place-items: center;
        border-radius: 6px;
    }
    .consumer {
        grid-area: calc(var(--row) + var(--first-row)) / 3;
    }
    .lamps {
        display: grid;
        grid-area: 1 / 4 / -1;
        gap: 4px;
        align-content: center;
        grid-template-rows: auto repeat(4, minmax(88px, auto));
        margin-left: 14px;
    }
    @container board (max-width: 780px) {
        .flow {
            --first-row: 4;
            grid-template: auto auto auto repeat(var(--rows), auto) / minmax(0, 1fr) 136px;
            gap: 4px 12px;
        }
        .producer {
            grid-area: 1 / 1 / 2 / -1;
        }
        .switches,
        .lamps {
            grid-template: auto / repeat(4, auto);
            gap: 3px;
        }
        .partition {
            line-height: 1;
        }
        .partitioner {
            display: flex;
            gap: 4px;
            align-items: center;
            height: 28px;
            margin-top: 12px;
            font-size: 13px;
        }
        .broker {
            grid-row: 3 / -1;
        }
        .consumer {
            grid-column: 2;
        }
        .lamps h2,
        .consumer :global([data-reason]) {
            display: none;
        }
        .flow :global(.nodebox) {
            gap: 2px;
            padding-block: 2px;
        }
        .flow :global(.b.b) {
            font-size: 13px;
            padding: 0 3px;
            font-family: var(--cond);
        }
        .lamps {
            grid-area: 2 / 1 / 3 / -1;
            grid-template: minmax(56px, auto) / repeat(4, 1fr);
            margin: 0;
        }
    }
</style>
