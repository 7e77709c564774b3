<!-- Shows a search's progress, and its outcome unless it has found a failure. -->
<script lang="ts">
    import { grouped, many } from '../model/format';
    import type { Search } from './search.svelte';

    let { search }: { search: Search } = $props();
    const { running, latest, error } = $derived(search);
</script>

{#if running}
    <p class="qq">
        <progress aria-label="Progress of the search" value={latest?.fraction ?? 0}></progress>
        {#if latest}Trying {many(latest.faults, 'fault')} per run. Runs so far: {grouped(latest.runs)}{/if}
    </p>
{/if}
<p class="outcome" role="status">{error ? `The search failed: ${error}` : latest?.summary}</p>

<style>
    p {
        margin-top: 10px;
    }
    progress {
        margin-right: 8px;
        vertical-align: middle;
        accent-color: var(--brass);
    }
    .outcome {
        max-width: 90ch;
        font-variant-ligatures: none;
        line-height: 1.5;
        overflow-wrap: anywhere;
        white-space: pre-line;
    }
</style>
