<!-- The numerals, each at its event, or at its part of the picture; what has no place there stands at the foot. -->
<script lang="ts">
    import { isNarrow } from '../shared/geometry';
    import Numeral from '../../walk/Numeral.svelte';
    import type { Bead } from '../../walk/picture';
    import type { Spot } from './layout';

    let { beads, places, width, height, onbead }: {
        beads: readonly Bead[]; places: Record<string, Spot>; width: number; height: number; onbead: (n: number) => void;
    } = $props();
    const r = $derived(isNarrow(width) ? 10 : 12);
    const inside = (v: number, most: number): number => Math.max(r + 1, Math.min(most - r - 1, v));
</script>

{#each beads as bead (bead.n)}
    {@const spot = places[bead.event] ?? places[bead.at] ?? { x: 26 * bead.n, y: height }}
    <Numeral x={inside(spot.x, width)} y={inside(spot.y, height)} {bead} {r} {onbead} />
{/each}
