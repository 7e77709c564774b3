<script module lang="ts">
    export { modelLiveView as liveView } from '../../shared/sketch/sketch';
    export { parts } from './choose-scene';
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import Drawing from '../../shared/sketch/Drawing.svelte';
    import { Sketch } from '../../shared/sketch/sketch';
    import type { Tokenization } from '../tokenization';
    import { drawScene } from './choose-scene';
    import type { TokenSelection } from './sandbox';

    let {
        state: model,
        width,
        height,
        show,
        beads,
        term,
        attempt,
        sandbox,
        onbead,
    }: PictureProps<Tokenization> = $props();
    let selected = $state('');
    const { sketch, targets } = $derived.by(() => {
        const selection: TokenSelection = { token: selected, targets: [] };
        return { sketch: drawScene(new Sketch(width, height, show), model, attempt?.value, selection), ...selection };
    });

    function select(token: string): void {
        selected = token;
        if (!model.encodings[0]?.embeddings) sandbox?.start?.('embed');
    }
</script>

<Drawing {sketch} {beads} {term} {onbead} />
{#if targets.length > 0}
    <svg {width} {height}>
        {#each targets as { box, token }, i (i)}
            <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -- the Embed button also shows the embeddings -->
            <rect class="token-target" {...box} onclick={() => select(token)} />
        {/each}
    </svg>
{/if}

<style>
    .token-target {
        fill: var(--brass);
        opacity: 0;
        cursor: pointer;
    }
    .token-target:hover {
        opacity: 0.25;
    }
</style>
