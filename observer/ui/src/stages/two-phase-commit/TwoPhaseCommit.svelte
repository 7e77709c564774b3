<!-- The databases with their doors and locks, how long each was bound, what transactions cost, and who could decide. -->
<script lang="ts">
    import { isNarrow } from '../shared/geometry';
    import './two-phase-commit.css';
    import { duration, list } from '../../model/format';
    import { lifeWords } from '../../model/processes';
    import EventLink from '../../shell/EventLink.svelte';
    import { Way } from '../../wire/gen/twopc_pb';
    import type { StageProps } from '../stage';
    import Coordinator from './Coordinator.svelte';
    import { partOf } from './database';
    import Deciders from './Deciders.svelte';
    import Messages from './Messages.svelte';
    import { planOf } from './plan';
    import Room from './Room.svelte';
    import { coordinatorOf, keepersOf, moneyOf, nameOfTransaction, placesOf } from './scene';
    import { costOf } from './textbook';
    import type { Bank, Transaction } from './two-phase-commit';
    import Zones from './Zones.svelte';

    let { state: s, at, live, target, nameOf, onjump, onpick, future }: StageProps<Bank> = $props();
    const apart = $derived(coordinatorOf(s) === undefined || (s.databases[target]?.standalone ?? false));
    const keepers = $derived(keepersOf(s, apart));
    const coordinator = $derived(apart ? undefined : coordinatorOf(s));
    let width = $state(700);
    const height = $derived(isNarrow(width) ? 390 : 420);
    const plan = $derived(planOf(keepers.map(d => d.node), width, height, Math.max(1, ...keepers.map(d => Object.keys(d.accounts).length))));
    const places = $derived(placesOf(plan, coordinator?.node ?? 0, []));
    const money = $derived(moneyOf(s, keepers));
    const newest = $derived(s.transactions.filter(t => t.participants.length > 0).slice(-6).reverse());
    const shown = $derived(keepers.flatMap(d => { const part = partOf(d, newest[0]?.number ?? 0); return part ? [{ node: d.node, part }] : []; }));
    const queues = $derived(keepers.flatMap(d => d.locks.flatMap(l => l.queue.map(w => ({ ...w, key: l.key, holders: l.holders })))));

    const ways: Record<Way, string> = { [Way.PRESUMED_ABORT]: 'presumed abort', [Way.PRESUMED_COMMIT]: 'presumed commit', [Way.BASIC]: 'basic' };
    const readers = (t: Transaction): number => keepers.filter(d => partOf(d, t.number)?.vote === 'read').length;
    const book = (t: Transaction): ReturnType<typeof costOf> => costOf(t.way, t.outcome !== 'aborted', t.participants.length, t.no.length, readers(t));
</script>

<div class="bankstage">
    <section aria-label="Databases" bind:clientWidth={width}>
        <svg class="picture" {width} {height} role="group" aria-label={`Bank: ${[...(coordinator ? [coordinator] : []), ...keepers].map(d => `${nameOf(d.node)} ${s.lives[d.node] ? lifeWords(s.lives[d.node] as never) : ''}`).join(', ')}`}>
            <defs><pattern id="door-doubt" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path d="M0 0V7" /></pattern></defs>
            {#each keepers as d (d.node)}
                {@const room = plan.rooms.get(d.node)}
                {#if room}<Room database={d} life={s.lives[d.node]} {at} sync={s.sync} {plan} {room} name={nameOf(d.node)} doors={!apart} />{/if}
            {/each}
            {#if coordinator}<Coordinator state={s} database={coordinator} {at} {plan} name={nameOf(coordinator.node)} />{/if}
            <Messages state={s} {at} {places} small={plan.small} />
            {#each [...places] as [node, p] (node)}
                <circle class="pick" class:picked={node === target} cx={p.x} cy={p.y} r={p.r + 4} role="button" tabindex="0" aria-label={nameOf(node)}
                    onclick={() => onpick(node)} onkeydown={e => (e.key === 'Enter' || e.key === ' ') && (e.preventDefault(), e.stopPropagation(), onpick(node))} />
            {/each}
        </svg>
        {#if shown.length > 0 && newest[0]}
            <h2 class="bh">{nameOfTransaction(newest[0].number)}: until its yes is on disk, a database may undo alone</h2>
            <Zones parts={shown} {at} {nameOf} />
        {/if}
    </section>
    <section class="side" aria-label="Transactions">
        <p class="together" class:wrong={money.missing}>All accounts together: <b>{money.has}</b>{money.has === money.of ? '' : ` of ${money.of}`}</p>
        {#if coordinator}<Deciders state={s} {at} {live} {future} {nameOf} />{/if}
        {#if queues.length > 0}
            <h2 class="bh">Waiting at a lock</h2>
            <ul>{#each queues as w (`${w.key} ${w.transaction}`)}<li>{nameOfTransaction(w.transaction)} waits {duration(at - w.since)} for {w.key}, which {list(w.holders.map(nameOfTransaction))} has <EventLink id={w.event} {onjump} /></li>{/each}</ul>
        {/if}
        {#if s.deadlock}<p class="bnote">In a circle: {s.deadlock.transactions.map(nameOfTransaction).join(' waits for ')} waits for the first. {nameOfTransaction(s.deadlock.victim)} was aborted <EventLink id={s.deadlock.event} {onjump} /></p>{/if}
        {#if newest.length > 0}
            <h2 class="bh">What it cost <span class="qq">{ways[newest[0]?.way ?? Way.PRESUMED_ABORT]}; in brackets, the textbook</span></h2>
            <table>
                <thead><tr><th scope="col"><span class="sr">transaction</span></th><th scope="col">messages</th><th scope="col">forced writes</th></tr></thead>
                <tbody>{#each newest as t (t.number)}
                    <tr><th scope="row">{nameOfTransaction(t.number)} {t.outcome === 'open' ? 'open' : t.outcome} <EventLink id={t.event} {onjump} /></th><td>{t.messages} ({book(t).messages})</td><td>{t.forced} ({book(t).forced})</td></tr>
                {/each}</tbody>
            </table>
        {:else}<p class="bnote">No payment yet: <code>do n1 ask INCRBY a 7</code></p>{/if}
    </section>
</div>
