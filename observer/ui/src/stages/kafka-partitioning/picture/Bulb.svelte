<!-- Draws a light bulb, centered on (x, y). -->
<script lang="ts">
    let { x, y, r, on, wrong }: { x: number; y: number; r: number; on: boolean; wrong: boolean } = $props();
</script>

{#if on}<circle cx={x} cy={y} r={r * 1.15} />{/if}
<path
    class:lit={on}
    class:mistaken={wrong}
    transform="translate({x} {y}) scale({r / 10})"
    d="M-3.5 6C-4 3-7.5 1.5-7.5-3a7.5 7.5 0 1 1 15 0c0 4.5-3.5 6-4 9zM-3 8.5h6M-2 11h4"
/>

<style>
    path {
        fill: var(--bg-0);
        stroke: var(--edge);
        stroke-width: 1.5;
        stroke-linecap: round;
        vector-effect: non-scaling-stroke;
    }
    .lit {
        fill: #ffd84d;
        stroke: var(--brass-g);
    }
    circle {
        fill: #ffd84d;
        opacity: 0.22;
    }
    .mistaken {
        stroke: var(--fault);
        stroke-width: 2.5;
    }
</style>
