<!-- Offers help with a situation, or the way onward once it is solved. -->
<script lang="ts">
    import { parentLabName } from '../model/chapters';
    import { routeText } from '../model/route';
    import type { Session } from '../model/session.svelte';
    import Continue from '../path/Continue.svelte';
    import { findItem } from '../path/items';
    import type { DesignProgress, DesignState } from '../wire/gen/design_pb';
    import { Action, type Problem } from './problem.svelte';

    interface Props {
        session: Session;
        problem: Problem;
        state: DesignState;
        progress: DesignProgress;
    }
    let { session, problem, state, progress }: Props = $props();

    const lesson = $derived.by(() => {
        const lab = parentLabName(problem.name);
        const [kind, name] = state.taughtBy.split(' ');
        if (kind !== 'step') return findItem(session, `${kind}:${lab}/${name}`);
        const step = Number(name);
        const title = session.labs.find((one) => one.name === lab)?.beats[step - 1]?.title;
        return title && { title, href: routeText({ page: 'lab', name: lab, simulated: false, nodes: 0, step }) };
    });
</script>

{#snippet button(label: string, action: Action, primary = false)}
    <button class="b" class:pri={primary} type="button" onclick={() => problem.act(action)}>{label}</button>
{/snippet}

{#if progress.checking}
    <p>Work out your design before you test it. If it fails, you can keep testing as usual.</p>
{:else if problem.awaitsSubmission}
    <p class="advice">If this is the design that you want, submit it to solve the situation.</p>
{:else if (progress.solved || progress.forfeited) && !problem.isPlaying}
    {#if progress.firstTry}<p class="earned">You were right on the first try.</p>{/if}
    {#if progress.complete}<p>{state.result?.lesson}</p>
        <Continue {session} />
    {:else if progress.forfeited}<p>This situation no longer counts, but you can apply the same idea to another one.</p>
    {:else}<p>Solve one more situation to finish.</p>{/if}
    <div>
        {#if progress.canCheck}{@render button('Check yourself (optional)', Action.CHECK)}{/if}
        {@render button('Next situation', Action.NEXT, !progress.complete)}
    </div>
{:else}
    <p class="advice" aria-live="polite">{problem.hasFailed ? state.hint : ''}</p>
    {#if problem.hasFailed && lesson}<p>Review the idea: <a class="lnk" href={lesson.href}>{lesson.title}</a></p>{/if}
    <div>
        <button
            class="b"
            type="button"
            disabled={!problem.hasFailed}
            onclick={() => state.hint || problem.act(Action.HINT)}>Hint</button
        >
        {@render button('Show solution', Action.REVEAL)}
        <small>If you see the solution, this situation will not count.</small>
    </div>
{/if}

<style>
    p {
        margin-bottom: 6px;
    }
    .advice {
        color: var(--ink);
        font-size: 15px;
    }
    .advice:empty {
        margin: 0;
    }
    .earned {
        margin: 0;
        color: var(--ok);
        font-weight: 500;
    }
    div {
        display: flex;
        gap: 8px;
        align-items: center;
        margin-top: 6px;
    }
    .b {
        height: 40px;
        padding: 0 12px;
        font-size: 14px;
    }
    small {
        font-size: 13px;
    }
</style>
