<!-- Draws a topic between two consumer groups. Each group has its own committed offsets, and each consumer lists the
     records that it has processed. -->
<script module lang="ts">
    export const parts = ['two-groups', 'topic', 'first', 'second', 'first-offsets', 'second-offsets', 'newest'];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import Canvas from '../../kafka/diagram/Canvas.svelte';
    import { canvasFrame } from '../../kafka/diagram/shapes';
    import Wire from '../../kafka/diagram/Wire.svelte';
    import { findProgress } from '../../kafka/groups';
    import { layoutRow, type Pointer } from '../../kafka/partition/layout';
    import PartitionRow from '../../kafka/partition/PartitionRow.svelte';
    import RecordBox from '../../kafka/partition/RecordBox.svelte';
    import { logRecords, type Partition } from '../../kafka/topics';
    import { groupNames, ownershipHistory, type Ownership } from '../ownership';

    let { state: s, width, height, show, nameOf, roleOf, onbead }: PictureProps<Ownership> = $props();
    const SLOTS = 5;
    const STYLES = [
        { part: 'first', tone: 'accent', color: 'var(--brass-g)', side: 'above' },
        { part: 'second', tone: 'ok', color: 'var(--ok)', side: 'below' },
    ] as const;
    const frame = $derived(canvasFrame(width, height));
    const { small } = $derived(frame);
    const [column, gap, top, padding] = $derived([
        frame.width * 0.26,
        frame.width * 0.055,
        small ? 42 : 58,
        small ? 4 : 12,
    ]);
    const pitch = $derived((frame.height - top - 28) / Math.max(1, s.partitions.length));
    const cell = $derived(pitch * 0.28);
    const rowY = (index: number): number => top + (index + 0.32) * pitch;
    const groups = $derived(
        STYLES.slice(0, show.has('second') ? 2 : 1).map((style, i) => {
            const name = groupNames(s)[i] ?? '';
            const owners = s.partitions.map(
                (p) => ownershipHistory(s, name, p.index).findLast((t) => t.to === 0)?.node,
            );
            const nodes = Object.keys(s.members)
                .map(Number)
                .filter((node) => s.members[node]?.group === name);
            return { ...style, name, owners, nodes, x: i === 0 ? frame.width - column - 2 : 2 };
        }),
    );

    const committedOffsets = (p: Partition): Pointer[] =>
        groups.flatMap(({ name, part, tone, side }) => {
            const group = s.groups.all.find((one) => one.name === name);
            const offset = (group && findProgress(group, p.topic, p.index)?.committedOffset) ?? -1;
            return offset < 0
                ? []
                : [{ offset, label: `${name}: ${offset}`, shape: 'flag', tone, side, subject: `${part}-offsets` }];
        });
    const rows = $derived(
        s.partitions.map((p) =>
            layoutRow(
                logRecords(p).map(({ offset, value }) => ({ offset, value, color: 'var(--k-request)' })),
                {
                    x: column + gap,
                    y: rowY(p.index),
                    width: frame.width - 2 * (column + gap),
                    height: cell,
                    label: small ? `P${p.index}` : `Partition ${p.index}`,
                    end: SLOTS,
                    minPitch: 20,
                    pointers: committedOffsets(p),
                },
            ),
        ),
    );
</script>

<Canvas {frame} spots={{}} beads={[]} {onbead}>
    <text class="title" x={frame.width / 2} y={top * 0.7} text-anchor="middle">Topic “{s.partitions[0]?.topic}”</text>
    <g data-subject="topic"
        >{#each rows as row, i (i)}<PartitionRow row={{ ...row, fontSize: small ? 12 : 14 }} />{/each}</g
    >
    {#each groups as { name, part, tone, color, owners, nodes, x } (part)}
        {@const slot = (column - 3 * padding) / SLOTS}
        <rect
            class="outline"
            data-subject={part}
            style:stroke={color}
            {x}
            y="4"
            width={column}
            height={frame.height - 30}
            rx="10"
        />
        <text x={x + column / 2} y={top * 0.45} text-anchor="middle">group.id</text>
        <text class="title {tone}-text" x={x + column / 2} y={top * 0.82} text-anchor="middle">{name}</text>
        {#each nodes as node, i (node)}
            {@const [first, last] = owners.includes(node) ? [owners.indexOf(node), owners.lastIndexOf(node)] : [i, i]}
            <rect
                class="box"
                x={x + padding}
                y={top + first * pitch}
                width={column - 2 * padding}
                height={(last - first + 0.85) * pitch}
                rx="6"
            />
            <text x={x + column / 2} y={top + (first + 0.2) * pitch} text-anchor="middle"
                >{small ? nameOf(node) : roleOf(node)}{s.consumed.some((read) => read.node === node)
                    ? ' processed'
                    : ''}</text
            >
        {/each}
        {#each rows as row, partition (partition)}
            {@const y = row.y + cell / 2}
            {@const [from, to] = part === 'first' ? [row.right, x + padding] : [row.left, x + column - padding]}
            {@const reads = s.consumed.filter(
                (read) => read.partition === partition && read.node === owners[partition],
            )}
            {#if owners[partition]}<Wire
                    points={[
                        { x: from, y },
                        { x: to, y },
                    ]}
                    {color}
                />{/if}
            {#each reads.slice(-SLOTS) as { event, value }, i (event)}
                <g data-subject={value === s.consumed.at(-1)?.value ? 'newest' : undefined}>
                    <RecordBox
                        record={{ value, color }}
                        x={x + 1.5 * padding + (i + 0.5) * slot}
                        {y}
                        width={slot - 2}
                        height={cell}
                    />
                </g>
            {/each}
        {/each}
    {/each}
    <text x={frame.width / 2} y={frame.height - 5} text-anchor="middle"
        >Each flag marks one group’s committed offset.</text
    >
</Canvas>
