<!-- All events in the order that one kind of clock gives them. -->
<script lang="ts">
    import { many } from '../../../model/format';
    import { sortEvents } from '../causality';
    import { hueOf, labelOf, misplaced, titleOf, wallNs, type State } from './events';

    let { s, by }: { s: State; by: 'wall clock' | 'timestamp' } = $props();

    const sorted = $derived(sortEvents(s.stage.events, by === 'timestamp' ? (e) => e.timestamp : wallNs));
    const early = $derived(misplaced(s.stage.events, sorted));
    const timeOfDay = (ns: number): string => new Date(s.stage.epochMs + ns / 1e6).toTimeString().slice(0, 8);
    const hasTie = $derived(by === 'timestamp' && sorted.some((e, i) => e.timestamp === sorted[i - 1]?.timestamp));
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section aria-label="Events sorted by {by}" tabindex="0">
    <h2>By {by === 'timestamp' ? 'Lamport clock' : by}</h2>
    <p class:wrong={early.size > 0}>
        {#if early.size > 0}{many(early.size, 'effect comes before its cause', 'effects come before their causes')}.
        {:else if sorted.length > 1}Causes come first. {hasTie ? 'The left lane wins a tie.' : ''}{/if}
    </p>
    <ol>
        {#each sorted as e (e.id)}
            <li class:early={early.has(e.id)} style:--hue={hueOf(e.node)}>
                <b>{titleOf(s, e)}</b>
                {labelOf(e)}
                {#if by === 'wall clock'}<time>{timeOfDay(wallNs(e))}</time>{/if}
            </li>
        {/each}
    </ol>
</section>

<style>
    section {
        overflow-y: auto;
        scrollbar-width: thin;
    }
    p {
        min-height: 36px;
        color: var(--ink-3);
        font-size: 13px;
        line-height: 1.25;
    }
    .wrong {
        color: var(--fault);
    }
    ol {
        margin: 0;
        padding: 0;
        list-style: none;
    }
    li {
        display: flow-root;
        margin-bottom: 3px;
        padding: 3px 6px;
        border-left: 3px solid var(--hue);
        background: var(--bg-2);
        font: 400 13px/1.3 var(--cond);
    }
    b {
        color: var(--hue);
    }
    time {
        float: right;
        color: var(--ink-2);
    }
    .early {
        outline: 1.5px dashed var(--fault);
        outline-offset: -1.5px;
        background: var(--fault-bg);
    }
</style>
