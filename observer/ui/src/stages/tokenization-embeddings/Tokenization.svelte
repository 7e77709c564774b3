<!-- The explore view, with tabs for tokenizing a text, learning a vocabulary and comparing embeddings. -->
<script lang="ts">
    import type { StageProps } from '../stage';
    import TokenizeView from './TokenizeView.svelte';
    import VocabularyView from './VocabularyView.svelte';
    import EmbeddingsView from './EmbeddingsView.svelte';
    import type { Tokenization } from './tokenization';

    let { state: s, act, probe, target }: StageProps<Tokenization> = $props();
    const parts = ['Tokenize', 'Vocabulary', 'Embeddings'] as const;
    let part = $state<(typeof parts)[number]>('Tokenize');
    let measured = $state(640);
    const width = $derived(Math.max(300, measured - 24)); // Subtract the padding.
    const node = $derived(`n${target || 1}`);
</script>

<div class="whose">
    <span class="seg" role="group" aria-label="View">
        {#each parts as one (one)}<button
                type="button"
                class="b"
                aria-pressed={one === part}
                onclick={() => (part = one)}>{one}</button
            >{/each}
    </span>
    {#each s.missing as m (m)}<span>{m}</span>{/each}
</div>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -- it scrolls, so the keyboard must reach it -->
<section class="tok" aria-label={part} tabindex="0" bind:clientWidth={measured}>
    {#if part === 'Tokenize'}<TokenizeView state={s} {width} {node} act={probe} basic={!act} />
    {:else if part === 'Vocabulary'}<VocabularyView state={s} {width} {node} {act} />
    {:else}<EmbeddingsView state={s} {width} {node} {act} />{/if}
</section>

<style>
    .tok {
        overflow: hidden auto;
        min-height: 0;
        padding: 8px 12px;
        display: flex;
        flex-direction: column;
        gap: 8px;
    }
    .tok > :global(*) {
        flex: none;
    }
    .tok :global(.fields) {
        display: flex;
        flex-wrap: wrap;
        gap: 8px;
        align-items: center;
    }
    .tok :global(.aside) {
        color: var(--ink-2);
    }
    .tok :global(input) {
        min-width: 0;
        height: 32px;
        padding: 0 10px;
        background: var(--bg-0);
        border: 1px solid var(--edge);
        border-radius: var(--r-2);
    }
    @media (max-width: 899px) {
        .tok :global(input),
        .tok :global(button) {
            min-height: var(--touch);
        }
    }
</style>
