<script module lang="ts">
    export { parts } from './choose-scene';
    export { liveView } from './sandbox';
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import Drawing from '../../shared/sketch/Drawing.svelte';
    import { Sketch } from '../../shared/sketch/sketch';
    import type { Attention } from '../attention';
    import { drawScene } from './choose-scene';

    let { state, width, height, show, beads, term, onbead }: PictureProps<Attention> = $props();
    const sketch = $derived(drawScene(new Sketch(width, height, show), state));
</script>

<Drawing {sketch} {beads} {term} {onbead} />
