<!-- Places one picture above another. -->
<script lang="ts">
    import type { Snippet } from 'svelte';

    interface Props {
        width: number;
        height: number;
        split: number; // The height of the upper picture.
        upper: Snippet;
        lower: Snippet;
    }

    let { width, height, split, upper, lower }: Props = $props();
</script>

<svg {width} {height} aria-hidden="true">
    {@render upper()}
    <g transform="translate(0 {split})">{@render lower()}</g>
</svg>
