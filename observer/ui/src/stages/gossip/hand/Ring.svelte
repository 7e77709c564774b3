<!-- The nodes on a circle. Solid arrows show who informed whom, and dashed ones show the latest move's duplicates. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { isRunning } from '../../../hand/state';
    import { processLabel } from '../../shared/cluster';
    import { deliveryAt, duplicates, nodesOf, pushTo, sentBy, spreaders, type State } from './spread';

    let { s }: { s: State } = $props();

    const nodes = $derived(nodesOf(s));
    const active = $derived(spreaders(s));
    const radius = $derived(Math.min(7, 115 / nodes.length)); // Lengths are percentages of the square.
    const fresh = $derived(duplicates(s) - duplicates(s.commands.at(-1)?.before ?? s));
    const wasted = $derived(fresh > 0 ? (s.stage.rumors.at(-1)?.duplicateRoutes.slice(-fresh) ?? []) : []);

    function stateOf(node: number): string {
        if (!isRunning(s, node)) return processLabel(s.cluster.processes[node]);
        if (!deliveryAt(s, node)) return '';
        return active.includes(node) ? `sent ${sentBy(s, node)}` : 'stopped';
    }

    function placeOf(node: number): [number, number] {
        const angle = (2 * Math.PI * nodes.indexOf(node)) / nodes.length;
        return [50 + 42 * Math.sin(angle), 50 - 42 * Math.cos(angle)];
    }

    /** The curve bends inward to clear other nodes, and to its right to keep the two directions apart. */
    function arrow(from: number, to: number): string {
        const [[x1, y1], [x2, y2]] = [placeOf(from), placeOf(to)];
        const [cx, cy] = [25 + (x1 + x2) / 4 - (y2 - y1) / 10, 25 + (y1 + y2) / 4 + (x2 - x1) / 10];
        const short = (radius + 1) / Math.hypot(x2 - cx, y2 - cy);
        return `M${x1} ${y1}Q${cx} ${cy} ${x2 + (cx - x2) * short} ${y2 + (cy - y2) * short}`;
    }
</script>

<div class="circle" style:--size="{2 * radius}cqw" style:--weight={radius / 7}>
    <svg viewBox="0 0 100 100" aria-hidden="true">
        <marker id="rumor-arrow" viewBox="0 0 10 10" refX="8" refY="5" markerWidth="5" markerHeight="5" orient="auto">
            <path d="M0 0L10 5L0 10z" fill="var(--ink-2)" />
        </marker>
        {#each wasted as { from, to }, i (i)}<path class="duplicate" d={arrow(from, to)} />{/each}
        {#each nodes as node (node)}
            {@const { from, repaired } = deliveryAt(s, node) ?? {}}
            {#if from}<path class="informs" class:repaired d={arrow(from, node)} />{/if}
        {/each}
    </svg>
    {#each nodes as node (node)}
        {@const [x, y] = placeOf(node)}
        {@const why =
            active.length === 0
                ? 'No node is spreading an update.'
                : active[0] === node && 'It is this node’s turn to send.'}
        <span
            class:knows={deliveryAt(s, node)}
            class:spreads={active.includes(node)}
            class:sends={active[0] === node}
            class:gone={!isRunning(s, node)}
            style:left="{x}%"
            style:top="{y}%"
        >
            <MoveButton class="ev" move={pushTo(node)} {why} label="Send to node {node}">{node}</MoveButton>
            <small class:sr={nodes.length > 16}>{stateOf(node)}</small>
        </span>
    {/each}
</div>

<style>
    .circle {
        position: relative;
        container-type: inline-size;
    }
    svg {
        display: block;
    }
    .informs,
    .duplicate {
        fill: none;
        marker-end: url(#rumor-arrow);
    }
    .informs {
        stroke: var(--k-data);
        stroke-width: calc(0.2px + 0.3px * var(--weight));
    }
    .repaired {
        stroke: var(--k-control);
        stroke-width: 0.8;
    }
    .duplicate {
        stroke: var(--edge);
        stroke-width: calc(0.3px * var(--weight));
        stroke-dasharray: 1 1;
    }
    span {
        --fill: var(--bg-2);
        --text: var(--ink);
        --edge-of-node: 2px solid var(--edge);
        position: absolute;
        display: flex;
        border-radius: 50%;
        translate: -50% -50%;
    }
    small {
        position: absolute;
        inset: 58% 0 auto;
        color: var(--text);
        font: 12px var(--cond);
        text-align: center;
        pointer-events: none;
    }
    .knows {
        --fill: color-mix(in srgb, var(--k-data) 25%, var(--bg-2));
        --edge-of-node: 4px double var(--k-data);
    }
    .spreads {
        --fill: var(--k-data);
        --text: var(--bg-2);
        --edge-of-node: 0;
    }
    .sends {
        box-shadow:
            0 0 0 3px var(--bg-1),
            0 0 0 6px var(--ink);
    }
    .gone {
        --fill: var(--fault-bg);
        --edge-of-node: 2px dashed var(--fault);
    }
    .circle > span > :global(.b.b.b.b.ev) {
        width: var(--size);
        min-width: 0;
        height: var(--size);
        min-height: 0;
        padding: 0 0 calc(var(--size) / 8);
        border: var(--edge-of-node);
        border-radius: 50%;
        background: var(--fill);
        color: var(--text);
        font-size: max(12px, var(--size) / 3.2);
    }
</style>
