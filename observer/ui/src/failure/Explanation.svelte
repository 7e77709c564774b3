<!-- Shows a checker's explanation as text. Indented lines, such as a traceback or a table, keep their layout. -->
<script lang="ts">
    import { splitIntoBlocks } from '../model/program';

    let { text, open }: { text: string; open: boolean } = $props();
</script>

<details {open}>
    <summary>Explanation and likely causes</summary>
    {#each splitIntoBlocks(text) as block, i (i)}
        {#if block.startsWith(' ')}
            <!-- svelte-ignore a11y_no_noninteractive_tabindex (a wide table must be scrollable by keyboard) -->
            <pre tabindex="0">{block}</pre>{:else}<p>{block}</p>{/if}
    {/each}
</details>

<style>
    summary {
        padding-block: 4px;
        font-size: 14px;
        cursor: pointer;
    }
    p,
    pre {
        margin-block: 8px;
    }
    details {
        padding: 0 24px;
        color: var(--ink-2);
        font-size: 15px;
        font-variant-ligatures: none;
        overflow-wrap: anywhere;
    }
    pre {
        font: 400 12px/1.5 var(--mono);
        overflow-x: auto;
        scrollbar-width: thin;
    }
    @media (max-width: 899px) {
        details {
            order: 1;
            padding: 12px 16px;
        }
    }
</style>
