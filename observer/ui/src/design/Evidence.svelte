<!-- Arranges a test's evidence panels. Pictures stand side by side, above the strips and charts. -->
<script lang="ts">
    import type { DesignState, PanelData } from '../wire/gen/design_pb';
    import Bars from './Bars.svelte';
    import Chart from './Chart.svelte';
    import { axisExtent, breaksLimit, stripRange, type PlotProps } from './layout';
    import Panel from './Panel.svelte';
    import type { Problem, Verdict } from './problem.svelte';
    import Snapshot from './Snapshot.svelte';
    import { foldEvents } from './stage';
    import Strip from './Strip.svelte';

    let { problem, state }: { problem: Problem; state: DesignState } = $props();

    const all = $derived([...state.given, ...state.evidence]);
    const stage = $derived(problem.stage?.pictureFor([]) && problem.stage);
    const history = $derived(stage && state.entries.length > 0 && foldEvents(stage, state));
    const isPicture = ({ panel }: PanelData): boolean => panel?.kind === 'picture';
    const isBlamed = (data: PanelData): boolean =>
        state.evidence.includes(data) && data.requirement === problem.firstUnmet;
    // A given panel stands in for the evidence with the same title until there is a test.
    const isReplaced = (data: PanelData): boolean =>
        (state.tested ? state.evidence : state.given).some(({ panel }) => panel?.title === data.panel?.title) &&
        state.given.includes(data) === state.tested;
    // Pictures with the same title share one place, which goes to the requirement that failed.
    function hasPlace(data: PanelData): boolean {
        const rivals = state.evidence.filter((other) => isPicture(other) && other.panel?.title === data.panel?.title);
        return !rivals.includes(data) || data === (rivals.find(isBlamed) ?? rivals[0]);
    }
    const shown = $derived(all.filter((data) => !isReplaced(data) && hasPlace(data)));
    const pictures = $derived(shown.filter(isPicture));
    // If no picture shows the requirement that failed, its own panels come first.
    const featured = $derived(pictures.some(isBlamed) ? [] : shown.filter(isBlamed));
    const plots = $derived(shown.filter((data) => !isPicture(data) && !featured.includes(data)));

    function verdictOf(data: PanelData): Verdict | undefined {
        const { panel, bars, requirement } = data;
        if (!panel || state.given.includes(data)) return undefined;
        const verdict = problem.verdictOf(requirement);
        // A single picture shows the whole design, so the check mark of one requirement would mislead.
        if (isPicture(data) && pictures.length === 1) return isBlamed(data) ? verdict : undefined;
        // A requirement can fail for a reason that its bars do not measure.
        const isWithinLimit =
            panel.limitLabel && bars.length > 0 && !bars.some(({ value }) => breaksLimit(panel, value));
        return verdict === 'not met' && isWithinLimit ? undefined : verdict;
    }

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
        {@const isResult = state.tested && !problem.isEdited && !state.given.includes(props.data)}
        <Snapshot {...props} {stage} {history} lab={state.lab} untested={isResult ? undefined : problem.chosen} />
    {:else}
        <text x="50%" y="50%" text-anchor="middle">{explainEmptyPicture(props)}</text>
    {/if}
{/snippet}

{#snippet panels(list: PanelData[])}
    {#each list as data, i (i)}
        {@const index = state.evidence.indexOf(data)}
        {#if data.panel}
            <Panel
                {data}
                {plot}
                panel={data.panel}
                share={index < 0 ? 1 : problem.shareOf(index)}
                verdict={verdictOf(data)}
            />
        {/if}
    {/each}
{/snippet}

<div class="evidence-panels" class:outdated={state.tested && problem.isEdited}>
    {#if pictures.length > 0}
        {#if featured.length > 0}<div class="featured">{@render panels(featured)}</div>{/if}
        <div class="pictures">{@render panels(pictures)}</div>
    {/if}
    <div class="plots">{@render panels(pictures.length > 0 ? plots : shown)}</div>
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
    .featured {
        flex-direction: column;
    }
    .outdated {
        filter: grayscale(1);
    }
    text {
        fill: var(--ink-3);
        font-size: 14px;
    }
</style>
