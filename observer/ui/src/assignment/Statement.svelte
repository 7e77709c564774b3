<script lang="ts">
    import type { AssignmentSummary } from '../wire/gen/session_pb';
    import Markdown from '../guide/Markdown.svelte';
    import { toRun } from '../model/route';
    import type { Session } from '../model/session.svelte';
    import Icon from '../shell/Icon.svelte';

    let { session, assignment, text }: { session: Session; assignment: AssignmentSummary; text: string } = $props();
    const lab = $derived(session.labs.find((one) => one.name === assignment.explainer));
</script>

<div class="guide statement">
    <p class="about">
        {#if lab}<span>Watch it first: <a class="lnk" href={toRun('lab', lab.name)}>{lab.title}</a></span>{/if}
        {#if assignment.passed}<span class="passed"><Icon name="check" /> Passed</span>{/if}
    </p>
    <Markdown {text} />
</div>

<style>
    .statement > :global(article) {
        padding: 8px 0 32px;
        font-size: 15px;
    }
    .statement :global(article pre) {
        font-size: 12.5px;
    }
    .statement > .about {
        display: flex;
        justify-content: space-between;
        gap: 12px;
        padding: 0;
        color: var(--ink-2);
        font-size: 14px;
    }
    .passed {
        color: var(--ok);
        white-space: nowrap;
    }
</style>
