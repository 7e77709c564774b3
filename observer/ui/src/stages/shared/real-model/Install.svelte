<!-- Offers to download the model, and then starts the puzzle again with it. -->
<script lang="ts">
    import { usePlay } from '../../../hand/play.svelte';
    import { capitalized } from '../../../hand/state';
    import { pretrained } from '../../../model/pretrained.svelte';
    import { inTab } from '../../../tab/here';

    const { play } = usePlay();
    let share = $state<number>();
    let problem = $state('');

    async function install(): Promise<void> {
        if (share !== undefined) return;
        [share, problem] = [0, ''];
        try {
            await play.session.installModel((done) => (share = done));
            pretrained.installed = true;
            play.startOver();
        } catch (error) {
            problem = capitalized(error instanceof Error ? error.message : String(error));
            share = undefined;
        }
    }
</script>

<section aria-label="Install the model">
    <h2>{pretrained.installed ? 'The installed model is damaged' : 'This tab needs a real language model'}</h2>
    {#if !pretrained.offered}
        <p>This site does not include the model. Install Orrery to use it.</p>
    {:else}
        <p>
            DistilBERT is a transformer that learned English from books and Wikipedia. It runs on this computer.
            {inTab
                ? 'Your browser keeps it for later visits.'
                : 'It comes from Hugging Face and needs 72 MB once installed.'}
        </p>
        <button class="b pri" type="button" aria-disabled={share !== undefined || play.locked !== ''} onclick={install}
            >Download the model ({inTab ? 72 : 268} MB)</button
        >
        {#if share !== undefined}
            <progress value={share} aria-label="Download"></progress>
            <p>{share < 0.995 ? `Downloading: ${Math.floor(100 * share)}%` : 'Preparing the model…'}</p>
        {/if}
        <p role="alert">{problem}</p>
    {/if}
</section>

<style>
    section {
        display: grid;
        gap: 12px;
        justify-items: start;
        max-width: 460px;
        margin: 12vh auto 0;
    }
    progress {
        width: 100%;
        accent-color: var(--brass-g);
    }
    [role='alert'] {
        color: var(--fault);
        overflow-wrap: anywhere;
    }
</style>
