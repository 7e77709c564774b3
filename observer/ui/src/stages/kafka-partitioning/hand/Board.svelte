<!-- A record's way from left to right: its key, the partitioner, a partition, that partition's consumer and a lamp. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import Reason from '../../../hand/Reason.svelte';
    import { grouped } from '../../../model/format';
    import Choice from '../../kafka/hand/Choice.svelte';
    import { broker, producer, whyNoBroker } from '../../kafka/hand/clients';
    import Log from '../../kafka/hand/Log.svelte';
    import Stack from '../../kafka/hand/Stack.svelte';
    import type { RowRecord } from '../../kafka/partition/layout';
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
    let brokerWidth = $state(320);
    const numberedMax = $derived(brokerWidth / 42); // In a longer log, the records are too narrow for their full labels.
    const present = $derived(consumers.filter((node) => s.names[node])); // An older recording has three.
    const all = $derived(storedRecords(seen));
    const latest = $derived(seen.stage.produced.at(-1));
    const noBroker = $derived(whyNoBroker(s));
    const lagIn = (state: State, index: number): number =>
        waitingRecords(state).filter(({ partition }) => partition === index).length;
    const recordsIn = (partition: number): RowRecord[] =>
        all
            .filter((record) => record.partition === partition)
            .map(({ offset, key, value, serial }, _, ofPartition) => {
                const state = offset < positionIn(seen, partition) ? 'faded' : undefined;
                const isNarrow = ofPartition.length > numberedMax;
                return {
                    offset,
                    key: isNarrow ? `${key.charAt(0)}${serial}` : key,
                    value: isNarrow ? value : `#${serial} ${value}`,
                    color: hueOf(key),
                    state,
                };
            });
</script>

<Stack>
    <div class="flow" style:--rows={present.length}>
        <div class="producer">
            <NodeBox node={producer}>
                <Choice label="Partitioner" options={partitioners} value={partitionerOf(s)} move={usePartitioner} />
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
                        <small class="wide-only">= {grouped(latest.hash)} mod {latest.partitions}</small>
                        <b>= partition {latest.partition}</b>
                    {:else if latest}<span>The last record went to</span> <b>partition {latest.partition}</b>
                    {:else}<small>The partitioner chooses each record’s partition.</small>{/if}
                </p>
                <Reason at="partitioner" lines={5} />
            </NodeBox>
        </div>
        <div class="broker" bind:clientWidth={brokerWidth}>
            <NodeBox node={broker} note="topic “lamps”">
                {#each s.stage.partitions as { index } (index)}
                    <div class="partition">
                        <small
                            >partition {index}, lag <b>{lagIn(seen, index)}</b><span class="wide-only"
                                >, next offset to read <b>{positionIn(seen, index)}</b></span
                            ></small
                        >
                        <Log
                            label="Partition {index}"
                            place="partition {index}"
                            records={recordsIn(index)}
                            slots={4}
                            minPitch={20}
                            first={positionIn(seen, index) - 1}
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
                        {:else}<small>reads only partition {index}</small>{/if}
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
        --height: 66px;
        --first-row: 2;
        display: grid;
        grid-template: auto repeat(var(--rows), 142px) / 184px minmax(0, 1fr) 190px 172px;
        gap: 6px 30px;
    }
    .producer {
        grid-area: 1 / 1 / -1;
    }
    .switches {
        display: grid;
        margin-block: 20px 44px;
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
        margin-top: 10px;
        padding: 0 6px;
        color: var(--brass);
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
        display: grid;
        gap: 44px;
        align-content: start;
        border-top: 1px solid var(--line-2);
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
        align-self: center;
        grid-template-rows: auto repeat(4, minmax(90px, auto));
        margin-left: 20px;
        border: 1px solid var(--line-2);
        border-radius: 6px;
        text-align: center;
    }
    @container board (max-width: 780px) {
        .flow {
            --first-row: 3;
            --height: 56px;
            grid-template: auto auto repeat(var(--rows), 100px) / minmax(0, 1fr) 68px 58px;
            gap: 2px 36px;
        }
        .producer {
            grid-area: 1 / 1 / 2 / -1;
        }
        .producer > :global(.nodebox) {
            display: grid;
            grid-template-columns: 1fr 90px 130px;
        }
        .producer :global([role='group']),
        .partitioner {
            grid-column: span 2;
        }
        .switches {
            grid-column: 1 / -1;
            grid-template-columns: 5fr 6fr 6.5fr 6fr;
            gap: 2px;
            margin: 0;
        }
        .partitioner {
            display: flex;
            gap: 4px;
            align-items: center;
            height: 24px;
            margin-top: 16px;
            font-size: 13px;
        }
        .producer :global([data-reason]) {
            align-self: end;
            white-space: nowrap;
        }
        .broker {
            grid-row: 2 / -1;
        }
        .partition {
            gap: 4px;
        }
        .consumer {
            grid-column: 2;
        }
        .flow .consumer > :global(.nodebox.nodebox) {
            gap: 0;
            padding: 0 2px;
        }
        .consumer :global(header) {
            display: contents;
        }
        .flow .consumer :global(header > .b) {
            order: 1;
            width: 100%;
        }
        /* The arrows end at a partition, because there is no room for them between the records. */
        .partition :global([data-place*='/']),
        .producer :global([role='group'] small),
        .consumer :global([data-reason]) {
            display: none;
        }
        .lamps {
            grid-area: 2 / 3 / -1;
            margin: 0;
        }
    }
</style>
