<!-- A replica's state, or the two versions that it has just merged. Whatever lost the comparison is marked. -->
<script lang="ts">
    import type { Entry } from '../key-state';
    import Columns from '../picture/Columns.svelte';
    import '../picture/picture.css';
    import { counts, countsLabel, isSame, replicas, total, writtenAt, type Arrival, type Key } from './history';

    interface Props {
        result: readonly Entry[];
        arrival: Arrival | undefined;
        key: Key;
        losesLikes: boolean;
        letter: (node: number) => string;
    }
    let { result, arrival, key, losesLikes, letter }: Props = $props();

    let width = $state(170);
</script>

{#snippet columns(entries: readonly Entry[], width: number)}
    {@const faded = counts(entries).map((count, i) => count < (counts(result)[i] ?? 0))}
    <svg class="eventualpic" {width} height="24" role="img" aria-label={countsLabel(entries)}>
        <Columns
            box={{ x: 1, y: 1, width: width - 2, height: 22 }}
            font={13}
            counts={counts(entries)}
            {faded}
            {...width > 100 && { names: replicas.map(letter) }}
        />
    </svg>
{/snippet}

{#snippet version(source: string, entries: readonly Entry[])}
    <p>
        <small>{source}</small>
        {#if key === 'likes'}{@render columns(entries, width - 40)}
        {:else}<span class={isSame(entries, result) ? 'latest' : losesLikes ? 'erased' : 'older'}
                ><b>{total(entries)}</b>{total(entries) > 0 ? ` at ${writtenAt(entries)}` : ''}</span
            >{/if}
    </p>
{/snippet}

<div bind:clientWidth={width}>
    {#if arrival}
        {@render version(`${letter(arrival.node)} had`, arrival.before[key])}
        {@render version(`${letter(arrival.from)} sent`, arrival.received[key])}
    {/if}
    {#if key === 'plain'}{#if !arrival && total(result) > 0}<p><span>written at {writtenAt(result)}</span></p>{/if}
    {:else if arrival}{@render version('max', result)}
    {:else}{@render columns(result, width)}{/if}
</div>

<style>
    div {
        display: grid;
        grid-template-columns: 100%;
        gap: 2px;
        align-content: center;
        height: 76px;
        font: 400 clamp(13px, 2cqw, 15px) / 21px var(--cond);
    }
    p {
        display: flex;
        align-items: center;
        white-space: nowrap;
    }
    small {
        flex: 0 1 40px;
        font-size: 13px;
    }
    svg {
        fill: var(--ink-2);
    }
    span {
        flex: 1;
        border: 1.5px solid transparent;
        border-radius: 4px;
        background: var(--bg-3);
        text-align: center;
    }
    .older {
        color: var(--ink-2);
    }
    .latest {
        border-color: var(--brass-g);
    }
</style>
