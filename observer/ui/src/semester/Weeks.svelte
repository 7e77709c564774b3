<!-- Lists the weeks of the semester, with the student's progress in each problem set. -->
<script lang="ts">
    import Markdown from '../markdown/Markdown.svelte';
    import { routeText, type ProblemSet } from '../model/route';
    import type { Session } from '../model/session.svelte';
    import { findItem } from '../path/items';
    import Meter from '../path/Meter.svelte';
    import { countDone, type Item } from '../path/path';
    import { problemSetIds } from '../path/problem-set.svelte';
    import Reading from '../task/Reading.svelte';
    import { problemSetOf, weeks } from './weeks';

    let { session }: { session: Session } = $props();

    const itemsIn = (problemSet: ProblemSet): Item[] =>
        problemSetIds(problemSet).flatMap((id) => findItem(session, id) ?? []);
</script>

<ol aria-label="Weeks">
    {#each weeks as week (week.title)}
        {@const problemSet = problemSetOf(session, week)}
        <li>
            <div>
                <h3>{week.title}</h3>
                <p class="question">{week.question}</p>
                <Reading text={week.reading} />
            </div>
            <div class="actions">
                {#if problemSet}
                    {@const items = itemsIn(problemSet)}
                    <Meter {items} text="{countDone(items)} of {items.length} items done" />
                    <a class="b" href={routeText({ page: 'tasks', problemSet })}>Open the problem set</a>
                {/if}
            </div>
            <details>
                <summary>Written problems</summary>
                <div class="guide"><Markdown text={week.problems} /></div>
            </details>
        </li>
    {/each}
</ol>

<style>
    ol {
        margin: 8px 0 0 12px;
    }
    li {
        display: grid;
        grid-template-columns: minmax(0, 1fr) auto;
        gap: 0 32px;
        padding: 14px 0 8px;
        border-top: 1px solid var(--line);
        color: var(--ink-2);
    }
    h3 {
        color: var(--ink);
        font: 400 20px/1.25 var(--serif);
    }
    .question {
        margin: 2px 0 4px;
        font-size: 15px;
    }
    .actions {
        display: flex;
        flex-wrap: wrap;
        gap: 10px 8px;
        align-content: start;
        width: 300px;
        padding-top: 4px;
    }
    .actions > :global(.path-meter) {
        flex-basis: 100%;
        max-width: none;
    }
    details {
        grid-column: 1 / -1;
    }
    summary {
        width: fit-content;
        padding: 6px 0;
        color: var(--brass);
        cursor: pointer;
    }
    .guide > :global(article) {
        max-width: 75ch;
        padding: 0;
        color: var(--ink);
    }
    @media (max-width: 700px) {
        ol {
            margin-left: 0;
        }
        li {
            grid-template-columns: minmax(0, 1fr);
        }
        .actions {
            width: auto;
            padding-top: 12px;
        }
        .b,
        summary {
            min-height: var(--touch);
        }
        summary {
            padding: 12px 0;
        }
    }
</style>
