<!-- Draws up to two clients beside the coordinator, each with the outcome of its latest transaction. -->
<script lang="ts">
    import Disc from '../../../walk/Disc.svelte';
    import { Outcome } from '../../../wire/gen/teller_pb';
    import { processLabel, type ClusterState } from '../../shared/cluster';
    import Link from '../../shared/Link.svelte';
    import { centerX, type Layout } from '../layout';
    import type { TwoPhaseState } from '../two-phase-commit';

    interface Props {
        state: TwoPhaseState;
        coordinator: number;
        layout: Layout;
        network: ClusterState;
        nameOf: (node: number) => string;
    }

    let { state: s, coordinator, layout, network, nameOf }: Props = $props();
    const outcomes = {
        idle: 'idle',
        waiting: 'waiting',
        disconnected: 'gave up',
        [Outcome.COMMITTED]: 'committed',
        [Outcome.ABORTED]: 'aborted',
        [Outcome.UNKNOWN]: 'outcome unknown',
    };
    const clients = $derived(
        Object.keys(s.processes)
            .map(Number)
            .filter((node) => !s.databases[node])
            .slice(0, 2),
    );
    const box = $derived(layout.coordinator);
    const r = $derived((layout.wide ? 26 : 23) * layout.scale);
    const reach = $derived(Math.min(box.width / 2 + 200, layout.area.width / 2 - 56));
    const y = $derived(box.y + (layout.wide ? Math.max(40, r) : r + 2));
</script>

{#each clients as node, i (node)}
    {@const side = i === 0 ? -1 : 1}
    {@const x = centerX(box) + side * reach}
    {@const fault = processLabel(s.processes[node])}
    <Link
        a={coordinator}
        b={node}
        from={{ x: centerX(box) + (side * box.width) / 2, y }}
        to={{ x: x - side * r, y }}
        cluster={network}
    />
    <Disc {x} {y} {r} {node} name={nameOf(node)} life={s.processes[node]?.life} under={fault ? '' : 'client'} />
    <text
        {x}
        y={y + r + 22}
        font-size={Math.max(12, 11 * layout.scale)}
        text-anchor="middle"
        style:fill={fault ? 'var(--fault)' : undefined}>{fault || outcomes[s.requests[node] ?? 'idle']}</text
    >
{/each}
