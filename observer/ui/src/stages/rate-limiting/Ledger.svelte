<!-- The same requests, one column each; a row for each gateway with its verdict on them. -->
<script lang="ts">
    import { bytes } from '../../model/format';
    import { isDead } from '../../model/processes';
    import FateMark from './FateMark.svelte';
    import { algorithms, levelAt, tokenBucket } from './limits';
    import { disputed, type Asked, type Gateway } from './ratelimit';

    let { asked, rows, key, at, picked, nameOf, onpick, onjump }: {
        asked: Asked[]; rows: Gateway[]; key: string; at: number; picked: number[]; nameOf: (node: number) => string;
        onpick: (node: number) => void; onjump: (ordinal: number) => void;
    } = $props();
    const words = { acc: 'accepted', shp: 'delayed', rej: 'rejected' };
    let fits = $state(20); // columns
    const shown = $derived(asked.slice(-Math.max(14, fits)));
    function label(g: Gateway): string {
        return g.share || rows.filter(r => r.algorithm === g.algorithm).length > 1 && g.node > 6 ? `shared ${nameOf(g.node)}` : (algorithms[g.algorithm] ?? nameOf(g.node));
    }
    function measure(el: HTMLElement): { destroy: () => void } {
        const look = new ResizeObserver(() => (fits = Math.floor((el.clientWidth - 375) / 23)));
        look.observe(el);
        return { destroy: () => look.disconnect() };
    }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -- it scrolls, so the keyboard must reach it -->
<div class="ledgerbox" use:measure role="region" aria-label="Decisions" tabindex="0">
    <table class="ledger">
        <caption class="sr">Each limiter's decision on each request for key {key}</caption>
        <thead><tr><th scope="col" class="who">request</th>
            {#each shown as a (a.number)}<th scope="col" class:div={disputed(a)}>{a.number}</th>{/each}
            <td class="fill"></td><th scope="col" class="tot">tokens</th><th scope="col" class="tot">accepted</th><th scope="col" class="tot">delayed</th><th scope="col" class="tot">rejected</th><th scope="col" class="tot">memory</th></tr></thead>
        <tbody>
            {#each rows as g (g.node)}
                {@const lane = g.lanes[key]}
                <tr class:dead={isDead(g.life)}>
                    <th scope="row" class="who"><button type="button" class:picked={picked.includes(g.node)} aria-pressed={picked.includes(g.node)} title={`Show ${nameOf(g.node)} and its controls`} onclick={() => onpick(g.node)}>{label(g)}</button></th>
                    {#each shown as a (a.number)}
                        {@const v = a.verdicts[g.node]}
                        <td class:div={disputed(a)}>{#if v}<button type="button" aria-label={`request ${a.number}: ${words[v.fate]}`} onclick={() => onjump(v.event)}><svg class="fig" width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"><FateMark fate={v.fate} x={7} y={7} r={v.fate === 'rej' ? 4.6 : 5} /></svg></button>{:else}<i></i>{/if}</td>
                    {/each}
                    <td class="fill"></td><td class="tot">{lane?.algorithm === tokenBucket && !isDead(g.life) ? levelAt(lane, at).toFixed(1) : ''}</td><td class="tot">{lane?.acc ?? 0}</td><td class="tot">{lane?.shp ?? 0}</td><td class="tot">{lane?.rej ?? 0}</td><td class="tot">{lane ? bytes(lane.stateBytes) : ''}</td>
                </tr>
            {/each}
        </tbody>
    </table>
</div>
