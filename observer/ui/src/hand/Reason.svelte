<!-- Says what the latest move decided at one place, and why. It keeps its room while it is empty, so nothing jumps. -->
<script lang="ts">
    import Glossed from './Glossed.svelte';
    import { usePlay } from './play.svelte';
    import { capitalized } from './state';

    interface Props {
        at: string;
        lines?: number;
        since?: number; // Makes the reasons after this event outlast later moves.
    }
    let { at, lines = 2, since }: Props = $props();

    const { motion, terms } = usePlay();
    const recent = $derived(
        since === undefined ? motion.accounts : motion.scene.s.accounts.filter(({ event }) => event > since),
    );
    const accounts = $derived(recent.filter((account) => account.at === at));
    const reached = $derived(accounts.findLast(({ event }) => event < motion.awaitedEvent));
    // A reason that is still to come is laid out invisibly, so that the arrows already avoid it.
    const account = $derived(reached ?? accounts.at(-1));
</script>

<div data-reason={at} style:--lines={lines}>
    {#if account}
        <p data-tone={account.tone} style:visibility={reached ? undefined : 'hidden'}>
            {#if account.headline}<b>{account.headline}.</b>{/if}
            <span><Glossed text={capitalized(account.text ?? '')} terms={terms()} /></span>
        </p>
    {/if}
</div>

<style>
    div {
        min-width: 0;
        min-height: calc(var(--lines) * 18px + 4px);
    }
    p {
        --tone: var(--brass);
        width: fit-content;
        padding: 2px 7px;
        border-left: 3px solid var(--tone);
        background: color-mix(in srgb, var(--tone) 10%, var(--bg-2));
        color: var(--ink);
        font: 400 14.5px/18px var(--sans);
        text-align: left;
    }
    [data-tone='good'] {
        --tone: var(--ok);
    }
    [data-tone='bad'] {
        --tone: var(--fault);
    }
    b {
        color: var(--tone);
    }
    /* On a phone, the journal stays in view and has the sentence. */
    @container board (max-width: 600px) {
        div {
            min-height: 22px;
        }
        p {
            padding-inline: 4px;
            font-family: var(--cond);
        }
        span,
        p:not(:has(> b)) {
            display: none;
        }
    }
</style>
