<!-- Two majorities: the servers that store the newest write, and the servers that elected the newest leader. -->
<script lang="ts">
    import type { Point } from '../../shared/geometry';
    import type { Raft } from '../raft';
    import type { Layout } from './layout';
    import { replicasOf } from './scene';

    let { state: s, layout, nameOf }: { state: Raft; layout: Layout; nameOf: (node: number) => string } = $props();
    const groups = $derived.by(() => {
        const [won, write] = [s.won.at(-1), s.asks.at(-1)?.words];
        if (!won || !write) return [];
        return [
            { kind: 'stored', label: `stored ${write}`, nodes: replicasOf(s, write) },
            { kind: 'voted', label: `elected ${nameOf(won.leader)}`, nodes: won.granted },
        ];
    });
    const spotsOf = (nodes: readonly number[]): Point[] =>
        nodes.toSorted((a, b) => a - b).flatMap((n) => layout.places.get(n) ?? []);
    const mean = (values: number[]): number => values.reduce((sum, value) => sum + value, 0) / (values.length || 1);
</script>

{#each groups as { kind, label, nodes } (kind)}
    {@const spots = spotsOf(nodes)}
    {@const size = layout.small ? 13 : layout.disc * 0.45}
    <g class={kind}>
        <polygon
            points={spots.map((p) => `${p.x},${p.y}`).join(' ')}
            stroke-width={2 * layout.rim + (layout.small ? 4 : 12)}
        />
        <g
            transform={`translate(${mean(spots.map((p) => p.x))} ${mean(spots.map((p) => p.y)) + (layout.small ? size : layout.rim)})`}
            font-size={size}
        >
            <text>This majority</text>
            <text y={size * 1.2}>{label}</text>
        </g>
    </g>
{/each}

<style>
    .stored {
        color: var(--k-data);
    }
    .voted {
        color: var(--k-vote);
    }
    polygon {
        fill: currentColor;
        stroke: currentColor;
        stroke-linejoin: round;
        opacity: 0.24;
    }
    g text {
        fill: var(--ink);
        font-weight: 500;
        text-anchor: middle;
    }
</style>
