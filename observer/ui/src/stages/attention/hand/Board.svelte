<!-- DistilBERT's reading of the learner's sentence: its attention, its guesses, and three panels to look closer. -->
<script lang="ts">
    import { untrack } from 'svelte';
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { usePlay } from '../../../hand/play.svelte';
    import { capitalized } from '../../../hand/state';
    import Bar from '../../shared/real-model/Bar.svelte';
    import Install from '../../shared/real-model/Install.svelte';
    import { candidateText, indexes, lacksWeights, percent, quoted, WORDS_LIMIT } from '../../shared/real-model/model';
    import type { Model } from '../../shared/real-model/model';
    import Panels from '../../shared/real-model/Panels.svelte';
    import TextField from '../../shared/real-model/TextField.svelte';
    import Arithmetic from './Arithmetic.svelte';
    import HeadGrid from './HeadGrid.svelte';
    import { puzzles } from './puzzles';
    import { chooseHead, headName, lookFrom, makeBlank, mention, strongestHead } from './reading';
    import { swappedWith, toggleHidden, toggleIfHidden, type, wordsByWeight } from './reading';
    import Sentence from './Sentence.svelte';
    import SwapControls from './SwapControls.svelte';
    import Window from './Window.svelte';

    let { s, puzzle }: BoardProps<Model> = $props();

    const GUESSES = 6;
    const panels = ['Overview', 'Arithmetic', 'Heads', 'Window'];

    const { play } = usePlay<Model>();
    const { reading, ifHidden, rejection } = $derived(s.stage);
    const text = $derived(reading?.prediction.text ?? '');
    const opened = $derived(puzzles.find(({ name }) => name === puzzle));
    let panel = $derived(opened?.panel ?? 'Overview');

    function firstSelection(): number {
        const named = reading?.prediction.tokens.findIndex((token) => token.text === opened?.selectedToken) ?? -1;
        return named > 0 ? named : ((reading && wordsByWeight(reading)[0]) ?? 1);
    }
    /* A new sentence or puzzle selects a word once. After that, only the learner changes the selection. */
    let selected = $derived.by(() => {
        void [text, opened];
        return untrack(firstSelection);
    });
    let chosenPartner = $derived.by<number | undefined>(() => void [text, opened, play.pointed]);
    const partner = $derived.by(() => {
        if (!reading?.head.head || panel !== 'Arithmetic') return undefined;
        const swapped = (['keys', 'values'] as const).map((part) => swappedWith(reading.prediction, part, selected));
        return [chosenPartner ?? selected, ...swapped, ...wordsByWeight(reading)].find((i) => i !== selected);
    });
    const isInnerWord = $derived(
        selected > 0 && selected < (reading?.head.tokens ?? 0) - 1 && selected !== reading?.prediction.blank,
    );

    /* Show me can point only at a button that is visible. */
    $effect(() => {
        const { pointed } = play;
        if (!pointed) return;
        untrack(() => {
            const position = indexes(reading?.head.tokens ?? 0).find((i) =>
                [toggleHidden(i), lookFrom(i)].some((move) => move(s) === pointed),
            );
            selected = position ?? firstSelection();
            panel = opened?.panel ?? panel;
        });
    });
</script>

{#if lacksWeights(s)}
    <Install />
{:else if reading}
    {@const { prediction, head } = reading}
    {@const [top] = prediction.guesses}
    <div class="type">
        <p><b>Type any sentence</b> <small>Use _ for the blank. The limit is {WORDS_LIMIT} tokens.</small></p>
        <TextField label="Sentence" {text} move={type} />
    </div>
    <p class="arclegend" role="status">
        {#if rejection}<span class="problem">{capitalized(rejection)}.</span>
        {:else}
            <b>Where {mention(prediction, head.query)} attends {headName(reading)}.</b>
            <small>
                {top && prediction.blank === head.tokens - 2
                    ? 'Add a period, or the model may guess punctuation.'
                    : prediction.tokens.some((token) => token.text.startsWith('##'))
                      ? 'A token that starts with ## continues a word.'
                      : 'Gray arcs go to punctuation and to the start and end markers.'}
            </small>
        {/if}
    </p>
    <Sentence
        {reading}
        {ifHidden}
        {selected}
        pair={partner === undefined ? [] : [selected, partner]}
        onselect={(position) => (selected = position)}
    />
    {#if top && head.ifHidden}
        <p class="rowlegend">
            <small
                ><b>If hidden:</b> Each word’s second number is the chance of {quoted(candidateText(top))} without that word.
                Red words mattered most, even if their arcs are thin.</small
            >
        </p>
    {/if}
    {#if partner !== undefined}
        <div class="actions swapping">
            <SwapControls {reading} {selected} {partner} onpartner={(position) => (chosenPartner = position)} />
        </div>
    {/if}
    <div class="actions">
        {#if isInnerWord}
            <b>{mention(prediction, selected)}</b>
            <MoveButton move={toggleHidden(selected)}
                >{prediction.hidden.includes(selected) ? 'Unhide' : 'Hide'}</MoveButton
            >
            <MoveButton move={makeBlank(selected)}>Make it the blank</MoveButton>
        {:else}<span>Click a word to hide it or to make it the blank.</span>{/if}
        {#if selected > 0 && (isInnerWord || selected !== head.query)}
            <MoveButton move={lookFrom(selected)} pressed={selected === head.query}>Attend from here</MoveButton>
        {/if}
        {#if top && (head.ifHidden || puzzle !== 'hide' || play.progress.lesson)}
            <span class="ifhidden">
                <MoveButton move={toggleIfHidden} class="quiet"
                    >{head.ifHidden ? 'Turn off “If hidden”' : 'Test which words matter'}</MoveButton
                >
            </span>
        {/if}
    </div>
    <div class="lower">
        <section aria-label="Guesses">
            <h2>Top guesses</h2>
            {#each prediction.guesses.slice(0, GUESSES) as guess (guess.id)}
                <Bar name={candidateText(guess)} share={guess.score} text={percent(guess.score)} />
            {:else}<p><small>This sentence has no blank.</small></p>{/each}
            <p><small>The model can be wrong or biased.</small></p>
        </section>
        <section aria-label="Look closer">
            <Panels names={panels} open={panel} onopen={(name) => (panel = name)} />
            {#if panel === 'Arithmetic'}<Arithmetic {reading} {selected} {partner} />
            {:else if panel === 'Heads'}
                <HeadGrid {reading} {selected} knowsPronounHead={play.progress.done.includes('pronoun')} />
            {:else if panel === 'Window'}<Window {reading} />
            {:else}
                {@const focused = wordsByWeight(reading).map((to) => ({ to, ...strongestHead(reading, to) }))}
                <p>
                    The sentence passes through 6 layers. Each layer has 12 heads, and each head computes its own
                    attention weights. These heads focus most strongly on one word:
                </p>
                {#each focused.sort((a, b) => b.share - a.share).slice(0, 4) as { to, layer, head: number, share } (to)}
                    <p class="focused">
                        <MoveButton
                            move={chooseHead(layer, number)}
                            pressed={head.layer === layer && head.head === number}
                            >Layer {layer}, head {number}</MoveButton
                        > gives {percent(share)} to {mention(prediction, to)}.
                    </p>
                {/each}
            {/if}
        </section>
    </div>
{:else}
    <p role="status">{rejection ? `${capitalized(rejection)}.` : 'The model is reading the sentence…'}</p>
{/if}

<style>
    .type {
        display: grid;
        grid-template-columns: auto minmax(0, 1fr);
        gap: 2px 14px;
        align-items: center;
        line-height: 1.2;
    }
    .type small {
        display: block;
    }
    .arclegend {
        margin-top: 6px;
    }
    .problem {
        color: var(--fault);
    }
    .actions {
        display: flex;
        flex-wrap: wrap;
        gap: 6px;
        align-items: center;
        min-height: 38px;
        padding-bottom: 6px;
        border-bottom: 1px solid var(--line);
    }
    .swapping {
        padding: 4px 0;
        border: 0;
    }
    .ifhidden {
        margin-left: auto;
    }
    .lower {
        display: grid;
        grid-template-columns: 200px minmax(0, 1fr);
        gap: 8px 24px;
    }
    .lower h2 {
        line-height: 36px;
    }
    .rowlegend,
    .focused {
        margin: 4px 0;
    }
    @container board (max-width: 600px) {
        .type,
        .lower {
            grid-template-columns: minmax(0, 1fr);
        }
        .type {
            --field-font: 400 16px var(--cond);
        }
        .actions:not(.swapping + *) {
            position: sticky;
            bottom: calc(var(--bar) + 76px);
            padding-top: 6px;
            background: var(--bg-1);
        }
    }
</style>
