<!-- The producer's prices, the broker's segments with the cleaner's controls, and the consumer's table. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import { list } from '../../../model/format';
    import Choice from '../../kafka/hand/Choice.svelte';
    import { broker, producer, whyNoBroker } from '../../kafka/hand/clients';
    import Log, { type Cell } from '../../kafka/hand/Log.svelte';
    import Stack from '../../kafka/hand/Stack.svelte';
    import { initialCleanerState } from '../../kafka/log-cleaner';
    import { keyColor } from '../../kafka/partition/layout';
    import type { LogRecord } from '../../kafka/topics';
    import {
        activeBase,
        clean,
        consumer,
        dayMs,
        endOf,
        formatSpan,
        keepFor,
        keys,
        listedPrice,
        missedDeletion,
        nextPrice,
        passDay,
        positionOf,
        readAll,
        readOne,
        recordsOf,
        remove,
        retentionMs,
        roll,
        truePrice,
        unread,
        write,
        type Compaction,
    } from './model';

    let { s }: BoardProps<Compaction> = $props();

    const lastDay = 40; // A clock can be set at most 1,000 hours ahead.
    const retentions = { [dayMs]: '1 day', [7 * dayMs]: '7 days' };
    const hueOf = (key: string): string | undefined => (keys.includes(key) ? keyColor(keys.indexOf(key)) : undefined);

    const records = $derived(recordsOf(s));
    const cleaner = $derived(s.stage.partitions[0]?.cleaner ?? initialCleanerState);
    const day = $derived(Math.floor(s.stage.skewMs / dayMs));
    const noBroker = $derived(whyNoBroker(s));
    // The results of a pass stay in view until the next move.
    const justCleaned = $derived(s.stage.cleanedEvent > (s.commands.at(-1)?.event ?? Infinity));
    const removed = $derived(cleaner.removed.filter(({ removedAt }) => removedAt >= (s.commands.at(-1)?.ns ?? 0)));
    const scanned = $derived(
        Object.entries(s.stage.offsetMap).map(([key, offset]) => `${key} at offset\u00a0${offset}`),
    );
    const marker = $derived({ offset: positionOf(s), label: 'consumer' });
    const whyNoRead = $derived(noBroker || (unread(s).length === 0 && 'The consumer has nothing left to read.'));

    function timerOf(offset: number): string {
        const left = (s.stage.tombstones[offset]?.expiresMs ?? NaN) - s.stage.clockMs;
        return Number.isNaN(left) ? 'no timer yet' : left > 0 ? `${formatSpan(left)} left` : 'expired';
    }

    function cellOf(record: LogRecord): Cell {
        const { offset, key, value, tombstone } = record;
        const cell = { offset, title: key, value: tombstone ? 'tombstone' : `$${value}`, hue: hueOf(key) };
        if (!records.includes(record)) return { ...cell, look: 'removed', note: 'removed' };
        if (records.some((r) => r.key === key && r.offset > offset))
            return { ...cell, look: 'faded', note: 'outdated' };
        return { ...cell, note: tombstone ? timerOf(offset) : 'latest' };
    }

    const segments = $derived.by(() => {
        const cells = [...records, ...removed].map(cellOf);
        // The cleaner does not move the consumer, whose position may therefore have no record.
        if (marker.offset < endOf(s) && !cells.some(({ offset }) => offset === marker.offset))
            cells.push({ offset: marker.offset, title: '', look: 'removed', note: 'gap' });
        cells.sort((a, b) => a.offset - b.offset);
        return cleaner.segments.flatMap((base, i) => {
            const next = cleaner.segments[i + 1];
            const own = cells.filter(({ offset }) => offset >= base && offset < (next ?? Infinity));
            const kind = next === undefined ? 'Active' : next <= cleaner.firstDirtyOffset ? 'Compacted' : 'Closed';
            return own.length > 0 || next === undefined ? [{ base, kind, cells: own }] : [];
        });
    });

    function verdictOn(key: string): string {
        if (missedDeletion(s, key)) return 'missed the deletion';
        return listedPrice(s.stage, key) === truePrice(s, key) ? 'correct' : 'not caught up';
    }
</script>

{#snippet price(key: string, value: string, missing: string)}
    <p class="price"><b style:color={hueOf(key)}>{key}:</b> <span>{value ? `$${value}` : missing}</span></p>
{/snippet}

<Stack>
    <NodeBox node={producer}>
        <div class="columns">
            {#each keys as key (key)}
                <div class="item controls">
                    {@render price(key, truePrice(s, key), 'deleted')}
                    <MoveButton move={write(key)} why={noBroker} label="Write ${nextPrice(s, key)} for {key}"
                        >Write ${nextPrice(s, key)}</MoveButton
                    >
                    <MoveButton
                        move={remove(key)}
                        why={noBroker || (!truePrice(s, key) && `There is no price for ${key}.`)}
                        label="Delete {key}">Delete</MoveButton
                    >
                </div>
            {/each}
        </div>
    </NodeBox>
    <NodeBox node={broker} note="holds {records.length} of the {endOf(s)} records written">
        <div class="segments">
            {#each segments as { base, kind, cells } (base)}
                <div class="segment" class:active={kind === 'Active'}>
                    <div class="controls">
                        <small>{kind} segment</small>
                        {#if kind === 'Active'}
                            <MoveButton
                                move={roll}
                                why={activeBase(s) === endOf(s) && 'The active segment is empty.'}
                                label="Close the segment">Close</MoveButton
                            >
                        {/if}
                    </div>
                    <Log
                        label="{kind} segment"
                        {cells}
                        end={kind === 'Active' ? endOf(s) : undefined}
                        markers={[marker]}
                    />
                </div>
            {/each}
        </div>
        <div class="controls">
            <MoveButton move={clean} class="pri">Run the cleaner</MoveButton>
            <MoveButton move={passDay} why={day >= lastDay && `The clock can move ahead by at most ${lastDay} days.`}
                >Let a day pass</MoveButton
            >
            <small>It is day {day + 1}.</small>
            <Choice
                label="Keep tombstones for"
                options={retentions}
                value={String(retentionMs(s))}
                move={keepFor}
                why={noBroker}
            />
        </div>
        <p class="rule">
            {#if justCleaned && scanned.length > 0}
                The latest records that this pass saw were <b>{list(scanned)}</b>.
            {:else}In closed segments, the cleaner keeps each key’s latest record and removes expired tombstones.{/if}
        </p>
    </NodeBox>
    <NodeBox node={consumer} note="builds a table from the records that it reads">
        <div class="columns">
            {#each keys as key (key)}
                <div class="item controls" class:wrong={missedDeletion(s, key)}>
                    {@render price(key, listedPrice(s.stage, key), 'no entry')}
                    <small>{verdictOn(key)}</small>
                </div>
            {/each}
        </div>
        <div class="controls">
            <MoveButton move={readOne} why={whyNoRead}>Read one record</MoveButton>
            <MoveButton move={readAll} why={whyNoRead}>Read to the end</MoveButton>
        </div>
    </NodeBox>
</Stack>

<style>
    .item {
        padding: 4px 8px;
        border: 1px solid var(--line);
        border-radius: 4px;
    }
    .wrong {
        border-color: var(--fault);
        background: var(--fault-bg);
    }
    .wrong small {
        color: var(--fault);
    }
    .price {
        flex: 1;
        margin: 0;
        font-size: 18px;
        white-space: nowrap;
    }
    .segments {
        --slot: 86px;
        --tall: 60px;
        display: flex;
        flex-wrap: wrap;
        gap: 8px;
    }
    .segment {
        flex: 1 1 280px;
        max-width: max-content;
        min-height: 138px;
        padding: 4px 6px 6px 3px;
        border: 1px solid var(--line-2);
        border-radius: 6px;
        background: var(--bg-1);
    }
    .segment > .controls {
        justify-content: space-between;
        min-height: 30px;
        padding-left: 5px;
    }
    .active {
        border-color: var(--ink);
        background: none;
    }
</style>
