<!-- Finds events by node, kind, words or a pattern, and steps through what was found. -->
<script lang="ts">
    import { onMount } from 'svelte';
    import type { Session } from '../model/session.svelte';
    import Icon from '../shell/Icon.svelte';
    import { parseSearch, stepTo, type Found } from './search';
    import type { Looking } from './view.svelte';

    let { session, looking, nodes, onfound, onjump, onclose }: {
        session: Session; looking: Looking; nodes: Map<number, string>;
        onfound: (found: Found[]) => void; onjump: (found: Found) => void; onclose: () => void;
    } = $props();
    const most = 2000;
    let typed = $state('');
    let found = $state.raw<Found[]>([]);
    let more = $state(false);
    let at = $state(-1);
    let asked = $state('');
    let trouble = $state('');
    let busy = $state(false);
    let field: HTMLInputElement;

    onMount(() => field.focus());

    async function search(): Promise<void> {
        const what = parseSearch(typed, name => [...nodes].find(([, other]) => other.toLowerCase() === name)?.[0]);
        if (!what) return;
        busy = true;
        trouble = '';
        try {
            const finding = await session.find(what, most);
            found = finding.found.map(h => ({ event: h.ordinal, ns: h.ns, node: h.node }));
            more = finding.more;
        } catch (error) {
            trouble = error instanceof Error ? error.message : String(error);
            found = [];
        }
        busy = false;
        asked = typed;
        at = -1;
        onfound(found);
    }

    async function step(forward: boolean): Promise<void> {
        if (typed !== asked) await search();
        if (found.length === 0) return;
        at = stepTo(found, looking.at, found[at]?.event ?? 0, forward);
        const to = found[at];
        if (to) onjump(to);
    }

    function key(event: KeyboardEvent): void {
        if (event.key === 'Enter') void step(!event.shiftKey);
        else if (event.key === 'Escape') onclose();
        else return;
        event.preventDefault();
    }

    const said = $derived(
        trouble || (busy ? 'searching' : asked !== typed || asked === '' ? 'press Enter to search' : found.length === 0 ? 'no matches' : `${at >= 0 ? `${at + 1} of ` : ''}${found.length}${more ? ' or more' : ''}`),
    );
</script>

<div class="find" role="search">
    <Icon name="search" />
    <input type="search" bind:this={field} bind:value={typed} onkeydown={key} aria-label="Find events" spellcheck="false"
        placeholder="n3 heartbeat.Opinion suspected=true" title="Type node names, followed by an event type, text or a pattern such as receive from=n2" />
    <span class="said" class:badtext={trouble !== ''} role="status">{said}</span>
    <button class="b sq" type="button" aria-label="Previous match (Shift+Enter)" onclick={() => void step(false)}><Icon name="prev" /></button>
    <button class="b sq" type="button" aria-label="Next match (Enter)" onclick={() => void step(true)}><Icon name="next" /></button>
    <button class="b sq" type="button" aria-label="Close the search (Esc)" onclick={onclose}><Icon name="kill" /></button>
</div>
