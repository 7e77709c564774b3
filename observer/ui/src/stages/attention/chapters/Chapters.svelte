<!-- The pictures of the chapters on the causal mask and on scaling. -->
<script module lang="ts">
    export const parts = [
        'unmasked',
        'infinity',
        'learned',
        'last-row',
        'last-word',
        'terms',
        'growth',
        'divided',
        'unscaled',
        'unscaled-weights',
    ];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import Drawing from '../../shared/sketch/Drawing.svelte';
    import { Sketch } from '../../shared/sketch/sketch';
    import type { Attention } from '../attention';
    import { drawCheating, drawMasks } from './masks';
    import { drawScaling } from './scaling';

    let { state: model, width, height, show, beads, term, onbead }: PictureProps<Attention> = $props();

    const fullWidth = 32;
    const sliderHeight = 44;
    let dimensions = $state(fullWidth);
    const hasSlider = $derived(show.has('unscaled-weights'));
    const sketch = $derived.by(() => {
        const s = new Sketch(width, height - (hasSlider ? sliderHeight : 0), show);
        const nets = Object.values(model.nets).filter((net) => net.words.length > 0);
        if (s.has('masks')) drawMasks(s, nets);
        else if (s.has('cheating')) drawCheating(s, nets);
        else drawScaling(s, nets, hasSlider ? dimensions : fullWidth);
        return s;
    });
</script>

<Drawing {sketch} {beads} {term} {onbead} />
{#if hasSlider}
    <label style:height="{sliderHeight}px">
        <span>Use the first d = {dimensions} entries</span>
        <input type="range" min="2" max={fullWidth} bind:value={dimensions} />
    </label>
{/if}

<style>
    label {
        position: absolute;
        inset: auto 12px 0;
        display: flex;
        gap: 12px;
        align-items: center;
        justify-content: center;
    }
    span {
        flex: 0 0 12.5em;
    }
    input {
        flex: 0 1 280px;
        min-width: 0;
    }
</style>
