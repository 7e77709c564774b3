<!-- What the checkers find of a recording as a whole, once it is found. -->
<script lang="ts">
    import type { Judgement } from '../wire/gen/session_pb';
    import { many } from '../model/format';
    import { gravest } from '../model/library';
    import Checks from './Checks.svelte';

    let { judgement, trouble, onjump }: { judgement: Judgement | undefined; trouble: string; onjump: (ordinal: number) => void } = $props();
    const items = $derived(gravest(judgement?.checks ?? []));
    const untested = $derived((judgement?.checks.length ?? 0) - items.length);
</script>

<section class="judged" aria-label="Check results" aria-busy={!judgement && !trouble}>
    {#if judgement && items.length > 0}<Checks title="Checks of the whole run" {items} recorded {onjump} />{/if}
    {#if judgement && untested > 0}<p class="qq">{items.length > 0 ? `${many(untested, 'other guarantee was', 'other guarantees were')} not tested` : 'No guarantees were tested'} in this run.</p>
    {:else if trouble}<p class="qq">The run could not be checked: {trouble}</p>
    {:else if !judgement}<p class="qq" role="status">Checking the run…</p>{/if}
</section>
