<!-- Switches between the two tabs of a lab's sandbox. Each tab has a cluster of its own. -->
<script lang="ts" module>
    import { parentLabName, sandboxTabs, tabTitle, type Tab } from '../../model/chapters';
    import { routeText } from '../../model/route';
    import type { Session } from '../../model/session.svelte';

    export function tabHref(session: Session, chapter: Tab): string {
        const simulated = !session.simulatesOnly && !session.module && (session.run?.simulated ?? false);
        const name = `${parentLabName(session.lab?.name ?? '')}/${chapter}`;
        return routeText({ page: 'lab', name, simulated, nodes: 0 });
    }
</script>

<script lang="ts">
    let { session }: { session: Session } = $props();

    const core = $derived(session.labs.find(({ name }) => name === parentLabName(session.lab?.name ?? '')));
    const tabs = $derived(core ? sandboxTabs(core) : []);
</script>

{#if core && tabs.length > 1 && !session.recorded && !session.looksOnly}
    <nav class="sandboxtabs" aria-label="Sandbox">
        {#each tabs as chapter (chapter)}
            {@const title = tabTitle(core.name, chapter)}
            {#if session.lab?.name.endsWith(`/${chapter}`)}<span aria-current="page">{title}</span>
            {:else}<a href={tabHref(session, chapter)}>{title}</a>{/if}
        {/each}
    </nav>
{/if}

<style>
    nav {
        display: flex;
        flex: none;
        gap: 22px;
        font-size: 15px;
        line-height: 36px;
    }
    :global(.story) > nav {
        padding: 0 24px;
    }
    a {
        color: var(--ink-3);
    }
    a:hover {
        color: var(--ink);
    }
    span {
        box-shadow: 0 -2px 0 var(--brass) inset;
    }
    @media (max-width: 899px) {
        nav,
        :global(.story) > nav {
            padding: 0 16px;
        }
    }
</style>
