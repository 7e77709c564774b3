<!-- The servers' logs, aligned by index, with the newest leader's nextIndex and matchIndex for each follower. -->
<script lang="ts">
    import { cellAt } from '../log';
    import { leader, memberList } from '../model';
    import { letterOf, writesOf, type State } from './writes';

    let { s }: { s: State } = $props();

    const hues = ['--k-data', '--k-vote', '--k-request', '--k-control', '--k-beat'];
    let scroller = $state<HTMLElement>();
    const servers = $derived(memberList(s.stage));
    const length = $derived(Math.max(0, ...servers.map(({ log }) => log.last)));
    const indexes = $derived(Array.from({ length: Math.max(7, length + 1) }, (_, i) => i + 1));
    const newest = $derived(servers.filter(({ role }) => role === leader).sort((a, b) => b.term - a.term)[0]);
    const writes = $derived(writesOf(s));
    $effect(() => scroller?.scrollTo({ left: (length + 2) * 72 - scroller.clientWidth }));
</script>

<div class="raftlogs">
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="scroller" bind:this={scroller} role="group" aria-label="Logs" tabindex="0">
        <table>
            <thead>
                <tr
                    ><th scope="col">Log</th>{#each indexes as index (index)}<th scope="col">{index}</th>{/each}</tr
                >
            </thead>
            <tbody>
                {#each servers as { node, log } (node)}
                    {@const progress = newest?.followers?.find((follower) => follower.node === node)}
                    <tr>
                        <th scope="row">{letterOf(node)}</th>
                        {#each indexes as index (index)}
                            {@const cell = cellAt(log, index)}
                            <td
                                class:stored={cell}
                                class:committed={cell && index <= log.commit}
                                style:--hue={cell && `var(${hues[cell.term % hues.length]})`}
                                title={cell?.long}
                            >
                                {#if cell}<b>{cell.short}</b> <small>t{cell.term}</small>{/if}
                                {#if progress?.match === BigInt(index)}<i class="match" title="matchIndex">●</i>{/if}
                                {#if progress?.next === BigInt(index)}<i class="next" title="nextIndex">▲</i>{/if}
                            </td>
                        {/each}
                    </tr>
                {/each}
            </tbody>
        </table>
    </div>
    <div class="writes">
        <h2>Your writes</h2>
        {#each writes.slice(-6) as { cell, holders, committed } (`${cell.index} ${cell.term}`)}
            <p class:committed class:lost={holders.length === 0}>
                <b>{cell.short}</b>
                {holders.length === 0 ? 'lost' : `${committed ? 'committed' : 'uncommitted'}, on ${holders.length}`}
            </p>
        {/each}
    </div>
    <small class="key-to-logs">
        t is an entry’s term. A solid border means that the server knows it is committed.
        {#if newest}{letterOf(newest.node)}’s matchIndex is ● and its nextIndex is ▲.{/if}
    </small>
</div>

<style>
    .raftlogs {
        display: grid;
        grid-template-columns: minmax(0, 1fr) 180px;
        gap: 2px 16px;
    }
    .scroller {
        overflow-x: auto;
        scrollbar-width: thin;
    }
    table {
        width: max-content;
        border-collapse: separate;
        border-spacing: 4px 3px;
    }
    th {
        color: var(--ink-3);
        font-weight: 400;
    }
    tr > :first-child {
        position: sticky;
        left: 0;
        z-index: 1;
        background: var(--bg-1);
        color: var(--ink);
        font-weight: 500;
    }
    td {
        position: relative;
        box-sizing: border-box;
        min-width: 68px;
        height: 27px;
        padding: 0 4px;
        border-radius: 3px;
        background: var(--term-a);
        font-size: 13px;
        text-align: center;
    }
    td small {
        color: var(--ink-2);
        font-size: 12px;
    }
    .stored {
        border: 1.5px dashed var(--hue);
    }
    td.committed {
        border-style: solid;
        background: color-mix(in srgb, var(--hue) 22%, var(--bg-1));
    }
    i {
        position: absolute;
        bottom: -3px;
        font: normal 11px/1 var(--sans);
    }
    .match {
        right: 0;
    }
    .next {
        left: 0;
    }
    .writes p {
        color: var(--ink-2);
        font-size: 14px;
        line-height: 24px;
    }
    .writes .committed {
        color: var(--ok);
    }
    .writes .lost {
        color: var(--fault);
    }
    .key-to-logs {
        grid-column: 1 / -1;
    }
    @container board (max-width: 600px) {
        .raftlogs {
            grid-template-columns: minmax(0, 1fr);
        }
    }
</style>
