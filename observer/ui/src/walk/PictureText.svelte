<!-- The text alternative of the picture that shares its parent element. It appears when it gets the keyboard focus. -->
<script lang="ts">
    import { describePicture } from './picture-reading';

    const refreshMs = 1000; // A screen reader would lose its place if the text changed in every frame.
    let details = $state<HTMLElement>();
    let open = $state(false);
    let lines = $state.raw<string[]>([]);

    $effect(() => {
        const picture = details?.parentElement;
        if (!open || !picture) return;
        lines = describePicture(picture);
        const timer = setInterval(() => (lines = describePicture(picture)), refreshMs);
        return () => clearInterval(timer);
    });
</script>

<details bind:this={details} bind:open class:sr={!open}>
    <summary>Read the picture as text</summary>
    {#if open}
        <ul aria-label="Contents of the picture">
            {#each lines as line, i (i)}<li>{line}</li>{/each}
        </ul>
    {/if}
</details>

<style>
    details {
        position: absolute;
        inset: 4px auto auto 4px;
    }
    details:is([open], :focus-within) {
        z-index: 5;
        width: min(480px, 96%);
        height: auto;
        max-height: 96%;
        padding: 0 12px;
        overflow: auto;
        clip-path: none;
        border: 1px solid var(--edge);
        background: var(--bg-2);
    }
    summary {
        line-height: 40px;
        cursor: pointer;
        outline-offset: -2px;
    }
    li {
        padding-bottom: 6px;
    }
</style>
