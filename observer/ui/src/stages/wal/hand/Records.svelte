<!-- The log records in the page cache or on the disk. A record has the same slot in both, and none is ever hidden. -->
<script lang="ts">
    import type { Store } from '../wal';
    import { isCheckpointed, writesIn } from './database';

    interface Props {
        place: 'cache' | 'log';
        store: Store | undefined;
        lsns: number[]; // They include a record that is still on its way.
    }
    let { place, store, lsns }: Props = $props();

    const fewestSlots = 6;
    const slots = $derived(Math.max(fewestSlots, lsns.length));
    const records = $derived(
        writesIn(store).filter(({ fate }) => fate !== 'appended' && (fate === 'durable') === (place === 'log')),
    );
</script>

<ol
    data-place={place}
    class:dense={slots > fewestSlots}
    style:--slots={slots}
    style:--hue={place === 'log' ? 'var(--k-data)' : 'var(--k-vote)'}
>
    {#each { length: slots }, i (i)}
        {@const record = records.find(({ lsn }) => lsn === lsns[i])}
        {@const erased = record?.fate === 'doubtful' || record?.fate === 'lost'}
        {@const saved = record && !erased && isCheckpointed(store, record)}
        <li
            data-place={lsns[i] && `${place}/${lsns[i]}`}
            class:awaited={!record}
            class:saved
            class:erased
            aria-hidden={!record}
        >
            <b>{record?.words.replaceAll(' ', '')}</b>
            {#if saved}<small>in data file</small>{:else if erased}<span class="sr">erased</span>{/if}
        </li>
    {/each}
</ol>

<style>
    ol {
        display: grid;
        grid-template-columns: repeat(min(var(--slots), 12), minmax(0, 1fr));
        grid-auto-rows: 1fr;
        gap: 3px;
        min-height: 52px;
        margin: 0;
        padding: 0;
        list-style: none;
        font: 21px/1 var(--cond);
    }
    li {
        display: grid;
        place-content: center;
        border: 2px solid var(--hue);
        border-radius: 5px;
        background: color-mix(in srgb, var(--hue) 14%, var(--bg-2));
        text-align: center;
    }
    small {
        font-size: 12px;
    }
    .dense {
        font-size: 14px;
    }
    .dense small {
        display: none;
    }
    .saved {
        border: 1px solid var(--line-2);
        background: var(--bg-3);
        color: var(--ink-2);
    }
    @container board (max-width: 700px) {
        ol {
            grid-template-columns: repeat(3, minmax(0, 1fr));
            min-height: 60px;
            font-size: 15px;
        }
        .dense {
            grid-template-columns: repeat(5, minmax(0, 1fr));
            font-size: 13px;
        }
        small {
            display: none;
        }
    }
</style>
