<script lang="ts">
    import './heartbeat.css';
    import Detection from '../shared/Detection.svelte';
    import { isCut } from '../shared/links';
    import Dial from './Dial.svelte';
    import Roster from './Roster.svelte';
    import { rulesOf, type Heartbeats } from './heartbeat';
    import type { StageProps } from '../stage';
    import { typed } from '../../platform/typed.svelte';

    let { state: s, at, live, target, suspicions, labelOf: nameOf, onjump, onpick }: StageProps<Heartbeats> = $props();
    const alive = $derived(s.nodes.filter(n => s.truth[n]?.life === 'running'));
    let chosen = $state(0);
    // A node cannot notice its own failure, so the view moves to a running node when the chosen one fails.
    let chosenAt = $state(0);
    const failedSince = $derived(!alive.includes(chosen) && alive.length > 0 && (s.truth[chosen]?.since ?? 0) > chosenAt);
    function choose(node: number): void {
        [chosen, chosenAt] = [node, at];
    }
    const watcher = $derived(
        s.nodes.includes(chosen) && !failedSince ? chosen : alive.find(n => n !== s.silenced?.node && Object.keys(s.beliefs[n] ?? {}).length > 0) ?? alive[0] ?? s.nodes[0] ?? 0,
    );
    const rules = $derived(rulesOf(s, watcher));
    const mine = $derived(s.beliefs[watcher] ?? {});
    const watched = $derived(s.nodes.filter(n => n !== watcher && (mine[n] || s.nodes.length <= 8)));
    // Many fit as small rings only; then one of them is shown in full.
    const dialsMax = 6;
    const many = $derived(watched.length > dialsMax);
    const full = $derived(many ? [watched.includes(target) ? target : watched[0] ?? 0] : watched);
    const deadWatcher = $derived(s.truth[watcher]?.life !== 'running');
    // The needles of a watcher that stands still stand still too.
    const seenAt = $derived(deadWatcher ? Math.min(at, s.truth[watcher]?.since ?? at) : at);
</script>

<Detection {suspicions} {at} {live} {nameOf} {onjump} />
<div class="whose">
    <span class="qq">As seen by</span>
    {#if s.nodes.length > 8}
        <label><span class="sr">Node whose view is shown</span><select value={watcher} onchange={e => choose(Number(e.currentTarget.value))}>
            {#each s.nodes as n (n)}<option value={n}>{nameOf(n)}</option>{/each}</select></label>
    {:else}
        <span class="seg" role="group" aria-label="Node whose view is shown">
            {#each s.nodes as n (n)}<button class="b" type="button" aria-pressed={n === watcher} onclick={() => choose(n)}>{nameOf(n)}</button>{/each}
        </span>
    {/if}
    {#if deadWatcher}<span class="qq">before it stopped running</span>{/if}
    <span class="end qq only-desk">The dials show φ{rules.decides === 1 ? '' : ' for comparison'}. Each node’s actual state is next to its name.</span>
</div>
<div class="dials" class:many style:--n={full.length || 1}>
    {#each full as n (n)}
        <Dial name={nameOf(n)} belief={mine[n]} truth={s.truth[n]} {rules} at={seenAt} watcher={nameOf(watcher)} unreachable={isCut(s.cuts, n, watcher)} picked={n === target} onpick={() => onpick(n)} />
    {:else}<p class="empty">{s.nodes.length === 1 ? `${nameOf(watcher)} is alone, so it has no peers to monitor. Add a node with: ${typed.line('add')}` : 'No node has reported yet.'}</p>{/each}
    {#if many}<Roster {watched} beliefs={mine} truth={s.truth} {rules} at={seenAt} picked={full[0] ?? 0} {nameOf} {onpick} />{/if}
</div>
<div class="legendrow"><ul class="legend">
    <li><svg width="22" height="10" aria-hidden="true"><path class="ptr" d="M0 8L22 1L16 10Z" /></svg>φ (suspicion level)</li>
    <li><svg width="22" height="10" aria-hidden="true"><path class="tin-v" d="M1 9A10 10 0 0 1 21 9" /></svg>elapsed part of the fixed timeout</li>
    <li class="only-desk"><svg width="22" height="12" aria-hidden="true"><path class="bell" d="M0 11C7 11 8 1 11 1S15 11 22 11" /></svg>gaps between heartbeats</li>
</ul></div>
