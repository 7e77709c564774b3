<!-- The partitions with their committed offsets and owners, the coordinator's member list, and the consumers. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import LifeButton from '../../../hand/LifeButton.svelte';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import { isRunning, nameOf } from '../../../hand/state';
    import { Group_State as Phase } from '../../../wire/gen/kafka_pb';
    import { broker, producer, whyNoBroker } from '../../kafka/hand/clients';
    import Log, { type Cell, type Marker } from '../../kafka/hand/Log.svelte';
    import Stack from '../../kafka/hand/Stack.svelte';
    import { keyColor } from '../../kafka/partition/layout';
    import { logRecords } from '../../kafka/topics';
    import {
        commit,
        committedIn,
        consumers,
        endOf,
        expire,
        hasJoined,
        join,
        leave,
        ownedBy,
        ownerOf,
        partitions,
        phaseOf,
        poll,
        positionsOf,
        readsOf,
        send,
        silentSessions,
        type Groups,
    } from './model';

    let { s }: BoardProps<Groups> = $props();

    const hueOf = (node = 0): string | undefined =>
        consumers.includes(node) ? keyColor(consumers.indexOf(node)) : undefined;
    const shortName = (node: number): string => `C${consumers.indexOf(node) + 1}`;
    const readersShown = 7;
    // Both rows omit the same number of entries, so that the pauses of one rebalance line up.
    const omitted = $derived(Math.max(0, ...s.stage.readers.map(({ length }) => length - readersShown)));
    const noBroker = $derived(whyNoBroker(s));
    const silent = $derived(silentSessions(s));
    const status = $derived.by(() => {
        if (phaseOf(s) === Phase.EMPTY) return 'The group is empty.';
        if (phaseOf(s) === Phase.STABLE) return 'Group members:';
        return silent.length > 0 ? 'The rebalance is waiting for a silent member.' : 'The group is rebalancing.';
    });

    function cellsOf(partition: number): Cell[] {
        const p = s.stage.partitions[partition];
        return (p ? logRecords(p) : []).map(({ offset, value }) => {
            const readers = readsOf(s, { partition, offset }).map(({ node }) => node);
            const look = readers.length > 1 ? 'wrong' : offset < committedIn(s, partition) ? 'faded' : undefined;
            const note = readers.length > 0 ? `by ${readers.map(shortName).join(', ')}` : undefined;
            return { offset, title: value, note, hue: hueOf(readers[0]), look };
        });
    }

    const markersOf = (partition: number): Marker[] => [
        { offset: committedIn(s, partition), label: 'committed offset' },
        ...consumers.flatMap((node) => {
            const offset = positionsOf(s, node)[partition];
            return offset === undefined ? [] : [{ offset, label: `${shortName(node)} is here`, hue: hueOf(node) }];
        }),
    ];
    const uncommittedBy = (node: number): number =>
        ownedBy(s, node).reduce((sum, p) => sum + Math.max(0, (positionsOf(s, node)[p] ?? 0) - committedIn(s, p)), 0);
</script>

<Stack>
    <NodeBox node={broker} note="is the group’s coordinator">
        {#each partitions as partition (partition)}
            {@const owner = ownerOf(s, partition)}
            {@const absent = silent.find((session) => session.partitions.includes(partition))}
            <div class="partition">
                <p class="rule">
                    Partition {partition}
                    <b style:color={hueOf(owner) ?? 'var(--fault)'}
                        >{owner
                            ? nameOf(s, owner)
                            : absent
                              ? `still assigned to ${nameOf(s, absent.node)}`
                              : 'paused'}</b
                    >
                </p>
                <Log
                    label="Partition {partition}"
                    cells={cellsOf(partition)}
                    end={endOf(s, partition)}
                    markers={markersOf(partition)}
                />
                <MoveButton move={send(partition)} why={noBroker} label="Send a record to partition {partition}"
                    >Send a record</MoveButton
                >
            </div>
        {/each}
        <div class="controls members">
            <p class="rule">{status}</p>
            {#each s.stage.sessions as session (session.id)}
                {@const name = session.node ? nameOf(s, session.node) : 'an external consumer'}
                <span class="token" style:border-color={hueOf(session.node)}>{name}</span>
                {#if session.node && silent.includes(session)}
                    <MoveButton move={expire(session.node)} class="danger"
                        >Let the {isRunning(s, session.node) ? 'old ' : ''}session of {shortName(session.node)} expire</MoveButton
                    >
                {/if}
            {/each}
        </div>
    </NodeBox>
    <div class="columns">
        {#each consumers as node (node)}
            {@const name = nameOf(s, node)}
            {@const owned = ownedBy(s, node)}
            {@const member = hasJoined(s, node)}
            {@const uncommitted = uncommittedBy(node)}
            <NodeBox
                {node}
                hue={hueOf(node)}
                note={!member ? 'has not joined' : owned.length > 0 ? '' : 'no partition'}
            >
                {#each owned as partition (partition)}
                    {@const drained = (positionsOf(s, node)[partition] ?? 0) >= endOf(s, partition)}
                    <MoveButton
                        move={poll(node, partition)}
                        why={noBroker || (drained && `Partition ${partition} has no unread record.`)}
                        label="Process a record from partition {partition} on {name}"
                        >Process a record from partition {partition}</MoveButton
                    >
                {/each}
                <div class="controls actions">
                    <MoveButton
                        move={member ? leave(node) : join(node)}
                        why={noBroker}
                        label="{member ? 'Leave' : 'Join'} with {name}">{member ? 'Leave' : 'Join'}</MoveButton
                    >
                    <MoveButton
                        move={commit(node)}
                        why={noBroker || (uncommitted === 0 && 'There is no new offset to commit.')}
                        label="Commit on {name}">Commit</MoveButton
                    >
                    {#if uncommitted > 0}<small>{uncommitted} uncommitted</small>{/if}
                </div>
            </NodeBox>
        {/each}
    </div>
    {#each s.stage.readers as readers, partition (partition)}
        <div class="controls">
            <small class="history">Partition {partition} over time</small>
            {#each readers.slice(omitted) as node, i (i)}
                {#if i > 0}<small aria-hidden="true">→</small>{/if}
                <span class="token" class:bad={!node} style:border-color={hueOf(node)}
                    >{node ? `${shortName(node)} reads` : 'paused'}</span
                >
            {/each}
        </div>
    {/each}
    <div class="controls">
        <small>The producer is {isRunning(s, producer) ? 'running' : 'not running'}.</small>
        <LifeButton node={producer} />
    </div>
</Stack>

<style>
    .partition {
        --tall: 42px;
        display: grid;
        grid-template-columns: 100px minmax(0, 1fr) auto;
        gap: 4px 8px;
        align-items: start;
        min-height: 102px;
    }
    .partition > :global(:not(ol)) {
        margin-top: 20px;
    }
    .partition b {
        display: block;
    }
    .members {
        min-height: 39px;
        padding-top: 8px;
        border-top: 1px solid var(--line);
    }
    .history {
        width: 136px;
    }
    .actions {
        margin-top: auto;
    }
    @container board (max-width: 600px) {
        .partition {
            grid-template-columns: 1fr auto;
            align-items: center;
        }
        .partition > :global(:not(ol)) {
            margin-top: 0;
        }
        .partition > :global(ol) {
            grid-area: 2 / 1 / auto / -1;
        }
        .partition b {
            display: inline;
        }
    }
</style>
