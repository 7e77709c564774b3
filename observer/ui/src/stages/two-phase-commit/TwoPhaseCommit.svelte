<!-- The explore view's details panel. It shows the time spent in doubt, the cost of each transaction, and the effect of
     a crash. -->
<script lang="ts">
    import './two-phase-commit.css';
    import { duration, list } from '../../model/format';
    import EventLink from '../../shell/EventLink.svelte';
    import { Way } from '../../wire/gen/twopc_pb';
    import type { StageProps } from '../stage';
    import { findParticipantTxn } from './database';
    import CrashExperiment from './CrashExperiment.svelte';
    import { clusterContaining, focusOnTransaction, auditBalances, transactionName, lastRecordLabel } from './scene';
    import { textbookCost } from './textbook';
    import type { TwoPhaseState, Transaction } from './two-phase-commit';
    import InDoubtChart from './InDoubtChart.svelte';

    let { state: s, at, live, target, labelOf: nameOf, onjump, act, future }: StageProps<TwoPhaseState> = $props();
    const cluster = $derived(clusterContaining(s, target));
    const { coordinator, participants } = $derived(cluster);
    const focus = $derived(focusOnTransaction(s, cluster).focus ?? 0);
    const money = $derived(auditBalances(s, cluster));
    const newest = $derived(
        s.transactions
            .filter((t) => (t.participants.length > 0 || t.outcome === 'aborted') && t.cluster === coordinator?.node)
            .slice(-6)
            .reverse(),
    );
    const shown = $derived(
        participants.flatMap((d) => {
            const part = findParticipantTxn(d, focus);
            return part ? [{ node: d.node, part }] : [];
        }),
    );
    const queues = $derived(
        participants.flatMap((d) =>
            d.locks.flatMap((l) => l.queue.map((w) => ({ ...w, key: l.key, holders: l.holders }))),
        ),
    );

    const variantLabels: Record<Way, string> = {
        [Way.PRESUMED_ABORT]: 'presumed abort',
        [Way.PRESUMED_COMMIT]: 'presumed commit',
        [Way.BASIC]: 'basic',
    };
    // Take the outcome from the coordinator's log, because the coordinator may have crashed before reporting it.
    const durableOutcome = (t: Transaction): string =>
        t.outcome === 'open' && coordinator && lastRecordLabel(coordinator, t.number) === 'COMMIT'
            ? 'committed'
            : t.outcome;
    const countReadOnly = (t: Transaction): number =>
        participants.filter((d) => findParticipantTxn(d, t.number)?.vote === 'read').length;
    const expectedCost = (t: Transaction): ReturnType<typeof textbookCost> =>
        textbookCost(t.way, t.outcome !== 'aborted', t.participants.length, t.no.length, countReadOnly(t));
</script>

<div class="bankstage">
    <section aria-label="Databases">
        {#if shown.length > 0}
            <h2 class="bh">
                {transactionName(focus)}: a participant may abort on its own only until it is prepared
            </h2>
            <InDoubtChart parts={shown} {at} {nameOf} />
        {/if}
        <p class="together" class:wrong={money.missing !== 0}>
            Total of all balances: <b>{money.total}</b>{money.pending || money.missing
                ? ` (initially ${money.total + money.pending + money.missing})`
                : ''}
        </p>
        {#if coordinator && (future || act)}<CrashExperiment state={s} {at} {live} {future} {nameOf} />{/if}
        {#if queues.length > 0}
            <h2 class="bh">Waiting for a lock</h2>
            <ul>
                {#each queues as w (`${w.key} ${w.transaction}`)}<li>
                        {transactionName(w.transaction)} has waited {duration(at - w.since)} for {w.key}, which is
                        locked by {list(w.holders.map(transactionName))}
                        <EventLink id={w.event} {onjump} />
                    </li>{/each}
            </ul>
        {/if}
        {#if s.deadlock}<p class="bnote">
                Deadlock: {list(s.deadlock.transactions.map(transactionName))} waited for each other. {transactionName(
                    s.deadlock.victim,
                )} was aborted <EventLink id={s.deadlock.event} {onjump} />
            </p>{/if}
    </section>
    <section class="side" aria-label="Transactions">
        {#if newest.length > 0}
            <h2 class="bh">
                Cost per transaction <span class="qq"
                    >{variantLabels[newest[0]?.way ?? Way.PRESUMED_ABORT]}; textbook values in parentheses</span
                >
            </h2>
            <table>
                <thead
                    ><tr
                        ><th scope="col"><span class="sr">transaction</span></th><th scope="col">messages</th><th
                            scope="col">forced writes</th
                        ></tr
                    ></thead
                >
                <tbody
                    >{#each newest as t (t.number)}
                        <tr
                            ><th scope="row"
                                >{transactionName(t.number)} {durableOutcome(t)} <EventLink id={t.event} {onjump} /></th
                            >{#if t.participants.length > 0}<td>{t.messages} ({expectedCost(t).messages})</td><td
                                    >{t.forced} ({expectedCost(t).forced})</td
                                >{:else}<td colspan="2">before the vote</td>{/if}</tr
                        >
                    {/each}</tbody
                >
            </table>
        {:else}<p class="bnote">No transaction has run yet. Try <code>do n1 ask INCRBY a 7</code></p>{/if}
        {#if newest[0] && countReadOnly(newest[0]) > 0}<p class="bnote">
                A participant that only reads, as in {transactionName(newest[0].number)}, logs nothing and skips the
                second phase.
            </p>{/if}
    </section>
</div>
