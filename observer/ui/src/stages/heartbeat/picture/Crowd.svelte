<!-- Draws a large cluster as a ring, with a line from each running node to every peer that it suspects. -->
<script lang="ts">
    import { many } from '../../../model/format';
    import Disc from '../../../walk/Disc.svelte';
    import type { PictureProps } from '../../../walk/picture';
    import { processLabel } from '../../shared/cluster';
    import { isNarrow } from '../../shared/geometry';
    import { crowdRadius, layoutCrowd } from '../../shared/oval';
    import type { Heartbeats } from '../heartbeat';
    import { suspectedPeers } from './suspicions';

    let { state: s, width, height, nameOf }: PictureProps<Heartbeats> = $props();
    const summaryRows = 3;

    const nodes = $derived(s.nodes);
    const places = $derived(layoutCrowd(nodes, width, height));
    const running = $derived(nodes.filter((node) => !processLabel(s.truth[node])));
    const suspicions = $derived(running.flatMap((by) => suspectedPeers(s, by).map((peer) => ({ by, peer }))));
    const suspects = $derived(
        nodes
            .map((node) => ({ node, count: suspicions.filter(({ peer }) => peer === node).length }))
            .filter(({ count }) => count > 0)
            .sort((a, b) => b.count - a.count),
    );
    const summary = $derived.by(() => {
        if (suspects.length === 0) return ['No running node suspects a peer.'];
        const rows = suspects
            .slice(0, summaryRows)
            .map(
                ({ node, count }) =>
                    `${nameOf(node)} (${processLabel(s.truth[node]) || 'running'}) is suspected by ${many(count, 'node')}.`,
            );
        return suspects.length > summaryRows ? [...rows, `In all, ${suspects.length} nodes are suspected.`] : rows;
    });
    const coordinates = (node: number): string => `${places.get(node)?.x ?? 0} ${places.get(node)?.y ?? 0}`;
</script>

<text x={width / 2} y="16" font-size="13" text-anchor="middle">A red line joins a node to a peer that it suspects.</text
>
<path
    d={suspicions.map(({ by, peer }) => `M${coordinates(by)}L${coordinates(peer)}`).join('')}
    stroke="var(--fault)"
    opacity="0.4"
/>
{#each places as [node, { x, y }] (node)}
    <Disc {x} {y} r={crowdRadius} {node} name={nameOf(node)} life={s.truth[node]?.life} />
{/each}
{#each summary as line, i (i)}
    <text
        class="halo"
        x={width / 2}
        y={height / 2 + 30 + 24 * (i - summary.length / 2)}
        font-size={isNarrow(width) ? 13 : 18}
        text-anchor="middle">{line}</text
    >
{/each}
