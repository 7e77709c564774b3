<!-- The partitions on the left are wired to the consumers that own them, and the coordinator is on the right. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import Reason from '../../../hand/Reason.svelte';
    import { isRunning, nameOf } from '../../../hand/state';
    import { broker, producer, whyNoBroker } from '../../kafka/hand/clients';
    import Coordinator from './Coordinator.svelte';
    import History from './History.svelte';
    import {
        commit,
        committedIn,
        consumers,
        hasJoined,
        hueOf,
        isBlocked,
        isFull,
        join,
        leave,
        membersOf,
        ownedBy,
        ownerOf,
        partitions,
        positionsOf,
        recordsMax,
        setCooperative,
        silentSessions,
        step,
        type Groups,
    } from './model';
    import Partition from './Partition.svelte';

    let { s, seen }: BoardProps<Groups> = $props();

    const noBroker = $derived(whyNoBroker(s));
    const cannotSwitch = $derived(
        noBroker ||
            ((membersOf(s).length > 1 || silentSessions(s).length > 0) &&
                'All members must agree on this setting, so change it while the group has only one healthy member.') ||
            (consumers.some((node) => !isRunning(s, node)) && 'Restart all consumers first.'),
    );
    const uncommittedBy = (node: number): number =>
        ownedBy(s, node).reduce((sum, p) => sum + Math.max(0, (positionsOf(s, node)[p] ?? 0) - committedIn(s, p)), 0);

    function wire(partition: number, node: number): string {
        const from = partition === 0 ? 0.2 : 0.8;
        const to = (consumers.indexOf(node) + 1.5) / (consumers.length + 1);
        return `M0 ${from}C0.5 ${from} 0.5 ${to} 1 ${to}`;
    }
</script>

<div class="grouping">
    <div class="ownership">
        <div class="topic-column">
            <Partition {s} {seen} partition={0} />
            <NodeBox node={producer}>
                <MoveButton
                    move={step}
                    waits
                    class="pri"
                    why={noBroker ||
                        (isFull(s) && `A partition here holds ${recordsMax} records. Start over to continue.`)}
                    >Run a step</MoveButton
                >
            </NodeBox>
            <Partition {s} {seen} partition={1} />
        </div>
        <div class="coordinating">
            <NodeBox
                node={broker}
                note={isBlocked(seen)
                    ? 'cannot rebalance until the silent member’s session expires'
                    : 'is the group coordinator'}
            >
                <div class="decisions">
                    <Reason at="n{broker}" />
                    <div>
                        <small class="strategy">Rebalancing</small><span
                            class="seg"
                            role="group"
                            aria-label="Rebalancing"
                        >
                            {#each [false, true] as cooperative (cooperative)}
                                {@const pressed = s.stage.cooperative === cooperative}
                                <MoveButton move={setCooperative(cooperative)} {pressed} why={!pressed && cannotSwitch}
                                    >{cooperative ? 'Cooperative' : 'Eager'}</MoveButton
                                >
                            {/each}
                        </span>
                    </div>
                </div>
            </NodeBox>
        </div>
        <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
            {#each partitions as partition (partition)}
                {@const owner = ownerOf(seen, partition)}
                {@const absent = silentSessions(seen).find((member) => member.partitions.includes(partition))?.node}
                {#if owner}<path d={wire(partition, owner)} stroke={hueOf(owner)} />
                {:else if absent && !isRunning(seen, absent)}
                    <path d={wire(partition, absent)} stroke="var(--fault)" stroke-dasharray="5 5" />
                {/if}
            {/each}
        </svg>
        {#each consumers as node (node)}
            {@const name = nameOf(s, node)}
            {@const member = hasJoined(s, node)}
            {@const uncommitted = uncommittedBy(node)}
            <NodeBox
                {node}
                hue={member ? hueOf(node) : undefined}
                note={!member ? 'not a member' : ownedBy(seen, node).length > 0 ? `${uncommitted} uncommitted` : 'idle'}
            >
                <div class="membership">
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
                </div>
                <Reason at="n{node}" />
            </NodeBox>
        {/each}
        <Coordinator {s} {seen} />
    </div>
    <History history={seen.stage.history} />
</div>

<style>
    .grouping {
        --gap: 14px;
    }
    .grouping :global(.nodebox.nodebox) {
        gap: 3px;
        padding-block: 3px 5px;
    }
    .coordinating {
        display: grid;
        grid-area: 1 / 3 / 2 / -1;
    }
    .decisions {
        display: grid;
        grid-template-columns: minmax(0, 1fr) auto;
        gap: 0 8px;
        align-items: center;
    }
    .ownership {
        display: grid;
        grid-template: repeat(4, 1fr) / minmax(0, 1fr) 10% 31% 12% 13%;
        row-gap: var(--gap);
    }
    .ownership > :global(.nodebox) {
        grid-column: 3;
    }
    .topic-column {
        display: grid;
        grid-area: 1 / 1 / -1;
        grid-template-columns: minmax(0, 1fr);
        gap: 24px;
        align-content: space-between;
    }
    svg {
        grid-area: 1 / 2 / -1;
        width: 100%;
        height: 100%;
    }
    path {
        fill: none;
        stroke-width: 8;
        opacity: 0.45;
        vector-effect: non-scaling-stroke;
    }
    .strategy {
        display: block;
    }
    .membership {
        display: grid;
        grid-template-columns: 1fr 1fr;
        gap: 4px;
    }
    @container board (max-width: 600px) {
        .grouping {
            --gap: 6px;
        }
        .strategy,
        .grouping :global(.nodebox header small) {
            display: none;
        }
        .grouping :global(.nodebox.nodebox) {
            gap: 0;
            padding: 0 4px 3px;
        }
        .grouping :global(h2) {
            flex: 1;
            font-size: 14px;
        }
        .grouping :global(.b) {
            padding-inline: 4px;
        }
        .decisions {
            grid-template-columns: 1fr;
            justify-items: start;
        }
        .ownership {
            grid-template-columns: minmax(0, 1fr) 20px 140px 18px 54px;
        }
    }
</style>
