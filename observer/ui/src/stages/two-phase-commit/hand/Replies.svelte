<!-- The replies that the coordinator has in memory: votes in phase 1, and acknowledgments in phase 2. -->
<script lang="ts">
    import { amy, decision, isDown, coordinator, joe, type Payments } from './payment';

    let { stage }: { stage: Payments } = $props();

    const owners = [
        { node: amy, name: 'Amy' },
        { node: joe, name: 'Joe' },
    ];
    const latest = $derived(decision(stage));
    const committed = $derived(latest?.outcome === 'committed');
    const replied = $derived(committed ? stage.acknowledged : (latest?.yes ?? []));
</script>

<div>
    {#if stage.open.includes(stage.latest)}
        <small>{committed ? 'Phase 2 announces the commit.' : 'Phase 1 needs both votes.'}</small>
        {#each owners as { node, name } (node)}
            <span class:awaited={!replied.includes(node)}
                >{name}: {replied.includes(node) ? (committed ? 'ACK' : 'yes') : '?'}</span
            >
        {/each}
    {:else if isDown(stage, coordinator)}<small>The crash erased its memory.</small>
    {:else if stage.latest}<small>T{stage.latest} is no longer in memory.</small>
    {:else}<small>No transaction has begun.</small>{/if}
</div>

<style>
    div {
        display: flex;
        gap: 4px;
        align-items: center;
        height: 28px;
    }
    small {
        flex: 1;
    }
    span {
        width: 80px;
        border: 1.5px solid var(--ok);
        border-radius: 4px;
        color: var(--ok);
        text-align: center;
    }
</style>
