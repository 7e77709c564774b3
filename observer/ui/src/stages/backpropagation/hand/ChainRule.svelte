<!-- A neuron's error signal for the picked point, the gradient of its open weight, and the buttons that edit it. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { formatFixed } from '../../shared/sketch/sketch';
    import type { Net } from '../backpropagation';
    import { short, steepness, weightIndex } from '../network';
    import type { State } from './history';
    import { edit, open, whyNoPoint, type Weight } from './moves';

    let { s, net, weight }: { s: State; net: Net; weight: Weight } = $props();

    const { layer, to, from } = $derived(weight);
    const index = $derived(weightIndex(net.sizes, weight));
    const inputs = $derived([...Array(net.sizes[layer - 1]).keys(), -1]);
    const signal = $derived(net.blame[layer]?.[to]);
    const output = $derived(net.values[layer]?.[to]);
    const gradient = $derived(layer >= s.stage.reached ? s.stage.gradients[index] : undefined);
    /* With two digits, a slope of 0.996 would look as if multiplying by 1 changed a number. */
    function shown(value: number | undefined): string {
        if (value === undefined) return '?';
        return Math.abs(value) >= 0.1 && Math.abs(value) < 10 ? formatFixed(value, 3) : short(value);
    }
    const terms = $derived(
        [...Array(net.sizes[layer + 1] ?? 0).keys()].map((next) => [
            net.weights[weightIndex(net.sizes, { layer: layer + 1, to: next, from: to })],
            net.blame[layer + 1]?.[next],
        ]),
    );
    const incoming = $derived(
        signal === undefined ? signal : terms.reduce((sum, [w = 0, next = 0]) => sum + w * next, 0),
    );
    const name = (input: number): string => (input < 0 ? 'bias' : `w${input + 1}`);
    const signed = (amount: number): string => `${amount < 0 ? '−' : '+'}${Math.abs(amount)}`;
</script>

<div class="weight-row">
    <span class="seg">
        {#each inputs as input (input)}
            <MoveButton move={open({ layer, to, from: input })} why={whyNoPoint(s)} pressed={input === net.push?.from}
                >{name(input)}</MoveButton
            >
        {/each}
    </span>
    {#if net.push}
        <b>{name(from)} = {shown(net.weights[index])}</b>
        <span class="seg">
            {#each [-1, -0.1, 0.1, 1] as amount (amount)}
                <MoveButton move={edit(weight, amount)} why={whyNoPoint(s)}>{signed(amount)}</MoveButton>
            {/each}
        </span>
    {:else}<small>Open a weight of the blue neuron, or click any line.</small>{/if}
</div>
<p>
    {#if terms.length === 0}
        <span>δ = prediction − label</span><b>{shown(output)} − {net.label} ≈ <i>{shown(signal)}</i></b>
    {:else}
        <span>incoming = Σ weight × next δ</span>
        <b>{terms.map((factors) => `(${factors.map(shown).join(' × ')})`).join(' + ')} ≈ {shown(incoming)}</b>
        <span>δ = incoming × activation’s slope</span>
        <b
            >{shown(incoming)} × {shown(output === undefined ? output : steepness(net.activation, output))} ≈
            <i>{shown(signal)}</i></b
        >
    {/if}
    <span>gradient of {name(from)} = δ × input</span>
    {#if gradient === undefined}<span>Press “Back one layer” to continue.</span>
    {:else}<b>{shown(signal)} × {shown(from < 0 ? 1 : net.values[layer - 1]?.[from])} ≈ <i>{shown(gradient)}</i></b
        >{/if}
</p>

<style>
    .weight-row {
        display: flex;
        flex-wrap: wrap;
        gap: 4px 8px;
        align-items: center;
    }
    .seg > :global(.b.b) {
        padding: 0 8px;
    }
    p {
        display: grid;
        grid-template-columns: fit-content(45%) 1fr;
        gap: 2px 14px;
        margin: 6px 0 0;
        color: var(--ink-2);
        font-size: 14px;
    }
    b {
        color: var(--ink);
        font-variant-numeric: tabular-nums;
    }
    i {
        font-style: normal;
        color: var(--brass);
    }
</style>
