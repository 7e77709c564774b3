<!-- Draws each caption's number at the place that the caption describes. Numbers at the same place are drawn side by
     side. -->
<script lang="ts">
    import { placeCaptionMarkers, beadSize, nearbySpots } from '../../walk/beads';
    import Numeral from '../../walk/Numeral.svelte';
    import type { Bead } from '../../walk/picture';
    import { distance, isNarrow, type Point } from './geometry';

    interface Props {
        beads: readonly Bead[];
        width: number;
        height: number;
        spotOf: (bead: Bead) => Point;
        onbead: (n: number) => void;
    }

    let { beads, width, height, spotOf, onbead }: Props = $props();

    const frame = $derived({ small: isNarrow(width), width, height });
    // At the edge of the picture, or where two places are close together, a marker has to step aside.
    const sidesteps = [0.5, 1, -1, 2, -2, 3, -3].flatMap((step): [number, number][] => [
        [step, 0],
        [0, step],
    ]);
    const markers = $derived(
        placeCaptionMarkers(frame, beads, (bead) => nearbySpots(frame, markerPosition(bead), sidesteps)),
    );

    function markerPosition(bead: Bead): Point {
        const spot = spotOf(bead);
        const later = beads.filter((other) => other.n > bead.n && distance(spotOf(other), spot) < 1);
        return { x: spot.x - later.length * (beadSize(frame) + 1), y: spot.y };
    }
</script>

{#each markers as { x, y, bead } (bead.n)}<Numeral {x} {y} {bead} r={frame.small ? 10.5 : 12} {onbead} />{/each}
