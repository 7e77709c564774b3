<!-- The nodes on a circle. Faint arcs show who informed whom before the latest move. -->
<script module lang="ts">
    export const tools = ['Kill or restart', 'Inform', 'Sync'] as const;
    export type Tool = (typeof tools)[number];
</script>

<script lang="ts">
    import type { Move } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { isRunning } from '../../../hand/state';
    import { isDead } from '../../../model/processes';
    import type { Point } from '../../shared/geometry';
    import { partialArc } from '../layout';
    import { countExchanges, deliveryAt, hasStopped, nodesOf, type Epidemic } from './epidemic';
    import { hues } from './hues';
    import { exchange, pushTo, type State } from './moves';

    let { s, seen, tool }: { s: State; seen: State; tool: Tool } = $props();

    const size = 500;
    const conditions = ['uninformed', 'spreading', 'stopped', 'stale', 'down'] as const;
    const nodes = $derived(nodesOf(s.stage));
    const stopped = $derived(hasStopped(seen.stage) || countExchanges(seen.stage.run) > 0);
    const r = $derived(Math.min(28, 600 / Math.max(1, nodes.length)));
    const ring = $derived({ center: { x: size / 2, y: size / 2 }, r, small: true });
    const percent = (length: number): string => `${(100 * length) / size}%`;

    function placeOf(node: number): Point {
        const [angle, distance] = [(2 * Math.PI * nodes.indexOf(node)) / nodes.length, size / 2 - r];
        return { x: size / 2 + distance * Math.sin(angle), y: size / 2 - distance * Math.cos(angle) };
    }

    function conditionOf(node: number): (typeof conditions)[number] {
        const delivery = deliveryAt(seen.stage, node);
        if (!isRunning(seen, node)) return 'down';
        if (!delivery) return stopped ? 'stale' : 'uninformed';
        return delivery.retired ? 'stopped' : 'spreading';
    }

    function actionOn(node: number): [string, Move<Epidemic>] {
        if (isDead(s.cluster.processes[node]?.life)) return ['Restart', `restart n${node}`];
        if (tool === 'Kill or restart') return ['Kill', `kill n${node}`];
        return [tool, tool === 'Sync' ? exchange(node) : pushTo(node)];
    }
</script>

<div class="circle" style:--size={percent(2 * r)}>
    <svg viewBox="0 0 {size} {size}" aria-hidden="true">
        {#each nodes as node (node)}
            {@const { from, repaired, event = 0 } = deliveryAt(seen.stage, node) ?? {}}
            {#if from && event < (s.commands.at(-1)?.event ?? 0)}
                <path
                    stroke={repaired ? hues.repaired : hues.new}
                    d={partialArc(ring, placeOf(from), placeOf(node), 1).path}
                />
            {/if}
        {/each}
        <circle data-place="center" cx={size / 2} cy={size / 2} r="0.5" fill="none" />
    </svg>
    {#each nodes as node (node)}
        {@const { x, y } = placeOf(node)}
        {@const [verb, move] = actionOn(node)}
        <span
            data-place="n{node}"
            data-round
            data-condition={conditionOf(node)}
            style:--hue={deliveryAt(seen.stage, node)?.repaired ? hues.repaired : hues.new}
            style:left={percent(x)}
            style:top={percent(y)}
        >
            <MoveButton class="ev" {move} label="{verb} node {node}, which is {conditionOf(node)}">{node}</MoveButton>
        </span>
    {/each}
</div>
<p style:--hue={hues.new}>
    {#each conditions as condition (condition)}<small><i data-condition={condition}></i>{condition}</small>{/each}
    <small style:--hue={hues.repaired}><i data-condition="stopped"></i>repaired</small>
</p>

<style>
    .circle {
        position: relative;
        width: clamp(min(100%, 330px), 100dvh - 270px, 100%);
        margin: 0 auto;
    }
    svg {
        display: block;
    }
    path {
        fill: none;
        stroke-width: 1.5;
        opacity: 0.2;
    }
    [data-condition] {
        border: 1.6px solid var(--ink-2);
        border-radius: 50%;
        background: var(--bg-2);
        color: var(--ink);
    }
    [data-condition='spreading'] {
        border-color: var(--hue);
        background: var(--hue);
        color: var(--bg-2);
    }
    [data-condition='stopped'] {
        border-color: var(--hue);
        background: color-mix(in srgb, var(--hue) 35%, var(--bg-2));
    }
    [data-condition='stale'] {
        border-color: var(--fault);
        background: var(--fault-bg);
    }
    [data-condition='down'] {
        border: 1.6px dashed var(--fault);
        background: none;
        color: var(--fault);
    }
    span {
        position: absolute;
        width: var(--size);
        height: var(--size);
        translate: -50% -50%;
    }
    .circle > span > :global(.b.b.b.b.ev) {
        position: absolute;
        inset: min(-1px, 50% - 20px); /* A finger needs more room than a small node has. */
        min-width: 0;
        height: auto;
        min-height: 0;
        padding: 0;
        border: 0;
        border-radius: 50%;
        background: none;
        color: inherit;
    }
    p,
    small {
        display: flex;
        flex-wrap: wrap;
        gap: 4px;
        align-items: center;
        justify-content: space-evenly;
    }
    i {
        width: 13px;
        height: 13px;
    }
    @container board (max-width: 600px) {
        .circle {
            width: min(100%, 360px);
        }
    }
</style>
