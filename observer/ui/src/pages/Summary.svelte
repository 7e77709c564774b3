<!-- A walkthrough's summary and next steps, for a reader who comes back after its run has ended. -->
<script lang="ts">
    import { routeText, type Route } from '../model/route';
    import type { Session } from '../model/session.svelte';
    import Icon from '../shell/Icon.svelte';
    import Ending from '../walk/Ending.svelte';
    import Onward from '../walk/Onward.svelte';

    let { session, route }: { session: Session; route: Extract<Route, { page: 'lab' }> } = $props();

    let term = $state('');
    const lab = $derived([...session.labs, ...session.chapters].find(({ name }) => name === route.name));
</script>

<main id="main">
    {#if lab}
        <div class="say">
            <Ending {lab} {term} onterm={(name) => (term = name)} />
            <a class="b" href={routeText({ ...route, step: 1, summary: false })}
                ><Icon name="again" /> Play the walkthrough</a
            >
        </div>
        <section aria-label="What to do next"><Onward {lab} {session} /></section>
    {:else if session.labs.length > 0}
        <h1>There is no lab named “{route.name}”.</h1>
    {/if}
</main>

<style>
    main {
        display: grid;
        grid-template-columns: repeat(auto-fit, minmax(min(420px, 100%), 1fr));
        gap: 16px 48px;
        max-width: 1200px;
        margin-inline: auto;
        padding-block: 32px;
    }
    section {
        padding-inline: 16px;
    }
    section :global(h2) {
        color: var(--ink-3);
        font: 500 13px/18px var(--sans);
    }
    .say > :global(div) {
        padding: 0 16px;
    }
    .b {
        height: 40px;
        margin: 16px;
    }
</style>
