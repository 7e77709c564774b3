<!-- Many watched nodes, each as a small multiple of a dial: the truth as its mark, phi as a bar that runs
     to its limit, belief as the cell's ground. -->
<script lang="ts">
    import { silenceOf, type Belief, type Rules, type Truth } from './heartbeat';
    import LifeMark from '../shared/LifeMark.svelte';
    import { phiLevel } from './detectors';

    let { watched, beliefs, truth, rules, at, picked, nameOf, onpick }: {
        watched: number[]; beliefs: Record<number, Belief>; truth: Record<number, Truth>; rules: Rules; at: number; picked: number;
        nameOf: (node: number) => string; onpick: (node: number) => void;
    } = $props();
    const words = ['no heartbeat yet', 'trusted', 'suspected', 'declared dead'];
    function phiOf(b: Belief | undefined): number {
        const silence = silenceOf(b, at);
        return b && silence !== undefined ? phiLevel(silence, b.mean, b.deviation) : 0;
    }
</script>

<ul class="roster" aria-label="Monitored nodes">
    {#each watched as n (n)}
        {@const b = beliefs[n]}
        {@const phi = phiOf(b)}
        <li class:sus={(b?.state ?? 0) >= 2}>
            <button type="button" class:picked={n === picked} aria-pressed={n === picked} onclick={() => onpick(n)}>
                <LifeMark life={truth[n]?.life ?? 'starting'} /><span class="rn">{nameOf(n)}</span>
                <span class="rb" aria-hidden="true"><i class:over={phi >= rules.phi} style:width={`${Math.min(100, (100 * phi) / (rules.phi * 1.5))}%`}></i><u></u></span>
                <span class="sr">{words[b?.state ?? 0]}, phi {phi >= 40 ? 'over 40' : phi.toFixed(1)}</span>
            </button>
        </li>
    {/each}
</ul>
