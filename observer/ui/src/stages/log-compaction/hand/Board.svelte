<!-- The producer above the broker's log, and the consumer's table and the log cleaner below it. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import Reason from '../../../hand/Reason.svelte';
    import Choice from '../../kafka/hand/Choice.svelte';
    import { broker, producer, whyNoBroker } from '../../kafka/hand/clients';
    import Drawing from '../../kafka/hand/Drawing.svelte';
    import Stack from '../../kafka/hand/Stack.svelte';
    import { initialCleanerState } from '../../kafka/log-cleaner';
    import Table from '../picture/Table.svelte';
    import type { TableRow } from '../scene';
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
    import Segments from './Segments.svelte';

    let { s, seen }: BoardProps<Compaction> = $props();

    const lastDay = 40; // A clock can be set at most 1,000 hours ahead.
    const recordsMax = 18; // A longer log would not fit on a phone.
    const retentions = { [dayMs]: '1 day', [7 * dayMs]: '7 days' };

    const records = $derived(recordsOf(seen));
    const cleaner = $derived(seen.stage.partitions[0]?.cleaner ?? initialCleanerState);
    const day = $derived(Math.floor(seen.stage.skewMs / dayMs));
    const noBroker = $derived(whyNoBroker(seen));
    // The results of a pass stay in view until the next move.
    const justCleaned = $derived(seen.stage.cleanedEvent > (seen.commands.at(-1)?.event ?? Infinity));
    const scanned = $derived(justCleaned ? seen.stage.offsetMap : cleaner.offsetMap);
    const whyNoWrite = $derived(
        noBroker ||
            (recordsOf(s).length >= recordsMax && 'The board has no room for more records. Compact the log first.'),
    );
    const whyNoRead = $derived(noBroker || (unread(s).length === 0 && 'The consumer has nothing left to read.'));

    function timerOf(key: string): string {
        const tombstone = records.findLast((record) => record.key === key && record.tombstone);
        if (!tombstone) return '';
        const left = (seen.stage.tombstones[tombstone.offset]?.expiresMs ?? NaN) - seen.stage.clockMs;
        return Number.isNaN(left) ? 'no timer' : left > 0 ? formatSpan(left) : 'expired';
    }

    const priceCell = (price: string, missing: string) => ({ text: price ? `$${price}` : missing, empty: !price });
    const prices = $derived<TableRow[]>([
        {
            name: 'price read',
            note: '',
            cells: keys.map((key) => ({
                ...priceCell(listedPrice(seen.stage, key), 'none'),
                wrong: missedDeletion(seen, key),
            })),
        },
        {
            name: 'true price',
            note: '',
            faint: true,
            cells: keys.map((key) => priceCell(truePrice(seen, key), 'deleted')),
        },
    ]);
    const findings = $derived<TableRow[]>([
        {
            name: 'offset map',
            note: 'latest offset',
            cells: keys.map((key) => ({
                text: key in scanned ? `at ${scanned[key]}` : justCleaned ? 'none' : '',
                empty: justCleaned && !(key in scanned),
            })),
        },
        { name: 'tombstone', note: 'time left', cells: keys.map((key) => ({ text: timerOf(key) })) },
    ]);
</script>

{#snippet table(label: string, rows: readonly TableRow[])}
    <Drawing {label}>
        {#snippet children(width, height)}
            {@const layout = {
                left: 0,
                x: width / 3,
                y: 20,
                cellWidth: (2 * width) / 3 / keys.length,
                rowHeight: (height - 20) / rows.length,
            }}
            <Table {layout} {keys} {rows} small={width < 340} />
        {/snippet}
    </Drawing>
{/snippet}

<Stack>
    <div class="cafe">
        <div class="producer">
            <NodeBox node={producer} class="with-toolbar">
                <div class="toolbar writes">
                    {#each keys as key (key)}
                        <MoveButton move={write(key)} why={whyNoWrite} label="Write {key} ${nextPrice(s, key)}"
                            ><span>Write <b style:color={hueOf(key)}>{key}&nbsp;${nextPrice(s, key)}</b></span
                            ></MoveButton
                        >
                        <MoveButton
                            move={remove(key)}
                            why={noBroker || (!truePrice(s, key) && `There is no price for ${key}.`)}
                            >Delete {key}</MoveButton
                        >
                    {/each}
                </div>
            </NodeBox>
        </div>
        <div class="broker">
            <NodeBox
                node={broker}
                note="holds {records.length} of the {endOf(seen)} records written"
                class="with-toolbar"
            >
                <div class="toolbar controls">
                    <MoveButton move={roll} why={activeBase(s) === endOf(s) && 'The active segment is empty.'}
                        >Close the segment</MoveButton
                    >
                </div>
                <Drawing label="The log" place="log">
                    {#snippet children(width, height)}<Segments {s} {seen} {width} {height} />{/snippet}
                </Drawing>
                <div class="wide-only"><Reason at="n{broker}" lines={1} /></div>
            </NodeBox>
        </div>
        <NodeBox node={consumer} note={unread(seen).length > 0 ? 'has not caught up' : 'has caught up'}>
            <div class="controls reads">
                <MoveButton move={readOne} why={whyNoRead}>Read one record</MoveButton>
                <MoveButton move={readAll} why={whyNoRead}>Read to the end</MoveButton>
            </div>
            {@render table('Prices', prices)}
            <Reason at="n{consumer}" />
        </NodeBox>
        <section class="broker-part" class:down={noBroker} aria-label="The broker’s log cleaner" data-place="cleaner">
            <div class="controls">
                <h2 class="wide-only">The broker’s cleaner <small>day {day + 1}</small></h2>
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
            {@render table('What the cleaner found', findings)}
            <Reason at="cleaner" />
        </section>
    </div>
</Stack>

<style>
    .cafe {
        --height: 96px;
        display: grid;
        grid-template-columns: minmax(0, 9fr) minmax(0, 11fr);
        gap: 14px;
    }
    .producer,
    .broker {
        --height: 250px;
        grid-column: 1 / -1;
    }
    .writes {
        display: grid;
        grid-template-columns: repeat(6, minmax(0, 108px));
        gap: 4px;
    }
    h2 {
        flex: 1;
    }
    @container board (max-width: 780px) {
        .cafe {
            --height: 76px;
            gap: 8px 4px;
            font-family: var(--cond);
        }
        .broker {
            --height: 226px;
        }
        .cafe .producer .toolbar.writes {
            grid-area: 2 / 1 / 3 / -1;
        }

        .cafe .reads > :global(.b) {
            flex: 1;
        }
    }
</style>
