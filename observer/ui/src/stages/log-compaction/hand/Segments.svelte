<!-- The log in its segments, below a lane for each key. The results of a move stay marked until the next move. -->
<script lang="ts">
    import { usePlay } from '../../../hand/play.svelte';
    import { LINE_HEIGHT, offsetX, type RowRecord } from '../../kafka/partition/layout';
    import { layoutLogsAndTable } from '../layout';
    import Log from '../picture/Log.svelte';
    import { allWrittenRecords, logSegments, plainRecord } from '../scene';
    import { endOf, hueOf, keys, positionOf, recordsOf, type State } from './model';

    let { s, seen, width, height }: { s: State; seen: State; width: number; height: number } = $props();

    const { motion } = usePlay();
    const small = $derived(width < 600);
    const partition = $derived(seen.stage.partitions[0]);
    const moveBegan = $derived(motion.scene.clicks.at(-1) ?? Infinity);
    const read = $derived(s.stage.consumed.filter(({ event }) => event > moveBegan).map(({ offset }) => offset));
    const removed = $derived(partition?.cleaner.removed ?? []);
    const removedNow = $derived(removed.filter(({ removedAt }) => removedAt >= (seen.commands.at(-1)?.ns ?? 0)));
    const showsGaps = $derived(width / endOf(seen) >= 60);
    const crowded = $derived(width / (recordsOf(seen).length + removedNow.length) < 40);

    const records = $derived(
        allWrittenRecords(partition).map((entry): RowRecord => {
            const record = {
                ...plainRecord(entry),
                value: `${crowded ? '' : '$'}${entry.value}`,
                color: hueOf(entry.key),
            };
            const removal = removed.find(({ offset }) => offset === entry.offset);
            if (removal && removedNow.includes(removal)) return { ...record, state: 'deleted' };
            if (removal) return { ...record, state: 'removed', collapse: showsGaps ? 0 : 1 };
            const isOutdated = recordsOf(seen).some(({ key, offset }) => key === entry.key && offset > entry.offset);
            return isOutdated ? { ...record, state: 'faded' } : record;
        }),
    );
    const layout = $derived.by(() => {
        const slots: RowRecord[] = [...records, { offset: endOf(seen), state: 'removed' }];
        const segments = (partition ? logSegments(partition) : [])
            .map((segment) =>
                segment.kind === 'active' ? { ...segment, to: segment.to + 1 } : { ...segment, name: 'closed' },
            )
            .filter(({ from, to }) => slots.some(({ offset, collapse }) => offset >= from && offset < to && !collapse));
        const pointers = [{ offset: positionOf(seen), label: 'consumer' }];
        const log = {
            title: '',
            records: slots,
            segments,
            pointers,
            lanes: keys.length,
            footer: 12,
            minPitch: 1,
            slots: 8,
        };
        return layoutLogsAndTable({ width, height, small }, [log], keys.length, 0).logs[0];
    });
</script>

{#snippet place(name: string, x: number, y: number, width: number, height: number)}
    <rect data-place={name} {x} {y} {width} {height} fill="none" />
{/snippet}

{#if layout}
    {@const { row, lanes, laneHeight } = layout}
    {@const written = allWrittenRecords(s.stage.partitions[0])}
    <g><Log {layout} {keys} cleaner={undefined} namesDirty={false} {small} /></g>
    {#each row.slots.filter((slot) => slot.width > 0) as { offset, x } (offset)}
        {@const lane = lanes[keys.indexOf(written.find((record) => record.offset === offset)?.key ?? '')]}
        {#if lane}{@render place(
                `log/lane ${offset}`,
                x + 2,
                lane - laneHeight / 2 + 3,
                row.pitch - 4,
                laneHeight - 6,
            )}{/if}
        {@render place(`log/${offset}`, x, row.y, row.pitch, row.height + LINE_HEIGHT)}
    {/each}
    {#if read.length > 0}
        {@const [from, to] = [offsetX(row, Math.min(...read)), offsetX(row, Math.max(...read)) + row.pitch]}
        {@render place('log/read', from, row.y, to - from, row.height + LINE_HEIGHT)}
    {/if}
{/if}

<style>
    /* The only empty slot awaits the next record, so its offset is not struck out. */
    g :global([data-state='removed'] .offset.gone) {
        text-decoration: none;
    }
</style>
