<!-- Gathers what a lecturer needs: the semester, shorter courses, slides, problem sets and grading. -->
<script lang="ts">
    import { onMount, type Snippet } from 'svelte';
    import { routeText } from '../model/route';
    import type { Session } from '../model/session.svelte';
    import { labsInOrder } from '../path/contents';
    import { courses, semester } from '../path/courses';
    import { courseHref } from '../path/following';
    import { guideNames } from '../path/items';
    import { inTab } from '../platform/here';
    import { planHref, problemSetHref, weeks } from '../semester/weeks';
    import CourseCards from './CourseCards.svelte';

    let { session }: { session: Session } = $props();
    onMount(() => session.leave());
    $effect(() => {
        if (session.line === 'open') void session.loadLabs();
    });

    const guides = $derived(labsInOrder(session).filter(({ name }) => guideNames(session).includes(name)));
    const sections: [string, string, Snippet][] = [
        ['A semester', semester.text, weekList],
        [
            'Shorter courses',
            'Give your students the link to a course. Once they start it, the Next button leads them through its labs.',
            courseList,
        ],
        ['Slides', 'Every guide is also a set of slides, with the same live figures.', slides],
        ['Problem sets and sheets', 'Assign work on the screen or on paper.', problemSets],
        ['Grading', 'Students need no accounts, and you need no server.', grading],
    ];
    const site = inTab ? ` --site ${location.origin}${location.pathname}` : '';
</script>

{#snippet weekList()}
    <p>
        Send your students to <a class="lnk" href={courseHref(semester.id)}>the students’ page</a>, which has the
        readings and the problem sets. The lecture plans below include the answers to the written problems. Any visitor
        can open them, so base your grades on the graded exercises and the programs.
    </p>
    <ol class="weeks" aria-label="Weeks">
        {#each weeks as week, i (week.title)}
            <li>
                <b>{week.title}</b>
                <a class="lnk" href={planHref(i + 1)}>Plan and answers</a>
                <a class="lnk" href={problemSetHref(session, week)}>Problem set</a>
            </li>
        {/each}
    </ol>
{/snippet}

{#snippet courseList()}<CourseCards courses={courses.filter((course) => course !== semester)} />{/snippet}

{#snippet slides()}
    <nav class="slide-list" aria-label="Slides">
        {#each guides as { name, title } (name)}<a class="lnk" href={routeText({ page: 'guide', name, slide: 1 })}
                >{title}</a
            >{/each}
    </nav>
{/snippet}

{#snippet problemSets()}
    <p>
        <a class="lnk" href={routeText({ page: 'sheet' })}>Print a problem sheet</a> with generated problems and an answer
        key, for a worksheet or an exam.
    </p>
    <p>
        A problem set is a short YAML file. It can assign any walkthrough, guide or exercise, including the
        <a class="lnk" href={routeText({ page: 'tasks' })}>graded exercises</a> and the
        <a class="lnk" href={routeText({ page: 'assignments' })}>programming assignments</a>. To start, download a
        problem set from a week’s plan and edit it. This command prints the link for your students:
    </p>
    <pre>orrery tasks --problem-set week1.yaml{site}</pre>
{/snippet}

{#snippet grading()}
    <p>
        Each student enters their name on the problem set’s page, and chooses <b>Save a file to hand in</b>. Put the
        files in one folder, or download them from Canvas or Moodle as a ZIP archive. Then grade them with the installed
        program:
    </p>
    <pre>orrery grade handed-in --problem-set week1.yaml --csv > week1.csv</pre>
    <p>
        Orrery replays each solution to a graded exercise, so a student cannot fake one by editing the file.
        Walkthroughs, guides and the other exercises are self-reported, and a problem set’s page marks them. Add <code
            >--gradebook export.csv</code
        >
        to fill in a gradebook from Canvas or Moodle. To verify programs, test each one with <code>orrery try</code> and
        pass the reports with <code>--results</code>.
    </p>
{/snippet}

<main id="main" class="home toc course">
    <header>
        <h1>Teach with Orrery</h1>
        <nav class="jumps" aria-label="On this page">
            {#each sections as [title], i (title)}
                <button class="b" type="button" onclick={() => document.getElementById(`teach-${i}`)?.scrollIntoView()}
                    >{title}</button
                >
            {/each}
        </nav>
    </header>
    {#each sections as [title, text, content], i (title)}
        <section class="part" id="teach-{i}" aria-label={title}>
            <div>
                <h3>{title}</h3>
                <p>{text}</p>
            </div>
            <div class="content">{@render content()}</div>
        </section>
    {/each}
</main>

<style>
    .jumps {
        display: flex;
        flex-wrap: wrap;
        gap: 8px;
        margin-top: 10px;
    }
    section {
        border-top: 1px solid var(--line);
        scroll-margin-top: var(--topbar);
    }
    .content {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 12px;
        align-content: start;
        padding-top: 14px;
        font-size: 15px;
    }
    .content p {
        max-width: 80ch;
        line-height: 1.5;
    }
    b {
        font-weight: 500;
    }
    pre {
        margin: 0;
        padding: 10px 14px;
        border-radius: 6px;
        background: var(--bg-2);
        font: 400 13.5px/1.5 var(--mono);
        white-space: pre-wrap;
        overflow-wrap: anywhere;
    }
    .weeks {
        columns: 480px;
        column-gap: 40px;
    }
    .weeks li {
        display: flex;
        flex-wrap: wrap;
        gap: 6px 16px;
        padding: 8px 0;
        border-top: 1px solid var(--line);
        break-inside: avoid;
    }
    .weeks b {
        flex: 1 0 260px;
    }
    .slide-list {
        columns: 250px;
    }
    .slide-list a {
        display: block;
        width: fit-content;
        padding: 5px 0;
    }
    @media (max-width: 700px) {
        .weeks b {
            flex-basis: 100%;
        }
        .b {
            min-height: var(--touch);
        }
    }
</style>
