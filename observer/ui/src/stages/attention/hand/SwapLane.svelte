<!-- The keys or the values of a few tokens. Each one keeps its owner's name and color when a swap moves it. -->
<script lang="ts">
    import { usePlay } from '../../../hand/play.svelte';
    import type { Prediction } from '../../../wire/gen/distilbert_pb';
    import { label, mention, swappedPair, swappedWith } from './reading';

    interface Props {
        prediction: Prediction;
        part: 'keys' | 'values';
        hues: ReadonlyMap<number, string>; // The tokens to show, by position.
        middle: (position: number) => number; // In pixels along the sentence.
        size: (position: number) => number;
        vertical: boolean;
    }
    let { prediction, part, hues, middle, size, vertical }: Props = $props();

    const ARROW_MIN = 20;
    const { play } = usePlay();
    const name = $derived(part === 'keys' ? 'key' : 'value');
    const [first = 0, second = 0] = $derived(swappedPair(prediction, part).toSorted((a, b) => a - b));
    const start = $derived(middle(first) + size(first) / 2);
    const gap = $derived(middle(second) - size(second) / 2 - start);
</script>

<div class="swaplane" class:vertical class:still={play.target || play.restoring}>
    <span class="lane-name" aria-hidden="true" hidden={hues.has(0)}>{name}</span>
    {#if gap >= ARROW_MIN}
        <svg aria-hidden="true">
            <path
                transform={vertical ? 'matrix(0 1 1 0 18 0)' : ''}
                d="M{start + 9} 5l-6 5l6 5m-6 -5h{gap - 6}m-6 -5l6 5l-6 5"
            />
        </svg>
    {/if}
    {#each hues as [owner, hue] (owner)}
        {@const holder = swappedWith(prediction, part, owner)}
        <span
            class="vector-tag"
            role="img"
            aria-label="The {name} of {mention(prediction, owner)} is at {mention(prediction, holder)}"
            style:--hue={hue}
            style:--at="{middle(holder)}px"
            style:--size="{size(holder) - 3}px">{label(prediction, owner)}</span
        >
    {/each}
</div>

<style>
    .swaplane {
        position: relative;
        height: 20px;
        background: var(--bg-2);
        font: 500 13px/18px var(--cond);
    }
    .lane-name {
        padding: 0 8px;
        color: var(--ink-2);
    }
    svg {
        position: absolute;
        inset: 0;
        width: 100%;
        height: 100%;
        fill: none;
        stroke: var(--ink-2);
        stroke-width: 1.5;
    }
    .vector-tag {
        position: absolute;
        top: 0;
        left: 0;
        width: var(--size);
        overflow: hidden;
        border: 1px solid var(--hue);
        border-radius: 10px;
        background: color-mix(in srgb, var(--hue) 30%, var(--bg-1));
        text-align: center;
        text-overflow: ellipsis;
        white-space: nowrap;
        translate: calc(var(--at) - 50%) 0;
    }
    .vertical {
        width: 56px;
        height: auto;
        text-align: center;
    }
    .vertical .vector-tag {
        width: 100%;
        translate: 0 calc(var(--at) - 50%);
    }
    @media (prefers-reduced-motion: no-preference) {
        .swaplane:not(.still) .vector-tag {
            transition: translate 0.6s ease-in-out;
        }
    }
</style>
