<!-- The group as its coordinator sees it. Each consumer's entry is above that consumer. -->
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

<ul class:rebalancing aria-label="Members and their assignments">
    {#each consumers as node (node)}
        {@const members = down ? [] : membersOf(seen).filter((member) => member.node === node)}
        <li data-place="member {node}" style:border-color={members.length > 0 ? hueOf(node) : undefined}>
            <span
                >{#each members as member (member.id)}<b>{entryOf(member)}</b>{:else}<small
                        >{down ? '' : `${shortName(node)} is not a member`}</small
                    >{/each}
                {#if members.length === 1 && (members[0]?.silent || !rebalancing)}<small class="wide-only"
                        >sends {members[0]?.silent ? 'no ' : ''}heartbeats</small
                    >{/if}</span
            >
            {#if !down && silentSessions(s).some((member) => member.node === node)}
                <MoveButton move={expire(node)} class="danger" label="Expire session of {shortName(node)}"
                    >Expire session</MoveButton
                >
            {/if}
        </li>
    {/each}
</ul>

<style>
    ul {
        display: grid;
        grid-template: 38px / repeat(3, minmax(0, 1fr));
        gap: var(--gap);
        margin: 0;
        padding: 0;
        line-height: 1.1;
        list-style: none;
    }
    li {
        display: flex;
        align-items: center;
        justify-content: space-evenly;
        border: 1.5px solid var(--line);
        border-radius: 6px;
    }
    .rebalancing li {
        background: var(--brass-bg);
    }
    b {
        display: block;
    }
    @container board (max-width: 780px) {
        ul {
            grid-template-rows: 44px;
            font: 13px/1 var(--cond);
        }
        li > :global(.b) {
            width: 48px;
        }
    }
</style>
