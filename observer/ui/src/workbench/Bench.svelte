<!-- The workbench. It shows the problem statement, the code editor and the test result, or the timeline of the latest
     run. -->
<script lang="ts">
    import { create } from '@bufbuild/protobuf';
    import { onMount, setContext, tick, untrack } from 'svelte';
    import { NotebookAskSchema, type AssignmentSummary } from '../wire/gen/session_pb';
    import Statement from '../assignment/Statement.svelte';
    import { sourceProviderKey, type SourceProvider } from '../failure/source';
    import Guide from '../guide/Guide.svelte';
    import { download } from '../model/copy';
    import { routeText } from '../model/route';
    import type { Session } from '../model/session.svelte';
    import Explainer from '../pages/Explainer.svelte';
    import Icon from '../shell/Icon.svelte';
    import { requestPersistentStorage } from '../tab/persist';
    import { currentSet } from '../task/problem-set.svelte';
    import type { AssignmentFiles } from './course';
    import { createEditor, type Editor } from './editor';
    import Result from './Result.svelte';
    import { SavedProgram, type Version } from './saved';
    import { Tester } from './tester.svelte';

    interface Props {
        session: Session;
        assignment: AssignmentSummary;
        files: AssignmentFiles;
        library: string;
        timeline: boolean;
    }
    let { session, assignment, files, library, timeline }: Props = $props();

    const { name } = untrack(() => assignment);
    const program = untrack(() => new SavedProgram(assignment));
    const tester = untrack(() => new Tester(session, name, files.scenarios));
    const codeHref = routeText({ page: 'assignment', name });
    const timelineHref = routeText({ page: 'assignment', name, timeline: true });

    let source = program.source ?? untrack(() => files.starter);
    let saved = $state(true);
    let scenario = $state(0);
    let seed = $state(1);
    let host: HTMLElement;
    let editor: Editor | undefined;
    let libraryOpen = $state(false);
    let archived = $state.raw(program.versions);
    let inNotebook = $state.raw<Version[]>([]);

    const when = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' });
    const versions = $derived([...archived, ...inNotebook].sort((a, b) => b.time - a.time));
    const place = $derived(currentSet.placeOf(codeHref));
    const shown = $derived(timeline ? tester.shown : undefined);
    const busy = $derived(tester.outcome.kind === 'busy');
    const next = $derived(session.assignments[session.assignments.findIndex((one) => one.name === name) + 1]);
    const statement = $derived(
        files.statement.replace(
            /^```sh\norrery [^`]*```/m,
            'Write your program in the editor, and choose **Test all seeds**.',
        ),
    );

    function save(text: string): void {
        source = text;
        saved = program.save(text, session.student);
        archived = program.versions;
        requestPersistentStorage();
    }
    /* Loads code that another tab has saved, so that typing in this tab does not overwrite it. */
    function loadCodeFromOtherTab(): void {
        const newer = saved ? program.takeNewer() : undefined;
        if (newer !== undefined) editor?.load((source = newer));
        archived = program.versions;
    }
    function replaceCode(text: string, label: string): void {
        loadCodeFromOtherTab();
        const isKept = source === files.starter || program.archive(source, label);
        if (!isKept && !confirm('This browser cannot keep a copy of your code. Replace it anyway?')) return;
        if (isKept && source !== files.starter)
            session.say('To get your previous code back, choose it under Earlier versions.');
        editor?.replace(text);
    }
    function restoreSelectedVersion(menu: HTMLSelectElement): void {
        const version = versions[menu.selectedIndex - 1];
        menu.selectedIndex = 0;
        if (version) replaceCode(version.source, 'Before restoring');
    }
    async function loadVersionsFromNotebook(): Promise<void> {
        const answer = await session.ask({ case: 'notebook', value: create(NotebookAskSchema) });
        if (answer.case !== 'notebook') return;
        inNotebook = answer.value.attempts
            .filter((entry) => entry.lab === name && entry.program)
            .map(({ attempt, wallNs, program }) => ({
                label: attempt?.passed ? 'Passed' : 'Handed in',
                time: Number(wallNs / 1_000_000n),
                source: program,
            }));
    }
    async function runSeedLive(event: SubmitEvent): Promise<void> {
        event.preventDefault();
        if (await tester.watch(source, scenario, seed)) location.hash = timelineHref;
    }
    setContext<SourceProvider>(sourceProviderKey, {
        async locate(event) {
            const frames = await tester.locate(event);
            if (source === tester.source) editor?.markLine(frames.at(-1)?.line ?? 0);
            return frames;
        },
        edit: (line) => void showLine(line),
    });

    function showEvent(event: number): void {
        tester.select(event);
        location.hash = timelineHref;
    }
    async function showLine(line: number): Promise<void> {
        if (timeline) {
            location.hash = codeHref;
            await new Promise((done) => window.addEventListener('hashchange', done, { once: true }));
            await tick();
        }
        editor?.selectLine(line);
    }

    $effect(() => {
        const { outcome } = tester;
        if (outcome.kind !== 'report') return;
        scenario = files.scenarios.findIndex((one) => one.name === outcome.scenario);
        seed = outcome.seed;
    });
    $effect(() => {
        if (timeline && !tester.shown) location.replace(codeHref);
    });
    $effect(() => {
        // Rerun this effect when the assignments are reloaded, which happens whenever the student passes one.
        void session.assignments;
        loadVersionsFromNotebook().catch(() => undefined);
    });
    // Scroll back to the editor when the timeline closes, because a phone shows the editor below the problem statement.
    $effect(() => {
        if (timeline) return () => void tick().then(() => host?.scrollIntoView({ block: 'center' }));
    });
    onMount(() => {
        editor = createEditor(host, source, { change: save, test: () => void tester.testAll(source) });
        return () => {
            editor?.destroy();
            tester.stop();
        };
    });
</script>

<svelte:window onstorage={loadCodeFromOtherTab} onfocus={loadCodeFromOtherTab} onpageshow={loadCodeFromOtherTab} />

{#if shown}
    {#key shown}
        <Explainer session={shown.session} route={shown.route}>
            {#snippet panel(jump)}
                <aside class="rail" aria-label="Result">
                    <div class="side">
                        <p><a class="b pri" href={codeHref}><Icon name="code" /> Back to the code</a></p>
                        <Result outcome={tester.outcome} onevent={jump} online={showLine} />
                    </div>
                </aside>
            {/snippet}
        </Explainer>
    {/key}
    {#if shown.session.said}
        <p class="toast" class:bad={shown.session.said.bad} role="status">{shown.session.said.text}</p>
    {/if}
{/if}

<!-- Hide the editor instead of removing it while the timeline is open, so that it keeps its cursor and undo
     history. -->
<main class="bench" id={shown ? undefined : 'main'} hidden={shown !== undefined}>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (the statement must be scrollable by keyboard) -->
    <section class="text" aria-label="Statement" tabindex="0">
        <Statement {session} {assignment} text={statement} />
    </section>
    <div class="file">
        <b class="mono">node.js</b>
        {#if saved}<span class="qq">Saved in this browser as you type</span>
        {:else}<span class="unsaved" role="alert">This browser cannot save your code, so download it.</span>{/if}
        <span class="end">
            {#if versions.length > 0}
                <select
                    class="versions"
                    aria-label="Earlier versions"
                    onchange={(event) => restoreSelectedVersion(event.currentTarget)}
                >
                    <option>Earlier versions</option>
                    {#each versions as { label, time }, i (i)}<option>{label}, {when.format(time)}</option>{/each}
                </select>
            {/if}
            <button class="b ghost" type="button" onclick={() => (libraryOpen = true)}>Library</button>
            <button class="b ghost" type="button" onclick={() => replaceCode(files.starter, 'Before a reset')}
                >Reset</button
            >
            <button class="b ghost" type="button" onclick={() => download(new Blob([source]), 'node.js')}
                >Download</button
            >
        </span>
    </div>
    <div class="editor" bind:this={host}></div>
    <form class="actions" onsubmit={runSeedLive}>
        <button class="b" type="submit"><Icon name="resume" /> Run</button>
        <label>
            Scenario
            <select bind:value={scenario} title={files.scenarios[scenario]?.summary}>
                {#each files.scenarios as { name }, i (name)}<option value={i}>{name}</option>{/each}
            </select>
        </label>
        <label>Seed <input type="number" min="1" max="999999999" required bind:value={seed} /></label>
        <span class="end">
            {#if tester.shown}<a class="b" href={timelineHref}>Timeline</a>{/if}
            {#if busy}<button class="b" type="button" onclick={() => tester.stop()}><Icon name="stop" /> Stop</button
                >{/if}
            <button
                class="b pri"
                type="button"
                title="In the editor: Ctrl+Enter or ⌘Enter"
                onclick={() => void tester.testAll(source)}
            >
                <Icon name="check" /> Test all seeds
            </button>
        </span>
    </form>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (a long result must be scrollable by keyboard) -->
    <section class="result" aria-label="Result" aria-busy={busy} tabindex="0">
        <Result outcome={tester.outcome} onevent={showEvent} online={showLine} />
        {#if tester.outcome.kind === 'passed' && place}
            <p>
                {#if place.next}<a class="b" href={place.next}>Next item <Icon name="to" /></a>{/if}
                <a class="b" href={place.back.href}>Back to the problem set</a>
            </p>
        {:else if tester.outcome.kind === 'passed' && next}
            <p>
                <a class="b" href={routeText({ page: 'assignment', name: next.name })}
                    >Next: {next.title} <Icon name="to" /></a
                >
            </p>
        {/if}
    </section>
</main>
{#if libraryOpen}
    <Guide
        label="Library"
        title="orrery.js"
        text={`# orrery.js\n\nYour program loads this library with \`require('./orrery')\`.\n\n\`\`\`\`\n${library}\`\`\`\``}
        onclose={() => (libraryOpen = false)}
    />
{/if}

<style>
    .bench:not([hidden]) {
        display: grid;
        grid-template: auto minmax(120px, 1fr) auto auto / minmax(340px, 38%) minmax(0, 1fr);
        height: calc(100dvh - var(--topbar));
    }
    .text {
        grid-row: 1 / -1;
        padding: 16px 24px 0;
        overflow-y: auto;
        border-right: 1px solid var(--line);
        background: var(--bg-1);
        outline-offset: -2px;
    }
    .file,
    .actions,
    .end,
    label {
        display: flex;
        flex-wrap: wrap;
        gap: 6px 12px;
        align-items: center;
        font-size: 13px;
    }
    .file,
    .actions {
        padding: 6px 16px;
        border-bottom: 1px solid var(--line);
        background: var(--bg-1);
    }
    .actions {
        border-top: 1px solid var(--line-2);
    }
    .file b {
        font-weight: 500;
    }
    .end,
    label {
        gap: 6px;
    }
    .end {
        margin-left: auto;
    }
    .unsaved {
        color: var(--fault);
    }
    label {
        color: var(--ink-2);
    }
    input,
    select {
        height: 28px;
        padding: 0 6px;
        border: 1px solid var(--line-2);
        border-radius: var(--r-2);
        background: var(--bg-2);
        color: var(--ink);
    }
    input {
        width: 72px;
    }
    .versions {
        width: 132px;
    }
    .editor {
        font-size: 13px;
    }
    .result {
        min-height: 76px;
        max-height: 36vh;
        padding: 10px 16px;
        overflow-y: auto;
        background: var(--bg-1);
        outline-offset: -2px;
    }
    .side {
        padding: 12px 16px;
        background: var(--bg-1);
    }
    /* The failure's own view already explains it. */
    :global(.liveview:has(.failure)) .side :global(:is(.finding, .q, pre)) {
        display: none;
    }
    .side > p {
        margin-bottom: 12px;
    }
    @media (max-width: 899px) {
        .bench:not([hidden]) {
            display: block;
            height: auto;
        }
        .text {
            padding-inline: 16px;
            border: 0;
        }
        .file {
            border-top: 1px solid var(--line-2);
        }
        .editor {
            height: 60vh;
        }
        .result {
            min-height: 30vh;
            max-height: none;
        }
        .b,
        input,
        select {
            height: var(--touch);
        }
    }
</style>
