<!-- Producers, the partitions of a topic with their consumers, and the lamps that the records control. -->
<script module lang="ts">
    export const parts = [
        'producer',
        'partitioner', // the producer shows how it chooses a partition
        'hash-names', // and which hash function it uses
        'consumer',
        'topic', // a frame around the partitions
        'broker',
        'group', // a frame around the consumers
        'pace', // how long each consumer takes per record
        'lag',
        'bracket', // over the unread records
        'peak', // the picture stops when the last record has been appended
        'other-topic', // the previous experiment, for comparison
        'lamps',
        'other-lamps', // the lamps of the previous experiment
        'history', // all records, instead of those of the latest experiment
    ] as const;
</script>

<script lang="ts">
    import { anchored, around } from '../../../walk/beads';
    import Numeral from '../../../walk/Numeral.svelte';
    import type { Bead, PictureProps } from '../../../walk/picture';
    import type { History } from '../../kafka/history';
    import { frameOf } from '../../kafka/partition/frame';
    import { centerOf, edgeOf, keyColor, type RowRecord } from '../../kafka/partition/layout';
    import type { Point } from '../../shared/geometry';
    import { lampAt, layoutOf, singleLayoutOf, type TopicInput } from '../layout';
    import {
        burstsOf,
        choiceOf,
        keysOf,
        lampsOf,
        lanesOf,
        nodesOf,
        peakOf,
        recordOf,
        wholeTopic,
        type Burst,
        type Lamp,
        type Lane,
    } from '../scene';
    import Lamps from './Lamps.svelte';
    import Producer from './Producer.svelte';
    import Topic from './Topic.svelte';

    let { state: s, end, at, width, height, show, beads, asking, onbead }: PictureProps<History> = $props();
    const frame = $derived(frameOf(width, height));
    // The layout is that of the scene's end, so that nothing moves while records arrive.
    const last = $derived(end?.()?.state ?? s);
    const bursts = $derived(show.has('history') ? [] : burstsOf(last));
    const burst = $derived(bursts.at(-1) ?? wholeTopic(last));
    const previous = $derived(bursts.at(-2));
    const keys = $derived(keysOf(last, burst.topic));
    const focus = $derived(recordOf(last, beads[0]?.event ?? 0)?.key ?? '');
    const colorOf = (key: string) => keyColor(Math.max(0, keys.indexOf(key)));

    function inputOf(one: Burst): TopicInput {
        const peak = peakOf(last, one);
        const lanes = lanesOf(s, one, show.has('peak') && at > peak ? peak : undefined);
        const recordsOf = (lane: Lane) =>
            lane.entries.map(({ offset, key, value }): RowRecord => {
                const read = (show.has('peak') || show.has('lamps')) && offset < lane.position;
                const focused = key && key === focus && show.has('lamps') && !asking;
                const state = focused ? 'highlighted' : read ? 'faded' : undefined;
                return {
                    offset,
                    key,
                    value: key && show.has('peak') ? '' : value,
                    state,
                    color: key ? colorOf(key) : undefined,
                };
            });
        const counts = (previous && show.has('other-topic') ? [previous, burst] : [one]).flatMap((b) =>
            lanesOf(last, b),
        );
        return { lanes, slots: Math.max(4, ...counts.map((lane) => lane.entries.length)), recordsOf };
    }

    const compared = $derived(show.has('other-topic') && previous && previous.topic !== burst.topic ? [previous] : []);
    // Of the earlier topic, only the partition with the largest lag is drawn, which leaves room for the current topic.
    function busiestOf(one: Burst): TopicInput {
        const input = inputOf(one);
        return { ...input, lanes: [...input.lanes].sort((a, b) => b.lag - a.lag).slice(0, 1) };
    }
    const topics = $derived([...compared.map(busiestOf), inputOf(burst)]);
    const producers = $derived(nodesOf(s, 'producer', burst.topic).slice(0, 2));
    const lampLines = $derived.by((): { title: string; when?: 'now' | 'before'; lamps: Lamp[] }[] => {
        if (!show.has('lamps')) return [];
        if (!show.has('other-lamps') || !previous)
            return [{ title: keys.length > 1 ? 'lamps' : 'lamp', lamps: lampsOf(s, burst, keys) }];
        return [
            { title: 'by key', when: 'now', lamps: lampsOf(s, burst, keys) },
            { title: 'round-robin', when: 'before', lamps: lampsOf(s, previous, keys) },
        ];
    });
    const layout = $derived.by(() => {
        const [topic] = topics;
        const lane = topics.length === 1 && topic?.lanes.length === 1 ? topic.lanes[0] : undefined;
        if (topic && lane) return singleLayoutOf(frame, topic, lane, show.has('bracket'));
        return layoutOf(frame, topics, producers.length, lampLines.length);
    });
    function titleOf(index: number): string {
        if (!show.has('topic')) return '';
        const earlier = compared[index];
        const count = lanesOf(s, earlier ?? burst).length;
        if (earlier) return count === 1 ? 'before: one partition' : `before: the busiest of ${count} partitions`;
        return `topic with ${count} partition${count === 1 ? '' : 's'}`;
    }

    // An arrow from the consumer group to the lamps that it switches.
    const control = $derived.by(() => {
        const [topic, line] = [layout.topics.at(-1), layout.lamps[0]];
        const consumer = topic?.rows[0]?.consumer;
        if (!show.has('group') || !topic || !consumer || !line) return '';
        const count = lampLines[0]?.lamps.length ?? 0;
        const lamp = lampAt(line, count - 1, count);
        const [x, to] = [consumer.x + consumer.width / 2, lamp.x + lamp.width / 2 - 10];
        const start = `M${x} ${topic.box.y + topic.box.height}`;
        return to + 12 < x ? `${start}V${lamp.y}H${to}m7 -5l-7 5l7 5` : `${start}v11m-4 -5l4 5l4 -5`;
    });

    function spotOf(bead: Bead): Point {
        const main = layout.topics.at(-1);
        const record = recordOf(last, bead.event);
        const own = main?.rows[record?.partition ?? -1] ?? main?.rows.at(-1);
        const sender = last.choices.findLast((choice) => choice.event <= bead.event)?.node ?? 0;
        const producer = layout.producers[Math.max(0, producers.indexOf(sender))];
        const [line, lamps] = [layout.lamps[0], lampLines[0]?.lamps ?? []];
        if (bead.at === 'producer' && producer)
            return { x: producer.x + producer.width - 14, y: producer.y + (frame.small ? 12 : 0) };
        if (bead.at === 'lamps' && line)
            return { x: line.x + (frame.small ? 56 : 94), y: lampAt(line, 0, lamps.length).y };
        if (!main || !own) return { x: 0, y: 0 };
        if (bead.at === 'topic') return { x: main.box.x + 176, y: main.box.y + 12 };
        if (bead.at === 'broker')
            return { x: main.box.x + (frame.small ? 68 : 84), y: main.box.y + (frame.small ? 11 : 16) };
        if (bead.at === 'group') return { x: own.consumer.x - 20, y: main.box.y + 12 };
        if (main.alone && bead.at === 'consumer')
            return { x: own.consumer.x - 16, y: own.consumer.y + own.consumer.height / 2 };
        if (main.alone && bead.at === 'lag')
            return { x: own.consumer.x + own.consumer.width + 16, y: own.consumer.y + own.consumer.height / 2 };
        if (main.alone) return { x: centerOf(own.row, own.lane.start).x, y: own.row.y + own.row.height + 36 };
        if (bead.at === 'consumer' || bead.at === 'lag') {
            const { consumer } =
                bead.at === 'lag' ? main.rows.reduce((a, b) => (b.lane.lag > a.lane.lag ? b : a)) : own;
            if (bead.at === 'lag')
                return {
                    x: consumer.x + consumer.width - (frame.small ? 6 : 0),
                    y: consumer.y + consumer.height + (frame.small ? 0 : 4),
                };
            const crowded = consumer.height < 32;
            return crowded
                ? { x: consumer.x - 14, y: consumer.y - 10 }
                : { x: consumer.x + consumer.width - 14, y: consumer.y - 10 };
        }
        const center = centerOf(own.row, record?.offset ?? own.lane.start);
        const after = edgeOf(own.row, own.lane.position + own.lane.lag) + 14;
        const isLast = record?.offset === own.lane.entries.at(-1)?.offset && after + 12 < own.row.right;
        if (isLast) return { x: after, y: center.y };
        const labeled = (own.row.label?.y ?? Infinity) < own.row.y && center.x < 90; // the row's label is in the way
        return { x: labeled ? 104 : center.x + own.row.pitch / 2, y: own.row.y - 9 };
    }
    const numerals = $derived(
        anchored(frame, beads, (bead) =>
            around(frame, spotOf(bead), [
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
            title={titleOf(i)}
            small={frame.small}
            showLag={show.has('lag')}
            showPace={show.has('lamps')}
            showTime={show.has('pace')}
            showGroup={show.has('group') && !topic.alone && i === layout.topics.length - 1}
        />
    {/each}
    {#each producers as node, i (node)}
        {@const [box, topic] = [layout.producers[i], layout.topics.at(-1)]}
        {#if box && topic}
            <Producer
                {box}
                {topic}
                name={producers.length > 1 ? (s.members[node]?.name ?? '') : 'producer'}
                partitioner={show.has('partitioner') ? (s.settings[node]?.partitioner ?? 'murmur2') : ''}
                choice={asking && !show.has('peak') ? undefined : choiceOf(s, burst, node, focus)}
                namesHash={show.has('hash-names')}
                shared={producers.length > 1}
                small={frame.small}
            />
        {/if}
    {/each}
    {#each lampLines as { title, when, lamps }, i (title)}
        {@const box = layout.lamps[i]}
        {#if box}<Lamps {lamps} {box} {title} {when} {colorOf} small={frame.small} />{/if}
    {/each}
    {#if control}<path d={control} fill="none" stroke="var(--ink-2)" stroke-width="1.5" />{/if}
    {#each numerals as { x, y, bead } (bead.n)}<Numeral {x} {y} {bead} r={10.5} {onbead} />{/each}
</svg>
