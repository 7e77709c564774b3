<!-- Draws any program as a graph of the links that it has used, with a few lines beside each node. -->
<script lang="ts">
    import Disc from '../../walk/Disc.svelte';
    import type { PictureProps } from '../../walk/picture';
    import { clamp, isNarrow, lineBetweenDiscs, pointOnRing, type Point } from '../shared/geometry';
    import { fitText } from '../shared/labels';
    import Link from '../shared/Link.svelte';
    import { isCut } from '../shared/links';
    import { layoutOval, rowCount } from '../shared/oval';
    import { nodeCaptions } from './captions';
    import { programList, type Test } from './external';
    import Flights from './Flights.svelte';

    let { state: s, at, width, height, cluster }: PictureProps<Test> = $props();

    const captionedMax = 10;
    const programs = $derived(programList(s));
    const services = $derived(programs.length + 2);
    const nodes = $derived([...programs.map(({ node }) => node), ...(s.traffic.heardNs[services] ? [services] : [])]);
    const small = $derived(isNarrow(width));
    const captioned = $derived(nodes.length <= captionedMax);
    const radius = $derived(captioned ? clamp(20, (0.3 * height) / rowCount(nodes.length), small ? 21 : 34) : 15);
    const fontSize = $derived(small ? 12 : 15);
    const places = $derived.by((): Map<number, Point & { side?: number }> => {
        const center = { x: width / 2, y: height / 2 };
        const radiusY = Math.min(190, center.y - radius - 16);
        if (captioned) return layoutOval(nodes, center, Math.min(200, width * 0.14), radiusY);
        return new Map(
            nodes.map((node, i) => [node, pointOnRing(center, Math.min(280, center.x - 24), i, nodes.length, radiusY)]),
        );
    });

    const isDrawn = (a: number, b: number): boolean =>
        Boolean(
            s.traffic.sent[a]?.[b] ?? s.traffic.sent[b]?.[a] ?? (captioned && cluster && isCut(cluster.cuts, a, b)),
        );
</script>

{#each places as [a, from] (a)}
    {#each places as [b, to] (b)}
        {#if a < b && isDrawn(a, b)}<Link {a} {b} {...lineBetweenDiscs(from, radius, to, radius)} {cluster} />{/if}
    {/each}
{/each}
<Flights test={s} {at} {places} radius={radius + 3} />
{#each places as [node, { x, y, side }] (node)}
    {@const program = node === services ? undefined : s.nodes[node]}
    <Disc
        {x}
        {y}
        r={radius}
        node={program?.node}
        name={program?.name ?? 'services'}
        life={program?.life ?? 'running'}
    />
    {#if program && side}
        {@const lines = nodeCaptions(s, program, at).slice(0, 3)}
        {@const edge = x + side * (radius + (small ? 6 : 16))}
        {#each lines as { text, tone }, i (i)}
            <text
                class="halo"
                x={edge}
                y={y + (i - lines.length / 2 + 0.75) * (fontSize + 4)}
                font-size={fontSize}
                text-anchor={side > 0 ? 'start' : 'end'}
                style:fill="var(--{tone ?? (i ? 'ink-2' : 'ink')})"
                >{fitText(side > 0 ? width - edge : edge, fontSize, text)}</text
            >
        {/each}
    {/if}
{/each}
