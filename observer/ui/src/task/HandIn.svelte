<!-- Lets a student enter their name and download their work as a file to hand in. -->
<script lang="ts">
    import { create } from '@bufbuild/protobuf';
    import { download } from '../model/copy';
    import type { Session } from '../model/session.svelte';
    import Icon from '../shell/Icon.svelte';
    import { NotebookAskSchema } from '../wire/gen/session_pb';
    import { draftEntries } from '../workbench/drafts';
    import { saveStudentName } from './student';

    let { session }: { session: Session } = $props();

    const refreshMs = 300;
    let refresh: ReturnType<typeof setTimeout> | undefined;
    let field: HTMLInputElement;
    let typed = $state<string>(); // The text being typed. It takes priority over the saved name, which may lag behind.
    let warned = $state(false);
    let allNames = $state(false);
    let editing = $state(false);

    $effect(() => {
        if (!editing && typed?.trim() === session.student) typed = undefined;
    });

    function handleNameInput(): void {
        [typed, warned] = [field.value, false];
        void saveStudentName(session, typed.trim());
        clearTimeout(refresh);
        refresh = setTimeout(() => void session.loadLabs(), refreshMs);
    }

    async function downloadSubmission(): Promise<void> {
        const student = field.value.trim();
        if (!student && !warned) {
            warned = true;
            return field.focus();
        }
        await session.notebookFile?.(''); // Reload the notebook to include entries from other tabs.
        await saveStudentName(session, student);
        const value = create(NotebookAskSchema, { asFile: true, allNames, drafts: draftEntries(session.assignments) });
        const answer = await session.ask({ case: 'notebook', value });
        if (answer.case !== 'notebook') return;
        if (!answer.value.file) return session.say('There is no work to hand in yet.', true);
        const name = `${student.replace(/[^\p{L}\p{M}\p{N}]+/gu, '-').replace(/^-|-$/g, '') || 'orrery'}.notebook`;
        download(new Blob([answer.value.file]), name);
        session.say(`Saved ${name}. Send this file to your teacher.`);
    }
    const showError = (error: Error): void => session.say(`The file was not saved: ${error.message}`, true);
</script>

<div class="hand-in">
    <label class="name">
        Your name or student ID
        <input
            type="text"
            maxlength="60"
            disabled={session.looksOnly || !session.labsKnown}
            value={typed ?? session.student}
            bind:this={field}
            oninput={handleNameInput}
            onfocus={() => (editing = true)}
            onblur={() => (editing = false)}
        />
    </label>
    <button
        class="b"
        type="button"
        disabled={session.looksOnly || !session.labsKnown}
        onclick={() => void downloadSubmission().catch(showError)}
    >
        <Icon name="book" />
        {warned ? 'Save without a name' : 'Save a file to hand in'}
    </button>
    {#if warned}
        <p class="badtext" role="alert">
            You have not entered a name, so your teacher may not know whose file this is.
        </p>
    {/if}
    <p class="qq">
        If your work will be graded, enter your name before you start. It selects your variant of each task, so a task
        that you solved under another name counts only if your teacher accepts it.
    </p>
    {#if session.otherStudents.length > 0}
        <p>
            <label
                ><input type="checkbox" bind:checked={allNames} /> The work that was done as {session.otherStudents.join(
                    ', ',
                )} is mine too, so include it in the file.</label
            >
        </p>
    {/if}
</div>

<style>
    .hand-in {
        display: flex;
        flex-wrap: wrap;
        gap: 8px 12px;
        align-items: end;
    }
    .hand-in p {
        flex-basis: 100%;
        overflow-wrap: anywhere;
        font-size: 14px;
    }
    .name {
        display: grid;
        gap: 4px;
        color: var(--ink-2);
        font-size: 14px;
    }
    .name input,
    button {
        height: 40px;
    }
    .name input {
        width: 240px;
        padding: 0 10px;
        border: 1px solid var(--line-2);
        border-radius: var(--r-2);
        background: var(--bg-2);
        color: var(--ink);
        font: inherit;
    }
</style>
