<script module lang="ts">
    export { parts } from './choose-scene';
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import Drawing from '../../shared/sketch/Drawing.svelte';
    import { Sketch } from '../../shared/sketch/sketch';
    import type { Tokenization } from '../tokenization';
    import { draw } from './choose-scene';

    let { state, width, height, show, beads, term, onbead }: PictureProps<Tokenization> = $props();
    const sketch = $derived(draw(new Sketch(width, height, show), state));
</script>

<Drawing {sketch} {beads} {term} {onbead} />
