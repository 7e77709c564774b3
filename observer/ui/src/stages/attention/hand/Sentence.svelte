<!-- The tokens of the sentence, with an arc for each attention weight of one token. -->
<script lang="ts">
    import { indexes, isWord, percent, type Model, type Reading } from '../../shared/real-model/model';
    import { clearGuess, label, weight } from './reading';
    import SwapLane from './SwapLane.svelte';

    interface Props {
        reading: Reading;
        ifHidden: Model['ifHidden'];
        selected: number;
        pair: readonly number[]; // The tokens whose keys and values can be swapped next.
        onselect: (position: number) => void;
    }
    let { reading, ifHidden, selected, pair, onselect }: Props = $props();

    const HUES = ['--k-control', '--k-request', '--k-vote', '--k-data'];
    const ROW = 43; // The height of a token if the tokens form a column.
    let width = $state(900);
    const { prediction, head } = $derived(reading);
    const all = $derived(indexes(head.tokens));
    const isBlank = (i: number): boolean => i > 0 && i === prediction.blank;
    const isMinor = (i: number): boolean => !isBlank(i) && !isWord(prediction.tokens[i] ?? { text: '' });
    const text = (i: number): string => (isBlank(i) ? `${clearGuess(prediction) ?? ''}?` : label(prediction, i));
    const natural = $derived(all.map((i) => (isBlank(i) ? 88 : Math.max(42, 8.5 * text(i).length + 14))));
    const scale = $derived(Math.min(1.25, width / natural.reduce((sum, w) => sum + w, 0)));
    const layout = $derived(scale >= 0.8 ? 'row' : width / all.length >= 30 ? 'upright' : 'column');
    const sizes = $derived(
        natural.map((w) => (layout === 'row' ? w * scale : layout === 'upright' ? width / all.length : ROW)),
    );
    const length = $derived(sizes.reduce((sum, size) => sum + size, 0));
    const middle = (i: number): number => sizes.slice(0, i).reduce((sum, size) => sum + size, (sizes[i] ?? 0) / 2);
    const visible = $derived(all.filter((i) => !head.blocked[head.query * head.tokens + i]));
    const paired = $derived(
        all.filter((i) => [...pair, ...prediction.swappedKeys, ...prediction.swappedValues].includes(i)),
    );
    const hues = $derived(new Map(paired.map((position, i) => [position, `var(${HUES[i % HUES.length]})`])));
    const arcRoom = $derived(hues.size === 0 ? 108 : layout === 'column' ? 64 : 84); // In pixels.
    const top = $derived(prediction.guesses[0]?.score ?? 0);

    function arc(to: number): string {
        const [a, b] = [middle(head.query), middle(to)];
        if (a === b)
            return `M${a - 5} ${arcRoom}C${a - 24} ${arcRoom - 36} ${a + 24} ${arcRoom - 36} ${a + 5} ${arcRoom}`;
        const y = arcRoom - 24 - (arcRoom - 4) * (Math.abs(a - b) / Math.max(a, length - a));
        return `M${a} ${arcRoom}C${a} ${y} ${b} ${y} ${b} ${arcRoom}`;
    }
</script>

<div
    class="sentence {layout}"
    class:compact={hues.size > 0 && !head.ifHidden}
    bind:clientWidth={width}
    style:--scale={Math.min(1, scale)}
>
    <svg
        width={layout === 'column' ? arcRoom : length}
        height={layout === 'column' ? length : arcRoom}
        aria-hidden="true"
    >
        <g transform={layout === 'column' ? 'matrix(0 1 1 0 0 0)' : ''}>
            {#each visible as i (i)}
                <!-- The token's button does the same for the keyboard. -->
                <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
                <path
                    d={arc(i)}
                    class:minor={isMinor(i)}
                    stroke-width={0.6 + 22 * weight(reading, i) ** 0.85}
                    onclick={() => onselect(i)}
                />
            {/each}
        </g>
    </svg>
    <ol aria-label="Tokens">
        {#each all as i (i)}
            {@const without = head.ifHidden ? ifHidden[i] : undefined}
            {@const share = visible.includes(i) ? percent(weight(reading, i)) : '–'}
            <li style:flex-basis="{sizes[i]}px" class:minor={isMinor(i)}>
                <span class="share" title="Attention weight">{share}</span>
                <button
                    type="button"
                    class:blank={isBlank(i)}
                    class:query={i === head.query}
                    class:hidden={prediction.hidden.includes(i)}
                    class:paired={hues.has(i)}
                    style:--hue={hues.get(i)}
                    aria-pressed={i === selected}
                    aria-label="Token {i}: {isBlank(i) ? `blank, ${text(i)}` : text(i)}"
                    onclick={() => onselect(i)}><span>{text(i)}</span></button
                >
                <span class="without" class:drop={without !== undefined && without < top / 2} title="If hidden"
                    >{without === undefined ? '' : percent(without)}</span
                >
            </li>
        {/each}
    </ol>
    {#if hues.size > 0}
        <div class="swaplanes" style:width={layout === 'column' ? undefined : `${length}px`}>
            {#each ['keys', 'values'] as const as part (part)}
                <SwapLane
                    {prediction}
                    {part}
                    {hues}
                    {middle}
                    size={(i) => sizes[i] ?? 0}
                    vertical={layout === 'column'}
                />
            {/each}
        </div>
    {/if}
</div>

<style>
    .sentence {
        display: flex;
        flex-direction: column;
        align-items: center;
        overflow: clip;
    }
    .compact {
        --if-hidden: 3px;
    }
    .swaplanes {
        display: grid;
        gap: 2px;
    }
    .column .swaplanes {
        grid-auto-flow: column;
        align-self: stretch;
    }
    svg {
        flex: none;
    }
    path {
        fill: none;
        stroke: var(--brass-g);
        opacity: 0.85;
        cursor: pointer;
    }
    path.minor {
        stroke: var(--edge);
        opacity: 0.4;
    }
    ol {
        display: flex;
        justify-content: center;
        width: 100%;
        margin: 0;
        padding: 0;
        list-style: none;
    }
    li {
        display: grid;
        flex: 0 0 auto;
        grid-template: 20px 34px var(--if-hidden, 22px) / minmax(0, 1fr);
        align-items: center;
        min-width: 0;
        padding: 0 1.5px;
        font: 400 13px var(--cond);
        text-align: center;
    }
    .share {
        color: var(--brass);
        font-weight: 500;
    }
    .minor .share,
    .without {
        color: var(--ink-3);
        font-weight: 400;
    }
    .drop {
        background: var(--fault-bg);
        color: var(--fault);
        font-weight: 500;
    }
    button {
        height: 100%;
        padding: 0;
        color: var(--ink);
        cursor: pointer;
        overflow: hidden;
        border: 1px solid var(--edge);
        border-radius: 4px;
        background: var(--bg-2);
        font: 400 calc(18px * var(--scale)) var(--cond);
        text-align: center;
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    .minor button {
        border-color: var(--line);
        color: var(--ink-3);
        font-size: 14px;
    }
    button.paired {
        background: color-mix(in srgb, var(--hue) 30%, var(--bg-1));
    }
    button.query {
        background: var(--brass-bg);
    }
    button.blank {
        border: 1.5px dashed var(--k-data);
        color: var(--k-data);
    }
    button.hidden {
        background: none;
        color: var(--ink-3);
        text-decoration: line-through;
    }
    button[aria-pressed='true'] {
        border-color: var(--ink);
        box-shadow: 0 0 0 1.5px var(--ink) inset;
    }
    @media (max-width: 700px) {
        li {
            grid-template-rows: 20px 40px var(--if-hidden, 22px);
        }
    }
    .upright li {
        grid-template-rows: 20px 72px var(--if-hidden, 22px);
    }
    .upright button span {
        max-height: 66px;
        overflow: hidden;
        font-size: 15px;
        text-overflow: ellipsis;
        vertical-align: middle;
        writing-mode: vertical-rl;
        rotate: 180deg;
    }
    .column {
        flex-direction: row;
    }
    .column ol {
        flex-direction: column;
    }
    .column li {
        grid-template: 100% / 44px minmax(0, 1fr) var(--if-hidden, 40px);
        gap: 4px;
        padding: 1.5px 0;
        font-size: 14px;
    }
    .column button {
        font-size: 17px;
    }
</style>
