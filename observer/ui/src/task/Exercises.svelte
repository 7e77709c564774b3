<!-- All tasks, or the items of one assignment, and the file that a student hands in. -->
<script lang="ts">
    import { create } from '@bufbuild/protobuf';
    import { onMount } from 'svelte';
    import { TaskSummarySchema, type TaskSummary } from '../wire/gen/lab_pb';
    import { download } from '../model/copy';
    import { routeText, type Assignment } from '../model/route';
    import type { Session } from '../model/session.svelte';
    import { asTask, countSolved, tasksOf } from '../model/tasks';
    import { alongPath } from '../pages/courses';
    import Icon from '../shell/Icon.svelte';
    import TaskList from './TaskList.svelte';

    let { session, assignment }: { session: Session; assignment: Assignment | undefined } = $props();
    onMount(() => {
        session.leave();
        session.typedStudent = '';
    });
    $effect(() => {
        session.exercisesHref = routeText(assignment ? { page: 'exercises', assignment } : { page: 'exercises' });
        if (session.line === 'open') void session.loadLabs();
    });

    const student = $derived(session.typedStudent || session.student);
    // Another name means other variants, which have yet to be solved.
    const tasks = $derived(
        session.tasks.map((task) => (student === session.student ? task : { ...task, solved: false })),
    );

    function itemNamed(name: string): TaskSummary[] {
        const lab = session.labs.find((one) => one.name === name);
        if (!lab) return tasks.filter((task) => task.name === name);
        const answered = session.progress.find((progress) => progress.lab === name)?.exercises ?? 0;
        const solved = answered >= Math.max(1, lab.exercises.length);
        return [create(TaskSummarySchema, { name, title: lab.title, promise: lab.promise, solved })];
    }
    const points = $derived(assignment && new Map(assignment.items.map((item) => [item.name, item.points])));
    const listed = $derived(points ? [...points.keys()].flatMap(itemNamed) : tasks);
    const programPoints = $derived(new Map(assignment?.programming?.map((item) => [item.name, item.points])));
    const programs = $derived(session.assignments.filter((one) => programPoints.has(one.name)).map(asTask));
    const unknown = $derived([
        ...[...(points?.keys() ?? [])].filter((name) => itemNamed(name).length === 0),
        ...[...programPoints.keys()].filter((name) => !programs.some((one) => one.name === name)),
    ]);
    const solved = $derived(countSolved([...listed, ...programs]));

    async function handIn(): Promise<void> {
        const answer = await session.ask({
            case: 'notebook',
            value: { $typeName: 'orrery.NotebookAsk', asFile: true },
        });
        if (answer.case !== 'notebook') return;
        const name = `${session.student.replace(/[^\p{L}\p{N}]+/gu, '-').replace(/^-|-$/g, '') || 'orrery'}.notebook`;
        download(new Blob([answer.value.file]), name);
        session.say(`Saved ${name}. Send this file to your teacher.`);
    }
</script>

<main id="main" class="wrap notebook">
    <h1>{assignment ? assignment.title || 'Assignment' : 'Exercises'}</h1>
    <p class="say">
        In each task, you work on a simulated cluster, and Orrery checks the result from its events. You have completed
        {solved} of {listed.length + programs.length}.
    </p>
    <div class="hand-in">
        <label>
            Your name or student ID
            <input
                type="text"
                maxlength="60"
                value={session.student}
                oninput={(event) => (session.typedStudent = event.currentTarget.value.trim())}
            />
        </label>
        <button
            class="b"
            type="button"
            disabled={solved === 0 && !session.assignments.some((one) => one.passed)}
            onclick={() => void handIn()}
        >
            <Icon name="book" /> Save a file to hand in
        </button>
        <p class="qq">
            If your work will be graded, enter your name before you start. It selects your variant of each task, so only
            tasks that you solve under this name count.
        </p>
    </div>
    {#if session.labsKnown && unknown.length > 0}
        <p class="troubled">This installation of Orrery does not have {unknown.join(', ')}.</p>
    {/if}
    {#if assignment}
        {#if listed.length > 0}<TaskList title="What to do" tasks={listed} {points} />{/if}
        {#if programs.length > 0}<TaskList
                title="Programming assignments"
                tasks={programs}
                points={programPoints}
            />{/if}
    {:else}
        {#each alongPath(session.labs) as lab (lab.name)}
            {@const own = tasksOf(lab.name, tasks)}
            {#if own.length > 0}<TaskList title={lab.title} tasks={own} />{/if}
        {/each}
    {/if}
</main>

<style>
    h1 {
        overflow-wrap: anywhere;
    }
    .hand-in {
        display: flex;
        flex-wrap: wrap;
        gap: 8px 12px;
        align-items: end;
    }
    .hand-in p {
        flex-basis: 100%;
        font-size: 14px;
    }
    label {
        display: grid;
        gap: 4px;
        color: var(--ink-2);
        font-size: 14px;
    }
    input,
    button {
        height: 40px;
    }
    input {
        width: 240px;
        padding: 0 10px;
        border: 1px solid var(--line-2);
        border-radius: var(--r-2);
        background: var(--bg-2);
        color: var(--ink);
        font: inherit;
    }
</style>
