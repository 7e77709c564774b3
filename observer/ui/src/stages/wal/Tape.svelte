<script lang="ts">
    import { bytes } from '../../model/format';
    import { ascii, hex, headerBytes, partsOf } from './record';
    import { leastWidth, perByte, ruler } from './scale';
    import type { LogRecord, Store } from './wal';
    import EventLink from '../../shell/EventLink.svelte';

    let { store, name, onjump }: { store: Store; name: string; onjump: (ordinal: number) => void } = $props();
    const shownMax = 60;
    const rowsMax = 3;
    const bodyShown = 22;
    let strip: HTMLDivElement | undefined = $state();
    let wide = $state(780);
    let picked = $state(0); // lsn
    const shown = $derived(store.records.slice(-shownMax));
    const before = $derived(store.records.length - shown.length);
    const lastSynced = $derived(shown.findLast(r => r.fate === 'durable')?.lsn ?? 0);
    const replaying = $derived(!!store.replay && !store.replay.done);
    const follow = $derived(replaying ? (store.replay?.at ?? 0) : (shown[shown.length - 1]?.lsn ?? 0));
    const cut = $derived(store.replay?.done ? store.replay.cut : 0);
    const scale = $derived(perByte(shown.map(r => r.size), wide - 60));
    const bar = $derived(ruler(scale));
    // The bytes that are shown: up to the record that was picked, or is read, or is the newest.
    const rows = $derived.by(() => {
        const end = shown.findIndex(r => r.lsn === (picked || follow));
        const last = end < 0 ? shown.length : end + 1;
        return shown.slice(Math.max(0, last - rowsMax), Math.max(last, Math.min(rowsMax, shown.length)));
    });

    // Where it lies is looked at when the page has been laid out anyway: an observer tells just then.
    $effect(() => {
        void wide;
        const el = strip?.querySelector<HTMLElement>(`[data-lsn="${follow}"]`);
        if (!el || picked) return;
        const laidOut = new ResizeObserver(() => {
            laidOut.disconnect();
            if (strip) strip.scrollLeft = Math.max(0, el.offsetLeft + el.offsetWidth - strip.clientWidth + 48);
        });
        laidOut.observe(el);
        return () => laidOut.disconnect();
    });

    const words: Record<LogRecord['fate'], string> = {
        appended: 'not written yet', written: 'in the page cache', durable: 'synced', doubtful: 'not synced', lost: 'lost',
    };
    const titles = { crc: 'CRC-32C of the rest of the record', length: 'length of the body', lsn: 'log sequence number', behind: 'number of earlier records that may not be synced', type: '1 for a change, 2 for the end of a checkpoint', body: 'body' };
    function short(r: LogRecord): string {
        return r.type === 2 ? 'checkpoint' : (r.words.split(' = ')[0] ?? '');
    }
    const why = $derived(
        store.death?.how === 'powerless' ? `From LSN ${cut || store.gone[0]?.lsn} on, the records are missing or fail their checksum:`
        : 'These records had not reached the page cache when the process died:',
    );
    // The replay passes each record in the order in which it was read; all of them in less than a second.
    function passes(i: number): string {
        return `${((i * 900) / Math.max(1, shown.length)).toFixed(0)}ms`;
    }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -- it scrolls, so the keyboard must reach it -->
<div class="tape" bind:this={strip} bind:clientWidth={wide} role="region" aria-label={`The log of ${name}, to scale`} tabindex="0">
    <ol>
        {#if before > 0}<li class="more">{before} earlier</li>{/if}
        {#each shown as r, i (r.lsn)}
            {#if r.lsn === cut && r.fate === 'lost'}<li class="cutmark"><span>log ends here</span></li>{/if}
            <li data-lsn={r.lsn}>
                <button type="button" class={`rec ${r.torn ? 'doubtful' : r.fate}`} class:replayed={r.replayed} class:now={replaying && store.replay?.at === r.lsn} class:picked={picked === r.lsn}
                    style:width={`${Math.max(leastWidth, r.size * scale)}px`} style:--pass={passes(i)} title={`${r.size} bytes at ${r.offset}: ${r.words}`}
                    onclick={() => (picked = picked === r.lsn ? 0 : r.lsn)}>
                    <span class="head">{r.lsn}</span><span class="what">{short(r)}</span>
                    {#if r.acked}<span class="ack" title="acknowledged to the client">OK</span>{/if}
                    <span class="sr">{r.words}, {r.torn ? 'partly written, but replayed' : words[r.fate]}{r.acked ? ', acknowledged' : ''}</span>
                </button>
            </li>
            {#if r.lsn === lastSynced}<li class="syncline"><span>synced</span></li>{/if}
        {:else}<li class="more">The log is empty.</li>{/each}
    </ol>
</div>
{#if store.gone.length > 0}
    <p class="gone"><span class="badtext">{why}</span>
        {#each store.gone.slice(0, 6) as r (r.lsn)}<span class="chip" title={r.words}><s>{r.lsn} {short(r)}</s> {bytes(r.size)}{r.acked ? ', acknowledged' : ', not acknowledged'} <EventLink id={r.event} {onjump} /></span>{/each}
        {#if store.gone.length > 6}<span class="qq">and {store.gone.length - 6} more</span>{/if}</p>
{/if}
{#if rows.length > 0}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -- it scrolls, so the keyboard must reach it -->
    <div class="hexes" role="region" aria-label="Bytes of the log" tabindex="0">
        <table>
            <thead><tr><th scope="col">offset</th><th scope="col">change</th><th scope="col">state</th>{#each partsOf(headerBytes + 1) as [part] (part)}<th scope="col" title={titles[part]}>{part}</th>{/each}
                <th scope="col" class="ruler"><i style:width={`${bar.width}px`}></i> {bytes(bar.bytes)} in the log above</th></tr></thead>
            <tbody>
                {#each rows as r (r.lsn)}
                    <tr class={r.fate} class:now={replaying && store.replay?.at === r.lsn}>
                        <th scope="row">{r.offset}</th>
                        <td class="says" title={r.bytes ? ascii(r.bytes.subarray(headerBytes)) : ''}>{r.words}</td>
                        <td class="fate">{r.torn ? 'partly written, but replayed' : words[r.fate]}{r.acked ? ', acknowledged' : ''} <EventLink id={r.event} {onjump} /></td>
                        {#each partsOf(Math.min(r.size, headerBytes + bodyShown)) as [part, from, to] (part)}
                            <td class={part}>{r.bytes ? hex(r.bytes.subarray(from, to)) : '··'}{part === 'body' && r.size > headerBytes + bodyShown ? ' …' : ''}</td>
                        {/each}
                    </tr>
                {/each}
            </tbody>
        </table>
    </div>
{/if}
