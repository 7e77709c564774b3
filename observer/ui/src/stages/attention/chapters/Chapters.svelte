<!-- The pictures of the chapters on the causal mask and on scaling. -->
<script module lang="ts">
    export const parts = ['unmasked', 'last-word', 'terms', 'growth', 'divided', 'unscaled', 'unscaled-weights'];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import Drawing from '../../shared/sketch/Drawing.svelte';
    import { Sketch } from '../../shared/sketch/sketch';
    import type { Attention } from '../attention';
    import { drawCheating, drawMasks } from './masks';
    import { drawScaling } from './scaling';

    let { state, width, height, show, beads, term, onbead }: PictureProps<Attention> = $props();

    const sketch = $derived.by(() => {
        const s = new Sketch(width, height, show);
        const nets = Object.values(state.nets).filter((net) => net.words.length > 0);
        if (s.has('masks')) drawMasks(s, nets);
        else if (s.has('cheating')) drawCheating(s, nets);
        else drawScaling(s, nets);
        return s;
    });
</script>

<Drawing {sketch} {beads} {term} {onbead} />
