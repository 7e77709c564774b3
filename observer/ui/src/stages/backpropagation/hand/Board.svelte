<!-- The network and one weight's chain rule, beside the decision boundary and the losses. -->
<script lang="ts">
    import { untrack } from 'svelte';
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { usePlay } from '../../../hand/play.svelte';
    import Drawing from '../../shared/sketch/Drawing.svelte';
    import { Sketch } from '../../shared/sketch/sketch';
    import { Activation, Data } from '../../../wire/gen/backpropagation_pb';
    import ChainRule from './ChainRule.svelte';
    import { drawData, drawLosses } from './figures';
    import type { State, Workbench } from './history';
    import {
        explainedNeuron,
        isTraining,
        netOf,
        nextMistake,
        nextPoint,
        pick,
        reset,
        setRate,
        stepBack,
        train,
        updateOnPoint,
        whyNoPoint,
        whyWait,
    } from './moves';
    import Neurons from './Neurons.svelte';

    let { s: latest }: BoardProps<Workbench> = $props();

    /* Updates can arrive faster than they can be drawn, so training is sampled 25 times per second. */
    let sampled = $state.raw<State>();
    const training = $derived(isTraining(latest));
    const s = $derived(sampled ?? latest);
    $effect(() => {
        if (!training) return;
        sampled = untrack(() => latest);
        const timer = setInterval(() => (sampled = latest), 40);
        return () => {
            clearInterval(timer);
            sampled = undefined;
        };
    });

    const dataSets = [
        ['Moons', Data.MOONS, 'set n1 data=moons noise=0.3'],
        ['Circles', Data.CIRCLES, 'set n1 data=circles noise=0.1'],
        ['XOR', Data.XOR, 'set n1 data=xor noise=0.25'],
    ] as const;
    const activations = [
        ['tanh', Activation.TANH, 'set n1 activation=tanh'],
        ['ReLU', Activation.RELU, 'set n1 activation=relu'],
        ['Linear', Activation.LINEAR, 'set n1 activation=linear'],
    ] as const;
    const rates = [0.03, 0.3, 0.7, 1, 3, 30].map((rate) => [String(rate), rate, setRate(rate)] as const);

    const { play } = usePlay();
    let width = $state(0);
    const net = $derived(netOf(s));
    const explained = $derived(net && explainedNeuron(net, s.stage));
    const wait = $derived(whyWait(s));
    const settings = $derived([
        { name: 'Data', choices: dataSets, current: net?.data },
        { name: 'Activation', choices: activations, current: net?.activation },
        { name: 'Learning rate', choices: rates, current: net?.rate },
    ]);
    // A figure is drawn again only when its own part of the state changes.
    const { stage } = $derived(s);
    const { measurements } = $derived(stage);
    const plane = $derived.by(() => {
        if (!net || width === 0) return undefined;
        const sketch = new Sketch(width, width / 1.5, new Set());
        return { sketch, points: drawData(sketch, net, stage) };
    });
    const losses = $derived.by(() => {
        const sketch = new Sketch(width, 200, new Set());
        drawLosses(sketch, measurements);
        return sketch;
    });

    function pickPoint(index: number): void {
        const reason = play.locked || wait;
        if (reason) play.notice = reason;
        else play.make(pick(index));
    }
</script>

<div class="workbench">
    <div class="choices-row">
        {#each settings as { name, choices, current } (name)}
            <div>
                <small>{name}</small>
                <span class="seg">
                    {#each choices as [text, value, move] (text)}
                        <MoveButton {move} why={wait} pressed={value === current} label="{name} {text}"
                            >{text}</MoveButton
                        >
                    {/each}
                </span>
            </div>
        {/each}
    </div>
    <div class="network-side">
        {#if net?.sizes.length}<Neurons {s} {net} />{/if}
        <div class="move-row">
            <MoveButton move={nextPoint} why={wait} class={s.stage.picked ? '' : 'pri'}>Next point</MoveButton>
            <MoveButton move={nextMistake} why={wait || (!nextMistake(s) && 'Every filled point is labeled correctly.')}
                >Next mistake</MoveButton
            >
            <MoveButton move={stepBack} why={whyNoPoint(s) || (!stepBack(s) && 'The backward pass is complete.')}
                >Back one layer</MoveButton
            >
            <MoveButton move={updateOnPoint} why={whyNoPoint(s)}>Update on this point</MoveButton>
        </div>
        <section class="open-weight" aria-label="Chain rule">
            {#if net && explained}
                <ChainRule {s} {net} weight={explained} />
            {:else}
                <small>
                    {s.stage.picked ? 'Click' : 'Pick a point, and then click'} a neuron or a line to open a weight’s chain
                    rule. Thick lines are large weights, and dashed lines are negative ones. Each tile is green where its
                    neuron’s weighted sum is positive.
                </small>
            {/if}
        </section>
    </div>
    <div class="data-side" bind:clientWidth={width}>
        {#if plane}
            <div class="plane" role="img" aria-label="The points and the decision boundary">
                <Drawing sketch={plane.sketch} beads={[]} term="" onbead={() => undefined} />
                <!-- The keyboard reaches the same points through "Next point". -->
                <svg {width} height={plane.sketch.height}>
                    {#each plane.points as { x, y }, i (i)}
                        <circle cx={x} cy={y} r="8" role="presentation" onclick={() => pickPoint(i)} />
                    {/each}
                </svg>
            </div>
            <Drawing sketch={losses} beads={[]} term="" onbead={() => undefined} />
        {/if}
        <small>Updates on all {net?.labels.length} filled points</small>
        <div class="move-row">
            <MoveButton move={train(1)} why={wait}>Train once</MoveButton>
            <MoveButton move={train(100)} why={wait} label="Train for 100 updates">100</MoveButton>
            <MoveButton move={train(1000)} why={wait} label="Train for 1000 updates">1000</MoveButton>
            <MoveButton move={reset} class="quiet">Reset weights</MoveButton>
        </div>
    </div>
</div>

<style>
    .workbench {
        display: grid;
        grid-template: auto minmax(0, 1fr) / minmax(0, 3fr) minmax(0, 2fr);
        gap: 12px 20px;
        height: 100%;
    }
    .choices-row,
    .move-row {
        display: flex;
        flex-wrap: wrap;
        gap: 6px;
    }
    .choices-row {
        grid-column: 1 / -1;
        align-items: end;
        justify-content: space-between;
    }
    .choices-row small {
        display: block;
    }
    .network-side,
    .data-side {
        display: flex;
        flex-direction: column;
        gap: 6px;
    }
    .data-side > :global(*) {
        flex: none;
    }
    .open-weight {
        min-height: 140px;
        padding-top: 6px;
        border-top: 1px solid var(--line);
    }
    .plane {
        position: relative;
        display: flex;
    }
    .plane > svg {
        position: absolute;
    }
    circle {
        fill: transparent;
        cursor: pointer;
    }
    circle:hover {
        stroke: var(--ink-2);
    }
    @container board (max-width: 720px) {
        .workbench {
            grid-template: none / minmax(0, 1fr);
            height: auto;
        }
    }
</style>
