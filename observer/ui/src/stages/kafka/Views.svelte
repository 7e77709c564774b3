<!-- A diagram and its tables do not fit on a stage together, so a wide page shows one of them at a time. -->
<script lang="ts">
    import type { Snippet } from 'svelte';

    let { diagram, tables }: { diagram: Snippet; tables: Snippet } = $props();
    let showsTables = $state(false);
</script>

<span class="seg" role="group" aria-label="View">
    <button class="b" type="button" aria-pressed={!showsTables} onclick={() => (showsTables = false)}>Diagram</button>
    <button class="b" type="button" aria-pressed={showsTables} onclick={() => (showsTables = true)}>Details</button>
</span>
<div class:away={showsTables}>{@render diagram()}</div>
<div class:away={!showsTables}>{@render tables()}</div>

<style>
    .seg {
        display: none;
    }
    div {
        flex: none;
    }
    @media (min-width: 900px) {
        .seg {
            display: flex;
            flex: none;
            width: fit-content;
            margin: 6px 12px 0;
        }
        .away {
            display: none;
        }
    }
</style>
