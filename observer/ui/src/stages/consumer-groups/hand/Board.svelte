<!-- The coordinator is above its group, and each partition is wired to the consumer that owns it. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import Reason from '../../../hand/Reason.svelte';
    import { isRunning, nameOf, whyUnavailable } from '../../../hand/state';
    import Disc from '../../../walk/Disc.svelte';
    import Choice from '../../kafka/hand/Choice.svelte';
    import { broker, producer, whyNoBroker } from '../../kafka/hand/clients';
    import Stack from '../../kafka/hand/Stack.svelte';
    import Coordinator from './Coordinator.svelte';
    import Costs from './Costs.svelte';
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
        partitionList,
        partitions,
        positionsOf,
        recordsMax,
        setCooperative,
        shortName,
        silentSessions,
        step,
        strategyOf,
        switchStrategy,
        type Groups,
    } from './model';
    import Partition from './Partition.svelte';

    let { s, seen }: BoardProps<Groups> = $props();

    const noBroker = $derived(whyNoBroker(s));
    const cannotSwitch = $derived(
        noBroker ||
            (consumers.some((node) => !isRunning(s, node)) && 'Resume or restart all consumers first.') ||
            (silentSessions(s).length > 0 && 'Expire the silent member’s session first.'),
    );
    const uncommittedBy = (node: number): number =>
        ownedBy(s, node).reduce((sum, p) => sum + Math.max(0, (positionsOf(s, node)[p] ?? 0) - committedIn(s, p)), 0);

    const isListed = (node: number): boolean => membersOf(seen).some((member) => member.node === node);
    const countListedFrom = (node: number): number => (isListed(node) ? 1 + countListedFrom(node + 1) : 0);

    function wire(partition: number, node: number) {
        const inlet = (consumers.indexOf(node) + 0.6 + 0.2 * partition) / consumers.length;
        return { x1: partition === 0 ? '20%' : '80%', y1: '100%', x2: `${100 * inlet}%` };
    }
</script>

<Stack>
    <div class="grouping">
        <NodeBox
            node={broker}
            note="is the group coordinator{isBlocked(seen) ? ', and is waiting for a silent member' : ''}"
        >
            <Reason at="n{broker}" lines={1} />
            <Coordinator {s} {seen} />
        </NodeBox>
        <div class="settings controls">
            <Choice
                label="Consumers use"
                options={{ eager: 'Eager', cooperative: 'Cooperative' }}
                value={strategyOf(s.stage)}
                move={(strategy) =>
                    strategy === strategyOf(s.stage) ? setCooperative(s.stage.cooperative) : switchStrategy(s)}
                why={cannotSwitch}
            />
            <small>Auto-commit is <b>{s.stage.autoCommits ? 'on' : 'off'}</b></small>
        </div>
        <div class="consumers">
            {#each consumers as node, i (node)}
                {@const name = nameOf(s, node)}
                {@const member = hasJoined(s, node)}
                {@const uncommitted = uncommittedBy(node)}
                {#if isListed(node) && !isListed(node - 1)}
                    <div class="group-outline" style:grid-column="{i + 1} / span {countListedFrom(node)}">
                        <small>group</small>
                    </div>
                {/if}
                <div class="consumer" style:grid-column={i + 1}>
                    <NodeBox
                        {node}
                        hue={member ? hueOf(node) : undefined}
                        note={!member
                            ? 'has not joined'
                            : ownedBy(seen, node).length > 0
                              ? `owns ${partitionList(ownedBy(seen, node))}`
                              : 'has no partition'}
                    >
                        <svg viewBox="0 0 56 56" aria-hidden="true"
                            ><Disc
                                x={28}
                                y={28}
                                r={26}
                                name={shortName(node)}
                                life={s.cluster.processes[node]?.life}
                            /></svg
                        >
                        <div class="membership">
                            <MoveButton
                                move={member ? leave(node) : join(node)}
                                why={noBroker}
                                label="{member ? 'Leave' : 'Join'} with {name}">{member ? 'Leave' : 'Join'}</MoveButton
                            >
                            {#if s.stage.autoCommits}
                                <MoveButton move="pause n{node}" why={whyUnavailable(s, node)} label="Pause {name}"
                                    >Pause</MoveButton
                                >
                            {:else}
                                <MoveButton
                                    move={commit(node)}
                                    why={noBroker || (uncommitted === 0 && 'There is no new offset to commit.')}
                                    label="Commit on {name}">Commit</MoveButton
                                >
                            {/if}
                        </div>
                        <Reason at="n{node}" />
                    </NodeBox>
                </div>
            {/each}
        </div>
        <svg class="wires" aria-hidden="true">
            {#each partitions as partition (partition)}
                {@const owner = ownerOf(seen, partition)}
                {@const absent = silentSessions(seen).find((member) => member.partitions.includes(partition))?.node}
                {#if owner}
                    {@const ends = wire(partition, owner)}
                    <line {...ends} stroke={hueOf(owner)} />
                    <circle data-place="partition {partition}/wire" cx={ends.x1} cy={ends.y1} r="1" fill="none" />
                    <circle data-place="n{owner}/wire {partition}" cx={ends.x2} r="1" fill="none" />
                {:else if absent && !isRunning(seen, absent)}
                    <line {...wire(partition, absent)} stroke="var(--fault)" stroke-dasharray="5 5" />
                {/if}
            {/each}
        </svg>
        <div class="partitions">
            <Partition {s} {seen} partition={0} />
            <div class="source">
                <NodeBox node={producer}><small class="wide-only">writes 2 records per step</small></NodeBox>
                <MoveButton
                    move={step}
                    waits
                    class="pri"
                    why={noBroker ||
                        (isFull(s) && `A partition here holds ${recordsMax} records. Start over to continue.`)}
                    >Run a step</MoveButton
                >
            </div>
            <Partition {s} {seen} partition={1} />
        </div>
    </div>
    <div class="results"><History history={seen.stage.history} /><Costs s={seen} /></div>
</Stack>

<style>
    .grouping {
        --gap: 14px;
    }
    .settings {
        display: flex;
        gap: 12px;
        align-items: center;
        justify-content: end;
        height: 62px;
        font-family: var(--cond);
        white-space: nowrap;
    }
    .consumers {
        display: grid;
        grid-template-columns: repeat(3, minmax(0, 1fr));
        gap: var(--gap);
        margin: 0 calc(var(--gap) / 2);
    }
    .consumers > div {
        position: relative;
        grid-row: 1;
    }
    .group-outline {
        margin: calc(var(--gap) / -2);
        border: 2px dashed var(--brass-g);
        border-radius: 10px;
        background: var(--brass-bg);
    }
    .group-outline small {
        position: absolute;
        bottom: 100%;
        color: var(--brass);
    }
    .consumer > :global(.nodebox) {
        display: grid;
        grid-template: 'name name' 'disc moves' 'disc reason' / 48px minmax(0, 1fr);
        gap: 3px 6px;
        align-items: center;
        padding: 4px 6px;
    }
    .consumer :global(header) {
        grid-area: name;
    }
    .consumer :global([data-reason] p) {
        font-family: var(--cond);
    }
    .consumer svg {
        grid-area: disc;
    }
    .consumer svg :global(text.name) {
        font-size: 20px;
    }
    .membership {
        display: grid;
        grid-area: moves;
        grid-template-columns: 1fr 1fr;
        gap: 4px;
    }
    .wires {
        position: relative;
        display: block;
        width: 100%;
        height: 58px;
    }
    line {
        stroke-width: 8;
        opacity: 0.3;
    }
    .partitions {
        display: grid;
        grid-template-columns: minmax(0, 1fr) auto minmax(0, 1fr);
        gap: 54px;
        align-items: center;
        margin-bottom: 6px;
    }
    .source,
    .results {
        display: grid;
        gap: 4px 12px;
    }
    .results {
        grid-template-columns: minmax(0, 1fr) auto;
    }
    @container board (max-width: 780px) {
        .results {
            grid-template-columns: minmax(0, 1fr);
        }
        .grouping {
            --gap: 6px;
        }
        .consumer > :global(.nodebox) {
            grid-template: 'disc name' 'moves moves' 'reason reason' / 40px minmax(0, 1fr);
        }
        .consumer :global([data-reason]) {
            grid-area: reason;
        }
        .consumer :global(h2) {
            display: none;
        }
        .wires {
            height: 38px;
        }
        .partitions {
            grid-template-columns: repeat(2, minmax(0, 1fr));
            gap: 8px;
            margin: 0;
        }
        .source {
            grid-auto-flow: column;
            grid-area: 2 / 1 / 3 / -1;
            justify-self: center;
        }
    }
</style>
