<!-- Three replicas of a like counter, above the history of their likes and merges. It shows one merge rule at a time. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import { faultRows, inOrder, lostRow, type Row } from '../../../hand/lanes';
    import Lanes from '../../../hand/Lanes.svelte';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import Reason from '../../../hand/Reason.svelte';
    import { nameOf } from '../../../hand/state';
    import { many } from '../../../model/format';
    import '../../shared/tight-nodes.css';
    import { heartPath } from '../layout';
    import {
        copyAt,
        countsLabel,
        discardedBy,
        hasConverged,
        hueOf,
        includedLikes,
        isSame,
        keyInUse,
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
    let key = $derived<Key>(puzzle === 'g-counter' ? 'likes' : 'plain');
    const likes = $derived(likesOf(seen.stage, key));
    const lost = $derived(lostLikes(seen.stage));
    const converged = $derived(hasConverged(seen.stage, key));
    const agreed = $derived(total(copyAt(seen.stage, 1)[key]));
    const letter = (node: number): string => nameOf(s, node).slice(-1);

    function likeRow(one: Like): Row {
        const { event, node, before, after } = one;
        if (key === 'likes') return { event, node, title: '♥ like', detail: countsLabel(after) };
        const sum = `${total(before)} → ${total(after)} at\u00a0${writtenAt(after)}`;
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
        if (kept) return { ...row, title: duplicate ? 'duplicate' : 'nothing new', tone: 'faint' };
        return { ...row, title: `now ${countsLabel(after.likes)}`, detail: `received ${countsLabel(received.likes)}` };
    }

    /** Returns a replica's merge only if the latest move caused it. */
    function latestMerge(node: number): Arrival | undefined {
        const since = Math.max(start, seen.commands.at(-1)?.event ?? 0);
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

<!-- One heart stands for each like, in the color of the replica that accepted it. They shrink to fit. -->
{#snippet hearts(shown: readonly Like[], hollow?: ReadonlySet<Like>)}
    <svg class="hearts" viewBox="0 0 {shown.length * 18} 18" width={shown.length * 18} height="18" aria-hidden="true">
        {#each shown as one, i (one.event)}
            <path d={heartPath(9 + i * 18, 9, 7)} fill={hueOf(one.node)} class:hollow={hollow?.has(one)} />
        {/each}
    </svg>
{/snippet}

<div class="likes tight-nodes" class:other-rule={(keyInUse(s.stage) ?? key) !== key}>
    <header>
        <span class="seg" role="group" aria-label="Merge rule">
            {#each rules as [value, label] (value)}
                <button class="b" type="button" aria-pressed={key === value} onclick={() => (key = value)}
                    >{label}</button
                >
            {/each}
        </span>
        <p class:wrong={converged && agreed < likes.length}>
            You have added <b>{many(likes.length, 'like')}</b> to this counter. {@render hearts(likes, lost)}<br />
            {#if converged}The replicas agree on {agreed}.
            {:else if showSameTotal(seen.stage, key)}The totals match, but the states differ.
            {:else}The replicas differ.{/if}
        </p>
    </header>
    <div class="cards">
        {#each replicas as node (node)}
            {@const entries = copyAt(seen.stage, node)[key]}
            {@const arrival = latestMerge(node)}
            <NodeBox {node} hue={hueOf(node)}>
                <div class="contents">
                    <p class="value">
                        <span><b>{total(entries)}</b> {total(entries) === 1 ? 'like' : 'likes'}</span>
                        {#if key === 'plain'}{@render hearts(includedLikes(seen.stage, entries))}{/if}
                    </p>
                    <Merge
                        result={entries}
                        {arrival}
                        losesLikes={!!arrival && discardedBy(seen.stage, arrival).length > 0}
                        {key}
                        {letter}
                    />
                </div>
                <div class="moves">
                    <MoveButton move={like(node, key)} class="pri" label="Like at {nameOf(s, node)}">Like</MoveButton>
                    {#each replicas.filter((to) => to !== node) as to (to)}
                        <MoveButton move={sync(node, to)}>Send to {letter(to)}</MoveButton>
                    {/each}
                </div>
                <div class="why">
                    <Reason at="n{node}" lines={3} />
                </div>
            </NodeBox>
        {/each}
    </div>
    <Lanes nodes={replicas} rows={inOrder(rows)} {hueOf} attached />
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
    /* The arrows and reasons describe the counter that got the latest like. */
    .other-rule .why,
    .other-rule ~ :global(.trails) {
        visibility: hidden;
        opacity: 0;
    }
    .wrong {
        color: var(--fault);
    }
    .cards {
        display: grid;
        grid-template-columns: repeat(3, minmax(0, 1fr));
        gap: 56px;
    }
    .contents {
        display: grid;
        grid-template-columns: 96px minmax(0, 1fr);
        gap: 0 6px;
    }
    .value {
        display: grid;
        grid-template: auto 18px / 100%;
        place-content: center;
        justify-items: center;
    }
    .value b {
        margin-right: 2px;
        font: 500 clamp(26px, 4cqw, 38px) / 1 var(--sans);
    }
    .hearts {
        display: inline;
        max-width: min(100%, 26cqw);
        vertical-align: text-bottom;
    }
    .hollow {
        fill: none;
        stroke: var(--fault);
        stroke-width: 1.5;
    }
    @container board (max-width: 780px) {
        .likes {
            height: 570px;
        }
        .cards {
            gap: 6px;
        }
        header {
            display: grid;
            gap: 2px;
            justify-items: start;
        }
        .contents {
            grid-template-columns: 100%;
        }
        .cards .moves {
            gap: 2px;
        }
        .cards .moves > :global(.b) {
            flex-basis: 0;
        }
    }
</style>
