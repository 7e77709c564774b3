<!-- The teacher's page for one week: the slides, the lecture's outline, and the written problems with their answers. -->
<script lang="ts">
    import { onMount } from 'svelte';
    import { linkHref } from '../guide/links';
    import Markdown from '../markdown/Markdown.svelte';
    import { download } from '../model/copy';
    import { routeText, toRun } from '../model/route';
    import type { Session } from '../model/session.svelte';
    import plans from '../path/gen/plans';
    import { problemSetHref, weeks } from './weeks';

    let { session, number }: { session: Session; number: number } = $props();
    const week = $derived(weeks[number - 1]);
    const plan = $derived(plans[number - 1]);

    onMount(() => session.leave());
    $effect(() => {
        if (session.line === 'open') void session.loadLabs();
    });

    const namesOf = (kind: string): string[] =>
        week?.items.filter((item) => item.kind === kind).map(({ name }) => name) ?? [];

    /** A plan links to its problem set and to sections of guides, by their paths in the source tree. */
    function hrefOf(link: string): string | undefined {
        if (week && link.endsWith('.yaml')) return problemSetHref(session, week);
        return linkHref(link.replace('../labs/', ''), '');
    }
</script>

{#if !week || !plan}
    <main class="alone" id="main">
        <h1>There is no week {number}.</h1>
        <p>The semester has {weeks.length} weeks.</p>
    </main>
{:else if !session.labsKnown}
    <main class="alone" id="main"><p class="qq" role="status">Loading the plan…</p></main>
{:else}
    <main class="guide" id="main">
        <header>
            <p><a class="lnk" href={routeText({ page: 'teach' })}>All weeks</a></p>
            <h1>{week.title}</h1>
            <nav aria-label="Teaching material">
                {#each namesOf('guide') as name (name)}
                    <a class="b pri" href={routeText({ page: 'guide', name, slide: 1 })}
                        >Slides: {session.titleOf(name)}</a
                    >
                {/each}
                {#each namesOf('walkthrough') as name (name)}
                    <a class="b" href={toRun('lab', name)}>Walkthrough: {session.titleOf(name)}</a>
                {/each}
                <button
                    class="b"
                    type="button"
                    onclick={() => download(new Blob([plan.problemSet]), `${plan.name}.yaml`)}
                    >Download the problem set for grading</button
                >
            </nav>
            <p>This page includes the answers. They are not secret, because anyone can open it.</p>
        </header>
        <Markdown text={plan.text.replace(/^# .*/, '')} {hrefOf} />
    </main>
{/if}

<style>
    main.guide {
        width: 100%;
        max-width: 820px;
        margin: 0 auto;
    }
    main.guide > header {
        padding-bottom: 0;
    }
    main.guide > :global(article) {
        padding-top: 0;
    }
    nav {
        display: flex;
        flex-wrap: wrap;
        gap: 8px;
        margin: 16px 0 12px;
    }
    header p {
        margin-bottom: 8px;
        color: var(--ink-2);
    }
</style>
