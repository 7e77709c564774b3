<!-- Three texts on their way through DistilBERT, and how similar one token from each of them is at every stage. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { capitalized } from '../../../hand/state';
    import Install from '../../shared/real-model/Install.svelte';
    import { lacksWeights, quoted, WORDS_LIMIT, type Model } from '../../shared/real-model/model';
    import { followed, setAttention } from './comparison';
    import Journey from './Journey.svelte';
    import Similarities from './Similarities.svelte';

    let { s }: BoardProps<Model> = $props();

    const { comparison, rejection } = $derived(s.stage);
</script>

{#if lacksWeights(s)}
    <Install />
{:else if comparison}
    <p class="instruction" role="status">
        {#if rejection}<span class="problem">{capitalized(rejection)}.</span>
        {:else}
            <b>1. Type any text of up to {WORDS_LIMIT} tokens, and click a token to follow it.</b>
            <small>A strip shows 32 of a vector’s 768 numbers. Blue is positive.</small>
        {/if}
    </p>
    <div class="journeys">
        {#each comparison.texts as text, index (index)}<Journey {text} {index} isolated={comparison.isolated} />{/each}
    </div>
    <section aria-label="Similarities">
        <div class="words">
            <h2>How similar is {quoted(followed(comparison.texts[2])?.text ?? '')} in C?</h2>
            <p>
                <small>
                    Identical vectors score 1.00. The baseline is its average similarity to the words in
                    {quoted(comparison.unrelated)}. The model can be wrong or biased.
                </small>
            </p>
            <p role="group" aria-label="Attention">
                Attention
                <MoveButton move={setAttention(true)} pressed={!comparison.isolated}>On</MoveButton>
                <MoveButton move={setAttention(false)} pressed={comparison.isolated}>Off</MoveButton>
            </p>
        </div>
        <Similarities {comparison} />
    </section>
{:else}
    <p role="status">{rejection ? `${capitalized(rejection)}.` : 'The model is reading the texts…'}</p>
{/if}

<style>
    .instruction {
        margin-bottom: 6px;
    }
    .problem {
        color: var(--fault);
    }
    .journeys {
        display: grid;
        grid-template-columns: repeat(3, minmax(0, 1fr));
        gap: 4px 18px;
    }
    section {
        display: grid;
        grid-template-columns: 220px minmax(0, 1fr);
        gap: 8px 12px;
        margin-top: 10px;
        padding-top: 8px;
        border-top: 1px solid var(--line);
    }
    .words {
        display: grid;
        gap: 6px;
        align-content: start;
        line-height: 1.25;
    }
    @container board (max-width: 700px) {
        .journeys,
        section {
            grid-template-columns: minmax(0, 1fr);
        }
        .journeys > :global(section + section) {
            margin-top: 14px;
        }
    }
</style>
