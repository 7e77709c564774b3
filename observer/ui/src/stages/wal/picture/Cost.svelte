<!-- Shows how long each write to the key "n" took under one sync policy, and whether the write survived the power
     failure. -->
<script lang="ts">
    import type { Store } from '../wal';
    import { isLost, formatLatency, type Box } from './layout';

    let { store, box, font, synced }: { store: Store; box: Box; font: number; synced: boolean } = $props();

    const count = 3;
    const all = $derived(store.records.filter((r) => r.change?.key === 'n' && r.heard > 0));
    const writes = $derived(all.filter((r) => (r.policy !== 'never') === synced).slice(0, count));
    const longest = $derived(Math.max(1, ...all.map((r) => r.latency)));
    const lost = $derived(writes.filter(isLost).length);
    const decided = $derived(writes.length > 0 && writes.every((r) => r.survived || r.fate === 'lost'));
    const [left, inner] = $derived([box.x + font * 0.8, box.width - font * 1.6]);
    const top = $derived(box.y + font * 5.4);
    const pitch = $derived((box.height - font * 11) / count);
    const bottom = $derived(top + count * pitch);
</script>

<g font-size={font}>
    <rect class="band" {...box} rx="8" />
    <text class="strong" x={left} y={box.y + font * 1.9} font-size={font * 1.3}
        >{synced ? 'With' : 'Without'} fsync</text
    >
    <text x={left} y={box.y + font * 3.3}>{synced ? 'fsync slowed for this demo' : 'No waiting for the disk'}</text>
    {#if synced}<text x={left} y={box.y + font * 4.5}>(about 1 ms on an SSD)</text>{/if}
    {#each { length: count - writes.length }, i (i)}
        {@const row = writes.length + i}
        <text x={left} y={top + (row + 0.15) * pitch + font}>Write {row + 1}</text>
    {/each}
    {#each writes as write, i (write.lsn)}
        {@const y = top + i * pitch + pitch * 0.15}
        {@const bar = Math.max(4, Math.min(font * 1.6, pitch * 0.85 - font * 3.4))}
        <text class="strong" x={left} y={y + font}>Write {i + 1}</text>
        <text x={left} y={y + font * 2.7 + bar}>OK in {formatLatency(write.latency)}</text>
        <rect
            class="bar"
            x={left}
            y={y + font * 1.5}
            width={Math.max(3, (inner * write.latency) / longest)}
            height={bar}
        />
        {#if decided}
            <text class={isLost(write) ? 'lost' : 'safe'} x={left + inner} y={y + font} text-anchor="end"
                >{isLost(write) ? 'lost' : 'kept'}</text
            >
        {/if}
    {/each}
    {#if decided}
        <path class="outage" d={`M${left} ${bottom + font * 0.8}h${inner}`} />
        <text x={left} y={bottom + font * 2.3}>After a power failure:</text>
        <text class={lost > 0 ? 'lost' : 'safe'} x={left} y={bottom + font * 4.4} font-size={font * 1.5}
            >{lost} of {writes.length} lost</text
        >
    {/if}
</g>
