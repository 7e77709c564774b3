<!-- Draws a cluster for the live view. It shows where the keys are, which of them moved, and how many each server has. -->
<script lang="ts">
    import { duration, grouped, many } from '../../../model/format';
    import Disc from '../../../walk/Disc.svelte';
    import type { Bead, PictureProps } from '../../../walk/picture';
    import { disconnectedPeers, linkState, processLabel, travelTime, type ClusterState } from '../../shared/cluster';
    import { isNarrow, type Point } from '../../shared/geometry';
    import Markers from '../../shared/Markers.svelte';
    import { hasRing, placementAlgorithm, ringMembers, usesModulo, type Cluster, type Hashing } from '../hashing';
    import { listKeys } from '../keys';
    import { keysPerServer, countMoves, describeAlgorithm, unlistedKeyCounts } from '../scene';
    import Bins from './Bins.svelte';
    import { serverColor, placeKeys } from './placement';
    import Ring from './Ring.svelte';

    type Props = Pick<
        PictureProps<Hashing>,
        'state' | 'at' | 'width' | 'height' | 'nameOf' | 'beads' | 'onbead' | 'attempt' | 'sandbox'
    > & { cluster: Cluster; network: ClusterState | undefined };

    let { state: s, at, cluster, network, width, height, nameOf, beads, onbead, attempt, sandbox }: Props = $props();
    const dotsMax = 600; // With more keys than this, the picture shows an evenly spaced sample.
    const slowLinkNs = 100e6; // A lab's sandbox has a shorter delay on every link, which is not a fault.

    const narrow = $derived(isNarrow(width));
    const tall = $derived(!narrow && height > 440);
    const font = $derived(narrow ? 12 : tall ? 17 : 15);
    const members = $derived(ringMembers(cluster));
    const migrating = $derived(!!cluster.ring?.before && cluster.settled.length === 0);
    // In a lab's sandbox, a key slides to its new server once it is stored there, in the time of one message.
    const travelNs = $derived(sandbox && network && migrating ? travelTime(network, 1, 2) : 0);
    const movesAt = $derived(travelNs > 0 ? at - travelNs : Infinity);
    const keys = $derived(placeKeys(cluster, cluster, movesAt, travelNs || 1));
    const read = $derived(attempt && cluster.reads.findLast(({ ns }) => ns >= attempt.fromNs));
    const example = $derived(keys.find(({ name }) => name === (read ?? cluster.lookup)?.key));
    const keysPerDot = $derived(Math.ceil(keys.length / dotsMax));
    const dots = $derived(keys.filter((key, i) => i % keysPerDot === 0 || key === example));
    // A lab's sandbox hides the moves that only prepare the next attempt.
    const isSetup = $derived(
        !!attempt &&
            (!attempt.value ||
                cluster.before?.nodes.length === members.length ||
                !listKeys(cluster.keys).some((key) => key.arrived >= attempt.fromNs)),
    );
    const moved = $derived(isSetup ? 0 : countMoves(cluster).moved);
    const isStopped = (node: number): boolean => processLabel(s.nodes[node]) !== '';
    const cutOffFrom = (node: number): number[] => (network ? disconnectedPeers(network, node) : []);
    // During a partition, availability depends on where a request enters. We show the view of the server that received
    // the latest read, or else of the best-connected server.
    const entry = $derived(
        read && !isStopped(read.node)
            ? read.node
            : (cluster.members
                  .filter((node) => !isStopped(node))
                  .sort((a, b) => cutOffFrom(a).length - cutOffFrom(b).length)[0] ?? 0),
    );
    const cutOff = $derived(cutOffFrom(entry));
    const isDown = (node: number): boolean => isStopped(node) || cutOff.includes(node);
    const lost = $derived(keys.filter((key) => key.holders.every(isDown)).length);
    // The coordinator applies a new setting only when it is running and the previous handoff has ended.
    const isChangePending = $derived.by(() => {
        const { algorithm, points } = sandbox?.dials ?? {};
        if (!algorithm || !(migrating || isStopped(cluster.ring?.keeper ?? 0))) return false;
        return usesModulo(cluster)
            ? algorithm !== 'remainder'
            : algorithm !== 'ring' || Number(points) !== cluster.ring?.now?.points;
    });
    const keysBefore = $derived(listKeys(cluster.keysBefore));
    const loads = $derived(keysPerServer(cluster, unlistedKeyCounts(s, cluster)));
    const total = $derived([...loads.values()].reduce((sum, count) => sum + count, 0));
    // Earlier counts can be derived only if every key is known and has one replica.
    const showsBefore = $derived(moved > 0 && total === keys.length && keysBefore.length > 0);
    const rows = $derived(
        cluster.members.map((node) => {
            const count = loads.get(node) ?? 0;
            return {
                node,
                count,
                before: showsBefore ? keysBefore.filter((key) => key.holders[0] === node).length : count,
                kept: showsBefore ? keys.filter((key) => key.from === node && key.to === node).length : 0,
            };
        }),
    );
    const showsBins = $derived(!!attempt && usesModulo(cluster));

    const box = $derived({
        x: narrow ? 0 : width * 0.03,
        y: 2,
        w: width * (narrow || tall ? 0.6 : 0.5),
        h: height - (tall ? 32 : 4),
    });
    // The summary does not fit inside a small ring.
    const summaryAside = $derived(!showsBins && box.h < font * 17 && box.w > box.h + font * 18);
    const summary = $derived({
        x: box.x + (summaryAside ? font * 4.5 : box.w / 2),
        y: showsBins ? font * 3.2 : box.y + box.h / 2,
    });
    const pitch = $derived(Math.min(tall ? 72 : 62, (height - 8) / rows.length));
    const r = $derived(Math.min(pitch * 0.42, narrow ? 17 : 24));
    const left = $derived(box.x + box.w + 2 * r + (narrow ? 12 : 40));
    const longest = $derived(Math.min(320, width - left - 20));
    const fullBar = $derived(
        Math.max(1, (2 * total) / rows.length, ...rows.flatMap(({ count, before }) => [count, before])),
    );
    const barLength = (count: number): number => (longest * count) / fullBar;
    const rowY = (row: number): number => height / 2 + (row + 0.5 - rows.length / 2) * pitch;

    function markerPosition(bead: Bead): Point {
        if (bead.at === 'moves')
            return showsBins
                ? { x: summary.x - font * 8.5, y: font * 1.4 }
                : { x: summary.x, y: summary.y + font * 3.8 };
        const fullest = rows.findIndex(({ count }) => count === Math.max(...loads.values()));
        const departed = Math.max(0, cluster.members.indexOf(bead.node));
        const row = { coordinator: 0, departed }[bead.at] ?? fullest;
        return { x: left - 2 * r - 14, y: rowY(row) - r * 0.8 };
    }

    /** Returns the delay that all of a server's links have in common. */
    function linkDelay(node: number): number {
        const peers = cluster.members.filter((peer) => peer !== node);
        return network && peers.length > 0
            ? Math.min(...peers.map((peer) => linkState(network, node, peer).delayNs))
            : 0;
    }

    const title = $derived.by(() => {
        const name = describeAlgorithm(cluster).title;
        if (!isChangePending) return name;
        return narrow ? 'Change pending' : `${name} (change pending)`;
    });
    const status = $derived.by(() => {
        const via = cutOff.length > 0 ? ` via ${nameOf(entry)}` : '';
        if (lost > 0 && narrow) return `${lost}${migrating ? '+' : ''} unavailable`;
        if (lost > 0) return `${migrating ? 'at least ' : ''}${lost} unavailable${via}`;
        if (migrating) return 'handoff in progress';
        if (keysPerDot > 1) return `1 dot per ${keysPerDot} keys`;
        return narrow ? '' : describeAlgorithm(cluster).short;
    });
    const footnote = $derived.by(() => {
        if (!example && moved > 0 && showsBins) return 'Solid keys have moved, and have the color of their old server.';
        if (!example) return moved > 0 ? 'Solid keys have moved. Faded keys have not.' : '';
        const remainder = usesModulo(cluster) ? ` (remainder ${example.hash % members.length})` : '';
        return `${example.name} hashes to ${grouped(example.hash)}${remainder} and is stored on ${nameOf(example.owner)}.`;
    });
</script>

{#if showsBins}
    <Bins
        {cluster}
        keys={dots}
        box={{ ...box, y: font * 6, h: box.h - font * 6.4 }}
        {font}
        places={rows.length}
        marksMoves={moved > 0}
        example={example?.name ?? ''}
        showsOrigins={moved > 0}
        minCapacity={dots.length * 0.3}
        {isDown}
    />
{:else if hasRing(placementAlgorithm(cluster))}
    <Ring
        state={s}
        {cluster}
        keys={dots}
        {box}
        {font}
        showsOwners
        marksMoves={moved > 0}
        example={example?.name}
        fetched={undefined}
        {isDown}
        {nameOf}
    />
{/if}
<g transform="translate({summary.x} {summary.y})" font-size={font} text-anchor="middle">
    <text class="strong" y={-font * 1.4}>{title}</text>
    <text class="halo" class:note={moved > 0} y={font * 0.4} font-size={font * (tall ? 1.4 : 1)}
        >{moved > 0 ? `${moved} of ${keysBefore.length || keys.length} keys moved` : many(keys.length, 'key')}</text
    >
    <text class="halo {lost > 0 ? 'bad' : 'soft'}" y={font * 2}>{status}</text>
</g>
{#if tall}<text x={summary.x} y={height - 12} font-size="15" text-anchor="middle">{footnote}</text>{/if}
{#each rows as { node, count, before, kept }, i (node)}
    {@const y = rowY(i)}
    {@const fault = processLabel(s.nodes[node])}
    {@const bar = { x: left, y: y + 2, height: pitch / 4 }}
    <Disc x={left - r - 10} {y} {r} {node} name={nameOf(node)} life={s.nodes[node]?.life} />
    <text class:bad={fault} x={left} y={y - 5} font-size={font}>
        {fault ? `${fault}, ` : ''}{members.includes(node) || count + before > 0 ? many(count, 'key') : 'not a member'}
        {#if before !== count && !fault}<tspan class="soft">(was {before})</tspan>{/if}
    </text>
    {#if linkDelay(node) > (sandbox ? slowLinkNs : 0) && pitch > 56}<text
            class="bad"
            x={left}
            y={y + pitch / 4 + 17}
            font-size="13">links +{duration(linkDelay(node))}</text
        >{/if}
    <g style:fill={serverColor(cluster, node)}>
        <rect class="stayed" {...bar} width={barLength(kept)} />
        <rect {...bar} x={left + barLength(kept)} width={barLength(count - kept)} />
    </g>
    {#if count < before}<rect class="before" {...bar} width={barLength(before)} />{/if}
{/each}
{#if tall && total > 0 && members.length > 0}
    {@const x = left + barLength(total / members.length)}
    <path
        class="pointer"
        d={rows.map(({ node }, i) => (members.includes(node) ? `M${x} ${rowY(i)}v${pitch / 4 + 5}` : '')).join('')}
    />
    <text class="note" x={Math.min(x, width - 62)} y={rowY(rows.length - 0.25)} font-size="15" text-anchor="middle"
        >even share: {Math.round(total / members.length)}</text
    >
{/if}
<Markers {beads} {width} {height} spotOf={markerPosition} {onbead} />
