<!-- Colors each record by its leader epoch, and shows how a restarted broker finds where its log diverges. -->
<script module lang="ts">
    export const parts = ['epochs', 'request', 'response', 'conflict', 'truncated'];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import { canvasFrame, type Rect } from '../../kafka/diagram/shapes';
    import { keyColor, layoutRow, offsetX, type Row, type RowRecord } from '../../kafka/partition/layout';
    import PartitionRow from '../../kafka/partition/PartitionRow.svelte';
    import type { Acks } from '../acks';
    import Cluster from '../picture/Cluster.svelte';
    import { layoutWithGaps } from '../picture/layout';
    import { findStoredBatch } from '../storage';
    import { replicaNodes, replicaRecords } from '../writes';
    import Exchange from './Exchange.svelte';
    import { epochCall, epochExchange, fetchExchange } from './exchanges';

    let { state: s, end, at, width, height, show, beads, onbead }: PictureProps<Acks> = $props();
    const frame = $derived(canvasFrame(width, height));
    const { small } = $derived(frame);
    const last = $derived(end?.()?.state ?? s);
    const p = $derived(s.partitions[0]);
    const nodes = $derived(replicaNodes(last));
    const layout = $derived(layoutWithGaps(frame, nodes.length));
    const leaderIndex = $derived(nodes.indexOf(p?.leader ?? 0));
    const leader = $derived(layout.brokers[leaderIndex]);
    const slots = $derived(Math.max(3, ...nodes.map((node) => p?.replicas[node]?.end ?? 0)));
    const epochAt = (node: number, offset: number): number => findStoredBatch(s.storage, node, offset)?.epoch ?? 0;

    function rowOf(node: number, box: Rect): Row {
        const records = replicaRecords(s, node).map(({ offset, value, state }): RowRecord => {
            if (state === 'aborted')
                return { offset, key: value, value: 'removed', state: 'lost', subject: 'truncated' };
            const epoch = epochAt(node, offset);
            const subject = nodes.some((other) => epochAt(other, offset) !== epoch) ? 'conflict' : undefined;
            return { offset, key: value, value: `epoch ${epoch}`, color: keyColor(2 * epoch), subject };
        });
        return layoutRow(records, {
            x: box.x + box.width * 0.3,
            y: box.y + (small ? 6 : 18),
            width: box.width * 0.5,
            height: box.height - (small ? 26 : 46),
            end: slots,
            maxPitch: 200,
        });
    }
</script>

<Cluster state={s} {last} {at} {frame} {show} {beads} {onbead} arrangement={{ nodes, layout }}>
    {#snippet log(node: number, area: Rect)}
        {@const row = rowOf(node, layout.brokers[nodes.indexOf(node)] ?? area)}
        {@const label = { x: row.right + (small ? 8 : 20), y: area.y + area.height / 2 - 3 }}
        <PartitionRow {row} />
        {#if node === p?.leader && s.members[node]?.life === 'running'}
            <text {...label}>leads in</text>
            <text {...label} dy="1.3em" font-weight="500" style:fill={keyColor(2 * p.epoch)}>epoch {p.epoch}</text>
        {/if}
    {/snippet}
    {#snippet replication()}
        {#each layout.brokers as follower, i (i)}
            {@const node = nodes[i] ?? 0}
            {@const fetched = fetchExchange(s, last, node)}
            {@const call = epochCall(last, node)}
            {#if leader && Math.abs(i - leaderIndex) === 1 && (call ?? !nodes.some( (one) => epochCall(s, one) )) && s.members[p?.leader ?? 0]?.life === 'running'}
                <Exchange exchange={fetched ?? (call && epochExchange(call))} {follower} {leader} {at} {small} />
                {#if call?.endOffset !== undefined && (call.completed ?? Infinity) <= at && !fetched}
                    {@const x = offsetX(rowOf(node, follower), call.endOffset)}
                    <path
                        class="divergence"
                        d="M{x} {Math.min(follower.y, leader.y)}V{Math.max(follower.y, leader.y) + leader.height}"
                    />
                {/if}
            {/if}
        {/each}
    {/snippet}
</Cluster>

<style>
    .divergence {
        stroke: var(--fault);
        stroke-width: 3;
        stroke-dasharray: 8 4;
    }
</style>
