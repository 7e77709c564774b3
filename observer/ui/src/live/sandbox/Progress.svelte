<!-- Says what a sandbox is waiting for, or why an attempt has no explanation of its own. -->
<script lang="ts">
    import { SandboxState_Phase as Phase } from '../../wire/gen/lab_pb';
    import type { Attempts } from './attempts.svelte';

    let { attempts, nowNs, idle }: { attempts: Attempts; nowNs: number; idle: boolean } = $props();

    const { state: sandbox, held, running, busy } = $derived(attempts);
    const seconds = $derived((Math.max(0, nowNs - (sandbox?.sinceNs ?? nowNs)) / 1e9).toFixed(1));
</script>

<div class="attempt-progress" role="status">
    {#if busy || sandbox?.phase === Phase.PREPARING}
        <p class="waiting">
            {running ? `Attempt ${running.number} is running…` : 'Getting ready…'}
            {#if sandbox?.phase !== Phase.READY}<span aria-hidden="true">{seconds} s</span>{/if}
        </p>
        {#if sandbox && sandbox.phase > Phase.READY && Number(seconds) >= 1}
            <p>
                {#if sandbox.waitsFor}Waiting for {sandbox.waitsFor}.{/if}
                <button class="b" type="button" onclick={() => void attempts.stop()}>Stop this attempt</button>
            </p>
        {/if}
    {:else if held?.failed}
        <p><b>Attempt {held.number} has no result.</b> {held.failed}</p>
    {:else if held?.disturbed && attempts.results.met.includes(false)}
        <p>Experiments count only attempts that you have not disturbed.</p>
    {:else if sandbox?.trouble}
        <p>{sandbox.trouble}</p>
    {:else if idle && sandbox?.attempts.length && !held}
        <p>Press {attempts.file.actions.map(({ label }) => `“${label}”`).join(' or ')} to try these settings.</p>
    {/if}
    {#if sandbox?.deferred && !sandbox.queued}<p>Your new settings will take effect in the next attempt.</p>{/if}
</div>

<style>
    p {
        padding: 10px 24px 0;
        color: var(--ink-2);
        font-size: 15px;
        line-height: 1.35;
        overflow-wrap: anywhere;
    }
    button {
        display: flex;
        margin-top: 6px;
    }
    b {
        color: var(--ink);
        font-weight: 500;
    }
    .waiting {
        font: italic 400 20px/1.3 var(--serif);
    }
    span {
        color: var(--ink-3);
        font: 400 14px var(--sans);
    }
    @media (max-width: 899px) {
        p {
            padding-inline: 16px;
        }
    }
</style>
