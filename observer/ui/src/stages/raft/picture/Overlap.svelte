<!-- The majority that stores the newest write. A candidate cannot win without one of these servers. -->
<script lang="ts">
    import type { Raft } from '../raft';
    import type { Layout } from './layout';
    import { replicasOf } from './scene';

    let { state: s, layout }: { state: Raft; layout: Layout } = $props();
    const write = $derived(s.asks.at(-1)?.words ?? '');
    const spots = $derived(replicasOf(s, write).flatMap((n) => layout.places.get(n) ?? []));
    const size = $derived(layout.small ? 12 : layout.disc * 0.45);
    const mean = (values: number[]): number => values.reduce((sum, value) => sum + value, 0) / (values.length || 1);
</script>

<polygon points={spots.map((p) => `${p.x},${p.y}`).join(' ')} stroke-width={2 * layout.disc + 8} />
<g
    transform={`translate(${mean(spots.map((p) => p.x)) - size} ${mean(spots.map((p) => p.y)) + size / 2})`}
    font-size={size}
>
    <text>This majority</text>
    <text y={size * 1.2}>stored {write}</text>
</g>

<style>
    polygon {
        fill: var(--k-data);
        stroke: var(--k-data);
        stroke-linejoin: round;
        opacity: 0.24;
    }
    g text {
        fill: var(--ink);
        font-weight: 500;
        text-anchor: middle;
    }
</style>
