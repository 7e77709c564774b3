<!-- The responses in each mode side by side, and a button that repeats the learner's moves in the other mode. -->
<script lang="ts">
    import { linesOf, type Move } from '../../../hand/hand';
    import { usePlay } from '../../../hand/play.svelte';
    import {
        discardedWrites,
        isConsistent,
        isStale,
        responseTo,
        type Operation,
        type Operations,
        type State,
    } from './operations';
    import { replayInOtherMode, requestsIn } from './replay';

    let { s, seen }: { s: State; seen: State } = $props();

    const pauseMs = 700; // Leaves time to see each move's result.
    const requestsShown = 4;
    const { play } = usePlay<Operations>();
    let replay = $state.raw({ moves: [] as Move<Operations>[], commands: 0 });
    const offered = $derived(replayInOtherMode(s));
    const why = $derived(play.locked || (offered.length === 0 ? 'Read or write in this mode first.' : ''));

    function makeNext([move, ...moves]: Move<Operations>[]): void {
        const lines = move && linesOf(move, s);
        if (typeof move === 'function' && move(s) === null) return makeNext(moves);
        replay = {
            moves: move && !lines ? [move, ...moves] : moves,
            commands: s.commands.length + (lines?.length ?? 0),
        };
        if (lines) play.make(lines);
    }

    function press(): void {
        if (replay.moves.length > 0) makeNext([]);
        else if (why) play.notice = why;
        else makeNext(offered);
    }

    // Any other move ends the replay, and so does Undo.
    $effect(() => {
        if (replay.moves.length === 0 || play.busy || play.moving) return;
        if (s.commands.length !== replay.commands) return makeNext([]);
        const timer = setTimeout(() => makeNext(replay.moves), pauseMs);
        return () => clearTimeout(timer);
    });

    function violationIn(requests: Operation[]): string {
        const lost = discardedWrites(seen.stage);
        if (requests.some((one) => !one.write && isStale(seen.stage, one))) return 'gave up consistency';
        if (requests.some((one) => lost.includes(one))) return 'lost a write';
        return requests.some(({ refused }) => refused) ? 'gave up availability' : '';
    }
</script>

<div class="modes">
    {#each ['AP', 'CP'] as mode (mode)}
        {@const requests = requestsIn(seen, mode === 'CP')}
        <section aria-label="Responses in {mode}" class:current={isConsistent(s.stage) === (mode === 'CP')}>
            <h2>{mode} <span class="bad">{violationIn(requests)}</span></h2>
            <ol start={Math.max(0, requests.length - requestsShown) + 1}>
                {#each requests.slice(-requestsShown) as one (one.began)}
                    {@const { text, tone } = responseTo(seen.stage, one)}
                    <li>{one.write ? 'Write' : 'Read'} at {one.node}: <b class={tone}>{text}</b></li>
                {/each}
            </ol>
            {#if requests.length === 0}<small>No requests yet</small>{/if}
        </section>
    {/each}
    <button class="b" type="button" aria-disabled={!!why && replay.moves.length === 0} onclick={press}>
        {replay.moves.length > 0 ? 'Stop repeating' : `Repeat these moves in ${isConsistent(s.stage) ? 'AP' : 'CP'}`}
    </button>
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
    button {
        grid-column: 1 / -1;
    }
    .good {
        color: var(--ok);
    }
    .bad {
        color: var(--fault);
    }
</style>
