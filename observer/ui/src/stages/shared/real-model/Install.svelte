<!-- Takes the place of a board whose model is missing or damaged. -->
<script lang="ts">
    import { usePlay } from '../../../hand/play.svelte';
    import Download from './Download.svelte';
    import type { Model } from './model';

    const { play, shown } = usePlay<Model>();
</script>

{#if play.target}
    <p role="status">Loading the model…</p>
{:else}
    <Download
        session={play.session}
        name={play.session.lab?.name ?? ''}
        refusal={shown().stage.rejection}
        locked={!play.session.canAct || play.locked !== ''}
        onretry={() => play.startOver()}
    />
{/if}
