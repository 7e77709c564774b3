<script lang="ts">
    import type { StageProps } from '../stage';
    import type { Backpropagation } from './backpropagation';
    import { activations, short } from './network';
    import NetworkFigure from './NetworkFigure.svelte';
    import Learning from './Learning.svelte';

    let { state: s, target, nameOf, onjump, onpick }: StageProps<Backpropagation> = $props();
    const nets = $derived(Object.values(s.nets).filter(n => n.sizes.length > 0).sort((a, b) => a.node - b.node));
    const net = $derived(nets.find(n => n.node === target) ?? nets[0]);
    const dataNames = ['moons', 'circles', 'spirals', 'xor', 'digits'];
    const percent = (v: number): string => (Number.isNaN(v) ? '' : `${(100 * v).toFixed(v > 0.995 ? 1 : 0)}% accuracy`);
</script>

{#if net}
    <div class="whose">
        <span class="seg" role="group" aria-label="Network">
            {#each nets as n (n.node)}<button type="button" class="b" aria-pressed={n.node === net.node} onclick={() => onpick(n.node)}>{nameOf(n.node)}</button>{/each}
        </span>
        <span>{net.sizes.join('–')}, {activations[net.activation]}, {dataNames[net.data]}{net.flaws.length > 0 ? `, injected bug: ${net.flaws.join(', ')}` : ''}</span>
        <span class="end mono">step {net.step}{net.untold > 0 ? ` (${net.untold} ${net.untold === 1 ? 'step' : 'steps'} not shown)` : ''}</span>
        <span class="mono">{percent(net.accuracy)}</span>
    </div>
    <div class="bp">
        <NetworkFigure {net} {onjump} />
        <Learning {net} />
    </div>
    <div class="legendrow"><ul class="legend">
        <li><svg width="34" height="10" aria-hidden="true"><path class="w" d="M0 5h34" /></svg>weight (thicker is larger)</li>
        <li><svg width="34" height="10" aria-hidden="true"><path class="w neg" d="M0 5h34" /></svg>negative</li>
        <li><svg width="34" height="10" aria-hidden="true"><path class="g" d="M0 5h34" /></svg>gradient</li>
        {#if net.values.length > 0}<li class="qq">A neuron shows its output once it is computed, with its error signal below.</li>{/if}
        {#if net.gradient.length > 0}<li class="qq">largest gradient {short(Math.max(...net.gradient.map(Math.abs)))}</li>
        {:else if net.weights.length > 400}<li class="qq">This network is large, so gradients are reported per layer.</li>{/if}
    </ul></div>
{:else}<p class="empty">No network has reported anything yet.</p>{/if}

<style>
    .bp { display: grid; grid-template-columns: minmax(0, 1fr) 252px; flex: 1 1 auto; min-height: 0; }
    .w { stroke: var(--ink); stroke-width: 2.4; }
    .neg { stroke-dasharray: 5 3; }
    .g { stroke: var(--brass-g); stroke-width: 2.4; }
    @media (max-width: 700px) { .bp { display: block; } }
</style>
