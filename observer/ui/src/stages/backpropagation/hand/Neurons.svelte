<!-- The network. Its layers can be resized, and a click on a neuron or a line opens a weight. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { usePlay } from '../../../hand/play.svelte';
    import Drawing from '../../shared/sketch/Drawing.svelte';
    import { Sketch } from '../../shared/sketch/sketch';
    import type { Net } from '../backpropagation';
    import { edgesOf } from '../network';
    import { drawNeurons, edgeEnds, neuronPosition } from './figures';
    import type { State } from './history';
    import { open, setHidden, whyNoPoint, whyWait, type Weight } from './moves';

    let { s, net }: { s: State; net: Net } = $props();

    const [mostLayers, mostNeurons] = [3, 6];
    const { play } = usePlay();
    let width = $state(0);
    let height = $state(0);
    /* Training changes only the weights, so the click targets depend on the sizes alone. */
    const sizes = $derived(net.sizes);
    const area = $derived({ width, height });
    const hidden = $derived(sizes.slice(1, -1));
    const sketch = $derived.by(() => {
        const drawn = new Sketch(width, height, new Set());
        if (width > 0) drawNeurons(drawn, net, s.stage);
        return drawn;
    });

    function openLine(weight: Weight): void {
        const reason = play.locked || whyNoPoint(s);
        if (reason) play.notice = reason;
        else play.make(open(weight));
    }
</script>

<div class="layer-heads" style:--layers={net.sizes.length}>
    <span class="seg">
        <MoveButton
            move={setHidden(hidden.slice(0, -1))}
            why={whyWait(s) || (hidden.length <= 1 && 'One hidden layer must remain.')}
            label="Remove a layer">−</MoveButton
        >
        <MoveButton
            move={setHidden([...hidden, 2])}
            why={whyWait(s) || (hidden.length >= mostLayers && `The picture has room for ${mostLayers} hidden layers.`)}
            label="Add a layer">+</MoveButton
        >
    </span>
    <small>Depth</small>
    {#each hidden as size, i (i)}
        <span class="seg">
            <MoveButton
                move={setHidden(hidden.with(i, size - 1))}
                why={whyWait(s) || (size <= 1 && 'A layer needs a neuron.')}
                label="Remove a neuron from layer {i + 1}">−</MoveButton
            >
            <MoveButton
                move={setHidden(hidden.with(i, size + 1))}
                why={whyWait(s) ||
                    (size >= mostNeurons && `The picture has room for ${mostNeurons} neurons in a layer.`)}
                label="Add a neuron to layer {i + 1}">+</MoveButton
            >
        </span>
        <small>Layer {i + 1}</small>
    {/each}
    <span></span>
    <small>P(green)</small>
</div>
<div class="wiring" bind:clientWidth={width} bind:clientHeight={height}>
    <div aria-hidden="true"><Drawing {sketch} beads={[]} term="" onbead={() => undefined} /></div>
    <!-- The keyboard reaches the same weights through the neurons' buttons. -->
    <svg {width} {height} aria-hidden="true">
        {#each edgesOf(sizes) as edge (edge.at)}
            {@const [from, to] = edgeEnds(area, { sizes }, edge)}
            <line x1={from.x} y1={from.y} x2={to.x} y2={to.y} role="presentation" onclick={() => openLine(edge)} />
        {/each}
    </svg>
    {#each sizes.slice(1) as size, i (i)}
        {#each Array(size).keys() as to (to)}
            {@const { x, y } = neuronPosition(area, { sizes }, i + 1, to)}
            <span style:left="{x}px" style:top="{y}px">
                <MoveButton class="ev" move={open({ layer: i + 1, to, from: 0 })} why={whyNoPoint(s)}>
                    <span class="sr">Open neuron {to + 1} of layer {i + 1}</span>
                </MoveButton>
            </span>
        {/each}
    {/each}
</div>

<style>
    .layer-heads {
        display: grid;
        grid-auto-flow: column;
        grid-template: auto auto / repeat(var(--layers), minmax(0, 1fr));
        justify-items: center;
    }
    .seg > :global(.b.b) {
        width: 32px;
        min-width: 0;
        padding: 0;
    }
    .wiring {
        position: relative;
        flex: 1;
        min-height: 326px;
    }
    .wiring > * {
        position: absolute;
    }
    line {
        stroke: transparent;
        stroke-width: 9;
        cursor: pointer;
    }
    line:hover {
        stroke: color-mix(in srgb, var(--k-request) 30%, transparent);
    }
    .wiring > span:hover {
        outline: 1px solid var(--edge);
    }
    .wiring > span {
        display: flex;
        translate: -50% -50%;
    }
    .wiring > span > :global(.b.b.b.b.ev) {
        width: 40px;
        min-width: 0;
        height: 40px;
        min-height: 0;
        padding: 0;
        border-color: transparent;
        background: none;
    }
</style>
