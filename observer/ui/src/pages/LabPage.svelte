<!-- A lab's Exercises tab: its progress, its exercises, and a recap of what the learner has done. -->
<script lang="ts">
    import { onMount } from 'svelte';
    import { parentLabName } from '../model/chapters';
    import { many } from '../model/format';
    import type { Session } from '../model/session.svelte';
    import GlyphView from '../stages/GlyphView.svelte';
    import Completed from '../path/Completed.svelte';
    import { hasOnlyGuide, labsInOrder } from '../path/contents';
    import Continue from '../path/Continue.svelte';
    import { loadGoals } from './goals';
    import { exercisesOf } from '../path/items';
    import { chosenCourse, isAssigned } from '../path/following';
    import LabMeter from '../path/LabMeter.svelte';
    import { isLabComplete, stepsInCourse } from '../path/lab-progress';
    import LeaveRoute from '../path/LeaveRoute.svelte';
    import { nextStep, placeOfLab } from '../path/next';
    import Recap from './Recap.svelte';
    import { loadChecklist } from '../path/notebook.svelte';
    import { countDone, isCore, State, type Item } from '../path/path';
    import Ring from '../path/Ring.svelte';

    interface Props {
        session: Session;
        name: string; // A lab or one of its chapters.
        showsSummary: boolean;
    }
    let { session, name, showsSummary }: Props = $props();

    const labName = $derived(parentLabName(name));
    const lab = $derived(labsInOrder(session).find((one) => one.name === labName));
    const exercises = $derived(exercisesOf(session, labName));
    const required = $derived(exercises.filter(isCore));
    const more = $derived(exercises.filter((item) => !item.core));
    const next = $derived(nextStep(session, { lab: labName }).item);
    const course = $derived(chosenCourse(session));
    const inCourse = $derived(
        stepsInCourse(session, labName, course).filter((step) => required.some(({ id }) => id === step.id)),
    );
    const isShortened = $derived(inCourse.length < required.length);
    const standing = $derived.by(() => {
        if (isShortened)
            return `Your course takes only the walkthrough and ${many(inCourse.length, 'exercise')}. To complete the whole lab, solve all ${required.length}.`;
        if (hasOnlyGuide(session, labName)) return 'You complete this lab by working through its guide.';
        if (countDone(required) === required.length) return 'Answer the walkthrough’s questions to complete this lab.';
        return `To complete this lab, take the walkthrough and solve ${many(required.length, 'exercise')}. The guide is optional.`;
    });

    let goals = $state.raw<Record<string, string>>({});
    $effect(() => {
        if (lab)
            void loadGoals(lab).then(
                (loaded) => (goals = loaded),
                () => undefined,
            );
    });
    function goalOf({ id, title, note, lesson }: Item): string {
        if (lesson) return lesson; // What the puzzle said when it was solved.
        const goal = goals[id] ?? note ?? '';
        return goal === `${title}.` ? '' : goal;
    }

    onMount(() => session.leave());
    $effect(() => {
        if (session.line === 'open') void loadChecklist(session, labName);
    });
</script>

{#snippet list(items: Item[])}
    <ol class="exercise-list">
        {#each items as item (item.id)}
            {@const detail =
                item.state === State.SHOWN ? 'You have seen a solution. Now try it yourself.' : goalOf(item)}
            <li>
                <a href={item.href} class:upnext={item.id === next?.id}>
                    <i>{exercises.indexOf(item) + 1}</i>
                    <span
                        ><b>{item.title}</b>{#if isAssigned(session, item.id)}<small class="eyebrow"
                                >In your problem set</small
                            >{:else if isShortened && inCourse.some(({ id }) => id === item.id)}<small class="eyebrow"
                                >In your course</small
                            >{/if}{#if detail}<small>{detail}</small>{/if}</span
                    >
                    <Ring {item} />
                </a>
            </li>
        {/each}
    </ol>
{/snippet}

<main id="main" class="lab-page">
    {#if lab}
        <header>
            <GlyphView name={lab.name} fallback={lab.stage} />
            <p class="eyebrow">{placeOfLab(session, labName)}</p>
            <h1>{lab.title}</h1>
            {#if isLabComplete(session, labName)}<Completed {session} lab={labName} offers={false} />
            {:else}
                <p>{standing}</p>
                <LabMeter {session} lab={labName} />
            {/if}
            <Continue {session} lab={labName} />
            <LeaveRoute {session} />
        </header>
        {#if !showsSummary}
            <section>
                {#if required.length > 0 && more.length > 0}<h2>{isShortened ? 'The whole lab' : 'Required'}</h2>{/if}
                {@render list(required)}
                {#if more.length > 0}
                    {#if required.length > 0}<h2>Optional</h2>{/if}
                    {@render list(more)}
                {/if}
            </section>
        {/if}
        <Recap {session} {lab} {name} {showsSummary} />
    {:else if session.labsKnown}
        <h1>There is no lab named “{labName}”.</h1>
    {/if}
</main>
