<!-- Compares the first event's vector with each later one, and marks the entries that fall short of it. -->
<script lang="ts">
    import { nameOf } from '../../../hand/state';
    import type { ClockEvent } from '../causality';
    import { happensBefore, hueOf, labelOf, type State } from './events';

    let { s, events }: { s: State; events: readonly ClockEvent[] } = $props();

    const { nodes } = $derived(s.stage);
    const [first] = $derived(events);
    const isBehind = (e: ClockEvent, i: number): boolean => (e.vector[i] ?? 0) < (first?.vector[i] ?? 0);

    function verdict(earlier: ClockEvent, e: ClockEvent): string {
        if (!nodes.some((_, i) => isBehind(e, i)))
            return 'No entry is smaller, so the top event happens before this one.';
        return happensBefore(s, earlier, e)
            ? 'An entry is smaller only because a crash erased it.'
            : 'One entry is smaller and another is larger, so this event is concurrent with the top one.';
    }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section aria-label="Vector clocks" tabindex="0">
    <small
        >A vector has one entry for each service. Every event adds 1 to its own service’s entry. A receiver first takes
        the maximum of each entry.</small
    >
    <table>
        <thead
            ><tr
                ><th scope="col">Event</th>{#each nodes as node (node)}<th scope="col">{nameOf(s, node)}</th>{/each}</tr
            ></thead
        >
        {#each events as e (e.id)}
            <tbody>
                <tr>
                    <th scope="row" style:color={hueOf(e.node)}>{labelOf(e)} ({e.timestamp})</th>
                    {#each nodes as node, i (node)}<td class:behind={isBehind(e, i)}>{e.vector[i] ?? 0}</td>{/each}
                </tr>
                {#if first && e !== first}<tr><td colspan={nodes.length + 1}><small>{verdict(first, e)}</small></td></tr
                    >{/if}
            </tbody>
        {/each}
    </table>
</section>

<style>
    section {
        grid-column: 1 / -1;
        overflow-y: auto;
    }
    table {
        width: 100%;
        margin-top: 8px;
        border-collapse: collapse;
        text-align: left;
    }
    tbody {
        border-top: 1px solid var(--line-2);
    }
    th,
    td {
        padding: 4px;
    }
    .behind {
        background: var(--fault-bg);
        color: var(--fault);
    }
</style>
