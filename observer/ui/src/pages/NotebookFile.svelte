<!-- Buttons that save the notebook with the unfinished work, and that import a notebook into the browser version. -->
<script lang="ts">
    import { many } from '../model/format';
    import type { Session } from '../model/session.svelte';
    import { isSameStudent } from '../model/student-name';
    import Icon from '../shell/Icon.svelte';
    import { browserDrafts } from '../progress/drafts';
    import { saveStudentName } from '../progress/student';
    import { downloadBackup, importWork } from '../progress/work-file';

    let { session }: { session: Session } = $props();
    const maxFileBytes = 32 << 20; // This is far larger than any real notebook.
    let imported = $state(''); // The student of the latest imported file.

    async function importNotebook(chooser: HTMLInputElement): Promise<void> {
        const chosen = chooser.files?.[0];
        if (!chosen) return;
        const merged = await importWork(session, browserDrafts, chosen.size > maxFileBytes ? '' : await chosen.text());
        chooser.value = '';
        if (!merged?.offered)
            return session.say(
                `${chosen.name} contains no notebook entries. Choose a notebook that was saved from this page or with: orrery notebook --save FILE`,
                true,
            );
        await Promise.all([session.loadNotebook(), session.loadLabs()]);
        const { added, offered, damaged } = merged;
        imported = merged.student;
        const warning = damaged > 0 ? ' Part of the file is damaged, so some work may be missing.' : '';
        const kept = merged.keptDraft
            ? ' An editor already had newer or different code, so the imported program is under Earlier versions.'
            : '';
        const summary = `Added ${added} of ${many(offered, 'entry', 'entries')} to your notebook.`;
        session.say(summary + kept + warning, damaged > 0);
    }

    async function continueAsImported(): Promise<void> {
        await saveStudentName(session, imported, false);
        await Promise.all([session.loadNotebook(), session.loadLabs()]);
    }
</script>

<p class="say">
    {#if session.notebookFile}
        Your notebook and your programs are stored only in this browser, which may delete them without warning. Safari
        can do so after seven days without a visit. Save them as a file to keep them.
    {:else}
        To continue on another computer, save your notebook here. The file includes your unfinished work.
    {/if}
</p>
<p class="files">
    <button class="b adder" type="button" disabled={!session.labsKnown} onclick={() => void downloadBackup(session)}
        ><Icon name="book" /> Save as a file</button
    >
    {#if session.notebookFile}<label class="b adder"
            ><Icon name="plus" /> Import a file
            <input
                class="sr"
                type="file"
                disabled={!session.labsKnown}
                onchange={(e) => void importNotebook(e.currentTarget)}
            /></label
        >{/if}
</p>
{#if imported}
    <p class="say" role="status">
        {#if isSameStudent(imported, session.student)}
            You are working as {session.student}.
        {:else}
            That file has the work of {imported}, but you are still working as {session.student}.
            <button class="b adder" type="button" onclick={() => void continueAsImported()}
                >Continue as {imported}</button
            >
        {/if}
    </p>
{/if}

<style>
    .files {
        display: flex;
        flex-wrap: wrap;
        gap: 8px;
        margin-bottom: 20px;
    }
</style>
