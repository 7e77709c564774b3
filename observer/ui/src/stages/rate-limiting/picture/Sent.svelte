<!-- Draws the client's requests above a comparison, on the same time axis as the rate limiters that received them. -->
<script lang="ts">
    import type { Point } from '../../shared/geometry';
    import type { AxisLayout } from './layout';
    import type { Track } from './requests';

    interface Props {
        track: Track;
        axis: AxisLayout;
        corner: Point;
        burstSize: number;
        at: number;
        font: number;
    }
    let { track, axis, corner, burstSize, at, font }: Props = $props();

    const sent = $derived(track.requests.filter((v) => v.at <= at));
</script>

<text class="title" x={corner.x} y={corner.y + font} font-size={font * 1.05}>requests sent</text>
<text x={axis.box.x + axis.box.w} y={corner.y + font} font-size={font} text-anchor="end"
    >a burst of {burstSize}, then steady traffic</text
>
{#each sent as v (v.number)}
    <rect class="soft" x={axis.x(v.at) - 1} y={corner.y + font * 1.5} width="2" height={font * 0.8} />
{/each}
