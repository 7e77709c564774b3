<!-- A partition's whole log, with its reader's position above it and the group's committed offset below it. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { whyNoBroker } from '../../kafka/hand/clients';
    import {
        committedIn,
        endOf,
        hueOf,
        lagOf,
        ownerOf,
        partitions,
        poll,
        readsOf,
        shortName,
        type State,
    } from './model';

    let { s, seen, partition }: { s: State; seen: State; partition: number } = $props();

    const slots = $derived(Math.max(8, ...partitions.map((p) => endOf(s, p))));
    const reader = $derived(seen.stage.history.at(-1)?.readers[partition]);
    const position = $derived(seen.stage.reached[partition] ?? 0);
    const committed = $derived(committedIn(seen, partition));
    const owner = $derived(ownerOf(s, partition));
    const why = $derived(
        whyNoBroker(s) ||
            (!owner && 'No running consumer owns this partition.') ||
            (lagOf(s, partition) === 0 && 'This partition has no unread record.'),
    );
</script>

{#snippet marker(offset: number, text: string, hue: string)}
    <p class="offsets">
        <span class:flipped={offset > slots / 2} style:left="{(100 * offset) / slots}%" style:color={hue}>{text}</span>
    </p>
{/snippet}

<section data-place="partition {partition}" aria-label="Partition {partition}" style:--hue={hueOf(reader)}>
    <header>
        <h2>Partition {partition} <b>lag {lagOf(seen, partition)}</b></h2>
        <MoveButton move={owner ? poll(owner, partition) : []} {why} label="Process a record from partition {partition}"
            >Process</MoveButton
        >
    </header>
    {@render marker(position, reader ? `${shortName(reader)} is here` : 'paused', hueOf(reader))}
    <ol style:grid-template-columns="repeat({slots}, minmax(0, 1fr))">
        {#each { length: endOf(seen, partition) }, offset (offset)}
            {@const reads = readsOf(seen, { partition, offset }).length}
            <li class:processed={offset < position} class:repeated={reads > 1}>
                <span>{offset}</span>
                {#if reads > 0}<small>{reads > 1 ? `×${reads}` : '✓'}</small>{/if}
            </li>
        {/each}
    </ol>
    {@render marker(committed, `committed ${committed}`, 'var(--ok)')}
</section>

<style>
    section {
        padding: 5px 10px;
        border: 2px solid var(--hue);
        border-radius: 6px;
        background: var(--bg-2);
    }
    header {
        display: flex;
        align-items: center;
        justify-content: space-between;
    }
    h2 b {
        margin-left: 8px;
        color: var(--hue);
        font-size: 19px;
    }
    ol {
        display: grid;
        height: 40px;
        margin: 0;
        padding: 0;
        list-style: none;
    }
    li {
        display: grid;
        place-content: center;
        margin: 0 1px;
        border: 1px solid var(--hue);
        border-radius: 3px;
        background: color-mix(in srgb, var(--hue) 22%, var(--bg-2));
        font: 500 15px/16px var(--cond);
        text-align: center;
        container-type: inline-size;
    }
    li small {
        color: inherit;
    }
    .processed {
        border-color: var(--line-2);
        background: none;
        color: var(--ink-3);
    }
    .repeated {
        border: 2px solid var(--brass-g);
        background: var(--brass-bg);
        color: var(--ink);
    }
    .offsets {
        position: relative;
        height: 18px;
    }
    .offsets span {
        position: absolute;
        padding: 0 5px;
        box-shadow: -2px 0 currentColor;
        font: 500 14px/18px var(--cond);
        white-space: nowrap;
    }
    .offsets .flipped {
        box-shadow: 2px 0 currentColor;
        translate: -100%;
    }
    @container (max-width: 9px) {
        li > * {
            display: none;
        }
    }
    @container board (max-width: 600px) {
        section {
            padding: 5px;
        }
        h2 b {
            display: block;
            margin: 0;
        }
    }
</style>
