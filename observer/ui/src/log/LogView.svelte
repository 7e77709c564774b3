<!-- The Log tab of a run of the user's program. -->
<script lang="ts">
    import type { Session } from '../model/session.svelte';
    import MergedLog from './MergedLog.svelte';

    let { session, onjump }: { session: Session; onjump: (event: number) => void } = $props();
    let node = $state(0);
    let search = $state('');
    // The last two lanes hold the clients and the services.
    const nodes = $derived(Array.from({ length: (session.run?.nodes ?? 2) - 2 }, (_, i) => i + 1));
</script>

<main id="main" class="logview">
    <header>
        <h1>Log</h1>
        <p>Your own lines are in monospace. Times are in seconds; click one to inspect its event.</p>
        <select class="b" aria-label="Node" bind:value={node}>
            <option value={0}>All nodes</option>
            {#each nodes as one (one)}<option value={one}>{session.labelOf(one)}</option>{/each}
        </select>
        <input class="b" type="search" aria-label="Search the log" placeholder="Search the log" bind:value={search} />
    </header>
    <MergedLog {session} {onjump} {node} {search} />
</main>

<style>
    .logview {
        display: flex;
        flex-direction: column;
        height: calc(100dvh - var(--topbar) - var(--tabs));
        padding: 0 24px 12px;
    }
    :global(.runviews:has(.logview) .viewtabs) {
        position: static;
    }
    header {
        display: flex;
        flex-wrap: wrap;
        gap: 8px 12px;
        align-items: baseline;
        margin-bottom: 8px;
        padding: 8px 0 12px;
        border-bottom: 1px solid var(--line);
    }
    h1 {
        margin: 0;
        font: 500 17px var(--sans);
    }
    p {
        flex: 1 1 260px;
        margin: 0;
        color: var(--ink-2);
        font-size: 14px;
    }
    input {
        cursor: text;
    }
</style>
