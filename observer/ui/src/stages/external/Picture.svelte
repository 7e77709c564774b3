<!-- The picture of a user's program. A Raft gets the built-in Raft's picture, and any other program gets a graph. -->
<script module lang="ts">
    import { isRaftWorkload } from '../../model/program';
    import type { LiveView, PictureProps } from '../../walk/picture';
    import { rowCount } from '../shared/oval';
    import Card from './Card.svelte';
    import { programList, type Test } from './external';

    const nodesMax = 32;
    const raftNodesMax = 7;

    export const parts = [] as const;
    export const liveView: LiveView<Test> = {
        parts: (s) =>
            programList(s).length > nodesMax ? undefined : s.workload === 'leader-election' ? ['no-logs'] : [],
        minHeight: (s) => 62 * Math.min(5, rowCount(programList(s).length + 1)) + 10,
        card: { view: Card, has: ({ nodes }, node) => Boolean(nodes[node]?.state ?? nodes[node]?.log[0]) },
        labelsProcesses: true,
    };
</script>

<script lang="ts">
    import { initial, type Raft } from '../raft/model';
    import { liveViewLayout } from '../raft/picture/layout';
    import RaftPicture from '../raft/picture/Picture.svelte';
    import { fitText } from '../shared/labels';
    import { legends } from './captions';
    import Flights from './Flights.svelte';
    import Graph from './Graph.svelte';
    import { typeColor } from './traffic';

    let props: PictureProps<Test> = $props();
    const { state: s, at, width, height } = $derived(props);

    const programs = $derived(programList(s));
    const raft = $derived.by((): Raft | undefined => {
        if (!isRaftWorkload(s.workload) || programs.length > raftNodesMax) return undefined;
        const members = programs.map(({ node, life, since, raft }) => [node, { ...raft, life, since }] as const);
        return { ...initial, reported: true, nodes: Object.fromEntries(members) };
    });
    const legend = $derived.by(() => {
        if (!raft) return [legends[s.workload] ?? 'A line joins two nodes that have exchanged messages.'];
        const logs = [
            'Green entries have been applied. A question mark means',
            'that Orrery cannot tell whether the node has the entry.',
        ];
        return ['The picture shows what your nodes have reported.', ...(s.workload === 'leader-election' ? [] : logs)];
    });
</script>

{#if raft}<RaftPicture {...props} state={raft} end={() => undefined} />{/if}
<svg class="picture" {width} {height}>
    {#if raft}
        {@const { places, rim } = liveViewLayout(Object.keys(raft.nodes).map(Number), width, height)}
        <Flights test={s} {at} {places} radius={rim + 3} />
    {:else}
        <Graph {...props} />
    {/if}
    {#if width > 900 && programs.length % 2 === 1 && !s.traffic.heardNs[programs.length + 2]}
        {#each legend as line, i (i)}<text class="legend" x="24" y={20 + 18 * i}>{line}</text>{/each}
        {#each raft ? [] : s.traffic.types as type, i (i)}
            <circle cx="29" cy={36 + 18 * i} r="4" fill={typeColor(s.traffic, type)} />
            <text class="legend" x="40" y={40 + 18 * i}>{fitText(160, 13, type)}</text>
        {/each}
    {/if}
</svg>

<style>
    .picture .legend {
        fill: var(--ink-3);
        font-size: 13px;
    }
</style>
