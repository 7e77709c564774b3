<!-- Draws keys as dots. Keys that look alike share one path, because hundreds of elements are slow to update. -->
<script lang="ts">
    import type { Point } from '../../shared/geometry';
    import { crossPath } from '../../shared/scale';

    interface Dot extends Point {
        color: string | undefined; // An unavailable key has no color, and is drawn as a cross.
        faded: boolean;
    }
    let { dots, r }: { dots: readonly Dot[]; r: number } = $props();

    const colors = $derived([...new Set(dots.flatMap(({ color }) => color ?? []))]);
    const pathOf = (color: string, faded: boolean): string =>
        dots
            .filter((dot) => dot.color === color && dot.faded === faded)
            .map(({ x, y }) => `M${x.toFixed(1)} ${y.toFixed(1)}h0`)
            .join('');
</script>

{#each colors as color (color)}
    <g style:stroke={color} stroke-width={2 * r + 1.2} stroke-linecap="round">
        <path class="stayed" d={pathOf(color, true)} />
        <path d={pathOf(color, false)} />
    </g>
{/each}
<path class="cross" d={dots.map((dot) => (dot.color ? '' : crossPath(dot, r * 0.8))).join('')} />
