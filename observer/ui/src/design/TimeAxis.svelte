<script lang="ts">
    import { roundDuration } from '../stages/shared/labels';
    import Label from './Label.svelte';
    import { timeTicks } from './layout';

    interface Props {
        endNs: number;
        xOf: (elapsedNs: number) => number;
        y: number;
        width: number;
    }
    let { endNs, xOf, y, width }: Props = $props();
</script>

{#each endNs > 0 ? timeTicks(endNs, xOf(endNs) - xOf(0)) : [] as ns (ns)}
    <Label text={ns ? roundDuration(ns) : '0'} x={xOf(ns)} {y} {width} tone="tick" />
{/each}
