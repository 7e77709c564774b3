<!-- The responses in each mode side by side, and a button that repeats the learner's moves in the other mode. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { discardedWrites, isConsistent, isStale, responseTo, type Operation, type State } from './operations';
    import { canRepeat, repeatInOtherMode, requestsIn } from './replay';

    let { s, seen }: { s: State; seen: State } = $props();

    const requestsShown = 4;

    function violationIn(requests: Operation[]): string {
        const lost = discardedWrites(seen.stage);
        if (requests.some((one) => !one.write && isStale(seen.stage, one))) return 'gave up consistency';
        if (requests.some((one) => lost.includes(one))) return 'lost a write';
        return requests.some(({ refused }) => refused) ? 'gave up availability' : '';
    }
</script>

<div class="modes">
    <MoveButton move={repeatInOtherMode} why={!canRepeat(s) && 'Read or write in this mode first.'}
        >Repeat these moves in {isConsistent(s.stage) ? 'AP' : 'CP'}</MoveButton
    >
    {#each ['AP', 'CP'] as mode (mode)}
        {@const requests = requestsIn(seen, mode === 'CP')}
        <section aria-label="Responses in {mode}" class:current={isConsistent(s.stage) === (mode === 'CP')}>
            <h2>{mode} <span class="bad">{violationIn(requests)}</span></h2>
            <ol start={Math.max(0, requests.length - requestsShown) + 1}>
                {#each requests.slice(-requestsShown) as one (one.began)}
                    {@const { text, tone } = responseTo(seen.stage, one)}
                    <li>{one.write ? `Write “${one.value}”` : 'Read'} at {one.node}: <b class={tone}>{text}</b></li>
                {/each}
            </ol>
            {#if requests.length === 0}<small>No requests yet</small>{/if}
        </section>
    {/each}
</div>

<style>
    .modes {
        display: grid;
        grid-template-columns: 1fr 1fr;
        gap: 6px;
        margin-bottom: 14px;
    }
    section {
        min-height: 104px;
        padding: 3px 6px;
        border: 1px solid var(--line-2);
        border-radius: 6px;
    }
    .current {
        border-color: var(--brass);
        background: var(--bg-2);
    }
    h2 span,
    ol {
        font: 400 14px/18px var(--cond);
    }
    ol {
        margin: 0;
        padding-left: 18px;
        list-style: decimal;
    }
    .modes > :global(.b) {
        grid-column: 1 / -1;
    }
    .good {
        color: var(--ok);
    }
    .bad {
        color: var(--fault);
    }
</style>
