<script lang="ts">
    import type { Verdict } from './problem.svelte';

    let { verdict }: { verdict: Verdict } = $props();
</script>

<svg viewBox="0 0 18 18" role="img" aria-label={verdict}>
    {#if verdict === 'not tested'}
        <circle cx="9" cy="9" r="7.5" fill="none" stroke="var(--edge)" />
    {:else}
        <circle cx="9" cy="9" r="8" fill={verdict === 'met' ? 'var(--ok)' : 'var(--fault)'} />
        <path d={verdict === 'met' ? 'M5.4 9.3l2.5 2.4 4.7-5.2' : 'M6 6l6 6m0-6l-6 6'} />
    {/if}
</svg>

<style>
    svg {
        flex: none;
        width: 18px;
        height: 20px;
    }
    path {
        fill: none;
        stroke: var(--bg-1);
        stroke-width: 1.8;
    }
</style>
