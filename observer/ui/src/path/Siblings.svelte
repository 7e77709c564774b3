<!-- The heading of a puzzle or an experiment, with a button for each of the others. -->
<script lang="ts">
    import type { Snippet } from 'svelte';
    import type { Session } from '../model/session.svelte';
    import Icon from '../shell/Icon.svelte';
    import { findItem, stateOf } from './items';
    import { State } from './path';
    import { place } from './place.svelte';

    interface Props {
        session: Session;
        noun: string;
        ids: readonly string[];
        children?: Snippet;
    }
    let { session, noun, ids, children }: Props = $props();

    const suffixes = { [State.OPEN]: '', [State.SHOWN]: ', shown', [State.DONE]: ', solved' };

    function open(id: string): void {
        if (!place.open(id) && id !== place.here) location.hash = findItem(session, id)?.href ?? location.hash;
    }
</script>

<header>
    <b>{noun} {ids.indexOf(place.here) + 1} of {ids.length}</b>
    {@render children?.()}
    {#each ids as id, i (id)}
        {@const state = stateOf(session, id)}
        <button
            type="button"
            class:done={state === State.DONE}
            class:shown={state === State.SHOWN}
            aria-current={id === place.here}
            aria-label="{noun} {i + 1}{suffixes[state]}"
            onclick={() => open(id)}
            >{#if state === State.DONE}<Icon name="check" />{:else}{i + 1}{/if}</button
        >
    {/each}
</header>

<style>
    header {
        display: flex;
        gap: 6px;
        align-items: center;
    }
    b {
        flex: 1;
        color: var(--brass);
        font-size: 13px;
    }
    button {
        display: grid;
        place-items: center;
        width: 28px;
        height: 28px;
        padding: 0;
        border: 1px solid var(--line-2);
        border-radius: 50%;
        background: none;
        font-size: 13px;
        cursor: pointer;
    }
    .done {
        color: var(--ok);
    }
    .shown {
        border: 1px dashed var(--ok);
    }
    [aria-current='true'] {
        border: 2px solid var(--brass);
        background: var(--bg-2);
    }
    @media (max-width: 700px) {
        button {
            width: 40px;
            height: 40px;
        }
    }
</style>
