<!-- One setting, with a button for each of its values. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';

    interface Props {
        label: string;
        options: Readonly<Record<string, string>>; // The label of each value.
        value: string;
        move: (value: string) => string | string[];
        why?: string | false | undefined;
    }
    let { label, options, value, move, why }: Props = $props();
</script>

<div role="group" aria-label={label}>
    <small>{label}</small>
    <span class="seg">
        {#each Object.entries(options) as [option, text] (option)}
            <MoveButton move={move(option)} pressed={option === value} why={option !== value && why}>{text}</MoveButton>
        {/each}
    </span>
</div>

<style>
    div {
        display: flex;
        flex-wrap: wrap;
        gap: 2px 8px;
        align-items: center;
    }
</style>
