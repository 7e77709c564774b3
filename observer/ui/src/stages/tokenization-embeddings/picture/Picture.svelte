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

    let { state, width, height, show, beads, term, attempt, onbead }: PictureProps<Tokenization> = $props();
    const sketch = $derived(drawScene(new Sketch(width, height, show), state, attempt?.value));
</script>

<Drawing {sketch} {beads} {term} {onbead} />
