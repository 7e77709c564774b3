<!-- A dialog for copying a share link to the current run. -->
<script lang="ts">
    import { untrack } from 'svelte';
    import type { Session } from '../model/session.svelte';
    import { requestShareLink, shareOptions } from '../model/share';
    import { inTab } from '../platform/here';
    import ShareDialog from './ShareDialog.svelte';

    let { session, onexport, onclose }: { session: Session; onexport: () => void; onclose: () => void } = $props();
    let dialog: ReturnType<typeof ShareDialog>;
    let link = $state('');
    let failure = $state('');
    const position = untrack(() => session.where());
    const name = untrack(() => session.run?.name ?? '');
    // A walkthrough's link opens at its step, and a puzzle's at its board.
    const incidents = untrack(() =>
        session.lab?.beats.length || session.byHand
            ? []
            : (session.incidents?.incidents ?? []).filter(({ background }) => !background),
    );
    let title = $state('');
    let note = $state('');
    let incident = $state(0);
    let isCurrent = $state(false); // The link contains what the fields say.
    const options = $derived(link ? shareOptions(link, incident ? {} : position, inTab, location.href) : []);

    /* Making a link reads the whole run, so it waits for a pause in the typing. */
    $effect(() => {
        const intro = { title: title.trim(), note: note.replace(/\s+/g, ' ').trim(), incident: BigInt(incident) };
        let isWanted = true;
        async function makeLink(): Promise<void> {
            if (!session.run?.simulated) return;
            try {
                const text = await requestShareLink((q) => session.ask(q), { intro });
                if (isWanted) [link, isCurrent, failure] = [text, true, ''];
            } catch (error) {
                if (isWanted) failure = error instanceof Error ? error.message : String(error);
            }
        }
        isCurrent = false;
        const timer = setTimeout(() => void makeLink(), untrack(() => link) ? 250 : 0);
        return () => {
            isWanted = false;
            clearTimeout(timer);
        };
    });
</script>

<ShareDialog bind:this={dialog} bind:title bind:note {options} {isCurrent} {failure} {onclose}>
    {#snippet heading()}Share <span class="mono">{name}</span>{/snippet}
    {#snippet field()}
        {#if incidents.length > 0}
            <label for="linkincident">Open at</label>
            <select id="linkincident" bind:value={incident}>
                <option value={0}>The current moment</option>
                {#each incidents as { id, event, label, atNs, headline } (id)}
                    <option value={event}>{label} at {(atNs / 1e9).toFixed(1)} s: {headline}</option>
                {/each}
            </select>
        {/if}
    {/snippet}
    {#if link}
        <p>Anyone who opens this link sees an exact replay of this run and can continue from this point.</p>
    {:else if !session.run?.simulated}
        {@const recording = session.status?.recording}
        <p>A link can replay only a simulated run, and this run uses real processes.</p>
        {#if recording}
            <div class="ways">
                <button class="b" type="button" onclick={onexport}>Export</button>
                <span><b>Web page</b> Export the run as one file that opens in any browser.</span>
                {#if inTab}<!-- The recording is in the browser's storage, so it has no path. -->
                    <button class="b" type="button" onclick={onexport}>Download</button>
                    <span><b>Recording</b> Send the recording to someone who has Orrery.</span>
                {:else}
                    <button class="b" type="button" onclick={() => void dialog.copy('Path', recording)}>Copy</button>
                    <span
                        ><b>Recording</b> Send this file to someone who has Orrery.<code class="mono">{recording}</code
                        ></span
                    >
                {/if}
            </div>
        {/if}
    {/if}
</ShareDialog>
