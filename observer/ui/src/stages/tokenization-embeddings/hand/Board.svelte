<!-- Three texts on their way through DistilBERT, and how similar one token from each of them is at every stage. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { usePlay } from '../../../hand/play.svelte';
    import { capitalized } from '../../../hand/state';
    import Bar from '../../shared/real-model/Bar.svelte';
    import Install from '../../shared/real-model/Install.svelte';
    import { lacksWeights, quoted, WORDS_LIMIT, type Model } from '../../shared/real-model/model';
    import Panels from '../../shared/real-model/Panels.svelte';
    import { followed, HUES, setAttention, similarityText } from './comparison';
    import Journey from './Journey.svelte';
    import Similarities from './Similarities.svelte';

    let { s, puzzle }: BoardProps<Model> = $props();

    const { comparison, rejection } = $derived(s.stage);
    const { play } = usePlay<Model>();
    const needed = $derived(puzzle === 'split' ? 'Tokens' : puzzle === 'row' ? 'Similarity' : 'Context');
    /* A new puzzle or a move of Show me reopens the panel that the puzzle needs. */
    let panel = $derived.by<string>(() => {
        void [puzzle, play.pointed];
        return needed;
    });
    const word = (index: number): string => quoted(followed(comparison?.texts[index])?.text ?? '');
</script>

{#if lacksWeights(s)}
    <Install />
{:else if comparison}
    <Panels names={['Tokens', 'Similarity', 'Context']} open={panel} onopen={(name) => (panel = name)} />
    <p class="instruction" role="status">
        {#if rejection}<span class="problem">{capitalized(rejection)}.</span>
        {:else}
            <b>Type any text of up to {WORDS_LIMIT} tokens, and click a token to follow it.</b>
        {/if}
    </p>
    <div class="journeys">
        {#each comparison.texts as text, index (index)}
            {#if panel !== 'Tokens' || index === 2}<Journey
                    {text}
                    {index}
                    {panel}
                    isolated={comparison.isolated}
                />{/if}
        {/each}
    </div>
    {#if panel !== 'Tokens'}
        <section aria-label="Similarities">
            <div class="words">
                <h2>Is {word(2)} in C closer to A or to B?</h2>
                <small
                    >Identical vectors have a cosine similarity of 1. Even unrelated words score above 0, so compare
                    with the gray {panel === 'Context' ? 'line' : 'bar'}.</small
                >
                {#if panel === 'Context'}
                    <small>The layers use attention to read the other words.</small>
                    <p role="group" aria-label="Attention">
                        Attention
                        <MoveButton move={setAttention(true)} pressed={!comparison.isolated}>On</MoveButton>
                        <MoveButton move={setAttention(false)} pressed={comparison.isolated}>Off</MoveButton>
                    </p>
                {/if}
            </div>
            {#if panel === 'Context'}<Similarities {comparison} />
            {:else}
                <div>
                    {#each [comparison.cToA, comparison.cToB, comparison.baseline] as [share = 0], i (i)}
                        <div style:--hue={i < 2 ? HUES[i] : 'var(--edge)'}>
                            <Bar name={i < 2 ? word(i) : 'unrelated'} {share} text={similarityText(share)} />
                        </div>
                    {/each}
                    <small
                        >The gray bar is the average similarity to these arbitrary words: {comparison.unrelated
                            .split(' ')
                            .join(', ')}.</small
                    >
                </div>
            {/if}
        </section>
    {/if}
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
        grid-template-columns: 260px minmax(0, 1fr);
        gap: 8px 20px;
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
