<script module lang="ts">
    export const parts = ['votes'];
</script>

<script lang="ts">
    import Disc from '../../walk/Disc.svelte';
    import Numeral from '../../walk/Numeral.svelte';
    import type { PictureProps } from '../../walk/picture';
    import type { Election } from './election';

    let { state: s, width, height, show, beads, nameOf, onbead }: PictureProps<Election> = $props();
    const votes = $derived(Object.values(s.votes));
    const x = (node: number): number => (width * (node - 0.5)) / Math.max(1, votes.at(-1)?.node ?? 1);
</script>

<svg class="picture" {width} {height} aria-hidden="true">
    {#each votes as { node, candidate } (node)}
        {@const under = show.has('votes') ? `voted for ${nameOf(candidate)}` : ''}
        <Disc x={x(node)} y={height / 2} r={40} name={nameOf(node)} {under} />
    {/each}
    {#each beads as bead (bead.n)}<Numeral {bead} x={x(bead.node)} y={height / 2 - 60} {onbead} />{/each}
</svg>
