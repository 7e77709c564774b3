<!-- The keycap on a control: the key that does the same. -->
<script lang="ts">
    import type { Deed } from '../model/keys';
    import { keys } from './keys.svelte';
    let { of }: { of: Deed } = $props();
</script>

{#if !keys.isTurnedOff(keys.bound[of])}<kbd aria-hidden="true">{keys.label(of)}</kbd>{/if}
