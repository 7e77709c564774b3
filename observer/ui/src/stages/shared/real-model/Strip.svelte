<!-- A vector as a row of colored cells. Blue is positive, and orange is negative. -->
<script lang="ts">
    /* `full` is the magnitude that gets the strongest color. */
    let { numbers, full }: { numbers: readonly number[]; full: number } = $props();
</script>

<svg viewBox="0 0 {numbers.length} 1" preserveAspectRatio="none" aria-hidden="true">
    {#each numbers as x, i (i)}
        <rect
            x={i}
            width="1"
            height="1"
            fill="var({x > 0 ? '--k-request' : '--k-vote'})"
            opacity={Math.min(1, Math.abs(x) / full)}
        />
    {/each}
</svg>

<style>
    svg {
        display: block;
        width: 100%;
        height: 18px;
        outline: 1px solid var(--line);
        shape-rendering: crispEdges;
    }
</style>
