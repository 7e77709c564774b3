<!-- The pictures of the design problem, in which the learner trains one vocabulary for two texts. -->
<script module lang="ts">
    export const parts = ['texts'];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import Sketched from '../../shared/sketch/Sketched.svelte';
    import type { Tokenization } from '../tokenization';
    import { drawLearnedTokens, drawTexts } from './vocabulary';

    const props: PictureProps<Tokenization> = $props();
</script>

<Sketched {props} draw={(s) => (s.has('texts') ? drawTexts : drawLearnedTokens)(s, props.state)} />
