<!-- Draws either one write and one read traveling to the replicas, or the results of many write-then-read trials. -->
<script module lang="ts">
    import type { LiveView } from '../../../walk/picture';
    import { nodeName } from '../../../model/format';
    import { coordinatorOf, requestButtons } from '../requests';
    import { hintLabel, replicaLabel, focusedKey } from '../scene';

    export const parts = [
        ...['reader', 'quorums', 'overlap', 'sizes', 'rule', 'history', 'single-copy'], // parts of the cluster diagram
        'no-writer',
        'masked', // While a question is open, hides what the replicas that acknowledged the write now store.
        ...['trials', 'tradeoff', 'write-all'], // parts of the results table
        // Places that a caption can point at.
        ...['replicas', 'last', 'writer', 'write', 'read', 'small', 'row1', 'row2', 'row3'],
    ] as const;

    export const liveView: LiveView<Quorum> = {
        parts: (s) => (replicaNodes(s).length <= 7 ? ['reader', 'quorums', 'overlap'] : undefined),
        describe(s, node) {
            if (!replicaNodes(s).includes(node)) return hintLabel(s, node, nodeName);
            const key = focusedKey(s);
            return s.versions[node]?.[key] ? `replica with ${replicaLabel(s, node, key)}` : 'replica';
        },
        taskButtons: (s) => requestButtons(s, true),
        recipient: (s, command) => coordinatorOf(s, command.includes(' SET ')),
        aboveDetails: true,
        minHeight: () => 240,
        minWidth: 280,
        labelsProcesses: true,
    };
</script>

<script lang="ts">
    import './picture.css';
    import type { Bead, PictureProps } from '../../../walk/picture';
    import { processLabel } from '../../shared/cluster';
    import type { Point } from '../../shared/geometry';
    import Markers from '../../shared/Markers.svelte';
    import { replicaNodes, type Quorum } from '../quorum';
    import Cluster from './Cluster.svelte';
    import { layoutCluster, layoutTable } from './layout';
    import Tradeoff from './Tradeoff.svelte';
    import Trials from './Trials.svelte';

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
        nameOf,
        onbead,
    }: PictureProps<Quorum> = $props();

    const layout = $derived(layoutCluster(replicaNodes(s).length, width, height, cluster !== undefined));
    const table = $derived(show.has('trials') || show.has('tradeoff') ? layoutTable(width, height) : undefined);

    function markerPosition(bead: Bead): Point {
        if (table && show.has('tradeoff')) {
            const column = bead.at === 'write-all' ? 3 : 1;
            return { x: table.left + (column * table.width) / 3 - table.font * 1.2, y: table.font * 2.2 };
        }
        if (table) {
            const row = { row2: 1, row3: 2 }[bead.at] ?? 0;
            return { x: table.left + table.width - 2, y: table.top + row * table.pitch + 2 };
        }
        const { font, radius, writer, reader, boxes, sizes } = layout;
        const [first, last] = [boxes[0], boxes.at(-1)];
        if (!first || !last) return sizes;
        const corner = (row: number): Point => ({ x: first.x + first.width, y: boxes[row]?.y ?? 0 });
        // A stopped coordinator has a label above it.
        const above = (center: Point, node = 0): Point => ({
            x: center.x,
            y: center.y - radius - (cluster && processLabel(s.processes[node]) ? 46 : font * 1.2),
        });
        const spots: Record<string, Point> = {
            writer: above(writer, s.members.at(-2)),
            reader: above(reader, s.members.at(-1)),
            write: { x: sizes.x - font * 6.4, y: first.y - layout.gap * 0.4 - font * 0.9 },
            read: { x: sizes.x + font * 6.4, y: last.y + last.height + layout.gap * 0.4 + font * 0.9 },
            sizes: { x: sizes.x + font * (cluster ? 6.4 : show.has('rule') ? 12.6 : 9.6), y: sizes.y - font * 0.45 },
            last: corner(boxes.length - 1),
            overlap: { x: first.x + first.width * 0.62, y: corner(1).y + first.height * 0.25 },
            'single-copy': { x: sizes.x - font * 12, y: sizes.y + font * 0.3 },
        };
        return spots[bead.at] ?? corner(bead.at === '' ? Math.max(0, replicaNodes(s).indexOf(bead.node)) : 0);
    }
</script>

<svg class="picture quorumpic" {width} {height} aria-hidden="true">
    {#if table && show.has('tradeoff')}
        <Tradeoff state={s} {table} {height} {show} />
    {:else if table}
        <Trials state={s} {table} />
    {:else}
        <Cluster
            state={s}
            end={end?.()}
            {at}
            {layout}
            {show}
            {asking}
            {attempt}
            {cluster}
            {nameOf}
            named={!cluster || !!sandbox}
        />
    {/if}
    <Markers {beads} {width} {height} spotOf={markerPosition} {onbead} />
</svg>
