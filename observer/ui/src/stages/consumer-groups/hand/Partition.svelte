<!-- A partition's log, with its reader's position above it and the group's committed offset below it. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { whyNoBroker } from '../../kafka/hand/clients';
    import Log from '../../kafka/hand/Log.svelte';
    import type { Pointer, RowRecord } from '../../kafka/partition/layout';
    import {
        committedIn,
        endOf,
        hueOf,
        lagOf,
        ownerOf,
        poll,
        readsOf,
        shortName,
        silentSessions,
        type State,
    } from './model';

    let { s, seen, partition }: { s: State; seen: State; partition: number } = $props();

    const reader = $derived(seen.stage.history.at(-1)?.readers[partition]);
    const absent = $derived(silentSessions(seen).find((member) => member.partitions.includes(partition)));
    const position = $derived(seen.stage.reached[partition] ?? 0);
    const committed = $derived(committedIn(seen, partition));
    const owner = $derived(ownerOf(s, partition));
    const why = $derived(
        whyNoBroker(s) ||
            (!owner && 'No running consumer owns this partition.') ||
            (lagOf(s, partition) === 0 && 'This partition has no unread record.'),
    );
    const records = $derived(
        Array.from({ length: endOf(seen, partition) }, (_, offset): RowRecord => {
            const reads = readsOf(seen, { partition, offset }).length;
            if (reads > 1) return { offset, state: 'duplicate', value: `×${reads}` };
            const record = { offset, value: reads > 0 ? '✓' : '' };
            return offset < position ? { ...record, state: 'faded' } : { ...record, color: 'var(--k-request)' };
        }),
    );
    const pointers = $derived<Pointer[]>([
        {
            offset: position,
            side: 'above',
            label: reader ? shortName(reader) : absent ? `owner ${shortName(absent.node)} is silent` : 'no consumer',
            tone: reader ? 'accent' : 'fault',
        },
        { offset: committed, label: `committed offset ${committed}`, shape: 'flag', tone: 'ok' },
    ]);
</script>

<section data-place="partition {partition}" aria-label="Partition {partition}" style:--hue={hueOf(reader)}>
    <header>
        <h2>Partition {partition} <b>lag {lagOf(seen, partition)}</b></h2>
        <MoveButton move={owner ? poll(owner, partition) : []} {why} label="Process a record from partition {partition}"
            >Process</MoveButton
        >
    </header>
    <Log label="Log of partition {partition}" {records} {pointers} slots={8} minPitch={8} first={position - 2} />
</section>

<style>
    section {
        --height: 102px;
        padding: 4px 10px 0;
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
    @container board (max-width: 780px) {
        section {
            --height: 92px;
            padding: 2px 4px 0;
        }
        h2 b {
            display: block;
            margin: 0;
            line-height: 1;
        }
    }
</style>
