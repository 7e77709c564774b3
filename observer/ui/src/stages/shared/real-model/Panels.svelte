<!-- Chooses which panel of the board is open. -->
<script lang="ts">
    let { names, open, onopen }: { names: string[]; open: string; onopen: (name: string) => void } = $props();
</script>

<div>
    {#each names as name (name)}
        <button type="button" aria-pressed={name === open} onclick={() => onopen(name)}>{name}</button>
    {/each}
</div>

<style>
    div {
        display: flex;
        gap: 20px;
        margin-bottom: 6px;
    }
    button {
        height: 32px;
        padding: 0;
        border: 0;
        background: none;
        cursor: pointer;
        color: var(--ink-3);
    }
    [aria-pressed='true'] {
        box-shadow: 0 -2px 0 var(--brass) inset;
        color: var(--ink);
    }
    @media (max-width: 700px) {
        button {
            height: 40px;
        }
    }
</style>
