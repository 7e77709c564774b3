<!-- Lets a student enter their name and download their work as a file to hand in. -->
<script lang="ts">
    import type { Session } from '../model/session.svelte';
    import Icon from '../shell/Icon.svelte';
    import BackupOffer from '../progress/BackupOffer.svelte';
    import { browserRecord } from '../progress/record';
    import { downloadWork } from '../progress/work-file';
    import { otherNames, saveFormerName, saveStudentName } from '../progress/student';

    let { session }: { session: Session } = $props();

    const refreshMs = 300;
    let refresh: ReturnType<typeof setTimeout> | undefined;
    let field: HTMLInputElement;
    let typed = $state<string>(); // The text being typed. It takes priority over the saved name, which may lag behind.
    let warned = $state(false);
    let editing = $state(false);
    let stillTyping = false; // The name has changed since the field got the focus.
    const unanswered = $derived(otherNames(session, browserRecord.owners()));
    const omitted = $derived(otherNames(session, [])); // Their work would have earned points.
    const listOfNames = new Intl.ListFormat('en');

    $effect(() => {
        if (!editing && typed?.trim() === session.student) typed = undefined;
    });

    function handleNameInput(): void {
        [typed, warned] = [field.value, false];
        const changes = typed.trim() !== session.student;
        void saveStudentName(session, typed.trim(), stillTyping);
        stillTyping ||= changes;
        clearTimeout(refresh);
        refresh = setTimeout(() => void session.loadLabs(), refreshMs);
    }

    async function downloadSubmission(click: MouseEvent): Promise<void> {
        if (click.detail > 1) return; // A double click would dismiss the warning before the student has seen it.
        const student = field.value.trim();
        await session.notebookFile?.(''); // Another tab may have changed the name.
        await saveStudentName(session, student, false);
        stillTyping = false;
        await session.loadLabs(); // The list of other names must be that of the name in the field.
        if ((!student || omitted.length > 0) && !warned) {
            warned = true;
            return student ? undefined : field.focus();
        }
        const name = `${student.replace(/[^\p{L}\p{M}\p{N}]+/gu, '-').replace(/^-|-$/g, '') || 'orrery'}.notebook`;
        await downloadWork(session, name, false, 'Send this file to your teacher.');
    }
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
            onblur={() => (editing = stillTyping = false)}
        />
    </label>
    <button
        class="b"
        type="button"
        disabled={session.looksOnly || !session.labsKnown}
        onclick={(click) => void downloadSubmission(click)}
    >
        <Icon name="book" />
        {#if warned && !session.student}Save without a name
        {:else if warned && omitted.length > 0}Save without that work
        {:else}Save a file to hand in{/if}
    </button>
    {#if warned && !session.student}
        <p class="badtext" role="alert">
            You have not entered a name, so your teacher may not know whose file this is.
        </p>
    {:else if warned && omitted.length > 0}
        <p class="badtext" role="alert">
            The file will leave out the work that was done as {listOfNames.format(omitted)}. If that was you, say so
            below before you save.
        </p>
    {/if}
    <p class="qq">
        If your work will be graded, enter your name before you start. Your name selects your version of some exercises.
    </p>
    {#if session.student && unanswered.length > 0 && !session.looksOnly}
        <p>
            Did you correct your name?
            {#each unanswered as name (name)}
                <button class="b" type="button" onclick={() => void saveFormerName(session, name)}
                    >Yes, I was {name}</button
                >
            {/each}
        </p>
    {/if}
    <BackupOffer {session} />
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
