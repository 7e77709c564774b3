<!-- Arranges a test's evidence panels. Pictures stand side by side, above the strips and charts. -->
<script lang="ts">
    import type { DesignState, PanelData } from '../wire/gen/design_pb';
    import Bars from './Bars.svelte';
    import Chart from './Chart.svelte';
    import { axisExtent, stripRange, type PlotProps } from './layout';
    import Panel from './Panel.svelte';
    import type { Problem } from './problem.svelte';
    import Snapshot from './Snapshot.svelte';
    import { foldEvents, needsStage } from './stage';
    import Strip from './Strip.svelte';

    let { problem, state }: { problem: Problem; state: DesignState } = $props();

    const all = $derived([...state.given, ...state.evidence]);
    const stage = $derived(problem.stage?.pictureFor([]) && problem.stage);
    const history = $derived(stage && state.entries.length > 0 && foldEvents(stage, state));
    // A single picture shows the whole design, so the verdict of one requirement would mislead.
    const hasOnePicture = $derived(state.evidence.filter(({ panel }) => panel?.kind === 'picture').length === 1);
    // A given panel stands in for the evidence with the same title until there is a test.
    const isReplaced = (data: PanelData): boolean =>
        (state.tested ? state.evidence : state.given).some(({ panel }) => panel?.title === data.panel?.title) &&
        state.given.includes(data) === state.tested;

    function explainEmptyPicture({ data }: PlotProps): string {
        if (!stage) return 'This lab has no picture.';
        if (!state.tested) return 'This case has not been tested yet.';
        return data.measured ? 'There are too many events to draw.' : 'The test did not get this far.';
    }

    // The preparation already uses the chosen settings, and Check yourself allows only one try.
    const couldRevealResult = (data: PanelData): boolean => !!state.progress?.checking && state.evidence.includes(data);
</script>

{#snippet plot(props: PlotProps)}
    {@const extent = axisExtent(props.data, all, props.width)}
    {#if props.panel.kind === 'strip'}<Strip {...props} {extent} range={stripRange(props.data, all)} />
    {:else if props.panel.bars.length > 0}<Bars {...props} />
    {:else if props.panel.kind === 'chart'}<Chart {...props} {extent} />
    {:else if stage && history && props.data.measured && !couldRevealResult(props.data)}
        <Snapshot {...props} {stage} {history} lab={state.lab} />
    {:else}
        <text x="50%" y="50%" text-anchor="middle">{explainEmptyPicture(props)}</text>
    {/if}
{/snippet}

{#snippet panels(pictures: boolean)}
    {#each all as data, i (i)}
        {@const index = i - state.given.length}
        {#if data.panel && (data.panel.kind === 'picture') === pictures && !isReplaced(data)}
            <Panel
                {data}
                {plot}
                panel={data.panel}
                share={index < 0 ? 1 : problem.shareOf(index)}
                verdict={index < 0 || (pictures && hasOnePicture) ? undefined : problem.verdictOf(data.requirement)}
            />
        {/if}
    {/each}
{/snippet}

<div class="evidence-panels" class:outdated={state.tested && problem.isEdited}>
    {#if needsStage(state)}<div class="pictures">{@render panels(true)}</div>{/if}
    <div class="plots">{@render panels(false)}</div>
</div>

<style>
    div {
        display: flex;
        gap: 6px;
    }
    .evidence-panels {
        flex: 1 0 auto;
        flex-direction: column;
    }
    .plots {
        flex: 1 0 auto;
        flex-direction: column;
    }
    @media (min-width: 900px) and (min-height: 521px) {
        .pictures + .plots {
            flex: none;
            flex-flow: row wrap;
        }
    }
    .pictures {
        flex: 1 0 auto;
        flex-wrap: wrap;
    }
    .outdated {
        filter: grayscale(1);
    }
    text {
        fill: var(--ink-3);
        font-size: 14px;
    }
</style>
