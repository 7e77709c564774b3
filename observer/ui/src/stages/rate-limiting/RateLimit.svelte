<script lang="ts">
    import './ratelimit.css';
    import { stateLabel } from '../../model/processes';
    import Ledger from './Ledger.svelte';
    import WindowRail from './WindowRail.svelte';
    import { algorithms, leakyBucket } from './limits';
    import { judges, type Gateway, type RateLimit } from './ratelimit';
    import type { StageProps } from '../stage';

    let { state: s, at, target, nameOf, onjump, onpick }: StageProps<RateLimit> = $props();
    const rows = $derived(judges(s));
    let chosenKey = $state('');
    const key = $derived(s.keys.includes(chosenKey) ? chosenKey : (s.bursts.at(-1)?.key ?? s.keys[0] ?? ''));
    const asked = $derived(s.asked.filter(a => a.key === key));
    const frame = $derived(rows.find(g => g.algorithm > leakyBucket && (g.node === target || rows.length === 1)));

    function titleOf(g: Gateway): string {
        const name = algorithms[g.algorithm] ?? '';
        return name.charAt(0).toUpperCase() + name.slice(1);
    }
</script>

{#snippet half(g: Gateway)}
    {@const lane = g.lanes[key]}
    <section class="half" aria-label={titleOf(g)}>
        <header>
            <h2>{titleOf(g)} <small>{nameOf(g.node)}{g.life === 'running' ? '' : `, ${stateLabel(g)}`}{g.share === 1 ? ', shared counter' : g.share === 2 ? ', local counter' : ''}</small></h2>
        </header>
        {#if lane}
            <WindowRail {lane} at={Math.max(at, lane.levelAt)} />
        {:else}<p class="empty">This limiter has not received a request for this key yet.</p>{/if}
    </section>
{/snippet}

{#if rows.length > 0}
    {#if s.keys.length > 1}
        <div class="whose"><span class="qq">Key</span><div class="seg" role="group" aria-label="Key">{#each s.keys as k (k)}<button type="button" class="b" class:on={k === key} aria-pressed={k === key} onclick={() => (chosenKey = k)}>{k || '(empty)'}</button>{/each}</div></div>
    {/if}
    <Ledger {asked} {rows} {key} {at} picked={[target]} {nameOf} {onpick} {onjump} />
    {#if frame}{@render half(frame)}{/if}
{:else}<p class="empty">No limiter has received a request yet.</p>{/if}
