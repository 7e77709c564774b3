<!-- The explore view's details panel. It shows recent requests, hinted handoff, trials, and whether the quorums must
     overlap. -->
<script lang="ts">
    import './quorum.css';
    import { duration, list } from '../../model/format';
    import EventLink from '../../shell/EventLink.svelte';
    import type { StageProps } from '../stage';
    import ReadDetails from './ReadDetails.svelte';
    import RequestButtons from './RequestButtons.svelte';
    import type { Quorum, Request } from './quorum';
    import StalenessChart from './StalenessChart.svelte';
    import OverlapMatrix from './OverlapMatrix.svelte';
    import { versionLabel, latestRead, quorumOverlap, latestWrite } from './scene';

    let { state: s, at, labelOf: nameOf, onjump, act, probe, future }: StageProps<Quorum> = $props();
    let measured = $state(640);
    const width = $derived(Math.max(300, measured));
    const write = $derived(latestWrite(s));
    const read = $derived(latestRead(s));
    const shared = $derived(quorumOverlap(write, read));
    let picked = $state(0);
    const dot = $derived(s.trials.find((d) => d.event === picked) ?? s.trials.findLast((d) => d.stale));
    const newest = $derived(
        s.requests
            .filter((r) => !s.focus.key || r.key === s.focus.key)
            .slice(-5)
            .reverse(),
    );
    const hints = $derived(
        s.hints
            .filter((h) => !s.focus.key || h.key === s.focus.key)
            .slice(-4)
            .reverse(),
    );
    const quorumsOverlap = $derived(s.settings.r + s.settings.w > s.settings.n);

    const describeOutcome = (r: Request): string => {
        if (r.finishedAt === 0) return 'waiting';
        if (r.failed) return r.write ? 'failed, but may still take effect' : 'failed';
        return r.write
            ? `acknowledged after ${duration(r.finishedAt - r.startedAt)}`
            : r.values.length > 1
              ? `siblings ${list(r.values.map((v) => `“${v.length > 12 ? `${v.slice(0, 11)}…` : v}”`))}`
              : `${versionLabel(r.writes)}${r.stale ? ' (stale)' : ''}`;
    };
</script>

<div class="quorumstage">
    <section aria-label="Quorums" bind:clientWidth={measured}>
        {#if s.trials.length > 0}
            <svg
                class="fig qpic"
                {width}
                height="280"
                role="group"
                aria-label={`${s.trials.length} reads, ${s.trials.filter((d) => d.stale).length} of them stale`}
                ><StalenessChart
                    state={s}
                    {at}
                    {width}
                    height={280}
                    showsPrediction={!s.settings.sloppy}
                    picked={dot?.event ?? 0}
                    onpick={(event) => (picked = event)}
                /></svg
            >
            {#if dot}<ReadDetails {dot} {future} {nameOf} {onjump} />{/if}
        {/if}
        <p class="qnote">
            N = {s.settings.n}, R = {s.settings.r}, W = {s.settings.w}. {s.settings.sloppy
                ? 'The quorums are sloppy, so reads may be stale.'
                : quorumsOverlap
                  ? 'The quorums always overlap.'
                  : 'The quorums may not overlap.'}
        </p>
        {#if shared.length > 0}<p class="qnote">
                {list(shared.map(nameOf))}
                {shared.length === 1 ? 'is' : 'are'} in both quorums.
            </p>{/if}
        {#if probe}<RequestButtons state={s} act={probe} basic={!act} />{/if}
        {#if !s.settings.sloppy}<OverlapMatrix state={s} />{/if}
    </section>
    <section aria-label="Requests">
        <h2 class="qh">Recent requests</h2>
        {#if newest.length === 0}<p class="qnote">None yet.</p>{/if}
        <ul>
            {#each newest as r (`${r.coordinator} ${r.call} ${r.startedAt}`)}<li>
                    {r.write ? 'write' : 'read'}
                    {r.key} by {nameOf(r.coordinator)}: {describeOutcome(r)}{r.repaired.length > 0
                        ? `; it repaired ${list(r.repaired.map(nameOf))}`
                        : ''}
                    <EventLink id={r.event} {onjump} />
                </li>{/each}
        </ul>
        {#if hints.length > 0}
            <h2 class="qh">Hinted handoff</h2>
            <ul>
                {#each hints as h (`${h.holder} ${h.owner} ${h.key}`)}<li>
                        {nameOf(h.holder)}
                        {h.delivered ? 'delivered' : 'holds'}
                        {versionLabel(h.writes)} of {h.key}
                        {h.delivered ? 'to' : 'for'}
                        {nameOf(h.owner)}
                        <EventLink id={h.event} {onjump} />
                    </li>{/each}
            </ul>
        {/if}
    </section>
</div>
