<!-- Shows the open experiment's goal, and leads to the other experiments. -->
<script lang="ts">
    import type { Snippet } from 'svelte';
    import type { Session } from '../../model/session.svelte';
    import Continue from '../../path/Continue.svelte';
    import { stateOf } from '../../path/items';
    import { keepFocus } from '../../path/keep-focus';
    import { State } from '../../path/path';
    import { place } from '../../path/place.svelte';
    import Siblings from '../../path/Siblings.svelte';

    interface Props {
        session: Session;
        ids: readonly string[];
        goal: string;
        earned?: State; // What the learner has achieved since the experiment was opened.
        showsOutcome?: boolean; // False while the learner repeats a solved experiment.
        children?: Snippet;
    }
    let { session, ids, goal, earned = State.OPEN, showsOutcome = true, children }: Props = $props();

    const isRecorded = $derived(session.canAct && stateOf(session, place.here) === State.DONE);
    const isSolved = $derived(showsOutcome && (earned === State.DONE || isRecorded));
    const isMet = $derived(isSolved || earned === State.SHOWN);
</script>

<div class="current" class:met={isMet} class:just-solved={earned === State.DONE} use:keepFocus>
    <Siblings {session} noun="Experiment" {ids}>{@render children?.()}</Siblings>
    <p data-goal>
        <span class="goal-wording">{goal}</span>
        <span role="status">
            {#if isSolved}<b>Solved.</b>
            {:else if isMet}<b>That is one way.</b> Do it yourself to mark it as solved.{/if}
        </span>
    </p>
    {#if isMet}<Continue {session} />{/if}
</div>

<style>
    .current {
        display: grid;
        gap: 4px;
        margin: 4px 0;
        padding: 7px 10px 8px;
        border-left: 2px solid var(--brass-g);
        background: color-mix(in srgb, var(--brass-g) 14%, var(--bg-1));
    }
    .met {
        border-color: var(--ok);
        background: var(--ok-bg);
    }
    b {
        color: var(--ok);
    }
    .current p {
        min-height: 2.7em; /* The text below does not move when the goal changes. */
        font-size: 16px;
        line-height: 1.35;
    }
    @media (max-width: 899px) {
        /* Continue takes the goal's place, because a taller card would push the result behind the controls. */
        .just-solved p {
            min-height: 0;
        }
        .just-solved .goal-wording {
            display: none;
        }
    }
</style>
