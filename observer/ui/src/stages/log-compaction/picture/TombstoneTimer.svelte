<!-- A gauge of the time that the newest tombstone must stay in the log. -->
<script lang="ts">
    import { formatRoughDuration, travelProgress, type Rect } from '../../kafka/diagram/shapes';
    import type { CleanerState } from '../../kafka/log-cleaner';

    let { timer, at, box, small }: { timer: CleanerState['timer']; at: number; box: Rect; small: boolean } = $props();
    const bar = $derived({ ...box, y: box.y + 32, height: 14 });
    const status = $derived.by(() => {
        if (!timer) return 'starts when the cleaner reaches it';
        if (at < timer.to) return `expires in ${formatRoughDuration(timer.to - at)}`;
        return 'has expired';
    });
</script>

<g font-size={small ? 12 : 15}>
    <text x={box.x} y={box.y + 23}>The tombstone’s timer {status}.</text>
    <rect {...bar} fill="var(--bg-0)" stroke="var(--edge)" />
    {#if timer}<rect {...bar} width={bar.width * travelProgress(timer.from, timer.to, at)} fill="var(--brass-g)" />{/if}
</g>
