<!-- Shows an assignment's milestones as the segments of a progress bar. -->
<script lang="ts">
    import Icon from '../shell/Icon.svelte';
    import type { Milestone } from './milestones';

    let { milestones }: { milestones: Milestone[] } = $props();
</script>

{#if milestones.length > 1}
    <span class="milestones" role="list" aria-label="Milestones">
        {#each milestones as { through, worth, reached } (through)}
            <span role="listitem" class:reached>
                <b>
                    {#if reached}<span role="img" aria-label="Reached"><Icon name="check" /></span>{/if}
                    {worth}
                </b>
                {#if through}through <span class="mono">{through}</span>{:else}all scenarios{/if}
            </span>
        {/each}
    </span>
{/if}

<style>
    .milestones {
        display: grid;
        grid-template-columns: repeat(auto-fit, minmax(64px, 1fr));
        gap: 8px 4px;
        margin: 8px 0;
        color: var(--ink-2);
        font: 400 12px/1.4 var(--sans);
    }
    [role='listitem'] {
        padding-top: 4px;
        border-top: 4px solid var(--line);
    }
    b {
        display: block;
        color: var(--ink);
        font-size: 13px;
        font-weight: 500;
    }
    .mono {
        display: inline-block;
        font-size: 11.5px;
    }
    .reached,
    .reached b {
        border-color: var(--ok);
        color: var(--ok);
    }
</style>
