<!-- The first thing that the reader of a share link, a recording or a sandbox sees: how the run differs from an ordinary
     cluster, and what a link's author wrote about it. -->
<script lang="ts">
    import type { Session } from '../model/session.svelte';
    import type { LinkIntro } from '../wire/gen/recording_pb';

    let { session }: { session: Session } = $props();
    // The next page may close the run before this component is removed.
    const intro = $derived(session.run?.intro);
    let hidden = $state(false);
    // A lab's own bugs are known only from its events, which omit a bug that the learner has to find.
    const bugs = $derived([...new Set([...(intro?.bugs ?? []), ...[...session.flaws.values()].flat()])]);
    const { title = '', note = '', settings = [] } = $derived<Partial<LinkIntro>>(intro ?? {});
    const words = $derived(title || note);
</script>

{#if !hidden && (words || bugs.length > 0 || settings.length > 0)}
    <section class="banner link-intro" class:bad={bugs.length > 0} aria-label="About this {intro ? 'link' : 'run'}">
        <!-- svelte-ignore a11y_no_noninteractive_tabindex (a long note scrolls) -->
        <div tabindex="0">
            {#if bugs.length > 0}
                <p>
                    <b>Injected {bugs.length > 1 ? 'bugs' : 'bug'}: {bugs.join(', ')}.</b> This run does not show the correct
                    protocol.
                </p>
            {/if}
            {#if settings.length > 0}
                <p><b>Changed {settings.length > 1 ? 'settings' : 'setting'}:</b> {settings.join(', ')}</p>
            {/if}
            {#if words}
                <p>
                    <span>The author of this link wrote:</span>
                    <q><b>{title}</b>{title && note ? ' · ' : ''}{note}</q>
                </p>
            {/if}
        </div>
        <button class="b" type="button" onclick={() => (hidden = true)}>Hide</button>
    </section>
{/if}

<style>
    /* A notification must not cover the warning. */
    :global(#app:has(.link-intro) .toast) {
        top: auto;
        bottom: 16px;
    }
    section {
        display: flex;
        flex: none;
        gap: 12px;
        align-items: start;
    }
    div {
        flex: 1;
        align-self: center;
        min-width: 0;
        max-height: 24dvh;
        overflow-y: auto;
        overflow-wrap: anywhere;
    }
    span {
        color: var(--ink-2);
    }
</style>
