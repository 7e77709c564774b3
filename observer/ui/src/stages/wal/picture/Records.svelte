<!-- Draws the numbered log records since the last checkpoint, each in the page cache or on the disk. -->
<script lang="ts">
    import { many } from '../../../model/format';
    import { shorten } from '../../shared/labels';
    import type { Store } from '../wal';
    import { isLost, type Layout } from './layout';

    let { store, layout }: { store: Store; layout: Layout } = $props();

    const columns = 5;
    const { font, log, memory, disk } = $derived(layout);
    const appended = $derived(store.records.filter((r) => r.change && r.lsn >= store.replayFrom));
    // A record waits inside the process until it is written, so a crash can lose it without touching the page cache.
    const all = $derived(appended.filter((r) => r.floor === 'kernel' || r.floor === 'disk'));
    const unwritten = $derived(appended.filter((r) => !all.includes(r)));
    const capacity = 2 * columns;
    const onDisk = $derived(all.filter((r) => r.floor === 'disk'));
    const bands = $derived([onDisk, all.filter((r) => r.floor !== 'disk')].map((band) => band.slice(-capacity)));
    // While all records fit in one band, each keeps its slot, so that fsync moves it straight down.
    const drawn = $derived((all.length > capacity ? bands : [all]).flatMap((band) => [...band.entries()]));
    const durable = $derived(onDisk.filter((r) => !isLost(r)).length);
    const lost = $derived(all.filter(isLost).length);
    const pitch = $derived({
        x: log.width / columns,
        y: Math.min(font * 2.3, (disk.y + disk.height - disk.cards - 4) / 2),
    });
    const wide = $derived(pitch.x > 72);
</script>

<g text-anchor="end" transform="translate({log.x + log.width} 0)">
    {#if all.length > durable && wide}
        <text class={lost > 0 ? 'lost' : 'dirty'} y={memory.label}
            >{lost > 0 ? many(lost, 'lost record') : many(all.length - durable, 'unsynced record')}</text
        >
    {/if}
    {#if unwritten.length > 0 && wide}
        {@const gone = unwritten.every(isLost)}
        <text class={gone ? 'lost' : 'dirty'} y={memory.y + font * 1.4}
            >{many(unwritten.filter((r) => gone || !isLost(r)).length, 'record')}
            {gone ? 'never left the process' : 'queued in the process'}</text
        >
    {/if}
    <text class:safe={durable > 0} y={disk.y + font * 1.4}
        >{many(durable, 'durable record')}{store.cachedCheckpoint ? '' : ' since the checkpoint'}</text
    >
    {#if onDisk.length > capacity && wide}<text y={disk.label}>The newest {capacity} are shown.</text>{/if}
</g>
{#each drawn as [i, record] (record.lsn)}
    {@const synced = record.floor === 'disk'}
    {@const x = log.x + (i % columns) * pitch.x}
    {@const y = (synced ? disk : memory).cards + Math.floor(i / columns) * pitch.y}
    <g class="card {isLost(record) ? 'lost' : synced ? 'safe' : 'dirty'}" style:transform="translate({x}px, {y}px)">
        <rect width={pitch.x - 5} height={pitch.y - 5} rx="4" />
        <text x={pitch.x / 2 - 2.5} y={pitch.y / 2 + 2} font-size={wide ? 14 : 12} text-anchor="middle"
            >{wide ? `#${record.lsn} ` : ''}<tspan class="strong">{shorten(record.words.replaceAll(' ', ''), 5)}</tspan
            ></text
        >
    </g>
{/each}
