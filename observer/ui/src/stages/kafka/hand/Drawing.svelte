<!-- Lets a board use the parts of a walkthrough's picture. The board sets the drawing's height with --height. -->
<script lang="ts">
    import type { Snippet } from 'svelte';

    interface Props {
        label: string;
        place?: string | undefined;
        children: Snippet<[width: number, height: number]>;
    }
    let { label, place, children }: Props = $props();

    let width = $state(900);
    let height = $state(200);
</script>

<div class="drawing" data-place={place} bind:clientWidth={width} bind:clientHeight={height}>
    <svg role="group" aria-label={label}>{@render children(width, height)}</svg>
</div>

<style>
    div {
        min-width: 0;
        height: var(--height);
    }
    svg {
        display: block;
        width: 100%;
        height: 100%;
        overflow: visible;
        fill: var(--ink-2);
    }
</style>
