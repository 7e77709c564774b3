<!-- Buttons that export and import the notebook that is stored in the browser. -->
<script lang="ts">
    import { download } from '../model/copy';
    import { many } from '../model/format';
    import type { Session } from '../model/session.svelte';
    import Icon from '../shell/Icon.svelte';
    import type { MergedNotebook } from '../tab/notebook';

    let { session, file }: { session: Session; file: (joining: string) => Promise<MergedNotebook> } = $props();
    const name = 'orrery.notebook';
    const maxFileBytes = 32 << 20; // This is far larger than any real notebook.

    async function exportNotebook(): Promise<void> {
        download(new Blob([(await file('')).text]), name);
        session.say(`Saved ${name}. Import it in another browser, or run: orrery notebook --add ${name}`);
    }
    async function importNotebook(chooser: HTMLInputElement): Promise<void> {
        const chosen = chooser.files?.[0];
        if (!chosen) return;
        const { offered, added } = await file(chosen.size > maxFileBytes ? '' : await chosen.text());
        chooser.value = '';
        if (offered === 0)
            return session.say(
                `${chosen.name} contains no notebook entries. Choose a notebook that was saved from this page or with: orrery notebook --save FILE`,
                true,
            );
        await Promise.all([session.loadNotebook(), session.loadLabs()]);
        session.say(`Added ${added} of ${many(offered, 'entry', 'entries')} to your notebook.`);
    }
</script>

<p class="say">
    The notebook is stored only in this browser, which may delete it without warning. Safari can do so after seven days
    without a visit. Save it as a file to keep it.
</p>
<p class="files">
    <button
        class="b adder"
        type="button"
        disabled={session.notebook.length === 0 &&
            !session.checklists.some(({ items }) => items.some(({ wallNs }) => wallNs > 0n)) &&
            session.otherStudents.length === 0 &&
            !session.tasks.some((task) => task.solved || task.solvedBy.length > 0) &&
            !session.assignments.some((one) => one.passed)}
        onclick={() => void exportNotebook()}><Icon name="book" /> Save as a file</button
    >
    <label class="b adder"
        ><Icon name="plus" /> Import a file
        <input
            class="sr"
            type="file"
            disabled={session.line !== 'open'}
            onchange={(e) => void importNotebook(e.currentTarget)}
        /></label
    >
</p>

<style>
    .files {
        display: flex;
        flex-wrap: wrap;
        gap: 8px;
        margin-bottom: 20px;
    }
</style>
