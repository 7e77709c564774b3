<!-- The producer's prices, the log cleaner and the consumer's table, above the broker's segments. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import Reason from '../../../hand/Reason.svelte';
    import Choice from '../../kafka/hand/Choice.svelte';
    import { broker, producer, whyNoBroker } from '../../kafka/hand/clients';
    import Log, { type Cell } from '../../kafka/hand/Log.svelte';
    import Stack from '../../kafka/hand/Stack.svelte';
    import { initialCleanerState } from '../../kafka/log-cleaner';
    import type { LogRecord } from '../../kafka/topics';
    import {
        activeBase,
        clean,
        consumer,
        dayMs,
        endOf,
        formatSpan,
        hueOf,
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

    let { s, seen }: BoardProps<Compaction> = $props();

    const lastDay = 40; // A clock can be set at most 1,000 hours ahead.
    const retentions = { [dayMs]: '1 day', [7 * dayMs]: '7 days' };

    const records = $derived(recordsOf(seen));
    const cleaner = $derived(seen.stage.partitions[0]?.cleaner ?? initialCleanerState);
    const day = $derived(Math.floor(seen.stage.skewMs / dayMs));
    const noBroker = $derived(whyNoBroker(seen));
    // The results of a pass stay in view until the next move.
    const justCleaned = $derived(seen.stage.cleanedEvent > (seen.commands.at(-1)?.event ?? Infinity));
    const removed = $derived(cleaner.removed.filter(({ removedAt }) => removedAt >= (seen.commands.at(-1)?.ns ?? 0)));
    const scanned = $derived(justCleaned ? seen.stage.offsetMap : cleaner.offsetMap);
    const marker = $derived({ offset: positionOf(seen), label: 'consumer' });
    const whyNoRead = $derived(noBroker || (unread(s).length === 0 && 'The consumer has nothing left to read.'));

    function timerOf(offset: number): string {
        const left = (seen.stage.tombstones[offset]?.expiresMs ?? NaN) - seen.stage.clockMs;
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
        if (marker.offset < endOf(seen) && !cells.some(({ offset }) => offset === marker.offset))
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
        if (missedDeletion(seen, key)) return 'missed the deletion';
        return listedPrice(seen.stage, key) === truePrice(seen, key) ? 'correct' : 'not caught up';
    }
</script>

{#snippet price(key: string, value: string, missing: string)}
    <p class="price"><b style:color={hueOf(key)}>{key}:</b> <span>{value ? `$${value}` : missing}</span></p>
{/snippet}

<Stack>
    <div class="cafe">
        <NodeBox node={producer}>
            {#each keys as key (key)}
                <div class="item controls">
                    {@render price(key, truePrice(seen, key), 'deleted')}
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
        </NodeBox>
        <section class="cleaner" aria-label="The broker’s log cleaner" data-place="cleaner">
            <h2>The broker’s log cleaner <small>on day {day + 1}</small></h2>
            <div class="controls">
                <MoveButton move={roll} why={activeBase(s) === endOf(s) && 'The active segment is empty.'}
                    >Close the segment</MoveButton
                >
                <MoveButton move={clean} class="pri">Run the cleaner</MoveButton>
                <MoveButton
                    move={passDay}
                    why={day >= lastDay && `The clock can move ahead by at most ${lastDay} days.`}
                    >Let a day pass</MoveButton
                >
            </div>
            <Choice
                label="Keep tombstones for"
                options={retentions}
                value={String(retentionMs(s))}
                move={keepFor}
                why={noBroker}
            />
            <p class="controls scanned">
                <small>Latest offsets</small>
                {#each keys as key (key)}
                    <span class="token" class:awaited={!(key in scanned)}>{key} <b>{scanned[key] ?? '–'}</b></span>
                {/each}
            </p>
            <Reason at="cleaner" lines={3} />
        </section>
        <div class="consumer">
            <NodeBox node={consumer}>
                <div class="controls">
                    <MoveButton move={readOne} why={whyNoRead}>Read one record</MoveButton>
                    <MoveButton move={readAll} why={whyNoRead}>Read to the end</MoveButton>
                </div>
                {#each keys as key (key)}
                    <div class="item controls" class:wrong={missedDeletion(seen, key)}>
                        {@render price(key, listedPrice(seen.stage, key), 'no entry')}
                        <small>{verdictOn(key)}</small>
                    </div>
                {/each}
                <Reason at="n{consumer}" lines={3} />
            </NodeBox>
        </div>
        <div class="broker">
            <NodeBox node={broker} note="holds {records.length} of the {endOf(seen)} records written">
                <div class="segments">
                    {#each segments as { base, kind, cells } (base)}
                        <div class="segment" class:active={kind === 'Active'}>
                            <Log
                                label="{kind} segment"
                                place="log"
                                {cells}
                                end={kind === 'Active' ? endOf(seen) : undefined}
                                markers={[marker]}
                            />
                            <small>{kind} segment</small>
                        </div>
                    {/each}
                </div>
                <Reason at="n{broker}" lines={1} />
            </NodeBox>
        </div>
    </div>
</Stack>

<style>
    /* The log comes last, so that no button moves when it grows. */
    .cafe {
        display: grid;
        grid-template-columns: repeat(3, minmax(0, 1fr));
        gap: 48px 10px;
    }
    .broker {
        grid-column: 1 / -1;
    }
    .consumer,
    .cleaner {
        display: grid;
        gap: 6px;
    }
    .cleaner {
        padding: 10px;
        border: 1px solid var(--line-2);
        border-radius: 6px;
        background: var(--bg-2);
    }
    .cleaner .scanned {
        gap: 4px;
        font-family: var(--cond);
    }
    .item {
        padding: 2px 6px;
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
        --slot: 78px;
        --tall: 54px;
        display: flex;
        flex-wrap: wrap;
        gap: 8px;
        margin-top: 18px;
        font-family: var(--cond);
    }
    .segment {
        display: grid;
        align-content: space-between;
        flex: 1 1 280px;
        max-width: max-content;
        min-height: 118px;
        padding: 4px 6px 6px 3px;
        border: 1px solid var(--line-2);
        border-radius: 6px;
        background: var(--bg-1);
    }
    .segment > small {
        padding-left: 5px;
    }
    .active {
        border-color: var(--ink);
        background: none;
    }
    @container board (max-width: 780px) {
        .cafe {
            grid-template-columns: minmax(0, 1fr);
            gap: 8px;
        }
        .cafe :global(section),
        .cafe .cleaner {
            gap: 2px;
            padding-block: 3px;
        }
        .item {
            padding-block: 0;
            border: 0;
        }
        .cafe :global(.b.b) {
            padding: 0 6px;
            font-family: var(--cond);
        }
        .consumer {
            order: 1;
        }
        .segments {
            --slot: 66px;
            font-size: 13px;
            margin: 0;
        }
    }
</style>
