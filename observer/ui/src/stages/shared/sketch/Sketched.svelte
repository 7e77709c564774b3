<!-- A whole picture whose shapes come from one function. -->
<script lang="ts" generics="S">
    import type { PictureProps } from '../../../walk/picture';
    import Drawing from './Drawing.svelte';
    import { Sketch } from './sketch';

    let { props, draw }: { props: PictureProps<S>; draw: (s: Sketch) => void } = $props();

    const sketch = $derived.by(() => {
        const s = new Sketch(props.width, props.height, props.show);
        draw(s);
        return s;
    });
</script>

<Drawing {sketch} beads={props.beads} term={props.term} onbead={props.onbead} />
