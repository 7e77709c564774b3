<script lang="ts">
    import './ratelimit.css';
    import { stateLabel } from '../../model/processes';
    import FateMark from './FateMark.svelte';
    import Ledger from './Ledger.svelte';
    import Vessel from './Vessel.svelte';
    import WindowRail from './WindowRail.svelte';
    import { algorithms, leakyBucket, slidingLog } from './limits';
    import { judges, type Gateway, type RateLimit } from './ratelimit';
    import type { StageProps } from '../stage';

    let { state: s, at, target, nameOf, onjump, onpick }: StageProps<RateLimit> = $props();
    const rows = $derived(judges(s));
    const buckets = $derived(rows.filter((g) => g.algorithm <= leakyBucket));
    const windows = $derived(rows.filter((g) => g.algorithm > leakyBucket));
    let chosenKey = $state('');
    const key = $derived(s.keys.includes(chosenKey) ? chosenKey : (s.bursts.at(-1)?.key ?? s.keys[0] ?? ''));
    const asked = $derived(s.asked.filter((a) => a.key === key));
    let left = $state(0);
    let right = $state(0);
    const bucket = $derived(buckets.find((g) => g.node === left) ?? buckets[0]);
    const frame = $derived(
        windows.find((g) => g.node === right) ?? windows.find((g) => g.algorithm === slidingLog) ?? windows[0],
    );

    // Who is picked anywhere on the page is shown here, on its side.
    $effect(() => {
        if (buckets.some((g) => g.node === target)) left = target;
        if (windows.some((g) => g.node === target)) right = target;
    });
    function pick(node: number): void {
        if (buckets.some((g) => g.node === node)) left = node;
        else right = node;
        onpick(node);
    }
    function titleOf(g: Gateway): string {
        const name = algorithms[g.algorithm] ?? '';
        return name.charAt(0).toUpperCase() + name.slice(1);
    }
</script>

{#snippet half(g: Gateway)}
    {@const lane = g.lanes[key]}
    <section class="half" aria-label={titleOf(g)}>
        <header>
            <h2>
                {titleOf(g)}
                <small
                    >{nameOf(g.node)}{g.life === 'running' ? '' : `, ${stateLabel(g)}`}{g.share === 1
                        ? ', shared counter'
                        : g.share === 2
                          ? ', local counter'
                          : ''}</small
                >
            </h2>
            {#if lane}<div class="tally">
                    <span
                        ><svg class="fig" width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"
                            ><FateMark fate="acc" x={7} y={7} r={4.5} /></svg
                        >
                        accepted <b>{lane.acc}</b></span
                    >
                    {#if lane.shp > 0 || g.algorithm === leakyBucket}<span
                            ><svg class="fig" width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"
                                ><FateMark fate="shp" x={7} y={7} r={5} /></svg
                            >
                            delayed <b>{lane.shp}</b></span
                        >{/if}
                    <span
                        ><svg class="fig" width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"
                            ><FateMark fate="rej" x={7} y={7} r={4.6} /></svg
                        >
                        rejected <b>{lane.rej}</b></span
                    >
                </div>{/if}
        </header>
        {#if lane}
            {#if g.algorithm <= leakyBucket}<Vessel
                    {lane}
                    at={Math.max(at, lane.levelAt)}
                    stalled={g.life !== 'running'}
                />{:else}<WindowRail {lane} at={Math.max(at, lane.levelAt)} />{/if}
        {:else}<p class="empty">This limiter has not received a request for this key yet.</p>{/if}
    </section>
{/snippet}

{#if bucket || frame}
    {#if s.keys.length > 1}
        <div class="whose">
            <span class="qq">Key</span>
            <div class="seg" role="group" aria-label="Key">
                {#each s.keys as k (k)}<button
                        type="button"
                        class="b"
                        class:on={k === key}
                        aria-pressed={k === key}
                        onclick={() => (chosenKey = k)}>{k || '(empty)'}</button
                    >{/each}
            </div>
        </div>
    {/if}
    <div class="halves">
        {#if bucket}{@render half(bucket)}{/if}
        {#if frame}{@render half(frame)}{/if}
    </div>
    <Ledger {asked} {rows} {key} picked={[bucket?.node ?? 0, frame?.node ?? 0]} {nameOf} onpick={pick} {onjump} />
{:else}<p class="empty">No limiter has received a request yet.</p>{/if}
