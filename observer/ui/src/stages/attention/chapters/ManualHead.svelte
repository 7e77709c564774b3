<!-- The pictures of the design problem, in which the learner chooses a query for given keys. -->
<script module lang="ts">
    export const parts = ['plane'];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import type { Sketch } from '../../shared/sketch/sketch';
    import Sketched from '../../shared/sketch/Sketched.svelte';
    import type { Attention } from '../attention';
    import { drawPlane, drawWeights } from './manual-head';

    const props: PictureProps<Attention> = $props();

    function draw(s: Sketch): void {
        const [net] = Object.values(props.state.nets);
        if (!net?.manualHead) return;
        const { x, y, window } = props.untested ?? {};
        // Settings that have not been tested have no dot products and no weights.
        const head = props.untested
            ? { ...net.manualHead, query: [Number(x) || 0, Number(y) || 0], window: Number(window) || 0, products: [] }
            : net.manualHead;
        (s.has('plane') ? drawPlane : drawWeights)(s, net.words, head);
    }
</script>

<Sketched {props} {draw} />
