<!-- Links to the labs that an ending lists under `next`. -->
<script lang="ts">
    import { toRun } from '../model/route';
    import type { Session } from '../model/session.svelte';
    import type { Lab } from '../wire/gen/lab_pb';
    import { suggestedLabs } from './following';

    let { session, lab }: { session: Session; lab: Lab } = $props();
    const suggested = $derived(session.carried || session.looksOnly ? [] : suggestedLabs(session, lab));
</script>

{#if suggested.length > 0}
    <h2>What to try next</h2>
    {#each suggested as next, i (i)}
        <p><a class="lnk" href={toRun('lab', next.lab)}>{next.say || session.titleOf(next.lab)}</a><br />{next.hint}</p>
    {/each}
{/if}
