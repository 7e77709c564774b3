<!-- Compares how many elections it takes to replace a leader with a narrow and a wide range of election timeouts. -->
<script lang="ts">
    import Numeral from '../../../walk/Numeral.svelte';
    import type { PictureProps } from '../../../walk/picture';
    import { isNarrow } from '../../shared/geometry';
    import { pictureScale, placeMarkers, type Box } from '../../shared/scale';
    import Trials from '../../shared/Trials.svelte';
    import { trialResults } from '../../shared/trials';
    import type { Raft } from '../raft';

    let { width, height, beads, onbead }: Pick<PictureProps<Raft>, 'width' | 'height' | 'beads' | 'onbead'> = $props();
    const longestTimeoutsMs = [1700, 3000];
    const { font, page } = $derived(pictureScale(width, height));
    const chartBox = (row: number): Box => ({
        ...page,
        y: page.y + font * 2 + row * (page.h / 2 - font),
        h: page.h / 2 - font * 1.3,
    });
    const markers = $derived(
        placeMarkers(width, height, beads, (bead) => ({
            x: page.x + page.w - font,
            y: chartBox(Number(bead.at === 'wide-range')).y + font,
        })),
    );
</script>

<svg class="picture" {width} {height}>
    <text x={page.x} y={page.y + font} font-size={Math.max(12, font * 0.85)}
        >Messages take 100 ms, and a winner needs three votes.</text
    >
    {#each longestTimeoutsMs as longest, row (longest)}
        <!-- The old leader's term is 1, and each election adds one. -->
        <g data-subject={row === 0 ? 'narrow-range' : 'wide-range'}
            ><Trials
                unit="elections needed"
                title={`Timeouts of 1.5 to ${longest / 1000} s`}
                results={trialResults(`raft-term-${longest}`).map((term) => term - 1)}
                min={1}
                max={10}
                fullHeight={100}
                box={chartBox(row)}
                {font}
            /></g
        >
    {/each}
    {#each markers as marker (marker.bead.n)}<Numeral {...marker} r={isNarrow(width) ? 10.5 : 12} {onbead} />{/each}
</svg>
