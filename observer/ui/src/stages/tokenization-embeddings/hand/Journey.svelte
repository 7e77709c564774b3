<!-- One text on its way from letters to a vector in context. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import type { Embedding } from '../../../wire/gen/distilbert_pb';
    import { candidateText, fixed } from '../../shared/real-model/model';
    import Strip from '../../shared/real-model/Strip.svelte';
    import TextField from '../../shared/real-model/TextField.svelte';
    import { follow, followed, HUES, NAMES, type } from './comparison';

    let { text, index, isolated }: { text: Embedding; index: number; isolated: boolean } = $props();

    const own = $derived(followed(text));
    const ROW_SCALE = 0.1; // Rows and positions have much smaller numbers than the layers' outputs.
</script>

{#snippet vector(name: string, numbers: readonly number[], full: number, isResult: boolean)}
    <p class="vector" class:result={isResult}>
        <span>{name}</span><Strip {numbers} {full} /><code>{fixed(numbers[0] ?? 0, 3)}…</code>
    </p>
{/snippet}

<section style:--hue={HUES[index]} aria-label="Text {NAMES[index]}">
    <div class="text">
        <b>{NAMES[index]}</b>
        <TextField label="Text {NAMES[index]}" text={text.text} move={(typed) => type(index, typed)} />
    </div>
    <div>
        <h3>2. Lowercase tokens and their IDs</h3>
        <div class="tokens">
            {#each text.tokens.slice(1, -1) as token, i (i)}
                <MoveButton move={follow(index, i + 1)} pressed={text.followed === i + 1}
                    >{token.text} <code>{token.id}</code></MoveButton
                >
            {/each}
        </div>
    </div>
    <div>
        <h3>3. The ID selects a row of the table</h3>
        {#each text.rows as { token, numbers } (token?.id)}
            {@const isOwn = token?.id === own?.id}
            {@render vector(
                `${token?.id} ${isOwn ? own?.text : token && candidateText(token)}`,
                numbers,
                ROW_SCALE,
                isOwn,
            )}
        {/each}
        <p class="near">
            Nearest: {text.neighbors.map((near) => `${candidateText(near)}\u00a0${fixed(near.score)}`).join(', ')}
        </p>
    </div>
    <div>
        <h3>4. The position adds word order</h3>
        {@render vector(`+ position ${text.followed}`, text.position, ROW_SCALE, false)}
        {@render vector('= input', text.input, ROW_SCALE, true)}
    </div>
    <div>
        <h3>5. {isolated ? 'The layers see no other word' : 'Six layers mix in the other words'}</h3>
        {@render vector('after layer 6', text.output, 0.7, true)}
    </div>
</section>

<style>
    section {
        display: grid;
        grid-row: span 5;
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
        font: 500 13px/20px var(--sans);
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
        grid-template-columns: 92px minmax(0, 1fr) 48px;
        gap: 4px;
        align-items: center;
        padding: 0 3px;
        border: 1px solid transparent;
        border-radius: 3px;
        color: var(--ink-3);
        font: 400 13px/17px var(--cond);
        white-space: nowrap;
    }
    .vector span {
        overflow: hidden;
        text-overflow: ellipsis;
    }
    .vector code {
        text-align: right;
    }
    .result {
        border-color: var(--hue);
        color: var(--ink);
    }
    .near {
        color: var(--ink-2);
        font: 400 13px/1.25 var(--cond);
    }
    @media (max-width: 700px) {
        section .tokens > :global(button.b.b) {
            height: 40px;
        }
    }
</style>
