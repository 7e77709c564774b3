<!-- The frame of one evidence panel, with its title, legend and verdict. -->
<script lang="ts">
    import type { Snippet } from 'svelte';
    import PictureText from '../walk/PictureText.svelte';
    import type { PanelData } from '../wire/gen/design_pb';
    import type { EvidencePanel } from '../wire/gen/task_pb';
    import type { PlotProps } from './layout';
    import Mark from './Mark.svelte';
    import type { Verdict } from './problem.svelte';
    import VerdictIcon from './VerdictIcon.svelte';

    interface Props {
        data: PanelData;
        panel: EvidencePanel;
        share: number;
        verdict: Verdict | undefined; // A panel of the statement has none.
        plot: Snippet<[PlotProps]>;
    }
    let { data, panel, share, verdict, plot }: Props = $props();

    let [width, height] = $state([0, 0]);
    const isPicture = $derived(panel.kind === 'picture');
    const lines = $derived(Math.max(panel.bars.length * 0.6, new Set(panel.marks.map(({ row }) => row)).size));
    const legend = $derived(
        new Map(panel.marks.filter(({ label }) => label).map(({ label, style }) => [label, style])),
    );
</script>

<figure
    class:barred={panel.bars.length > 0}
    class:tall={isPicture}
    class:failed={verdict === 'not met'}
    aria-label={panel.title}
    style:--lines={lines}
>
    <figcaption>
        <b
            >{#if verdict}<VerdictIcon {verdict} />{/if}{panel.title}</b
        >
        {#if share === 1 && data.note}<span>{data.note}</span>{/if}
        {#each legend as [label, style] (label)}
            <span><svg width="14" height="10" aria-hidden="true"><Mark x={5} y={5} r={4} {style} /></svg>{label}</span>
        {/each}
    </figcaption>
    <div bind:clientWidth={width} bind:clientHeight={height}>
        {#if width > 0 && height > 0}
            <svg class:plotted={!isPicture} {width} {height} aria-hidden={isPicture}>
                {@render plot({ data, panel, share, width, height })}
            </svg>
        {/if}
        {#if isPicture && data.measured}<PictureText />{/if}
    </div>
</figure>

<style>
    figure {
        display: flex;
        flex: 1 0 auto;
        min-width: 0;
        max-height: calc(130px + var(--lines) * 24px);
        margin: 0;
        padding: 2px 8px 2px 12px;
        border: 1px solid var(--line);
        border-radius: 8px;
        background: var(--bg-2);
    }
    .failed {
        border-color: var(--fault);
    }
    figcaption {
        display: flex;
        flex: none;
        flex-wrap: wrap;
        gap: 2px 10px;
        align-content: center;
        align-items: center;
        width: 156px;
        color: var(--ink-2);
        font-size: 13px;
    }
    span svg {
        display: inline;
    }
    b {
        display: flex;
        gap: 7px;
        width: 100%;
        color: var(--ink);
        font-size: 15px;
        font-weight: 500;
    }
    div {
        position: relative;
        flex: 1;
        min-height: max(66px, 26px + var(--lines) * 24px);
    }
    div > svg {
        position: absolute;
    }
    .tall {
        flex: 1 1 270px;
        flex-direction: column;
        max-height: none;
        padding: 8px 0 0;
    }
    .tall :is(figcaption, b) {
        justify-content: center;
        width: auto;
    }
    .tall div {
        min-height: 250px;
    }
    .plotted :global {
        text {
            fill: var(--ink-2);
            font: 400 13px var(--sans);
        }
        .tick {
            fill: var(--ink-3);
            font-size: 12px;
        }
        .limit-label {
            fill: var(--brass);
            font-weight: 500;
            paint-order: stroke;
            stroke: var(--bg-2);
            stroke-width: 4;
            stroke-linejoin: round;
        }
        .limit {
            stroke: var(--brass);
            stroke-width: 1.6;
            stroke-dasharray: 5 4;
        }
        .axis {
            stroke: var(--line-2);
        }
        .bracket {
            fill: none;
            stroke: var(--ink-3);
        }
        .phase {
            fill: var(--term-b);
        }
        .within {
            fill: color-mix(in srgb, var(--k-data) 32%, var(--bg-2));
        }
        .excess {
            fill: color-mix(in srgb, var(--fault) 60%, var(--bg-2));
        }
        .shortfall {
            fill: none;
            stroke: var(--fault);
            stroke-dasharray: 3 2;
        }
    }
    .failed .plotted :global(.within),
    .plotted :global(.plain) {
        fill: color-mix(in srgb, var(--ink-3) 40%, var(--bg-2));
    }
    /* Below a picture, bar charts share a row, so that the picture keeps most of the height. */
    @media (min-width: 900px) and (min-height: 521px) {
        :global(.pictures + .plots) figure {
            flex-basis: 100%;
        }
        :global(.pictures + .plots:has(.barred ~ .barred)) .barred {
            flex: 1 1 270px;
            flex-direction: column;
            order: 1;
            padding: 5px 4px 2px 8px;
        }
        :global(.pictures + .plots:has(.barred ~ .barred)) .barred :is(figcaption, b) {
            width: auto;
        }
        :global(.pictures + .plots:has(.barred ~ .barred)) .barred div {
            min-height: calc(22px + var(--lines) * 30px);
        }
    }
    @media (max-width: 700px) {
        figure {
            flex-direction: column;
            max-height: none;
            padding: 8px 8px 4px;
        }
        figcaption,
        b {
            width: auto;
        }
        div {
            min-height: calc(56px + var(--lines) * 24px);
        }
        .tall div {
            min-height: 320px;
        }
    }
</style>
