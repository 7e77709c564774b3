<!-- The servers' logs, aligned by index, with the newest leader's nextIndex and matchIndex for each follower. -->
<script lang="ts">
    import { many } from '../../../model/format';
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
    $effect(() => scroller?.scrollTo({ left: (length + 2) * 84 - scroller.clientWidth }));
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
                {holders.length === 0
                    ? 'lost'
                    : `${committed ? 'committed' : 'uncommitted'}, in ${many(holders.length, 'log')}`}
            </p>
        {/each}
    </div>
    <small class="key-to-logs">
        “t2” means term 2. An entry stays dashed until its server learns that it is committed, for example from a
        heartbeat.<br />
        The leader tracks each follower’s last matching entry (●&nbsp;matchIndex) and the next entry to send (▲ nextIndex).
    </small>
</div>

<style>
    .raftlogs {
        display: grid;
        grid-template-columns: minmax(0, 1fr) 190px;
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
        min-width: 80px;
        height: 27px;
        padding: 0 12px;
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
        top: calc(50% - 5px);
        font: normal 10px/1 var(--sans);
    }
    .match {
        right: 2px;
    }
    .next {
        left: 2px;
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
