<!-- The headline of a test and its evidence. -->
<script lang="ts">
    import { routeText } from '../model/route';
    import Icon from '../shell/Icon.svelte';
    import type { DesignState } from '../wire/gen/design_pb';
    import Evidence from './Evidence.svelte';
    import type { Problem } from './problem.svelte';

    let { problem, state }: { problem: Problem; state: DesignState } = $props();

    // A shared run keeps going, so the timeline has to stop before the test scrolls out of view.
    const at = $derived.by(() => {
        const blamed = state.evidence.filter(
            ({ requirement, measured }) => measured && requirement === problem.firstUnmet,
        );
        return Math.max(0, ...(blamed.length > 0 ? blamed : state.evidence).map(({ toNs }) => toNs)) / 1e9;
    });
    const headline = $derived.by(() => {
        if (problem.refusal) return problem.refusal;
        if (!state.tested) return state.lab?.task?.goal;
        if (problem.isEdited) return 'These settings have not been tested yet.';
        return problem.isPlaying ? 'Testing your design…' : state.headline;
    });
</script>

<header>
    <p role="status" class:unmet={problem.hasFailed || problem.refusal}>{headline}</p>
    {#if state.link}<a
            class="b"
            title="Show this test’s messages on a timeline"
            href={routeText({ page: 'link', link: state.link, at })}>Timeline</a
        >{/if}
    {#if state.tested}
        <button class="b" type="button" onclick={() => (problem.isPlaying ? problem.skip() : problem.play())}>
            <Icon name={problem.isPlaying ? 'next' : 'again'} />
            {problem.isPlaying ? 'Skip' : 'Replay'}
        </button>
    {/if}
</header>
<Evidence {problem} {state} />

<style>
    header {
        display: flex;
        flex: none;
        flex-wrap: wrap;
        gap: 8px;
        align-items: center;
        min-height: 50px;
        padding: 5px 0;
        scroll-margin-bottom: 60px; /* The verdict may need more lines than the text that it replaces. */
    }
    header p {
        flex: 1 1 300px;
        font: 400 21px/1.2 var(--serif);
    }
    .unmet {
        color: var(--fault);
    }
    .b {
        height: 40px;
        font-size: 14px;
    }
</style>
