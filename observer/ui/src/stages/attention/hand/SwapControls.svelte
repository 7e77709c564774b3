<!-- Chooses a partner for the selected token, and swaps their keys or their values. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import type { Reading } from '../../shared/real-model/model';
    import { label, mention, swappedWith, toggleSwap, wordsByWeight } from './reading';

    interface Props {
        reading: Reading;
        selected: number;
        partner: number;
        onpartner: (position: number) => void;
    }
    let { reading, selected, partner, onpartner }: Props = $props();

    const { prediction } = $derived(reading);
    const choices = $derived([...new Set([partner, ...wordsByWeight(reading)])].filter((i) => i !== selected));
</script>

<label
    >Pair {mention(prediction, selected)} with
    <select value={partner} onchange={(event) => onpartner(Number(event.currentTarget.value))}>
        {#each choices.toSorted((a, b) => a - b) as i (i)}<option value={i}>{label(prediction, i)}</option>{/each}
    </select></label
>
<span>
    {#each ['keys', 'values'] as const as part (part)}
        <MoveButton move={toggleSwap(part, [selected, partner])}
            >{swappedWith(prediction, part, selected) === partner ? 'Restore' : 'Swap'} their {part}</MoveButton
        >
    {/each}
</span>

<style>
    span {
        display: flex;
        gap: 6px;
    }
    select {
        height: 30px;
        max-width: 140px;
        border: 1px solid var(--edge);
        border-radius: 3px;
        background: var(--bg-2);
        color: var(--ink);
        font: inherit;
    }
    @media (max-width: 700px) {
        select {
            height: 40px;
        }
    }
</style>
