<!-- The 72 heads, shaded by how much the attending token attends to the selected one. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { indexes, percent, type Reading } from '../../shared/real-model/model';
    import { chooseHead, HEADS, LAYERS, mention, weightInHead } from './reading';

    interface Props {
        reading: Reading;
        selected: number;
        knowsPronounHead: boolean;
    }
    let { reading, selected, knowsPronounHead }: Props = $props();

    const { prediction, head } = $derived(reading);
    const full = $derived(Math.max(0.25, ...indexes(LAYERS * HEADS).map((n) => weightInHead(reading, n, selected))));
    const named = $derived([
        { name: 'Average', layer: head.layer, number: 0 },
        { name: 'Previous-word head', layer: 1, number: 3 },
        { name: 'Next-word head', layer: 2, number: 10 },
        ...(knowsPronounHead ? [{ name: 'Pronoun head', layer: 5, number: 2 }] : []),
    ]);
    const isShown = (layer: number, number: number): boolean => head.layer === layer && head.head === number;
</script>

<p>
    Each square is one head. Its number is the attention weight from <b>{mention(prediction, head.query)}</b> to
    <b>{selected === head.query ? 'itself' : mention(prediction, selected)}</b>, in percent. Click another word to
    change that target. The guesses always use all 72 heads.
</p>
<div class="headgrid">
    <div class="grid">
        <span>head</span>
        {#each indexes(HEADS) as h (h)}<span>{h + 1}</span>{/each}
        {#each indexes(LAYERS) as l (l)}
            <span>layer {l + 1}</span>
            {#each indexes(HEADS) as h (h)}
                {@const share = weightInHead(reading, l * HEADS + h, selected)}
                <div style:--shade="{(55 * share) / full}%">
                    <MoveButton
                        move={chooseHead(l + 1, h + 1)}
                        pressed={isShown(l + 1, h + 1)}
                        label="Layer {l + 1}, head {h + 1}: {percent(share)}"
                        >{share >= 0.1 ? Math.round(100 * share) : ''}</MoveButton
                    >
                </div>
            {/each}
        {/each}
    </div>
    <div class="named">
        {#each named as { name, layer, number } (name)}
            <MoveButton move={chooseHead(layer, number)} pressed={isShown(layer, number)}>{name}</MoveButton>
        {/each}
    </div>
</div>

<style>
    p {
        margin-bottom: 4px;
        font-size: 14px;
        line-height: 1.28;
    }
    .headgrid {
        display: flex;
        flex-wrap: wrap;
        gap: 8px 20px;
    }
    .grid {
        display: grid;
        flex: 1 1 330px;
        grid-template-columns: auto repeat(12, minmax(0, 1fr));
        gap: 1px;
        align-items: center;
        color: var(--ink-3);
        font: 400 13px var(--cond);
        text-align: center;
        white-space: nowrap;
    }
    .headgrid .grid > div > :global(button.b.b) {
        display: flex;
        width: 100%;
        height: 26px;
        padding: 0;
        border-color: var(--line);
        background: color-mix(in srgb, var(--brass-g) var(--shade), var(--bg-2));
        color: var(--ink);
        font: 400 13px var(--cond);
    }
    .headgrid .grid > div > :global(button.b.b[aria-pressed='true']) {
        border: 2px solid var(--ink);
    }
    .named {
        display: flex;
        flex: 0 1 160px;
        flex-direction: column;
        gap: 4px;
        justify-content: center;
    }
    @container board (max-width: 600px) {
        .named {
            flex: 1 1 100%;
            flex-flow: row wrap;
        }
    }
    @media (max-width: 700px) {
        .headgrid .grid > div > :global(button.b.b) {
            height: 40px;
        }
    }
</style>
