<!-- The explore view. The user selects a text, a head and a word, and sees how its attention weights are computed. -->
<script lang="ts">
    import { formatFixed, formatPercent } from '../shared/sketch/sketch';
    import { isNarrow } from '../shared/geometry';
    import TrainingTextForm from '../shared/TrainingTextForm.svelte';
    import { shellQuote } from '../shared/user-text';
    import type { StageProps } from '../stage';
    import {
        predictionWeights,
        currentPrediction,
        isHeadDisabled,
        attentionRowKey,
        reportedWeights,
        type Attention,
        type Net,
    } from './attention';
    import ProbabilityChart from './ProbabilityChart.svelte';
    import { layoutWords, displayToken } from './layout';
    import Training from './Training.svelte';
    import DotProduct from './DotProduct.svelte';
    import Calculation from './Calculation.svelte';
    import { queryKeyPair } from './trace';
    import AttentionMatrix from './AttentionMatrix.svelte';
    import Words from './Words.svelte';

    let { state: s, target, nameOf, onpick, act, probe }: StageProps<Attention> = $props();
    const nets = $derived(
        Object.values(s.nets)
            .filter((n) => n.words.length > 0)
            .sort((a, b) => a.node - b.node),
    );
    const net = $derived(nets.find((n) => n.node === target) ?? nets[0]);
    let clientWidth = $state(700);
    let chosen = $state({ layer: 1, head: 0, from: -1, to: -1 });
    let hovered = $state(-1); // The position of the word under the pointer, or -1.
    let inputText = $state('');
    const width = $derived(Math.max(280, clientWidth - 24)); // Subtract the padding.
    // Keep the word diagram short, so that the calculation below it also fits on the screen.
    const height = $derived(isNarrow(width) ? 190 : 270);
    const layer = $derived(Math.min(chosen.layer, (net?.layers ?? 1) - 1));
    const head = $derived(Math.min(chosen.head, (net?.heads ?? 1) - 1));
    const from = $derived(
        chosen.from >= 0 && chosen.from < (net?.words.length ?? 0) ? chosen.from : (net?.words.length ?? 1) - 1,
    );
    const layout = $derived(layoutWords(net?.words ?? [], width, height, 0));
    const prediction = $derived(net && currentPrediction(net));
    const probabilities = $derived(
        net && net.trainingProbabilities.length > 0 ? net.trainingProbabilities : (prediction?.probabilities ?? []),
    );
    const likeliest = $derived(net?.vocabulary[probabilities.indexOf(Math.max(...probabilities))] ?? '');
    const selectedWeights = (n: Net): readonly number[] => {
        const own = reportedWeights(n, layer, head, from);
        return own.length > 0 ? own : predictionWeights(n, layer, head, from);
    };
    const weights = $derived(net ? selectedWeights(net) : []);
    const heads = $derived(
        Array.from({ length: (net?.layers ?? 0) * (net?.heads ?? 0) }, (_, i) => ({
            layer: Math.floor(i / (net?.heads ?? 1)),
            head: i % (net?.heads ?? 1),
        })),
    );
    const headTitle = (h: { layer: number; head: number }): string =>
        `Layer ${h.layer + 1}${(net?.heads ?? 1) > 1 ? `, head ${h.head + 1}` : ''}`;
    const name = $derived(net ? `n${net.node}` : '');
    const attentionRow = $derived(net?.rows[attentionRowKey(layer, head, from)]);
    const to = $derived(hovered >= 0 ? hovered : chosen.to >= 0 ? chosen.to : weights.indexOf(Math.max(...weights)));
    const pair = $derived(queryKeyPair(attentionRow, to));
    /* Label the words with attention scores while those are being computed, and with attention weights afterward. */
    const annotations = $derived(
        attentionRow?.weights.length === 0
            ? {
                  scored: [...attentionRow.scores.keys()],
                  marked: attentionRow.scores.length - 1,
                  numbers: attentionRow.scores.map((match) => formatFixed(match, 1)),
                  note: 'attention scores',
              }
            : {
                  numbers: weights.map(formatPercent),
                  note: weights.length > 0 ? `attention weights of “${displayToken(net?.words[from] ?? '')}”` : '',
              },
    );
    const off = $derived(net !== undefined && isHeadDisabled(net, layer, head));

    /* Turns the selected head on or off and measures the accuracy again, which shows what the head contributes. */
    function toggleHeadAndRetest(): void {
        act?.(`set ${name} ${off ? 'cut=0 cut_head=0' : `cut=${layer + 1} cut_head=${head + 1}`}`);
        act?.(`do ${name} test`);
    }
    function selectQuery(position: number): void {
        chosen = { layer, head, from: position, to: -1 };
        probe?.(`do ${name} look ${position + 1} ${layer + 1} ${head + 1}`);
    }
    function submitText(event: SubmitEvent): void {
        event.preventDefault();
        if (inputText.trim()) act?.(`do ${name} read -- ${shellQuote(inputText.trim())}`);
        chosen = { ...chosen, from: -1, to: -1 };
    }
    function trainOnText(source: string): void {
        act?.(`set ${name} ${shellQuote(`source=${source}`)} cut=0 learn=1500`);
        chosen = { ...chosen, from: -1, to: -1 };
        if (source) act?.(`do ${name} read -- ${shellQuote([...source].slice(0, 40).join(''))}`);
    }
</script>

{#if net}
    <div class="whose">
        {#if nets.length > 1}<span class="seg" role="group" aria-label="Model">
                {#each nets as n (n.node)}<button
                        type="button"
                        class="b"
                        aria-pressed={n.node === net.node}
                        onclick={() => onpick(n.node)}>{nameOf(n.node)}</button
                    >{/each}
            </span>{/if}
        <span class="seg" role="group" aria-label="Attention head">
            {#each heads as h (`${h.layer} ${h.head}`)}<button
                    type="button"
                    class="b"
                    aria-pressed={h.layer === layer && h.head === head}
                    onclick={() => (chosen = { ...h, from, to: -1 })}>{headTitle(h)}</button
                >{/each}
        </span>
        {#if act}<button type="button" class="b flip" onclick={toggleHeadAndRetest}
                >{off ? 'Enable' : 'Disable'} this head</button
            >{/if}
        <span
            >{net.mask ? '' : 'no causal mask'}{isHeadDisabled(net, layer, head)
                ? ` ${headTitle({ layer, head })} is disabled`
                : net.disabledLayer > 0
                  ? ` layer ${net.disabledLayer} is disabled`
                  : ''}{net.flaws.length > 0 ? ` injected bug: ${net.flaws.join(', ')}` : ''}</span
        >
        {#if net.tested}<b>{formatPercent(net.tested.again)} accuracy on repeated {net.letters ? 'letters' : 'words'}</b
            >{/if}
        <span class="end mono">step {net.step}</span>
    </div>
    <div class="at" bind:clientWidth>
        {#if act}<form onsubmit={submitText}>
                <input
                    type="text"
                    bind:value={inputText}
                    placeholder={net.words.join(net.letters ? '' : ' ')}
                    aria-label={`Your own text, up to 24 ${net.letters ? 'letters' : 'words'}`}
                    maxlength="240"
                />
                <button type="submit" class="b">Predict</button>
                <button type="button" class="b" onclick={() => act?.(`do ${name} write 4`)}>Generate</button>
            </form>{/if}
        <svg
            {width}
            {height}
            role="img"
            aria-label={`Attention weights of ${net.words[from]}: ${net.words.map((w, i) => `${w} ${formatPercent(weights[i] ?? 0)}`).join(', ')}`}
        >
            <Words
                {net}
                {layout}
                {from}
                {weights}
                {...annotations}
                predicted={likeliest}
                onword={selectQuery}
                onover={(position) => (hovered = position === from ? -1 : position)}
            />
        </svg>
        <div class="words" role="group" aria-label="Words">
            <span class="qq">query</span>
            {#each net.words as word, i (i)}<button
                    type="button"
                    class="b ghost"
                    aria-pressed={i === from}
                    onclick={() => selectQuery(i)}>{displayToken(word)}</button
                >{/each}
        </div>
        {#if attentionRow && weights.length > 0 && attentionRow.weights.length > 0}
            <div class="words" role="group" aria-label="Keys">
                <span class="qq">key</span>
                {#each weights as weight, i (i)}<button
                        type="button"
                        class="b ghost"
                        aria-pressed={i === to}
                        onclick={() => (chosen = { ...chosen, from, to: i })}
                        >{displayToken(net.words[i] ?? '')} {formatPercent(weight)}</button
                    >{/each}
            </div>
            <div class="way"><Calculation {net} rowKey={attentionRowKey(layer, head, from)} {to} /></div>
        {:else if probe && !off}<p class="qq">Select a word to see how its attention weights are computed.</p>{/if}
        <svg {width} height="140" role="img" aria-label={`Prediction: ${likeliest}`}>
            <ProbabilityChart
                vocabulary={net.vocabulary}
                {probabilities}
                expected={prediction?.expected ?? ''}
                box={{ ...layout.lower, y: 0, height: 140 }}
                small={layout.small}
            />
        </svg>
        <div class="more">
            {#if prediction && prediction.weights.length > 0}
                {@const cell = Math.min(18, 200 / prediction.n)}
                <svg
                    width={prediction.n * cell + 10}
                    height={prediction.n * cell + 34}
                    role="img"
                    aria-label="The attention matrix, with one row for each query"
                >
                    <AttentionMatrix
                        {prediction}
                        {net}
                        {layer}
                        {head}
                        x={2}
                        y={24}
                        {cell}
                        title={['Attention matrix']}
                    />
                </svg>
            {/if}
            {#if pair && !off}
                {@const wide = Math.min(760, width)}
                <svg width={wide} height="240" role="img" aria-label="The dot product of the query and the key">
                    <DotProduct
                        {pair}
                        from={displayToken(net.words[from] ?? '')}
                        to={displayToken(net.words[pair.to] ?? '')}
                        box={{ x: 0, y: 4, width: wide, height: 232 }}
                        small={isNarrow(wide)}
                    />
                </svg>
            {/if}
        </div>
        <Training {net} {width} />
        {#if act}<TrainingTextForm
                title="Train on the letters of your own text"
                description="Training restarts with repeated random letters. After 600 steps, half of the training sequences come from your text."
                minLength={100}
                resetLabel={net.letters ? 'Use words again' : ''}
                onlearn={trainOnText}
            />{/if}
    </div>
{:else}<p class="empty">No model has reported anything yet.</p>{/if}

<style>
    .at {
        min-height: 0;
        overflow: hidden auto;
        padding: 8px 12px;
        display: flex;
        flex-direction: column;
        gap: 8px;
    }
    svg {
        display: block;
        flex: none;
        font: 400 14px/1 var(--sans);
        overflow: visible;
    }
    form {
        display: flex;
        gap: 8px;
    }
    input {
        flex: 1 1 auto;
        min-width: 0;
        height: 32px;
        padding: 0 10px;
        background: var(--bg-0);
        border: 1px solid var(--edge);
        border-radius: var(--r-2);
    }
    input::placeholder {
        color: var(--ink-3);
        opacity: 1;
    }
    .words {
        display: flex;
        flex-wrap: wrap;
        gap: 2px 4px;
        align-items: center;
    }
    .way {
        min-height: 164px;
    } /* A fixed height keeps the content below from moving when another word is selected. */
    .qq {
        color: var(--ink-2);
    }
    b {
        font-weight: 500;
        color: var(--brass);
    }
    .more {
        display: flex;
        flex-wrap: wrap;
        gap: 12px 28px;
    }
    @media (max-width: 899px) {
        input,
        .at .b,
        .flip {
            height: auto;
            min-height: var(--touch);
            min-width: var(--touch);
        }
    }
</style>
