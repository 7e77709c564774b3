<!-- Shows a checker's explanation as text. Indented lines, such as a traceback or a table, keep their layout. -->
<script lang="ts">
    import { splitIntoBlocks } from '../model/program';

    let { text }: { text: string } = $props();
</script>

<section aria-label="Explanation">
    {#each splitIntoBlocks(text) as block, i (i)}
        {#if block.startsWith(' ')}<pre>{block}</pre>{:else}<p>{block}</p>{/if}
    {/each}
</section>

<style>
    section {
        display: grid;
        gap: 8px;
        padding: 0 24px 16px;
        color: var(--ink-2);
        font-size: 15px;
        font-variant-ligatures: none;
        overflow-wrap: anywhere;
    }
    pre {
        margin: 0;
        font: 400 12px/1.5 var(--mono);
        white-space: pre-wrap;
    }
    @media (max-width: 899px) {
        section {
            order: 1;
            padding: 12px 16px;
        }
    }
</style>
