<!-- Draws one cluster, with its replicas and their values, two clients, any network partition, and the current
     messages. -->
<script lang="ts">
    import { isDead } from '../../model/processes';
    import { linkState, partitionStatusLabel, processLabel, type ClusterState } from '../shared/cluster';
    import { progress, type Trip } from '../shared/flights';
    import { distance, pointBetween, textWidth } from '../shared/geometry';
    import { fitText } from '../shared/labels';
    import { isCut } from '../shared/links';
    import Link from '../shared/Link.svelte';
    import Message from '../shared/Message.svelte';
    import { clientNodes, replicaValue, type Cap, type Store, type ClientRequest } from './cap';
    import { linkBetween, type Box, type Layout } from './layout';
    import { valueColor, lastRequest, visibleMessages, lastUsedReplica, describeResult } from './scene';

    interface Props {
        state: Cap;
        at: number;
        store: Store;
        layout: Layout;
        nameOf: (node: number) => string;
        cluster?: ClusterState | undefined; // Set in the live view, which labels stopped nodes itself.
        title?: string;
        // The messages at the end of the replay, used to look up arrival times.
        known?: readonly Trip[] | undefined;
        writesOnly?: boolean; // Show each client's last write instead of its last request.
        since?: number; // Hide client requests that began before this time.
        lowerOnly?: boolean; // If true, the replicas on the majority side and their client are hidden.
        identified?: boolean; // Include node names in the labels, for the live view.
        versions?: boolean; // Show each value's version number.
        suffix?: string; // Distinguishes the subjects of this cluster from those of the first one.
        quiet?: boolean; // Hide all messages.
    }

    let {
        state: s,
        at,
        store,
        layout,
        nameOf,
        cluster,
        title = '',
        known,
        writesOnly = false,
        since = 0,
        lowerOnly = false,
        identified = false,
        versions = false,
        suffix = '',
        quiet = false,
    }: Props = $props();
    const k = $derived(layout.scale);
    const clients = $derived(clientNodes(s).slice(0, 2));
    const replicas = $derived([...layout.replicas]);
    const isSplit = $derived(
        layout.lower.length > 0 && layout.upper.every((a) => layout.lower.every((b) => isCut(s.cuts, a, b))),
    );
    const links = $derived(
        replicas.flatMap(([a, boxA], i) =>
            replicas.slice(i + 1).map(([b, boxB]) => ({
                ...linkBetween(boxA, boxB),
                a,
                b,
                cut: isCut(s.cuts, a, b),
                across: boxA.y !== boxB.y,
            })),
        ),
    );

    function isDegraded(a: number, b: number): boolean {
        const link = cluster && linkState(cluster, a, b);
        return !!link && (link.cut || link.delayNs > 0 || link.loss > 0);
    }

    const hasBadge = (node: number): boolean =>
        !!cluster && !!(processLabel(cluster.processes[node]) || partitionStatusLabel(cluster, node, nameOf));

    function displayedRequest(client: number): ClientRequest | undefined {
        if (since === 0) return lastRequest(s, store, client, writesOnly);
        return s.requests.findLast(
            (t) => t.client === client && t.startedAt >= since && store.members.includes(t.replica),
        );
    }

    /** Returns the box at `node`'s end of a message arrow. A client's box is aligned with the replica `other`, so that
     * the arrow is vertical. */
    function endpointBox(node: number, other: number): Box | undefined {
        const bar = layout.clients[clients.indexOf(node)];
        return bar ? { ...bar, x: layout.replicas.get(other)?.x ?? bar.x } : layout.replicas.get(node);
    }

    const messages = $derived(
        (quiet ? [] : visibleMessages(s, store, at, known)).flatMap((flight, i, all) => {
            const [a, b] = [endpointBox(flight.from, flight.to), endpointBox(flight.to, flight.from)];
            if (!a || !b) return [];
            const line = linkBetween(a, b);
            const stalled = !!cluster && !flight.ended && s.processes[flight.to]?.life !== 'running';
            // Show the label only if it leaves room for the arrowhead, or for the cross that marks a lost message.
            const extent = a.y === b.y ? textWidth(flight.label, 12 * k) + 12 : 12 * k + 8;
            const fits = distance(line.from, line.to) * (flight.lost ? 0.5 : 1) > extent + (flight.lost ? 20 : 12);
            const color = flight.failed
                ? 'var(--fault)'
                : flight.value
                  ? valueColor(s, flight.value)
                  : 'var(--k-request)';
            // When a broadcast's arrows are close together, label only the last one, because the labels would overlap.
            const isTight =
                flight.kind === 'query' && !flight.reply
                    ? layout.lower.includes(flight.from)
                    : flight.lost && layout.width < 420;
            const isDuplicate =
                isTight && all.slice(i + 1).some((f) => f.label === flight.label && f.from === flight.from);
            // Omit the label of a lost query in a narrow column, because it would cover the arrow.
            const hidesArrow = flight.lost && flight.kind === 'query' && layout.width < 300;
            // A replica's fault badge hangs below it, where the label of a vertical arrow would be.
            const isCovered = a.x === b.x && hasBadge(a.y < b.y ? flight.from : flight.to);
            return [
                {
                    flight,
                    line,
                    stalled,
                    color,
                    label: fits && !isDuplicate && !hidesArrow && !isCovered ? fitText(120, 12, flight.label) : '',
                },
            ];
        }),
    );
</script>

{#snippet outline(node: number, box: Box, radius: number)}
    <rect
        data-anchor={node}
        x={box.x - box.width / 2}
        y={box.y - box.height / 2}
        width={box.width}
        height={box.height}
        rx={radius}
    />
{/snippet}

<g class="cluster" text-anchor="middle">
    <text class="strong" data-subject="title{suffix}" x={layout.x} y={layout.title} font-size={14 * k}>{title}</text>
    {#each links as { from, to, a, b, cut, across }, i (i)}
        {#if !cut && isDegraded(a, b)}
            {@const { x, y } = pointBetween(from, to, 0.5)}
            <Link
                {a}
                {b}
                {from}
                {to}
                {cluster}
                labelAt={across ? { x: x + Math.sign(x - layout.x) * 62, y: y + 10 } : { x, y: y - 22 }}
            />
        {:else}<path class="link" class:cut data-link="{a} {b}" d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />{/if}
        {#if cut && !(isSplit && across)}
            {@const middle = pointBetween(from, to, 0.5)}
            {@const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI}
            <path
                class="partition"
                transform={`translate(${middle.x} ${middle.y}) rotate(${angle})`}
                d={replicas.length > 3 ? 'M0 -5V5' : `M0 ${-24 * k}V${24 * k}`}
            />
        {/if}
    {/each}
    {#if isSplit}
        {@const half = Math.min(layout.width / 2 - 5 - 15 * (k - 1), 220 * k)}
        <path class="partition" data-subject="partition" d={`M${layout.x - half} ${layout.partition}h${2 * half}`} />
        <text class="bad" x={layout.x - half} y={layout.partition + 16 * k} font-size={12 * k} text-anchor="start"
            >partition</text
        >
    {/if}
    {#each clients.slice(lowerOnly ? 1 : 0) as client (client)}
        {@const box = layout.clients[clients.indexOf(client)] ?? layout.clients[0]}
        {@const request = displayedRequest(client)}
        {@const result = request && describeResult(s, store, request)}
        {@const server = lastUsedReplica(s, store, client) ?? 0}
        {@const replica = layout.replicas.get(server)}
        {#if replica && isDegraded(client, server)}
            {@const line = linkBetween({ ...box, x: replica.x }, replica)}
            {@const isRight = replica.x > layout.x}
            <Link
                a={client}
                b={server}
                {...line}
                {cluster}
                labelAt={{
                    x: replica.x + (isRight ? -40 : 40),
                    y: (line.from.y + line.to.y) / 2,
                    anchor: isRight ? 'end' : 'start',
                }}
            />
        {:else if replica}<path class="link" d={`M${replica.x} ${box.y}V${replica.y}`} />{/if}
        <g data-subject="{client === clients[0] ? 'alice' : 'bob'}{suffix}" class="client" class:failed={result?.bad}>
            {@render outline(client, box, box.height / 2)}
            <text x={box.x} y={box.y + 4.7 * k} font-size={13.5 * k}
                ><tspan class="strong"
                    >{identified ? `${nameOf(client)}, ` : ''}{identified && s.clientNames[client] === nameOf(client)
                        ? 'client'
                        : s.clientNames[client]}</tspan
                >
                <tspan class:bad={result?.bad}>{result?.text}</tspan></text
            >
        </g>
    {/each}
    {#each replicas.filter(([node]) => !lowerOnly || layout.lower.includes(node)) as [node, box] (node)}
        {@const value = replicaValue(s, node)}
        {@const life = s.processes[node]?.life}
        {@const name =
            store.primary === node
                ? `Primary${box.width < 60 ? '' : ` ${nameOf(node)}`}`
                : box.width < 60
                  ? nameOf(node)
                  : `Replica ${nameOf(node)}`}
        <g
            class="replica"
            class:down={isDead(life) || life === 'paused'}
            style:--hue={valueColor(s, value)}
            data-node={nameOf(node)}
            data-subject={node === store.members[1] ? 'replicas replica-b' : 'replicas'}
        >
            {@render outline(node, box, 6 * k)}
            <text x={box.x} y={box.y - 5 * k} font-size={12 * k}
                >{identified
                    ? `${nameOf(node)}${store.primary === node && box.width >= 60 ? ', primary' : ''}`
                    : cluster
                      ? name
                      : isDead(life)
                        ? 'crashed'
                        : life === 'paused'
                          ? 'paused'
                          : name}</text
            >
            <text class="value" x={box.x} y={box.y + 13 * k} font-size={18 * k}
                >{value.length > 7 ? `${value.slice(0, 6)}…` : value}{#if versions && value}<tspan
                        dx={3 * k}
                        font-size={12 * k}>v{s.versions[node]?.[s.key]}</tspan
                    >{/if}</text
            >
        </g>
        {#if !cluster && life === 'running' && s.leaders.includes(node)}
            {@const isLower = layout.lower.includes(node)}
            <text
                x={isLower ? box.x + box.width / 2 + 8 : box.x + Math.sign(layout.x - box.x) * 30 * k}
                y={isLower ? box.y + 4 * k : box.y - box.height / 2 - 4 * k}
                font-size={Math.max(12, 10 * k)}
                text-anchor={isLower ? 'start' : 'middle'}>{s.leaders.at(-1) === node ? 'leader' : 'old leader'}</text
            >
        {/if}
    {/each}
    {#each messages as { flight, line, stalled, color, label } (`${flight.send} ${flight.to}`)}
        <Message
            {...line}
            progress={Math.min(cluster && !flight.ended ? 0.75 : 1, progress(flight, at, known ?? s.flights))}
            arrivedNs={flight.lost ? 0 : flight.ended}
            dashed={stalled}
            lost={flight.lost}
            {label}
            {color}
            fontSize={12 * k}
            labelAt={flight.lost ? 0.24 : 0.5}
        />
    {/each}
</g>

<style>
    .cluster .strong {
        fill: var(--ink);
        font-weight: 500;
    }
    .cluster .bad {
        fill: var(--fault);
        font-weight: 500;
    }
    .link {
        stroke: var(--edge);
        stroke-width: 1.4;
    }
    .link.cut {
        stroke: var(--edge);
        stroke-dasharray: 2 5;
    }
    .partition {
        stroke: var(--fault);
        stroke-width: 2.5;
        stroke-dasharray: 9 5;
    }
    .client rect {
        fill: var(--bg-3);
        stroke: var(--line-2);
    }
    .client.failed rect {
        fill: var(--fault-bg);
        stroke: var(--fault);
    }
    .replica rect {
        fill: color-mix(in srgb, var(--hue) 14%, var(--bg-1));
        stroke: var(--hue);
        stroke-width: 2;
    }
    .replica.down rect {
        fill: var(--fault-bg);
        stroke: var(--fault);
        stroke-dasharray: 5 4;
    }
    .replica .value {
        fill: var(--hue);
        font-weight: 500;
    }
</style>
