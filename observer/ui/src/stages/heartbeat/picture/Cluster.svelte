<!-- Four servers that monitor each other, each with the list of servers that it suspects. -->
<script lang="ts">
    import { isDead } from '../../../model/processes';
    import { anchored, around, type Spot } from '../../../walk/beads';
    import Disc from '../../../walk/Disc.svelte';
    import Numeral from '../../../walk/Numeral.svelte';
    import type { PictureProps } from '../../../walk/picture';
    import { isCut } from '../../shared/links';
    import type { Heartbeats } from '../heartbeat';
    import { clamp, isNarrow } from '../../shared/geometry';

    let { state: s, at, width, height, beads, nameOf, onbead }: PictureProps<Heartbeats> = $props();
    const small = $derived(isNarrow(width));
    const font = $derived(small || height < 420 ? 15 : 22);
    const r = $derived(clamp(14, height * 0.075, 48));
    const nodes = $derived(s.nodes.slice(0, 4));
    const isUpper = (node: number): boolean => node % 2 === 1;
    function placeOf(node: number): Spot {
        const [across, down] = [Math.min(width * 0.28, 260), Math.min(height / 2 - r - font * 2.6, 210)];
        return { x: width / 2 + (node <= 2 ? -across : across), y: height / 2 + (isUpper(node) ? -down : down) };
    }
    const links = $derived(nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => ({ from, to }))));
    const partitioned = $derived(isCut(s.cuts, 1, 3));

    function heartbeatOn(from: number, to: number): Spot | undefined {
        const share = (at - (s.sent[from] ?? -Infinity)) / s.delay;
        if (!(share >= 0 && share < (isCut(s.cuts, from, to) ? 0.5 : 1))) return undefined;
        const [a, b] = [placeOf(from), placeOf(to)];
        return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share };
    }
    const suspectsOf = (node: number): number[] => nodes.filter((peer) => (s.beliefs[node]?.[peer]?.state ?? 0) >= 2);

    const frame = $derived({ small, width, height });
    const markers = $derived(
        anchored(frame, beads, (bead) => {
            const node = nodes.find((one) => bead.at === `n${one}`) ?? bead.node;
            const { x, y } = placeOf(node);
            const spot =
                bead.at === 'wire' || !node
                    ? { x: width / 2 + font * 1.2, y: height * 0.34 }
                    : { x: x + (node <= 2 ? -1 : 1) * (r + font * 1.1), y };
            return around(frame, spot, [
                [0, 1],
                [0, -1],
            ]);
        }),
    );
</script>

<g font-size={font}>
    {#each links as { from, to } (`${from}>${to}`)}
        {@const [a, b, heart] = [placeOf(from), placeOf(to), heartbeatOn(from, to)]}
        {#if from < to}<path class="link" class:cut={isCut(s.cuts, from, to)} d={`M${a.x} ${a.y}L${b.x} ${b.y}`} />{/if}
        {#if heart}<path
                class="heart"
                transform={`translate(${heart.x} ${heart.y}) scale(${small ? 0.7 : 1.1})`}
                d="M0 9C-16 -2 -6 -14 0 -5C6 -14 16 -2 0 9Z"
            />{/if}
    {/each}
    {#if partitioned}
        <path class="partition" d={`M${width / 2} ${placeOf(1).y - r}V${placeOf(2).y + r * 0.3}`} />
        <text class="alarm" x={width / 2} y={placeOf(2).y + r * 0.3 + font * 1.1} text-anchor="middle">partition</text>
    {/if}
    {#each nodes as node (node)}
        {@const { x, y } = placeOf(node)}
        {@const suspects = suspectsOf(node).map((peer) => nameOf(peer))}
        {@const dead = isDead(s.truth[node]?.life)}
        <Disc {x} {y} {r} name={nameOf(node)} life={s.truth[node]?.life} />
        <text
            class:alarm={dead || suspects.length > 0}
            {x}
            y={isUpper(node) ? y - r - font * 0.7 : y + r + font * 1.4}
            text-anchor="middle"
        >
            {dead ? 'killed' : `suspects ${suspects.join(' and ') || 'no one'}`}
        </text>
    {/each}
    {#each markers as marker (marker.bead.n)}<Numeral {...marker} r={small ? 10.5 : 13} {onbead} />{/each}
</g>

<style>
    .link {
        stroke: var(--edge);
        stroke-width: 2;
    }
    .link.cut {
        stroke: var(--line-2);
        stroke-dasharray: 3 7;
    }
    .heart {
        fill: var(--k-data);
    }
    .partition {
        stroke: var(--fault);
        stroke-width: 5;
    }
    g .alarm {
        fill: var(--fault);
        font-weight: 500;
    }
</style>
