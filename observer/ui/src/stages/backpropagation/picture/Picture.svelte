<script module lang="ts">
    export { modelLiveView as liveView } from '../../shared/sketch/sketch';
    export { parts } from './choose-scene';
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import Drawing from '../../shared/sketch/Drawing.svelte';
    import { Sketch } from '../../shared/sketch/sketch';
    import type { Backpropagation } from '../backpropagation';
    import { drawScene } from './choose-scene';
    import { motionProgress } from './flow';

    let {
        state,
        width,
        height,
        show,
        beads,
        read = 0,
        term,
        sandbox,
        onbead,
    }: PictureProps<Backpropagation> = $props();
    const at = $derived(beads.at(-1)?.at ?? '');
    const progress = $derived(motionProgress(read));
    const training = $derived(sandbox?.running);
    const sketch = $derived(drawScene(new Sketch(width, height, show), state, { at, progress }, training));
</script>

<Drawing {sketch} {beads} {term} {onbead} />
