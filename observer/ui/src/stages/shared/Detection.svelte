<!-- Shows, for each of the latest faults, when the other nodes noticed it and which of their suspicions were false. -->
<script lang="ts">
    import type { Suspicions } from '../../wire/gen/incident_pb';
    import SuspicionChart from './SuspicionChart.svelte';

    interface Props {
        suspicions: Suspicions | undefined;
        at: number;
        live: boolean;
        nameOf: (node: number) => string;
        onjump: (ordinal: number) => void;
    }
    let { suspicions, at, live, nameOf, onjump }: Props = $props();
    const groups = $derived((suspicions?.groups ?? []).filter(({ atNs }) => live || atNs <= at).reverse());
</script>

<section class="detection" aria-label="Failure detection">
    <header>
        <h2>Failure detection</h2>
        {#if groups.length === 0}
            <p>Once a node is killed or paused, this shows when each other node notices.</p>
        {:else}
            {#if suspicions && (live || at >= suspicions.changedNs)}<p>{suspicions.summary}</p>{/if}
            <p class="key">
                <span><i></i>suspected</span>
                <span><i class="dead"></i>declared dead</span>
                <span><i class="dead false"></i>false, because the node had not crashed</span>
            </p>
        {/if}
    </header>
    {#if groups.length > 0}
        <ul>
            {#each groups as group (`${group.event} ${group.node}`)}<SuspicionChart
                    {group}
                    {at}
                    {live}
                    {nameOf}
                    {onjump}
                />{/each}
        </ul>
    {/if}
</section>

<style>
    section {
        flex: none;
        padding: 8px 16px 10px;
        border-block: 1px solid var(--line);
    }
    header,
    .key {
        display: flex;
        flex-wrap: wrap;
        gap: 2px 12px;
        align-items: baseline;
    }
    h2,
    p {
        margin: 0;
        color: var(--ink-2);
        font: 400 13px/1.4 var(--sans);
    }
    h2 {
        color: var(--ink);
        font-weight: 500;
    }
    .key {
        color: var(--ink-3);
        font: 400 12px/1.4 var(--cond);
    }
    i {
        display: inline-block;
        width: 18px;
        height: 3px;
        margin-right: 5px;
        background: var(--ink-2);
        vertical-align: middle;
    }
    .dead {
        height: 10px;
    }
    .false {
        background: repeating-linear-gradient(90deg, var(--fault) 0 4px, transparent 4px 7px);
    }
    ul {
        display: grid;
        grid-template-columns: repeat(auto-fit, minmax(min(320px, 100%), 1fr));
        gap: 10px 28px;
        margin: 6px 0 0;
        padding: 0;
        list-style: none;
    }
</style>
