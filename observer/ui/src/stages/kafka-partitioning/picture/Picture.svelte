<!-- Draws the producers, a topic's partitions and their consumers. In the example, each record switches a lamp on or
     off. -->
<script module lang="ts">
    import type { LiveView } from '../../../walk/picture';
    import { describeRole } from '../../kafka/roles';

    export const parts = [
        'producer',
        'partitioner', // Shows how the producer chooses a partition.
        'hash-names', // Names the producer's hash function.
        ...['consumer', 'consumer-1', 'consumer-2', 'consumer-3'],
        'topic', // Draws a frame around the partitions.
        'broker',
        'group', // Draws a frame around the consumers.
        'pace', // Labels the fast consumers.
        'unread', // Lets a caption point at the unread records.
        'lag',
        'bracket', // Draws a bracket over the unread records.
        'peak', // Freezes the picture when the last record has been appended.
        'other-topic', // Adds the previous experiment for comparison.
        'lamps',
        'order', // Lets a caption point at the sandbox's list of processed records.
        'trade-off', // Also shows the topic's previous experiment, to compare two partitioners.
        'history', // Shows all records instead of only those of the latest experiment.
        'new-round', // The lamps list only the commands since the latest "on".
    ] as const;

    export const liveView: LiveView<History> = {
        parts: () => ['history', 'lag', 'lamps', 'partitioner'],
        describe: describeRole,
        aboveDetails: true,
        minHeight: (_state, _width, shown) => (shown?.includes('order') ? 370 : 320),
    };
</script>

<script lang="ts">
    import { hasRoles } from '../../../model/roles';
    import { placeCaptionMarkers, nearbySpots } from '../../../walk/beads';
    import Numeral from '../../../walk/Numeral.svelte';
    import type { Bead, PictureProps } from '../../../walk/picture';
    import type { History } from '../../kafka/history';
    import { scaledFrame } from '../../kafka/partition/frame';
    import { recordCenter, offsetX, keyColor, type RowRecord } from '../../kafka/partition/layout';
    import { processLabel } from '../../shared/cluster';
    import type { Point } from '../../shared/geometry';
    import { bulbPosition, layoutTopics, layoutSinglePartition, type TopicInput } from '../layout';
    import {
        findBursts,
        latestProduced,
        topicKeys,
        lampCommand,
        lampStates,
        partitionLanes,
        topicClients,
        lastAppendTime,
        findEventRecord,
        wholeTopicAsBurst,
        numberWithinKey,
        processingOrder,
        withConsumerProgress,
        type Burst,
        type Lane,
    } from '../scene';
    import Lamps from './Lamps.svelte';
    import { connection, latestAttemptStart } from '../../kafka/sandbox';
    import Order from './Order.svelte';
    import Producer from './Producer.svelte';
    import Topic from './Topic.svelte';

    let {
        state: s,
        end,
        at,
        width,
        height,
        show,
        beads,
        asking,
        attempt,
        sandbox,
        cluster,
        roleOf,
        onbead,
    }: PictureProps<History> = $props();
    const SANDBOX_SLOTS = 18;
    const ORDER_HEIGHT = 136;
    const showsKeys = $derived(!!attempt && !sandbox);
    const frame = $derived({ ...scaledFrame(width, height), ...(sandbox && { scale: 1, width, height }) });
    // Compute the layout from the scene's final state, so that nothing moves while records arrive.
    const last = $derived(end?.()?.state ?? s);
    const bursts = $derived(show.has('history') ? [] : findBursts(last));
    const burst = $derived(
        sandbox
            ? { ...wholeTopicAsBurst(s), from: latestAttemptStart({ attempt, sandbox }) }
            : (bursts.at(-1) ?? wholeTopicAsBurst(last)),
    );
    const consumers = $derived(sandbox ? topicClients(s, 'consumer', burst.topic) : []);
    const broker = $derived(sandbox ? (s.partitions[0]?.leader ?? 0) : 0);
    const linkToBroker = (node: number) => connection(sandbox && cluster, node, broker);
    const tradeOff = $derived(show.has('trade-off'));
    const previous = $derived(bursts.slice(0, -1).findLast((one) => !tradeOff || one.topic === burst.topic));
    const compared = $derived(
        previous && (tradeOff || (show.has('other-topic') && previous.topic !== burst.topic)) ? [previous] : [],
    );
    const keys = $derived(topicKeys(last, burst.topic));
    const focus = $derived(findEventRecord(last, beads.at(-1)?.event ?? 0)?.key ?? '');
    const colorForKey = (key: string) => keyColor(Math.max(0, keys.indexOf(key)));

    function buildTopicLayoutInput(one: Burst): TopicInput {
        const peak = lastAppendTime(last, one);
        const lanes = partitionLanes(s, one, show.has('peak') && at > peak ? peak : undefined);
        const laneRecords = (lane: Lane) =>
            lane.entries.map((entry): RowRecord => {
                const { offset } = entry;
                const { key, value } = lampCommand(entry);
                if (sandbox)
                    return {
                        offset,
                        value: key.slice(0, 1) + (frame.small ? '' : numberWithinKey(s, one, entry) || ''),
                        color: colorForKey(key),
                    };
                const read = !attempt && (show.has('peak') || show.has('lamps')) && offset < lane.position;
                return {
                    offset,
                    key,
                    value: key && show.has('peak') ? '' : value,
                    state: read ? 'faded' : undefined,
                    color: key ? colorForKey(key) : undefined,
                    note: attempt && (frame.small ? entry.key : `key: ${entry.key}`),
                };
            });
        const counts = [...compared, burst].flatMap((b) => partitionLanes(last, b));
        return {
            lanes: sandbox ? lanes.map((lane) => withConsumerProgress(s, lane, consumers[lane.partition] ?? 0)) : lanes,
            notes: showsKeys,
            minPitch: sandbox && 13,
            slots: Math.max(sandbox ? SANDBOX_SLOTS : 4, ...counts.map((lane) => lane.entries.length)),
            laneRecords,
        };
    }

    // Like buildTopicLayoutInput(), but keeps only the partition with the largest consumer lag. This saves space when a second
    // topic is drawn for comparison.
    function busiestPartitionInput(one: Burst): TopicInput {
        const input = buildTopicLayoutInput(one);
        return { ...input, lanes: [...input.lanes].sort((a, b) => b.lag - a.lag).slice(0, 1) };
    }
    const topics = $derived([
        ...compared.map(tradeOff ? buildTopicLayoutInput : busiestPartitionInput),
        buildTopicLayoutInput(burst),
    ]);
    const producers = $derived(topicClients(s, 'producer', burst.topic).slice(0, 2));
    const roundStart = $derived(
        show.has('new-round') ? last.produced.findLast(({ value }) => value === 'on')?.ns : undefined,
    );
    const lamps = $derived(show.has('lamps') ? lampStates(s, { ...burst, from: roundStart ?? burst.from }, keys) : []);
    const orderBox = $derived({ x: 16, y: frame.height - ORDER_HEIGHT, width: frame.width - 32, height: ORDER_HEIGHT });
    const layout = $derived.by(() => {
        const [topic] = topics;
        const lane = topics.length === 1 && topic?.lanes.length === 1 ? topic.lanes[0] : undefined;
        if (topic && lane && !sandbox) return layoutSinglePartition(frame, topic, lane, show.has('bracket'));
        return layoutTopics(
            sandbox ? { ...frame, height: orderBox.y } : frame,
            topics,
            producers.length,
            lamps.length > 0,
        );
    });
    function topicTitle(index: number): string {
        if (!show.has('topic')) return '';
        const earlier = compared[index];
        if (showsKeys && attempt?.value && frame.small) return 'Each key is shown below its record.';
        if (tradeOff)
            return earlier ? 'hashing: uneven load, ordered per key' : 'round-robin: even load, order can change';
        const count = partitionLanes(s, earlier ?? burst).length;
        if (earlier) return count === 1 ? 'before: one partition' : `before: the busiest of ${count} partitions`;
        if (count === 0) return 'broker';
        return `broker: topic with ${count} partition${count === 1 ? '' : 's'}`;
    }

    // The SVG path of an arrow from the consumers to the lamps. In this example, each record turns a lamp on or off.
    const control = $derived.by(() => {
        const topic = layout.topics.at(-1);
        const consumer = topic?.rows[0]?.consumer;
        if (!show.has('group') || !topic || !consumer || !layout.lamps) return '';
        return `M${consumer.x + consumer.width / 2} ${topic.box.y + topic.box.height}V${layout.lamps.y}m-5 -7l5 7l5 -7`;
    });

    // A comparison is titled with the new partitioner, but its replay can start just before the setting changes.
    const partitionerName = (node: number): string => (tradeOff ? last : s).settings[node]?.partitioner ?? 'murmur2';
    // Whether to stop highlighting a producer's route. This happens while the user answers a question, or after a
    // round-robin producer's last record has arrived.
    const isIdle = (node: number): boolean =>
        !show.has('peak') && (asking || (partitionerName(node) === 'round-robin' && at > lastAppendTime(last, burst)));

    const subjectPartition = $derived.by(() => {
        const bead = beads.find(({ now }) => now);
        const lanes = topics.at(-1)?.lanes ?? [];
        if (bead?.at === 'lag') return lanes.toSorted((a, b) => b.lag - a.lag)[0]?.partition;
        return findEventRecord(last, bead?.event ?? 0)?.partition ?? lanes.at(-1)?.partition;
    });
    const latestSender = $derived(s.produced.at(-1)?.node);

    function markerPosition(bead: Bead): Point {
        if (bead.at === 'order') return { x: orderBox.x + 11, y: orderBox.y + 10 };
        const main = layout.topics.at(-1);
        const record = findEventRecord(last, bead.event);
        const own = main?.rows[record?.partition ?? -1] ?? main?.rows.at(-1);
        const sender = last.produced.findLast((choice) => choice.event <= bead.event)?.node ?? 0;
        const producer = layout.producers[Math.max(0, producers.indexOf(sender))];
        if (bead.at === 'producer' && producer)
            return { x: producer.x + producer.width - 14, y: producer.y + (frame.small ? 12 : 0) };
        if (bead.at === 'lamps' && layout.lamps) {
            const wrong = lamps.findIndex((lamp) => lamp.wrong);
            return { x: bulbPosition(layout.lamps, Math.max(0, wrong), lamps.length).x, y: layout.lamps.y - 7 };
        }
        if (!main || !own) return { x: 0, y: 0 };
        const marked = bead.at.startsWith('consumer-') ? main.rows[Number(bead.at.slice(-1)) - 1] : own;
        if (sandbox && marked && bead.at.startsWith('consumer'))
            return { x: marked.consumer.x - 6, y: marked.consumer.y };
        if (bead.at === 'topic' || bead.at === 'broker')
            return { x: main.box.x + (frame.small ? 196 : 222) + (sandbox ? 16 : 0), y: main.box.y + 13 };
        if (bead.at === 'unread')
            return {
                x: offsetX(own.row, own.lane.start + own.lane.entries.length) + 14,
                y: own.row.y + own.row.height / 2,
            };
        if (sandbox && bead.at === 'group') return { x: own.consumer.x + own.consumer.width / 2, y: main.box.y - 9 };
        if (bead.at === 'group') return { x: own.consumer.x - 20, y: main.box.y + 12 };
        if (main.alone && bead.at === 'consumer')
            return { x: own.consumer.x - 16, y: own.consumer.y + own.consumer.height / 2 };
        if (main.alone && bead.at === 'lag')
            return { x: own.consumer.x + own.consumer.width + 16, y: own.consumer.y + own.consumer.height / 2 };
        if (main.alone) return { x: recordCenter(own.row, own.lane.start).x, y: own.row.y + own.row.height + 36 };
        if (bead.at === 'consumer' || bead.at === 'lag') {
            const { consumer } =
                bead.at === 'lag' ? main.rows.reduce((a, b) => (b.lane.lag > a.lane.lag ? b : a)) : own;
            if (bead.at === 'lag')
                return {
                    x: consumer.x + consumer.width - 6,
                    y: consumer.y + (consumer.height < 32 ? consumer.height / 2 : -7),
                };
            const crowded = consumer.height < 32;
            return crowded
                ? { x: consumer.x - 14, y: consumer.y - 10 }
                : { x: consumer.x + consumer.width - 14, y: consumer.y - 10 };
        }
        const center = recordCenter(own.row, record?.offset ?? own.lane.start);
        const after = offsetX(own.row, own.lane.position + own.lane.lag) + 14;
        const isLast = record?.offset === own.lane.entries.at(-1)?.offset && after + 12 < own.row.right;
        if (isLast) return { x: after, y: center.y };
        // If the marker would cover the row's label, move the marker to the right of the label.
        const labeled = (own.row.label?.y ?? Infinity) < own.row.y && center.x < 90;
        return { x: labeled ? 104 : center.x + own.row.pitch / 2, y: own.row.y - 9 };
    }
    const numerals = $derived(
        placeCaptionMarkers(frame, beads, (bead) =>
            nearbySpots(frame, markerPosition(bead), [
                [-1, 0],
                [1, 0],
                [0, -1],
            ]),
        ),
    );
</script>

<svg class="picture" {width} {height} viewBox="0 0 {frame.width} {frame.height}" aria-hidden="true">
    {#each layout.topics as topic, i (i)}
        <Topic
            layout={topic}
            {consumers}
            {broker}
            brokerFault={processLabel(sandbox && cluster?.processes[broker])}
            links={consumers.map(linkToBroker)}
            subjectPartition={i === layout.topics.length - 1 ? subjectPartition : undefined}
            title={topicTitle(i)}
            small={frame.small}
            showLag={show.has('lag')}
            showPace={show.has('lamps')}
            showFast={show.has('pace')}
            showGroup={show.has('group') && !topic.alone && i === layout.topics.length - 1}
        />
    {/each}
    {#each producers as node, i (node)}
        {@const [box, topic] = [layout.producers[i], layout.topics.at(-1)]}
        {#if box && topic}
            <Producer
                {node}
                {box}
                {topic}
                link={linkToBroker(node)}
                name={producers.length > 1
                    ? cluster && hasRoles(roleOf)
                        ? roleOf(node)
                        : (s.members[node]?.name ?? '')
                    : 'producer'}
                partitioner={show.has('partitioner') ? partitionerName(node) : ''}
                choice={isIdle(node) ? undefined : latestProduced(s, burst, node, focus)}
                namesHash={show.has('hash-names')}
                isSubject={producers.length === 1 || node === latestSender}
                shared={producers.length > 1}
                small={frame.small}
            />
        {/if}
    {/each}
    {#if layout.lamps}<Lamps {lamps} box={layout.lamps} {colorForKey} small={frame.small} />{/if}
    {#if sandbox}<Order
            orders={keys.slice(0, 4).map((key) => processingOrder(s, burst, key))}
            box={orderBox}
            slots={SANDBOX_SLOTS}
            {colorForKey}
            small={frame.small}
        />{/if}
    {#if control}<path d={control} fill="none" stroke="var(--ink-2)" stroke-width="1.5" />{/if}
    {#each numerals as { x, y, bead } (bead.n)}<Numeral {x} {y} {bead} r={10.5} {onbead} />{/each}
</svg>
