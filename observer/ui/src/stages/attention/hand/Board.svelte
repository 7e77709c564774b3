<!-- DistilBERT's reading of the learner's sentence: its attention, its guesses, and three panels to look closer. -->
<script lang="ts">
    import { untrack } from 'svelte';
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { usePlay } from '../../../hand/play.svelte';
    import { capitalized } from '../../../hand/state';
    import Install from '../../shared/real-model/Install.svelte';
    import { candidateText, indexes, lacksWeights, percent, quoted, WORDS_LIMIT } from '../../shared/real-model/model';
    import type { Model } from '../../shared/real-model/model';
    import TextField from '../../shared/real-model/TextField.svelte';
    import Arithmetic from './Arithmetic.svelte';
    import HeadGrid from './HeadGrid.svelte';
    import {
        headName,
        lookFrom,
        makeBlank,
        mention,
        toggleHidden,
        toggleIfHidden,
        type,
        wordsByWeight,
    } from './reading';
    import Sentence from './Sentence.svelte';
    import Window from './Window.svelte';

    let { s, puzzle }: BoardProps<Model> = $props();

    const GUESSES = 6;
    const panels = ['Arithmetic', 'Heads', 'Window'] as const;
    type Panel = (typeof panels)[number];
    const panelOfPuzzle: Record<string, Panel> = {
        values: 'Arithmetic',
        keys: 'Arithmetic',
        pronoun: 'Heads',
        window: 'Window',
    };

    const { play } = usePlay<Model>();
    const { reading, ifHidden, rejection } = $derived(s.stage);
    const text = $derived(reading?.prediction.text ?? '');
    let panel = $derived<Panel | undefined>(panelOfPuzzle[puzzle]);
    /* A new sentence or puzzle selects a word once. After that, only the learner changes the selection. */
    let selected = $derived.by(() => {
        void text;
        const start = untrack(() => reading);
        const john = puzzle === 'pronoun' ? start?.prediction.tokens.findIndex((t) => t.text === 'john') : undefined;
        if (john && john > 0) return john;
        return (puzzle === 'hide' ? start?.head.query : start && wordsByWeight(start)[0]) ?? 1;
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
            const needed = pointed.includes('head=')
                ? reading?.prediction.tokens.findIndex((t) => t.text === 'john')
                : position;
            selected = needed ?? (reading && wordsByWeight(reading)[0]) ?? selected;
            panel = panelOfPuzzle[puzzle];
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
                    ? 'Add a period, or the model may guess one.'
                    : 'Gray arcs go to punctuation and markers, which absorb spare attention.'}
            </small>
        {/if}
    </p>
    <Sentence {reading} {ifHidden} {selected} onselect={(position) => (selected = position)} />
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
                {#if head.ifHidden}
                    <small>If hidden: the chance of {quoted(candidateText(top))} without each word</small>
                {/if}
                <MoveButton move={toggleIfHidden} class="quiet"
                    >{head.ifHidden ? 'Turn off' : 'Show “If hidden”'}</MoveButton
                >
            </span>
        {/if}
    </div>
    <div class="lower">
        <section aria-label="Guesses">
            <h2>Top guesses</h2>
            {#each prediction.guesses.slice(0, GUESSES) as guess (guess.id)}
                <p class="candidate">
                    <span>{candidateText(guess)}</span><span><i style:width="{100 * guess.score}%"></i></span>
                    <span>{percent(guess.score)}</span>
                </p>
            {:else}<p><small>This sentence has no blank.</small></p>{/each}
            <p><small>The model can be wrong or biased.</small></p>
        </section>
        <section aria-label="Look closer">
            <div class="panels">
                {#each panels as name (name)}
                    <button type="button" aria-pressed={panel === name} onclick={() => (panel = name)}>{name}</button>
                {/each}
            </div>
            {#if panel === 'Arithmetic'}<Arithmetic {reading} {selected} />
            {:else if panel === 'Heads'}
                <HeadGrid {reading} {selected} knowsPronounHead={play.progress.done.includes('pronoun')} />
            {:else if panel === 'Window'}<Window {reading} />
            {:else}<p><small>The later puzzles use these three panels, but you can open them now.</small></p>{/if}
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
    .ifhidden {
        margin-left: auto;
    }
    .lower {
        display: grid;
        grid-template-columns: 190px minmax(0, 1fr);
        gap: 8px 24px;
    }
    .lower h2 {
        line-height: 36px;
    }
    .candidate {
        display: grid;
        grid-template-columns: 76px 1fr 36px;
        gap: 4px;
        align-items: center;
        height: 29px;
        font: 400 17px var(--cond);
    }
    .candidate > :first-child {
        overflow: hidden;
        text-overflow: ellipsis;
    }
    .candidate > :last-child {
        text-align: right;
    }
    .candidate i {
        display: block;
        min-width: 1px;
        height: 14px;
        background: var(--k-data);
    }
    .panels {
        display: flex;
        gap: 20px;
        margin-bottom: 6px;
    }
    .panels button {
        height: 32px;
        padding: 0;
        border: 0;
        background: none;
        cursor: pointer;
        color: var(--ink-3);
    }
    .panels [aria-pressed='true'] {
        box-shadow: 0 -2px 0 var(--brass) inset;
        color: var(--ink);
    }
    @container board (max-width: 600px) {
        .type,
        .lower {
            grid-template-columns: minmax(0, 1fr);
        }
        .type {
            --field-font: 400 16px var(--cond);
        }
        .actions {
            position: sticky;
            bottom: calc(var(--bar) + 76px);
            padding-top: 6px;
            background: var(--bg-1);
        }
    }
    @media (max-width: 700px) {
        .panels button {
            height: 40px;
        }
    }
</style>
