<!-- The open weight: the factors of its gradient for the picked point, and the buttons that edit it. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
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
    const shown = (value: number | undefined): string => (value === undefined ? '?' : short(value));
    const term = (next: number): string =>
        `${shown(net.weights[weightIndex(net.sizes, { layer: layer + 1, to: next, from: to })])} × ${shown(net.blame[layer + 1]?.[next])}`;
    const terms = $derived([...Array(net.sizes[layer + 1] ?? 0).keys()].map(term));
    const signed = (amount: number): string => `${amount < 0 ? '−' : '+'}${Math.abs(amount)}`;
</script>

<div class="weight-row">
    <span class="seg">
        {#each inputs as input (input)}
            <MoveButton move={open({ layer, to, from: input })} why={whyNoPoint(s)} pressed={input === from}
                >{input < 0 ? 'bias' : `w${input + 1}`}</MoveButton
            >
        {/each}
    </span>
    <b>= {shown(net.weights[index])}</b>
    <span class="seg">
        {#each [-1, -0.1, 0.1, 1] as amount (amount)}
            <MoveButton move={edit(weight, amount)} why={whyNoPoint(s)}>{signed(amount)}</MoveButton>
        {/each}
    </span>
</div>
<p>
    {#if terms.length === 0}
        δ = prediction <b>{shown(output)}</b> − label <b>{net.label}</b>
    {:else}
        δ = sum of next weight × next δ <b>({terms.join(' + ')})</b> × activation slope
        <b>{shown(output === undefined ? output : steepness(net.activation, output))}</b>
    {/if}
    = <b class="found">{shown(signal)}</b>
</p>
<p>
    gradient = δ <b>{shown(signal)}</b> × input <b>{shown(from < 0 ? 1 : net.values[layer - 1]?.[from])}</b> =
    <b class="found">{shown(gradient)}</b>
    {#if gradient === undefined}<small>The backward pass has not reached this weight yet.</small>{/if}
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
        margin: 4px 0 0;
        color: var(--ink-2);
        font-size: 14px;
    }
    b {
        color: var(--ink);
        font-variant-numeric: tabular-nums;
    }
    .found {
        color: var(--brass);
    }
</style>
