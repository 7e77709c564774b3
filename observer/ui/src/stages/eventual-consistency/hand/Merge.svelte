<!-- The two versions that last met at a replica. Whatever lost the comparison is struck out. -->
<script lang="ts">
    import { laneHue } from '../../../hand/lanes';
    import { counts, isSame, total, writtenAt, type Arrival, type Key } from './history';

    let { arrival, key }: { arrival: Arrival | undefined; key: Key } = $props();

    const result = $derived(arrival?.after[key] ?? []);
    const versions = $derived(Object.entries({ had: arrival?.before[key], received: arrival?.received[key] }));
</script>

<div>
    {#each versions as [source, entries] (source)}
        <p class:awaited={!entries}>
            <small>{source}</small>
            {#if entries && key === 'plain'}
                <span class:beaten={!isSame(entries, result)}><b>{total(entries)}</b> at {writtenAt(entries)}</span>
            {:else if entries}
                <span>
                    {#each counts(entries) as count, i (i)}
                        <b class="entry" class:beaten={count < (counts(result)[i] ?? 0)} style:--hue={laneHue(i + 1)}
                            >{count}</b
                        >
                    {/each}
                </span>
            {/if}
        </p>
    {/each}
</div>

<style>
    div {
        display: grid;
        gap: 2px;
    }
    p {
        display: flex;
        align-items: center;
        justify-content: space-between;
        height: 24px;
        padding: 0 6px;
        border: 1.5px solid var(--line-2);
        border-radius: 4px;
        white-space: nowrap;
    }
    .entry {
        display: inline-block;
        width: 44px;
        color: var(--hue);
        text-align: center;
    }
    .beaten {
        color: var(--ink-3);
        text-decoration: line-through 1px var(--fault);
    }
    @container board (max-width: 600px) {
        p,
        p small {
            padding: 0 1px;
            font: 400 12px var(--cond);
        }
        .entry {
            width: 16px;
        }
    }
</style>
