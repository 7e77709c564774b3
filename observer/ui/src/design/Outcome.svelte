<!-- The headline of a test and its evidence. -->
<script lang="ts">
    import { routeText } from '../model/route';
    import Icon from '../shell/Icon.svelte';
    import type { DesignState } from '../wire/gen/design_pb';
    import Evidence from './Evidence.svelte';
    import type { Problem } from './problem.svelte';

    let { problem, state }: { problem: Problem; state: DesignState } = $props();

    const event = $derived(Number(state.result?.failingEvent) || 1);
    // A shared run keeps going, so the timeline has to stop before the test scrolls out of view.
    const at = $derived(Math.max(0, ...state.evidence.map(({ toNs }) => toNs)) / 1e9);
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
            target="_blank"
            title="Open this test’s events in a new tab"
            href={routeText({ page: 'link', link: state.link, event, at })}>Timeline</a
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
