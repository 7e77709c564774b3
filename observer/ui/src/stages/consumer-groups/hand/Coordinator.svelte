<!-- The group as its coordinator sees it. Each consumer's entry is level with that consumer. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { isDead } from '../../../model/processes';
    import { Group_State as Phase } from '../../../wire/gen/kafka_pb';
    import { whyNoBroker } from '../../kafka/hand/clients';
    import {
        consumers,
        expire,
        hueOf,
        membersOf,
        partitionList,
        phaseOf,
        shortName,
        silentSessions,
        type Member,
        type State,
    } from './model';

    let { s, seen }: { s: State; seen: State } = $props();

    const down = $derived(whyNoBroker(seen));
    const rebalancing = $derived(!down && [Phase.PREPARING, Phase.COMPLETING].includes(phaseOf(seen)));

    function entryOf({ node, crashed, silent, partitions }: Member): string {
        const old = crashed && !isDead(seen.cluster.processes[node]?.life) ? 'old ' : '';
        return `${old}${shortName(node)}: ${rebalancing && !silent ? 'joining' : partitionList(partitions)}`;
    }
</script>

<ul class:rebalancing class:down aria-label="Members and their assignments">
    {#each consumers as node (node)}
        {@const members = down ? [] : membersOf(seen).filter((member) => member.node === node)}
        <li data-place="member {node}" style:border-color={members.length > 0 ? hueOf(node) : undefined}>
            {#each members as member (member.id)}<b>{entryOf(member)}</b>{/each}
            {#if !down && silentSessions(s).some((member) => member.node === node)}
                <MoveButton move={expire(node)} class="danger" label="Expire session of {shortName(node)}"
                    >Expire<span>session</span></MoveButton
                >
            {/if}
        </li>
    {/each}
</ul>

<style>
    ul {
        display: grid;
        grid-area: 2 / 5 / -1;
        grid-template: subgrid / minmax(0, 1fr);
        margin: calc(-1px - var(--gap)) 0 0;
        padding: var(--gap) 6px 6px;
        border: 1px solid var(--line-2);
        border-top: 0;
        border-radius: 0 0 6px 6px;
        background: var(--bg-2);
        list-style: none;
    }
    .rebalancing {
        background: var(--brass-bg);
    }
    .down {
        border-color: var(--fault);
        background: var(--fault-bg);
    }
    li {
        display: grid;
        place-content: center;
        border: 1px dashed var(--line);
        border-radius: 6px;
        text-align: center;
    }
    li > :global(.b) {
        gap: 4px;
        padding: 0 4px;
    }
    @container board (max-width: 600px) {
        ul {
            padding-inline: 1px;
            font: 13px/14px var(--cond);
        }
        span {
            display: none;
        }
    }
</style>
