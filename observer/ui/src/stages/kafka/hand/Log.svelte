<!-- A partition as the walkthroughs draw it. Its records shrink as it grows, so nothing around it moves. -->
<script lang="ts">
    import { layoutRow, LINE_HEIGHT, type Pointer, type RowRecord } from '../partition/layout';
    import PartitionRow from '../partition/PartitionRow.svelte';
    import Drawing from './Drawing.svelte';

    interface Props {
        label: string;
        place?: string; // Trips refer to a record as PLACE/OFFSET.
        records: readonly RowRecord[];
        slots: number; // How many records fit before they shrink.
        minPitch: number;
        first?: number; // The offset that stays in view when the records can shrink no further.
        pointers?: readonly Pointer[];
    }
    let { label, place, records, slots, minPitch, first, pointers = [] }: Props = $props();

    const pointerHeight = 26;
    const noteWidth = 54;
    const withoutNotes = $derived(records.map((record) => ({ ...record, note: '' })));
    const above = $derived(pointers.some(({ side }) => side === 'above') ? pointerHeight : 2);
    const below = $derived(LINE_HEIGHT + (pointers.some(({ side }) => side !== 'above') ? pointerHeight : 0));
</script>

<Drawing {label}>
    {#snippet children(width, height)}
        {@const box = { x: 0, y: above, width, height: height - above - below }}
        {@const row = layoutRow(width / records.length < noteWidth ? withoutNotes : records, {
            ...box,
            end: slots,
            minPitch,
            maxPitch: 110,
            first,
            pointers,
        })}
        <PartitionRow {row} />
        <rect data-place={place} {...box} fill="none" />
        {#each row.slots.filter(({ offset }) => place && offset <= records.length) as { offset, x } (offset)}
            <rect
                data-place="{place}/{offset}"
                {x}
                y={row.y}
                width={row.pitch}
                height={row.height + LINE_HEIGHT}
                fill="none"
            />
        {/each}
    {/snippet}
</Drawing>
