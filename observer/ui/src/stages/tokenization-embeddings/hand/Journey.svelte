<!-- One text on its way from letters to a vector in context. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import type { Embedding } from '../../../wire/gen/distilbert_pb';
    import Bar from '../../shared/real-model/Bar.svelte';
    import { candidateText, fixed, quoted, UNKNOWN_TOKEN } from '../../shared/real-model/model';
    import Strip from '../../shared/real-model/Strip.svelte';
    import TextField from '../../shared/real-model/TextField.svelte';
    import { follow, followed, HUES, NAMES, type } from './comparison';
    import Splitting from './Splitting.svelte';

    let { text, index, isolated, panel }: { text: Embedding; index: number; isolated: boolean; panel: string } =
        $props();

    const own = $derived(followed(text));
    const ROW_SCALE = 0.1; // Rows and positions have much smaller numbers than the layers' outputs.
</script>

{#snippet vector(name: string, numbers: readonly number[], full: number, isResult: boolean)}
    <p class="vector" class:result={isResult}>
        <span>{name}</span><Strip {numbers} {full} />
        {#if panel === 'Tokens'}<code
                >[{numbers
                    .slice(0, 3)
                    .map((x) => fixed(x, 3))
                    .join(', ')}, …]</code
            >{/if}
    </p>
{/snippet}

<section class:sole-text={panel === 'Tokens'} style:--hue={HUES[index]} aria-label="Text {NAMES[index]}">
    <div class="text">
        <b>{panel === 'Tokens' ? 'Text' : NAMES[index]}</b>
        <TextField label="Text {NAMES[index]}" text={text.text} move={(typed) => type(index, typed)} />
    </div>
    <div>
        {#if panel === 'Tokens'}<h3>
                The text is lowercased, stripped of accents and split into tokens. Each token has an ID.
            </h3>{/if}
        <div class="tokens">
            {#each text.tokens.slice(1, -1) as token, i (i)}
                <MoveButton move={follow(index, i + 1)} pressed={text.followed === i + 1}
                    >{token.text} <code>{token.id}</code></MoveButton
                >
            {/each}
        </div>
        {#if panel === 'Similarity' && text.tokens.slice(1, -1).length > 1}
            <small>Only {quoted(own?.text ?? '')} is compared. This panel does not add or subtract embeddings.</small>
        {/if}
    </div>
    <div>
        {#if panel === 'Context'}
            <h3>The position is added to the embedding.</h3>
            {@render vector(
                `row ${own?.id}`,
                text.rows.find(({ token }) => token?.id === own?.id)?.numbers ?? [],
                ROW_SCALE,
                true,
            )}
            {@render vector(`+ position ${text.followed}`, text.position, ROW_SCALE, false)}
            {@render vector('= input', text.input, ROW_SCALE, false)}
            <h3>{isolated ? 'The layers see no other word.' : 'Six layers mix in the other words.'}</h3>
            {@render vector('final vector', text.output, 0.7, true)}
        {:else}
            {#if panel === 'Tokens' && own?.id !== UNKNOWN_TOKEN}
                <h3>
                    This model’s tokenizer, WordPiece, repeatedly takes the longest match in its vocabulary. Inside a
                    word, only ## tokens can match.
                </h3>
                <Splitting {text} />
            {/if}
            <h3>The ID selects a row of the embedding table.</h3>
            {#each text.rows as { token, numbers } (token?.id)}
                {@const isOwn = token?.id === own?.id}
                {@const name = isOwn ? own?.text : token && candidateText(token)}
                {@render vector(`${token?.id} ${quoted(name ?? '')}`, numbers, ROW_SCALE, isOwn)}
            {/each}
            {#if panel === 'Tokens'}<small
                    >The colors show 32 of each row’s 768 numbers. Blue is positive, and orange is negative.</small
                >{/if}
            <h3>Words most similar to {quoted(own?.text ?? '')}</h3>
            <div class="near">
                {#each text.neighbors as near (near.id)}<Bar
                        name={candidateText(near)}
                        share={near.score}
                        text={fixed(near.score)}
                    />{/each}
            </div>
        {/if}
    </div>
</section>

<style>
    section {
        display: grid;
        grid-row: span 3;
        grid-template: subgrid / minmax(0, 1fr);
        --field-font: 400 16px var(--cond);
    }
    .text {
        display: flex;
        gap: 6px;
        align-items: center;
        color: var(--hue);
    }
    h3 {
        color: var(--ink-2);
        margin: 8px 0 3px;
        font: 500 14px/20px var(--sans);
    }
    .tokens {
        display: flex;
        flex-wrap: wrap;
        gap: 2px;
    }
    section .tokens > :global(button.b.b) {
        flex-direction: column;
        gap: 0;
        min-width: 34px;
        height: 34px;
        padding: 0 4px;
        font: 400 14px/1.1 var(--cond);
    }
    section .tokens > :global(button.b.b[aria-pressed='true']) {
        border: 2px solid var(--hue);
        background: var(--bg-2);
        color: var(--hue);
    }
    code {
        font: 400 11px/1.1 var(--mono);
    }
    .vector {
        display: grid;
        grid-template-columns: 104px minmax(0, 1fr);
        gap: 4px;
        align-items: center;
        padding: 2px 3px;
        border: 1px solid transparent;
        border-radius: 3px;
        color: var(--ink-3);
        font: 400 15px/18px var(--cond);
        white-space: nowrap;
    }
    .vector span {
        overflow: hidden;
        text-overflow: ellipsis;
    }
    .vector code {
        display: none;
    }
    .result {
        border-color: var(--hue);
        color: var(--ink);
    }
    .sole-text {
        grid-column: 1 / -1;
    }
    @container board (min-width: 701px) {
        .sole-text {
            --field-font: 400 20px var(--serif);
        }
        section.sole-text .tokens > :global(button.b.b) {
            height: 50px;
            padding: 0 10px;
            font-size: 21px;
        }
        .sole-text .vector {
            grid-template-columns: 150px minmax(0, 1fr) 240px;
        }
        .sole-text code {
            display: block;
            font-size: 14px;
        }
        .near {
            columns: 300px;
            column-gap: 30px;
        }
    }
    @media (max-width: 700px) {
        section .tokens > :global(button.b.b) {
            height: 40px;
        }
    }
</style>
