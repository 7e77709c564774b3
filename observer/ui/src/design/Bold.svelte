<!-- Plain text in which **these words** are emphasized. -->
<script lang="ts">
    import { unbroken } from '../model/format';

    let { text }: { text: string } = $props();
</script>

{#each unbroken(text).split('**') as part, i (i)}{#if i % 2}<b>{part}</b>{:else}{part}{/if}{/each}

<style>
    b {
        color: var(--brass);
        font-weight: 500;
    }
</style>
