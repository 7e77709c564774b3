<!-- The picture of the chapter on vanishing gradients. -->
<script module lang="ts">
    export const parts = [
        'steepest',
        'flat',
        'relu',
        'bars',
        'first-factor',
        'inactive',
        'others',
        'tanh',
        'larger-sums',
    ];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import Drawing from '../../shared/sketch/Drawing.svelte';
    import { Sketch } from '../../shared/sketch/sketch';
    import type { Backpropagation } from '../backpropagation';
    import { motionProgress } from '../picture/flow';
    import { drawActivations, drawGradientFlow, drawLargerSums } from './depth';

    let { state, width, height, show, beads, read = 0, term, onbead }: PictureProps<Backpropagation> = $props();

    // Two captions discuss the finished backward pass, so they do not replay it.
    const progress = $derived(['first-factor', 'inactive'].includes(beads.at(-1)?.at ?? '') ? 1 : motionProgress(read));
    const sketch = $derived.by(() => {
        const s = new Sketch(width, height, show);
        const nets = Object.values(state.nets).filter((net) => net.sizes.length > 1);
        if (s.has('larger-sums')) drawLargerSums(s, nets, progress);
        else if (s.has('depth')) drawGradientFlow(s, nets, progress);
        else if (nets[0]) drawActivations(s, nets[0]);
        return s;
    });
</script>

<Drawing {sketch} {beads} {term} {onbead} />
