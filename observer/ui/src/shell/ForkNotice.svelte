<!-- Says where a fork left its parent run, and at which event the two diverge. -->
<script lang="ts">
    import { instant } from '../model/format';
    import { headline } from '../model/inspect';
    import type { Session } from '../model/session.svelte';
    import EventLink from './EventLink.svelte';
    import Icon from './Icon.svelte';

    interface Props {
        session: Session;
        parent: string;
        parts: { at: number; event: number };
        hasParent: boolean; // Whether the parent is shown beside the fork.
        onjump: (event: number) => void;
    }
    let { session, parent, parts, hasParent, onjump }: Props = $props();

    const event = $derived(parts.event);
    let partWords = $state('');
    $effect(() => {
        partWords = '';
        if (event) void session.peek(event).then((h) => (partWords = h ? headline(h, (n) => session.nameOf(n)) : ''));
    });
</script>

<p class="parting" role="status">
    <Icon name="fork" />
    <span
        >This fork is identical to <b>{parent}</b> up to {instant(parts.at)} s.
        {#if parts.event}The runs diverge at <EventLink id={parts.event} {onjump} />{partWords ? `: ${partWords}` : ''}.
        {:else if session.resumedFork}<!-- The runs are no longer being compared. -->
        {:else if session.status?.alone}The runs did not diverge before {parent} ended.
        {:else if hasParent && (session.recorded || session.ended)}The runs did not diverge.
        {:else if hasParent}The runs have not diverged yet.{/if}
        {#if !hasParent}{parent} is no longer available, so only the fork is shown.{/if}</span
    >
</p>
