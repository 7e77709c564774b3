<!-- Draws the path of an order from the producer to the consumer of the bills, and counts the records at each stop. -->
<script lang="ts">
    import { many } from '../../../model/format';
    import type { Bead } from '../../../walk/picture';
    import Canvas from '../../kafka/diagram/Canvas.svelte';
    import NodeChain from '../../kafka/diagram/NodeChain.svelte';
    import type { Frame } from '../../kafka/partition/frame';
    import { logRecords, topicPartitions } from '../../kafka/topics';
    import type { ClusterState } from '../../shared/cluster';
    import { committedOffset, findNodes, type Pipeline } from '../pipeline';

    interface Props {
        state: Pipeline;
        frame: Frame;
        cluster: ClusterState | undefined;
        fromNs: number;
        beads: readonly Bead[];
        onbead: (n: number) => void;
    }

    let { state: s, frame, cluster, fromNs, beads, onbead }: Props = $props();
    const { small, width, height } = $derived(frame);
    const gap = $derived(small ? 12 : 44);
    const pitch = $derived((width - 4 + gap) / 5);
    const stored = (topic: string) => topicPartitions(s, topic).flatMap(logRecords);
    const stops = $derived.by(() => {
        const [producer = 0, broker = 0, worker = 0, consumer = 0] = (
            ['producer', 'broker', 'worker', 'consumer'] as const
        ).map((role) => findNodes(s, role)[0]);
        const sent = s.produced.filter((one) => one.ns >= fromNs && one.sentAt > 0).length;
        const reads = s.steps.filter((one) => one.step === 'read' && one.ns >= fromNs);
        // An order that a fault held up counts too, because its reads and bills do.
        const orders = stored('orders').filter(
            ({ at, offset }) => at >= fromNs || offset >= (reads[0]?.order ?? committedOffset(s, worker)),
        );
        const bills = stored('bills').filter(({ at }) => at >= fromNs);
        // A restarted consumer reads the bills of earlier orders again, so count only the new ones.
        const received = bills.filter((bill) => s.consumed.some((one) => one.offset === bill.offset)).length;
        const offset = `${small ? '' : 'committed '}offset ${committedOffset(s, worker)}`;
        return [
            { node: producer, lines: ['Producer', `${sent} sent`] },
            { node: broker, lines: ['Broker', many(orders.length, small ? 'order' : 'new order'), offset] },
            { node: worker, lines: ['Worker', many(reads.length, 'read')] },
            { node: broker, lines: [small ? 'Broker' : 'Same broker', many(bills.length, 'bill')] },
            { node: consumer, lines: ['Consumer', `${received} received`, ...(small ? [] : ['read_committed'])] },
        ];
    });
    const spots = $derived({
        producer: { x: 14, y: 8 },
        orders: { x: pitch + 4, y: 8 },
        offset: { x: 2 * pitch - gap, y: 8 },
        worker: { x: 3 * pitch - gap, y: 8 },
        committed: { x: width - 14, y: 8 },
    });
</script>

<Canvas {frame} {spots} {beads} {onbead}>
    <NodeChain {stops} {cluster} box={{ x: 2, y: 8, width: width - 4, height: height - 20 }} {gap} {small} />
</Canvas>
