<!-- Adds a week's written problems to its problem set, whose link has no room for them. -->
<script lang="ts">
    import Markdown from '../markdown/Markdown.svelte';
    import { routeText, type ProblemSet } from '../model/route';
    import type { Session } from '../model/session.svelte';
    import { problemSetHref, weeks } from './weeks';

    let { session, problemSet }: { session: Session; problemSet: ProblemSet | undefined } = $props();

    const href = $derived(routeText({ page: 'tasks', problemSet }));
    const week = $derived(weeks.find((one) => problemSetHref(session, one) === href));
</script>

{#if week}
    <section aria-labelledby="written-problems">
        <h2 id="written-problems">Written problems</h2>
        <p>Answer these on paper. They are not part of the file that you hand in.</p>
        <div class="guide"><Markdown text={week.problems} /></div>
    </section>
{/if}

<style>
    section {
        margin: 24px 0;
    }
    h2 {
        margin-bottom: 6px;
        font: 400 24px/1.2 var(--serif);
    }
    .guide > :global(article) {
        max-width: 75ch;
        padding: 0;
    }
</style>
