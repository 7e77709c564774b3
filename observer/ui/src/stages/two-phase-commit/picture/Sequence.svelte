<!-- Draws one transaction as a sequence diagram, and shades the period in which each participant was in doubt. -->
<script lang="ts">
    import { clamp, lerp } from '../../shared/geometry';
    import { hasArrived } from '../../shared/flights';
    import Message from '../../shared/Message.svelte';
    import { Record_Kind } from '../../../wire/gen/twopc_pb';
    import { findParticipantTxn } from '../database';
    import { currentTxnNumber, type Cluster } from '../scene';
    import type { TwoPhaseState } from '../two-phase-commit';

    let {
        state: s,
        cluster,
        width,
        height,
    }: { state: TwoPhaseState; cluster: Cluster; width: number; height: number } = $props();
    const k = $derived(clamp(1, Math.min(width / 520, height / 400), 1.6));
    const number = $derived(currentTxnNumber(s, cluster));
    const nodes = $derived([...(cluster.coordinator ? [cluster.coordinator] : []), ...cluster.participants]);
    const colors: Record<string, string> = {
        prepare: 'var(--k-vote)',
        vote: 'var(--k-data)',
        decision: 'var(--k-data)',
        ack: 'var(--k-data)',
    };
    const flights = $derived(s.flights.filter((f) => f.transaction === number && colors[f.kind] && hasArrived(f)));
    const [first, last] = $derived([Math.min(...flights.map((f) => f.sent)), Math.max(...flights.map((f) => f.ended))]);
    const commitPoint = $derived(
        cluster.coordinator?.log.find((l) => l.transaction === number && l.record === Record_Kind.COMMIT)?.durable,
    );
    const span = $derived(Math.min(height - 24, 400 * k));
    const top = $derived((height - span) / 2);
    const x = (ns: number): number => lerp(84 * k, width - 22 * k, clamp(0, (ns - first) / (last - first), 1));
    const y = (node: number): number => {
        const row = nodes.findIndex((d) => d.node === node);
        return top + 72 * k + (span - 110 * k) * (row === 0 ? 0 : (row + 1) / nodes.length);
    };
</script>

{#if commitPoint && cluster.coordinator && flights.length > 0}
    {@const lane = y(cluster.coordinator.node)}
    <g class="sequence" font-size={13 * k}>
        {#each [{ name: 'Prepare phase', from: first, to: commitPoint }, { name: 'Commit phase', from: commitPoint, to: last }] as phase (phase.name)}
            <path class="line" d={`M${x(phase.from) + 3} ${top + 30 * k}v${-6 * k}H${x(phase.to) - 3}v${6 * k}`} />
            <text
                class="strong"
                x={(x(phase.from) + x(phase.to)) / 2}
                y={top + 16 * k}
                font-size={14 * k}
                text-anchor="middle">{phase.name}</text
            >
        {/each}
        {#each nodes as d (d.node)}
            <text class="strong" x={78 * k} y={y(d.node) + 4 * k} text-anchor="end">
                {d === cluster.coordinator ? 'Coordinator' : `${Object.keys(d.accounts)[0]}’s DB`}
            </text>
            <path class="line" d={`M${x(first)} ${y(d.node)}H${width - 8}`} />
        {/each}
        {#each cluster.participants as d (d.node)}
            {@const part = findParticipantTxn(d, number)}
            {#if part?.preparedAt}
                {@const [from, to] = [x(part.preparedAt), x(part.endedAt)]}
                <rect class="in-doubt" x={from} y={y(d.node)} width={to - from} height={17 * k} />
                <text class="strong" x={(from + to) / 2} y={y(d.node) + 13 * k} text-anchor="middle">in doubt</text>
            {/if}
        {/each}
        {#each [false, true] as labeled (labeled)}
            {#each flights.filter((f) => [f.from, f.to].includes(cluster.participants[1]?.node ?? 0) === labeled) as f (`${f.send} ${f.to}`)}
                <Message
                    from={{ x: x(f.sent), y: y(f.from) }}
                    to={{ x: x(f.ended), y: y(f.to) }}
                    progress={1}
                    sent={f}
                    color={colors[f.kind] ?? ''}
                    label={labeled ? f.label.replace('VOTE ', '') : ''}
                    labelAt={f.to === cluster.coordinator.node ? 0.6 : 0.4}
                    fontSize={12 * k}
                />
            {/each}
        {/each}
        <text x={x(first)} y={top + span}>ACK = acknowledgment</text>
        <text x={width - 8} y={top + span} text-anchor="end">time →</text>
        <circle class="point" cx={x(commitPoint)} cy={lane} r={7 * k} />
        <text class="point" x={x(commitPoint)} y={lane - 14 * k} font-size={15 * k} text-anchor="middle"
            >commit point</text
        >
    </g>
{/if}

<style>
    .line {
        fill: none;
        stroke: var(--edge);
        stroke-width: 1.5;
    }
    .in-doubt {
        fill: color-mix(in srgb, var(--k-vote) 30%, var(--bg-1));
    }
    .sequence .strong {
        fill: var(--ink);
        font-weight: 500;
    }
    .sequence .point {
        fill: var(--ok);
        font-weight: 500;
    }
</style>
