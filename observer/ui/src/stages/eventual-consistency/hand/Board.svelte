<!-- Three replicas of a like counter, above the history of their likes and merges. It shows one merge rule at a time. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import { faultRows, inOrder, laneHue, lostRow, type Row } from '../../../hand/lanes';
    import Lanes from '../../../hand/Lanes.svelte';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import Reason from '../../../hand/Reason.svelte';
    import { nameOf } from '../../../hand/state';
    import { many } from '../../../model/format';
    import {
        copyAt,
        counts,
        countsLabel,
        hasConverged,
        includedLikes,
        isSame,
        like,
        likesOf,
        lostLikes,
        replicas,
        showSameTotal,
        sync,
        total,
        writtenAt,
        type Arrival,
        type History,
        type Key,
        type Like,
    } from './history';
    import Merge from './Merge.svelte';

    let { s, seen, puzzle }: BoardProps<History> = $props();

    const rules: [Key, string][] = [
        ['plain', 'Last write wins'],
        ['likes', 'G-counter'],
    ];
    const heartsShown = 8;
    let key = $derived<Key>(puzzle === 'g-counter' ? 'likes' : 'plain');
    const likes = $derived(likesOf(seen.stage, key));
    const lost = $derived(lostLikes(seen.stage));
    const converged = $derived(hasConverged(seen.stage, key));
    const agreed = $derived(total(copyAt(seen.stage, 1)[key]));
    const letter = (node: number): string => nameOf(s, node).slice(-1);

    function likeRow(one: Like): Row {
        const { event, node, before, after } = one;
        if (key === 'likes') return { event, node, title: '♥ like', detail: countsLabel(after) };
        const sum = `${total(before)}\u00a0+\u00a01\u00a0=\u00a0${total(after)} at\u00a0${writtenAt(after)}`;
        return lost.has(one)
            ? { event, node, title: '♥ lost like', detail: sum, tone: 'bad' }
            : { event, node, title: '♥ like', detail: sum };
    }

    function arrivalRow({ event, node, from, send, duplicate, before, received, after }: Arrival): Row {
        const row = { event, node, message: { from, send } };
        const kept = isSame(before[key], after[key]);
        if (key === 'plain' && !isSame(before.plain, received.plain)) {
            const [winner, loser] = (kept ? [before, received] : [received, before]).map(({ plain }) =>
                writtenAt(plain),
            );
            const tone = total(after.plain) < total(before.plain) ? 'bad' : undefined;
            return {
                ...row,
                title: `${kept ? 'keeps' : 'adopts'} ${total(after.plain)}`,
                detail: winner === loser ? 'written later' : `${winner} > ${loser}`,
                tone,
            };
        }
        if (kept) return { ...row, title: duplicate ? 'duplicate, no change' : 'nothing new', tone: 'faint' };
        return { ...row, title: `now ${countsLabel(after.likes)}`, detail: `received ${countsLabel(received.likes)}` };
    }

    /** Returns the merge that produced a replica's value, unless the replica has accepted a like since then. */
    function latestMerge(node: number): Arrival | undefined {
        const since = likes.findLast((one) => one.node === node)?.event ?? start;
        return seen.stage.arrivals.findLast((one) => one.node === node && one.event > since);
    }

    // What happened before this counter's first like belongs to the other counter, if that one has any.
    const start = $derived((likes.length < seen.stage.likes.length ? likes : s.commands)[0]?.event ?? Infinity);
    const rows = $derived(
        [...likes.map(likeRow), ...seen.stage.arrivals.map(arrivalRow), ...s.commands.flatMap(faultRows)]
            .concat(s.lost.map((message) => lostRow(message, 'message lost')))
            .filter(({ event }) => event >= start),
    );
</script>

<div class="likes">
    <header>
        <span class="seg" role="group" aria-label="Merge rule">
            {#each rules as [value, label] (value)}
                <button class="b" type="button" aria-pressed={key === value} onclick={() => (key = value)}
                    >{label}</button
                >
            {/each}
        </span>
        <p class:wrong={converged && agreed < likes.length}>
            You have added <b>{many(likes.length, 'like')}</b> to this counter.
            {#if converged}The replicas agree on {agreed}.
            {:else if showSameTotal(seen.stage, key)}The totals match, but the states differ.
            {:else}The replicas differ.{/if}
        </p>
    </header>
    <div class="cards">
        {#each replicas as node (node)}
            {@const entries = copyAt(seen.stage, node)[key]}
            <NodeBox {node} hue={laneHue(node)}>
                <div class="value">
                    <b>{total(entries)}</b>
                    {#if key === 'plain'}
                        {@const included = includedLikes(seen.stage, entries)}
                        <span>
                            <span class="hearts" aria-hidden="true">
                                {included.length > heartsShown
                                    ? '…'
                                    : ''}{#each included.slice(-heartsShown) as one (one.event)}<span
                                        style:color={laneHue(one.node)}>♥</span
                                    >{/each}
                            </span>
                            <small>{included.length > 0 ? 'written' : 'created'} at {writtenAt(entries)}</small>
                        </span>
                    {:else}
                        <span class="counts">
                            {#each counts(entries) as count, i (i)}
                                <span style:color={laneHue(i + 1)}><small>{letter(i + 1)}</small> {count}</span>
                            {/each}
                        </span>
                    {/if}
                </div>
                <Merge arrival={latestMerge(node)} {key} />
                <div class="moves">
                    <MoveButton move={like(node, key)} class="pri" label="Like at {nameOf(s, node)}">Like</MoveButton>
                    {#each replicas.filter((to) => to !== node) as to (to)}
                        <MoveButton move={sync(node, to)}>Send to {letter(to)}</MoveButton>
                    {/each}
                </div>
                <Reason at="n{node}" lines={3} />
            </NodeBox>
        {/each}
    </div>
    <Lanes nodes={replicas} rows={inOrder(rows)} duplicates />
</div>

<style>
    .likes {
        display: flex;
        flex-direction: column;
        height: 100%;
    }
    header {
        display: flex;
        flex-wrap: wrap;
        gap: 6px 16px;
        align-items: center;
        margin-bottom: 36px; /* An arrow between the outer replicas passes here. */
    }
    .wrong {
        color: var(--fault);
    }
    .cards {
        display: grid;
        grid-template-columns: repeat(3, minmax(0, 1fr));
        gap: 56px;
    }
    .value,
    .moves,
    .counts {
        display: flex;
        flex-wrap: wrap;
        gap: 4px;
        align-items: center;
    }
    .value {
        gap: 0 12px;
        min-height: 44px;
    }
    .value > b {
        font: 400 40px/1 var(--sans);
    }
    .hearts {
        display: block;
        min-height: 20px;
    }
    .counts > span {
        padding: 3px 8px;
        border: 1px solid;
        border-radius: 3px;
        font-size: 18px;
    }
    .moves > :global(.b) {
        flex: 1 1 auto;
        padding: 0 6px;
    }
    @container board (max-width: 600px) {
        .likes {
            height: 620px;
        }
        .cards {
            gap: 8px;
        }
        header {
            margin-bottom: 14px;
        }
        header p {
            min-height: 2lh; /* The buttons must not move when the sentence grows. */
        }
        .value > b {
            width: 100%;
            font-size: 30px;
        }
        .value small {
            font: 400 13px var(--cond);
        }
        .counts > span {
            padding: 2px 3px;
            font: 400 15px var(--cond);
        }
        .moves > :global(.b) {
            flex-basis: 100%;
        }
    }
</style>
